// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/textsnapshot.h"

#include "core/values/content/textsearch.h"
#include "ui/widgets/editor/softbreaks.h"

namespace etcdscope {

QString TextSnapshot::text() const
{
    return SoftBreaks::joined(raw, softStarts);
}

QByteArray TextSnapshot::bytes() const
{
    return masks.restore(toBytes(text(), ending, endings)).text;
}

void TextSnapshot::mapToDocument(std::vector<TextReplacement> &matches) const
{
    size_t passed = 0; // breaks that only split long lines, counted up to the current offset
    const auto passBreaksBefore = [&](qsizetype offset) {
        while (passed < softStarts.size() && softStarts[passed] - 1 - qsizetype(passed) < offset)
            ++passed;
        return qsizetype(passed);
    };
    for (TextReplacement &match : matches) {
        match.from += passBreaksBefore(match.from + 1);
        match.to += passBreaksBefore(match.to);
    }
}

} // namespace etcdscope

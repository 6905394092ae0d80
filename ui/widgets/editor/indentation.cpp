// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/indentation.h"

#include "core/values/content/compare/linematch.h"
#include "core/values/content/textconversion.h"

#include <algorithm>
#include <array>

namespace etcdscope {

Indentation detectIndentation(QByteArrayView text)
{
    const QByteArray sample = utf8Prefix(text, 32 * 1024).toByteArray().replace('\r', '\n');
    std::array<int, 9> steps = {}; // steps[n] counts the lines indented n spaces more than the line before
    int tabLines = 0;
    int spaceLines = 0;
    qsizetype previous = 0;
    for (const LineSpan &span : splitLines(sample)) {
        const QByteArrayView line = QByteArrayView(sample).sliced(span.offset, span.length);
        if (line.trimmed().isEmpty())
            continue;
        qsizetype spaces = 0;
        while (line[spaces] == ' ')
            ++spaces;
        tabLines += line.startsWith('\t') ? 1 : 0;
        spaceLines += spaces > 0 ? 1 : 0;
        if (const qsizetype step = spaces - previous; step > 0 && step < qsizetype(steps.size()))
            ++steps[step];
        // The members of a YAML list item are aligned after its "- ", which is not a level of indentation.
        previous = spaces + (line.sliced(spaces).startsWith("- ") ? 2 : 0);
    }
    const int width = int(std::max_element(steps.begin(), steps.end()) - steps.begin());
    return {.usesTabs = spaceLines == 0 ? sample.contains('\t') : tabLines > spaceLines,
            .width = width > 0 ? width : Indentation().width};
}

} // namespace etcdscope

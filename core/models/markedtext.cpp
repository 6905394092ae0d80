// SPDX-License-Identifier: Apache-2.0
#include "core/models/markedtext.h"

#include "core/base/printable.h"
#include "core/keys/index/decodedkey.h"

#include <algorithm>

namespace etcdscope {

namespace {

QString plainLine(QByteArrayView bytes)
{
    QString text;
    decodeKey(bytes, &text);
    std::ranges::replace_if(
        text, [](QChar c) { return !c.isPrint() && !c.isSurrogate(); }, QChar(u' '));
    return text;
}

} // namespace

MarkedText markedKey(QByteArrayView key, const std::vector<ByteRange> &marks)
{
    std::vector<qsizetype> places;
    MarkedText marked{printable(key, marks.empty() ? nullptr : &places)};
    for (const ByteRange &range : marks) {
        auto end = size_t(range.end);
        while (end > 0 && end + 1 < places.size() && places[end] == places[end - 1])
            ++end; // extend a mark that ends inside a multi-byte character
        marked.marks.append({places[size_t(range.begin)], places[end]});
    }
    return marked;
}

MarkedText markedValue(QByteArrayView bytes, const std::vector<ByteRange> &marks)
{
    MarkedText marked;
    qsizetype done = 0;
    for (const ByteRange &range : marks) {
        const qsizetype begin = std::clamp(range.begin, done, bytes.size());
        const qsizetype end = std::clamp(range.end, begin, bytes.size());
        marked.text += plainLine(bytes.sliced(done, begin - done));
        const qsizetype markBegin = marked.text.size();
        marked.text += plainLine(bytes.sliced(begin, end - begin));
        if (end > begin)
            marked.marks.append({markBegin, marked.text.size()});
        done = end;
    }
    marked.text += plainLine(bytes.sliced(done));
    return marked;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/keycuts.h"

#include <algorithm>

namespace etcdscope {

namespace {

// stepToward() uses at most this many bytes of the key, which limits the number of requests.
constexpr qsizetype maxStepBytes = 16;
// cutAfterPage() cuts at no more than this many prefix lengths, which limits the number of requests.
constexpr qsizetype maxCutLevels = 64;

/// Returns the first byte after the class of `byte`: digits, capitals, small letters, or a gap between them.
uchar endOfClass(uchar byte)
{
    if (byte < '0')
        return '0';
    if (byte <= '9')
        return '9' + 1;
    if (byte < 'A')
        return 'A';
    if (byte <= 'Z')
        return 'Z' + 1;
    if (byte < 'a')
        return 'a';
    if (byte <= 'z')
        return 'z' + 1;
    return 0xff;
}

} // namespace

std::vector<KeyRange> cutAtLastByte(const KeyRange &range)
{
    // Cut at each later byte of the same class (digits, capitals, small letters), then at each later class.
    std::vector<KeyRange> parts;
    const QByteArray stem = range.begin.chopped(1);
    QByteArray begin = range.begin;
    const auto cutAt = [&](uchar byte) {
        const QByteArray end = stem + char(byte);
        if (end > begin && range.contains(end)) {
            parts.push_back(KeyRange::span(begin, end));
            begin = end;
        }
    };
    auto byte = uchar(range.begin.back());
    const uchar classEnd = endOfClass(byte);
    while (byte < classEnd)
        cutAt(++byte);
    while (byte < 0xff) {
        byte = endOfClass(byte);
        cutAt(byte);
    }
    parts.push_back(range.startingAt(begin));
    return parts;
}

std::vector<KeyRange> cutAfterPage(const KeyRange &range, const QByteArray &first, const QByteArray &last)
{
    // Cut where each prefix of `last` ends: for `/a/19`, at `/a/2`, `/a0` and so on. Most parts are empty. A
    // part with many keys is passed to this function again, and is then cut more finely.
    const qsizetype depth = std::ranges::mismatch(first, last).in2 - last.begin() + 1;
    std::vector<QByteArray> ends;
    for (qsizetype size = std::max<qsizetype>(depth - maxCutLevels, 1); size <= depth; ++size)
        ends.push_back(prefixSuccessor(last.left(size)));
    if (!range.begin.isEmpty()) {
        for (const KeyRange &sibling : cutAtLastByte(range))
            ends.push_back(sibling.begin);
    }
    std::ranges::sort(ends);

    std::vector<KeyRange> parts;
    QByteArray begin = successorOf(last);
    for (const QByteArray &end : ends) {
        if (end > begin && range.contains(end)) {
            parts.push_back(KeyRange::span(begin, end));
            begin = end;
        }
    }
    parts.push_back(range.startingAt(begin));
    return parts;
}

std::vector<KeyRange> cutAfterStream(const KeyRange &range, const QByteArray &first, const QByteArray &last)
{
    const qsizetype depth = std::ranges::mismatch(first, last).in2 - last.begin() + 1;
    const QByteArray nextSibling = prefixSuccessor(last.left(depth));
    std::vector<KeyRange> parts;
    for (const KeyRange &part : cutAfterPage(range, first, last)) {
        const std::vector<KeyRange> pieces =
            part.begin == nextSibling ? cutAtLastByte(part) : std::vector{part};
        parts.insert(parts.end(), pieces.begin(), pieces.end());
    }
    return parts;
}

std::optional<KeyRange> stepToward(const QByteArray &key, const KeyRange &range)
{
    for (qsizetype depth = 0; depth < std::min(key.size(), maxStepBytes); ++depth) {
        const QByteArray end = key.first(depth) + '1';
        if (end <= key && end > range.begin && range.contains(end))
            return KeyRange::span(range.begin, end);
    }
    return std::nullopt;
}

} // namespace etcdscope

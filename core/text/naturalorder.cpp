// SPDX-License-Identifier: Apache-2.0
#include "core/text/naturalorder.h"

#include <algorithm>
#include <cstring>

namespace etcdscope {
namespace {

bool isDigitByte(char byte)
{
    return byte >= '0' && byte <= '9';
}

bool isWordByte(char byte)
{
    return isDigitByte(byte) || (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
}

bool startsWithDigit(QByteArrayView text)
{
    return !text.isEmpty() && isDigitByte(text.front());
}

bool endsInNumber(QByteArrayView text)
{
    const auto beforeWord = std::find_if_not(text.rbegin(), text.rend(), isWordByte);
    return std::any_of(text.rbegin(), beforeWord, isDigitByte);
}

qsizetype firstWordLength(QByteArrayView text)
{
    return std::find_if_not(text.begin(), text.end(), isWordByte) - text.begin();
}

qsizetype commonPrefixLength(QByteArrayView left, QByteArrayView right)
{
    constexpr qsizetype step = 8; // neighbouring keys share long prefixes
    const qsizetype shorter = std::min(left.size(), right.size());
    qsizetype length = 0;
    while (length + step <= shorter && std::memcmp(left.data() + length, right.data() + length, step) == 0)
        length += step;
    while (length < shorter && left[length] == right[length])
        ++length;
    return length;
}

} // namespace

int compareNaturally(QByteArrayView left, QByteArrayView right)
{
    const qsizetype common = commonPrefixLength(left, right);
    const QByteArrayView leftRest = left.sliced(common);
    const QByteArrayView rightRest = right.sliced(common);
    if (endsInNumber(left.first(common)) || (startsWithDigit(leftRest) && startsWithDigit(rightRest))) {
        const qsizetype longerBy = firstWordLength(leftRest) - firstWordLength(rightRest);
        if (longerBy != 0)
            return longerBy < 0 ? -1 : 1;
    }
    if (leftRest.isEmpty() || rightRest.isEmpty())
        return int(rightRest.isEmpty()) - int(leftRest.isEmpty());
    return int(uchar(leftRest.front())) - int(uchar(rightRest.front()));
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Returns the length of the UTF-8 character at `at`, and its code point. Returns 0 when the bytes there are
/// not valid UTF-8 (Unicode standard, table 3-7).
[[nodiscard]] int utf8Length(QByteArrayView bytes, qsizetype at, char32_t *codePoint);

/// Appends a code point as UTF-8. Inline, because it may run for every character of a value.
template<class Bytes> void appendUtf8(Bytes &bytes, char32_t codePoint)
{
    const int following = int(codePoint >= 0x80) + int(codePoint >= 0x800) + int(codePoint >= 0x10000);
    bytes += char((following == 0 ? 0 : 0xff80U >> following) | (codePoint >> (6 * following)));
    for (int i = following - 1; i >= 0; --i)
        bytes += char(0x80 | ((codePoint >> (6 * i)) & 0x3f));
}

/// Returns the offset of the first byte that is not valid UTF-8; -1 when all are valid.
[[nodiscard]] qsizetype firstInvalidUtf8(QByteArrayView bytes);

[[nodiscard]] bool isAsciiText(QByteArrayView text);

/// Converts UTF-8 to text and keeps a byte order mark at the start. QString::fromUtf8() drops it, which would
/// turn a key or value into another one.
[[nodiscard]] QString wholeText(QByteArrayView utf8);

} // namespace etcdscope

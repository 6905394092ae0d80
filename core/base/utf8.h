// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Returns the length of the UTF-8 character at `at`, and its code point. Returns 0 when the bytes there are
/// not valid UTF-8 (Unicode standard, table 3-7).
[[nodiscard]] int utf8Length(QByteArrayView bytes, qsizetype at, char32_t *codePoint);

/// Returns the offset of the first byte that is not valid UTF-8; -1 when all are valid.
[[nodiscard]] qsizetype firstInvalidUtf8(QByteArrayView bytes);

[[nodiscard]] bool isAsciiText(QByteArrayView text);

/// Converts UTF-8 to text and keeps a byte order mark at the start. QString::fromUtf8() drops it, which would
/// turn a key or value into another one.
[[nodiscard]] QString wholeText(QByteArrayView utf8);

} // namespace etcdscope

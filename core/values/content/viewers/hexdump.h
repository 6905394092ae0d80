// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>

namespace etcdscope {

/// Formats bytes as "0a ff 41": two lower-case digits each, with spaces between.
[[nodiscard]] QString hexText(QByteArrayView bytes);

/// Parses pasted hex digits. Between the pairs of digits there may be white space, commas, colons, `0x` or
/// `\x`. std::nullopt when there is anything else, or a pair is incomplete.
[[nodiscard]] std::optional<QByteArray> fromHexText(QStringView text);

/// Returns one row of a hex dump: the offset, the hex digits in groups of eight bytes, and the printable
/// ASCII characters with '.' for all others. `offsetDigits` must be enough for the largest offset.
[[nodiscard]] QString hexDumpRow(QByteArrayView bytes, qsizetype offset, int bytesPerRow, int offsetDigits);

/// Returns how many digits the offsets of `size` bytes need: 4, 6, or 8 and more.
[[nodiscard]] int hexOffsetDigits(qsizetype size);

/// Returns the character for a byte; '.' if the byte is not printable ASCII.
[[nodiscard]] char16_t hexCharacter(uchar byte);

} // namespace etcdscope

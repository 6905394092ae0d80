// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <vector>

namespace etcdscope {

/// Whether a character draws something. Of all white space, only U+0020 counts as visible.
[[nodiscard]] bool hasVisibleGlyph(char32_t codePoint);

/// Writes bytes as text, from which fromPrintable() gets the same bytes. Different bytes never give the same
/// text.
/// - Visible UTF-8 stays as it is, backslashes included: `C:\temp\new`.
/// - Each byte of a control character, an invisible character or invalid UTF-8 becomes `\xNN`. So does a
///   space at either end.
/// - A backslash becomes `\x5c` where it would look like the start of `\xNN`.
///
/// `places` gets the position of each byte in the text, then the length of the text. All bytes of a character
/// have the same position.
[[nodiscard]] QString printable(QByteArrayView bytes, std::vector<qsizetype> *places = nullptr);

/// The inverse of printable(). Any text is valid: `\xNN` is a byte, all else stands for itself.
[[nodiscard]] QByteArray fromPrintable(QStringView text);

/// Returns -1 for a character that is no hexadecimal digit.
[[nodiscard]] int hexDigitValue(QChar c);

} // namespace etcdscope

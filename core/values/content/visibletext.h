// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringView>

namespace etcdscope {

// How text is shown so that differences are visible. The results are only for the screen.

/// Whether a string would be taken for a number, a boolean or null if it had no quotes.
[[nodiscard]] bool looksLikeOtherType(QStringView text);

/// Returns the text in one line with marks: "␣" for a space at either end, "↵" for a line break at either
/// end, "⇥" for a tab, and the code of an invisible character, as in "‹U+200B›". A line break inside the
/// text, with the indentation after it, becomes one space. A text of several lines may end with one line
/// break, which is not marked.
[[nodiscard]] QString markedText(QStringView text);

/// For a field whose type is string: markedText(), in quotes if it looks like another type or is empty.
[[nodiscard]] QString visibleString(QStringView text);

/// Whether the character has no glyph, or looks like a plain space without being one.
[[nodiscard]] bool isInvisibleCharacter(char32_t character);

} // namespace etcdscope

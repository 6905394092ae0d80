// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QColor>
#include <QFont>
#include <QPalette>

#include "ui/text/marks.h"

namespace etcdscope {

/// The parts of a JSON text that have colours.
enum class Syntax { Name, String, Number, Literal, Punctuation, Invalid };

/// The program's own colours.
[[nodiscard]] QPalette lightPalette();
[[nodiscard]] QPalette darkPalette();
/// Black on white, or white on black, with strong lines.
[[nodiscard]] QPalette contrastPalette(bool isInverse);

/// Makes one of them the palette of the whole program. A selected row of a list is pale, with or without the
/// keyboard. So in a list QPalette::Highlight is that tint, and the accent is QPalette::Link.
void usePalette(const QPalette &palette);

[[nodiscard]] bool isDark(const QPalette &palette);

/// The contrast of two opaque colours by WCAG 2, from 1 to 21.
[[nodiscard]] double contrastRatio(const QColor &one, const QColor &other);

/// Mixes two colours: `share` (0 to 1) of `over`, the rest of `under`. The result is opaque.
[[nodiscard]] QColor blended(const QColor &under, const QColor &over, double share);

/// Makes `colour` lighter or darker until its contrast with `background` is at least `ratio`. Keeps the hue.
[[nodiscard]] QColor readable(const QColor &colour, const QColor &background, double ratio = 4.5);

/// Returns a colour for text and signs whose contrast with the palette's `background` is at least 4.5:1.
[[nodiscard]] QColor toneText(const QPalette &palette, Tone tone,
                              QPalette::ColorRole background = QPalette::Base);

/// Returns a tint of the palette's `background`. The contrast of the palette's text colour with it is at
/// least 4.5:1.
[[nodiscard]] QColor toneBackground(const QPalette &palette, Tone tone,
                                    QPalette::ColorRole background = QPalette::Base);

/// Returns a stronger tint, for the changed part of a line. The text's contrast with it is at least 4.5:1
/// too.
[[nodiscard]] QColor toneEmphasis(const QPalette &palette, Tone tone);

/// The contrast with QPalette::Base is at least 4.5:1.
[[nodiscard]] QColor syntaxText(const QPalette &palette, Syntax syntax);

[[nodiscard]] QFont boldFont(QFont font);

/// The font of keys and values: the system's fixed-width font, unless setMonospaceFont() chose another.
[[nodiscard]] QFont monospaceFont();
/// Returns the system's fixed-width font with this family, unless that is empty, and with this size in
/// points, unless that is 0.
[[nodiscard]] QFont monospaceFont(const QString &family, int size);
/// The font of the desktop, enlarged as much as the user has enlarged monospaceFont(). For values in a table.
[[nodiscard]] QFont valueCellFont();
/// Applies to the widgets that are made from now on.
void setMonospaceFont(const QFont &font);

} // namespace etcdscope

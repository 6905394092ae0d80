// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QIcon>

#include "ui/text/marks.h"

class QColor;
class QPainter;
class QRectF;

namespace etcdscope {

enum class Tone;

/// Returns an icon that is drawn when it is painted, so it is sharp at every size. It has the colour of text,
/// which is legible in light and dark. Information, Warning and Error have the colours of their tones.
[[nodiscard]] QIcon glyphIcon(Glyph glyph);
/// The same in the colour of `tone`.
[[nodiscard]] QIcon glyphIcon(Glyph glyph, Tone tone);

/// Paints the glyph in the middle of `place`, as large as fits.
void paintGlyph(QPainter &painter, const QRectF &place, Glyph glyph, const QColor &colour);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRectF>
#include <QString>

class QColor;
class QFontMetricsF;
class QPainter;

namespace etcdscope {

/// secretMask of core/values/content/secrets/secret.h.
inline constexpr QStringView maskDots = u"••••••••";

/// Paints the frame that a mask has in every view, over the dots in `place`. `text` is their colour.
void paintMaskFrame(QPainter &painter, const QRectF &place, const QColor &text);
/// Frames each mask of a `line` that was painted at the left of `place`, and is whole within it.
void paintMaskFrames(QPainter &painter, const QRectF &place, const QString &line,
                     const QFontMetricsF &metrics, const QColor &text);

} // namespace etcdscope

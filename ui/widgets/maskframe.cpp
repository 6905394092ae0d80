// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/maskframe.h"

#include <QFontMetricsF>
#include <QPainter>

namespace etcdscope {

void paintMaskFrame(QPainter &painter, const QRectF &place, const QColor &text)
{
    const auto faded = [&text](int alpha) { return QColor(text.red(), text.green(), text.blue(), alpha); };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(faded(77));
    painter.setBrush(faded(20));
    painter.drawRoundedRect(QRectF(place.toRect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    painter.restore();
}

void paintMaskFrames(QPainter &painter, const QRectF &place, const QString &line,
                     const QFontMetricsF &metrics, const QColor &text)
{
    for (qsizetype at = line.indexOf(maskDots); at >= 0; at = line.indexOf(maskDots, at + maskDots.size())) {
        const QRectF mask(place.left() + metrics.horizontalAdvance(line.first(at)),
                          place.center().y() - (metrics.height() / 2),
                          metrics.horizontalAdvance(maskDots.toString()), metrics.height());
        if (mask.right() > place.right() + 1)
            return;
        paintMaskFrame(painter, mask, text);
    }
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/chartline.h"

#include <QPaintDevice>
#include <QPainter>
#include <QPen>
#include <QRectF>

namespace etcdscope {

void drawChartLine(QPainter &painter, QPolygonF line, int strokes)
{
    if (line.size() == 1)
        return painter.fillRect(QRectF(line.first() - QPointF(1.5, 1.5), line.first() + QPointF(1.5, 1.5)),
                                painter.pen().color());
    constexpr qsizetype fewPoints = 30;
    if (strokes > 1 && line.size() <= fewPoints) {
        const QPen thin = painter.pen();
        painter.setPen(QPen(thin.color(), 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolyline(line);
        return painter.setPen(thin);
    }
    const double shift = 0.8 / painter.device()->devicePixelRatioF();
    for (int stroke = 0; stroke < strokes && !line.isEmpty(); ++stroke, line.translate(0.4, shift))
        painter.drawPolyline(line);
}

QFont chartLabelFont(QFont font)
{
    font.setPointSizeF(font.pointSizeF() * 8 / 9);
    return font;
}

} // namespace etcdscope

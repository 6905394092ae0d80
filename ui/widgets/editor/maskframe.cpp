// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/maskframe.h"

#include "ui/widgets/style/flatshapes.h"

#include <QFontMetricsF>
#include <QPainter>

namespace etcdscope {

void paintMaskFrame(QPainter &painter, const QRectF &place, const QColor &text)
{
    const auto faded = [&text](int alpha) { return QColor(text.red(), text.green(), text.blue(), alpha); };
    flat::drawBox(painter, place.toRect(), faded(20), faded(77));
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

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFont>
#include <QPolygonF>

class QPainter;

namespace etcdscope {

/// Draws a chart's line, thicker if `strokes` is over 1, or a dot for a single point. A line with many points
/// is drawn as `strokes` one-pixel lines, because Qt draws those many times faster than wide ones.
void drawChartLine(QPainter &painter, QPolygonF line, int strokes);

[[nodiscard]] QFont chartLabelFont(QFont font);

} // namespace etcdscope

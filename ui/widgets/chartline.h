// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFont>
#include <QPolygonF>

class QPainter;

namespace etcdscope {

/// Qt draws lines of one pixel many times faster than wider ones. So a wide line with many points is
/// several of them. A single value is a dot.
void drawChartLine(QPainter &painter, QPolygonF line, int strokes);

/// Returns the smaller font for the labels of a chart whose widget has `font`.
[[nodiscard]] QFont chartLabelFont(QFont font);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPolygonF>

class QPainter;

namespace etcdscope {

/// Qt draws lines of one pixel many times faster than wider ones. So a wide line with many points is
/// several of them. A single value is a dot.
void drawChartLine(QPainter &painter, QPolygonF line, int strokes);

} // namespace etcdscope

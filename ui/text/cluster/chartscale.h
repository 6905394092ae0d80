// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

class QRectF;

namespace etcdscope {

struct TimelineChart;

/// The vertical axis of one chart. It goes from 0 to a round number a little above the data.
struct ChartScale
{
    double top = 1;
    double limit = 0; ///< 0 = none
    bool hasData = false;

    /// `highest` is NaN without data, and `limit` is 0 or NaN without a limit. The scale reaches the limit
    /// only when the data has reached half of it. A limit further away would flatten the lines.
    [[nodiscard]] static ChartScale fitToData(Figure figure, double highest, double limit);
    [[nodiscard]] static ChartScale fitToData(const TimelineChart &chart, double highest);
    /// Returns the y coordinate of `value` in `plot`. A value outside the scale is at the nearest edge.
    [[nodiscard]] double yOf(double value, const QRectF &plot) const;
    [[nodiscard]] bool showsLimit() const { return hasData && limit > 0 && limit <= top; }
};

} // namespace etcdscope

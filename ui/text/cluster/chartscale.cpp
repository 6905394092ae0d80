// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/chartscale.h"

#include "core/analysis/timeline/timeline.h"

#include <QRectF>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

/// Rounds up to 1, 2, 3, 4, 6 or 8 times a power of ten, and to at least 1. Skips 3 itself, because the tick
/// in the middle of the axis would not be a whole number.
double roundedUp(double value)
{
    const double decade = std::pow(10, std::floor(std::log10(std::max(value, 1.0))));
    for (const double digit : {1, 2, 3, 4, 6, 8}) {
        if (digit * decade >= value && digit * decade != 3)
            return digit * decade;
    }
    return 10 * decade;
}

/// Rounds `value` up to a number that looks round in the figure's display unit, such as 200 ms or 4 MiB.
double roundTopOf(Figure figure, double value)
{
    using enum Figure;
    switch (figure) {
    case RoundTrip:
    case LogSync:
    case Commit:
    case PeerRoundTrip:
    case FailedShare:
        return roundedUp(value * 1'000) / 1'000;
    case DatabaseSize:
    case Memory:
    case Sent: {
        double unit = 1;
        while (value > 800 * unit)
            unit *= 1'024;
        return roundedUp(value / unit) * unit;
    }
    default:
        return roundedUp(value);
    }
}

} // namespace

ChartScale ChartScale::fitToData(Figure figure, double highest, double limit)
{
    constexpr double headroom = 1.05;
    constexpr double largest = 1e14; // caps the axis, because a server can report any number
    ChartScale scale{.top = 1, .limit = limit > 0 ? limit : 0, .hasData = !std::isnan(highest)};
    if (!scale.hasData)
        return scale;
    const double shown = 2 * highest >= scale.limit ? std::max(highest, scale.limit) : highest;
    scale.top = roundTopOf(figure, std::clamp(shown * headroom, 0.0, largest));
    return scale;
}

ChartScale ChartScale::fitToData(const TimelineChart &chart, double highest)
{
    using enum TimelineChart::Kind;
    // Pick any Figure with the same unit as the chart: bytes, a rate or seconds.
    if (chart.kind == DatabaseSize || chart.kind == WrittenBytes || chart.kind == Memory)
        return fitToData(Figure::DatabaseSize, highest, chart.limit);
    return fitToData(chart.kind == Writes || chart.kind == Calls ? Figure::Calls : Figure::RoundTrip, highest,
                     chart.limit);
}

double ChartScale::yOf(double value, const QRectF &plot) const
{
    return plot.bottom() - plot.height() * std::clamp(value / top, 0.0, 1.0);
}

} // namespace etcdscope

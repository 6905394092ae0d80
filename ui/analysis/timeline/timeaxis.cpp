// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/timeaxis.h"

#include <QDateTime>
#include <QTimeZone>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

constexpr qint64 secondsOfDay = 86'400;

qint64 roundSecondsFrom(double seconds)
{
    for (const qint64 step :
         {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1'800, 3'600, 7'200, 10'800, 21'600, 43'200}) {
        if (double(step) >= seconds)
            return step;
    }
    return qint64(std::ceil(seconds / secondsOfDay)) * secondsOfDay;
}

} // namespace

double TimeAxis::xOf(qint64 time) const
{
    const double share = double(time - span.begin) / double(std::max<qint64>(span.end - span.begin, 1));
    return left + (right - left) * std::clamp(share, 0.0, 1.0);
}

qint64 TimeAxis::timeAt(double x) const
{
    const double share = std::clamp((x - left) / std::max(right - left, 1.0), 0.0, 1.0);
    return span.begin + std::llround(double(span.end - span.begin) * share);
}

std::vector<TimeAxis::Tick> TimeAxis::ticks(double distance) const
{
    const qint64 step =
        roundSecondsFrom(double(span.end - span.begin) / 1'000 * distance / std::max(right - left, 1.0));
    const QDateTime begin = QDateTime::fromMSecsSinceEpoch(span.begin);
    // Step in wall-clock time, so that the ticks stay on round times across a DST change.
    QDateTime wall(begin.date(), QTime(0, 0), QTimeZone::utc());
    wall = wall.addSecs(begin.time().msecsSinceStartOfDay() / 1'000 / step * step);
    std::vector<Tick> ticks;
    for (; wall.isValid(); wall = wall.addSecs(step)) {
        const bool isMidnight = wall.time() == QTime(0, 0);
        const QDateTime local = isMidnight ? wall.date().startOfDay() : QDateTime(wall.date(), wall.time());
        if (!local.isValid() || (!isMidnight && local.time() != wall.time()))
            continue;
        const qint64 time = local.toMSecsSinceEpoch();
        if (time > span.end)
            break;
        if (time >= span.begin)
            ticks.push_back({time, wall.toString(isMidnight  ? u"yyyy-MM-dd"
                                                 : step < 60 ? u"HH:mm:ss"
                                                             : u"HH:mm")});
    }
    return ticks;
}

} // namespace etcdscope

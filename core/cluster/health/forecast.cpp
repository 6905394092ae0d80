// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/forecast.h"

#include "core/cluster/health/clusterstate.h"

#include <QtGlobal>
#include <QtNumeric>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr double secondsInMinute = 60;

/// A member's DB sizes since the last long gap in its readings. Times are in seconds, and the newest is 0.
class SizeHistory final
{
public:
    SizeHistory(const MemberState &member, qint64 now)
    {
        constexpr qint64 longestGap = 45'000; // milliseconds; a longer gap ends the history
        qint64 later = now;
        qint64 newest = 0;
        for (auto one = member.history.rbegin(); one != member.history.rend(); ++one) {
            const double file = (*one)[Figure::DatabaseSize];
            const double inUse = (*one)[Figure::DatabaseInUse]; // etcd 3.3 may not report it
            if (later - one->time > longestGap)
                break;
            if (qIsNaN(file))
                continue;
            later = one->time;
            if (m_points.empty())
                newest = later;
            m_points.push_back(
                {.time = double(later - newest) / 1'000, .file = file, .inUse = inUse > 0 ? inUse : file});
        }
        std::reverse(m_points.begin(), m_points.end());
        findCompactions();
    }

    [[nodiscard]] std::optional<QuotaForecast> forecast(double quota) const
    {
        const double rate = recordedSeconds() < secondsInMinute ? 0 : writtenRate();
        if (rate <= 0)
            return std::nullopt;
        const double left = std::max(quota - m_points.back().inUse, 0.0) / rate;
        const std::optional<double> next = nextCompaction();
        if (next && left > *next) {
            const double kept = std::min(netGrowthRate(), rate);
            if (kept <= 0)
                return std::nullopt;
            return QuotaForecast{.bytesPerSecond = kept, .secondsLeft = *next + (left - *next) * rate / kept};
        }
        if (!next && mayBeCompactedBefore(left))
            return std::nullopt;
        return QuotaForecast{.bytesPerSecond = rate, .secondsLeft = left};
    }

private:
    struct Point
    {
        double time = 0;
        double file = 0;
        double inUse = 0;
        double written = 0; ///< how `inUse` would have grown without compactions
    };

    [[nodiscard]] double recordedSeconds() const { return m_points.empty() ? 0 : -m_points.front().time; }

    void findCompactions()
    {
        constexpr double leastFall = 64 * 1024; // a larger drop in the bytes in use counts as a compaction
        constexpr double longestPause = 15;     // seconds; drops closer together count as one compaction
        for (size_t i = 1; i < m_points.size(); ++i) {
            Point &point = m_points[i];
            const double change = point.inUse - m_points[i - 1].inUse;
            const bool isFall = change < -leastFall;
            point.written = m_points[i - 1].written + (isFall ? 0 : change);
            if (!isFall)
                continue;
            if (!m_troughs.empty() && point.time - m_troughs.back().time < longestPause)
                m_troughs.pop_back();
            m_troughs.push_back(point);
        }
    }

    [[nodiscard]] double valueAt(double Point::*figure, double time) const
    {
        const auto after = std::partition_point(m_points.begin() + 1, m_points.end() - 1,
                                                [time](const Point &point) { return point.time < time; });
        const Point &from = *std::prev(after);
        const Point &to = *after;
        const double share = (time - from.time) / std::max(to.time - from.time, 0.001);
        return from.*figure + (to.*figure - from.*figure) * share;
    }

    /// The growth in bytes per second, over the `length` seconds that ended `ago` seconds ago.
    [[nodiscard]] double slope(double length, double ago = 0, double Point::*figure = &Point::written) const
    {
        return (valueAt(figure, -ago) - valueAt(figure, -ago - length)) / length;
    }

    /// Whether the size has grown in each third of the last `length` seconds. A single burst fails this test.
    [[nodiscard]] bool growsThroughout(double length) const
    {
        const double third = length / 3;
        return std::min({slope(third), slope(third, third), slope(third, 2 * third)}) > slope(length) / 4;
    }

    /// Whether the last minute's rate lies within the range of the earlier minutes' rates. The oldest third
    /// of `minutes` is ignored, so that the quiet before a burst does not count as a pause in writing.
    [[nodiscard]] bool isLastMinuteUsual(int minutes) const
    {
        const double last = slope(secondsInMinute);
        const double slack = slope(minutes * secondsInMinute) / 5;
        bool hasSlower = false;
        bool hasFaster = false;
        bool wasBusier = false;
        for (int i = 1; i < minutes * 2 / 3; ++i) {
            const double earlier = slope(secondsInMinute, i * secondsInMinute);
            // A pause counts only if a busier minute followed it, so forget the slow minutes up to now.
            if (earlier > last + slack && !std::exchange(wasBusier, true))
                hasSlower = false;
            hasSlower |= earlier <= last + slack;
            hasFaster |= earlier >= last - slack;
        }
        return hasSlower && hasFaster;
    }

    /// The write rate in bytes per second. A long average suits a writer that pauses now and then. If a
    /// writer has just started or stopped, only the last minute is used.
    [[nodiscard]] double writtenRate() const
    {
        for (const int minutes : {15, 6}) {
            const double length = minutes * secondsInMinute;
            if (recordedSeconds() >= length && growsThroughout(length) && isLastMinuteUsual(minutes))
                return slope(length);
        }
        return growsThroughout(secondsInMinute) ? slope(secondsInMinute) : 0;
    }

    /// Seconds until the next compaction is expected. Empty if compactions are not regular, or have stopped.
    [[nodiscard]] std::optional<double> nextCompaction() const
    {
        if (m_troughs.size() < 2)
            return std::nullopt;
        const double since = -m_troughs.back().time;
        const double period = m_troughs.back().time - m_troughs[m_troughs.size() - 2].time;
        return since > 1.5 * period ? std::nullopt : std::optional(std::max(period - since, 0.0));
    }

    /// The growth per second that remains after compactions. It is the lower rate of the last two periods
    /// between compactions, because one of them may have had a burst.
    [[nodiscard]] double netGrowthRate() const
    {
        const auto before = [this](size_t i) {
            return (m_troughs[i].inUse - m_troughs[i - 1].inUse) /
                   (m_troughs[i].time - m_troughs[i - 1].time);
        };
        const size_t last = m_troughs.size() - 1;
        return last > 1 ? std::min(before(last), before(last - 1)) : before(last);
    }

    /// Whether an unpredicted compaction may come before the DB is full in `secondsLeft`. Writes that mostly
    /// reuse free pages suggest that compactions run, until `patience` seconds have passed without one.
    [[nodiscard]] bool mayBeCompactedBefore(double secondsLeft) const
    {
        constexpr double patience = 6 * secondsInMinute; // Kubernetes compacts every five minutes
        const double waited = m_troughs.empty() ? recordedSeconds() : -m_troughs.back().time;
        return waited < patience && secondsLeft > patience - waited &&
               slope(secondsInMinute, 0, &Point::file) < slope(secondsInMinute) / 2;
    }

    std::vector<Point> m_points;
    std::vector<Point> m_troughs; // the point at the end of each compaction
};

} // namespace

std::optional<QuotaForecast> quotaForecast(const ClusterState &state, qint64 now)
{
    std::optional<QuotaForecast> first;
    for (const MemberState &one : state.members) {
        const double quota = one.now[Figure::Quota];
        const std::optional<QuotaForecast> own =
            quota > 0 ? SizeHistory(one, now).forecast(quota) : std::nullopt;
        if (own && (!first || own->secondsLeft < first->secondsLeft)) {
            first = own;
            first->memberId = one.member.id;
            first->time = now;
        }
    }
    return first;
}

std::optional<QuotaForecast> quotaWarning(const ClusterState &state, qint64 now)
{
    constexpr qint64 hold = 30'000; // milliseconds for which a warning outlasts its forecast
    const std::optional<QuotaForecast> &before = state.quotaWarning;
    const std::optional<QuotaForecast> forecast = quotaForecast(state, now);
    if (forecast && forecast->secondsLeft < QuotaForecast::warningSeconds * (before ? 1.25 : 1))
        return forecast;
    return before && now - before->time < hold ? before : std::nullopt;
}

} // namespace etcdscope

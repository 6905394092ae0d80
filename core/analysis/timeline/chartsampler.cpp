// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/chartsampler.h"

#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

ChartSampler::ChartSampler(Timeline &timeline, const ObserverClock &clock)
    : m_timeline(timeline)
    , m_clock(clock)
{
}

void ChartSampler::interrupt()
{
    m_readingAt = {};
    for (auto &[id, track] : m_tracks)
        track.readingAt = {};
}

void ChartSampler::addState(const ClusterState &state, const KnownCluster &cluster)
{
    using Kind = TimelineChart::Kind;
    std::erase_if(m_tracks, [&cluster](const auto &track) { return !cluster.find(track.first); });
    if (!state.isListed && !state.listError) // wait for the member list, which names the chart lines
        return;
    // Begin each span exactly where the previous one ended, even if the wall and steady clocks drift apart.
    const auto advance = [this](Moment &before, qint64 time) {
        const Moment former = std::exchange(before, {m_clock.wallTimeOf(time), time});
        const bool follows =
            former.steady != 0 && time - former.steady <= ClusterMonitor::longestReadingInterval;
        return TimeSpan{follows ? former.wall : before.wall, before.wall};
    };
    qint64 readingAt = 0;
    double quota = 0;
    for (const MemberState &one : state.members) {
        if (one.now[Figure::Quota] > 0 && (quota == 0 || one.now[Figure::Quota] < quota))
            quota = one.now[Figure::Quota];
        if (one.history.empty() || !cluster.find(one.member.id))
            continue;
        const Reading &reading = one.history.back();
        Moment &before = m_tracks[one.member.id].readingAt;
        if (reading.time <= std::max(before.steady, m_clock.reachedSince() - 1))
            continue;
        readingAt = reading.time;
        const TimeSpan span = advance(before, reading.time);
        // If a /metrics response covers several polls, its chart points start at the previous response.
        TimeSpan ofMetrics = span;
        if (!qIsNaN(reading[Figure::Streams])) {
            const qint64 last = std::exchange(m_tracks[one.member.id].metricsReadingAt, span.end);
            if (last >= m_clock.wallTimeOf(m_clock.reachedSince()) && last < span.begin &&
                one.history.size() > 1 && !qIsNaN(one.history[one.history.size() - 2][Figure::Streams]))
                ofMetrics.begin = last;
        }
        for (const auto &[kind, figure] : {std::pair{Kind::DatabaseSize, Figure::DatabaseSize},
                                           {Kind::Memory, Figure::Memory},
                                           {Kind::LogSync, Figure::LogSync},
                                           {Kind::Commit, Figure::Commit},
                                           {Kind::Calls, Figure::Calls},
                                           {Kind::RoundTrip, Figure::RoundTrip}})
            m_timeline.addChartPoint(kind, cluster.nameOf(one.member.id),
                                     figure >= Figure::Calls ? ofMetrics : span, reading[figure]);
    }
    if (quota > 0)
        m_timeline.setQuota(quota);
    if (readingAt <= m_readingAt.steady || cluster.revision == 0)
        return;
    const TimeSpan span = advance(m_readingAt, readingAt);
    const qint64 writes = cluster.revision - std::exchange(m_readingRevision, cluster.revision);
    if (span.end > span.begin)
        m_timeline.addChartPoint(Kind::Writes, {}, span,
                                 double(writes) * 1'000 / double(span.end - span.begin));
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/observerclock.h"
#include "core/analysis/timeline/timeline.h"

#include <map>

namespace etcdscope {

/// Turns the members' readings into chart points of a timeline. Each reading is used once, and its point
/// begins where the previous one ended. It is a part of a ClusterObserver, which owns it.
class ChartSampler final
{
    Q_DISABLE_COPY_MOVE(ChartSampler)

public:
    ChartSampler(Timeline &timeline, const ObserverClock &clock);

    /// Adds points for the new readings of the members of `cluster`, and for the rate of writes.
    void addState(const ClusterState &state, const KnownCluster &cluster);
    /// Call this at a gap in the recording, so that no line is drawn across it.
    void interrupt();
    /// Call this after a restore, so that no rate is computed from revisions of two histories.
    void restartWriteRate() { m_readingAt = {}; }

private:
    using Moment = ObserverClock::Moment;
    /// Where the points of one member end.
    struct Track
    {
        Moment readingAt;
        qint64 metricsReadingAt = 0; ///< by the wall clock
    };

    Timeline &m_timeline;
    const ObserverClock &m_clock;
    std::map<quint64, Track> m_tracks;
    Moment m_readingAt; // of the last point of the write rate
    qint64 m_readingRevision = 0;
};

} // namespace etcdscope

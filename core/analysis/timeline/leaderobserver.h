// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/clustereventwriter.h"

namespace etcdscope {

/// Records when a cluster changes or loses its leader. It is a part of a ClusterObserver, which owns it.
class LeaderObserver final
{
    Q_DISABLE_COPY_MOVE(LeaderObserver)

public:
    LeaderObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events);

    /// Takes over an ongoing LeaderLost event of an earlier session.
    void continueLostEvent(quint64 id);
    /// Compares `state` with the `leaderId`, `term` and `leaderAt` of `cluster`, and updates these three.
    void addState(const ClusterState &state, KnownCluster &cluster);
    /// Call this at a gap in the recording. The wait for an election then starts again.
    void interrupt() { m_leaderlessSince = 0; }
    /// Call this after a restore. It ends an ongoing LeaderLost event.
    void reset();

private:
    void detectLostLeader(qint64 saidAt, KnownCluster &cluster);

    Timeline &m_timeline;
    const ObserverClock &m_clock;
    ClusterEventWriter &m_events;
    qint64 m_leaderlessSince = 0; // by the steady clock; 0 while there is a leader
    quint64 m_leaderlessEvent = 0;
    quint64 m_leaderEvent = 0;
    bool m_wasLeaderless = false;
};

} // namespace etcdscope

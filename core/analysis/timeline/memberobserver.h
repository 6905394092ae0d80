// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/clustereventwriter.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// Records what happens to single members: they join, leave, stop, return, restart, change their version, are
/// defragmented or near their quota. It is a part of a ClusterObserver, which owns it.
class MemberObserver final
{
    Q_DISABLE_COPY_MOVE(MemberObserver)

public:
    MemberObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events);

    /// Notes that the member is known from an earlier session, and has not been observed since.
    void markUnseen(quint64 memberId) { m_tracks[memberId].wasUnseen = true; }
    /// Takes over an ongoing MemberStopped event of an earlier session.
    void continueStoppedEvent(quint64 memberId, quint64 eventId) { m_tracks[memberId].stopEvent = eventId; }
    /// Compares `state` with the `members` and `listAt` of `cluster`, and updates these two.
    void addState(const ClusterState &state, KnownCluster &cluster);
    /// Call this at a gap in the recording. Events that were held back are added.
    void interrupt();
    /// Call this after a restore, which can bring removed members back.
    void forgetRemovedMembers() { m_removed.clear(); }
    /// When the member's last counted answer arrived, by the steady clock; 0 = never.
    [[nodiscard]] qint64 answeredAt(quint64 memberId) const;

    /// From now on, a shrinking database of this member gets no event. `wallTime` is the present.
    void beginDefragmentation(quint64 memberId, qint64 wallTime);
    /// Ends that, and returns the wall time at which it began; 0 if it had not begun.
    qint64 endDefragmentation(quint64 memberId);

private:
    /// A member's state that, unlike KnownMember, is not saved. Times are by the steady clock unless noted.
    struct Track
    {
        qint64 answeredAt = 0;
        qint64 metricsAt = 0;
        qint64 silenceNoticedAt = 0; ///< when it stopped answering; 0 if it answers or counts as Away
        qint64 silentSince = 0;
        qint64 backAt = 0; ///< when the member answered again; 0 once the restart check is done
        bool wasUnseen = false;
        bool isStopTimed = false;      ///< the stop was observed, so the length of the outage is known
        qint64 defragmentingSince = 0; ///< by the wall clock
        /// A MemberReturned event, held until /metrics shows whether the member has restarted.
        std::optional<TimelineEvent> comeback;
        quint64 stopEvent = 0;
        quint64 returnEvent = 0;
        quint64 joinEvent = 0;
    };

    void detectMembershipChanges(const ClusterState &state, KnownCluster &cluster);
    void detectRemovedMembers(const ClusterState &state, qint64 earliest, KnownCluster &cluster);
    void updateKnownMember(const ClusterState &state, const MemberState &one, KnownMember &known,
                           const KnownCluster &cluster);
    void detectStoppedMember(const ClusterState &state, const MemberState &one, KnownMember &known);
    void markMemberRunning(KnownMember &known, qint64 trueAt, qint64 seenAt);
    void detectRestart(const MemberState &one, KnownMember &known);
    void detectDefragmentation(const MemberState &one, KnownMember &known);
    void detectNearQuota(const MemberState &one, KnownMember &known, const KnownCluster &cluster);

    Timeline &m_timeline;
    const ObserverClock &m_clock;
    ClusterEventWriter &m_events;
    std::map<quint64, Track> m_tracks;
    std::vector<quint64> m_removed; // the ids of removed members, which a lagging member may still list
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/leaderobserver.h"

#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

LeaderObserver::LeaderObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events)
    : m_timeline(timeline)
    , m_clock(clock)
    , m_events(events)
{
}

void LeaderObserver::continueLostEvent(quint64 id)
{
    m_leaderlessEvent = id;
    m_wasLeaderless = true;
}

void LeaderObserver::reset()
{
    m_events.endOngoingEvent(m_leaderlessEvent);
    m_leaderEvent = 0;
    m_wasLeaderless = false;
    m_leaderlessSince = 0;
}

/// A member reports a new leader a moment before it reports the new term. So a leader change counts only
/// together with a higher term, unless the members report no terms.
void LeaderObserver::addState(const ClusterState &state, KnownCluster &cluster)
{
    const MemberState *witness = nullptr;
    qint64 trueAt = m_clock.now().wall;
    qint64 leaderlessAt = 0;
    bool isAgreed = true;
    bool hasUnnamedLeader = false;
    for (const MemberState &one : state.members) {
        if (!m_clock.hasFreshAnswer(one) ||
            one.member.isLearner) // a learner does not notice that its leader is gone
            continue;
        if (!one.answers()) {
            const Metrics *const metrics = m_clock.freshMetrics(one);
            hasUnnamedLeader |= metrics && metrics->hasLeader > 0;
            leaderlessAt = metrics ? std::max(leaderlessAt, one.metrics.back().first) : leaderlessAt;
        } else if (one.status->leaderId == 0) {
            leaderlessAt = std::max(leaderlessAt, one.answeredAt);
        } else {
            isAgreed &= !witness || witness->status->leaderId == one.status->leaderId;
            witness = !witness || one.status->term > witness->status->term ? &one : witness;
            trueAt = std::min(trueAt, m_clock.statusRequestTime(one));
        }
    }
    if (!witness && !hasUnnamedLeader)
        return detectLostLeader(leaderlessAt, cluster);
    m_leaderlessSince = 0;
    if (!witness) {
        m_events.endOngoingEvent(m_leaderlessEvent, m_clock.now().wall);
        if (cluster.leaderId == 0)
            cluster.leaderAt = m_clock.now().wall - 2 * ClusterMonitor::readingInterval;
        return;
    }

    const quint64 id = witness->status->leaderId;
    const quint64 term = witness->status->term;
    if (term == 0 ? !isAgreed : term < cluster.term)
        return;
    if (term != 0 && term == cluster.term && id != cluster.leaderId) {
        // The leader changed within one term. v2 gives leader and term in two responses, so an election
        // between them made the last event pair the new term with the old leader. Correct that event.
        const TimelineEvent *const told = m_timeline.find(m_leaderEvent);
        if (isAgreed && told && told->member == told->words &&
            m_clock.now().wall - told->latest < ClusterEventWriter::longestDoubt) {
            TimelineEvent mended = *told;
            mended.member = cluster.nameOf(cluster.leaderId = id);
            m_timeline.update(mended);
        }
        return;
    }

    const bool isNew = term == 0 || cluster.term == 0 ? id != cluster.leaderId : term > cluster.term;
    if (isNew && (cluster.leaderId != 0 || m_wasLeaderless)) {
        TimelineEvent changed =
            m_events.makeEventSince(TimelineEvent::Kind::LeaderChanged, cluster.leaderAt, id);
        changed.term = qint64(term);
        changed.words = cluster.nameOf(cluster.leaderId);
        m_events.markIfOwnChange(changed, id);
        m_leaderEvent = m_events.addEvent(changed);
    } else if (!isNew && term != 0) { // same term, so the LeaderLost event was a false alarm
        m_timeline.remove(std::exchange(m_leaderlessEvent, 0));
    }
    m_events.endOngoingEvent(m_leaderlessEvent, m_clock.now().wall);
    m_wasLeaderless = false;
    cluster.leaderId = id;
    cluster.term = term;
    cluster.leaderAt = std::max(cluster.leaderAt, trueAt);
}

/// Adds a LeaderLost event once no member has named a leader for 1.5 s, which is longer than an ordinary
/// election. `saidAt` is the time of the last answer that named no leader.
void LeaderObserver::detectLostLeader(qint64 saidAt, KnownCluster &cluster)
{
    if (saidAt == 0)
        return;
    if (m_leaderlessSince == 0)
        m_leaderlessSince = m_clock.now().steady;
    if (!m_wasLeaderless && saidAt - m_leaderlessSince < 1'500)
        return m_events.requestConfirmingPoll(m_leaderlessSince);
    if (!std::exchange(m_wasLeaderless, true) && cluster.leaderAt != 0) {
        TimelineEvent lost =
            m_events.makeEventSince(TimelineEvent::Kind::LeaderLost, cluster.leaderAt, cluster.leaderId);
        lost.latest = m_clock.wallTimeOf(m_leaderlessSince);
        lost.isOngoing = true;
        m_leaderlessEvent = m_events.addEvent(lost);
    }
    m_events.extendOngoingEvent(m_leaderlessEvent);
    cluster.leaderAt = std::max(cluster.leaderAt, m_clock.wallTimeOf(saidAt) - 1'000);
}

} // namespace etcdscope

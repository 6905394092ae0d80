// SPDX-License-Identifier: Apache-2.0
//
// What a ClusterObserver tells of the things that the members agree on: the leader and the alarms.
#include "core/analysis/timeline/clusterobserver.h"
#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

/// A member reports a new leader a moment before it reports the new term. So a leader change counts only
/// together with a higher term, unless the members report no terms.
void ClusterObserver::detectLeaderChange(const ClusterState &state)
{
    const MemberState *witness = nullptr;
    qint64 trueAt = m_now.wall;
    qint64 leaderlessAt = 0;
    bool isAgreed = true;
    bool hasUnnamedLeader = false;
    for (const MemberState &one : state.members) {
        if (!hasFreshAnswer(one) || one.member.isLearner) // a learner does not notice that its leader is gone
            continue;
        if (!one.answers()) {
            const Metrics *const metrics = freshMetrics(one);
            hasUnnamedLeader |= metrics && metrics->hasLeader > 0;
            leaderlessAt = metrics ? std::max(leaderlessAt, one.metrics.back().first) : leaderlessAt;
        } else if (one.status->leaderId == 0) {
            leaderlessAt = std::max(leaderlessAt, one.answeredAt);
        } else {
            isAgreed &= !witness || witness->status->leaderId == one.status->leaderId;
            witness = !witness || one.status->term > witness->status->term ? &one : witness;
            trueAt = std::min(trueAt, statusRequestTime(one));
        }
    }
    if (!witness && !hasUnnamedLeader)
        return detectLostLeader(leaderlessAt);
    m_leaderlessSince = 0;
    if (!witness) {
        endOngoingEvent(m_leaderlessEvent, m_now.wall);
        if (m_known.leaderId == 0)
            m_known.leaderAt = m_now.wall - 2 * ClusterMonitor::readingInterval;
        return;
    }

    const quint64 id = witness->status->leaderId;
    const quint64 term = witness->status->term;
    if (term == 0 ? !isAgreed : term < m_known.term)
        return;
    if (term != 0 && term == m_known.term && id != m_known.leaderId) {
        // The leader changed within one term. v2 gives leader and term in two responses, so an election
        // between them made the last event pair the new term with the old leader. Correct that event.
        const TimelineEvent *const told = m_timeline.find(m_leaderEvent);
        if (isAgreed && told && told->member == told->words && m_now.wall - told->latest < longestDoubt) {
            TimelineEvent mended = *told;
            mended.member = nameOf(m_known.leaderId = id);
            m_timeline.update(mended);
        }
        return;
    }

    const bool isNew = term == 0 || m_known.term == 0 ? id != m_known.leaderId : term > m_known.term;
    if (isNew && (m_known.leaderId != 0 || m_wasLeaderless)) {
        TimelineEvent changed = makeEventSince(TimelineEvent::Kind::LeaderChanged, m_known.leaderAt, id);
        changed.term = qint64(term);
        changed.words = nameOf(m_known.leaderId);
        markIfOwnChange(changed, id);
        m_leaderEvent = addEvent(changed);
    } else if (!isNew && term != 0) { // same term, so the LeaderLost event was a false alarm
        m_timeline.remove(std::exchange(m_leaderlessEvent, 0));
    }
    endOngoingEvent(m_leaderlessEvent, m_now.wall);
    m_wasLeaderless = false;
    m_known.leaderId = id;
    m_known.term = term;
    m_known.leaderAt = std::max(m_known.leaderAt, trueAt);
}

/// Adds a LeaderLost event once no member has named a leader for 1.5 s, which is longer than an ordinary
/// election. `saidAt` is the time of the last answer that named no leader.
void ClusterObserver::detectLostLeader(qint64 saidAt)
{
    if (saidAt == 0)
        return;
    if (m_leaderlessSince == 0)
        m_leaderlessSince = m_now.steady;
    if (!m_wasLeaderless && saidAt - m_leaderlessSince < 1'500)
        return requestConfirmingPoll(m_leaderlessSince);
    if (!std::exchange(m_wasLeaderless, true) && m_known.leaderAt != 0) {
        TimelineEvent lost =
            makeEventSince(TimelineEvent::Kind::LeaderLost, m_known.leaderAt, m_known.leaderId);
        lost.latest = wallTimeOf(m_leaderlessSince);
        lost.isOngoing = true;
        m_leaderlessEvent = addEvent(lost);
    }
    extendOngoingEvent(m_leaderlessEvent);
    m_known.leaderAt = std::max(m_known.leaderAt, wallTimeOf(saidAt) - 1'000);
}

/// Uses the alarms of the member with the highest applied index. A lagging member may report a cleared alarm.
void ClusterObserver::detectAlarmChanges(const ClusterState &state)
{
    const MemberState *witness = nullptr;
    for (const MemberState &one : state.members) {
        // Before etcd 3.4 and in v2, a status cannot report alarms. A missing `databaseInUse` reveals that.
        const bool reportsAlarms = hasFreshAnswer(one) && one.answers() && one.status->databaseInUse > 0;
        if (reportsAlarms && (!witness || std::pair(one.status->appliedIndex, one.answeredAt) >
                                              std::pair(witness->status->appliedIndex, witness->answeredAt)))
            witness = &one;
    }
    if (witness || !state.isEndpointRefusing || std::ranges::any_of(state.members, &MemberState::answers)) {
        m_healthSince = 0;
        if (witness && witness->status->appliedIndex >= m_alarmsIndex) {
            m_alarmsIndex = witness->status->appliedIndex;
            updateAlarmEvents(witness->status->alarms, statusRequestTime(*witness), true);
        }
        return;
    }
    // The Status RPC is refused, so use the alarms from /health. They may be up to two polls old.
    constexpr qint64 healthAge = 2 * ClusterMonitor::readingInterval + 1'000;
    if (m_healthSince == 0)
        m_healthSince = m_now.steady;
    if (m_now.steady - m_healthSince >= healthAge)
        updateAlarmEvents(state.alarms, m_now.wall - healthAge, false);
}

/// Keeps one event per kind of alarm, however many members raise it. `isWhole` is false if `alarms` come from
/// /health, which names at most one alarm and no member.
void ClusterObserver::updateAlarmEvents(const std::vector<Alarm> &alarms, qint64 trueAt, bool isWhole)
{
    constexpr size_t maxKinds = 4; // a generous cap on alarm types; etcd has only NOSPACE and CORRUPT
    const auto kindOf = [](const Alarm &alarm) { return QString::fromLatin1(alarm.kind.left(32)); };
    for (auto &[kind, id] : m_alarmEvents) {
        const TimelineEvent *const raised = m_timeline.find(id);
        if (std::ranges::count(alarms, kind, kindOf) > 0) {
            extendOngoingEvent(id);
        } else if (isWhole || !raised || (alarms.empty() && raised->member.isEmpty())) {
            TimelineEvent cleared = makeEventSince(TimelineEvent::Kind::AlarmCleared, m_known.alarmsAt);
            cleared.words = kind;
            markIfOwnChange(cleared, 0);
            endOngoingEvent(id, m_now.wall);
            addEvent(cleared);
        }
    }
    std::erase_if(m_alarmEvents, [](const auto &one) { return one.second == 0; });
    for (const Alarm &alarm : alarms) {
        if (m_alarmEvents.contains(kindOf(alarm)) || m_alarmEvents.size() >= maxKinds)
            continue;
        TimelineEvent raised =
            makeEventSince(TimelineEvent::Kind::AlarmRaised, m_known.alarmsAt, alarm.memberId);
        raised.words = kindOf(alarm);
        raised.isOngoing = true;
        markIfOwnChange(raised, 0);
        m_alarmEvents[raised.words] = addEvent(raised);
    }
    m_known.alarmsAt = std::max(m_known.alarmsAt, trueAt);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/alarmobserver.h"

#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

AlarmObserver::AlarmObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events)
    : m_timeline(timeline)
    , m_clock(clock)
    , m_events(events)
{
}

/// Uses the alarms of the member with the highest applied index. A lagging member may report a cleared alarm.
void AlarmObserver::addState(const ClusterState &state, qint64 &alarmsAt)
{
    const MemberState *witness = nullptr;
    for (const MemberState &one : state.members) {
        // Before etcd 3.4 and in v2, a status cannot report alarms. A missing `databaseInUse` reveals that.
        const bool reportsAlarms =
            m_clock.hasFreshAnswer(one) && one.answers() && one.status->databaseInUse > 0;
        if (reportsAlarms && (!witness || std::pair(one.status->appliedIndex, one.answeredAt) >
                                              std::pair(witness->status->appliedIndex, witness->answeredAt)))
            witness = &one;
    }
    if (witness || !state.isEndpointRefusing || std::ranges::any_of(state.members, &MemberState::answers)) {
        m_healthSince = 0;
        if (witness && witness->status->appliedIndex >= m_alarmsIndex) {
            m_alarmsIndex = witness->status->appliedIndex;
            updateAlarmEvents(witness->status->alarms, m_clock.statusRequestTime(*witness), true, alarmsAt);
        }
        return;
    }
    // The Status RPC is refused, so use the alarms from /health. They may be up to two polls old.
    constexpr qint64 healthAge = 2 * ClusterMonitor::readingInterval + 1'000;
    if (m_healthSince == 0)
        m_healthSince = m_clock.now().steady;
    if (m_clock.now().steady - m_healthSince >= healthAge)
        updateAlarmEvents(state.alarms, m_clock.now().wall - healthAge, false, alarmsAt);
}

/// Keeps one event per kind of alarm, however many members raise it. `isWhole` is false if `alarms` come from
/// /health, which names at most one alarm and no member.
void AlarmObserver::updateAlarmEvents(const std::vector<Alarm> &alarms, qint64 trueAt, bool isWhole,
                                      qint64 &alarmsAt)
{
    constexpr size_t maxKinds = 4; // a generous cap on alarm types; etcd has only NOSPACE and CORRUPT
    const auto kindOf = [](const Alarm &alarm) { return QString::fromLatin1(alarm.kind.left(32)); };
    for (auto &[kind, id] : m_alarmEvents) {
        const TimelineEvent *const raised = m_timeline.find(id);
        if (std::ranges::count(alarms, kind, kindOf) > 0) {
            m_events.extendOngoingEvent(id);
        } else if (isWhole || !raised || (alarms.empty() && raised->member.isEmpty())) {
            TimelineEvent cleared = m_events.makeEventSince(TimelineEvent::Kind::AlarmCleared, alarmsAt);
            cleared.words = kind;
            m_events.markIfOwnChange(cleared, 0);
            m_events.endOngoingEvent(id, m_clock.now().wall);
            m_events.addEvent(cleared);
        }
    }
    std::erase_if(m_alarmEvents, [](const auto &one) { return one.second == 0; });
    for (const Alarm &alarm : alarms) {
        if (m_alarmEvents.contains(kindOf(alarm)) || m_alarmEvents.size() >= maxKinds)
            continue;
        TimelineEvent raised =
            m_events.makeEventSince(TimelineEvent::Kind::AlarmRaised, alarmsAt, alarm.memberId);
        raised.words = kindOf(alarm);
        raised.isOngoing = true;
        m_events.markIfOwnChange(raised, 0);
        m_alarmEvents[raised.words] = m_events.addEvent(raised);
    }
    alarmsAt = std::max(alarmsAt, trueAt);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/clustereventwriter.h"

#include <map>
#include <vector>

namespace etcdscope {

/// Records when a cluster's alarms are raised and cleared. It is a part of a ClusterObserver, which owns it.
class AlarmObserver final
{
    Q_DISABLE_COPY_MOVE(AlarmObserver)

public:
    AlarmObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events);

    /// Takes over an ongoing AlarmRaised event of an earlier session.
    void continueRaisedEvent(const TimelineEvent &event) { m_alarmEvents[event.words] = event.id; }
    /// Compares the alarms of `state` with the ongoing events. `alarmsAt` is the wall time at which the
    /// alarms were last known, and is updated.
    void addState(const ClusterState &state, qint64 &alarmsAt);
    /// Call this at a gap in the recording. Alarms from /health then count only once they are fresh again.
    void interrupt() { m_healthSince = 0; }
    /// Call this after a restore, which starts the raft log anew.
    void forgetRaftIndex() { m_alarmsIndex = 0; }

private:
    void updateAlarmEvents(const std::vector<Alarm> &alarms, qint64 trueAt, bool isWhole, qint64 &alarmsAt);

    Timeline &m_timeline;
    const ObserverClock &m_clock;
    ClusterEventWriter &m_events;
    std::map<QString, quint64> m_alarmEvents; // the ids of ongoing events, by kind of alarm
    qint64 m_alarmsIndex = 0;                 // the applied index of the last status whose alarms counted
    qint64 m_healthSince = 0; // since when only /health reports alarms, by the steady clock; else 0
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/alarmobserver.h"
#include "core/analysis/timeline/chartsampler.h"
#include "core/analysis/timeline/clustereventwriter.h"
#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/leaderobserver.h"
#include "core/analysis/timeline/memberobserver.h"
#include "core/analysis/timeline/observerclock.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/cluster/health/clusterstate.h"

#include <map>
#include <optional>

namespace etcdscope {

/// Compares each ClusterState with what was known before, and records the result in a timeline: events, chart
/// points, and the periods that were observed. It reads no clock and sends no requests.
///
/// The first state creates events only for active alarms and failed checks. One failed request creates none,
/// see needsConfirmingPoll(). While no member answers, there are no events about individual members.
///
/// This class itself detects what concerns the whole cluster: gaps, a lost connection, a restore and failed
/// checks. It passes each state on to its parts for the members, the leader, the alarms and the charts.
class ClusterObserver final
{
    Q_DISABLE_COPY_MOVE(ClusterObserver)

public:
    using Moment = ObserverClock::Moment;
    using Request = ClusterEventWriter::Request;
    /// What the session knows about its own connection, in addition to the ClusterState.
    struct Connection
    {
        bool answers = false; ///< the session's endpoint, which may be a proxy, answers
        qint64 revision = 0;  ///< the revision that the watch has reached; 0 = the feed is not live
    };

    explicit ClusterObserver(Timeline &timeline);

    /// Continues the saved timeline of an earlier session. Passes `contents` to
    /// Timeline::addEarlierContents(), and returns the id of its first event. Call this before addState().
    quint64 continueEarlierSession(KnownCluster known, TimelineContents contents);
    [[nodiscard]] const KnownCluster &known() const { return m_known; }

    /// Call this with each new state. More than 8 s between two calls count as a gap in the recording.
    void addState(const ClusterState &state, Moment now, Connection connection);
    /// Whether the last state was ambiguous, so the caller should poll again. This lasts only seconds.
    [[nodiscard]] bool needsConfirmingPoll() const { return m_events.needsConfirmingPoll(); }

    /// Records a restore that was detected from the keys. The old history had reached `revision`, and was
    /// last seen at `seenAt`. Adds no second event if addState() has detected the same restore.
    void recordRestore(qint64 revision, qint64 seenAt, Moment now);
    /// Whether addState() has detected a restore that the LiveFeed may not have noticed yet.
    [[nodiscard]] bool hasSeenRestoreBeforeFeed() const { return m_restoreSeenAt != 0; }

    /// Announces a change by this tab. If the matching event occurs within a minute, it gets Source::You.
    void expectOwnChange(const Request &request) { m_events.expectOwnChange(request); }
    void dropLastExpectedChange() { m_events.dropLastExpectedChange(); }
    /// Call this when this tab starts to defragment a member, so that the shrinking gets no second event.
    void beginDefragmentation(quint64 memberId, Moment now);
    /// `freedBytes` is empty unless the defragmentation is known to have succeeded.
    void endDefragmentation(quint64 memberId, std::optional<qint64> freedBytes, Moment now);

private:
    void advanceClock(Moment now);
    void interruptRecording();
    void markClusterReached(qint64 answeredAt);
    void detectLostConnection(const ClusterState &state, bool isEndpointAnswering);
    [[nodiscard]] bool wasClusterRestoredOrReplaced(const ClusterState &state);
    void addRestoreEvent(qint64 revision, qint64 seenAt);
    void detectFailedChecks(const ClusterState &state);

    Timeline &m_timeline;
    KnownCluster m_known;
    ObserverClock m_clock;
    ClusterEventWriter m_events;
    MemberObserver m_members;
    LeaderObserver m_leader;
    AlarmObserver m_alarms;
    ChartSampler m_charts;

    // The following times are by the steady clock. Each is 0 while its condition does not hold.
    qint64 m_silentSince = 0;
    qint64 m_restoreSeenAt = 0;
    qint64 m_unansweredAt = 0;

    qint64 m_seenUntil = 0; // the end of the last observed period, by the wall clock
    quint64 m_lostEvent = 0;
    std::map<std::pair<QString, QString>, quint64> m_checkEvents; // event ids by check and member
    quint64 m_formerClusterId = 0;
    bool m_wasReached = false;
};

} // namespace etcdscope

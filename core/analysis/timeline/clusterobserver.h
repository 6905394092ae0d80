// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/cluster/health/clusterstate.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// Compares each ClusterState with what was known before, and records the result in a timeline: events, chart
/// points, and the periods that were observed. It reads no clock and sends no requests.
///
/// The first state creates events only for active alarms and failed checks. One failed request creates none,
/// see needsConfirmingPoll(). While no member answers, there are no events about individual members.
class ClusterObserver final
{
    Q_DISABLE_COPY_MOVE(ClusterObserver)

public:
    /// One moment, by both the wall clock and the steady clock, in milliseconds.
    struct Moment
    {
        qint64 wall = 0;   ///< since 1970
        qint64 steady = 0; ///< as steadyNow(), like the times in a ClusterState
    };
    /// What the session knows about its own connection, in addition to the ClusterState.
    struct Connection
    {
        bool answers = false; ///< the session's endpoint, which may be a proxy, answers
        qint64 revision = 0;  ///< the revision that the watch has reached; 0 = the feed is not live
    };
    /// A change of members, leader or alarms that this tab has requested.
    struct Request
    {
        TimelineEvent::Kind kind = TimelineEvent::Kind::LeaderChanged; ///< the event that it causes
        quint64 memberId = 0;
        QStringList peerUrls = {}; ///< for MemberJoined: the new member's peer URLs
        QString alarm = {};
        qint64 sentAt = 0; ///< in milliseconds since 1970
    };

    explicit ClusterObserver(Timeline &timeline);

    /// Continues the saved timeline of an earlier session. Passes `contents` to
    /// Timeline::addEarlierContents(), and returns the id of its first event. Call this before addState().
    quint64 continueEarlierSession(KnownCluster known, TimelineContents contents);
    [[nodiscard]] const KnownCluster &known() const { return m_known; }

    /// Call this with each new state. More than 8 s between two calls count as a gap in the recording.
    void addState(const ClusterState &state, Moment now, Connection connection);
    /// Whether the last state was ambiguous, so the caller should poll again. This lasts only seconds.
    [[nodiscard]] bool needsConfirmingPoll() const { return m_isInDoubt; }

    /// Records a restore that was detected from the keys. The old history had reached `revision`, and was
    /// last seen at `seenAt`. Adds no second event if addState() has detected the same restore.
    void recordRestore(qint64 revision, qint64 seenAt, Moment now);
    /// Whether addState() has detected a restore that the LiveFeed may not have noticed yet.
    [[nodiscard]] bool hasSeenRestoreBeforeFeed() const { return m_restoreSeenAt != 0; }

    /// Announces a change by this tab. If the matching event occurs within a minute, it gets Source::You.
    void expectOwnChange(const Request &request);
    void dropLastExpectedChange();
    /// Call this when this tab starts to defragment a member, so that the shrinking gets no second event.
    void beginDefragmentation(quint64 memberId, Moment now);
    /// `freedBytes` is empty unless the defragmentation is known to have succeeded.
    void endDefragmentation(quint64 memberId, std::optional<qint64> freedBytes, Moment now);

private:
    /// A member's state that, unlike KnownMember, is not saved. Times are by the steady clock unless noted.
    struct Track
    {
        qint64 answeredAt = 0;
        qint64 metricsAt = 0;
        Moment readingAt;
        qint64 metricsReadingAt = 0; ///< by the wall clock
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

    // How long needsConfirmingPoll() may ask for extra polls, in milliseconds.
    static constexpr qint64 longestDoubt = 6'000;
    static constexpr qint64 longestExactSpan = 20'000; // ms; events with a vaguer time get no revision

    [[nodiscard]] qint64 wallTimeOf(qint64 steady) const { return steady + m_now.wall - m_now.steady; }
    [[nodiscard]] qint64 statusRequestTime(const MemberState &one) const;
    [[nodiscard]] bool hasFreshAnswer(const MemberState &one) const;
    [[nodiscard]] const Metrics *freshMetrics(const MemberState &one) const;
    [[nodiscard]] KnownMember *findKnown(quint64 id);
    [[nodiscard]] QString nameOf(quint64 id);
    [[nodiscard]] TimelineEvent makeEventSince(TimelineEvent::Kind kind, qint64 earliest,
                                               quint64 memberId = 0);
    void markIfOwnChange(TimelineEvent &event, quint64 memberId, const QStringList &peerUrls = {});
    quint64 addEvent(TimelineEvent event);
    void extendOngoingEvent(quint64 id);
    void endOngoingEvent(quint64 &id, qint64 end = 0);
    void requestConfirmingPoll(qint64 since);

    void advanceClock(Moment now);
    void interruptRecording();
    void markClusterReached(qint64 answeredAt);
    void detectLostConnection(const ClusterState &state, bool isEndpointAnswering);
    [[nodiscard]] bool wasClusterRestoredOrReplaced(const ClusterState &state);
    void addRestoreEvent(qint64 revision, qint64 seenAt);
    void detectFailedChecks(const ClusterState &state);
    void addChartPoints(const ClusterState &state);

    // Defined in clusterobserverraft.cpp.
    void detectLeaderChange(const ClusterState &state);
    void detectLostLeader(qint64 saidAt);
    void detectAlarmChanges(const ClusterState &state);
    void updateAlarmEvents(const std::vector<Alarm> &alarms, qint64 trueAt, bool isWhole);

    // Defined in clusterobservermembers.cpp.
    void detectMembershipChanges(const ClusterState &state);
    void detectRemovedMembers(const ClusterState &state, qint64 earliest);
    void updateKnownMember(const ClusterState &state, const MemberState &one, KnownMember &known);
    void detectStoppedMember(const ClusterState &state, const MemberState &one, KnownMember &known);
    void markMemberRunning(KnownMember &known, qint64 trueAt, qint64 seenAt);
    void detectRestart(const MemberState &one, KnownMember &known);
    [[nodiscard]] bool hasMemberRestarted(const Metrics &metrics, const KnownMember &known,
                                          bool wasAway) const;
    void detectDefragmentation(const MemberState &one, KnownMember &known);
    void detectNearQuota(const MemberState &one, KnownMember &known);

    Timeline &m_timeline;
    KnownCluster m_known;
    std::map<quint64, Track> m_tracks;
    std::vector<Request> m_requests;
    std::vector<quint64> m_removed; // the ids of removed members, which a lagging member may still list
    Moment m_now;
    Moment m_readingAt;

    // The following times are by the steady clock. Each is 0 while its condition does not hold.
    qint64 m_answersSince = 0; // the last recording gap or restore; earlier answers are ignored
    qint64 m_reachedSince = 0;
    qint64 m_silentSince = 0;
    qint64 m_leaderlessSince = 0;
    qint64 m_healthSince = 0;
    qint64 m_restoredAt = 0;
    qint64 m_restoreSeenAt = 0;
    qint64 m_unansweredAt = 0;

    qint64 m_seenUntil = 0; // the end of the last observed period, by the wall clock
    qint64 m_readingRevision = 0;
    qint64 m_alarmsIndex = 0;
    quint64 m_lostEvent = 0;
    quint64 m_leaderlessEvent = 0;
    quint64 m_leaderEvent = 0;
    std::map<QString, quint64> m_alarmEvents;
    std::map<std::pair<QString, QString>, quint64> m_checkEvents; // event ids by check and member
    quint64 m_formerClusterId = 0;
    bool m_wasReached = false;
    bool m_wasInterrupted = false;
    bool m_wasLeaderless = false;
    bool m_isInDoubt = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/timeline/knowncluster.h"
#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// Compares each state of a cluster with what was known before, and notes the differences in a timeline: as
/// events, as figures, and as time in which somebody looked. It has no clock and sends nothing.
///
/// The first look is no event, but for alarms that are on. One failed question is no event either: see
/// isInDoubt(). Nothing is said of single members while none of them answers.
class ClusterObserver final
{
    Q_DISABLE_COPY_MOVE(ClusterObserver)

public:
    /// One moment by both clocks, in milliseconds.
    struct Moment
    {
        qint64 wall = 0;   ///< since 1970, as the computer's clock says
        qint64 steady = 0; ///< as steadyNow(), and as the moments in a ClusterState
    };
    /// What the session knows beside the state.
    struct Connection
    {
        bool answers = false; ///< the endpoint in use answers, which may be a proxy
        qint64 revision = 0;  ///< up to which the keys are live; 0 = they are not
    };
    /// A change that this tab has asked for.
    struct Request
    {
        TimelineEvent::Kind kind = TimelineEvent::Kind::LeaderChanged; ///< the event that it causes
        quint64 memberId = 0;
        QStringList peerUrls = {}; ///< of a member that joins
        QString alarm = {};
        qint64 sentAt = 0; ///< since 1970
    };

    /// `timeline` is borrowed.
    explicit ClusterObserver(Timeline &timeline);

    /// Goes on from an earlier session, whose `contents` go to Timeline::takeEarlier(); returns what that
    /// returns. Call this before look().
    quint64 recall(KnownCluster known, TimelineContents contents);
    [[nodiscard]] const KnownCluster &known() const { return m_known; }

    /// Call this with each new state. If calls are more than 8 s apart, nobody has looked in between.
    void look(const ClusterState &state, Moment now, Connection connection);
    /// The last look has left a question that new answers would settle. That ends within seconds.
    [[nodiscard]] bool isInDoubt() const { return m_isInDoubt; }

    /// The keys have shown that the cluster has another history. The former one was at `revision`, and was
    /// last seen at `seenAt`. A restore that look() has told already is not told again.
    void noteOtherHistory(qint64 revision, qint64 seenAt, Moment now);
    /// look() has told of a restore, and the keys may still be those of the former history.
    [[nodiscard]] bool isAheadOfKeys() const { return m_restoreSeenAt != 0; }

    /// If the event comes within a minute, it gets Source::You.
    void expect(const Request &request);
    void dropLastRequest();
    /// This tab is defragmenting the member, so its size tells of no other defragmentation.
    void beginDefragmentation(quint64 memberId, Moment now);
    /// `freedBytes` is empty if it is not known to have succeeded.
    void endDefragmentation(quint64 memberId, std::optional<qint64> freedBytes, Moment now);

private:
    /// What is not worth keeping of a member over a restart of the program. Times are steady.
    struct Track
    {
        qint64 answeredAt = 0;
        qint64 metricsAt = 0;
        Moment readingAt;
        qint64 metricsReadingAt = 0; ///< since 1970
        qint64 silenceNoticedAt = 0; ///< 0 = it is not silent, or that is told
        qint64 silentSince = 0;
        qint64 backAt = 0; ///< its first answer after an absence, until it is known which process answers
        bool wasUnseen = false;
        bool isStopTimed = false;              ///< it was watched from its last answer on
        qint64 defragmentingSince = 0;         ///< since 1970
        std::optional<TimelineEvent> comeback; ///< not told yet
        quint64 stopEvent = 0;
        quint64 returnEvent = 0;
        quint64 joinEvent = 0;
    };

    // In milliseconds.
    static constexpr qint64 longestDoubt = 6'000;
    static constexpr qint64 longestExactSpan = 20'000; // an event that is known less exactly gets no revision

    [[nodiscard]] qint64 wallOf(qint64 steady) const { return steady + m_now.wall - m_now.steady; }
    [[nodiscard]] qint64 askedAt(const MemberState &one) const;
    [[nodiscard]] bool isFresh(const MemberState &one) const;
    [[nodiscard]] const Metrics *freshMetrics(const MemberState &one) const;
    [[nodiscard]] KnownMember *findKnown(quint64 id);
    [[nodiscard]] QString nameOf(quint64 id);
    [[nodiscard]] TimelineEvent eventSince(TimelineEvent::Kind kind, qint64 earliest, quint64 memberId = 0);
    void attribute(TimelineEvent &event, quint64 memberId, const QStringList &peerUrls = {});
    quint64 tell(TimelineEvent event);
    void prolong(quint64 id);
    void conclude(quint64 &id, qint64 end = 0);
    void doubt(qint64 since);

    void followClock(Moment now);
    void interrupt();
    void noteReached(qint64 answeredAt);
    void followSilence(const ClusterState &state, bool isEndpointAnswering);
    [[nodiscard]] bool hasOtherHistory(const ClusterState &state);
    void tellRestore(qint64 revision, qint64 seenAt);
    void followChecks(const ClusterState &state);
    void addFigures(const ClusterState &state);

    // clusterobserverraft.cpp
    void followLeader(const ClusterState &state);
    void followLeaderless(qint64 saidAt);
    void followAlarms(const ClusterState &state);
    void takeAlarms(const std::vector<Alarm> &alarms, qint64 trueAt, bool isWhole);

    // clusterobservermembers.cpp
    void followList(const ClusterState &state);
    void followRemovals(const ClusterState &state, qint64 earliest);
    void followMember(const ClusterState &state, const MemberState &one, KnownMember &known);
    void followAbsence(const ClusterState &state, const MemberState &one, KnownMember &known);
    void notePresence(KnownMember &known, qint64 trueAt, qint64 seenAt);
    void followProcess(const MemberState &one, KnownMember &known);
    [[nodiscard]] bool isOtherProcess(const Metrics &metrics, const KnownMember &known, bool wasAway) const;
    void followSize(const MemberState &one, KnownMember &known);
    void followQuota(const MemberState &one, KnownMember &known);

    Timeline &m_timeline;
    KnownCluster m_known;
    std::map<quint64, Track> m_tracks;
    std::vector<Request> m_requests;
    std::vector<quint64> m_removed; // a member that lags may list them once more
    Moment m_now;
    Moment m_readingAt;

    // These times are steady, and 0 = not so.
    qint64 m_answersSince = 0; // older answers say nothing about the present
    qint64 m_reachedSince = 0;
    qint64 m_silentSince = 0;
    qint64 m_leaderlessSince = 0;
    qint64 m_healthSince = 0;
    qint64 m_restoredAt = 0;
    qint64 m_restoreSeenAt = 0;
    qint64 m_unansweredAt = 0;

    qint64 m_seenUntil = 0; // since 1970
    qint64 m_readingRevision = 0;
    qint64 m_alarmsIndex = 0;
    quint64 m_lostEvent = 0;
    quint64 m_leaderlessEvent = 0;
    quint64 m_leaderEvent = 0;
    std::map<QString, quint64> m_alarmEvents;
    std::map<std::pair<QString, QString>, quint64> m_checkEvents; // by check and member
    quint64 m_formerClusterId = 0;
    bool m_wasReached = false;
    bool m_wasInterrupted = false;
    bool m_wasLeaderless = false;
    bool m_isInDoubt = false;
};

} // namespace etcdscope

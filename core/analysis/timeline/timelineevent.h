// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// Something that has happened to a cluster. Times are milliseconds since 1970. Unused or unknown fields are
/// empty or 0. An event may hold key names, but no values, except the name of an app's leader.
struct TimelineEvent
{
    /// The comment of each kind names the fields of the event that it uses.
    enum class Kind {
        LeaderChanged,   ///< `member` leads in `term`; `words` is the previous leader, maybe itself
        LeaderLost,      ///< there is no leader; `member` was the last one; has a duration
        MemberStopped,   ///< `member` no longer answers; has a duration
        MemberReturned,  ///< `member` answers again after `seconds`, and no restart was seen
        MemberRestarted, ///< `member` has restarted, and was away for `seconds`
        MemberJoined,    ///< `member` was added; `words` is "learner" or empty
        MemberPromoted,  ///< the learner `member` has become a voter
        MemberRemoved,   ///< `member` was removed from the cluster
        VersionChanged,  ///< `member` now runs the version `words`, and ran `formerWords` before
        ConnectionLost,  ///< this computer reaches no member, though the cluster may be fine; has a duration
        AlarmRaised,     ///< `member` has the alarm `words`, "NOSPACE" or "CORRUPT"; has a duration
        AlarmCleared,    ///< the alarm that `words` names was disarmed
        QuotaPassed,     ///< the database of `member`, now `bytes` large, passed `count` % of its quota
        Compacted,       ///< history now starts at revision `count`; `words` is "repeated" for several
        Defragmented,    ///< the database file of `member` has shrunk by `bytes`
        Restored,        ///< a backup was restored: the revision went from `count` to the number in `words`
        Burst,           ///< `count` writes with `bytes` in total, in the folder `key`; has a duration
        LargeDeletion,   ///< `count` keys were deleted in the folder `key`
        LeasesEnded,     ///< `count` leases with keys below `key` ended; a lower bound if `words` is "more"
        OwnWrites, ///< this tab wrote `count` keys at or below `key`; `words` is "put", "delete" or "mixed"
        /// This tab saved a snapshot of `bytes` (`words` is "snapshot") or edited users or roles ("access").
        OwnAction,
        Started,      ///< a log shows that `member` started, in the version `words`
        Stopping,     ///< a log shows that `member` received the signal `words`
        Election,     ///< `member` campaigned in `count` consecutive terms, starting with `term`
        SlowSyncs,    ///< `member` logged `count` slow WAL fsyncs; the slowest took `seconds`
        SlowRequests, ///< `member` logged `count` slow requests; the slowest took `seconds`
        Panic,        ///< `member` panicked with the message `words` and the cause `formerWords`
        /// The health check `words` (a Health::idOf()) fails on `member`, or on an endpoint. Has a duration.
        CheckFailed,
        NamespaceDeleted, ///< the key of a Kubernetes Namespace, `key`, was deleted
        /// Keys were polled, not watched, so the changes of `count` revisions are unknown. Has a duration.
        ChangesMissed,
        AppLeaderElected, ///< `member` (empty if unknown) leads the app `words`; `key` is its leader key
        AppLeaderChanged, ///< as AppLeaderElected, and `formerWords` is the previous leader
        AppLeaderLost,    ///< the app `words` has no leader; `formerWords` was the last one
        ServiceEmptied,   ///< the folder `key` of the app `words` has lost its last instance
        /// Replaces `count` app events in the folder `key` that exceeded AppObserver's limits.
        AppEventsOmitted,
        /// `member` logged a known problem (`words`, see LogWarning) with the cause `formerWords`. Not saved.
        LoggedProblem,
    };
    /// How the event became known: by polling, a watch or a log. You means that this tab caused the event.
    enum class Source { Cluster, Watch, You, Log };
    /// How exact `end` is, for an event that is no longer ongoing.
    enum class Ending {
        Exact,
        AtTheLatest, ///< the event was first seen to be over at `end`, and may have ended earlier
        OrLater,     ///< the event was last seen at `end`, and its real end was not observed
    };

    static constexpr qint64 closeSpan = 15'000;

    Kind kind = Kind::LeaderChanged;
    Source source = Source::Cluster;
    quint64 id = 0; ///< stays the same when the event is updated; unique in a TimelineExcerpt

    /// The event began between these two times. They are far apart if it fell into a gap in the recording.
    qint64 earliest = 0;
    qint64 latest = 0;
    qint64 end = 0; ///< for an event with a duration; while it is ongoing, when it was last seen
    bool isOngoing = false;

    /// The store's revisions when the event began and ended. Both become 0 after a restore.
    qint64 firstRevision = 0;
    qint64 lastRevision = 0;

    QString member = {}; ///< the member's name, else its id in hexadecimal
    qint64 term = 0;
    QByteArray key = {};
    bool isFolder = false;
    qint64 count = 0;
    qint64 bytes = 0;
    double seconds = 0;
    QString words = {};
    /// A second text, whose meaning depends on the event. Besides the uses that Kind lists:
    /// - OwnWrites: "undo", or "unknown" if a response was lost.
    /// - A surge from the watch: "usual" if it ended only because its rate has become the usual one.
    /// - An outage or alarm: "over" if it was seen to end, "logged" if `end` comes from a log.
    /// - LeaderChanged from a log: see LogEvent::learnedBy.
    /// - Restored: "cluster" if the cluster ID has changed.
    QString formerWords = {};
    QString file = {}; ///< the name of the log file that reports the event, without its folder

    qint64 likely = 0;      ///< the most likely start time; set only in a TimelineExcerpt
    bool isForeign = false; ///< from a log that seems to be another cluster's; set only in a TimelineExcerpt

    /// Whether the start time is known to within `closeSpan` ms, so that it can be shown as a single time.
    [[nodiscard]] bool hasPreciseStartTime() const { return earliest != 0 && latest - earliest <= closeSpan; }
    /// Where the list, the charts and the report place the event. It lies between `earliest` and `latest`.
    [[nodiscard]] qint64 time() const { return likely != 0 ? likely : latest; }
    [[nodiscard]] Ending endTimeCertainty() const
    {
        const bool isPolled =
            source != Source::Log &&
            (kind == Kind::LeaderLost || kind == Kind::MemberStopped || kind == Kind::ConnectionLost ||
             kind == Kind::AlarmRaised || kind == Kind::CheckFailed);
        return !isPolled || formerWords == u"logged" ? Ending::Exact
               : formerWords == u"over"              ? Ending::AtTheLatest
                                                     : Ending::OrLater;
    }
};

} // namespace etcdscope

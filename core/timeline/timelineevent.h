// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// Something that has happened to a cluster. Times are milliseconds since 1970. What does not apply or is not
/// known is empty or 0. It has names of keys, but no value except the name of an app's leader.
struct TimelineEvent
{
    /// The comments name the fields that a kind uses.
    enum class Kind {
        LeaderChanged,   ///< to `member`, in `term`; `words` is the former leader, which may be the same
        LeaderLost,      ///< nobody leads; `member` did; lasts
        MemberStopped,   ///< `member` no longer answers; lasts
        MemberReturned,  ///< `member` answers again after `seconds`, and no restart was seen
        MemberRestarted, ///< `member`, which was away for `seconds`
        MemberJoined,    ///< `member`; `words` is "learner" or empty
        MemberPromoted,  ///< `member`
        MemberRemoved,   ///< `member`
        VersionChanged,  ///< `member` runs `words` and ran `formerWords`
        ConnectionLost,  ///< no member answers this computer, which says nothing about the cluster; lasts
        AlarmRaised,     ///< `words` is "NOSPACE" or "CORRUPT", of `member`; lasts
        AlarmCleared,    ///< `words`
        QuotaPassed,     ///< the file of `member` has passed `count` percent of its quota, and has `bytes`
        Compacted,       ///< history now starts at revision `count`; `words` is "repeated" for several
        Defragmented,    ///< the file of `member` has shrunk by `bytes`
        Restored, ///< it was at revision `count`; `words` is the first revision seen of the other history
        Burst,    ///< `count` writes of `bytes` below `key`; lasts
        LargeDeletion,    ///< `count` keys below `key`
        LeasesEnded,      ///< `count` leases, at least if `words` is "more", with keys below `key`
        OwnWrites,        ///< `count` keys; `words` is "put", "delete" or "mixed"; `key` is the key or folder
        OwnAction,        ///< one that no other kind tells of: `words` is "snapshot" (`bytes`) or "access"
        Started,          ///< `member`, in version `words`
        Stopping,         ///< `member` has got the signal `words`
        Election,         ///< `member` stands in `count` terms from `term` on
        SlowSyncs,        ///< `count` on `member`, the slowest of `seconds`
        SlowRequests,     ///< `count` on `member`, the slowest of `seconds`
        Panic,            ///< of `member`, with the message `words` and the cause `formerWords`
        CheckFailed,      ///< on `member`, which may be an endpoint; `words` is as Health::idOf(); lasts
        NamespaceDeleted, ///< `key` was that of a Kubernetes Namespace
        ChangesMissed, ///< the keys were polled through `count` revisions, which have no other events; lasts
        AppLeaderElected, ///< `member` leads the app `words`, whose leader key is `key`; names may be empty
        AppLeaderChanged, ///< likewise, after `formerWords`
        AppLeaderLost,    ///< likewise; `formerWords` led
        ServiceEmptied,   ///< the folder `key` of the app `words` has lost its last instance
        AppEventsOmitted, ///< `count` events of the four kinds before, below `key`; lasts
        LoggedProblem, ///< of `member`; `words` and `formerWords` are a LogWarning's problem and cause; never
                       ///< stored
    };
    /// How it became known. An event of the cluster that this tab has caused is there once, with You.
    enum class Source { Cluster, Watch, You, Log };
    /// What `end` says of an event that is not ongoing.
    enum class Ending {
        Exact,
        AtTheLatest, ///< it was first seen to be over then
        OrLater,     ///< it was last seen then, and nobody saw it end
    };

    static constexpr qint64 closeSpan = 15'000;

    Kind kind = Kind::LeaderChanged;
    Source source = Source::Cluster;
    quint64 id = 0; ///< stays the same while an event grows; unique in an excerpt

    /// It began between these two. They are far apart for what was learned after a time when nobody looked.
    qint64 earliest = 0;
    qint64 latest = 0;
    qint64 end = 0; ///< of one that lasts; while it goes on, the last time at which it was seen
    bool isOngoing = false;

    /// The store's revisions at its begin and end. They are 0 once the cluster has another history.
    qint64 firstRevision = 0;
    qint64 lastRevision = 0;

    QString member = {}; ///< its name, else its id in hexadecimal
    qint64 term = 0;
    QByteArray key = {};
    bool isFolder = false;
    qint64 count = 0;
    qint64 bytes = 0;
    double seconds = 0;
    QString words = {};
    /// Of OwnWrites: "undo", or "unknown" if an answer was lost. Of an event from the watch: "usual" if it
    /// ends only because its rate has become the usual one. Of an outage or alarm: "over" if it was seen
    /// to end, "logged" if a log dates that. Of a log's LeaderChanged: as LogEvent::learnedBy. Of Restored:
    /// "cluster" if the cluster ID has changed.
    QString formerWords = {};
    QString file = {}; ///< the log that tells of it, without its folder

    qint64 likely = 0;      ///< only in an excerpt; see time()
    bool isForeign = false; ///< only in an excerpt; its log is one of TimelineExcerpt::foreignLogs

    /// Whether its begin is known as well as the members are asked, so that one time can stand for it.
    [[nodiscard]] bool hasCloseTime() const { return earliest != 0 && latest - earliest <= closeSpan; }
    /// Where the list, the charts and the report place it: from `earliest` to `latest`.
    [[nodiscard]] qint64 time() const { return likely != 0 ? likely : latest; }
    [[nodiscard]] Ending ending() const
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

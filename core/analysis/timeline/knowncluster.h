// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <vector>

namespace etcdscope {

/// The last known state of a member. A field that ends with "At" says when the fields above it were last seen
/// to be true, in milliseconds since 1970. Unknown values are empty or 0.
struct KnownMember
{
    enum class Presence {
        Unknown,
        New, ///< the member was added, but has never started
        Runs,
        Away,
    };

    quint64 id = 0;
    QString name = {};
    bool isLearner = false;
    Presence presence = Presence::Unknown;
    qint64 presenceAt = 0;
    QByteArray version = {};
    qint64 versionAt = 0;
    double startTime = 0; ///< the process's start time from /metrics, by the member's clock
    double calls = 0;     ///< the process's RPC counter from /metrics
    qint64 processAt = 0;
    qint64 processSince = 0; ///< when the member's current process was first seen
    quint64 term = 0;
    qint64 raftIndex = 0;
    qint64 size = 0; ///< the size of the member's database file, in bytes
    qint64 sizeAt = 0;
    bool isNearQuota = false;
    qint64 quotaAt = 0;
};

/// The last known state of a cluster, with times as in KnownMember. It is saved, so that changes are detected
/// across restarts of this program. Alarms and outages are not here: the Timeline has them as ongoing events.
struct KnownCluster
{
    quint64 id = 0;
    qint64 revision = 0;
    qint64 reachedAt = 0;
    std::vector<KnownMember> members = {};
    qint64 listAt = 0; ///< when `members` was last known to be complete; 0 = never
    quint64 leaderId = 0;
    quint64 term = 0;
    qint64 leaderAt = 0;
    qint64 alarmsAt = 0;

    /// Null if no such member is known.
    [[nodiscard]] KnownMember *find(quint64 memberId);
    [[nodiscard]] const KnownMember *find(quint64 memberId) const;
    /// The member's name, or else its id in hexadecimal. Empty for the id 0.
    [[nodiscard]] QString nameOf(quint64 memberId) const;
};

} // namespace etcdscope

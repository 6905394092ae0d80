// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"
#include "core/store/snapshotstream.h"

#include <QByteArray>
#include <QUrl>

#include <vector>

namespace etcdscope {

struct Alarm
{
    quint64 memberId = 0;
    QByteArray kind; ///< "NOSPACE" or "CORRUPT"

    friend bool operator==(const Alarm &, const Alarm &) = default;
};

/// The hash of a member's keys and their history. Hashes can be compared if they have the same `compacted`.
struct KeysHash
{
    quint32 hash = 0;
    qint64 compacted = 0;
    Position newest = {}; ///< of the member when it answered
};

/// Figures under the names that etcd gives them, in order.
using Statistics = std::vector<std::pair<QString, QString>>;

/// What a member reports about itself and its cluster.
struct MemberStatus
{
    QByteArray version;
    quint64 clusterId = 0;
    quint64 memberId = 0;
    quint64 leaderId = 0; ///< 0 = no leader
    bool isLearner = false;
    Position position;
    qint64 databaseSize = 0;        ///< bytes; 0 = unknown
    std::vector<QByteArray> errors; ///< in the member's own words
    // 0 = the member does not say.
    quint64 term = 0;
    qint64 raftIndex = 0;
    qint64 appliedIndex = 0;
    qint64 databaseInUse = 0;   ///< bytes; since etcd 3.4
    qint64 quota = 0;           ///< bytes; since etcd 3.6
    std::vector<Alarm> alarms;  ///< of the whole cluster; since etcd 3.4
    QByteArray storageVersion;  ///< since etcd 3.6
    QByteArray downgradeTarget; ///< while a downgrade is enabled; since etcd 3.6
};

/// The target of an action on one member. The action is sent only on a connection on which that member has
/// shown its ID. If there is none, as can happen behind a load balancer, it fails with isOtherMember().
struct MemberAddress
{
    QUrl endpoint = {};
    quint64 id = 0; ///< 0 = whichever member answers there

    [[nodiscard]] static Error otherMember() { return Error::local(QStringLiteral("member ID mismatch")); }
    [[nodiscard]] static bool isOtherMember(const Error &error)
    {
        return error.detail == otherMember().detail;
    }
};

enum class DowngradeAction { Validate, Enable, Cancel };

/// Maintenance of a cluster.
class Maintenance
{
public:
    virtual ~Maintenance() = default;

    /// Asks the member at `endpoint` for its status; an empty `endpoint` means the one in use. An endpoint
    /// that the session does not know is refused with ErrorKind::Local, because credentials would be sent
    /// there.
    [[nodiscard]] virtual Call<MemberStatus> status(const QUrl &endpoint = {}) = 0;
    /// Asks any address for its status, such as one that a member advertises. The login of the session goes
    /// only to its own endpoints, and to addresses that the user trusts.
    [[nodiscard]] virtual Call<MemberStatus> probe(const QUrl &endpoint) = 0;
    /// Signs in at one of the session's endpoints, and returns its cluster ID; 0 if no password is used.
    [[nodiscard]] virtual Call<quint64> clusterIdBySignIn(const QUrl &) { return answered<quint64>(0); }
    /// Succeeds if the member at this address completes a linearizable read. The login goes where that of
    /// probe() does. Adds nothing to the raft log, so with the v2 API the member has to reach the index that
    /// the others have reported instead.
    [[nodiscard]] virtual Call<void> probeRead(const QUrl &) { return unsupported<void>(); }
    /// The user allows the login to go to this address too. The address is not used for failover.
    virtual void trust(const QUrl &) {}
    /// Needs a quorum, and adds an entry to the raft log. Call it only when the user asks.
    [[nodiscard]] virtual Call<std::vector<Alarm>> alarms() { return unsupported<std::vector<Alarm>>(); }
    /// The member reads its whole database for this. Needs root. An invalid position is the newest.
    [[nodiscard]] virtual Call<KeysHash> hashKeys(const MemberAddress &, Position)
    {
        return unsupported<KeysHash>();
    }
    /// What the v2 API says of the member, of its store, and, if it leads, of its followers.
    [[nodiscard]] virtual Call<Statistics> statistics(const QUrl &) { return unsupported<Statistics>(); }
    /// Discards the history before `position`. With `physical`, the answer comes only when this is on disk.
    /// ErrorKind::Unsupported when the store keeps no history.
    [[nodiscard]] virtual Call<Position> compact(Position position, bool physical) = 0;
    /// Answers when this member has carried out the compaction to `position`, which was ordered before. No
    /// deadline.
    [[nodiscard]] virtual Call<void> awaitCompaction(const MemberAddress &, Position)
    {
        return unsupported<void>();
    }
    /// The member serves nothing meanwhile. No deadline, also if the member is silent.
    [[nodiscard]] virtual Call<void> defragment(const MemberAddress &) { return unsupported<void>(); }
    /// Raises or disarms exactly this alarm.
    [[nodiscard]] virtual Call<void> setAlarm(const Alarm &, bool /*isRaised*/)
    {
        return unsupported<void>();
    }
    /// The hash of a member's whole database as it is now, with users and leases.
    [[nodiscard]] virtual Call<quint32> hashDatabase(const MemberAddress &) { return unsupported<quint32>(); }
    /// `version` is like "3.5". Since etcd 3.5. ErrorKind::Conflict: a downgrade is enabled already.
    [[nodiscard]] virtual Call<void> downgrade(DowngradeAction, const QByteArray & /*version*/)
    {
        return unsupported<void>();
    }
    /// Asks the member in use for a copy of its database. Null = the store has no snapshots.
    [[nodiscard]] virtual std::unique_ptr<SnapshotStream> snapshot() { return nullptr; }

private:
    template<class T> static Call<T> unsupported()
    {
        return answered<T>(Error{.kind = ErrorKind::Unsupported});
    }
};

} // namespace etcdscope

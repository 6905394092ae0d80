// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestoutcome.h"
#include "core/store/recovery.h"

#include <QByteArrayList>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RaftLog;
struct SnapshotContents;
struct SnapshotProgress;

/// What etcd would make of the requests that its log has and its database lacks. It never changes, so threads
/// may share it.
class LogReplay final
{
public:
    /// Why an entry cannot be applied. No later entry is applied either.
    enum class Stop {
        None,
        MissingEntries,
        DamagedLog,
        UnknownRequest,
        DamagedDatabase, ///< the request needs what the database may have lost
        /// The database does not say how far it has applied the log. Or there is no database, and the member
        /// began with the keys of a snapshot.
        UnknownStart,
        DependsOnServer, ///< on its patch release, on a flag, or on the member that the client asked
    };
    /// The state after some of those requests.
    struct Reach
    {
        qint64 lastIndex = 0;
        qint64 requests = 0; ///< on top of the database; each entry counts
        qint64 revision = 0;
        qint64 keys = 0;         ///< certain and uncertain ones
        bool isCutShort = false; ///< what follows is damaged or missing, or its outcome cannot be known
        Stop stop = Stop::None;  ///< why it is cut short
    };

    /// Works out all those requests, and applies to `contents` the ones that `apply` names. `contents` were
    /// just read, and still have both kinds of keys. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const LogReplay> run(const RaftLog &log, SnapshotContents &contents,
                                                              RecoveryChoice::Apply apply,
                                                              SnapshotProgress &progress);

    /// What each choice gives, whichever was made. Apply::None is the database itself.
    [[nodiscard]] Reach reachOf(RecoveryChoice::Apply apply) const;
    /// Entries up to this index are agreed.
    [[nodiscard]] qint64 agreedIndex() const { return m_agreedIndex; }
    /// Empty for an index that the database has applied, and past reachOf(Apply::All).
    [[nodiscard]] std::optional<RequestOutcome> outcomeOf(qint64 index) const;
    /// Users that got their password from a request that was applied to the contents. etcd 3.4 logs a
    /// password in clear, and it is not kept. So these users cannot sign in until they get a new one.
    [[nodiscard]] const QByteArrayList &usersWithoutPassword() const { return m_usersWithoutPassword; }

private:
    /// There may be millions.
    struct ShortOutcome
    {
        quint32 revisions = 0; ///< that the entries up to this one have made
        quint8 effect = 0;
        quint8 branch = 0;
    };

    Reach m_stored;
    Reach m_agreed;
    Reach m_all;
    qint64 m_agreedIndex = 0;
    std::vector<ShortOutcome> m_outcomes;
    QByteArrayList m_usersWithoutPassword;
};

} // namespace etcdscope

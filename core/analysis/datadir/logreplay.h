// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestoutcome.h"
#include "core/store/recovery.h"

#include <QByteArrayList>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RaftLog;
struct SnapshotContents;
struct SnapshotProgress;

/// The result of applying, as etcd would, the requests that the WAL has and the database lacks. It is
/// immutable, so threads may share it.
class LogReplay final
{
public:
    /// Why an entry cannot be applied. No later entry is applied either.
    enum class Stop {
        None,
        MissingEntries,
        DamagedLog,
        UnknownRequest,
        DamagedDatabase, ///< the request depends on data that the database may have lost
        /// The database does not say how far it has applied the log. Or there is no database, and the member
        /// began with the keys of a snapshot.
        UnknownStart,
        DependsOnServer, ///< the outcome depends on etcd's patch release, a flag, or who served the client
    };
    /// How far a replay gets, and the state of the store at that point.
    struct Reach
    {
        qint64 lastIndex = 0;
        qint64 requests = 0; ///< the number of entries applied on top of the database, of any kind
        qint64 revision = 0;
        qint64 keys = 0;         ///< the number of keys, both certain and uncertain
        bool isCutShort = false; ///< the next entry is damaged or missing, or its outcome cannot be known
        Stop stop = Stop::None;  ///< the reason for isCutShort
    };

    /// Determines the outcome of every unapplied request, and applies those that `apply` selects to
    /// `contents`. Call it before SnapshotContents::keepChosenKeys(). Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const LogReplay> run(const RaftLog &log, SnapshotContents &contents,
                                                              RecoveryChoice::Apply apply,
                                                              SnapshotProgress &progress);

    /// The result for any choice, not only the one passed to run(). Apply::None gives the stored database.
    [[nodiscard]] Reach resultOfApplying(RecoveryChoice::Apply apply) const;
    /// Entries up to this index are committed.
    [[nodiscard]] qint64 committedIndex() const { return m_agreedIndex; }
    /// Empty for an index that the database has already applied, or that the replay did not reach.
    [[nodiscard]] std::optional<RequestOutcome> outcomeOf(qint64 index) const;
    /// The users whose password was set by a replayed request of etcd 3.4. That release logs passwords in
    /// plaintext, and the replay discards them. These users cannot sign in until they get a new password.
    [[nodiscard]] const QByteArrayList &usersWithoutPassword() const { return m_usersWithoutPassword; }

private:
    /// A compact RequestOutcome, because there may be millions of entries.
    struct ShortOutcome
    {
        quint32 revisions = 0; ///< how many revisions the replay has created, including this entry's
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

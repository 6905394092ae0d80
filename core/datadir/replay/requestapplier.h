// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/loggedrequest.h"
#include "core/datadir/logreplay.h"
#include "core/datadir/raftlog.h"
#include "core/datadir/replay/replayedaccounts.h"
#include "core/datadir/replay/replayedcluster.h"
#include "core/datadir/replay/replayedkeys.h"
#include "core/datadir/requestoutcome.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// Does with the entries of a log what etcd's applier does, on top of a database that stays as it is.
class RequestApplier final
{
    Q_DISABLE_COPY_MOVE(RequestApplier)

public:
    struct Result
    {
        RequestOutcome::Effect effect = RequestOutcome::Effect::NoChange;
        RequestOutcome::Branch branch = RequestOutcome::Branch::Unknown;
        /// Unless it is None, keys() may have changes of this request, and no other request may follow.
        LogReplay::Stop stop = LogReplay::Stop::None;
    };
    /// All but the keys, after some request.
    struct State
    {
        BucketRecords records = {};
        QByteArrayList usersWithoutPassword = {};
    };

    /// All three are borrowed. `keys` are those of `database`.
    RequestApplier(const RaftLog &log, const SnapshotContents &database, ReplayedKeys &keys);

    [[nodiscard]] Result apply(qsizetype row);
    [[nodiscard]] State state() const { return {m_records, m_accounts.usersWithoutPassword()}; }

private:
    using Step = LoggedRequest::Step;
    /// Which checks of permissions are made inside a transaction.
    enum class Checks {
        OfAllServers,
        OfStrictest, ///< also nested transactions, ranges, and the lease and the former value of a put
    };

    [[nodiscard]] Result changeKeys(const LoggedRequest &request);
    [[nodiscard]] Result compact(const LoggedRequest &request);
    [[nodiscard]] Result grantLease(const LoggedRequest &request);
    [[nodiscard]] Result revokeLease(const LoggedRequest &request);
    void checkpointLeases(const LoggedRequest &request);
    [[nodiscard]] Result changeAccounts(const LoggedRequest &request, QByteArrayView data);

    // These are empty if a damaged database does not tell.
    [[nodiscard]] std::optional<ReplayVerdict> permissionVerdict(const LoggedRequest &request);
    [[nodiscard]] std::optional<bool> permits(const LoggedRequest &request, const Step &step, Checks checks);
    [[nodiscard]] std::optional<bool> permitsLease(const LoggedRequest &request, qint64 lease);
    [[nodiscard]] std::optional<bool> holds(const LoggedRequest::Comparison &comparison) const;
    /// Adds the ranges, puts and deletes of the branches that are taken, and says whether it succeeds.
    [[nodiscard]] std::optional<bool> chooseSteps(const Step &transaction,
                                                  std::vector<const Step *> &chosen) const;

    [[nodiscard]] bool hasLease(qint64 id) const;
    /// The verdict for a request that lacks a permission.
    [[nodiscard]] ReplayVerdict denial() const;
    /// The verdict for a transaction that, before 3.7, only some servers refuse.
    [[nodiscard]] ReplayVerdict refusalOfNewest() const;
    [[nodiscard]] bool write(const Step &step);

    const RaftLog &m_log;
    RaftLog::Reader m_reader;
    ReplayedKeys &m_keys;
    BucketRecords m_records;
    ReplayedCluster m_cluster{m_records};
    ReplayedAccounts m_accounts{m_records, m_cluster};
    qint64 m_compacted = -1; // as in etcd
    bool m_isStateLost = false;
};

} // namespace etcdscope

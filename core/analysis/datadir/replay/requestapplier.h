// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/logreplay.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/replay/replayedaccounts.h"
#include "core/analysis/datadir/replay/replayedcluster.h"
#include "core/analysis/datadir/replay/replayedkeys.h"
#include "core/analysis/datadir/requestoutcome.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// Applies WAL entries as etcd's applier does. The changes go into an overlay, not into the database.
class RequestApplier final
{
    Q_DISABLE_COPY_MOVE(RequestApplier)

public:
    struct Result
    {
        RequestOutcome::Effect effect = RequestOutcome::Effect::NoChange;
        RequestOutcome::Branch branch = RequestOutcome::Branch::Unknown;
        /// Unless this is None, the request may be half applied to the keys, so do not call apply() again.
        LogReplay::Stop stop = LogReplay::Stop::None;
    };
    /// The replayed state apart from the keys: leases, users, roles, members and alarms.
    struct State
    {
        BucketRecords records = {};
        QByteArrayList usersWithoutPassword = {};
    };

    /// Changes of keys go into `keys`. `database` supplies the initial leases, users, members and alarms.
    RequestApplier(const RaftLog &log, const SnapshotContents &database, ReplayedKeys &keys);

    [[nodiscard]] Result apply(qsizetype row);
    [[nodiscard]] State state() const { return {m_records, m_accounts.usersWithoutPassword()}; }

private:
    using Step = LoggedRequest::Step;
    /// Which permission checks apply inside a transaction. etcd releases differ in that.
    enum class Checks {
        OfAllServers,
        OfStrictest, ///< also checks nested transactions, ranges, and the lease and prev_kv of a put
    };

    [[nodiscard]] Result changeKeys(const LoggedRequest &request);
    [[nodiscard]] Result compact(const LoggedRequest &request);
    [[nodiscard]] Result grantLease(const LoggedRequest &request);
    [[nodiscard]] Result revokeLease(const LoggedRequest &request);
    void checkpointLeases(const LoggedRequest &request);
    [[nodiscard]] Result changeAccounts(const LoggedRequest &request, QByteArrayView data);

    // These functions return nothing if the answer depends on data that a damaged database has lost.
    [[nodiscard]] std::optional<ReplayVerdict> permissionVerdict(const LoggedRequest &request);
    [[nodiscard]] std::optional<bool> permits(const LoggedRequest &request, const Step &step, Checks checks);
    [[nodiscard]] std::optional<bool> permitsLease(const LoggedRequest &request, qint64 lease);
    [[nodiscard]] std::optional<bool> evaluateComparison(const LoggedRequest::Comparison &comparison) const;
    /// Appends the operations of the branches taken to `chosen`. Returns whether the comparisons hold.
    [[nodiscard]] std::optional<bool> chooseSteps(const Step &transaction,
                                                  std::vector<const Step *> &chosen) const;

    [[nodiscard]] bool hasLease(qint64 id) const;
    [[nodiscard]] ReplayVerdict verdictIfDenied() const;
    /// The verdict for a transaction that 3.7 rejects, but that only some older servers reject.
    [[nodiscard]] ReplayVerdict verdictIfOnlyNewEtcdRejects() const;
    [[nodiscard]] bool write(const Step &step);

    const RaftLog &m_log;
    RaftLog::Reader m_reader;
    ReplayedKeys &m_keys;
    BucketRecords m_records;
    ReplayedCluster m_cluster{m_records};
    ReplayedAccounts m_accounts{m_records, m_cluster};
    qint64 m_compacted = -1; // the compaction revision; -1 = none, as in etcd
    bool m_isStateLost = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"

#include <QObject>

#include <memory>
#include <vector>

namespace etcdscope {

struct LeaseState
{
    qint64 id = 0;
    qint64 granted = 0; ///< the full time to live, in seconds; 0 = the lease does not exist
    /// Whole seconds, rounded down. Negative while the lease is overdue and the leader has not ended it yet.
    /// It can be more than `granted` around a change of leader.
    qint64 left = 0;
    std::vector<QByteArray> keys = {}; ///< in no order
    Position position = {};
    quint64 term = 0; ///< raft term; it grows with each change of leader

    [[nodiscard]] bool exists() const { return granted > 0; }
};

/// Keeps one lease alive: renews it at once, and then after each third of its time to live. It goes on after
/// faults that may pass, and after the session has become read-only. The caller owns it. Destroying it stops
/// the renewals and leaves the lease to expire. To destroy it from a slot, use deleteLater().
class LeaseKeepAlive : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseKeepAlive)

public:
    LeaseKeepAlive() = default;

signals:
    void renewed(const etcdscope::LeaseState &state);
    /// A renewal has failed and will be tried again.
    void troubled(const etcdscope::Error &error);
    /// Emitted once, as the last signal. NotFound: the lease has expired or was revoked.
    void ended(const etcdscope::Error &error);
};

/// The leases of a store. When a lease ends, the store deletes the keys attached to it.
class Leases : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Leases)

public:
    Leases() = default;

    /// Creates a lease. The server may raise `seconds` to its minimum. `id` 0 = a random id. AlreadyExists if
    /// the id is taken.
    [[nodiscard]] virtual Call<LeaseState> grant(qint64 seconds, qint64 id = 0) = 0;
    /// Ends a lease and deletes its keys, all at one position. Returns that position; 0 if the answer was
    /// lost and the lease was found to be gone.
    [[nodiscard]] virtual Call<qint64> revoke(qint64 id) = 0;
    /// A lease that does not exist is no error, see LeaseState::exists().
    [[nodiscard]] virtual Call<LeaseState> state(qint64 id, bool withKeys) = 0;
    /// Returns the ids of all leases, in no order. Unsupported before etcd 3.3.
    [[nodiscard]] virtual Call<std::vector<qint64>> list() = 0;
    /// Restores the full time to live, once. NotFound if the lease does not exist.
    [[nodiscard]] virtual Call<LeaseState> renew(qint64 id) = 0;
    /// The result must not outlive this object.
    [[nodiscard]] virtual std::unique_ptr<LeaseKeepAlive> keepAlive(qint64 id) = 0;
    /// Whether anything in this session keeps the lease alive, for example a lock.
    [[nodiscard]] virtual bool isKeptAlive(qint64 id) const = 0;
    /// Whether time runs for these leases. A snapshot has only the granted time of a lease. Its
    /// LeaseState::left is that time too, and must not be counted down.
    [[nodiscard]] virtual bool countsDown() const { return true; }

signals:
    /// The store has answered state() for somebody. So all views of a lease can show the same time.
    void observed(const etcdscope::LeaseState &state);
    /// This session has renewed a lease.
    void renewed(const etcdscope::LeaseState &state);
};

} // namespace etcdscope

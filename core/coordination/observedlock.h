// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/lockboard.h"

#include <functional>
#include <vector>

namespace etcdscope {

/// The time that one contender has spent at a lock. Moments are as steadyNow().
struct LockTurn
{
    quint64 number = 0; ///< unique at its lock
    Contender contender;
    qint64 joinedAt = 0;         ///< when it was seen first
    qint64 heldSince = 0;        ///< 0 = it waits
    qint64 leftAt = 0;           ///< 0 = it is still there
    qint64 expires = 0;          ///< by Contender::timeToLive; 0 = it has none
    bool wasThereBefore = false; ///< it may have joined long before `joinedAt`
    bool hasExpired = false;     ///< it has left, and is known not to have let go by itself
};

/// How to take a contender out of its queue so that its client notices.
enum class ContenderRemoval {
    DeleteKey,
    /// Delete the key, and then revoke its lease. The client renews the lease, and does not look at the key.
    RevokeLease,
    /// Not possible. A waiter of LockRecipe::Etcd only waits until the keys before its own are gone. Without
    /// its key or its lease, it would then be told that it has won, and so would the waiter behind it.
    WaiterWouldNotNotice,
    LeaseWaitsElsewhere, ///< not possible, because revoking the lease would also remove such a waiter
};

/// A lock or an election, with what the session has seen of it. A holder that comes and goes between two
/// readings is not seen.
struct ObservedLock
{
    static constexpr size_t mostFormer = 100;

    LockBoard *board = nullptr;
    QByteArray name;
    bool isElection = false;
    std::vector<LockTurn> queue; ///< the holder first
    std::vector<LockTurn>
        former;             ///< holders, oldest first; a leader that proclaims a value begins a new turn
    QByteArrayList givenUp; ///< key and token of each claim of this session that has ended
    quint64 turns = 0;

    [[nodiscard]] LockRecipe recipe() const { return board->locks().recipe(); }
    [[nodiscard]] QByteArray place() const { return board->locks().place(name); }
    /// This session's first claim on the lock, or null.
    [[nodiscard]] LockClaim *claim() const;
    /// `contender` is in `queue`.
    [[nodiscard]] ContenderRemoval removalOf(const Contender &contender) const;
    /// Takes the queue as it is `now`. `isOld` says whether a contender may be older than the observation.
    void update(const std::vector<Contender> &contenders, qint64 now,
                const std::function<bool(const Contender &)> &isOld);
};

} // namespace etcdscope

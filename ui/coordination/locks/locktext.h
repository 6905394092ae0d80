// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leaseboard.h"
#include "core/coordination/observedlock.h"
#include "ui/widgets/lists/listcell.h"

#include <QCoreApplication>

namespace etcdscope {

/// The words for one lock or election. Make it where it is needed: it borrows the lock, which may change.
class LockText final
{
    Q_DECLARE_TR_FUNCTIONS(LockText)

public:
    /// `leases` is null in a session without them.
    LockText(const ObservedLock &lock, const LeaseBoard *leases)
        : m_lock(lock)
        , m_leases(leases)
    {
    }

    /// "v3 · lock of etcd's own clients".
    [[nodiscard]] static QString recipe(LockRecipe recipe, bool isElection);

    /// Whether the holder of a Kubernetes lease has stopped renewing it. The object stays, and still names
    /// it.
    [[nodiscard]] bool hasExpired() const;

    // The cells of the list.
    [[nodiscard]] ListCell name() const;
    [[nodiscard]] ListCell holder() const;
    [[nodiscard]] ListCell heldFor() const;
    [[nodiscard]] ListCell waiting() const;

    /// Names a contender by its value, else by another key on its lease, else by the lease. The second line
    /// says which.
    [[nodiscard]] ListCell who(const Contender &contender) const;
    /// "holder since 14:21:07".
    [[nodiscard]] QString standing(const LockTurn &turn) const;
    [[nodiscard]] QString timeLeft(const LockTurn &turn) const;
    /// Its key, value, revision and lease, each on a line.
    [[nodiscard]] QString details(const Contender &contender) const;
    /// Who holds the lock, and how many wait.
    [[nodiscard]] QString summary() const;
    /// What happens if the holder dies; empty if that is of no concern.
    [[nodiscard]] QString outlook() const;
    /// Why the contender cannot be taken out of the queue, and what to do instead. Empty if it can.
    [[nodiscard]] QString whyNotRemovable(const Contender &contender) const;

    /// The state of an active claim, and the end of one, in sentences.
    [[nodiscard]] QString claim(const LockClaim &claim) const;
    [[nodiscard]] QString end(const LockClaim &claim) const;

private:
    [[nodiscard]] const KnownLease *leaseOf(const Contender &contender) const;
    [[nodiscard]] bool listsWaiting() const;

    const ObservedLock &m_lock;
    const LeaseBoard *const m_leases;
};

} // namespace etcdscope

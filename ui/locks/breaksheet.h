// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/locks/locktext.h"
#include "ui/workspace/sheet.h"

namespace etcdscope {

class KeySpace;
class LockBoard;

/// Asks the user whether to remove another client from a queue, and explains what that means. In production
/// the user must type the cluster's name.
class BreakSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BreakSheet)

public:
    /// `contender` is in the queue of `lock`. `leases` may be null.
    BreakSheet(WriteTarget &target, const ObservedLock &lock, const Contender &contender,
               const LeaseBoard *leases);

signals:
    void confirmed();
    /// The user would rather revoke the contender's lease.
    void revocationRequested();

protected:
    void confirm() override { emit confirmed(); }
};

/// Calls LockBoard::remove(), and notes the deleted key in the journal of `keys`.
[[nodiscard]] Call<Position> breakLock(LockBoard &board, KeySpace &keys, const Contender &contender);

} // namespace etcdscope

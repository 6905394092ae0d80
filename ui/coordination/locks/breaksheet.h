// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/coordination/locks/locktext.h"
#include "ui/workspace/sheets/sheet.h"

namespace etcdscope {

class KeySpace;
class LeaseKeyTable;
class Link;
class LockBoard;

/// Asks the user whether to remove another client from a queue, and explains what that means. In production
/// the user must type the cluster's name.
class BreakSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BreakSheet)

public:
    /// `contender` is in the queue of `lock`. `link` is borrowed.
    BreakSheet(WriteTarget &target, Link &link, const ObservedLock &lock, const Contender &contender);

signals:
    /// `lease` is the lease to revoke, with the keys that the user has seen. If there is none, its id is 0.
    void confirmed(const etcdscope::LeaseContents &lease);
    /// The user would rather revoke the contender's lease.
    void revocationRequested();

protected:
    void confirm() override { emit confirmed(m_lease); }
    [[nodiscard]] QString objection() const override { return m_objection; }

private:
    /// Adds the other keys that revoking the contender's lease deletes, and reads them.
    void addLeaseKeys(Link &link, const Contender &contender);
    void showOtherKeys(KeySpace &keys, const QByteArray &lockKey);

    ConfirmationField *m_confirmation;
    QLabel *m_leaseFacts = nullptr;
    LeaseKeyTable *m_otherKeys = nullptr;
    LeaseContents m_lease;
    QString m_objection;
    Call<LeaseContents> m_reading;
};

/// Calls LockBoard::remove(), and notes the deleted key in the journal of `keys`.
[[nodiscard]] Call<Position> breakLock(LockBoard &board, KeySpace &keys, const Contender &contender);

} // namespace etcdscope

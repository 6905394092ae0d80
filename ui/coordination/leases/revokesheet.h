// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/workspace/sheets/sheet.h"

class QLabel;

namespace etcdscope {

class LeaseKeyTable;
class Link;
class NoteLine;
class SheetStack;
class UndoNote;
class Workspace;

/// Shows all keys of a lease, and asks whether to revoke it.
class RevokeSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RevokeSheet)

public:
    /// `link` is borrowed and has leases.
    RevokeSheet(WriteTarget &target, Link &link, qint64 lease);

signals:
    void accepted(const etcdscope::LeaseContents &seen);

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;

private:
    void showKeys(const LeaseContents &contents);

    Link &m_link;
    QLabel *m_facts;
    LeaseKeyTable *m_keys;
    NoteLine *m_owner;
    UndoNote *m_undoNote;
    ConfirmationField *m_confirmation;
    Call<LeaseContents> m_reading;
    Call<QByteArray> m_findingWaiter;
    QString m_refusal;
};

/// Asks with a RevokeSheet, revokes the lease, and says what became of it. If the lease has got further keys
/// meanwhile, asks again. `sheets` and `target` belong to `workspace`.
void askToRevoke(Workspace &workspace, SheetStack &sheets, WriteTarget &target, Link &link, qint64 lease);

} // namespace etcdscope

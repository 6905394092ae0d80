// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasesearch.h"
#include "ui/coordination/leases/leasepage.h"
#include "ui/workspace/listworkspace.h"
#include "ui/workspace/workspacespec.h"

#include <QWidget>

#include <vector>

class QAction;
class QHideEvent;
class QShowEvent;

namespace etcdscope {

/// All leases of a session's v3 API. The id of a row is the lease in decimal.
class LeasesWorkspace final : public ListWorkspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeasesWorkspace)

public:
    /// Everything is borrowed and must outlive the workspace. The first link of the session has leases.
    LeasesWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);

    [[nodiscard]] int heldLeaseCount() const override { return m_board.heldCount(); }
    void showItem(const Destination &destination) override;
    [[nodiscard]] PageSelection selectedKeys() const override;

protected:
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const override;
    void updateRows() override;
    [[nodiscard]] bool hasAllRows() const override;
    void updateCells() override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    enum Group { RunningOut, Alive, Ended };

    void buildActions();
    void updateActions();
    void explainList();
    /// The selected lease; 0 if none or several are selected.
    [[nodiscard]] qint64 currentId() const;
    void copyIds();

    void askToGrant();
    void askToAttach();
    void askToPutBack();
    void renew();
    void setLease(const QByteArray &key, LeaseChoice choice);
    void write(const Write &write, const Consent &consent, const QString &done);
    void sayFailed(const QString &text, const Error &error);

    Link &m_link;
    LeaseBoard &m_board;
    LeaseSearch m_search;
    LeaseActions m_actions;
    Call<ReadResult> m_readingKey;
    QAction *m_grant = nullptr;
    LeasePage *m_page = nullptr; // made when it is needed
    bool m_areAllTimed = false;
};

[[nodiscard]] WorkspaceSpec leasesWorkspace();

} // namespace etcdscope

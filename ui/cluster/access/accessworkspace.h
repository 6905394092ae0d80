// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/access/accountpage.h"
#include "ui/cluster/access/permissionsheet.h"
#include "ui/workspace/listworkspace.h"
#include "ui/workspace/workspacespec.h"

#include <QHash>
#include <QWidget>

#include <memory>
#include <vector>

class QAction;
class QLabel;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class ApiSwitch;
/// Users, roles and authentication, of one API at a time. It asks nothing while it is hidden.
class AccessWorkspace final : public ListWorkspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AccessWorkspace)

public:
    /// Everything is borrowed and must outlive the workspace. The first link of the session has Access.
    AccessWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);
    ~AccessWorkspace() override;

protected:
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const override;
    void updateRows() override;
    [[nodiscard]] bool hasAllRows() const override;
    void updateCells() override;
    void showEvent(QShowEvent *event) override;

private:
    void buildActions();
    void buildHeader();
    void addRealm(Link *link);
    void reloadRealm();
    void askWhetherV2IsOpen();
    [[nodiscard]] Realm &realm() const;
    [[nodiscard]] Account selected() const;
    void explainList();
    void updateActions();
    void askForPermission(PermissionSheet::Purpose purpose);
    void present(AccountSheet *sheet);
    void sayDone(const AccountChange &last);
    void sayFailed(const AccountBook::Outcome &outcome, size_t total);

    Session &m_session;
    std::vector<std::unique_ptr<Realm>> m_realms;
    QHash<const Realm *, AccountPage *> m_pages; // made when they are needed
    AccountActions m_actions;
    QAction *m_newUser = nullptr;
    QAction *m_newRole = nullptr;
    QAction *m_enable = nullptr;
    QAction *m_disable = nullptr;
    ApiSwitch *m_api = nullptr;
    QLabel *m_state = nullptr;
    QPushButton *m_turnOn = nullptr;
    Call<bool> m_v2Question;
    bool m_isV2Open = false; // the server has said that v2 needs no login
};

[[nodiscard]] WorkspaceSpec accessWorkspace();

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <vector>

class QTabWidget;

namespace etcdscope {

class ActionRegistry;
class LockClaim;
class LockPanel;
class Locks;
class Session;
class WriteTarget;

/// The workspace for the locks and elections of all links of a session.
class LocksWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LocksWorkspace)

public:
    /// Returns why an open session does not have this workspace; empty when it has.
    [[nodiscard]] static QString whyNot(Session &session);

    /// Everything is borrowed and must outlive the workspace.
    LocksWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);

    /// Adds tabs for `locks`, which are borrowed. The workspace does this itself for each link of the
    /// session.
    void addLocks(Locks &locks);

    [[nodiscard]] QString title() const override;
    [[nodiscard]] QIcon icon() const override;
    void focusFirst() override;
    void bringToFront(const QWidget &part) override;
    [[nodiscard]] int claimCount() const override;
    void releaseClaims() override;

private:
    void add(LockPanel *panel, const QString &name);

    /// The active claims of all panels.
    [[nodiscard]] std::vector<LockClaim *> claims() const;

    ActionRegistry &m_registry;
    WriteTarget *m_target;
    QTabWidget *m_tabs;
    std::vector<LockPanel *> m_panels;
};

/// Describes the workspace for all sessions. Only clusters whose locks this program supports have it.
[[nodiscard]] WorkspaceSpec locksWorkspace();

} // namespace etcdscope

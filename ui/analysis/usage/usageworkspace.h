// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/analysis/usage/usagehead.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <QJsonObject>

namespace etcdscope {

class ActionRegistry;
class Session;
class SessionObservers;
class SessionUsage;
class SheetStack;
class UsageBreakdown;
class WriteTarget;

/// The Usage page: what fills the database, what writes to it, and when it will be full. Writes are counted
/// from construction on. The widgets are built and the keys are read only when the page is first shown.
class UsageWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageWorkspace)

public:
    /// The first link of `session` must be v3.
    UsageWorkspace(Session &session, SessionObservers &observers, ActionRegistry &registry, QWidget *parent);
    ~UsageWorkspace() override;

    [[nodiscard]] QString title() const override { return tr("Usage"); }
    void focusFirst() override;
    /// Selects the key or folder that `destination` names, or the largest consumer if it names none.
    void showItem(const Destination &destination) override;
    void fillLocation(Location &location) const override;
    void uncover() override;
    [[nodiscard]] QJsonObject saveState() const override;
    void restoreState(const QJsonObject &state) override;

signals:
    /// The treemap may show another folder.
    void locationChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// The largest sizes of a member's file since the last survey began.
    struct PeakSizes
    {
        quint64 memberId = 0;
        qint64 file = 0;
        qint64 inUse = 0;
    };

    void buildActions();
    void buildPage();
    /// Selects a key or folder in the table. An empty name selects the largest consumer.
    void selectRow(const QByteArray &name, bool isFolder);
    void updateActions();
    void showSurveyState();
    void refresh();
    void refreshIfQuick();
    void refreshAfterMaintenance();
    void requestExactMeasurement();
    void showMeasureSheet();

    Session &m_session;
    ActionRegistry &m_registry;
    SessionUsage *const m_usage;
    WriteTarget *m_target;
    SheetStack *m_sheets;
    UsageActions m_actions;
    UsageBreakdown *m_breakdown = nullptr; // null until the page is built
    QJsonObject m_state;                   // the restored state, kept until the breakdown exists
    PeakSizes m_peak;
    qint64 m_knownCompaction = 0;
    bool m_hasAgreedToMeasure = false;
};

[[nodiscard]] WorkspaceSpec usageWorkspace();

} // namespace etcdscope

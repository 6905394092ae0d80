// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/maintenance/plansheet.h"

#include <QObject>
#include <QWidget>

#include <functional>

namespace etcdscope {

class ActionRegistry;
class AlarmsPage;
class DowngradePage;
class Job;
class OpenTabs;
class RunPage;
class Session;
class SessionUsage;
class SheetStack;
class SnapshotPage;

/// The part of the Cluster workspace that keeps a cluster: its actions, questions and pages. One run and one
/// snapshot can be under way.
class MaintenanceTools final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MaintenanceTools)

public:
    /// Everything is borrowed. Fills in its part of `actions`, which then belong to `workspace`.
    MaintenanceTools(OpenTabs &openTabs, Session &session, ClusterMonitor &monitor, SessionUsage *usage,
                     WriteTarget &target, SheetStack &sheets, ClusterActions &actions,
                     ActionRegistry &registry, QWidget &workspace);

    /// `selected` is the member that the user has selected, or 0.
    void updateActions(quint64 selected);
    [[nodiscard]] QWidget *pageOf(const Job &job) const;
    /// The state of work that runs, or whose end the user has not seen; else empty.
    [[nodiscard]] QString headline() const;

signals:
    /// The receiver gives the page to the SheetStack.
    void pageRequested(QWidget *page);
    void copyRequested(const QString &command);
    /// See Workspace::snapshotRequested().
    void snapshotRequested(const QString &path);
    void messageRequested(const QString &text);
    void changed();

private:
    [[nodiscard]] Maintenance &maintenance() const;
    [[nodiscard]] bool isRunning() const;
    [[nodiscard]] bool isSaving() const;
    [[nodiscard]] QWidget *workPage() const;
    void askToRun(PlanSheet::Purpose purpose, quint64 member = 0);
    void run(const PlanSheet &sheet);
    void askForSnapshot();
    void askForSnapshotFile(quint64 memberId);
    void saveSnapshot(quint64 memberId, const QString &path);
    void showAlarms();
    void askToRaise();
    void askToDisarm();
    void showDowngrade();
    void askToDowngrade(DowngradeAction action);
    void present(EffectSheet *sheet, const QString &done, const std::function<Call<void>()> &send);

    OpenTabs &m_openTabs;
    Session &m_session;
    ClusterMonitor &m_monitor;
    const ClusterState &m_state;
    SessionUsage *m_usage; // null with the v2 API
    WriteTarget &m_target;
    SheetStack &m_sheets;
    ClusterActions &m_actions;
    quint64 m_selected = 0;
    // The pages are made when they are needed.
    RunPage *m_run = nullptr;
    SnapshotPage *m_snapshot = nullptr;
    QWidget *m_lastEnded = nullptr; // one of those two
    bool m_isUnseen = false;        // it ended while it was hidden
    AlarmsPage *m_alarms = nullptr;
    DowngradePage *m_downgrade = nullptr;
};

} // namespace etcdscope

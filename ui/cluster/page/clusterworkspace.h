// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/clusterviews.h"
#include "ui/workspace/alertingworkspace.h"
#include "ui/workspace/workspacespec.h"

#include <QIcon>
#include <QJsonObject>
#include <QWidget>

#include <functional>

class QHideEvent;
class QKeyEvent;
class QShowEvent;

namespace etcdscope {

class ClusterBoard;
class ClusterTimeline;
class DiffPage;
class MaintenanceTools;
class MemberPage;
class MemberTools;
class ObjectCheckTool;
class OpenTabs;
class SessionObservers;
class SessionUsage;
class SheetStack;
class WriteTarget;
struct FindingText;

/// The members of a session's cluster, its leader and its health. It follows and records them for as long as
/// the session is open, and asks more often while it is shown.
class ClusterWorkspace final : public AlertingWorkspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterWorkspace)

public:
    /// Everything is borrowed and must outlive the workspace. The first link of the session has members.
    ClusterWorkspace(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                     ActionRegistry &registry, QWidget *parent = nullptr);
    ~ClusterWorkspace() override;

    [[nodiscard]] QString title() const override { return tr("Cluster"); }
    void focusFirst() override;
    void showFindings() override;
    /// Opens the sheet "compact", "defragment" or "recover"; the first with the revision, if there is one.
    /// The item "timeline" turns to that page, and "quorum" opens the guide for a lost quorum.
    void showItem(const Destination &destination) override;
    void bringToFront(const QWidget &part) override;
    void showJob(const Job &job) override;
    [[nodiscard]] QJsonObject saveState() const override;
    void restoreState(const QJsonObject &state) override;
    [[nodiscard]] const ClusterState &state() const { return m_monitor.state(); }

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    using View = ClusterViews::View;

    void buildActions(ActionRegistry &registry);
    [[nodiscard]] ClusterBoard &board();
    [[nodiscard]] const MemberState *selected() const;
    [[nodiscard]] bool isV3() const;
    void followSession();
    void refresh();
    void updateActions();
    void buildViews();
    void showView(View view) { showFront(nullptr, view); }
    void showPage(QWidget *page) { showFront(page, View::Members); }
    void showFront(QWidget *page, View view);
    void placeFront();
    [[nodiscard]] QWidget *contentOf(View view);
    void showMember(bool isShown);
    void takeStep(const FindingText &finding);
    void trigger(QAction *action);
    void copy(const QString &command);
    void setMetricsAddresses(const QString &text);
    void showDifferingKeys();
    void exportTo(const QString &suggestedName, const std::function<QByteArray()> &contents);

    OpenTabs &m_openTabs;
    Session &m_session;
    ClusterMonitor &m_monitor;
    SessionUsage *const m_usage; // null with the v2 API
    WriteTarget *m_target;
    SheetStack *m_sheets;
    ClusterActions m_actions;
    MemberTools *m_memberTools = nullptr;
    MaintenanceTools *m_tools = nullptr;
    ObjectCheckTool *m_objectCheck = nullptr;
    ClusterTimeline *m_timeline = nullptr;
    View m_view = View::Members;
    QWidget *m_front = nullptr;      // the page in place of the views
    ClusterViews *m_views = nullptr; // these are made when they are needed
    ClusterBoard *m_board = nullptr;
    QWidget *m_traffic = nullptr;
    MemberPage *m_page = nullptr;
    DiffPage *m_diff = nullptr; // made when it is needed
    quint64 m_opened = 0;       // the member whose page is in front
    QString m_metricsText;
    QString m_awaitedPeer; // of the member whose page opens when it is listed
};

[[nodiscard]] WorkspaceSpec clusterWorkspace();

} // namespace etcdscope

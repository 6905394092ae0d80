// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/sessionsummary.h"

#include <QByteArrayList>
#include <QObject>
#include <QSet>
#include <QTimer>

namespace etcdscope {

struct Operation;
class AlertingWorkspace;
class KeySpace;
class Session;
class SessionView;
class StatusLine;
class WorkspaceRail;

/// Keeps the summary of a session up to date, and shows it: its state in the status line, and its alerts also
/// on the rail and as messages. Owned by the SessionView.
class SessionStatus final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionStatus)

public:
    /// All are borrowed. `pages` has the ids of the rail's entries, in their order.
    SessionStatus(SessionView &view, StatusLine &line, WorkspaceRail &rail, QByteArrayList pages);

    [[nodiscard]] const SessionSummary &summary() const { return m_summary; }

    /// Call this once for the key space of each link.
    void addKeySpace(KeySpace &space);
    /// Shows the alerts of `workspace`, which is entry `index` of the rail.
    void setAlertSource(AlertingWorkspace &workspace, int index);
    /// Calls update() within 100 ms, once for all calls in that time.
    void scheduleUpdate();
    void update();
    /// Goes to the page that explains the worst alert. Does nothing if no workspace has findings.
    void showFindings();

signals:
    void updated();

private:
    void showAlerts(int sourceIndex);
    void showAlarmRefusal(const Operation &operation);
    void showChecksumWarning();

    SessionView &m_view;
    Session &m_session;
    StatusLine &m_line;
    WorkspaceRail &m_rail;
    const QByteArrayList m_pages;
    QSet<int> m_marked; // entries of the rail that show an alert of m_alerting
    AlertingWorkspace *m_alerting = nullptr;
    Alert m_filesAlert; // about damaged files; it hides the alert of m_alerting
    SessionSummary m_summary;
    QTimer m_update;
    QTimer m_ageing; // runs while the summary contains a time
};

} // namespace etcdscope

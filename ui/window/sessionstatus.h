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

/// Keeps a session's summary up to date, and shows it in the status line. Alerts also appear on the rail and
/// as messages. Owned by the SessionView.
class SessionStatus final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionStatus)

public:
    /// `pages` has the ids of the rail's entries, in their order.
    SessionStatus(SessionView &view, StatusLine &line, WorkspaceRail &rail, QByteArrayList pages);

    [[nodiscard]] const SessionSummary &summary() const { return m_summary; }

    /// Call this once for the key space of each link.
    void addKeySpace(KeySpace &space);
    /// Shows the alerts of `workspace`, which is entry `index` of the rail.
    void setAlertSource(AlertingWorkspace &workspace, int index);
    /// Calls update() within 100 ms. Several calls in that time cause one update.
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
    QSet<int> m_marked; // the indexes of the rail entries that show an alert from m_alerting
    AlertingWorkspace *m_alerting = nullptr;
    Alert m_filesAlert; // about damaged files; it takes precedence over m_alerting's alert
    SessionSummary m_summary;
    QTimer m_update;
    QTimer m_ageing; // runs while the summary contains a time
};

} // namespace etcdscope

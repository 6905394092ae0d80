// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/frame/sessionsummary.h"

#include <QByteArrayList>
#include <QObject>
#include <QPointer>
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

/// Keeps a session's summary up to date, and shows it in the status line. Alerts also appear as messages, and
/// on the rail, which is the column of page buttons. Owned by the SessionView.
class SessionStatus final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionStatus)

public:
    /// `pages` has the ids of the pages that `rail` lists, in the same order.
    SessionStatus(SessionView &view, StatusLine &line, WorkspaceRail &rail, QByteArrayList pages);

    [[nodiscard]] const SessionSummary &summary() const { return m_summary; }

    /// Updates the summary whenever `space` changes. Call this once for each of the session's KeySpaces.
    void addKeySpace(KeySpace &space);
    /// Shows the alerts of `workspace`, which is entry `index` of the rail.
    void setAlertSource(AlertingWorkspace &workspace, int index);
    /// Calls update() within 100 ms. Several calls in that time cause one update.
    void scheduleUpdate();
    void update();
    /// Goes to the page that explains the worst alert.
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
    QPointer<AlertingWorkspace> m_alerting; // a closing tab deletes its pages before this object
    Alert m_filesAlert; // about a damaged snapshot or data directory; hides m_alerting's alert
    SessionSummary m_summary;
    QTimer m_update;
    QTimer m_ageing; // updates the summary every second while its text contains a time
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTimer>
#include <QWidget>

namespace etcdscope {

class BusyKeysPane;
class RequestsPane;
class Session;
class SessionUsage;

/// Answers "what is flooding this cluster?". On the left are the keys and folders with the most writes, and
/// on the right each member's requests by method, and its watchers.
///
/// The view sends no request, and works only while it is shown. It reads the session's WriteRates and the
/// metrics of its ClusterMonitor, so the host must keep the monitor watched. It says itself what it cannot
/// know. Its buttons lead to Watch, History and the key through Workspace::lead(), so it must be inside a
/// Workspace. setFocus() gives the focus to the list of keys.
class TrafficView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TrafficView)

public:
    /// Both are borrowed and must outlive the view. The session has a monitor. `usage` is null with the v2
    /// API.
    TrafficView(Session &session, SessionUsage *usage, QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void refresh();

    BusyKeysPane *m_keys;
    RequestsPane *m_requests;
    QTimer m_timer;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/eventlog.h"

#include <QObject>
#include <QSet>
#include <QTimer>
#include <QWidget>

namespace etcdscope {

/// Tells the desktop about the events of chosen sources, at most every five seconds. It names keys, never
/// values. It follows the Desktop Notifications Specification, or uses the notification area of Windows. It
/// also marks the window in the task bar.
class Notifier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Notifier)

public:
    /// `log` is borrowed. `cluster` heads each notification.
    Notifier(const EventLog &log, QString cluster, QWidget &owner);

    void setWanted(int source, bool isWanted);
    [[nodiscard]] bool isWanted(int source) const { return m_sources.contains(source); }

private:
    void collect();
    void send();

    const EventLog &m_log;
    const QString m_cluster;
    QWidget &m_owner;
    QSet<int> m_sources;
    qint64 m_next = 0;
    int m_events = 0;
    WatchEvent m_last;
    QTimer m_pause;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractSocket>
#include <QObject>
#include <QPointer>

namespace etcdscope {

/// Notices that the peer reset a connection before the socket saw it established. Qt 6.4 then reconnects by
/// itself, as fast as it can and without end, and emits no signal. ResetWatch compares local port numbers:
/// each new connection has another local port. It works only on Unix, where the port can be read in time.
class ResetWatch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResetWatch)

public:
    /// Watches every connection that `socket` makes from now on. The socket is borrowed.
    explicit ResetWatch(QAbstractSocket &socket, QObject *parent = nullptr);

    bool eventFilter(QObject *watched, QEvent *event) override;

signals:
    /// Emitted once, from the event loop. The socket is still trying to connect; the receiver must abort it.
    void reset();

private:
    void watchNotifiers();

    QAbstractSocket &m_socket;
    QPointer<const QObject> m_notifier; ///< belongs to the connection that used m_port
    int m_port = 0;
    bool m_told = false;
};

} // namespace etcdscope

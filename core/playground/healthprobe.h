// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTcpSocket>
#include <QTimer>

namespace etcdscope {

/// Asks an etcd on loopback (plain HTTP) until it gives a good answer. healthy() is emitted once, from the
/// event loop. stop() and the destructor end the probe.
class HealthProbe final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthProbe)

public:
    enum class Port {
        Client, ///< the member is healthy, which means that it has a leader
        Peer,   ///< the member answers the other members
    };

    HealthProbe(quint16 port, Port kind, QObject *parent = nullptr);
    ~HealthProbe() override;

    void start();
    void stop();

signals:
    void healthy();

private:
    void ask();
    void sendRequest();
    void readAnswer();

    const quint16 m_port;
    const Port m_kind;
    QTcpSocket m_socket;
    QTimer m_timer;
    QByteArray m_answer;
};

} // namespace etcdscope

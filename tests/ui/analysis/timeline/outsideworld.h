// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHostAddress>
#include <QObject>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QThread>

#include <atomic>
#include <functional>

namespace etcdscope {

/// A thread for the fixtures that block, so that the window under test goes on looking meanwhile. Processes
/// that are started on it end with it.
class OperatorThread final
{
    Q_DISABLE_COPY_MOVE(OperatorThread)

public:
    OperatorThread()
    {
        m_context.moveToThread(&m_thread);
        m_thread.start();
    }
    ~OperatorThread()
    {
        m_thread.quit();
        m_thread.wait();
    }

    /// Runs the event loop until `work` has returned.
    void run(const std::function<void()> &work)
    {
        std::atomic<bool> isDone = false;
        QMetaObject::invokeMethod(&m_context, [&] {
            work();
            isDone = true;
        });
        while (!QTest::qWaitFor([&isDone] { return isDone.load(); })) {
        }
    }

private:
    QThread m_thread;
    QObject m_context;
};

/// Lets one client reach a loopback port from another loopback address. Holds back the request that contains
/// `marker` until release().
class DisguisingRelay final
{
    Q_DISABLE_COPY_MOVE(DisguisingRelay)

public:
    DisguisingRelay(quint16 targetPort, const QHostAddress &source, const QByteArray &marker)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [=, this] {
            QTcpSocket *const client = m_server.nextPendingConnection();
            m_upstream.bind(source);
            m_upstream.connectToHost(QHostAddress::LocalHost, targetPort);
            QObject::connect(&m_upstream, &QTcpSocket::readyRead, client,
                             [this, client] { client->write(m_upstream.readAll()); });
            QObject::connect(client, &QTcpSocket::readyRead, &m_upstream, [this, client, marker] {
                m_held += client->readAll();
                if (!m_held.contains(marker))
                    release();
            });
        });
    }

    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }
    [[nodiscard]] bool isHolding() const { return !m_held.isEmpty(); }
    void release()
    {
        m_upstream.write(m_held);
        m_held.clear();
    }

private:
    QTcpServer m_server;
    QTcpSocket m_upstream;
    QByteArray m_held;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/playground/peerrelay.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>

namespace etcdscope {

/// One connection from a member to a peer. It deletes itself when either side has closed it.
class PeerRelay::Connection final : public QObject
{
public:
    /// Takes ownership of `caller`. `cut` is the link to block; it is stored in `parent`, and may change.
    Connection(QTcpSocket *caller, QUrl receiver, quint16 targetPort, const std::optional<Link> &cut,
               QObject *parent)
        : QObject(parent)
        , m_caller(caller)
        , m_target(new QTcpSocket(this))
        , m_receiver(std::move(receiver))
        , m_cut(cut)
    {
        m_caller->setParent(this);
        m_caller->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        connect(m_caller, &QTcpSocket::readyRead, this, &Connection::forwardRequest);
        connect(m_caller, &QTcpSocket::disconnected, this, &QObject::deleteLater);
        connect(m_target, &QTcpSocket::connected, this,
                [this] { m_target->setSocketOption(QAbstractSocket::LowDelayOption, 1); });
        connect(m_target, &QTcpSocket::readyRead, this, [this] { forward(m_target->readAll(), *m_caller); });
        // errorOccurred() also signals a normal close. disconnectFromHost() first sends pending bytes.
        connect(m_target, &QTcpSocket::errorOccurred, m_caller, &QTcpSocket::disconnectFromHost);
        m_target->setProxy(QNetworkProxy::NoProxy);
        m_target->connectToHost(QHostAddress::LocalHost, targetPort);
    }

private:
    /// Forwards the caller's bytes, and looks for the X-PeerURLs header, which names the sending member.
    /// etcd's probes lack it, but a raft request may follow on the same connection, so the search goes on.
    void forwardRequest()
    {
        const QByteArray bytes = m_caller->readAll();
        if (m_sender.isEmpty()) {
            constexpr qsizetype maxHeaderLine = 100;
            static const QRegularExpression header(QStringLiteral(R"(\r\nX-PeerURLs: (\S+)\r\n)"),
                                                   QRegularExpression::CaseInsensitiveOption);
            m_recent = m_recent.right(maxHeaderLine) + QString::fromLatin1(bytes);
            m_sender = QUrl(header.match(m_recent).captured(1));
        }
        forward(bytes, *m_target);
    }

    /// Forwards the bytes, or closes the connection if the link between its two members is cut.
    void forward(const QByteArray &bytes, QTcpSocket &sink)
    {
        constexpr qint64 maxBacklog = 64 * 1024 * 1024; // a frozen member's connection is closed beyond this
        const bool isCut = m_cut == Link(m_sender, m_receiver) || m_cut == Link(m_receiver, m_sender);
        if (isCut || sink.bytesToWrite() > maxBacklog)
            deleteLater();
        else if (sink.state() != QAbstractSocket::UnconnectedState)
            sink.write(bytes);
    }

    QTcpSocket *m_caller;
    QTcpSocket *m_target;
    const QUrl m_receiver;
    const std::optional<Link> &m_cut;
    QUrl m_sender;
    QString m_recent; // the last bytes, since a header may arrive in pieces
};

class PeerRelay::Worker final : public QObject
{
public:
    bool listen(const QUrl &peerUrl, quint16 targetPort)
    {
        auto *const server = new QTcpServer(this);
        server->setProxy(QNetworkProxy::NoProxy);
        connect(server, &QTcpServer::newConnection, this, [this, server, peerUrl, targetPort] {
            while (QTcpSocket *const caller = server->nextPendingConnection())
                new Connection(caller, peerUrl, targetPort, m_cut, this);
        });
        return server->listen(QHostAddress::LocalHost, quint16(peerUrl.port()));
    }

    void setCut(const std::optional<Link> &link) { m_cut = link; }

private:
    std::optional<Link> m_cut;
};

PeerRelay::PeerRelay()
    : m_worker(new Worker)
{
    m_worker->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::finished, m_worker, &QObject::deleteLater);
    m_thread.start();
}

PeerRelay::~PeerRelay()
{
    m_thread.quit();
    m_thread.wait();
}

bool PeerRelay::addMember(const QUrl &peerUrl, quint16 targetPort)
{
    bool isListening = false;
    QMetaObject::invokeMethod(
        m_worker, [&] { isListening = m_worker->listen(peerUrl, targetPort); }, Qt::BlockingQueuedConnection);
    return isListening;
}

void PeerRelay::setCut(const std::optional<Link> &link)
{
    m_isCut = link.has_value();
    QMetaObject::invokeMethod(
        m_worker, [worker = m_worker, link] { worker->setCut(link); }, Qt::QueuedConnection);
}

} // namespace etcdscope

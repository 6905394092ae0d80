// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnelgate.h"

#include <QLocalSocket>
#include <QRandomGenerator>
#include <QTcpSocket>
#include <QTimer>
#include <QtEndian>

#include <array>

namespace etcdscope {

namespace {

constexpr char gateUser[] = "etcdscope";
constexpr qint64 mostBuffered = 256 * 1024; // bytes, in each buffer of each direction
constexpr int longestGreeting = 10'000;     // milliseconds

enum Reply : char { Granted = 0, NotAllowed = 2, Refused = 5 };
enum AddressKind : char { IPv4 = 1, HostName = 3, IPv6 = 4 };

QByteArray randomPassword()
{
    std::array<quint32, 4> random{};
    QRandomGenerator::system()->fillRange(random.data(), random.size());
    return QByteArray(reinterpret_cast<const char *>(random.data()), sizeof random).toHex();
}

/// Requests and replies have one form. Returns nothing until the whole message has arrived.
QByteArray takeAddressed(QIODevice &from)
{
    const QByteArray head = from.peek(5);
    if (head.size() < 5)
        return {};
    const int size = 6 + (head[3] == IPv4 ? 4 : head[3] == IPv6 ? 16 : 1 + uchar(head[4]));
    return from.bytesAvailable() < size ? QByteArray() : from.read(size);
}

bool asksFor(const QByteArray &request, const QString &host, quint16 port)
{
    const QByteArray address = request.mid(4).chopped(2);
    if (qFromBigEndian<quint16>(request.last(2).constData()) != port)
        return false;
    if (request[3] == IPv4)
        return QHostAddress(qFromBigEndian<quint32>(address.constData())) == QHostAddress(host);
    if (request[3] == IPv6)
        return QHostAddress(reinterpret_cast<const quint8 *>(address.constData())) == QHostAddress(host);
    return address.mid(1).compare(host.toLatin1(), Qt::CaseInsensitive) == 0;
}

QString hostIn(const QByteArray &request)
{
    const QByteArray address = request.mid(4).chopped(2);
    if (request[3] == IPv4)
        return QHostAddress(qFromBigEndian<quint32>(address.constData())).toString();
    if (request[3] == IPv6)
        return QHostAddress(reinterpret_cast<const quint8 *>(address.constData())).toString();
    return QString::fromLatin1(address.mid(1));
}

void pour(QIODevice &from, QIODevice &to)
{
    if (from.bytesAvailable() > 0 && to.isWritable() && to.bytesToWrite() < mostBuffered)
        to.write(from.read(mostBuffered));
}

} // namespace

/// One connection through the gate. It deletes itself when its caller is gone.
class TunnelGate::Passage final : public QObject
{
public:
    Passage(TunnelGate &gate, QTcpSocket &caller)
        : QObject(&gate)
        , m_gate(gate)
        , m_caller(caller)
    {
        caller.setParent(this);
        caller.setReadBufferSize(mostBuffered);
        caller.setSocketOption(QAbstractSocket::LowDelayOption, 1);
        connect(&caller, &QIODevice::readyRead, this, &Passage::advance);
        connect(&caller, &QIODevice::bytesWritten, this, &Passage::advance);
        connect(&caller, &QAbstractSocket::disconnected, this, &QObject::deleteLater);
        QTimer::singleShot(longestGreeting, this, [this] {
            if (m_step < Step::Dialling)
                deleteLater();
        });
    }

    ~Passage() override
    {
        for (QObject *socket : children()) // they say goodbye when they are destroyed
            socket->disconnect(this);
        if (m_carrier)
            m_carrier->disconnect(this);
    }

private:
    enum class Step { Greeting, Login, Request, Dialling, ExitGreeting, ExitReply, Through, Over };

    void advance()
    {
        for (Step before = Step::Over; std::exchange(before, m_step) != m_step;)
            takeStep();
    }

    void takeStep()
    {
        switch (m_step) {
        case Step::Greeting:
            if (const QByteArray head = m_caller.peek(2);
                head.size() == 2 && m_caller.bytesAvailable() >= 2 + uchar(head[1])) {
                m_caller.skip(2 + uchar(head[1]));
                m_caller.write("\5\2", 2); // a password is needed, whatever the caller has offered
                m_step = Step::Login;
            }
            break;
        case Step::Login:
            takeLogin();
            break;
        case Step::Request:
            m_request = takeAddressed(m_caller);
            if (!m_request.isEmpty())
                dial();
            break;
        case Step::ExitGreeting:
            if (m_far->bytesAvailable() >= 2) {
                m_far->skip(2);
                m_far->write(m_request);
                m_step = Step::ExitReply;
            }
            break;
        case Step::ExitReply:
            if (const QByteArray reply = takeAddressed(*m_far); !reply.isEmpty())
                answer(reply[1] == Granted ? Granted : Refused);
            break;
        case Step::Through:
            pour(m_caller, *m_far);
            pour(*m_far, m_caller);
            break;
        case Step::Dialling:
        case Step::Over:
            break;
        }
    }

    void takeLogin()
    {
        const auto counted = [](const QByteArray &text) { return QByteArray(char(text.size()) + text); };
        const QByteArray right = '\1' + counted(gateUser) + counted(m_gate.m_password);
        if (m_caller.bytesAvailable() < right.size())
            return;
        if (m_caller.read(right.size()) != right)
            return hangUp();
        m_caller.write("\1\0", 2);
        m_step = Step::Request;
    }

    void dial()
    {
        if (!m_gate.m_exit)
            return answer(Refused);
        Exit exit = *m_gate.m_exit;
        if (exit.carrierTo)
            return startCarrier(exit);
        m_exitIsProxy = exit.onlyHost.isEmpty() && !exit.socketOf;
        if (exit.socketOf && m_request[3] == HostName)
            exit.socketPath = exit.socketOf(QString::fromLatin1(m_request.mid(5).chopped(2)));
        const bool isAllowed = exit.socketOf
                                   ? !exit.socketPath.isEmpty()
                                   : m_exitIsProxy || asksFor(m_request, exit.onlyHost, exit.onlyPort);
        if (m_request[1] != 1 || !isAllowed)
            return answer(NotAllowed);
        m_step = Step::Dialling;
        if (!exit.socketPath.isEmpty()) {
            makeFar<QLocalSocket>()->connectToServer(exit.socketPath);
            return;
        }
        auto *const socket = makeFar<QTcpSocket>();
        connect(socket, &QTcpSocket::connected, this,
                [socket] { socket->setSocketOption(QAbstractSocket::LowDelayOption, 1); });
        socket->setProxy(QNetworkProxy::NoProxy);
        socket->connectToHost(QHostAddress::LocalHost, exit.port);
    }

    void startCarrier(const Exit &exit)
    {
        if (!m_gate.m_pauses.value(m_request).end.hasExpired())
            return answer(Refused);
        if (m_request[1] == 1)
            m_carrier =
                exit.carrierTo(hostIn(m_request), qFromBigEndian<quint16>(m_request.last(2).constData()));
        if (!m_carrier)
            return answer(NotAllowed);
        m_step = Step::Dialling;
        m_far = m_carrier.get();
        connect(m_carrier.get(), &TunnelProcess::ready, this, &Passage::reachExit);
        connect(m_carrier.get(), &TunnelProcess::ended, this, &Passage::loseExit);
        connect(m_far, &QIODevice::readyRead, this, &Passage::advance);
        connect(m_far, &QIODevice::bytesWritten, this, &Passage::advance);
    }

    template<class Socket> Socket *makeFar()
    {
        auto *const socket = new Socket(this);
        m_far = socket;
        socket->setReadBufferSize(mostBuffered);
        connect(socket, &Socket::connected, this, &Passage::reachExit, Qt::QueuedConnection);
        connect(socket, &Socket::errorOccurred, this, &Passage::loseExit);
        connect(socket, &QIODevice::readyRead, this, &Passage::advance);
        connect(socket, &QIODevice::bytesWritten, this, &Passage::advance);
        return socket;
    }

    void reachExit()
    {
        if (m_step != Step::Dialling)
            return;
        if (m_exitIsProxy) {
            m_far->write("\5\1\0", 3);
            m_step = Step::ExitGreeting;
        } else {
            answer(Granted);
        }
        advance();
    }

    /// ssh gives no reply when it cannot reach the address. It closes the connection.
    void loseExit()
    {
        if (m_step == Step::Through) {
            if (m_far->bytesAvailable() > 0)
                m_caller.write(m_far->readAll());
            hangUp();
        } else if (m_step != Step::Over) {
            if (m_carrier && m_gate.m_exit) {
                Pause &pause = m_gate.m_pauses[m_request];
                pause.end.setRemainingTime(pause.lengths.next());
            }
            answer(Refused);
        }
    }

    void answer(Reply reply)
    {
        const char message[] = {5, reply, 0, IPv4, 0, 0, 0, 0, 0, 0};
        m_caller.write(message, sizeof message);
        if (reply != Granted)
            return hangUp();
        m_step = Step::Through;
        m_gate.m_pauses.remove(m_request);
        emit m_gate.passed();
    }

    void hangUp()
    {
        m_step = Step::Over;
        m_caller.disconnectFromHost();
    }

    TunnelGate &m_gate;
    QTcpSocket &m_caller;
    QIODevice *m_far = nullptr;
    TunnelProcess::Pointer m_carrier; // null unless it is m_far
    QByteArray m_request;
    Step m_step = Step::Greeting;
    bool m_exitIsProxy = false;
};

TunnelGate::TunnelGate(QObject *parent)
    : QObject(parent)
    , m_password(randomPassword())
{
    m_server.setProxy(QNetworkProxy::NoProxy);
    m_server.listen(QHostAddress::LocalHost);
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *const caller = m_server.nextPendingConnection())
            new Passage(*this, *caller);
    });
}

QNetworkProxy TunnelGate::proxy() const
{
    return QNetworkProxy(QNetworkProxy::Socks5Proxy, QStringLiteral("127.0.0.1"), m_server.serverPort(),
                         QLatin1String(gateUser), QString::fromLatin1(m_password));
}

void TunnelGate::shut()
{
    m_exit.reset();
    m_pauses.clear();
    for (QObject *passage : children())
        passage->deleteLater();
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/linksocket.h"

#include "core/base/files/owneronly.h"
#include "core/client/net/endpoints/etcdlink.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QGuiApplication>
#include <QLocalSocket>
#include <QTimer>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

#include <chrono>

namespace etcdscope {

namespace {

constexpr char linkGreeting[] = "etcdscope links 1\n";
constexpr char linkConfirmation[] = "ok\n";
constexpr qint64 maxLinkMessageBytes = 256 * 1024; // the longest valid link fits, whatever its characters
constexpr std::chrono::seconds linkTimeout(3);

bool receivesReply(QLocalSocket &socket, QByteArrayView expected, const QDeadlineTimer &deadline)
{
    while (socket.bytesAvailable() < expected.size()) {
        if (!socket.waitForReadyRead(int(deadline.remainingTime())))
            return false;
    }
    return socket.read(expected.size()) == expected.toByteArray();
}

#ifdef Q_OS_WIN
/// Checks that the pipe's server is in our Windows session. Any user can create a pipe with our name.
bool isServerOnThisDesktop(const QLocalSocket &socket)
{
    const auto pipe = reinterpret_cast<HANDLE>(socket.socketDescriptor());
    ULONG serverSession = 0;
    DWORD ownSession = 0;
    return ::GetNamedPipeServerSessionId(pipe, &serverSession) &&
           ::ProcessIdToSessionId(::GetCurrentProcessId(), &ownSession) && serverSession == ownSession;
}
#endif

} // namespace

QString linkSocketName(const QString &configFolder)
{
    // The name includes the display, so a link from a remote login does not open on another screen.
    const QByteArray identity = QDir::cleanPath(configFolder).toUtf8() + '\n' + qgetenv("DISPLAY") + '\n' +
                                qgetenv("WAYLAND_DISPLAY");
    const QByteArray hash = QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex().left(16);
    QString name = QLatin1String("etcdscope-links-") + QLatin1String(hash);
#ifdef Q_OS_WIN
    return name;
#else
    const QString runtime = runtimeFolder();
    return runtime.isEmpty() ? QString() : QDir(runtime).filePath(name);
#endif
}

bool sendLinkToRunningProgram(const QString &socketName, const QString &link)
{
    const QByteArray message = link.toUtf8() + '\0' + qgetenv("XDG_ACTIVATION_TOKEN") + '\0';
    if (socketName.isEmpty() || message.size() > maxLinkMessageBytes)
        return false;
    const QDeadlineTimer deadline(linkTimeout);
    QLocalSocket socket;
    socket.setReadBufferSize(sizeof linkGreeting);
    socket.connectToServer(socketName);
    // Wait for the running instance's greeting before sending the link. A frozen instance would otherwise
    // open the link later, after this process has given up and opened it itself.
    if (!socket.waitForConnected(int(deadline.remainingTime())) ||
        !receivesReply(socket, linkGreeting, deadline))
        return false;
#ifdef Q_OS_WIN
    if (!isServerOnThisDesktop(socket))
        return false;
    ::AllowSetForegroundWindow(ASFW_ANY); // pass our right to take the focus on to the running program
#endif
    socket.write(message);
    return receivesReply(socket, linkConfirmation, deadline);
}

LinkServer::LinkServer(const QString &socketName, QObject *parent)
    : QObject(parent)
    , m_name(socketName)
    , m_lock(socketName + QLatin1String(".lock"))
{
    if (m_name.isEmpty())
        return;
    m_lock.setStaleLockTime(0); // the lock is stale only when its process has ended
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket *const client = m_server.nextPendingConnection())
            serveClient(client);
    });
    connect(qGuiApp, &QGuiApplication::applicationStateChanged, this, &LinkServer::listenIfFree);
    listenIfFree();
}

void LinkServer::listenIfFree()
{
    if (m_server.isListening())
        return;
#ifdef Q_OS_WIN // no lock is needed: a pipe ends with its process, and can have several listeners
    m_server.listen(m_name);
#else
    // listen() would also replace the socket of a running program, so only the holder of the lock listens.
    if (!m_lock.tryLock(0))
        return;
    QLocalServer::removeServer(m_name); // removes a socket file that a killed instance has left
    if (!m_server.listen(m_name))
        m_lock.unlock();
#endif
}

void LinkServer::serveClient(QLocalSocket *client)
{
    client->setReadBufferSize(maxLinkMessageBytes);
    QTimer::singleShot(linkTimeout, client, &QObject::deleteLater);
    connect(client, &QLocalSocket::disconnected, client, &QObject::deleteLater);
    connect(client, &QLocalSocket::readyRead, this, [this, client] { readLink(*client); });
    client->write(linkGreeting);
}

void LinkServer::readLink(QLocalSocket &client)
{
    const QByteArray message = client.peek(maxLinkMessageBytes);
    const qsizetype end = message.indexOf('\0');
    if (end < 0 && message.size() < maxLinkMessageBytes)
        return;
    client.disconnect(this); // accept only one link per connection
    const QString link = end < 0 ? QString() : QString::fromUtf8(message.first(end));
    if (!EtcdLink::isLink(link))
        return client.deleteLater();
    client.write(linkConfirmation);
    client.flush();
    const qsizetype tokenEnd = message.indexOf('\0', end + 1);
    emit linkReceived(link, tokenEnd < 0 ? QByteArray() : message.first(tokenEnd).sliced(end + 1));
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/sshcaller.h"

#include <QByteArray>
#include <QFile>
#include <QLocalSocket>
#include <QProcess>
#include <QString>
#include <QStringList>

#include <optional>

#if defined(Q_OS_LINUX)
#include <sys/socket.h>
#include <unistd.h>
#elif defined(Q_OS_WIN)
#include "core/base/childprocess.h"

#include <qt_windows.h>
#endif

namespace etcdscope {

#if defined(Q_OS_LINUX)

namespace {

QByteArray processFile(qint64 process, const char *name)
{
    QFile file(QStringLiteral("/proc/%1/%2").arg(process).arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

std::optional<QStringList> argumentsBehind(const QLocalSocket &caller, const QProcess &ssh)
{
    ucred peer{};
    socklen_t size = sizeof peer;
    if (::getsockopt(int(caller.socketDescriptor()), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
        peer.pid <= 0 || ::getsid(peer.pid) != ssh.processId())
        return std::nullopt;
    const QByteArray status = processFile(peer.pid, "stat"); // "pid (name) state parent …"
    const qint64 parent = status.mid(status.lastIndexOf(')')).split(' ').value(2).toLongLong();
    const QByteArray line = processFile(parent, "cmdline");
    if (line.isEmpty())
        return std::nullopt;
    return QString::fromUtf8(line.constData(), line.size()).split(QChar(0)).mid(1);
}

#elif defined(Q_OS_WIN)

std::optional<QStringList> argumentsBehind(const QLocalSocket &caller, const QProcess &ssh)
{
    ULONG id = 0;
    if (!::GetNamedPipeClientProcessId(reinterpret_cast<HANDLE>(caller.socketDescriptor()), &id) ||
        !isChildOrDescendant(ssh, id))
        return std::nullopt;
    return argumentsOfParent(id);
}

#else

std::optional<QStringList> argumentsBehind(const QLocalSocket &, const QProcess &)
{
    return std::nullopt;
}

#endif

} // namespace etcdscope

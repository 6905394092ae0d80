// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/unixendpoint.h"

#include "core/base/error.h"
#include "core/base/result.h"

#include <QByteArray>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QString>
#include <QUrl>

#include <optional>

namespace etcdscope {

namespace {

constexpr QLatin1String socketDomain("unix.invalid");
constexpr qsizetype maxSocketPath = 107; // bytes; sun_path of Linux without its NUL
constexpr qsizetype bytesPerLabel = 30;  // 60 hex digits; a DNS label has at most 63 characters
constexpr int socketPort = 2379;         // a dummy, because every endpoint needs a port

} // namespace

bool isSocketAddress(const QString &text)
{
    static const QRegularExpression start(QStringLiteral(R"(^\s*unixs?:(?!\d+/?\s*$))"),
                                          QRegularExpression::CaseInsensitiveOption);
    return start.match(text).hasMatch();
}

Result<QUrl> parseSocketAddress(const QString &text)
{
    const QString typed = text.trimmed();
    const bool isSecure = typed.startsWith(u"unixs", Qt::CaseInsensitive);
    QString path = typed.section(u':', 1);
    if (path.startsWith(u"//"))
        path.remove(0, 2);
    if (path.isEmpty())
        return Error::local(QStringLiteral("endpoint \"%1\": the path of the socket is missing").arg(typed));
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1f\x7f])"));
    if (path.contains(control))
        return Error::local(QStringLiteral("endpoint: the path of the socket has a control character"));
    static const QRegularExpression login(QStringLiteral("^[^/]*:[^/]*@"));
    if (path.contains(login)) // "user:password@": keep the address out of the error message
        return Error::local(
            QStringLiteral("endpoint: user and password are given separately, not in the address"));

    if (!path.startsWith(u'/'))
        path.prepend(QDir::current().isRoot() ? QStringLiteral("/") : QString(QDir::currentPath() + u'/'));
    const QByteArray bytes = path.toUtf8();
    if (bytes.size() > maxSocketPath)
        return Error::local(
            QStringLiteral("endpoint: the full path of the socket has %1 bytes, and the limit "
                           "is %2")
                .arg(bytes.size())
                .arg(maxSocketPath));
    QString host;
    for (qsizetype at = 0; at < bytes.size(); at += bytesPerLabel)
        host += QString::fromLatin1(bytes.mid(at, bytesPerLabel).toHex()) + u'.';
    QUrl url;
    url.setScheme(isSecure ? QStringLiteral("https") : QStringLiteral("http"));
    url.setHost(host + socketDomain);
    url.setPort(socketPort);
    return url;
}

QString socketPathOf(const QString &host)
{
    if (!host.endsWith(socketDomain))
        return {};
    const QByteArray hex = host.chopped(socketDomain.size()).remove(u'.').toLatin1();
    const QByteArray path = QByteArray::fromHex(hex);
    return path.startsWith('/') && path.toHex() == hex ? QString::fromUtf8(path) : QString();
}

bool isSocket(const QUrl &endpoint)
{
    return !socketPathOf(endpoint.host()).isEmpty();
}

QString endpointText(const QUrl &endpoint)
{
    const QString path = socketPathOf(endpoint.host());
    if (path.isEmpty())
        return endpoint.toString();
    return QLatin1String(endpoint.scheme() == u"https" ? "unixs://" : "unix://") + path;
}

QString certificateHostOf(const QUrl &endpoint)
{
    const QString path = socketPathOf(endpoint.host());
    return path.isEmpty() ? endpoint.host() : path.section(u'/', -1).section(u':', 0, 0);
}

std::optional<Error> socketProblem(const QUrl &endpoint)
{
    const QString path = socketPathOf(endpoint.host());
    if (path.isEmpty())
        return std::nullopt;
#ifdef Q_OS_WIN
    const QString problem = QStringLiteral("%1 is a Unix socket, which this program cannot open on Windows");
#else
    const QFileInfo file(path);
    const QFileInfo folder(file.path());
    QString problem;
    if (file.isFile() || file.isDir())
        problem = QStringLiteral("%1 is no socket");
    else if (file.exists() ? !file.isWritable() : folder.exists() && !folder.isExecutable())
        problem = QStringLiteral("no permission for the socket %1");
    else if (!file.exists())
        problem = QStringLiteral("the socket %1 does not exist");
    else
        return std::nullopt;
#endif
    return Error{.kind = ErrorKind::Network, .fate = RequestFate::NotSent, .detail = problem.arg(path)};
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLocalServer>
#include <QLockFile>
#include <QString>

class QLocalSocket;

// How a program that was started with a link passes it to the one that is running. The server sends a
// greeting, the client sends the link in UTF-8 with a zero byte after it, and the server confirms. The
// same write has the client's activation token, if any, and another zero byte.

namespace etcdscope {

/// The socket name shared by all instances with this `configFolder` and display. Empty if the user has no
/// private runtime folder; then every link starts a new instance.
[[nodiscard]] QString linkSocketName(const QString &configFolder);

/// Returns whether a running program has confirmed the link. Blocks for three seconds at most, so call it
/// before there is a window.
[[nodiscard]] bool sendLinkToRunningProgram(const QString &socketName, const QString &link);

/// Receives links on a socket that only this user can reach. If several instances of the program run, the
/// first one listens. After it has ended, the next instance that the user activates takes over.
class LinkServer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LinkServer)

public:
    /// Does nothing if `socketName` is empty.
    explicit LinkServer(const QString &socketName, QObject *parent = nullptr);

signals:
    /// `link` begins like a link, but has not been parsed. With `activationToken`, a Wayland compositor lets
    /// the window come forward. It may be empty.
    void linkReceived(const QString &link, const QByteArray &activationToken);

private:
    void listenIfFree();
    void serveClient(QLocalSocket *client);
    void readLink(QLocalSocket &client);

    const QString m_name;
    QLockFile m_lock; // declared first, so that it is released after m_server has removed its socket
    QLocalServer m_server;
};

} // namespace etcdscope

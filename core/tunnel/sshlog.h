// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QSet>

namespace etcdscope {

/// Follows the standard error of an ssh with LogLevel=DEBUG2. An ssh that listens on no socket tells only
/// there how far it has got. The option does not reach the ssh of a jump host. The lines that count are the
/// same from OpenSSH 7.7 on.
class SshLog final
{
public:
    /// Takes the next bytes. Returns the complete lines that ssh would also print with LogLevel=INFO.
    [[nodiscard]] QByteArray take(const QByteArray &bytes);

    /// The login is over, and ssh has tried to listen on the port of -D, if it has one.
    [[nodiscard]] bool isLoggedIn() const { return m_stage >= Stage::LoggedIn; }
    [[nodiscard]] bool couldNotListenOn(int port) const { return m_takenPorts.contains(port); }
    /// The server has connected to the address of -W.
    [[nodiscard]] bool isForwarding() const { return m_stage >= Stage::Forwarding; }
    /// That address has hung up, and ssh has written all its bytes.
    [[nodiscard]] bool isDrained() const { return m_stage == Stage::Drained; }
    /// This ssh is known to begin a server's own prompts with "(user@host) ". The 8.1 of Windows 10 does not,
    /// so its server can pose as ssh and ask for the passphrase of a key.
    [[nodiscard]] bool marksServerPrompts() const { return m_version >= 806; }

private:
    enum class Stage { LoggingIn, LoggedIn, Forwarding, Drained };

    void note(const QByteArray &message);

    QByteArray m_unfinished;
    int m_version = -1; // 806 for 8.6; 0 if it cannot be read; -1 until ssh names it
    Stage m_stage = Stage::LoggingIn;
    QSet<int> m_takenPorts;
};

} // namespace etcdscope

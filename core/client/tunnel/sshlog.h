// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QSet>

namespace etcdscope {

/// Parses the standard error of an ssh that runs with LogLevel=DEBUG2. This is the only way to see the
/// progress of an ssh that listens on no socket. The ssh of a jump host does not inherit the option. The
/// parsed lines are the same since OpenSSH 7.7.
class SshLog final
{
public:
    /// Parses the next bytes. Returns the complete lines that ssh would also print with LogLevel=INFO.
    [[nodiscard]] QByteArray parseOutput(const QByteArray &bytes);

    /// The login is over, and ssh has tried to listen on the port of -D, if it has one.
    [[nodiscard]] bool isLoggedIn() const { return m_stage >= Stage::LoggedIn; }
    [[nodiscard]] bool couldNotListenOn(int port) const { return m_takenPorts.contains(port); }
    /// The server has connected to the address of -W.
    [[nodiscard]] bool isForwarding() const { return m_stage >= Stage::Forwarding; }
    /// The target of -W has closed the connection, and ssh has written out all the bytes from it.
    [[nodiscard]] bool isForwardedOutputDrained() const { return m_stage == Stage::Drained; }
    /// Whether this ssh is known to prefix a server's prompts with "(user@host) ". OpenSSH 8.1 in Windows 10
    /// does not, so there a server can imitate ssh's prompt for the passphrase of a key.
    [[nodiscard]] bool marksServerPrompts() const { return m_version >= 806; }

private:
    enum class Stage { LoggingIn, LoggedIn, Forwarding, Drained };

    void parseDebugMessage(const QByteArray &message);

    QByteArray m_unfinished;
    int m_version = -1; // 806 for 8.6; 0 if it cannot be read; -1 until ssh names it
    Stage m_stage = Stage::LoggingIn;
    QSet<int> m_takenPorts;
};

} // namespace etcdscope

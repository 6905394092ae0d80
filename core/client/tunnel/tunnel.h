// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/client/tunnel/remotefilereader.h"
#include "core/client/tunnel/sshconversation.h"
#include "core/client/tunnel/tunnelgate.h"
#include "core/client/tunnel/tunnelprocess.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QTimer>
#include <QUrl>

namespace etcdscope {

/// Starts the installed ssh or kubectl, watches it, and starts it again when it ends. Connections go through
/// proxy(). ssh leads to every address that its host can reach. kubectl leads to one endpoint, and all others
/// are refused. Destroying the tunnel ends the program.
///
/// Where ssh cannot use sockets, the first ssh only logs in and watches the way. Each connection then gets an
/// `ssh -W` of its own, so that no port is open. TunnelSettings::logsInOnce opens a port instead.
class Tunnel final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Tunnel)

public:
    enum class State {
        Stopped,
        Starting,
        Up,
        Down, ///< see failure(); starts again after a pause if the failure may pass
    };
    Q_ENUM(State)

    /// For kubectl, `endpoint` stands for the pod or service, and names its port. `timeout` is in
    /// milliseconds, for each host on the way.
    Tunnel(TunnelSettings settings, QUrl endpoint, int timeout, QObject *parent = nullptr);

    /// Lets ssh ask questions from its next start on. Without an answerer, a question is a failure. Only
    /// start() lets ssh ask the user, who may be typing elsewhere by the time of a restart.
    void setAnswerer(std::shared_ptr<SshAnswerer> answerer) { m_answerer = std::move(answerer); }
    /// Replaces sshCanUseSockets from the next start on, so that tests can try the way of Windows anywhere.
    void setCanUseSockets(bool canUseSockets) { m_canUseSockets = canUseSockets; }
    /// Lets ssh compress from its next start on. Otherwise the user's ssh configuration decides.
    void setCompression(bool compresses) { m_compresses = compresses; }
    /// From its next start on, ssh reads these files on its host after each login, see RemoteFileReader. The
    /// tunnel is Up only when it has all of them. kubectl reads none.
    void setFilesToRead(const QStringList &paths, bool usesSudo);
    /// Starts the program now, unless it is running. Emits nothing before it returns.
    void start();
    /// As start(), if the user has not asked for it: ssh gets only saved answers.
    void restart();
    /// Ends the program and all connections. Emits nothing.
    void stop();

    [[nodiscard]] State state() const { return m_state; }
    /// Why the tunnel went Down; kept while it is Starting again. While it is Up: that the far end has
    /// refused to forward, until a connection gets through.
    [[nodiscard]] const std::optional<TunnelFailure> &failure() const { return m_failure; }
    /// Down, and it will not start again by itself.
    [[nodiscard]] bool hasGivenUp() const { return m_state == State::Down && !m_failure->mayPass(); }
    /// Never changes, and never leads anywhere but through the tunnel.
    [[nodiscard]] QNetworkProxy proxy() const { return m_gate.proxy(); }
    /// The contents of those files by path, while the tunnel is Up.
    [[nodiscard]] QHash<QString, QByteArray> files() const;
    /// 0 while no program runs.
    [[nodiscard]] qint64 processId() const { return m_process ? m_process->processId() : 0; }

signals:
    /// Emitted from the event loop. Use deleteLater() to destroy the tunnel from a slot.
    void stateChanged();
    /// failure() has changed while the tunnel is Up.
    void failureChanged();

private:
    void launch(bool mayAskUser);
    void followQuestions();
    [[nodiscard]] bool chooseExitOfSsh();
    [[nodiscard]] QStringList sshArguments(const QStringList &exit, bool runsShell = false) const;
    [[nodiscard]] TunnelProcess::Pointer runSsh();
    [[nodiscard]] TunnelProcess::Pointer runCarrier(const QString &host, quint16 port);
    void takeEndOfCarrier(TunnelProcess &carrier);
    [[nodiscard]] QString askpassPath() const;
    [[nodiscard]] QStringList kubectlArguments() const;
    void lookForSsh();
    void readKubectl();
    void takeComplaint();
    void takeEnd();
    void takeLogin();
    void readFiles();
    void goUp();
    void goDown(const TunnelFailure &failure);
    void endProgram();

    const TunnelSettings m_settings;
    const QUrl m_endpoint;
    const int m_timeout;
    bool m_canUseSockets = sshCanUseSockets;
    bool m_compresses = false;
    QStringList m_filePaths;
    bool m_usesSudo = false;
    std::optional<RemoteFileReader> m_reader; // of the ssh that runs
    TunnelGate m_gate;
    TunnelGate::Exit m_exit;
    std::optional<QTemporaryDir> m_folder; // of the socket of ssh
    std::shared_ptr<SshAnswerer> m_answerer;
    SshConversation::Pointer m_conversation;
    TunnelProcess::Pointer m_process;
    State m_state = State::Stopped;
    std::optional<TunnelFailure> m_failure;
    TunnelFailure::Cause m_causeAtLimit = TunnelFailure::Cause::NoAnswer;
    QTimer m_limit; // of Starting
    QTimer m_look;
    QTimer m_restart;
    QElapsedTimer m_upFor;
    Backoff m_backoff{500, 30'000};
};

} // namespace etcdscope

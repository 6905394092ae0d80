// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnel.h"

#include "core/base/diagnosticlog.h"

#include <QFile>
#include <QRegularExpression>
#include <QTcpServer>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int steadyAfter = 10'000; // milliseconds; a tunnel that ends sooner gets a longer pause next time

} // namespace

Tunnel::Tunnel(TunnelSettings settings, QUrl endpoint, int timeout, QObject *parent)
    : QObject(parent)
    , m_settings(std::move(settings))
    , m_endpoint(std::move(endpoint))
    , m_timeout(std::min(timeout, 600'000))
{
    m_limit.setSingleShot(true);
    connect(&m_limit, &QTimer::timeout, this, [this] {
        goDown({.kind = m_settings.kind,
                .cause = m_causeAtLimit,
                .words = m_process ? m_process->failure().words : QString()});
    });
    m_look.setInterval(20);
    connect(&m_look, &QTimer::timeout, this, &Tunnel::lookForSsh);
    m_restart.setSingleShot(true);
    connect(&m_restart, &QTimer::timeout, this, [this] {
        launch(false);
        emit stateChanged();
    });
    connect(&m_gate, &TunnelGate::passed, this, [this] {
        if (m_state == State::Up && std::exchange(m_failure, std::nullopt))
            emit failureChanged();
    });
}

void Tunnel::setFilesToRead(const QStringList &paths, bool usesSudo)
{
    m_filePaths = paths;
    m_usesSudo = usesSudo;
}

QHash<QString, QByteArray> Tunnel::files() const
{
    return m_reader && m_state == State::Up ? m_reader->contents() : QHash<QString, QByteArray>();
}

void Tunnel::start()
{
    if (m_state == State::Starting || m_state == State::Up)
        return;
    m_backoff.reset(); // the pauses of an earlier outage say nothing about the next one
    launch(true);
}

void Tunnel::restart()
{
    if (m_state == State::Starting || m_state == State::Up)
        return;
    m_backoff.reset();
    launch(false);
}

void Tunnel::launch(bool mayAskUser)
{
    using Cause = TunnelFailure::Cause;
    m_restart.stop();
    m_state = State::Starting;
    logState(LogCategory::Tunnel, this, {m_state});
    const bool isSsh = m_settings.kind == TunnelSettings::Kind::Ssh;
    const bool isWrong =
        m_settings.wrongField() != TunnelSettings::Field::None || m_filePaths.join(u' ').contains(QChar(0));
    if (isWrong || !m_gate.isListening() || (isSsh && !chooseExitOfSsh())) {
        m_causeAtLimit = isWrong ? Cause::BadSettings : Cause::Ended;
        m_limit.start(0);
        return;
    }
    m_causeAtLimit = Cause::NoAnswer;
    // One more for the login, which may wait for an agent or a security key.
    m_limit.start(m_timeout * int(2 + std::min<qsizetype>(m_settings.jumpHosts.size(), 8)));
    if (m_answerer && isSsh)
        m_conversation =
            SshConversation::open(m_folder ? m_folder->path() : QString(), m_answerer, mayAskUser);
    if (isSsh && !m_filePaths.isEmpty())
        m_reader.emplace(m_filePaths, m_usesSudo);
    m_process = isSsh ? runSsh() : TunnelProcess::run(m_settings.kind, kubectlArguments());
    if (m_conversation)
        followQuestions();
    connect(m_process.get(), &TunnelProcess::ended, this, &Tunnel::takeEnd);
    connect(m_process.get(), &TunnelProcess::complained, this, &Tunnel::takeComplaint);
    if (m_reader)
        connect(m_process.get(), &QProcess::readyReadStandardOutput, this, &Tunnel::readFiles);
    if (m_process->log())
        connect(m_process.get(), &TunnelProcess::ready, this, &Tunnel::takeLogin);
    else if (isSsh)
        m_look.start();
    else
        connect(m_process.get(), &QProcess::readyReadStandardOutput, this, &Tunnel::readKubectl);
}

void Tunnel::followQuestions()
{
    m_conversation->acceptPromptsFrom(*m_process);
    if (m_exit.carrierTo)
        m_conversation->rememberAnswers();
    connect(m_conversation.get(), &SshConversation::waitForAnswerStarted, this, [this] { m_limit.stop(); });
    connect(m_conversation.get(), &SshConversation::waitForAnswerEnded, this, [this] {
        if (m_state == State::Starting)
            m_limit.start();
    });
    connect(m_conversation.get(), &SshConversation::failed, this,
            [this](TunnelFailure::Cause cause) { goDown({.kind = m_settings.kind, .cause = cause}); });
}

void Tunnel::stop()
{
    endProgram();
    m_restart.stop();
    m_backoff.reset();
    m_failure.reset();
    m_state = State::Stopped;
}

/// The SOCKS proxy of ssh has no password. On a port, it would lead every user of this computer into the far
/// network. So it listens in a private folder where the system allows that, and else only if the user wants.
bool Tunnel::chooseExitOfSsh()
{
#ifdef Q_OS_UNIX
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    // The path of a socket has about 100 bytes at most, which a temporary folder may exceed.
    for (const QString &parent : {runtime, QStringLiteral("/tmp")}) {
        if (parent.startsWith(u'/') && parent.size() <= 50 &&
            m_folder.emplace(parent + QLatin1String("/etcdscope-ssh-XXXXXX")).isValid())
            break;
    }
    if (!m_folder || !m_folder->isValid())
        return false;
    if (m_canUseSockets) {
        m_exit = {.socketPath = m_folder->filePath(QStringLiteral("socks"))};
        return true;
    }
#endif
    if (!m_settings.logsInOnce) {
        m_exit = {.carrierTo = [this](const QString &host, quint16 port) { return runCarrier(host, port); }};
        return true;
    }
    QTcpServer finder;
    finder.setProxy(QNetworkProxy::NoProxy);
    finder.listen(QHostAddress::LocalHost);
    m_exit = {.port = finder.serverPort()};
    return m_exit.port != 0;
}

QString Tunnel::askpassPath() const
{
    return m_conversation ? m_conversation->socketPath() : QString();
}

TunnelProcess::Pointer Tunnel::runSsh()
{
    const bool runsShell = m_reader.has_value();
    if (!m_exit.socketPath.isEmpty())
        return TunnelProcess::run(m_settings.kind,
                                  sshArguments({QStringLiteral("-D"), m_exit.socketPath}, runsShell),
                                  askpassPath(), TunnelProcess::Mode::Plain, runsShell);
    const QString exit = m_exit.carrierTo ? QStringLiteral("-oClearAllForwardings=yes")
                                          : QStringLiteral("-D127.0.0.1:%1").arg(m_exit.port);
    return TunnelProcess::run(m_settings.kind, sshArguments({exit}, runsShell), askpassPath(),
                              TunnelProcess::Mode::Logged, runsShell);
}

TunnelProcess::Pointer Tunnel::runCarrier(const QString &host, quint16 port)
{
    // A server can advertise any host. With a slash, ssh would take it for a socket on the SSH server.
    static const QRegularExpression plain(
        QRegularExpression::anchoredPattern(QStringLiteral(R"(\w[\w.-]*|[0-9A-Fa-f:.]+)")));
    if (!plain.match(host).hasMatch())
        return nullptr;
    const QString exit = (host.contains(u':') ? QStringLiteral("-W[%1]:%2") : QStringLiteral("-W%1:%2"))
                             .arg(host, QString::number(port));
    TunnelProcess::Pointer carrier = TunnelProcess::run(m_settings.kind, sshArguments({exit}), askpassPath(),
                                                        TunnelProcess::Mode::Carrier);
    if (m_conversation)
        m_conversation->serveLaterLogin(*carrier);
    connect(carrier.get(), &TunnelProcess::ended, this,
            [this, process = carrier.get()] { takeEndOfCarrier(*process); });
    return carrier;
}

void Tunnel::takeEndOfCarrier(TunnelProcess &carrier)
{
    using enum TunnelFailure::Cause;
    if (m_state != State::Up || carrier.log()->isForwarding())
        return;
    // ssh says this whatever keeps it from the address, also if only etcd is down.
    const QString complaints = carrier.takeComplaints().remove(QLatin1String("stdio forwarding failed"));
    const TunnelFailure failure = TunnelFailure::of(m_settings.kind, complaints.toUtf8());
    if (failure.cause == LoginRefused || failure.cause == UnknownHostKey || failure.cause == ChangedHostKey)
        goDown(failure); // every further connection would be one more refused login
    else if (failure.cause != Ended && !std::exchange(m_failure, failure))
        emit failureChanged();
}

QStringList Tunnel::sshArguments(const QStringList &exit, bool runsShell) const
{
    const bool isSocket = !m_exit.socketPath.isEmpty();
    QStringList arguments = QStringList{runsShell ? sshShellOption : QLatin1String("-N")} + exit;
    if (runsShell) {
        // A terminal would alter the bytes. The host must not get the agent or the display, as with -N.
        for (const char *option : {"RequestTTY=no", "ForwardAgent=no", "ForwardX11=no",
#ifdef Q_OS_UNIX // ssh knows these from 8.7 on, and Windows 10 has 8.1
                                   "SessionType=default", "StdinNull=no"
#endif
             })
            arguments << QLatin1String("-o") + QLatin1String(option);
    }
    if (m_compresses)
        arguments << QStringLiteral("-oCompression=yes");
    // The ConnectTimeout of ssh would run on while a jump host asks. m_limit waits for the answer.
    if (!isSocket) // with any other value, Microsoft's ssh up to 8.1 waits that long before each login
        arguments << QStringLiteral("-oConnectTimeout=0");
    else if (m_conversation)
        arguments << QStringLiteral("-oConnectTimeout=86400");
    else
        arguments << QStringLiteral("-oConnectTimeout=%1").arg((m_timeout + 999) / 1000);
    if (!m_conversation)
        arguments << QStringLiteral("-oBatchMode=yes");
    // Nothing here concerns host keys. A shared or forked connection would outlive the session.
    for (const char *option : {"ControlPath=none", isSocket ? "LogLevel=INFO" : "LogLevel=DEBUG2",
                               "ServerAliveInterval=5", "ServerAliveCountMax=3",
#ifdef Q_OS_UNIX // Microsoft's ssh cannot fork, and up to 8.6 it refuses the option
                               "ForkAfterAuthentication=no",
#endif
                               // Other forwards in the user's configuration may be taken already.
                               "ExitOnForwardFailure=no"})
        arguments << QLatin1String("-o") + QLatin1String(option);
    if (!m_settings.identityFile.isEmpty())
        arguments << QStringLiteral("-i") << m_settings.identityFile;
    if (!m_settings.jumpHosts.isEmpty())
        arguments << QStringLiteral("-J") << m_settings.jumpHosts.join(u',');
    QString host = m_settings.host;
    if (const qsizetype colon = host.lastIndexOf(u':'); colon > host.lastIndexOf(u']')) {
        arguments << QStringLiteral("-p") << host.mid(colon + 1);
        host.truncate(colon);
    }
    return arguments << QStringLiteral("--") << host.remove(u'[').remove(u']');
}

QStringList Tunnel::kubectlArguments() const
{
    return {QStringLiteral("port-forward"),
            QLatin1String("--context=") + m_settings.context,
            QLatin1String("--namespace=") + m_settings.nameSpace,
            QStringLiteral("--address=127.0.0.1"),
            m_settings.target,
            QStringLiteral(":%1").arg(m_endpoint.port())};
}

/// With a socket, ssh does not say when it is ready. It begins to listen after the login.
void Tunnel::lookForSsh()
{
    if (QFile::exists(m_exit.socketPath))
        takeLogin();
}

/// kubectl names the port that it has chosen, and then writes a line for each connection.
void Tunnel::readKubectl()
{
    static const QRegularExpression ready(QStringLiteral(R"(^Forwarding from 127\.0\.0\.1:(\d+) )"));
    while (m_process && m_process->canReadLine()) {
        const auto match = ready.match(QString::fromLatin1(m_process->readLine()));
        if (!match.hasMatch())
            continue;
        m_exit = {.port = match.captured(1).toUShort(),
                  .onlyHost = m_endpoint.host(QUrl::FullyEncoded),
                  .onlyPort = quint16(m_endpoint.port())};
        goUp();
    }
}

void Tunnel::takeComplaint()
{
    using enum TunnelFailure::Cause;
    const TunnelFailure failure = m_process->failure();
    // With "StrictHostKeyChecking no", ssh logs in although the key has changed. It then forwards nothing,
    // and does not end.
    if (failure.cause == ChangedHostKey && m_state == State::Starting && failure.words.startsWith(u'@')) {
        m_look.stop(); // this is only the banner; the fingerprint follows
        disconnect(m_process.get(), &TunnelProcess::ready, this, nullptr);
        m_causeAtLimit = ChangedHostKey;
        return m_limit.start(500);
    }
    // Whoever has taken the port meanwhile must not get the connections.
    if (failure.cause == ChangedHostKey ||
        (m_process->log() && m_process->log()->couldNotListenOn(m_exit.port)))
        return goDown(failure);
    if (m_state != State::Up)
        return;
    if (failure.cause == NoPort || failure.cause == NoTarget || failure.cause == ForwardBroken) {
        goDown(failure); // before 1.23, kubectl goes on although its pod is gone
    } else if (failure.cause == ForwardRefused || failure.cause == FarHostNotFound) {
        m_process->forgetComplaints(); // one refused address is not why the program ends later
        if (!std::exchange(m_failure, failure))
            emit failureChanged();
    }
}

void Tunnel::takeEnd()
{
    TunnelFailure failure = m_process->failure();
    // ssh ends with 255 for its own errors, and otherwise with the status of the remote command.
    if (m_reader && m_state == State::Starting && failure.cause == TunnelFailure::Cause::Ended &&
        m_process->exitStatus() == QProcess::NormalExit && m_process->exitCode() >= 0 &&
        m_process->exitCode() < 255)
        failure.cause = TunnelFailure::Cause::NoShell;
    goDown(failure);
}

/// The script is sent only now, so that a host whose key has changed never gets it.
void Tunnel::takeLogin()
{
    if (m_state != State::Starting)
        return;
    m_look.stop();
    if (m_conversation)
        m_conversation->finishLogin();
    if (!m_reader)
        return goUp();
    m_limit.start();
    m_process->write(m_reader->script());
}

void Tunnel::readFiles()
{
    if (!m_reader)
        return;
    m_reader->addOutput(m_process->readAllStandardOutput());
    if (const std::optional<TunnelFailure> failure = m_reader->failure())
        goDown(*failure);
    else if (m_reader->isComplete())
        goUp();
}

void Tunnel::goUp()
{
    if (m_state != State::Starting)
        return;
    m_limit.stop();
    m_process->forgetComplaints();
    m_gate.open(m_exit);
    m_upFor.start();
    m_failure.reset();
    m_state = State::Up;
    logState(LogCategory::Tunnel, this, {m_state});
    emit stateChanged();
}

void Tunnel::goDown(const TunnelFailure &failure)
{
    if (m_state == State::Up && m_upFor.hasExpired(steadyAfter))
        m_backoff.reset();
    endProgram();
    m_failure = failure;
    m_state = State::Down;
    logState(LogCategory::Tunnel, this,
             {m_state, "with cause", int(failure.cause), "may pass", failure.mayPass()});
    if (failure.mayPass())
        m_restart.start(m_backoff.next());
    emit stateChanged();
}

void Tunnel::endProgram()
{
    m_limit.stop();
    m_look.stop();
    m_gate.shut();
    m_process.reset();
    m_reader.reset();
    m_conversation.reset();
    m_folder.reset();
}

} // namespace etcdscope

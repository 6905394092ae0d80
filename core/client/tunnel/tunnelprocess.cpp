// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnelprocess.h"

#include "core/base/childprocess.h"
#include "core/client/tunnel/askpass.h"
#include "core/client/tunnel/tunnelprogram.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <utility>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace etcdscope {

TunnelProcess::TunnelProcess(TunnelSettings::Kind kind, const QString &askpass, Mode mode)
    : m_kind(kind)
    , m_mode(mode)
{
    prepareQuestions(askpass);
    if (mode != Mode::Plain)
        m_log.emplace();
#ifdef Q_OS_UNIX
    setChildProcessModifier([] { ::setsid(); });
#endif
    dieWithThisProgram(*this);

    connect(this, &QProcess::readyReadStandardError, this, &TunnelProcess::readComplaints);
    connect(this, &QProcess::finished, this,
            [this](int code, ExitStatus status) { emit ended(code == 0 && status == NormalExit); });
    connect(
        this, &QProcess::errorOccurred, this,
        [this](ProcessError error) {
            if (error != FailedToStart)
                return;
            m_isMissing = true;
            emit ended(false);
        },
        Qt::QueuedConnection);
}

#ifdef Q_OS_WIN
void TunnelProcess::prepareQuestions(const QString &askpass)
{
    QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
    // Neither program shall start another from the current folder, as for a ProxyCommand or a login.
    variables.insert(QStringLiteral("NoDefaultCurrentDirectoryInExePath"), QStringLiteral("1"));
    if (m_kind == TunnelSettings::Kind::Ssh) {
        // Microsoft's ssh reads SSH_ASKPASS in the system's code page and takes it for UTF-8, which spoils a
        // path such as C:\Users\Jürgen. So the variable has the bare name, and PATH has the folder.
        const QFileInfo self(QCoreApplication::applicationFilePath());
        variables.insert(QStringLiteral("SSH_ASKPASS"), self.completeBaseName() + QLatin1String(".exe"));
        variables.insert(QStringLiteral("PATH"), QDir::toNativeSeparators(self.path()) + u';' +
                                                     variables.value(QStringLiteral("PATH")));
        setWorkingDirectory(self.path()); // not the current folder, where anything may lie
        // Also without a conversation: otherwise the ssh of a jump host would wait at its hidden console.
        variables.insert(QStringLiteral("SSH_ASKPASS_REQUIRE"), QStringLiteral("force"));
        variables.insert(QLatin1String(askpassVariable),
                         askpass.isEmpty() ? QStringLiteral("none") : askpass);
        variables.remove(QStringLiteral("SSH_ASKPASS_PROMPT"));
        // Before 8.4, ssh does not know SSH_ASKPASS_REQUIRE, and uses SSH_ASKPASS only with a DISPLAY.
        if (variables.value(QStringLiteral("DISPLAY")).isEmpty())
            variables.insert(QStringLiteral("DISPLAY"), QStringLiteral("none"));
    }
    setProcessEnvironment(variables);
}
#else
void TunnelProcess::prepareQuestions(const QString &askpass)
{
    // BatchMode does not reach the ssh that ssh starts for a jump host. That one would ask on the terminal,
    // or in a window at every restart.
    QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
    variables.insert(QStringLiteral("SSH_ASKPASS_REQUIRE"),
                     QLatin1String(askpass.isEmpty() ? "never" : "force"));
    if (!askpass.isEmpty()) {
        variables.insert(QStringLiteral("SSH_ASKPASS"), QCoreApplication::applicationFilePath());
        variables.insert(QLatin1String(askpassVariable), askpass);
        variables.remove(QStringLiteral("SSH_ASKPASS_PROMPT"));
    }
    setProcessEnvironment(variables);
}
#endif

void TunnelProcess::readComplaints()
{
    const bool wasReady = isReady();
    const QByteArray news = m_log ? m_log->parseOutput(readAllStandardError()) : readAllStandardError();
    m_complaints = QByteArray(m_complaints + news).right(8 * 1024);
    if (!news.isEmpty())
        emit complained();
    if (!wasReady && isReady())
        emit ready();
    // ssh runs on until its server closes the channel, which not all do. Its output is still read before
    // ended().
    if (m_mode == Mode::Carrier && m_log->isForwardedOutputDrained())
        kill();
}

bool TunnelProcess::isReady() const
{
    return m_log && (m_mode == Mode::Carrier ? m_log->isForwarding() : m_log->isLoggedIn());
}

TunnelProcess::~TunnelProcess()
{
    if (state() != NotRunning) // it was killed, and this program ends before the news arrives
        waitForFinished(100);
}

TunnelProcess::Pointer TunnelProcess::run(TunnelSettings::Kind kind, const QStringList &arguments,
                                          const QString &askpass, Mode mode, bool hasInput)
{
    Pointer process(new TunnelProcess(kind, askpass, mode));
    if (mode != Mode::Carrier && !hasInput)
        process->setStandardInputFile(nullDevice());
    // Not by its bare name: some systems look for that in the current folder first.
    const QString program = findTunnelProgram(kind);
    if (program.isEmpty())
        emit process->errorOccurred(FailedToStart);
    else
        process->start(program, arguments);
    return process;
}

TunnelFailure TunnelProcess::failure() const
{
    return m_isMissing ? TunnelFailure{.kind = m_kind, .cause = TunnelFailure::Cause::ProgramMissing}
                       : TunnelFailure::of(m_kind, m_complaints);
}

QString TunnelProcess::takeComplaints()
{
    return QString::fromUtf8(std::exchange(m_complaints, {}));
}

void TunnelProcess::End::operator()(TunnelProcess *process) const
{
    for (const char *signal :
         {SIGNAL(ended(bool)), SIGNAL(complained()), SIGNAL(ready()), SIGNAL(readyReadStandardOutput())})
        QObject::disconnect(process, signal, nullptr, nullptr);
    if (process->state() == NotRunning) {
        process->deleteLater();
        return;
    }
    process->setParent(QCoreApplication::instance());
    connect(process, &TunnelProcess::ended, process, &QObject::deleteLater);
#ifdef Q_OS_UNIX
    // The group of ssh holds the jump hosts. That of kubectl may hold a browser, opened for a login.
    if (process->m_kind == TunnelSettings::Kind::Ssh && process->processId() > 0)
        ::kill(-pid_t(process->processId()), SIGKILL);
#endif
#ifdef Q_OS_WIN
    killWithDescendants(*process);
#else
    process->kill();
#endif
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/tunnel/tunnelprocess.h"

#include "core/base/childprocess.h"
#include "core/tunnel/askpass.h"

#include <QCoreApplication>
#include <QStandardPaths>

#include <utility>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace etcdscope {

TunnelProcess::TunnelProcess(TunnelSettings::Kind kind, const QString &askpass)
    : m_kind(kind)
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
    setStandardInputFile(nullDevice());
#ifdef Q_OS_UNIX
    setChildProcessModifier([] { ::setsid(); });
#endif
    dieWithThisProgram(*this);

    connect(this, &QProcess::readyReadStandardError, this, [this] {
        m_complaints = QByteArray(m_complaints + readAllStandardError()).right(8 * 1024);
        emit complained();
    });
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

TunnelProcess::~TunnelProcess()
{
    if (state() != NotRunning) // it was killed, and this program ends before the news arrives
        waitForFinished(100);
}

TunnelProcess::Pointer TunnelProcess::run(TunnelSettings::Kind kind, const QStringList &arguments,
                                          const QString &askpass)
{
    Pointer process(new TunnelProcess(kind, askpass));
    // Not by its bare name: some systems look for that in the current folder first.
    const QString program = QStandardPaths::findExecutable(
        kind == TunnelSettings::Kind::Ssh ? QStringLiteral("ssh") : QStringLiteral("kubectl"));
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
    for (const char *signal : {SIGNAL(ended(bool)), SIGNAL(complained()), SIGNAL(readyReadStandardOutput())})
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
    process->kill();
}

} // namespace etcdscope

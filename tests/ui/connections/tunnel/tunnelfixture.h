// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/childprocess.h"
#include "core/client/tunnel/tunnel.h"
#include "core/playground/loopbackports.h"
#include "tests/integration/sessionfixture.h"

#include <QDir>
#include <QFile>
#include <QStandardPaths>

#include <csignal>

namespace etcdscope {

inline void writeFile(const QString &path, const QString &text)
{
    QFile file(path);
    if (file.open(QIODevice::WriteOnly))
        file.write(text.toUtf8());
}

inline void putFirstOnPath(const QString &folder)
{
    qputenv("PATH", QByteArray(folder.toLocal8Bit() + ':' + qgetenv("PATH")));
}

inline void useFakeKubectl()
{
    putFirstOnPath(QStringLiteral(ETCDSCOPE_KUBECTL_FOLDER));
}

[[nodiscard]] inline TunnelSettings toEtcdPod()
{
    return {.kind = TunnelSettings::Kind::Kubectl,
            .context = QStringLiteral("prod"),
            .nameSpace = QStringLiteral("kube-system"),
            .target = QStringLiteral("pod/etcd-node1")};
}

[[nodiscard]] inline bool isAlive(qint64 process)
{
    return ::kill(pid_t(process), 0) == 0;
}

[[nodiscard]] inline bool seesKey(Session &session, const char *key)
{
    return isLive(session) && session.firstLink()->keys().index().find(key);
}

/// The cause with which the stage Tunnel fails; -1 when it does not.
[[nodiscard]] inline int tunnelCause(const SessionSettings &settings, size_t endpoint = 0)
{
    const auto stage = tested(settings)->results()[endpoint].stage(ConnectionTest::Stage::Tunnel);
    return stage.tunnel && stage.state == ConnectionTest::State::Failed ? int(stage.tunnel->cause) : -1;
}

/// A real sshd on loopback. It has the key "host" in `folder`, and lets in the owner of the key "user".
class SshServer final
{
public:
    [[nodiscard]] static QString program()
    {
        return QStandardPaths::findExecutable(QStringLiteral("sshd"), {QStringLiteral("/usr/sbin")});
    }

    explicit SshServer(const QString &folder, const char *more = "")
        : m_port(freeLoopbackPorts(1).front())
    {
        QDir().mkpath(QStringLiteral("/run/sshd")); // only root needs it
        const QString settings = QStringLiteral("%1/sshd-%2").arg(folder).arg(m_port);
        writeFile(settings, QStringLiteral("ListenAddress 127.0.0.1:%2\nHostKey %1/host\nPidFile none\n"
                                           "AuthorizedKeysFile %1/user.pub\nStrictModes no\n"
                                           "%3\nPasswordAuthentication no\nKbdInteractiveAuthentication no\n")
                                .arg(folder, QString::number(m_port), QLatin1String(more)));
        dieWithThisProgram(m_process);
        m_process.start(program(),
                        {QStringLiteral("-D"), QStringLiteral("-e"), QStringLiteral("-f"), settings});
        if (!QTest::qWaitFor([this] { return log().contains("Server listening"); }, 10'000))
            qWarning("sshd: %s", log().constData());
    }
    ~SshServer()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    [[nodiscard]] QString at(const char *host) const
    {
        return QStringLiteral("%1:%2").arg(QLatin1String(host)).arg(m_port);
    }
    [[nodiscard]] QByteArray log() { return m_log += m_process.readAllStandardError(); }

private:
    quint16 m_port;
    QProcess m_process;
    QByteArray m_log;
};

} // namespace etcdscope

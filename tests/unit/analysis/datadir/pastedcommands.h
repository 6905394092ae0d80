// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdcluster.h"
#include "tests/support/realmember.h"

#include <QFile>
#include <QProcess>
#include <QProcessEnvironment>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

namespace etcdscope::testing {

inline constexpr const char *noShell = "needs a POSIX shell";

/// A shell on the host of a member of an EtcdCluster, into which a test pastes commands.
class MemberShell final
{
    Q_DISABLE_COPY_MOVE(MemberShell)

public:
    explicit MemberShell(const EtcdServer &member)
    {
        m_environment.insert(QStringLiteral("DATA_DIR"), dataDirectoryOf(member));
        m_environment.insert(QStringLiteral("SERVICE"), QStringLiteral("test"));
        m_environment.insert(QStringLiteral("CONFIG_FILE"), m_folder.filePath(QStringLiteral("flags")));
        m_addresses =
            QStringLiteral(
                "--listen-client-urls=%1 --advertise-client-urls=%1 --listen-peer-urls=http://127.0.0.1:%2 "
                "--initial-advertise-peer-urls=http://127.0.0.1:%2")
                .arg(member.url().toString())
                .arg(member.peerPort());
        // These stand for the member's other flags.
        m_environment.insert(QStringLiteral("ETCD_HEARTBEAT_INTERVAL"), QStringLiteral("50"));
        m_environment.insert(QStringLiteral("ETCD_ELECTION_TIMEOUT"), QStringLiteral("500"));
        m_environment.insert(QStringLiteral("ETCD_STRICT_RECONFIG_CHECK"), QStringLiteral("false"));
    }
    ~MemberShell() { interrupt(); }

    /// Waits for the end. With `repeats`, pastes again after a failure, as the advice of some steps says.
    [[nodiscard]] bool run(const QString &commands, bool repeats = false)
    {
        QByteArray output;
        const auto succeeds = [&] {
            QProcess shell;
            launch(shell, commands);
            const bool isDone = shell.waitForFinished(60'000) && shell.exitCode() == 0;
            output = shell.readAll();
            return isDone;
        };
        if (repeats ? QTest::qWaitFor(succeeds, 30'000) : succeeds())
            return true;
        qInfo().noquote() << commands << '\n' << output;
        return false;
    }

    /// For commands that end with a running etcd.
    void start(const QString &commands)
    {
        m_running.setStandardOutputFile(m_folder.filePath(QStringLiteral("log")));
        launch(m_running, commands);
    }

    /// systemctl does nothing in this shell, so a test calls this after a step that starts the service.
    void startService(const QString &name)
    {
        start(QStringLiteral(R"(touch flags; etcd --name=%1 --data-dir="$DATA_DIR" $(cat flags) %2)")
                  .arg(name, m_addresses));
    }

    void interrupt()
    {
        if (QFile log(m_folder.filePath(QStringLiteral("log")));
            QTest::currentTestFailed() && log.open(QIODevice::ReadOnly))
            qInfo().noquote() << log.readAll().right(2'000);
        if (!m_running.waitForStarted() || m_running.processId() <= 0)
            return;
#ifndef Q_OS_WIN
        const auto group = pid_t(m_running.processId());
        ::kill(-group, SIGTERM);
        m_running.waitForFinished(5'000);
        // The shell may end before its etcd, which has a lock on the database until then.
        QProcess::execute(QStringLiteral("flock"), {QStringLiteral("-w"), QStringLiteral("3"),
                                                    m_environment.value(QStringLiteral("DATA_DIR")) +
                                                        QStringLiteral("/member/snap/db"),
                                                    QStringLiteral("true")});
        ::kill(-group, SIGKILL);
#endif
    }

private:
    /// `timeout` makes a process group of its own, and ends it even if the test is killed.
    void launch(QProcess &shell, const QString &commands) const
    {
        shell.setProcessEnvironment(m_environment);
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.setWorkingDirectory(m_folder.path());
        shell.start(QStringLiteral("timeout"),
                    {QStringLiteral("120"), QStringLiteral("sh"), QStringLiteral("-c"),
                     QStringLiteral("systemctl() { :; }\n") + commands});
    }

    QTemporaryDir m_folder;
    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    QString m_addresses;
    QProcess m_running;
};

/// Without this, etcd refuses a change of members for five seconds after each new connection.
[[nodiscard]] inline EtcdOptions impatientMembers()
{
    return {.arguments = {QStringLiteral("--strict-reconfig-check=false")}};
}

/// Reads from this member alone.
[[nodiscard]] inline QByteArray keysOfMember(const EtcdServer &member)
{
    return member.etcdctl({"get", "/", "--prefix", "--consistency=s"}).simplified();
}

inline const QByteArray keysBeforeFalling = "/changed old /gone old /same old";
inline const QByteArray keysAfterFalling = "/changed new /new new /same old";

/// Stops m1, and makes three revisions without it. The others run on, and have them in their databases.
[[nodiscard]] inline bool letFirstMemberFallBehind(EtcdCluster &cluster)
{
    const auto arrives = [&](int member, const QByteArray &keys) {
        // etcd commits its database before it sends a snapshot. Otherwise a kill could lose the last change.
        const QTemporaryDir folder;
        bool isSaved = false;
        if (QTest::qWaitFor([&] { return keysOfMember(cluster.at(member)) == keys; }, 10'000))
            cluster.at(member).etcdctl(
                {"snapshot", "save", QFile::encodeName(folder.filePath(QStringLiteral("db")))}, {}, &isSaved);
        return isSaved;
    };
    for (const char *key : {"/changed", "/gone", "/same"})
        cluster.at(1).etcdctl({"put", key, "old"});
    if (!arrives(0, keysBeforeFalling))
        return false;
    cluster.at(0).stop();
    if (!cluster.at(1).waitUntilReady())
        return false;
    for (const char *command : {"put /new new", "put /changed new", "del /gone"})
        cluster.at(1).etcdctl(QByteArray(command).split(' '));
    return arrives(1, keysAfterFalling) && arrives(2, keysAfterFalling);
}

} // namespace etcdscope::testing

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QProcess>
#include <QStringList>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

#include <memory>
#include <optional>

namespace etcdscope {

class TlsCertificates;

struct EtcdOptions
{
    QStringList arguments = {};            ///< further command line, e.g. "--max-txn-ops=1000"
    const TlsCertificates *tls = nullptr;  ///< serves https with it; borrowed
    bool requireClientCertificate = false; ///< with tls: --client-cert-auth
    QString program = {};                  ///< empty = the etcd on PATH
};

[[nodiscard]] inline EtcdOptions v2Options()
{
    return {.arguments = {QStringLiteral("--enable-v2")}};
}

/// A real etcd of one member for a test: found on PATH, on free loopback ports, its data in a temporary
/// folder that goes with this object, and so does the process (kill -9 of the test included). Ports and data
/// stay the same over restarts. Not thread-safe; blocks, as a fixture may.
class EtcdServer final
{
    Q_DISABLE_COPY_MOVE(EtcdServer)

public:
    [[nodiscard]] static bool isInstalled();
    /// Whether that etcd has a v2 API, which is then switched on by v2Options(): 3.5 is the last.
    [[nodiscard]] static bool hasV2();

    explicit EtcdServer(EtcdOptions options = {});
    ~EtcdServer();

    /// Starts and waits until it serves. On failure the end of etcd's log goes to the test's output.
    [[nodiscard]] bool start();
    void stop(); ///< SIGTERM, or on Windows a commit of the database and kill(); waits for the end
    void kill(); ///< SIGKILL; waits for the end
    /// start() again after stop() or kill().
    [[nodiscard]] bool restart() { return start(); }
    /// Kills the server, and starts it on the same ports without its data.
    [[nodiscard]] bool restartEmpty();
    /// Starts the process again, and does not wait for it.
    [[nodiscard]] bool launch();
    /// For the next start.
    void addArguments(const QStringList &arguments) { m_options.arguments += arguments; }
    /// For the next start, for example of another version.
    void setOptions(const EtcdOptions &options) { m_options = options; }
    void freeze(); ///< SIGSTOP: connections stay open, nobody answers
    void thaw();   ///< SIGCONT
    /// Writes a snapshot of the data into the temporary folder. False when that failed.
    [[nodiscard]] bool saveBackup();
    /// Ends the server, puts the snapshot in the place of its data, as an operator does, and starts it again:
    /// the same cluster id, another history.
    /// `arguments` are further ones for `snapshot restore`.
    [[nodiscard]] bool restoreBackup(const QStringList &arguments = {});
    /// The same with any snapshot file.
    [[nodiscard]] bool restoreFrom(const QString &snapshot) { return replaceData(snapshot, {}) && restart(); }
    /// Compacts all history and restarts at `revision`, as `--bump-revision` would. That flag is too new for
    /// the etcd of Debian 12. Something must have been written before.
    [[nodiscard]] bool leapToRevision(qint64 revision);
    [[nodiscard]] bool isRunning() const;
    /// TCP first, then `etcdctl endpoint health` (a linearizable read: there is a leader).
    [[nodiscard]] bool waitUntilReady(int milliseconds = 30'000);

    [[nodiscard]] QString scheme() const;
    [[nodiscard]] QByteArray endpoint() const; ///< "127.0.0.1:port"
    [[nodiscard]] QUrl url() const;            ///< scheme://127.0.0.1:port
    [[nodiscard]] quint16 port() const { return m_clientPort; }
    [[nodiscard]] quint16 peerPort() const { return m_peerPort; }
    [[nodiscard]] qint64 processId() const { return m_process ? m_process->processId() : 0; }
    [[nodiscard]] const EtcdOptions &options() const { return m_options; }
    [[nodiscard]] QString dataDirectory() const { return m_directory.filePath(QStringLiteral("data")); }
    /// The member's own database file.
    [[nodiscard]] QString databasePath() const
    {
        return m_directory.filePath(QStringLiteral("data/member/snap/db"));
    }

    /// Runs etcdctl (API 3) on this server, with its certificates when there are any. Arguments go out as the
    /// bytes they are (anything but NUL; on Windows only UTF-8). Returns its standard output byte for byte;
    /// on failure empty, `ok` false, and its complaint in the test's output.
    /// Before it reads, it calls waitUntilIdle(), so that it sees a write that a window is about to make.
    QByteArray etcdctl(const QByteArrayList &arguments, const QByteArray &standardInput = {},
                       bool *ok = nullptr) const;

    /// etcd's own log since the first start.
    [[nodiscard]] QByteArray log() const;

private:
    friend class EtcdCluster;

    struct Membership ///< one of several members; a server alone needs none
    {
        QString name;
        QString initialCluster;
    };

    [[nodiscard]] QString backupPath() const { return m_directory.filePath(QStringLiteral("backup")); }
    /// Ends the server, and makes its data anew from a snapshot.
    [[nodiscard]] bool replaceData(const QString &snapshot, const QStringList &arguments);
    [[nodiscard]] QStringList commandLine() const;
    void reportLog() const;
    void waitForEnd();

    EtcdOptions m_options;
    std::optional<Membership> m_membership;
    QTemporaryDir m_directory;
    quint16 m_clientPort = 0;
    quint16 m_peerPort = 0;
    std::unique_ptr<QProcess> m_process;
};

namespace detail {

/// Says so and returns 77, which ctest counts as skipped, when there is no etcd; else 0.
[[nodiscard]] int skipCodeWithoutEtcd();
/// The same for an etcd with the v2 API.
[[nodiscard]] int skipCodeWithoutV2();

} // namespace detail

} // namespace etcdscope

/// For a test function that needs etcd among others that do not.
#define ETCDSCOPE_NEEDS_ETCD()                                                                               \
    do {                                                                                                     \
        if (!etcdscope::EtcdServer::isInstalled())                                                           \
            QSKIP("etcd and etcdctl are not on PATH");                                                       \
    } while (false)

/// As ETCDSCOPE_TEST_MAIN, where every function needs etcd: the whole class then counts as skipped without
/// it.
#define ETCDSCOPE_ETCD_TEST_MAIN(TestClass, Application)                                                     \
    static const etcdscope::RegisteredTest registered##TestClass(__FILE__, [](int argc, char **argv) {       \
        const int code = etcdscope::detail::skipCodeWithoutEtcd();                                           \
        return code ? code : etcdscope::runTestClass<TestClass, Application>(argc, argv);                    \
    });

/// As ETCDSCOPE_TEST_MAIN, where every function needs a server with the v2 API.
#define ETCDSCOPE_V2_TEST_MAIN(TestClass)                                                                    \
    static const etcdscope::RegisteredTest registered##TestClass(__FILE__, [](int argc, char **argv) {       \
        const int code = etcdscope::detail::skipCodeWithoutV2();                                             \
        return code ? code : etcdscope::runTestClass<TestClass, QCoreApplication>(argc, argv);               \
    });

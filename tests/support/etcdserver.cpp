// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"

#include "core/base/childprocess.h"
#include "core/playground/etcdprogram.h"
#include "core/playground/loopbackports.h"
#include "tests/support/idle.h"
#include "tests/support/processsignals.h"
#include "tests/support/tlscertificates.h"

#include <QDeadlineTimer>
#include <QDebug>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QHostAddress>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QStorageInfo>
#include <QTcpSocket>
#include <QThread>
#include <QtEndian>

#include <vector>

#ifndef Q_OS_WIN
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

constexpr int startAttempts = 3; // another program may take the free ports first
constexpr int stopTime = 10'000;
constexpr int toolTime = 60'000;

QString etcdctlPath()
{
    return QStandardPaths::findExecutable(QStringLiteral("etcdctl"));
}

const QString folderPrefix = QStringLiteral("etcdscope-test-");

/// Memory where there is plenty: etcd syncs its log to disk on every write.
QString place()
{
#ifdef Q_OS_WIN
    return qEnvironmentVariable("ETCDSCOPE_SERVER_DATA",
                                QDir::tempPath()); // see tests/packages/windows/units
#else
    const QString memory = QStringLiteral("/dev/shm");
    const QStorageInfo storage(memory);
    const bool plenty = storage.isValid() && storage.isReady() && storage.bytesAvailable() > (2LL << 30);
    return plenty ? memory : QDir::tempPath();
#endif
}

/// A test that crashed leaves its folder behind, 120 MB of memory each.
void removeStaleFolders(const QString &parent)
{
    const QStringList names = QDir(parent).entryList({folderPrefix + QLatin1Char('*')}, QDir::Dirs);
    for (const QString &name : names) {
        const int owner = name.mid(folderPrefix.size()).section(QLatin1Char('-'), 0, 0).toInt();
        if (owner > 0 && !testing::processExists(owner))
            QDir(parent + QLatin1Char('/') + name).removeRecursively();
    }
}

/// The server of another test may have answered on the same port. etcd creates its data only after it has
/// bound its ports, and ends if it cannot.
bool hasBoundItsPorts(QProcess &etcd, const QString &data)
{
    const QDeadlineTimer deadline(stopTime);
    while (!QDir(data).exists(QStringLiteral("member")) && !deadline.hasExpired()) {
        if (etcd.waitForFinished(10) || etcd.state() == QProcess::NotRunning)
            return false;
    }
    return true;
}

QString folderTemplate()
{
    const QString parent = place();
    static const bool cleaned = (removeStaleFolders(parent), true);
    Q_UNUSED(cleaned);
    return QStringLiteral("%1/%2%3-XXXXXX").arg(parent, folderPrefix).arg(QCoreApplication::applicationPid());
}

} // namespace

bool EtcdServer::isInstalled()
{
    return !findEtcd().isEmpty() && !etcdctlPath().isEmpty();
}

bool EtcdServer::hasV2()
{
    if (!isInstalled())
        return false;
    QProcess help;
    help.setProcessChannelMode(QProcess::MergedChannels);
    help.start(findEtcd(), {QStringLiteral("--help")});
    return help.waitForFinished() && help.readAll().contains("--enable-v2");
}

EtcdServer::EtcdServer(EtcdOptions options)
    : m_options(std::move(options))
    , m_directory(folderTemplate())
{
}

EtcdServer::~EtcdServer()
{
    kill();
}

bool EtcdServer::start()
{
    for (int attempt = 0; attempt < startAttempts; ++attempt) {
        if (!m_clientPort) {
            const std::vector<quint16> ports = freeLoopbackPorts(2);
            if (ports.empty())
                return false;
            m_clientPort = ports[0];
            m_peerPort = ports[1];
        }
        if (launch() && waitUntilReady() && hasBoundItsPorts(*m_process, dataDirectory()))
            return true;
#ifdef Q_OS_WIN
        const bool taken = log().contains(": bind: "); // the reason is in the user's language
#else
        const bool taken = log().contains("address already in use");
#endif
        kill();
        if (!taken || m_membership)
            break;
        m_clientPort = 0;
        QFile::remove(m_directory.filePath(QStringLiteral("log")));
    }
    reportLog();
    return false;
}

bool EtcdServer::restartEmpty()
{
    kill();
    return QDir(m_directory.filePath(QStringLiteral("data"))).removeRecursively() && start();
}

bool EtcdServer::launch()
{
    if (!m_directory.isValid() || isRunning())
        return false;
    m_process = std::make_unique<QProcess>();
    m_process->setProcessChannelMode(QProcess::MergedChannels);
    m_process->setStandardOutputFile(m_directory.filePath(QStringLiteral("log")), QIODevice::Append);
    m_process->setStandardInputFile(QProcess::nullDevice());
    m_process->setProcessEnvironment(etcdEnvironment());
    dieWithThisProgram(*m_process);
    m_process->start(m_options.program.isEmpty() ? findEtcd() : m_options.program, commandLine());
    return m_process->waitForStarted();
}

QStringList EtcdServer::commandLine() const
{
    const QString client = url().toString();
    const QString peer = QStringLiteral("http://127.0.0.1:%1").arg(m_peerPort);
    const QString name = m_membership ? m_membership->name : QStringLiteral("test");
    QStringList line = {
        QStringLiteral("--name=") + name,
        QStringLiteral("--data-dir=") + m_directory.filePath(QStringLiteral("data")),
        QStringLiteral("--listen-client-urls=") + client,
        QStringLiteral("--advertise-client-urls=") + client,
        QStringLiteral("--listen-peer-urls=") + peer,
        QStringLiteral("--initial-advertise-peer-urls=") + peer,
        QStringLiteral("--initial-cluster=") +
            (m_membership ? m_membership->initialCluster : name + QLatin1Char('=') + peer),
        QStringLiteral("--heartbeat-interval=50"),
        QStringLiteral("--election-timeout=500"),
        QStringLiteral("--bcrypt-cost=4"),
        QStringLiteral("--logger=zap"),
        QStringLiteral("--log-outputs=stderr"),
    };
    if (const TlsCertificates *tls = m_options.tls) {
        line << QStringLiteral("--cert-file=") + tls->serverFile()
             << QStringLiteral("--key-file=") + tls->serverKeyFile();
        if (m_options.requireClientCertificate)
            line << QStringLiteral("--client-cert-auth")
                 << QStringLiteral("--trusted-ca-file=") + tls->caFile();
    }
    return line + m_options.arguments;
}

void EtcdServer::stop()
{
    if (!isRunning())
        return;
    thaw();
#ifdef Q_OS_WIN
    // etcd has no orderly end there. But it commits its database before it makes a hash of it. If that needs
    // a user, the commit comes with the next batch, every 100 ms by default.
    bool isCommitted = false;
    etcdctl({"--command-timeout=2s", "endpoint", "hashkv"}, {}, &isCommitted);
    if (!isCommitted)
        QThread::msleep(500);
    m_process->kill();
#else
    m_process->terminate();
#endif
    waitForEnd();
}

void EtcdServer::kill()
{
    if (!isRunning())
        return;
    m_process->kill();
    waitForEnd();
}

void EtcdServer::waitForEnd()
{
    if (!m_process->waitForFinished(stopTime)) {
        m_process->kill();
        m_process->waitForFinished(stopTime);
    }
    m_process.reset();
}

void EtcdServer::freeze()
{
    if (isRunning())
        testing::freezeProcess(processId());
}

void EtcdServer::thaw()
{
    if (isRunning())
        testing::thawProcess(processId());
}

bool EtcdServer::saveBackup()
{
    const QString file = backupPath();
    QFile::remove(file);
    bool ok = false;
    etcdctl({"snapshot", "save", file.toUtf8()}, {}, &ok);
    return ok;
}

bool EtcdServer::restoreBackup(const QStringList &arguments)
{
    return replaceData(backupPath(), arguments) && restart();
}

bool EtcdServer::replaceData(const QString &snapshot, const QStringList &arguments)
{
    kill();
    const QString data = m_directory.filePath(QStringLiteral("data"));
    if (!QDir(data).removeRecursively())
        return false;
    // etcdctl has left this to etcdutl since 3.6.
    const QString etcdutl =
        QStandardPaths::findExecutable(QStringLiteral("etcdutl"), {QFileInfo(etcdctlPath()).path()});
    const QString peer = QStringLiteral("http://127.0.0.1:%1").arg(m_peerPort);
    const Membership membership =
        m_membership.value_or(Membership{QStringLiteral("test"), QStringLiteral("test=") + peer});
    QProcess restore;
    restore.start(etcdutl.isEmpty() ? etcdctlPath() : etcdutl,
                  QStringList{QStringLiteral("snapshot"), QStringLiteral("restore"), snapshot,
                              QStringLiteral("--name=") + membership.name,
                              QStringLiteral("--data-dir=") + data,
                              QStringLiteral("--initial-cluster=") + membership.initialCluster,
                              QStringLiteral("--initial-advertise-peer-urls=") + peer} +
                      arguments);
    return restore.waitForFinished(toolTime) && restore.exitCode() == 0;
}

bool EtcdServer::leapToRevision(qint64 revision)
{
    const QJsonObject answer = QJsonDocument::fromJson(etcdctl({"get", "none", "-w", "json"})).object();
    etcdctl({"compact", "--physical", QByteArray::number(answer[u"header"][u"revision"].toInteger())});
    stop();
    QFile file(databasePath());
    if (!file.open(QIODevice::ReadWrite))
        return false;
    // A member starts at the revision of its last compaction, if no key is newer.
    const QByteArray database = file.readAll();
    const auto number = qToBigEndian(revision);
    int patched = 0;
    for (const QByteArrayView name : {"finishedCompactRev", "scheduledCompactRev"}) {
        for (qsizetype at = 0; (at = database.indexOf(name, at)) >= 0; ++patched) {
            at += name.size();
            if (!file.seek(at) || file.write(reinterpret_cast<const char *>(&number), sizeof number) < 0)
                return false;
        }
    }
    file.close();
    return patched > 0 && restart();
}

bool EtcdServer::isRunning() const
{
    return m_process && m_process->state() == QProcess::Running;
}

bool EtcdServer::waitUntilReady(int milliseconds)
{
    QDeadlineTimer deadline(milliseconds);
    while (!deadline.hasExpired()) {
        if (!isRunning() || m_process->waitForFinished(0))
            return false;
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, m_clientPort);
        if (!socket.waitForConnected(1000)) {
            QThread::msleep(10);
            continue;
        }
        socket.abort();
        bool healthy = false;
        etcdctl({"--command-timeout=5s", "endpoint", "health"}, {}, &healthy);
        if (healthy)
            return true;
        QThread::msleep(50);
    }
    return false;
}

QString EtcdServer::scheme() const
{
    return m_options.tls ? QStringLiteral("https") : QStringLiteral("http");
}

QByteArray EtcdServer::endpoint() const
{
    return "127.0.0.1:" + QByteArray::number(m_clientPort);
}

QUrl EtcdServer::url() const
{
    return QUrl(QStringLiteral("%1://127.0.0.1:%2").arg(scheme()).arg(m_clientPort));
}

QByteArray EtcdServer::etcdctl(const QByteArrayList &arguments, const QByteArray &standardInput,
                               bool *ok) const
{
    if (ok)
        *ok = false;
    if (arguments.contains("get") || arguments.contains("list") || arguments.contains("status"))
        waitUntilIdle();
    const QString program = etcdctlPath();
    QByteArrayList line = {QFile::encodeName(program), "--endpoints=" + url().toEncoded()};
    if (const TlsCertificates *tls = m_options.tls) {
        line << "--cacert=" + tls->caFile().toUtf8();
        if (m_options.requireClientCertificate)
            line << "--cert=" + tls->clientFile().toUtf8() << "--key=" + tls->clientKeyFile().toUtf8();
    }
    line += arguments;

    qunsetenv("ETCDCTL_API"); // 3 is the default, and etcdctl 3.6 warns of the variable
    QProcess process;
    QStringList texts;
#ifdef Q_OS_WIN
    for (const QByteArray &argument : line.sliced(1))
        texts += QString::fromUtf8(argument);
#else
    // QProcess would encode its arguments as text; keys are bytes.
    std::vector<char *> argv;
    for (QByteArray &argument : line)
        argv.push_back(argument.data());
    argv.push_back(nullptr);
    process.setChildProcessModifier([&argv] { ::execv(argv[0], argv.data()); });
#endif
    dieWithThisProgram(process);
    process.start(program, texts);
    process.write(standardInput);
    process.closeWriteChannel();
    const bool ended = process.waitForFinished(toolTime);
    const bool success = ended && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0;
    if (ok)
        *ok = success;
    if (success)
        return process.readAllStandardOutput();
    if (!ok)
        qWarning().noquote() << "etcdctl" << arguments.join(' ').toPercentEncoding(" /=-_.").left(200)
                             << "failed:" << (ended ? QString() : process.errorString())
                             << QString::fromUtf8(process.readAllStandardError());
    if (!ended)
        process.kill();
    process.waitForFinished(1000);
    return {};
}

QByteArray EtcdServer::log() const
{
    QFile file(m_directory.filePath(QStringLiteral("log")));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void EtcdServer::reportLog() const
{
    qWarning().noquote() << "etcd did not serve; the end of its log:\n"
                         << QString::fromUtf8(log().right(3000));
}

int detail::skipCodeWithoutEtcd()
{
    if (EtcdServer::isInstalled())
        return 0;
    fputs("SKIP   : etcd and etcdctl are not on PATH\n", stdout);
    return 77;
}

int detail::skipCodeWithoutV2()
{
    int count = 0;
    const QCoreApplication application(count, nullptr); // QProcess wants one
    if (EtcdServer::hasV2())
        return 0;
    fputs("SKIP   : this etcd has no v2 API\n", stdout);
    return 77;
}

} // namespace etcdscope

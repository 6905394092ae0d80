// SPDX-License-Identifier: Apache-2.0
#include "core/playground/playgroundmember.h"

#include "core/base/childprocess.h"
#include "core/playground/etcdprogram.h"

#include <QFile>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

constexpr int disposeTime = 2'000; // milliseconds to wait for a killed process to exit

QUrl loopbackUrl(quint16 port)
{
    return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(port));
}

} // namespace

PlaygroundMember::PlaygroundMember(QString name, const QString &folder, quint16 clientPort, quint16 peerPort,
                                   quint16 relayPort)
    : m_name(std::move(name))
    , m_dataFolder(folder + u'/' + m_name)
    , m_logFile(m_dataFolder + QStringLiteral(".log"))
    , m_endpoint(loopbackUrl(clientPort))
    , m_peerUrl(loopbackUrl(relayPort))
    , m_listenPeerUrl(loopbackUrl(peerPort))
{
    QProcessEnvironment environment = etcdEnvironment();
    // Enable the v2 API by a variable, which etcd 3.6 and later ignore. They would refuse the flag.
    environment.insert(QStringLiteral("ETCD_ENABLE_V2"), QStringLiteral("true"));
    m_process.setProcessEnvironment(environment);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.setStandardOutputFile(m_logFile, QIODevice::Append);
    m_process.setStandardInputFile(QProcess::nullDevice());
    dieWithThisProgram(m_process);
    connect(&m_process, &QProcess::finished, this, &PlaygroundMember::processEnded);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            emit processEnded();
    });
}

PlaygroundMember::~PlaygroundMember()
{
    m_process.disconnect(this);
    if (isRunning()) {
        m_process.kill();
        m_process.waitForFinished(disposeTime);
    }
}

void PlaygroundMember::start(const QString &program, const QString &cluster)
{
    m_wasKilled = false;
    m_process.start(
        program, {
                     QStringLiteral("--name=") + m_name,
                     QStringLiteral("--data-dir=") + m_dataFolder + QLatin1String(m_isAlone ? "-alone" : ""),
                     QStringLiteral("--listen-client-urls=") + m_endpoint.toString(),
                     QStringLiteral("--advertise-client-urls=") + m_endpoint.toString(),
                     QStringLiteral("--listen-peer-urls=") + m_listenPeerUrl.toString(),
                     QStringLiteral("--initial-advertise-peer-urls=") + m_peerUrl.toString(),
                     QStringLiteral("--initial-cluster=") + cluster,
                     // The election timeout is half of the default, for a quick start. Pre-vote keeps a
                     // returning member from causing an election.
                     QStringLiteral("--election-timeout=500"),
                     QStringLiteral("--pre-vote=true"),
                     QStringLiteral("--bcrypt-cost=4"),
                     QStringLiteral("--quota-backend-bytes=%1").arg(quota),
                     // Compact, because sample keys change every second, possibly for days.
                     QStringLiteral("--auto-compaction-mode=revision"),
                     QStringLiteral("--auto-compaction-retention=10000"),
                     QStringLiteral("--logger=zap"),
                     QStringLiteral("--log-outputs=stderr"),
                     QStringLiteral("--log-level=error"),
                 });
}

void PlaygroundMember::kill()
{
    m_wasKilled = true;
    m_process.kill();
}

QString PlaygroundMember::lastOutput() const
{
    if (m_process.error() == QProcess::FailedToStart)
        return m_process.errorString();
    QFile file(m_logFile);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    file.seek(qMax<qint64>(0, file.size() - 1000));
    return QString::fromUtf8(file.readAll().trimmed());
}

} // namespace etcdscope

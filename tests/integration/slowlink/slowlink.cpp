// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/slowlink/slowlink.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QTcpServer>
#include <QTcpSocket>

namespace etcdscope {

namespace {

constexpr const char *thresholdVariable = "ETCDSCOPE_REMOTE_RTT";
constexpr int patience = 30'000; // milliseconds

quint16 unusedPort()
{
    QTcpServer server;
    return server.listen(QHostAddress::LocalHost) ? server.serverPort() : 0;
}

} // namespace

SlowLink::SlowLink(quint16 targetPort, int roundTrip, double megabits)
    : m_threshold(qgetenv(thresholdVariable))
{
    qunsetenv(thresholdVariable);
    const QString script = QFileInfo(QStringLiteral(__FILE__)).dir().filePath(QStringLiteral("slowlink.py"));
    m_process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    for (int attempt = 0; attempt < 5 && m_port == 0; ++attempt) { // another test can take a port meanwhile
        const quint16 port = unusedPort();
        m_controlPort = unusedPort();
        m_process.start(script,
                        {QStringLiteral("--rtt=%1").arg(roundTrip), QStringLiteral("--mbit=%1").arg(megabits),
                         QStringLiteral("--control=%1").arg(m_controlPort),
                         QStringLiteral("%1:%2").arg(port).arg(targetPort)});
        if (m_process.waitForReadyRead(patience) && m_process.readAll().startsWith("ready")) {
            m_port = port;
        } else {
            m_process.kill();
            m_process.waitForFinished();
        }
    }
}

SlowLink::~SlowLink()
{
    m_process.kill();
    m_process.waitForFinished();
    if (!m_threshold.isEmpty())
        qputenv(thresholdVariable, m_threshold);
}

QUrl SlowLink::url() const
{
    return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(m_port));
}

QJsonObject SlowLink::tell(const QByteArray &command) const
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress::LocalHost, m_controlPort);
    socket.write(command + '\n');
    while (!socket.canReadLine()) {
        if (!socket.waitForReadyRead(patience))
            return {};
    }
    return QJsonDocument::fromJson(socket.readLine()).object();
}

} // namespace etcdscope

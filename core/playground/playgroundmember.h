// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QProcess>
#include <QString>
#include <QUrl>

namespace etcdscope {

/// One etcd process of a Playground, which owns it. Destroying the member kills the process and waits for its
/// end, at worst two seconds.
class PlaygroundMember final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlaygroundMember)

public:
    /// The database quota in bytes. It is small, so that the playground can fill it in a few seconds.
    static constexpr qint64 quota = 64 * 1024 * 1024;

    /// The member keeps its data and its log in `folder`, under its name. It listens for its peers at
    /// `peerPort`, but advertises `relayPort` to them.
    PlaygroundMember(QString name, const QString &folder, quint16 clientPort, quint16 peerPort,
                     quint16 relayPort);
    ~PlaygroundMember() override;

    /// `cluster` is etcd's --initial-cluster. A member that has run before goes on with its data.
    void start(const QString &program, const QString &cluster);
    /// If true, the next start() uses a separate data folder, so the member can form a cluster of its own.
    void setFormsOwnCluster(bool isAlone) { m_isAlone = isAlone; }
    [[nodiscard]] bool formsOwnCluster() const { return m_isAlone; }
    /// Ends the process as a crash would. processEnded() follows.
    void kill();

    [[nodiscard]] const QString &name() const { return m_name; }
    [[nodiscard]] const QString &dataFolder() const { return m_dataFolder; }
    [[nodiscard]] const QUrl &endpoint() const { return m_endpoint; }
    [[nodiscard]] const QUrl &peerUrl() const { return m_peerUrl; } ///< as advertised, with the relay's port
    [[nodiscard]] bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    [[nodiscard]] bool wasKilled() const { return m_wasKilled; }
    [[nodiscard]] qint64 processId() const { return m_process.processId(); } ///< 0 when it is not running
    /// The end of etcd's output, or why the program could not be started.
    [[nodiscard]] QString lastOutput() const;

signals:
    /// The process has ended, or could not be started. A slot must not delete the member.
    void processEnded();

private:
    const QString m_name;
    const QString m_dataFolder;
    const QString m_logFile;
    const QUrl m_endpoint;
    const QUrl m_peerUrl;
    const QUrl m_listenPeerUrl;
    QProcess m_process;
    bool m_wasKilled = false;
    bool m_isAlone = false;
};

} // namespace etcdscope

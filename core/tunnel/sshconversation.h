// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/tunnel/sshanswerer.h"
#include "core/tunnel/tunnelfailure.h"

#include <QHash>
#include <QList>
#include <QLocalServer>
#include <QObject>
#include <QPointer>
#include <QSet>

#include <memory>

class QLocalSocket;

namespace etcdscope {

class TunnelProcess;

/// Stands in the place of -N for the ssh that reads files. The questions of both have the same ids.
constexpr QLatin1String sshShellOption("-oRemoteCommand=sh");

/// Carries the questions of one ssh, and of the ssh that it starts for each jump host, to an SshAnswerer.
/// They come through runAsAskpass(): on Linux to a socket in a private folder, and on Windows to a pipe that
/// only this user can open. Only processes that descend from that ssh are served, see argumentsBehind().
class SshConversation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshConversation)

public:
    /// Ends the conversation. No signal comes afterwards. May be used in a slot.
    struct End
    {
        void operator()(SshConversation *conversation) const;
    };
    using Pointer = std::unique_ptr<SshConversation, End>;

    /// Listens in `folder`, which Windows does not need. Null where that is not possible.
    [[nodiscard]] static Pointer open(const QString &folder, std::shared_ptr<SshAnswerer> answerer,
                                      bool mayAskUser);

    [[nodiscard]] QString socketPath() const { return m_server.fullServerName(); }
    void serve(TunnelProcess &ssh);
    /// Keeps the passwords and passphrases of the first login in memory, for serveAgain().
    void keepAnswers() { m_keepsAnswers = true; }
    /// Serves a further ssh that goes the same way as the first. It gets each kept answer once. The answerer
    /// is not asked: any other question is a failure.
    void serveAgain(TunnelProcess &ssh);
    /// Tells the answerer that ssh has logged in.
    void finishLogin();

signals:
    /// A question is open, so time limits should wait.
    void paused();
    void resumed();
    /// ssh gets no answer and must be killed. It would take a missing answer for an empty password.
    void failed(etcdscope::TunnelFailure::Cause cause);

private:
    struct LaterLogin
    {
        QPointer<TunnelProcess> ssh;
        QSet<QString> answered = {}; ///< ids
    };

    SshConversation(QString folder, std::shared_ptr<SshAnswerer> answerer, bool mayAskUser);

    void admit(QLocalSocket *caller);
    void take(QLocalSocket *caller, const TunnelProcess &ssh, const QByteArray &request,
              const QStringList &hop);
    void ask(QLocalSocket *caller, SshQuestion question);
    void repeatAnswer(QLocalSocket *caller, const TunnelProcess &ssh, const SshQuestion &question);

    const QString m_folder;
    const std::shared_ptr<SshAnswerer> m_answerer;
    bool m_mayAskUser;
    bool m_isFinished = false;
    QLocalServer m_server;
    QPointer<TunnelProcess> m_ssh;
    QPointer<QLocalSocket> m_waiting; // the caller whose question is open
    QSet<QString> m_answered;         // ids
    Call<QString> m_answer;
    bool m_keepsAnswers = false;
    QHash<QString, QString> m_answersToRepeat; // by id
    QList<LaterLogin> m_laterLogins;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/tunnel/sshanswerer.h"
#include "core/client/tunnel/tunnelfailure.h"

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

/// ssh gets this option instead of -N when it must also read remote files. Saved answers apply to both.
constexpr QLatin1String sshShellOption("-oRemoteCommand=sh");

/// Passes the prompts of one ssh, and of the ssh processes for its jump hosts, to an SshAnswerer. They arrive
/// from runAsAskpass(): on Linux through a socket in a private folder, and on Windows through a per-user
/// pipe. Only descendants of that ssh are served; see argumentsBehind().
class SshConversation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshConversation)

public:
    /// The deleter of Pointer. It ends the conversation, which emits no signal afterwards. Safe in a slot.
    struct End
    {
        void operator()(SshConversation *conversation) const;
    };
    using Pointer = std::unique_ptr<SshConversation, End>;

    /// Listens on a socket in `folder`, or on a named pipe on Windows. Returns null if that is not possible.
    [[nodiscard]] static Pointer open(const QString &folder, std::shared_ptr<SshAnswerer> answerer,
                                      bool mayAskUser);

    [[nodiscard]] QString socketPath() const { return m_server.fullServerName(); }
    void acceptPromptsFrom(TunnelProcess &ssh);
    /// Keeps the passwords and passphrases of the first login in memory, for serveLaterLogin().
    void rememberAnswers() { m_keepsAnswers = true; }
    /// Serves another ssh process for the same route. It gets each remembered answer once. Any other prompt
    /// emits failed(), and the answerer is never asked.
    void serveLaterLogin(TunnelProcess &ssh);
    void finishLogin();

signals:
    /// A prompt is waiting for its answer, so timeouts should pause until waitForAnswerEnded().
    void waitForAnswerStarted();
    void waitForAnswerEnded();
    /// A prompt gets no answer. The receiver must kill ssh, which would otherwise send an empty password.
    void failed(etcdscope::TunnelFailure::Cause cause);

private:
    struct LaterLogin
    {
        QPointer<TunnelProcess> ssh;
        QSet<QString> answered = {}; ///< the ids of the questions already answered
    };

    SshConversation(QString folder, std::shared_ptr<SshAnswerer> answerer, bool mayAskUser);

    void acceptCaller(QLocalSocket *caller);
    void dispatchQuestion(QLocalSocket *caller, const TunnelProcess &ssh, const QByteArray &request,
                          const QStringList &hop);
    void forwardToAnswerer(QLocalSocket *caller, SshQuestion question);
    void repeatAnswer(QLocalSocket *caller, const TunnelProcess &ssh, const SshQuestion &question);

    const QString m_folder;
    const std::shared_ptr<SshAnswerer> m_answerer;
    bool m_mayAskUser;
    bool m_isFinished = false;
    QLocalServer m_server;
    QPointer<TunnelProcess> m_ssh;
    QPointer<QLocalSocket> m_waiting; // the caller whose question is open
    QSet<QString> m_answered;         // the ids of the questions asked so far
    Call<QString> m_answer;
    bool m_keepsAnswers = false;
    QHash<QString, QString> m_answersToRepeat; // by id
    QList<LaterLogin> m_laterLogins;
};

} // namespace etcdscope

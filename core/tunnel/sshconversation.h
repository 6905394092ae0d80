// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/tunnel/sshanswerer.h"
#include "core/tunnel/tunnelfailure.h"

#include <QLocalServer>
#include <QObject>
#include <QPointer>
#include <QSet>

#include <memory>

class QLocalSocket;

namespace etcdscope {

class TunnelProcess;

/// Carries the questions of one ssh, and of the ssh that it starts for each jump host, to an SshAnswerer.
/// They come through runAsAskpass() to a socket in a private folder. The socket serves only processes in the
/// session (setsid) of that ssh, which no other process can join. Works on Linux only.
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

    /// Listens in `folder`. Null where that is not possible.
    [[nodiscard]] static Pointer open(const QString &folder, std::shared_ptr<SshAnswerer> answerer,
                                      bool mayAskUser);

    [[nodiscard]] QString socketPath() const { return m_server.fullServerName(); }
    void serve(TunnelProcess &ssh);
    /// Tells the answerer that ssh has logged in.
    void finishLogin();

signals:
    /// A question is open, so time limits should wait.
    void paused();
    void resumed();
    /// ssh gets no answer and must be killed. It would take a missing answer for an empty password.
    void failed(etcdscope::TunnelFailure::Cause cause);

private:
    SshConversation(QString folder, std::shared_ptr<SshAnswerer> answerer, bool mayAskUser);

    void admit(QLocalSocket *caller);
    void ask(QLocalSocket *caller, const QByteArray &request, const QStringList &hop);

    const QString m_folder;
    const std::shared_ptr<SshAnswerer> m_answerer;
    bool m_mayAskUser;
    bool m_isFinished = false;
    QLocalServer m_server;
    QPointer<TunnelProcess> m_ssh;
    QPointer<QLocalSocket> m_waiting; // the caller whose question is open
    QSet<QString> m_answered;         // ids
    Call<QString> m_answer;
};

} // namespace etcdscope

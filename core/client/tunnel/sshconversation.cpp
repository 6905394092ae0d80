// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/sshconversation.h"

#include "core/base/error.h"
#include "core/base/result.h"
#include "core/client/tunnel/sshanswerer.h"
#include "core/client/tunnel/sshcaller.h"
#include "core/client/tunnel/sshlog.h"
#include "core/client/tunnel/sshquestion.h"
#include "core/client/tunnel/tunnelfailure.h"
#include "core/client/tunnel/tunnelprocess.h"

#include <QByteArray>
#include <QLocalServer>
#include <QLocalSocket>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QStringList>
#include <QUuid>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 maxPromptSize = 65'536; // bytes

/// Reduces ssh's arguments to those that identify the route to the host. Removes what changes between runs:
/// -o options, our socket, and the port forwardings (-D, -W) that Tunnel adds.
QStringList routeArguments(QStringList arguments, const QString &folder)
{
    const bool isOurs = arguments.contains(u"-oControlPath=none");
    if (const qsizetype shell = arguments.indexOf(sshShellOption); shell >= 0)
        arguments[shell] = QStringLiteral("-N");
    arguments.removeIf([&](const QString &word) {
        const bool isExit = word.size() > 2 && (word.startsWith(u"-D") || word.startsWith(u"-W"));
        const bool isOurSocket = !folder.isEmpty() && word.startsWith(folder);
        return word.startsWith(u"-o") || (isOurs && isExit) || isOurSocket;
    });
    return arguments;
}

SshQuestion questionIn(const QByteArray &request, const QStringList &hop)
{
    const QString prompt = QString::fromUtf8(request.mid(1));
    return request.startsWith('n')
               ? SshQuestion{.kind = SshQuestion::Kind::Notice, .text = visibleText(prompt)}
               : SshQuestion::of(prompt, hop);
}

void sendAnswer(QLocalSocket *caller, const QString &answer)
{
    caller->write(answer.section(u'\n', 0, 0).toUtf8() + '\n');
#ifndef Q_OS_WIN // On Windows the caller disconnects, because closing a pipe here would drop unread data.
    caller->disconnectFromServer();
#endif
}

} // namespace

SshConversation::SshConversation(QString folder, std::shared_ptr<SshAnswerer> answerer, bool mayAskUser)
    : m_folder(std::move(folder))
    , m_answerer(std::move(answerer))
    , m_mayAskUser(mayAskUser)
{
    connect(&m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket *const caller = m_server.nextPendingConnection())
            acceptCaller(caller);
    });
}

SshConversation::Pointer SshConversation::open(const QString &folder, std::shared_ptr<SshAnswerer> answerer,
                                               bool mayAskUser)
{
    Pointer conversation(new SshConversation(folder, std::move(answerer), mayAskUser));
#ifdef Q_OS_WIN
    // Use a random name, because another user who created the pipe first would own it.
    const QString name = QLatin1String("etcdscope-ssh-") + QUuid::createUuid().toString(QUuid::Id128);
    conversation->m_server.setSocketOptions(QLocalServer::UserAccessOption);
#else
    const QString name = folder + QLatin1String("/askpass");
#endif
    if (!canTellCallers || !conversation->m_server.listen(name))
        return nullptr;
    return conversation;
}

void SshConversation::acceptPromptsFrom(TunnelProcess &ssh)
{
    m_ssh = &ssh;
}

void SshConversation::serveLaterLogin(TunnelProcess &ssh)
{
    m_laterLogins.removeIf([](const LaterLogin &login) { return !login.ssh; });
    m_laterLogins.append({.ssh = &ssh});
}

void SshConversation::finishLogin()
{
    m_mayAskUser = false;
    m_answer.cancel();
    if (!std::exchange(m_isFinished, true))
        m_answerer->endLoginAttempt(true);
}

void SshConversation::acceptCaller(QLocalSocket *caller)
{
    connect(caller, &QLocalSocket::disconnected, caller, &QObject::deleteLater);
    QPointer<TunnelProcess> ssh = m_ssh;
    std::optional<QStringList> arguments = ssh ? argumentsBehind(*caller, *ssh) : std::nullopt;
    for (const LaterLogin &login : std::as_const(m_laterLogins)) {
        if (!arguments && login.ssh) {
            ssh = login.ssh;
            arguments = argumentsBehind(*caller, *ssh);
        }
    }
    if (!arguments)
        return caller->abort();
    caller->setReadBufferSize(maxPromptSize);
    connect(caller, &QIODevice::readyRead, this,
            [this, caller, ssh, hop = routeArguments(*arguments, m_folder)] {
                if (!caller->peek(maxPromptSize).endsWith('\0')) {
                    if (caller->bytesAvailable() >= maxPromptSize)
                        emit failed(TunnelFailure::Cause::LoginRefused);
                } else if (ssh) {
                    dispatchQuestion(caller, *ssh, caller->readAll().chopped(1), hop);
                }
            });
    connect(caller, &QLocalSocket::disconnected, this, [this, caller] {
        if (caller != m_waiting)
            return;
        m_waiting = nullptr;
        m_answer.cancel();
        emit waitForAnswerEnded();
    });
}

void SshConversation::dispatchQuestion(QLocalSocket *caller, const TunnelProcess &ssh,
                                       const QByteArray &request, const QStringList &hop)
{
    using Kind = SshQuestion::Kind;
    if (!m_ssh)
        return;
    SshQuestion question = questionIn(request, hop);
    // Clear the ID, so the answer is not saved, if the route is unknown or a server could fake this prompt.
    if (const std::optional<SshLog> &log = m_ssh->log();
        log && (hop.isEmpty() || (question.kind == Kind::Passphrase && !log->marksServerPrompts())))
        question.id.clear();
    if (question.kind == Kind::OtherHostKey)
        emit failed(TunnelFailure::Cause::ChangedHostKey);
    else if (question.kind == Kind::KeyUpdate)
        sendAnswer(caller, QStringLiteral("no"));
    else if (&ssh == m_ssh)
        forwardToAnswerer(caller, question);
    else
        repeatAnswer(caller, ssh, question);
}

void SshConversation::repeatAnswer(QLocalSocket *caller, const TunnelProcess &ssh,
                                   const SshQuestion &question)
{
    const auto login =
        std::ranges::find_if(m_laterLogins, [&ssh](const LaterLogin &one) { return one.ssh == &ssh; });
    if (!m_answersToRepeat.contains(question.id)) {
        emit failed(TunnelFailure::Cause::AsksEachTime);
    } else if (login->answered.contains(question.id)) {
        emit failed(TunnelFailure::Cause::LoginRefused);
    } else {
        login->answered.insert(question.id);
        sendAnswer(caller, m_answersToRepeat.value(question.id));
    }
}

void SshConversation::forwardToAnswerer(QLocalSocket *caller, SshQuestion question)
{
    using Kind = SshQuestion::Kind;
    if (question.kind == Kind::Notice && !m_mayAskUser)
        return;
    // Remove ssh's output so far, so that a later failure is explained only by what follows this prompt.
    const QString printed = visibleText(m_ssh->takeComplaints());
    if (question.kind == Kind::OfServer)
        question.preface = printed;
    question.isRepeated = !question.id.isEmpty() && m_answered.contains(question.id);
    m_answered.insert(question.id);
    m_waiting = caller;
    emit waitForAnswerStarted();
    m_answer = m_answerer->answer(question, m_mayAskUser);
    m_answer.then(this, [this, caller, id = question.id](const Result<QString> &answer) {
        if (caller != m_waiting)
            return;
        if (answer && m_keepsAnswers && !id.isEmpty())
            m_answersToRepeat.insert(id, *answer);
        if (answer)
            sendAnswer(caller, *answer);
        else
            emit failed(answer.error().kind == ErrorKind::Unauthenticated ? TunnelFailure::Cause::NeedsAnswer
                                                                          : TunnelFailure::Cause::Cancelled);
    });
}

void SshConversation::End::operator()(SshConversation *conversation) const
{
    conversation->blockSignals(true);
    conversation->m_ssh = nullptr;
    conversation->m_answer.cancel();
    conversation->m_server.close();
    for (QObject *caller : conversation->m_server.children())
        caller->disconnect(conversation);
    if (!std::exchange(conversation->m_isFinished, true))
        conversation->m_answerer->endLoginAttempt(false);
    conversation->deleteLater();
}

} // namespace etcdscope

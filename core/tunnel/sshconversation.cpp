// SPDX-License-Identifier: Apache-2.0
#include "core/tunnel/sshconversation.h"

#include "core/base/error.h"
#include "core/base/result.h"
#include "core/tunnel/sshanswerer.h"
#include "core/tunnel/sshquestion.h"
#include "core/tunnel/tunnelfailure.h"
#include "core/tunnel/tunnelprocess.h"

#include <QByteArray>
#include <QFile>
#include <QLocalServer>
#include <QLocalSocket>
#include <QObject>
#include <QString>
#include <QStringList>

#include <memory>
#include <optional>
#include <utility>

#ifdef Q_OS_LINUX
#include <sys/socket.h>
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

constexpr qint64 maxPromptSize = 65'536; // bytes

#ifdef Q_OS_LINUX
constexpr bool canTellCallers = true;

QByteArray processFile(qint64 process, const char *name)
{
    QFile file(QStringLiteral("/proc/%1/%2").arg(process).arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The arguments of the ssh that has started the caller. Nothing if the caller is not in the session.
std::optional<QStringList> argumentsBehind(const QLocalSocket &caller, qint64 session)
{
    ucred peer{};
    socklen_t size = sizeof peer;
    if (::getsockopt(int(caller.socketDescriptor()), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
        peer.pid <= 0 || ::getsid(peer.pid) != session)
        return std::nullopt;
    const QByteArray status = processFile(peer.pid, "stat"); // "pid (name) state parent …"
    const qint64 parent = status.mid(status.lastIndexOf(')')).split(' ').value(2).toLongLong();
    const QByteArray line = processFile(parent, "cmdline");
    if (line.isEmpty())
        return std::nullopt;
    return QString::fromUtf8(line.constData(), line.size()).split(QChar(0)).mid(1);
}
#else
constexpr bool canTellCallers = false;

std::optional<QStringList> argumentsBehind(const QLocalSocket &, qint64)
{
    return std::nullopt;
}
#endif

} // namespace

SshConversation::SshConversation(QString folder, std::shared_ptr<SshAnswerer> answerer, bool mayAskUser)
    : m_folder(std::move(folder))
    , m_answerer(std::move(answerer))
    , m_mayAskUser(mayAskUser)
{
    connect(&m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket *const caller = m_server.nextPendingConnection())
            admit(caller);
    });
}

SshConversation::Pointer SshConversation::open(const QString &folder, std::shared_ptr<SshAnswerer> answerer,
                                               bool mayAskUser)
{
    Pointer conversation(new SshConversation(folder, std::move(answerer), mayAskUser));
    if (!canTellCallers || !conversation->m_server.listen(folder + QLatin1String("/askpass")))
        return nullptr;
    return conversation;
}

void SshConversation::serve(TunnelProcess &ssh)
{
    m_ssh = &ssh;
}

void SshConversation::finishLogin()
{
    m_mayAskUser = false;
    m_answer.cancel();
    if (!std::exchange(m_isFinished, true))
        m_answerer->finish(true);
}

void SshConversation::admit(QLocalSocket *caller)
{
    connect(caller, &QLocalSocket::disconnected, caller, &QObject::deleteLater);
    std::optional<QStringList> hop = m_ssh ? argumentsBehind(*caller, m_ssh->processId()) : std::nullopt;
    if (!hop)
        return caller->abort();
    // Our own options and the socket of this run say nothing about the way.
    hop->removeIf(
        [this](const QString &word) { return word.startsWith(u"-o") || word.startsWith(m_folder); });
    caller->setReadBufferSize(maxPromptSize);
    connect(caller, &QIODevice::readyRead, this, [this, caller, hop = *hop] {
        if (caller->peek(maxPromptSize).endsWith('\0'))
            ask(caller, caller->readAll().chopped(1), hop);
        else if (caller->bytesAvailable() >= maxPromptSize)
            emit failed(TunnelFailure::Cause::LoginRefused);
    });
    connect(caller, &QLocalSocket::disconnected, this, [this, caller] {
        if (caller != m_waiting)
            return;
        m_waiting = nullptr;
        m_answer.cancel();
        emit resumed();
    });
}

void SshConversation::ask(QLocalSocket *caller, const QByteArray &request, const QStringList &hop)
{
    using Kind = SshQuestion::Kind;
    const auto reply = [caller](const QString &answer) {
        caller->write(answer.section(u'\n', 0, 0).toUtf8() + '\n');
        caller->disconnectFromServer();
    };
    if (!m_ssh)
        return;
    const QString prompt = QString::fromUtf8(request.mid(1));
    SshQuestion question = request.startsWith('n')
                               ? SshQuestion{.kind = Kind::Notice, .text = visibleText(prompt)}
                               : SshQuestion::of(prompt, hop);
    if (question.kind == Kind::OtherHostKey) {
        emit failed(TunnelFailure::Cause::ChangedHostKey);
        return;
    }
    if (question.kind == Kind::KeyUpdate)
        return reply(QStringLiteral("no"));
    if (question.kind == Kind::Notice && !m_mayAskUser)
        return;
    // Only what ssh says after the last question tells why it fails.
    const QString printed = visibleText(m_ssh->takeComplaints());
    if (question.kind == Kind::OfServer)
        question.preface = printed;
    question.isRepeated = !question.id.isEmpty() && m_answered.contains(question.id);
    m_answered.insert(question.id);
    m_waiting = caller;
    emit paused();
    m_answer = m_answerer->answer(question, m_mayAskUser);
    m_answer.then(this, [this, caller, reply](const Result<QString> &answer) {
        if (caller != m_waiting)
            return;
        if (answer)
            reply(*answer);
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
        conversation->m_answerer->finish(false);
    conversation->deleteLater();
}

} // namespace etcdscope

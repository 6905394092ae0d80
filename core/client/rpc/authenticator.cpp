// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/authenticator.h"

#include "core/client/net/token.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// When a token had better be replaced. A JSON web token tells when it ends; etcd's simple ones live as long
/// as they are used, and some minutes after that. A token that ends at once is used for a second all the
/// same: else the login for it would be followed by the next one.
QDateTime renewalOf(const QByteArray &token)
{
    const QDateTime expiry = TokenClaims::of(QString::fromLatin1(token)).expiry;
    const qint64 end = expiry.isValid() ? expiry.toMSecsSinceEpoch() : 0;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    constexpr qint64 shortestUse = 1'000;
    if (end <= now) // it says nothing, or the clocks differ: then the server's refusal tells
        return {};
    return QDateTime::fromMSecsSinceEpoch(std::max(end - (end - now) / 5, now + shortestUse));
}

} // namespace

Authenticator::Authenticator(Ask ask, QObject *parent)
    : QObject(parent)
    , m_ask(std::move(ask))
{
}

Authenticator::~Authenticator()
{
    wipe(m_login);
}

void Authenticator::setLogin(const Login &login)
{
    m_call.cancel();
    wipe(m_login);
    m_login = login;
    m_disabled = false;
    dropToken();
    retry();
    emit settled(); // those who waited for the other login begin again
}

void Authenticator::retry()
{
    m_refused = false;
    m_error.reset();
}

bool Authenticator::isReady() const
{
    if (hasGivenToken())
        return !m_refused;
    if (!hasLogin() || m_disabled)
        return true;
    const bool ends = m_renewAt.isValid() && m_renewAt <= QDateTime::currentDateTimeUtc();
    return !m_credentials.token().isEmpty() && !ends;
}

void Authenticator::renew()
{
    if (m_call.isActive())
        return;
    dropToken();
    m_call = m_ask(m_login);
    m_call.then(this, [this](const Result<Token> &answer) { answered(answer); });
}

void Authenticator::answered(const Result<Token> &answer)
{
    m_error.reset();
    if (answer && answer->text.isEmpty()) {
        // With no error set, all calls that wait would ask for another one at once, without end.
        m_error = Error{.kind = ErrorKind::Protocol,
                        .fate = RequestFate::Answered,
                        .detail = QStringLiteral("the server accepted the login and gave no token")};
    } else if (answer) {
        m_credentials.setToken(answer->text);
        m_renewAt = renewalOf(m_credentials.token());
        m_cluster = answer->clusterId;
    } else if (answer.error().kind == ErrorKind::Unsupported) {
        m_disabled = true;
    } else {
        m_error = answer.error();
        // An auth store that changed meanwhile says so in the words of this kind, and is asked again.
        m_refused = m_error->kind == ErrorKind::Unauthenticated &&
                    !m_error->serverMessage.contains(QLatin1String("revision of auth store is old"));
    }
    const QPointer<Authenticator> alive(this);
    if (m_refused)
        emit refused(*m_error);
    if (alive)
        emit settled();
}

bool Authenticator::mends(const Error &error, const QByteArray &token)
{
    if (!hasLogin() || error.kind != ErrorKind::Unauthenticated)
        return false;
    if (hasGivenToken())
        return mendsGivenToken(error, token);
    m_disabled = false;
    if (token == m_credentials.token())
        dropToken();
    return !m_refused;
}

bool Authenticator::mendsGivenToken(const Error &error, const QByteArray &token)
{
    // A JSON web token names the revision of the auth store, and is void after any change of users or roles.
    // A simple token names none: the store has only changed during the call.
    const bool isPassing = !TokenClaims::of(m_login.token).isJwt &&
                           error.serverMessage.contains(QLatin1String("revision of auth store is old"));
    if (isPassing || token != m_credentials.token())
        return !m_refused;
    if (std::exchange(m_refused, true))
        return false;
    m_error = error;
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (m_refused)
                emit refused(Error(*m_error));
        },
        Qt::QueuedConnection);
    return false;
}

void Authenticator::suspect(const QByteArray &token)
{
    if (!token.isEmpty() && token == m_credentials.token())
        dropToken();
}

void Authenticator::noteCluster(quint64 id)
{
    if (id == 0 || m_cluster == 0 || id == m_cluster)
        return;
    m_cluster = 0;
    dropToken();
}

void Authenticator::dropToken()
{
    m_credentials.setToken(m_login.token.toLatin1()); // empty unless the user gave one
    m_renewAt = {};
}

} // namespace etcdscope

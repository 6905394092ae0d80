// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/login.h"
#include "core/client/rpc/credentials.h"

#include <QDateTime>
#include <QObject>

#include <functional>
#include <optional>

namespace etcdscope {

/// Keeps a valid token for a login. It asks for a token when one is first needed, and for a new one when the
/// old one has expired or soon will. However many calls wait, only one Authenticate request is under way. A
/// refusal is final until setLogin() or retry(): a wrong password is sent only once.
/// A token that the user has given is sent as it is, and is never renewed.
class Authenticator final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Authenticator)

public:
    struct Token
    {
        QByteArray text;
        quint64 clusterId = 0;
    };
    /// Sends the Authenticate request, without a token.
    using Ask = std::function<Call<Token>(const Login &login)>;

    explicit Authenticator(Ask ask, QObject *parent = nullptr);
    ~Authenticator() override;

    void setLogin(const Login &login);
    [[nodiscard]] const Login &login() const { return m_login; }
    [[nodiscard]] bool hasLogin() const { return m_login.isSet(); }
    [[nodiscard]] bool hasGivenToken() const { return !m_login.token.isEmpty(); }
    /// Forgets a refusal, so that the same login is tried again.
    void retry();

    /// What calls are authenticated with. The reference is valid as long as the Authenticator lives.
    [[nodiscard]] const Credentials &credentials() const { return m_credentials; }
    /// Whether a call may be sent now: there is a valid token, or none is needed.
    [[nodiscard]] bool isReady() const;
    /// Why calls cannot be sent: the server's refusal, or the error of the last attempt to get a token.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    [[nodiscard]] bool isRefused() const { return m_refused; }
    /// There is a login, but authentication is off in the cluster.
    [[nodiscard]] bool isDisabled() const { return m_disabled; }

    /// Asks for a new token. Ends with settled(). Precondition: !isReady() and !isRefused().
    void renew();

    /// Whether another token may help after a call with `token` failed with `error`. If so, isReady() says
    /// whether there is another token already.
    [[nodiscard]] bool mends(const Error &error, const QByteArray &token);
    /// Call this when a call with `token` timed out. The token is not used again, because a server that does
    /// not know a token yet lets its callers wait.
    void suspect(const QByteArray &token);
    /// Drops the token when the cluster's id has changed, so that no other cluster sees it.
    void noteCluster(quint64 id);

signals:
    /// renew() has ended, or the login has changed: check isReady() and error().
    void settled();
    /// The server does not accept the login. Emitted once for each login or retry().
    void refused(const etcdscope::Error &error);

private:
    void answered(const Result<Token> &answer);
    [[nodiscard]] bool mendsGivenToken(const Error &error, const QByteArray &token);
    void dropToken();

    Ask m_ask;
    Login m_login;
    Credentials m_credentials;
    Call<Token> m_call;
    std::optional<Error> m_error;
    QDateTime m_renewAt; // invalid when the token does not say when it expires
    quint64 m_cluster = 0;
    bool m_disabled = false; // authentication is off in the cluster
    bool m_refused = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/firstanswer.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/rpc/authenticator.h"
#include "core/client/rpc/channel.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QPointer>
#include <QSet>

#include <functional>
#include <map>
#include <memory>

namespace etcdscope {

class NetworkAccess;

/// A channel to a cluster instead of a single server. Calls go to the endpoint in use, with a token if there
/// is a login. Callers need not know the endpoint or the token.
///
/// Failover: an endpoint that is unreachable, silent or without a leader is replaced. The other endpoints are
/// asked for their status in turn, see askInTurn(). Calls wait until one answers, and then go there.
///
/// Repeated calls: a call that was certainly not sent goes to further endpoints, until each was tried. A read
/// that may have been sent is repeated once, a write never: its caller must find out what happened. All
/// attempts together keep to the deadline of the call. A stream is restarted only before its sink got any
/// bytes; after that it ends, and its owner resumes it.
///
/// Tokens: a call that was refused because of its token is repeated with a new one, at most twice. An
/// endpoint that refuses new tokens too is abandoned, unless it is the only one.
///
/// A member that has split off does not know the cluster's tokens, and lets calls with them wait. So after
/// such a failure, at() signs in at that endpoint, which lets the monitor see what it has become.
class ClusterChannel final : public Channel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterChannel)

public:
    /// Makes a channel to one endpoint. `credentials` are borrowed and outlive that channel.
    using Connect =
        std::function<std::shared_ptr<Channel>(const QUrl &endpoint, const Credentials *credentials)>;

    /// Connects by the transport of `probed`, which comes from openChannel(). `network` is borrowed.
    [[nodiscard]] static Connect connectLike(const Channel &probed, NetworkAccess &network);

    /// Precondition: `endpoints` is not empty.
    ClusterChannel(EndpointSet endpoints, Connect connect, QObject *parent = nullptr);
    ~ClusterChannel() override;

    [[nodiscard]] static Call<Authenticator::Token> authenticate(Channel &channel, const Login &login);
    [[nodiscard]] Authenticator &authenticator() { return m_authenticator; }
    [[nodiscard]] QUrl endpoint() const { return m_endpoints.current(); }
    [[nodiscard]] const EndpointSet &endpoints() const { return m_endpoints; }
    /// Adds an endpoint for failover. Returns false when it is known already.
    bool addEndpoint(const QUrl &endpoint) { return m_endpoints.add(endpoint); }
    /// Sets the deadline, in milliseconds, of calls whose options leave it at the default.
    void setCallTimeout(int milliseconds) { m_callTimeout = milliseconds; }

    /// From now on, an endpoint of another cluster counts as failed. `identity` is borrowed.
    void setIdentity(ClusterIdentity *identity) { m_identity = identity; }

    /// Reports that `endpoint` does not work. If it was in use, another endpoint is used from now on.
    void fail(const QUrl &endpoint);

    /// Uses endpoints again that were abandoned because they refused every token.
    void forgive();

    [[nodiscard]] std::unique_ptr<ServerStream> open(const Method &method,
                                                     const google::protobuf::Message &request,
                                                     MessageSink &sink, const CallOptions &options) override;
    [[nodiscard]] Channel *member(const QUrl &endpoint) override;
    [[nodiscard]] Channel &at(const QUrl &address) override;
    void trust(const QUrl &address) override { m_trusted.insert(address); }
    void noteRefusal(const QUrl &address, const Error &error) override;
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const override;
    [[nodiscard]] bool hasToken() const override { return !m_authenticator.credentials().token().isEmpty(); }
    [[nodiscard]] int pageLimit() const override;
    [[nodiscard]] LinkSpeed linkSpeed() const override;
    [[nodiscard]] bool isIncremental() const override;

signals:
    void endpointChanged();

    /// The endpoint was abandoned: it accepts no token, not even a token of its own. It is not used again
    /// before forgive().
    void refusingEndpointLeft(const QUrl &endpoint, const etcdscope::Error &error);

    /// choose() has ended. If no endpoint answered, `error` is that of the first one asked.
    void chosen(const std::optional<etcdscope::Error> &error);

private:
    friend class ClusterStream;

    struct OwnLogin
    {
        Credentials credentials;
        std::shared_ptr<Channel> channel;
        Call<Authenticator::Token> call;
        QDeadlineTimer pause;
    };

    void signInAt(const QUrl &endpoint);
    [[nodiscard]] Channel &channelTo(const QUrl &endpoint) const;
    void succeeded(const QUrl &endpoint) { m_endpoints.markWorking(endpoint); }
    /// Whether the endpoint in use still has to be checked, and there are others.
    [[nodiscard]] bool isInDoubt() const { return m_isInDoubt && m_endpoints.size() > 1; }
    /// Looks for an endpoint that answers. Ends with chosen().
    void choose();
    [[nodiscard]] Call<bool> isServing(const QUrl &endpoint) const;
    /// Abandons an endpoint that refuses every token. Returns false when there is no other endpoint.
    [[nodiscard]] bool leaveRefusing(const QUrl &endpoint, const Error &error);

    EndpointSet m_endpoints;
    Connect m_connect;
    QPointer<ClusterIdentity> m_identity;
    Authenticator m_authenticator;
    mutable QHash<QUrl, std::shared_ptr<Channel>> m_channels;
    QHash<QUrl, std::shared_ptr<Channel>> m_strangers; // without credentials
    std::map<QUrl, OwnLogin> m_ownLogins;
    QSet<QUrl> m_trusted;
    QDeadlineTimer m_tokenPause; // a member that refuses every token must not cause a login each second
    Call<FirstAnswer<bool>> m_choice;
    QList<QUrl> m_refusing; // abandoned, so no longer in m_endpoints
    int m_callTimeout = 10'000;
    bool m_isInDoubt = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/clusterchannel.h"

#include "core/client/rpc/clusterstream.h"
#include "core/client/rpc/gatewaychannel.h"
#include "core/client/rpc/grpcchannel.h"
#include "core/client/rpc/methods.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace etcdscope {

ClusterChannel::ClusterChannel(EndpointSet endpoints, Connect connect, QObject *parent)
    : Channel(parent)
    , m_endpoints(std::move(endpoints))
    , m_connect(std::move(connect))
    , m_authenticator([this](const Login &login) { return authenticate(*this, login); })
{
}

ClusterChannel::~ClusterChannel() = default;

ClusterChannel::Connect ClusterChannel::connectLike(const Channel &probed, NetworkAccess &network)
{
    const auto *const gateway = qobject_cast<const GatewayChannel *>(&probed);
    const auto prefix = gateway ? std::optional(gateway->prefix()) : std::nullopt;
    return [&network, prefix](const QUrl &url, const Credentials *credentials) {
        std::shared_ptr<EndpointChannel> channel;
        if (prefix)
            channel = std::make_shared<GatewayChannel>(network, url, *prefix);
        else
            channel = std::make_shared<GrpcChannel>(network, url);
        channel->setCredentials(credentials);
        return channel;
    };
}

Call<Authenticator::Token> ClusterChannel::authenticate(Channel &channel, const Login &login)
{
    etcdserverpb::AuthenticateRequest request;
    request.set_name(login.user.toStdString());
    request.set_password(login.password.toStdString());
    auto answer = channel.call<etcdserverpb::AuthenticateResponse>(methods::authenticate, request);
    std::fill(request.mutable_password()->begin(), request.mutable_password()->end(), '\0');
    return std::move(answer).transform(
        [](Result<etcdserverpb::AuthenticateResponse> response) -> Result<Authenticator::Token> {
            if (!response)
                return response.error();
            return Authenticator::Token{QByteArray::fromStdString(response->token()),
                                        response->header().cluster_id()};
        });
}

void ClusterChannel::fail(const QUrl &endpoint)
{
    m_endpoints.markFailed(endpoint);
    if (endpoint != m_endpoints.current() || m_endpoints.size() < 2)
        return;
    (void)m_endpoints.next();
    m_isInDoubt = true;
    emit endpointChanged();
}

void ClusterChannel::choose()
{
    if (m_choice.isActive())
        return;
    const QList<QUrl> urls = m_endpoints.inTurn();
    m_choice = askInTurn<bool>(size_t(urls.size()),
                               [this, urls](size_t index) { return isServing(urls[qsizetype(index)]); });
    m_choice.then(this, [this, urls](const Result<FirstAnswer<bool>> &first) {
        if (!first) {
            emit chosen(first.error());
            return;
        }
        m_isInDoubt = false;
        const QUrl before = m_endpoints.current();
        m_endpoints.use(urls[qsizetype(first->index)]);
        const QPointer<ClusterChannel> alive(this);
        if (m_endpoints.current() != before)
            emit endpointChanged();
        if (alive)
            emit chosen(std::nullopt);
    });
}

Call<bool> ClusterChannel::isServing(const QUrl &endpoint) const
{
    CallOptions options;
    options.deadline = m_callTimeout;
    return channelTo(endpoint)
        .call<etcdserverpb::StatusResponse>(methods::status, etcdserverpb::StatusRequest(), options)
        .transform([identity = m_identity,
                    endpoint](const Result<etcdserverpb::StatusResponse> &status) -> Result<bool> {
            // A refusal is an answer too.
            if (!status && (status.error().grpcCode < 0 || status.error().kind == ErrorKind::Unavailable)) {
                if (identity)
                    identity->recordFailure(endpoint, status.error());
                return status.error();
            }
            if (identity && !identity->verify(endpoint, status ? status->header().cluster_id() : 0))
                return ClusterIdentity::mismatch(RequestFate::NotSent);
            return true;
        });
}

bool ClusterChannel::leaveRefusing(const QUrl &endpoint, const Error &error)
{
    if (m_refusing.contains(endpoint))
        return true;
    if (m_endpoints.size() < 2)
        return false;
    const bool wasInUse = endpoint == m_endpoints.current();
    m_endpoints.remove(endpoint);
    m_refusing.append(endpoint);
    const QPointer<ClusterChannel> alive(this);
    if (wasInUse) {
        m_isInDoubt = true;
        emit endpointChanged();
    }
    if (alive)
        emit refusingEndpointLeft(endpoint, error);
    return true;
}

void ClusterChannel::forgive()
{
    for (auto &[address, own] : m_ownLogins) { // the login may change
        own.call.cancel();
        own.credentials.setToken({});
        own.pause = {};
    }
    const QList<QUrl> refusing = std::exchange(m_refusing, {});
    for (const QUrl &endpoint : refusing)
        m_endpoints.add(endpoint);
}

std::unique_ptr<ServerStream> ClusterChannel::open(const Method &method,
                                                   const google::protobuf::Message &request,
                                                   MessageSink &sink, const CallOptions &options)
{
    CallOptions own = options;
    if (own.deadline == CallOptions().deadline)
        own.deadline = m_callTimeout;
    if (!own.member.isEmpty() && !m_trusted.contains(own.member) && !member(own.member))
        return at(own.member).open(method, request, sink, own);
    return std::make_unique<ClusterStream>(*this, method, request, sink, own);
}

int ClusterChannel::pageLimit() const
{
    return channelTo(endpoint()).pageLimit();
}

LinkSpeed ClusterChannel::linkSpeed() const
{
    return channelTo(endpoint()).linkSpeed();
}

bool ClusterChannel::isIncremental() const
{
    return channelTo(endpoint()).isIncremental();
}

Channel *ClusterChannel::member(const QUrl &endpoint)
{
    return m_endpoints.urls().contains(endpoint) ? &channelTo(endpoint) : nullptr;
}

Channel &ClusterChannel::channelTo(const QUrl &endpoint) const
{
    std::shared_ptr<Channel> &channel = m_channels[endpoint];
    if (!channel)
        channel = m_connect(endpoint, &m_authenticator.credentials());
    return *channel;
}

std::shared_ptr<CallPermit> ClusterChannel::permit() const
{
    return channelTo(endpoint()).permit();
}

Channel &ClusterChannel::at(const QUrl &address)
{
    const auto own = m_ownLogins.find(address);
    if (own != m_ownLogins.end() && !own->second.credentials.token().isEmpty() && address != endpoint())
        return *own->second.channel;
    if (m_trusted.contains(address) || member(address))
        return channelTo(address);
    std::shared_ptr<Channel> &channel = m_strangers[address];
    if (!channel)
        channel = m_connect(address, nullptr);
    return *channel;
}

void ClusterChannel::noteRefusal(const QUrl &address, const Error &error)
{
    const QByteArray token = m_authenticator.credentials().token();
    const bool hadToken = !token.isEmpty() && (m_trusted.contains(address) || member(address));
    if (!hadToken || m_authenticator.hasGivenToken())
        return;
    const bool isNewTokenRefused = error.kind == ErrorKind::Unauthenticated && !m_tokenPause.hasExpired();
    if ((error.kind == ErrorKind::Timeout || isNewTokenRefused) && address != endpoint() && member(address))
        return signInAt(address);
    if (!m_tokenPause.hasExpired() || !m_authenticator.mends(error, token))
        return;
    m_tokenPause.setRemainingTime(30'000);
    m_authenticator.renew();
}

void ClusterChannel::signInAt(const QUrl &endpoint)
{
    OwnLogin &own = m_ownLogins[endpoint];
    if (own.call.isActive() || !own.pause.hasExpired())
        return;
    own.pause.setRemainingTime(30'000);
    own.credentials.setToken({});
    if (!own.channel)
        own.channel = m_connect(endpoint, &own.credentials);
    own.call = authenticate(*own.channel, m_authenticator.login());
    own.call.then(this, [&own](const Result<Authenticator::Token> &token) {
        if (token)
            own.credentials.setToken(token->text);
        else if (token.error().kind == ErrorKind::Unauthenticated)
            own.pause = QDeadlineTimer::Forever; // a wrong password is sent only once
    });
}

} // namespace etcdscope

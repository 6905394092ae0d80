// SPDX-License-Identifier: Apache-2.0
#include "core/rpc/gatewaychannel.h"

#include "core/net/callpolicy.h"
#include "core/net/networkaccess.h"
#include "core/rpc/credentials.h"
#include "core/rpc/failedstream.h"
#include "core/rpc/gatewayjson.h"
#include "core/rpc/gatewaystream.h"
#include "core/rpc/requests.h"

#include <QNetworkRequest>

namespace etcdscope {

GatewayChannel::GatewayChannel(NetworkAccess &network, const QUrl &endpoint, const QByteArray &prefix,
                               QObject *parent)
    : Channel(parent)
    , m_network(network)
    , m_endpoint(endpoint)
    , m_prefix(prefix)
{
}

GatewayChannel::~GatewayChannel() = default;

void GatewayChannel::setCredentials(const Credentials *credentials)
{
    m_credentials = credentials;
}

std::unique_ptr<ServerStream> GatewayChannel::open(const Method &method,
                                                   const google::protobuf::Message &request,
                                                   MessageSink &sink, const CallOptions &options)
{
    if (!method.gatewayPath) {
        return std::make_unique<FailedStream>(
            Error{.kind = ErrorKind::Unsupported,
                  .detail = QStringLiteral("the JSON gateway has no %1").arg(QLatin1String(method.name))});
    }
    const std::optional<QByteArray> body = gatewayJson(request);
    if (!body)
        return std::make_unique<FailedStream>(
            Error::local(QStringLiteral("the request has no JSON form: a text in it is not UTF-8")));
    return std::make_unique<GatewayStream>(m_network, networkRequest(method, options), *body, method, sink,
                                           options.maxMessageSize);
}

LinkSpeed GatewayChannel::linkSpeed() const
{
    return m_network.linkSpeed(m_endpoint);
}

int GatewayChannel::pageLimit() const
{
    return 2'000;
}

QNetworkRequest GatewayChannel::networkRequest(const Method &method, const CallOptions &options) const
{
    QUrl url = m_endpoint;
    url.setPath(QString::fromUtf8(m_prefix) + QLatin1String(method.gatewayPath), QUrl::StrictMode);
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    request.setRawHeader("user-agent", userAgent());
    if (tellsDeadline(method, options, linkSpeed()))
        request.setRawHeader("grpc-timeout", grpcTimeout(options.deadline));
    if (m_credentials && !m_credentials->token().isEmpty())
        request.setRawHeader("authorization", m_credentials->token());
    for (const auto &[name, value] : options.metadata)
        request.setRawHeader("grpc-metadata-" + name, value);
    callInfo(method, options).attachTo(request);
    return request;
}

std::shared_ptr<CallPermit> GatewayChannel::permit() const
{
    return m_network.permit();
}

} // namespace etcdscope

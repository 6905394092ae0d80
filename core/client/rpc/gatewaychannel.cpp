// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/gatewaychannel.h"

#include "core/client/rpc/failedstream.h"
#include "core/client/rpc/gatewayjson.h"
#include "core/client/rpc/gatewaystream.h"

#include <QNetworkRequest>

namespace etcdscope {

GatewayChannel::GatewayChannel(NetworkAccess &network, const QUrl &endpoint, const QByteArray &prefix)
    : EndpointChannel(network, endpoint,
                      {.contentType = "application/json",
                       .tokenHeader = "authorization",
                       .metadataPrefix = "grpc-metadata-"})
    , m_prefix(prefix)
{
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
    QNetworkRequest post = networkRequest(m_prefix + method.gatewayPath, method, options);
    // Without this header, etcd can take the call for one by the user of the server's own certificate.
    post.setRawHeader("Accept", "application/json");
    return std::make_unique<GatewayStream>(network(), post, *body, method, sink, options.maxMessageSize);
}

} // namespace etcdscope

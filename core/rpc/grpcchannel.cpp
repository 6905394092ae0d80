// SPDX-License-Identifier: Apache-2.0
#include "core/rpc/grpcchannel.h"

#include "core/net/callpolicy.h"
#include "core/net/networkaccess.h"
#include "core/rpc/credentials.h"
#include "core/rpc/grpcframes.h"
#include "core/rpc/grpcstream.h"
#include "core/rpc/methods.h"
#include "core/rpc/requests.h"

#include <QNetworkRequest>

namespace etcdscope {

GrpcChannel::GrpcChannel(NetworkAccess &network, const QUrl &endpoint, QObject *parent)
    : Channel(parent)
    , m_network(network)
    , m_endpoint(endpoint)
    , m_gzip(std::make_shared<GzipSupport>(GzipSupport::Unknown))
{
}

GrpcChannel::~GrpcChannel() = default;

void GrpcChannel::setCredentials(const Credentials *credentials)
{
    m_credentials = credentials;
}

std::unique_ptr<ServerStream> GrpcChannel::open(const Method &method,
                                                const google::protobuf::Message &request, MessageSink &sink,
                                                const CallOptions &options)
{
    return std::make_unique<GrpcStream>(m_network, networkRequest(method, options), grpcFrame(request),
                                        method, sink, options.maxMessageSize,
                                        compresses(method, options) ? m_gzip : nullptr);
}

bool GrpcChannel::compresses(const Method &method, const CallOptions &options) const
{
    if (*m_gzip == GzipSupport::No || !m_network.allowsCompression() || !linkSpeed().isSlow())
        return false;
    const bool carriesKeys = &method == &methods::range || &method == &methods::txn;
    return options.isBulk || (carriesKeys && *m_gzip == GzipSupport::Yes);
}

LinkSpeed GrpcChannel::linkSpeed() const
{
    return m_network.linkSpeed(m_endpoint);
}

int GrpcChannel::pageLimit() const
{
    return 100'000;
}

QNetworkRequest GrpcChannel::networkRequest(const Method &method, const CallOptions &options) const
{
    QUrl url = m_endpoint;
    url.setPath(QLatin1Char('/') + QLatin1String(method.name));
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/grpc"));
    request.setRawHeader("te", "trailers");
    request.setRawHeader("user-agent", userAgent());
    if (tellsDeadline(method, options, linkSpeed()))
        request.setRawHeader("grpc-timeout", grpcTimeout(options.deadline));
    if (m_credentials && !m_credentials->token().isEmpty())
        request.setRawHeader("token", m_credentials->token());
    for (const auto &[name, value] : options.metadata)
        request.setRawHeader(name, value);
    callInfo(method, options).attachTo(request);
    return request;
}

std::shared_ptr<CallPermit> GrpcChannel::permit() const
{
    return m_network.permit();
}

} // namespace etcdscope

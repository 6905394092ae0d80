// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/grpcchannel.h"

#include "core/client/net/networkaccess.h"
#include "core/client/rpc/grpcframes.h"
#include "core/client/rpc/grpcstream.h"
#include "core/client/rpc/methods.h"

#include <QNetworkRequest>

namespace etcdscope {

GrpcChannel::GrpcChannel(NetworkAccess &network, const QUrl &endpoint)
    : EndpointChannel(network, endpoint,
                      {.contentType = "application/grpc", .tokenHeader = "token", .metadataPrefix = ""})
    , m_gzip(std::make_shared<GzipSupport>(GzipSupport::Unknown))
{
}

std::unique_ptr<ServerStream> GrpcChannel::open(const Method &method,
                                                const google::protobuf::Message &request, MessageSink &sink,
                                                const CallOptions &options)
{
    return std::make_unique<GrpcStream>(
        network(), networkRequest('/' + QByteArray(method.name), method, options), grpcFrame(request), method,
        sink, options.maxMessageSize, compresses(method, options) ? m_gzip : nullptr);
}

bool GrpcChannel::compresses(const Method &method, const CallOptions &options) const
{
    if (*m_gzip == GzipSupport::No || !network().allowsCompression() || !linkSpeed().isSlow())
        return false;
    const bool carriesKeys = &method == &methods::range || &method == &methods::txn;
    return options.isBulk || (carriesKeys && *m_gzip == GzipSupport::Yes);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/endpointchannel.h"

namespace etcdscope {

enum class GzipSupport;

/// gRPC over HTTP/2. Streams may outlive the channel.
///
/// On a slow link, calls that carry keys ask for gzip. The first long read finds out whether this endpoint
/// has it, and is repeated without if not.
class GrpcChannel final : public EndpointChannel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GrpcChannel)

public:
    GrpcChannel(NetworkAccess &network, const QUrl &endpoint);

    [[nodiscard]] std::unique_ptr<ServerStream> open(const Method &method,
                                                     const google::protobuf::Message &request,
                                                     MessageSink &sink, const CallOptions &options) override;
    [[nodiscard]] int pageLimit() const override { return 100'000; }
    [[nodiscard]] bool isIncremental() const override { return true; }

private:
    [[nodiscard]] bool compresses(const Method &method, const CallOptions &options) const;

    std::shared_ptr<GzipSupport> m_gzip; // shared with the streams, which find it out
};

} // namespace etcdscope

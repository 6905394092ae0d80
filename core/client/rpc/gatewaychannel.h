// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/endpointchannel.h"

namespace etcdscope {

/// Talks to etcd through its JSON gateway over HTTP/1.1, for networks that let nothing else pass. Messages
/// are converted to JSON and back. The gateway is slower than gRPC, has no RangeStream, and takes only one
/// request on a stream.
class GatewayChannel final : public EndpointChannel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GatewayChannel)

public:
    /// `prefix` is the path that the server's gateway uses, such as "/v3". openChannel() finds it.
    GatewayChannel(NetworkAccess &network, const QUrl &endpoint, const QByteArray &prefix);

    [[nodiscard]] QByteArray prefix() const { return m_prefix; }

    [[nodiscard]] std::unique_ptr<ServerStream> open(const Method &method,
                                                     const google::protobuf::Message &request,
                                                     MessageSink &sink, const CallOptions &options) override;
    [[nodiscard]] int pageLimit() const override { return 2'000; }
    [[nodiscard]] bool isIncremental() const override { return false; }

private:
    QByteArray m_prefix;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/channel.h"

#include <QUrl>

class QNetworkRequest;

namespace etcdscope {

class Credentials;
class NetworkAccess;
enum class GzipSupport;

/// gRPC over HTTP/2. The network is borrowed and must outlive the channel. Streams may outlive the channel.
/// Unanswered calls end with an error when the channel is destroyed.
///
/// On a slow link, calls that carry keys ask for gzip. The first long read finds out whether this endpoint
/// has it, and is repeated without if not.
class GrpcChannel final : public Channel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GrpcChannel)

public:
    GrpcChannel(NetworkAccess &network, const QUrl &endpoint, QObject *parent = nullptr);
    ~GrpcChannel() override;

    /// Borrowed; null = none. They are read again for every call.
    void setCredentials(const Credentials *credentials);

    [[nodiscard]] std::unique_ptr<ServerStream> open(const Method &method,
                                                     const google::protobuf::Message &request,
                                                     MessageSink &sink, const CallOptions &options) override;
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const override;
    [[nodiscard]] int pageLimit() const override;
    [[nodiscard]] LinkSpeed linkSpeed() const override;
    [[nodiscard]] bool isIncremental() const override { return true; }

private:
    [[nodiscard]] bool compresses(const Method &method, const CallOptions &options) const;
    [[nodiscard]] QNetworkRequest networkRequest(const Method &method, const CallOptions &options) const;

    NetworkAccess &m_network;
    QUrl m_endpoint;
    const Credentials *m_credentials = nullptr;
    std::shared_ptr<GzipSupport> m_gzip; // shared with the streams, which find it out
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/channel.h"

#include <QUrl>

class QNetworkRequest;

namespace etcdscope {

class Credentials;
class NetworkAccess;

/// gRPC over HTTP/2. The network is borrowed and must outlive the channel. Streams may outlive the channel.
/// Unanswered calls end with an error when the channel is destroyed.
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
    [[nodiscard]] bool isIncremental() const override { return true; }

private:
    [[nodiscard]] QNetworkRequest networkRequest(const Method &method, const CallOptions &options) const;

    NetworkAccess &m_network;
    QUrl m_endpoint;
    const Credentials *m_credentials = nullptr;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/channel.h"

#include <QUrl>

class QNetworkRequest;

namespace etcdscope {

class Credentials;
class NetworkAccess;

/// Talks to etcd through its JSON gateway over HTTP/1.1, for networks that let nothing else pass. Messages
/// are converted to JSON and back. The gateway is slower than gRPC, has no RangeStream, and takes only one
/// request on a stream. `network` is borrowed and must outlive the channel. Unanswered calls end with an
/// error when the channel is destroyed.
class GatewayChannel final : public Channel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GatewayChannel)

public:
    /// `prefix` is the path that the server's gateway uses, such as "/v3". openChannel() finds it.
    GatewayChannel(NetworkAccess &network, const QUrl &endpoint, const QByteArray &prefix,
                   QObject *parent = nullptr);
    ~GatewayChannel() override;

    [[nodiscard]] QByteArray prefix() const { return m_prefix; }

    /// Borrowed; null = none. They are read again for every call.
    void setCredentials(const Credentials *credentials);

    [[nodiscard]] std::unique_ptr<ServerStream> open(const Method &method,
                                                     const google::protobuf::Message &request,
                                                     MessageSink &sink, const CallOptions &options) override;
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const override;
    [[nodiscard]] int pageLimit() const override;
    [[nodiscard]] LinkSpeed linkSpeed() const override;
    [[nodiscard]] bool isIncremental() const override { return false; }

private:
    [[nodiscard]] QNetworkRequest networkRequest(const Method &method, const CallOptions &options) const;

    NetworkAccess &m_network;
    QUrl m_endpoint;
    QByteArray m_prefix;
    const Credentials *m_credentials = nullptr;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"

#include <QUrl>

class QNetworkRequest;

namespace etcdscope {

class Credentials;
class NetworkAccess;

/// The base of both transports to one endpoint. The network is borrowed and must outlive the channel.
/// Unanswered calls end with an error when the channel is destroyed.
class EndpointChannel : public Channel
{
public:
    /// Borrowed; null = none. They are read again for every call.
    void setCredentials(const Credentials *credentials) { m_credentials = credentials; }

    [[nodiscard]] std::shared_ptr<CallPermit> permit() const final;
    [[nodiscard]] LinkSpeed linkSpeed() const final;

protected:
    /// The header names and values in which the transports differ.
    struct Dialect
    {
        const char *contentType;
        const char *tokenHeader;
        const char *metadataPrefix;
    };

    EndpointChannel(NetworkAccess &network, QUrl endpoint, const Dialect &dialect);

    [[nodiscard]] NetworkAccess &network() const { return m_network; }
    /// `path` is percent-encoded.
    [[nodiscard]] QNetworkRequest networkRequest(const QByteArray &path, const Method &method,
                                                 const CallOptions &options) const;

private:
    NetworkAccess &m_network;
    const QUrl m_endpoint;
    const Dialect m_dialect;
    const Credentials *m_credentials = nullptr;
};

} // namespace etcdscope

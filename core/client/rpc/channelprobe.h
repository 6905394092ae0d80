// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/transport.h"
#include "core/client/rpc/channel.h"

#include <QUrl>

#include <memory>

namespace etcdscope {

class Credentials;
class NetworkAccess;

/// Finds out how to talk to `endpoint` and returns a working channel. The probe asks for the status, which
/// changes nothing. Any answer of a gRPC server or a gateway will do, also a refusal for lack of credentials.
/// Transport::Auto tries the gateway only after something answered that does not speak gRPC: HTTP/1.1, no h2
/// in ALPN, an HTTP error, or a proxy's page. An unreachable or silent peer and a TLS failure are errors.
/// `network` and `credentials` are borrowed and must outlive the channel. `deadline` is in milliseconds, for
/// each attempt. `basePath` (such as "/etcd") is put before the gateway's paths; gRPC has no such prefix.
[[nodiscard]] Call<std::shared_ptr<Channel>>
openChannel(NetworkAccess &network, const QUrl &endpoint, Transport transport = Transport::Auto,
            const Credentials *credentials = nullptr, int deadline = 10'000, const QByteArray &basePath = {});

} // namespace etcdscope

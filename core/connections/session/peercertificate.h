// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/clusterstate.h"

#include <QUrl>

namespace etcdscope {

class NetworkAccess;

/// Begins a TLS handshake with the host and port of `url`, through the proxy or tunnel of `network`. It sends
/// no client certificate and no request. Returns the certificate of the server's chain that expires first.
/// Who has issued it is not checked. Fails with Unsupported for a certificate of --peer-auto-tls, whose
/// expiry etcd ignores.
[[nodiscard]] Call<CertificateDate> readPeerCertificate(NetworkAccess &network, const QUrl &url);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/cluster/clusterstate.h"

#include <QUrl>

namespace etcdscope {

class NetworkAccess;

/// Begins a TLS handshake with the host and port of `url`, through the proxy or tunnel of `network`. It sends
/// no client certificate and no request. Returns the server's certificate if that has expired, and fails
/// otherwise. Who has issued the certificate is not checked.
[[nodiscard]] Call<CertificateDate> findExpiredCertificate(NetworkAccess &network, const QUrl &url);

} // namespace etcdscope

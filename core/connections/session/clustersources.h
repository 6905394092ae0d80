// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"

namespace etcdscope {

class Session;

/// Connects a ClusterMonitor to the first link of a session, which has members. Metrics are fetched with the
/// session's TLS settings and proxy, but never with its login.
[[nodiscard]] ClusterSources clusterSourcesOf(Session &session);

/// Reads /metrics at an endpoint, or at `url` if that has a path. The session need not be open.
[[nodiscard]] Call<Metrics> fetchMetrics(Session &session, QUrl url);

} // namespace etcdscope

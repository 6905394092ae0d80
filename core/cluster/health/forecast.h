// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <optional>

namespace etcdscope {

/// Forecasts when the first member reaches its quota. Free pages count as available, and regular compactions
/// are taken into account. Empty in the first minute, without a quota, and if nothing grows. `now` comes from
/// steadyNow().
[[nodiscard]] std::optional<QuotaForecast> quotaForecast(const ClusterState &state, qint64 now);

/// Returns the new value of ClusterState::quotaWarning. A warning begins when less than
/// QuotaForecast::warningSeconds is left. To avoid flapping, it ends only when the forecast has been well
/// above that limit, or absent, for 30 s.
[[nodiscard]] std::optional<QuotaForecast> quotaWarning(const ClusterState &state, qint64 now);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <optional>

namespace etcdscope {

/// For the member that is full first. Free pages count as room, and compactions that come regularly are
/// allowed for. std::nullopt in the first minute, without a quota, and if nothing grows. `now` is as
/// steadyNow().
[[nodiscard]] std::optional<QuotaForecast> quotaForecast(const ClusterState &state, qint64 now);

/// The next ClusterState::quotaWarning. It begins below QuotaForecast::warningSeconds. So that it does not
/// flap, it ends only when the forecast has been well above that, or gone, for half a minute.
[[nodiscard]] std::optional<QuotaForecast> quotaWarning(const ClusterState &state, qint64 now);

} // namespace etcdscope

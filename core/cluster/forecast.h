// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <optional>

namespace etcdscope {

/// When a member's database reaches its quota if it goes on growing as it does.
struct QuotaForecast
{
    static constexpr double warningSeconds = 4 * 3'600;

    quint64 memberId = 0;
    double bytesPerSecond = 0;
    double secondsLeft = 0;
};

/// For the member that is full first. Free pages count as room, and compactions that come regularly are
/// allowed for. std::nullopt in the first minute, without a quota, and if nothing grows. `now` is as
/// steadyNow().
[[nodiscard]] std::optional<QuotaForecast> quotaForecast(const ClusterState &state, qint64 now);

} // namespace etcdscope

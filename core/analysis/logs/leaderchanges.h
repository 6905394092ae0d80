// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// Several leader changes in a short time. Times are as in LogEvent.
struct LeaderChangeBurst
{
    qint64 count = 0;
    qint64 begin = 0;
    qint64 end = 0;
};

/// Returns the ten minutes with the most leader changes, if there are more than five. A rolling restart of
/// five members causes no more than that. `events` are oldest first.
[[nodiscard]] std::optional<LeaderChangeBurst> worstLeaderChangeBurst(const std::vector<LogEvent> &events);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

namespace etcdscope {

/// Whether this member and another have told their time, in the Date header of their metrics.
[[nodiscard]] bool canCompareClock(const ClusterState &state, const MemberState &one);

/// By how many seconds the member's clock is ahead of most other members' clocks, or behind if negative. It
/// is 0 unless the difference is surely over one second, which is etcd's own limit.
[[nodiscard]] double clockDriftOf(const ClusterState &state, const MemberState &one);

[[nodiscard]] bool hasThisComputersTime(const MemberState &one);

} // namespace etcdscope

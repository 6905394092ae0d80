// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/members/clustergraph.h"

#include <vector>

// Turns the members' answers into Observations, from which ClusterState::graph() is built.

namespace etcdscope {

[[nodiscard]] std::vector<Observation> observationsOf(const ClusterState &state);

/// The leader that the members name in their status, or else in their metrics; 0 = none.
[[nodiscard]] quint64 observedLeaderOf(const ClusterState &state);

/// Updates ClusterState::brokenLinks and ClusterState::awaitsLinkTraffic. `now` comes from steadyNow().
void confirmBrokenLinks(ClusterState &state, qint64 now);

} // namespace etcdscope

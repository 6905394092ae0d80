// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

// Which members make progress. A member whose disk hangs goes on reporting the leader, term and index that it
// last knew, so its word alone proves nothing.

namespace etcdscope {

/// Updates MemberEvidence::isStale, MemberState::hang and ClusterState::stalledWrites. Call it before
/// anything is concluded from what the members say of their leader.
void checkProgress(ClusterState &state);

/// The leader that the members name in their status; 0 = none. A stale member counts only if no other voter
/// answers, and a leader's own denial beats its followers' word.
[[nodiscard]] quint64 namedLeaderOf(const ClusterState &state);

} // namespace etcdscope

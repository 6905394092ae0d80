// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clusteranswers.h"

#include <vector>

// Which members a cluster has, and at which address each of them answers.

namespace etcdscope {

/// Replaces `state.members` with a new list, and keeps the state of each member that stays. Returns false if
/// nothing has changed.
[[nodiscard]] bool setListedMembers(ClusterState &state, std::vector<Member> members);

/// Adds a member that has answered, while no member list is available. Does nothing once there is a list.
void addUnlistedMember(ClusterState &state, ClusterAnswers &answers, quint64 id, bool isLearner);

/// Chooses the best address for each member, and copies that address's answers to the member. It prefers an
/// address that answers, then one that leads to this member alone, then an endpoint of the session.
void locateMembers(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes,
                   qint64 now);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusteranswers.h"

#include <vector>

// Which members a cluster has, and at which address each of them answers.

namespace etcdscope {

/// Replaces the members with those of a new list. What is known of each stays. Returns false if nothing has
/// changed.
[[nodiscard]] bool setListedMembers(ClusterState &state, std::vector<Member> members);

/// Until there is a list, the members are those that answer. This adds one of them.
void addUnlistedMember(ClusterState &state, ClusterAnswers &answers, quint64 id, bool isLearner);

/// Chooses the best address of each member, and copies its answers to the member. An address that leads to
/// that member alone is best, and of those the session's own.
void locateMembers(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes,
                   qint64 now);

} // namespace etcdscope

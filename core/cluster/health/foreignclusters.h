// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clusteranswers.h"

#include <QSet>
#include <QUrl>

// Finds the addresses that lead to another cluster than the one that is shown, or to no cluster.

namespace etcdscope {

/// Sets EndpointProbe::isForeign, and updates `splitOff` (see ClusterSources). If the addresses lead to
/// several clusters, the one with the most answering members is shown, even if the session is connected to
/// another. So a member that has split off is the one that gets reported.
///
/// Returns the address from which to read the member list; empty = the endpoint in use.
[[nodiscard]] QUrl markForeignEndpoints(const ClusterState &state, ClusterAnswers &answers,
                                        const SessionRoutes &routes, QSet<QUrl> &splitOff, qint64 now);

/// Sets EndpointProbe::lacksProof. Separate servers that were started with the same flags have the same IDs.
/// So if a member is known at an endpoint of the session, an address that it merely advertises counts only
/// with proof: the same process answers there, or that endpoint is silent and another member of the cluster
/// answers.
void checkStandIns(const ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes);

/// Sets ClusterState::replacementId. The cluster counts as replaced, not split, if none of its members
/// answers and all addresses that answer report the same new cluster ID.
void findReplacement(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes);

/// Sets ClusterState::strays, the endpoints that are dead or foreign. locateMembers() has to run first.
void findStrays(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusteranswers.h"

#include <QSet>
#include <QUrl>

// Which addresses lead to another cluster than the one that is shown, or to none.

namespace etcdscope {

/// Sets EndpointProbe::isForeign, and updates `splitOff` (see ClusterSources). Of several clusters, the one
/// with the most members that answer is shown, even if the session is connected to another one. So the member
/// that has split off gets the blame.
///
/// Returns the address at which the members have to be listed; empty = the endpoint in use.
[[nodiscard]] QUrl markForeignEndpoints(const ClusterState &state, ClusterAnswers &answers,
                                        const SessionRoutes &routes, QSet<QUrl> &splitOff, qint64 now);

/// The cluster is replaced, not split, if nothing of it answers and the endpoints agree on its successor.
void findReplacement(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes);

/// Sets ClusterState::strays. The members have to be located first.
void findStrays(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes);

} // namespace etcdscope

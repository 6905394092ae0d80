// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <map>

// Evaluates what each member's metrics say about its peers. Times come from steadyNow().

namespace etcdscope {

/// Whether the member has metrics with the IDs of its peers.
[[nodiscard]] bool isPeerWitness(const MemberState &one);

/// Whether other members report this member as lost, and are not cut off themselves. A witness without a
/// leader counts only if its own advertised address works from here, because then this member's should too.
[[nodiscard]] bool isLostByPeers(const ClusterState &state, const ClusterGraph &graph, quint64 id);

/// Records an outage for each peer that `witness` has lost between its last two readings. Peers with metrics
/// of their own are skipped.
void recordPeerOutages(ClusterState &state, const MemberState &witness);

/// The members that are to blame for slow round trips in the last minute, each with the worst p99.
[[nodiscard]] std::map<quint64, double> slowPeersOf(const ClusterState &state);

/// How many of its recent answers to this computer were late, if that shows an overloaded member; otherwise
/// 0. It takes four late answers, and another member that answers promptly over the same network.
[[nodiscard]] int repeatedLateAnswersOf(const ClusterState &state, const MemberState &one);

/// Whether a member may be overloaded or in a crash loop, which 30 more seconds of polling would show.
[[nodiscard]] bool needsLongerPolling(const ClusterState &state);

} // namespace etcdscope

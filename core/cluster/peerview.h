// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <map>

// What the metrics of the members say about each other. Times are as steadyNow().

namespace etcdscope {

/// Whether the member has metrics that name its peers.
[[nodiscard]] bool isPeerWitness(const MemberState &one);

/// Whether the members in view have lost this one, and are not the ones that are cut off. A witness without a
/// leader counts only if the members' own addresses work from here, because then this member's should too.
[[nodiscard]] bool isLostByPeers(const ClusterState &state, const ClusterGraph &graph, quint64 id);

/// Notes the outages that the two newest metrics of `witness` show, of the members that give none themselves.
void notePeerLosses(ClusterState &state, const MemberState &witness);

/// The members that are to blame for slow round trips in the last minute, each with the worst p99.
[[nodiscard]] std::map<quint64, double> slowPeersOf(const ClusterState &state);

/// Whether a member may be starved or in a crash loop, which half a minute of watching would show.
[[nodiscard]] bool needsLongerLook(const ClusterState &state);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <map>

// What the metrics of the members say about each other. Times are as steadyNow().

namespace etcdscope {

/// Uses only metrics that are newer than `since`. A member that may be cut off itself proves no loss, unless
/// the members' own addresses work from here.
[[nodiscard]] MemberState::Peers peerViewOf(const ClusterState &state, const MemberState &one, qint64 since);

/// Notes the outages that the two newest metrics of `witness` show, of the members that give none themselves.
void notePeerLosses(ClusterState &state, const MemberState &witness);

/// The members that are to blame for slow round trips in the last minute, each with the worst p99.
[[nodiscard]] std::map<quint64, double> slowPeersOf(const ClusterState &state);

/// Whether a member may be starved or in a crash loop, which half a minute of watching would show.
[[nodiscard]] bool needsLongerLook(const ClusterState &state);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

namespace etcdscope {

/// What the metrics of a member say about its connection to one peer.
enum class PeerConnection {
    Connected,
    Disconnected,
    OnlyReceives,        ///< the peer's messages arrive, but the witness cannot connect to the peer
    NeedsAnotherReading, ///< a few more seconds of metrics will tell
    Unconfirmed,         ///< more metrics would not help
};

/// `witness` must have metrics.
///
/// The gauge etcd_network_active_peers is not enough. A member that has joined later can count a peer twice,
/// so that the gauge falls from 2 to 1 when the peer dies. And since 3.5, etcd does not notice that a peer is
/// frozen or that a link drops all packets. The gauge can also stay 0 for a link that works. The byte
/// counters reveal these cases.
[[nodiscard]] PeerConnection peerConnection(const ClusterState &state, const MemberState &witness,
                                            const MemberState &peer);

/// Whether raft messages from the peer have reached `witness` in the last seconds of its metrics.
[[nodiscard]] bool hasJustHeard(const MemberState &witness, quint64 peerId);
/// The same, for its metrics after `time`.
[[nodiscard]] bool hasHeardSince(const MemberState &witness, quint64 peerId, qint64 time);
/// Whether the member's metrics after `time` show more bytes to a peer than the link's heartbeats explain.
[[nodiscard]] bool hasSentRaftMessagesSince(const MemberState &member, qint64 time);

/// Updates MemberState::linkChangesWhenAllHeard. Call it after each new reading.
void recordHeartbeatRate(MemberState &witness);

} // namespace etcdscope

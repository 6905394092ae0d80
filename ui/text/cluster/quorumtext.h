// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/members/quorum.h"

#include <QCoreApplication>
#include <QString>

#include <vector>

namespace etcdscope {

/// Texts on whether the cluster has a quorum, and whether it would keep it if a member stopped.
struct QuorumText
{
    Q_DECLARE_TR_FUNCTIONS(QuorumText)

public:
    /// "3 voting members, 3 up, quorum is 2. 1 member may fail." If it is unknown how many may fail, the text
    /// for the present state names the members that must not stop instead.
    [[nodiscard]] static QString summary(const ClusterState &state, const Scenario &scenario = {});
    /// "If etcd-1 stops, the cluster stops." Empty if that is not known of any member.
    [[nodiscard]] static QString criticalMembers(const ClusterState &state);
    /// Says what cannot be seen from here, to explain Prediction::Unknown.
    [[nodiscard]] static QString whyPredictionIsUnknown(const ClusterState &state);
    /// "OK", "Would lose quorum" or "Unknown": what happens if a member stops.
    [[nodiscard]] static QString stopOutcome(Prediction prediction);
    /// "etcd-2 and etcd-3 are not connected."
    [[nodiscard]] static QString linkDown(const ClusterState &state, const ClusterGraph::Ends &ends);
    /// "etcd-1 must reach etcd-2 at <peer URLs>.", for both directions of a link.
    [[nodiscard]] static QString peerUrls(const ClusterState &state, const ClusterGraph::Ends &ends);
    /// Explains why etcd may reject a membership change, and how to fix that: voters that are down, or else a
    /// broken link. The member `except` is ignored. Empty if there is no obstacle.
    [[nodiscard]] static QString whyMemberChangeMayFail(const ClusterState &state, quint64 except);
    [[nodiscard]] static QString names(const ClusterState &state, const std::vector<quint64> &ids);
};

} // namespace etcdscope

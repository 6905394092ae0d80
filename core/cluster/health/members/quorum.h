// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/members/clustergraph.h"
#include "core/store/members.h"

#include <optional>
#include <vector>

// Whether a cluster can commit writes, now or after a change. Every verdict and warning about the quorum
// comes from predictWrites().

namespace etcdscope {

enum class Prediction { Yes, No, Unknown };

/// Something that may happen to a cluster.
struct Scenario
{
    enum class Kind {
        Now,
        Stop,
        Remove,
        AddVoter, ///< the new member does not run yet
        Promote,
        MovePeerUrl, ///< the new address may be wrong, which cuts the member off
        MoveLeader,  ///< `memberId` becomes the leader
    };

    Kind kind = Kind::Now;
    quint64 memberId = 0;

    [[nodiscard]] static Scenario of(const MemberChange &change);
};

/// Returns whether the cluster has a leader with a quorum once the scenario has played out. The answer is
/// Unknown only if the observations allow both.
///
/// A leader needs a link to a majority of the voters, itself included. Members do not relay for each other. A
/// member that is cut off from the present leader lacks its newest entries, so it cannot win the next
/// election. Alarms, which refuse writes for other reasons, do not count.
[[nodiscard]] Prediction predictWrites(const ClusterGraph &graph, const Scenario &scenario = {});

struct Quorum
{
    int voters = 0;
    int up = 0;
    int unknown = 0;
    Prediction writes = Prediction::Unknown;
    /// How many more voters may fail, whichever they are. Empty if that is unknown, or depends on which.
    std::optional<int> spare = {};

    [[nodiscard]] int votesNeeded() const { return voters / 2 + 1; }
};

[[nodiscard]] Quorum quorumOf(const ClusterGraph &graph, const Scenario &scenario = {});

/// The voters for which predictWrites() gives `prediction` if they stop, except those already down.
[[nodiscard]] std::vector<quint64> votersWhoseStopGives(const ClusterGraph &graph, Prediction prediction);

/// The voters at the ends of links that are neither known to work nor to be broken.
[[nodiscard]] std::vector<quint64> votersWithUnknownLinks(const ClusterGraph &graph);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <vector>

namespace etcdscope {

/// Whose data differs, by the members' revisions and by their last hashes.
struct Divergence
{
    std::vector<quint64> members = {}; ///< those that agree with no majority; empty = no difference is known
    bool hasMajority = false;          ///< most voters agree, so `members` are the odd ones

    [[nodiscard]] static Divergence of(const ClusterState &state);
    [[nodiscard]] bool includes(quint64 id) const;
};

/// Whether the hashes differ, and no majority of the voters has that of this member.
[[nodiscard]] bool hasMinorityHash(const ClusterState &state, quint64 id);

} // namespace etcdscope

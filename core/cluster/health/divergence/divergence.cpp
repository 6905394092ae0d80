// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/divergence.h"

#include <algorithm>

namespace etcdscope {

bool hasMinorityHash(const ClusterState &state, quint64 id)
{
    const auto &hashes = state.hashes.hashes;
    const auto own = hashes.find(id);
    if (own == hashes.end() || !state.hashes.differs())
        return false;
    const auto agrees = [&own](const auto &other) { return other.second.hash == own->second.hash; };
    return 2 * std::ranges::count_if(hashes, agrees) <= state.voterCount();
}

Divergence Divergence::of(const ClusterState &state)
{
    Divergence divergence;
    int agreeing = 0;
    for (const MemberState &one : state.members) {
        const quint64 id = one.member.id;
        const bool isCompared = state.hashes.differs() ? state.hashes.hashes.contains(id) : one.answers();
        if (one.evidence.diverged.isConfirmed || hasMinorityHash(state, id))
            divergence.members.push_back(id);
        else if (isCompared && !one.member.isLearner && !one.evidence.diverged.isSuspected())
            ++agreeing;
    }
    divergence.hasMajority = 2 * agreeing > state.voterCount();
    return divergence;
}

bool Divergence::includes(quint64 id) const
{
    return std::ranges::count(members, id) > 0;
}

} // namespace etcdscope

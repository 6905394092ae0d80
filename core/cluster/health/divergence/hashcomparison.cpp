// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/hashcomparison.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"

#include <algorithm>

namespace etcdscope {

HashComparison::HashComparison(Maintenance &maintenance, ClusterState &state)
    : m_maintenance(maintenance)
    , m_state(state)
{
}

void HashComparison::start(bool skipsStuck)
{
    m_hashing.clear();
    HashCheck &check = m_state.hashes = {};
    check.time = steadyNow();
    // A voter that denies the status request is asked too. It returns its hash or an error.
    std::vector<const MemberState *> voters = m_state.runningVoters();
    if (skipsStuck)
        std::erase_if(voters, [](const MemberState *one) {
            return one->evidence.failingReads.isConfirmed || (one->status && one->status->leaderId == 0);
        });
    if (voters.empty())
        return emit finished();
    for (const MemberState *one : voters) {
        if (one->answers())
            check.at = check.at.isValid() ? std::min(check.at, one->status->position) : one->status->position;
    }
    const bool isIdle = std::ranges::all_of(voters, [&check](const MemberState *one) {
        return !one->answers() || one->status->position == check.at;
    });
    check.open = int(voters.size());
    for (const MemberState *one : voters) {
        const quint64 id = one->member.id;
        const MemberAddress address{one->endpoint, id};
        const auto ofKeys = [this, isIdle, &check, id, address] {
            return withoutValue(hashKeys(address, check.at, isIdle),
                                [&check, id](const KeysHash &hash) { check.hashes[id] = hash; });
        };
        const auto ofDatabase = [this, &check, id, address] {
            return withoutValue(m_maintenance.hashDatabase(address),
                                [&check, id](quint32 hash) { check.databases[id] = hash; });
        };
        m_hashing.push_back(
            inSequence(this, {ofKeys, ofDatabase}).then(this, [this, &check](const Result<void> &told) {
                if (!told)
                    check.error = told.error();
                emit memberAnswered();
                if (--check.open == 0)
                    emit finished();
            }));
    }
}

/// Requests a member's hash at revision `at`. If `isIdle`, it first asks without a revision: after a
/// compaction to the newest revision, etcd refuses that number, or returns the hash from before.
Call<KeysHash> HashComparison::hashKeys(const MemberAddress &address, Position at, bool isIdle)
{
    return chained<KeysHash>(m_maintenance.hashKeys(address, isIdle ? Position() : at), this,
                             [=, this](const Result<KeysHash> &hash) {
                                 return hash && isIdle && hash->newest != at
                                            ? m_maintenance.hashKeys(address, at)
                                            : answered(hash);
                             });
}

} // namespace etcdscope

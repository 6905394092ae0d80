// SPDX-License-Identifier: Apache-2.0
//
// What a ClusterMonitor does when the user asks for it.
#include "core/base/chained.h"
#include "core/base/foreachcall.h"
#include "core/base/steadytime.h"
#include "core/cluster/clustermonitor.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

bool hasHappened(const MemberChange &change, const std::vector<Member> &members)
{
    const auto hasUrls = [&change](const Member &one) {
        return std::ranges::is_permutation(one.peerUrls, change.peerUrls);
    };
    if (change.adds())
        return std::ranges::any_of(members, hasUrls);
    const auto member = std::ranges::find(members, change.id, &Member::id);
    if (member == members.end())
        return change.kind == MemberChange::Kind::Remove;
    return (change.kind == MemberChange::Kind::Promote && !member->isLearner) ||
           (change.kind == MemberChange::Kind::Update && hasUrls(*member));
}

} // namespace

void ClusterMonitor::trust(const QUrl &address)
{
    m_trusted.insert(address);
    m_sources.maintenance.trust(address);
}

bool ClusterMonitor::isTrusted(const QUrl &address) const
{
    return m_trusted.contains(address) || m_sources.endpoints().contains(address);
}

void ClusterMonitor::compareHashes(bool skipsStuck)
{
    m_hashing.clear();
    HashCheck &check = m_state.hashes = {};
    check.time = steadyNow();
    // A voter that refuses its status is asked too. It answers with its hash, or says why it does not.
    std::vector<const MemberState *> voters = m_state.runningVoters();
    if (skipsStuck)
        std::erase_if(voters, [](const MemberState *one) {
            return one->evidence.failingReads.isConfirmed || (one->status && one->status->leaderId == 0);
        });
    if (voters.empty())
        return emit hashesCompared();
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
            return withoutValue(m_sources.maintenance.hashDatabase(address),
                                [&check, id](quint32 hash) { check.databases[id] = hash; });
        };
        m_hashing.push_back(
            inSequence(this, {ofKeys, ofDatabase}).then(this, [this, &check](const Result<void> &told) {
                if (!told)
                    check.error = told.error();
                concludeSoon();
                if (--check.open == 0)
                    emit hashesCompared();
            }));
    }
}

/// An idle cluster may be compacted to its newest revision. Asked for that revision by number, etcd refuses,
/// or gives the hash from before the compaction.
Call<KeysHash> ClusterMonitor::hashKeys(const MemberAddress &address, Position at, bool isIdle)
{
    return chained<KeysHash>(m_sources.maintenance.hashKeys(address, isIdle ? Position() : at), this,
                             [=, this](const Result<KeysHash> &hash) {
                                 return hash && isIdle && hash->newest != at
                                            ? m_sources.maintenance.hashKeys(address, at)
                                            : answered(hash);
                             });
}

QUrl ClusterMonitor::endpointFor(const MemberChange &change) const
{
    const MemberState *const leader = m_state.find(m_state.leaderId);
    const bool isForLeader =
        change.kind == MemberChange::Kind::Promote || change.kind == MemberChange::Kind::MoveLeader;
    return isForLeader && leader && (leader->answers() || leader->reach == MemberState::Reach::Refuses)
               ? leader->endpoint
               : QUrl();
}

Call<void> ClusterMonitor::apply(const MemberChange &change)
{
    emit changeSent(change);
    return chained<void>(m_sources.members.change(change, endpointFor(change)), this,
                         [this, change](const Result<void> &result) {
                             if (!result && !result.error().mayHaveHappened())
                                 emit requestRefused();
                             refresh();
                             return result || !result.error().mayHaveHappened()
                                        ? answered<void>(result)
                                        : settle(change, result.error(), 4);
                         });
}

Call<void> ClusterMonitor::setAlarm(const Alarm &alarm, bool isRaised)
{
    emit alarmSent(alarm, isRaised);
    return chained<void>(m_sources.maintenance.setAlarm(alarm, isRaised), this,
                         [this](const Result<void> &result) {
                             if (!result && !result.error().mayHaveHappened())
                                 emit requestRefused();
                             else
                                 listAlarms();
                             return answered<void>(result);
                         });
}

Call<void> ClusterMonitor::settle(const MemberChange &change, const Error &error, int attempts)
{
    const Promise<bool> pause;
    QTimer::singleShot(tickInterval, this, [pause] { pause.finish(true); });
    auto listing = chained<std::vector<Member>>(
        pause.call(), this, [this](const Result<bool> &) { return m_sources.members.list(); });
    return chained<void>(
        std::move(listing), this,
        [this, change, error, attempts](const Result<std::vector<Member>> &members) {
            if (change.kind == MemberChange::Kind::MoveLeader ? m_state.leaderId == change.id
                                                              : members && hasHappened(change, *members))
                return answered<void>({});
            return attempts > 1 ? settle(change, error, attempts - 1) : answered<void>(error);
        });
}

} // namespace etcdscope

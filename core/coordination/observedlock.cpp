// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/observedlock.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

LockClaim *ObservedLock::claim() const
{
    const std::vector<LockClaim *> claims = board->claims();
    const auto found = std::ranges::find(claims, name, &LockClaim::name);
    return found == claims.end() ? nullptr : *found;
}

ContenderRemoval ObservedLock::removalOf(const Contender &contender) const
{
    const bool isOurs = board->claimOf(contender) || givenUp.contains(contender.key + contender.token);
    if (isOurs || (recipe() != LockRecipe::Etcd && recipe() != LockRecipe::SingleKey))
        return ContenderRemoval::DeleteKey;
    if (contender.key != queue.front().contender.key)
        return ContenderRemoval::WaiterWouldNotNotice;
    const auto waitsWithSameLease = [&contender](const LockQueue &other) {
        return other.contenders.size() > 1 &&
               std::ranges::count(other.contenders.begin() + 1, other.contenders.end(), contender.lease,
                                  &Contender::lease) > 0;
    };
    return std::ranges::any_of(board->queues(), waitsWithSameLease) ? ContenderRemoval::LeaseWaitsElsewhere
                                                                    : ContenderRemoval::RevokeLease;
}

void ObservedLock::update(const std::vector<Contender> &contenders, qint64 now,
                          const std::function<bool(const Contender &)> &isOld)
{
    const std::vector<LockTurn> before = std::exchange(queue, {});
    queue.reserve(contenders.size());
    auto next = before.begin(); // those that stay keep their order
    for (const Contender &contender : contenders) {
        const auto known = std::find_if(next, before.end(), [this, &contender](const LockTurn &turn) {
            // In v2, a renewal that compares nothing creates the key anew.
            return (turn.contender.createRevision == contender.createRevision ||
                    recipe() == LockRecipe::TtlLeaderKey) &&
                   turn.contender.key == contender.key && turn.contender.token == contender.token;
        });
        if (known != before.end())
            next = known + 1;
        LockTurn turn = known != before.end() ? *known
                                              : LockTurn{.number = ++turns,
                                                         .contender = {},
                                                         .joinedAt = now,
                                                         .wasThereBefore = isOld(contender)};
        turn.contender = contender;
        if (const auto left = board->timeLeft(contender))
            turn.expires = now + *left;
        if (!queue.empty())
            turn.heldSince = 0;
        else if (turn.heldSince == 0)
            turn.heldSince = now;
        queue.push_back(std::move(turn));
    }

    if (!before.empty() &&
        std::ranges::find(queue, before.front().number, &LockTurn::number) == queue.end()) {
        if (former.size() == mostFormer)
            former.erase(former.begin());
        former.push_back(before.front());
        former.back().leftAt = now;
    }

    if (recipe() != LockRecipe::Etcd)
        isElection = recipe() == LockRecipe::Kubernetes || isLeaderKey(recipe()) ||
                     recipe() == LockRecipe::InOrderElection;
    else if (!contenders.empty())
        isElection = std::ranges::any_of(
            contenders, [](const Contender &one) { return !one.isForeign && !one.token.isEmpty(); });
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/revertedmoves.h"

#include <QSet>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

qint64 firstRevertedRevision(const KeyChanges &reverted, const QByteArray &key)
{
    return std::ranges::lower_bound(reverted, key, {}, &KeyChange::key)->firstRevision;
}

const KeyChange &lastRevertedChange(const KeyChanges &reverted, const QByteArray &key)
{
    return *std::prev(std::ranges::upper_bound(reverted, key, {}, &KeyChange::key));
}

void keepLastCopies(RestorePlan &plan, const KeyChanges &reverted)
{
    QSet<qint64> lostDeletions; // their revisions
    for (const QByteArray &key : std::as_const(plan.unavailable)) {
        if (const KeyChange &last = lastRevertedChange(reverted, key);
            last.after.isKnown() && !last.after.bytes)
            lostDeletions.insert(last.revision);
    }
    plan.changes.removeIf([&](const SharedChange &change) {
        const Write &write = change->write;
        const bool mayBeLastCopy = write.wanted == Write::Wanted::Gone && !change->isOvertaken &&
                                   lostDeletions.contains(firstRevertedRevision(reverted, write.key));
        if (mayBeLastCopy)
            plan.unavailable += write.key;
        return mayBeLastCopy;
    });
}

SharedChange withPartner(const SharedChange &change, const QByteArray &partner)
{
    StagedChange half = *change;
    half.write.partner = partner;
    if (half.write.timeToLive.kind == TimeToLive::Kind::None) // a review would say that the key loses a TTL
        half.write.timeToLive = TimeToLive::keep();
    return sharedChange(std::move(half));
}

} // namespace

void joinRevertedMoves(RestorePlan &plan, const KeyChanges &reverted)
{
    keepLastCopies(plan, reverted);
    // Equal values are paired in the order of their keys, which the move of a folder keeps.
    std::multimap<std::pair<qint64, QByteArray>, SharedChange *> deletions;
    for (SharedChange &change : plan.changes) {
        const Write &write = change->write;
        if (write.wanted == Write::Wanted::Gone && write.expected && !change->isOvertaken &&
            !write.isDirectory())
            deletions.emplace(std::pair(firstRevertedRevision(reverted, write.key), write.expected->value),
                              &change);
    }
    for (SharedChange &change : plan.changes) {
        if (change->write.wanted != Write::Wanted::Value || change->write.expected || change->isOvertaken)
            continue;
        const QByteArray oldName = change->write.key;
        const std::pair move(lastRevertedChange(reverted, oldName).revision, change->write.value);
        const auto found = deletions.lower_bound(move);
        if (found == deletions.end() || found->first != move)
            continue;
        SharedChange &deletion = *found->second;
        change = withPartner(change, deletion->write.key);
        deletion = withPartner(deletion, oldName);
        deletions.erase(found);
    }
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/stagedchange.h"

#include <algorithm>

namespace etcdscope {

namespace {

const QByteArray &stagedKey(const SharedChange &change)
{
    return change->write.key;
}

} // namespace

SharedChange sharedChange(StagedChange change)
{
    change.write.guard = Write::Guard::Revision; // a second comparison would halve the room of a transaction
    return std::make_shared<const StagedChange>(std::move(change));
}

qsizetype placeOf(const StagedChanges &changes, const QByteArray &key)
{
    return std::ranges::lower_bound(changes, key, {}, stagedKey) - changes.begin();
}

SharedChange changeOf(const StagedChanges &changes, const QByteArray &key)
{
    const qsizetype place = key.isEmpty() ? changes.size() : placeOf(changes, key);
    return place < changes.size() && changes[place]->write.key == key ? changes[place] : nullptr;
}

StagedChanges inOrder(StagedChanges changes)
{
    std::ranges::sort(changes, {}, stagedKey);
    changes.removeIf([all = changes](const SharedChange &change) {
        return !change->write.partner.isEmpty() && !changeOf(all, change->write.partner);
    });
    return changes;
}

} // namespace etcdscope

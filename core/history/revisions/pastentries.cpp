// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/pastentries.h"

#include "core/history/revisions/restoring.h"

#include <algorithm>

namespace etcdscope {

namespace {

struct KeySides
{
    // The key as read at `readAt`, if it existed at `since`. Its value may be newer than `since`.
    const Entry *then = nullptr;
    const Entry *now = nullptr;
    bool isCached = false;
    bool hadLease = false;
};

/// Counts the keys that existed at `since`, but are neither in the listing at `readAt` nor in the name cache.
std::optional<qint64> countUnnamed(const PastEntries &read, const std::map<QByteArray, KeySides> &keys)
{
    if (read.readAt == read.since || read.isCacheComplete)
        return 0;
    if (!read.keysSince || !read.keysAtReading)
        return std::nullopt;
    const qint64 createdLater =
        std::ranges::count_if(read.past, [&](const Entry &one) { return one.createRevision > read.since; });
    const qint64 onlyCached =
        std::ranges::count_if(keys, [](const auto &one) { return one.second.isCached && !one.second.then; });
    const qint64 unnamed = *read.keysSince - (*read.keysAtReading - createdLater) - onlyCached;
    return unnamed >= 0 ? std::optional(unnamed) : std::nullopt;
}

} // namespace

PastChanges PastEntries::inferChanges() const
{
    std::map<QByteArray, KeySides> keys;
    for (const Entry &entry : past) {
        if (entry.createRevision <= since)
            keys[entry.key].then = &entry;
    }
    for (const Entry &entry : present)
        keys[entry.key].now = &entry;
    for (const auto &[key, hadLease] : cached) {
        keys[key].isCached = true;
        keys[key].hadLease = hadLease;
    }

    PastChanges changes{.compactedAt = readAt > since ? readAt : 0,
                        .unnamedDeletions = countUnnamed(*this, keys)};
    for (const auto &[key, sides] : keys) {
        const bool existed = sides.then || sides.isCached;
        if (sides.then ? sides.then->modRevision <= since : !existed && changes.unnamedDeletions == 0) {
            if (std::optional<PastChange> change = pastChangeOf(sides.then, sides.now, LeaseMatch::SameId))
                changes.keys += std::move(*change);
            continue;
        }
        changes.keys += uncertainChangeOf(key, sides.now, existed);
        if (!sides.now)
            changes.keys.last().isLeased = sides.then ? sides.then->lease != 0 : sides.hadLease;
    }
    return changes;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/history/restoring.h"

#include "core/base/background.h"
#include "core/base/chained.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"

#include <map>

namespace etcdscope {

namespace {

StagedChanges changesBetween(const std::vector<Entry> &present, const std::vector<Entry> &wanted)
{
    std::map<QByteArray, std::pair<const Entry *, const Entry *>> sides;
    for (const Entry &entry : present)
        sides[entry.key].first = &entry;
    for (const Entry &entry : wanted)
        sides[entry.key].second = &entry;
    StagedChanges changes;
    for (const auto &[key, both] : sides) {
        const auto [now, then] = both;
        const Entry &any = now ? *now : *then;
        if ((now && then && now->value == then->value) ||
            (any.lease != 0 && recipeOf(key, any.lease.stored(), any.value)))
            continue;
        const TimeToLive time = any.timeToLive ? TimeToLive::of(*any.timeToLive) : TimeToLive::none();
        changes +=
            sharedChange({!then ? Write::remove(*now)
                          : now ? Write::save(*now, then->value)
                                : Write::create(key, then->value, LeaseChoice::of(then->lease), time)});
    }
    return changes;
}

} // namespace

Call<StagedChanges> changesTowards(KeyStore &store, const std::vector<QByteArray> &keys,
                                   std::vector<Entry> wanted, Position now)
{
    using Entries = std::vector<Entry>;
    return chained<StagedChanges>(
        readKeys(store, keys, now), &store,
        [&store, then = std::make_shared<Entries>(std::move(wanted))](Result<Entries> read) {
            if (!read)
                return answered<StagedChanges>(read.error());
            const Promise<StagedChanges> promise;
            inBackground(
                &store,
                [then, present = std::make_shared<Entries>(std::move(*read))] {
                    return changesBetween(*present, *then);
                },
                [promise](const StagedChanges &changes) { promise.finish(changes); });
            return promise.call();
        });
}

} // namespace etcdscope

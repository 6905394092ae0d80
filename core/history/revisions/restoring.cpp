// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/restoring.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"

#include <map>

namespace etcdscope {

namespace {

bool isLockKey(const Entry *entry)
{
    return entry && entry->lease != 0 && recipeOf(entry->key, entry->lease.idIfKnown(), entry->value);
}

bool hasSameExpiry(const Entry &now, const Entry &then, LeaseMatch match)
{
    const auto expires = [](const Entry &entry) { return entry.lease != 0 || entry.timeToLive; };
    return expires(now) == expires(then) && (match == LeaseMatch::AnyLease || now.lease == then.lease);
}

std::optional<Write> writeTowards(const Entry *now, const Entry *then, LeaseMatch match)
{
    if (!then)
        return Write::remove(*now);
    const TimeToLive time = then->timeToLive ? TimeToLive::of(*then->timeToLive) : TimeToLive::none();
    if (now && hasSameExpiry(*now, *then, match))
        return now->value == then->value ? std::nullopt : std::optional(Write::save(*now, then->value));
    Write write = Write::create(then->key, then->value, LeaseChoice::of(then->lease), time);
    if (now)
        write.expected = *now;
    return write;
}

StagedChanges changesBetween(const std::vector<Entry> &present, const std::vector<Entry> &wanted,
                             LeaseMatch match)
{
    std::map<QByteArray, std::pair<const Entry *, const Entry *>> sides;
    for (const Entry &entry : present)
        sides[entry.key].first = &entry;
    for (const Entry &entry : wanted)
        sides[entry.key].second = &entry;
    StagedChanges changes;
    for (const auto &[key, both] : sides) {
        const std::optional<PastChange> change = pastChangeOf(both.second, both.first, match);
        if (change && change->rollback)
            changes += change->rollback;
    }
    return changes;
}

} // namespace

std::optional<PastChange> pastChangeOf(const Entry *then, const Entry *now, LeaseMatch match)
{
    using enum PastChange::Kind;
    std::optional<Write> write = then || now ? writeTowards(now, then, match) : std::nullopt;
    if (!write)
        return std::nullopt;
    write->isVerbatim = true;
    const auto copyOf = [](const Entry *entry) { return entry ? std::optional(*entry) : std::nullopt; };
    const PastChange::Kind kindIfItExisted = now ? Changed : Deleted;
    return PastChange{.key = write->key,
                      .kind = then ? kindIfItExisted : Created,
                      .then = copyOf(then),
                      .now = copyOf(now),
                      .isLeased = (!then || then->lease != 0) && (!now || now->lease != 0),
                      .rollback = isLockKey(now) || isLockKey(then) ? nullptr : sharedChange({*write})};
}

PastChange uncertainChangeOf(const QByteArray &key, const Entry *now, bool isKnownToHaveExisted)
{
    if (!now)
        return {.key = key, .kind = PastChange::Kind::Deleted};
    PastChange change = *pastChangeOf(nullptr, now, LeaseMatch::SameId);
    change.kind = isKnownToHaveExisted ? PastChange::Kind::Changed : PastChange::Kind::MaybeCreated;
    if (isKnownToHaveExisted)
        change.rollback = nullptr;
    return change;
}

Call<StagedChanges> changesTowards(KeyStore &store, const std::vector<QByteArray> &keys,
                                   std::vector<Entry> wanted, LeaseMatch match)
{
    using Entries = std::vector<Entry>;
    return chained<StagedChanges>(
        readKeys(store, keys), &store,
        [&store, match, then = std::make_shared<Entries>(std::move(wanted))](Result<Entries> read) {
            if (!read)
                return answered<StagedChanges>(read.error());
            return onWorker<StagedChanges>(
                &store, [then, match, present = std::make_shared<Entries>(std::move(*read))] {
                    return changesBetween(*present, *then, match);
                });
        });
}

} // namespace etcdscope

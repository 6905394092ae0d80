// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leasecontents.h"

#include "core/base/async/chained.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/removal.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"

#include <algorithm>

namespace etcdscope {

namespace {

Call<LeaseContents> withValues(LeaseContents contents, KeyStore &store, size_t most, Position at)
{
    std::ranges::sort(contents.keys);
    const auto first = contents.keys.begin();
    return readKeys(store, {first, first + qsizetype(std::min(most, contents.keys.size()))}, at)
        .transform([contents](Result<std::vector<Entry>> entries) mutable -> Result<LeaseContents> {
            if (entries)
                contents.entries = std::move(*entries);
            else
                contents.valueError = entries.error();
            // A key may have got another lease meanwhile.
            std::erase_if(contents.entries,
                          [&contents](const Entry &entry) { return entry.lease != contents.id; });
            return std::move(contents);
        });
}

/// Deletes keys whose values could not be read, so that the guard reads samples of them.
class UnreadRemovals final : public Writes
{
public:
    explicit UnreadRemovals(std::vector<QByteArray> keys)
        : m_keys(std::move(keys))
    {
    }

    [[nodiscard]] quint32 size() const override { return quint32(m_keys.size()); }
    [[nodiscard]] std::vector<Write> at(quint32 group) const override
    {
        return {Write::removeUnread(m_keys[group])};
    }
    [[nodiscard]] bool hasValues() const override { return false; }

private:
    const std::vector<QByteArray> m_keys;
};

} // namespace

const Entry *LeaseContents::entryOf(const QByteArray &key) const
{
    const auto found = std::ranges::lower_bound(entries, key, {}, &Entry::key);
    return found != entries.end() && found->key == key ? &*found : nullptr;
}

Call<LeaseContents> readContents(Leases &leases, KeyStore &store, qint64 id, size_t mostValues)
{
    return chained<LeaseContents>(
        leases.state(id, true), &store, [&store, mostValues](Result<LeaseState> state) {
            if (!state)
                return answered<LeaseContents>(state.error());
            if (!state->exists())
                return answered<LeaseContents>(
                    Error{.kind = ErrorKind::NotFound, .fate = RequestFate::Answered});
            return withValues({.id = state->id, .keys = std::move(state->keys), .position = state->position},
                              store, mostValues, {});
        });
}

Call<LeaseContents> readLastContents(const KnownLease &lease, KeyStore &store)
{
    if (lease.lastEntries && lease.lastEntries->size() == lease.lastKeys.size())
        return answered<LeaseContents>(
            LeaseContents{lease.id, lease.lastKeys, lease.lastKeysAt, *lease.lastEntries});
    return withValues({.id = lease.id, .keys = lease.lastKeys, .position = lease.lastKeysAt}, store,
                      lease.lastKeys.size(), lease.lastKeysAt);
}

LeaseContents restorable(const LeaseContents &contents)
{
    LeaseContents rest{.id = contents.id};
    for (const Entry &entry : contents.entries) {
        if (recipeOf(entry.key, entry.lease.idIfKnown(), entry.value))
            continue;
        rest.keys.push_back(entry.key);
        rest.entries.push_back(entry);
    }
    return rest;
}

Call<qint64> revokeAsSeen(LeaseBoard &board, KeySpace &keys, const LeaseContents &seen)
{
    std::vector<Write> removals;
    std::ranges::transform(seen.entries, std::back_inserter(removals), &Write::remove);
    const CheckedWrites checked{.writes = seen.valueError ? std::make_shared<UnreadRemovals>(seen.keys)
                                                          : WriteList::apart(std::move(removals)),
                                .isPart = seen.entries.size() < seen.keys.size(),
                                .isRevocation = true};
    auto reading = afterCheck<LeaseContents>(
        checkWrites(keys.store(), keys.guard(), checked, {}), &board,
        [&board, &keys, id = seen.id] { return readContents(board.leases(), keys.store(), id); });
    return chained<qint64>(
        std::move(reading), &board,
        [&board, &keys, seenKeys = seen.keys,
         expectsUndo = !seen.valueError](const Result<LeaseContents> &now) {
            if (!now || (expectsUndo && now->valueError))
                return answered<qint64>(notSent(now ? *now->valueError : now.error()));
            if (!std::ranges::includes(seenKeys, now->keys))
                return answered<qint64>(Error{.kind = ErrorKind::Conflict,
                                              .detail = QStringLiteral("the lease has further keys")});
            const auto revoke = [&board, id = now->id] {
                return board.leases().revoke(id).transform([](const Result<qint64> &revision) {
                    return revision ? Result<Position>(Position{*revision}) : revision.error();
                });
            };
            return removeWithJournal(keys.journal(), RunTag::Kind::Revocation, now->entries,
                                     qint64(now->keys.size() - now->entries.size()), revoke)
                .transform([&board, contents = *now](const Result<Position> &position) -> Result<qint64> {
                    if (!position)
                        return position.error();
                    board.noteRevoked(contents.id, contents.keys, contents.position);
                    return qint64(contents.keys.size());
                });
        });
}

} // namespace etcdscope

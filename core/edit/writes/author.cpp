// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/author.h"

#include "core/edit/writes/keyspace.h"

namespace etcdscope {

namespace {

/// Whether `own` only passed on a state that differs from `before`, as a rename or a new TTL does. Anybody
/// may have made that difference.
bool passesOnEarlierChange(const JournalEntry &own, const Entry &before)
{
    if (!own.after)
        return false;
    if (!own.partner.isEmpty())
        return before.modRevision != 0;
    if (own.lacksValues)
        return own.before && own.before->modRevision != before.modRevision;
    return own.before && own.before->value == *own.after && *own.after != before.value;
}

} // namespace

Author authorOf(KeySpace &keys, const Entry &before, const std::optional<Entry> &now)
{
    const JournalEntry *const own = keys.journal().lastWriteOf(before.key, before.modRevision);
    if (own != nullptr && (now ? own->position.value == now->modRevision : !own->after))
        return passesOnEarlierChange(*own, before) ? Author::Unknown : Author::You;
    if (!now && before.modRevision > 0 && keys.index().expiredAt(before.key) >= before.modRevision)
        return Author::Expiry;
    // This tab may be the author: a watch event can precede the write's response, and the journal does not
    // record every key of a large bulk write.
    const auto &runs = keys.journal().runs();
    const bool mayBeOwn = keys.isBeingWritten() || keys.writer().writesUnderWay() > 0 ||
                          (!runs.empty() && runs.rbegin()->second.missing > 0);
    return mayBeOwn ? Author::Unknown : Author::OtherClient;
}

} // namespace etcdscope

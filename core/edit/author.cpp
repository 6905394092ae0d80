// SPDX-License-Identifier: Apache-2.0
#include "core/edit/author.h"

#include "core/edit/keyspace.h"

namespace etcdscope {

Author authorOf(KeySpace &keys, const Entry &before, const std::optional<Entry> &now)
{
    const JournalEntry *const own = keys.journal().lastWriteOf(before.key, before.modRevision);
    if (own != nullptr && (now ? own->position.value == now->modRevision : !own->after))
        return Author::You;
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

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/samehistory.h"

#include "core/base/async/chained.h"
#include "core/store/keystore.h"

namespace etcdscope {

namespace {

Call<ReadResult> readWitness(KeyStore &store, const QByteArray &key, qint64 revision)
{
    return store.get(key, {.at = Position{revision}, .isAutomatic = true, .needsQuorum = true});
}

bool showsChange(const std::optional<Entry> &entry, const KeyIndex::NewestChange &change)
{
    return change.isDelete
               ? !entry
               : entry && entry->modRevision == change.modRevision && entry->version == change.version;
}

/// Whether the store's history has `change` at its revision. For a deletion, the key must also exist one
/// revision earlier, because an unrelated history would lack the key too.
Call<bool> hadChange(KeyStore &store, const KeyIndex::NewestChange &change, QObject *context)
{
    const auto judge = [&store, change, context](const Result<ReadResult> &then) {
        if (!then)
            return answered<bool>(then.error());
        if (!change.isDelete || then->entry)
            return answered<bool>(showsChange(then->entry, change));
        return chained<bool>(readWitness(store, change.key, change.modRevision - 1), context,
                             [](const Result<ReadResult> &before) {
                                 return before ? answered<bool>(before->entry.has_value())
                                               : answered<bool>(before.error());
                             });
    };
    return chained<bool>(readWitness(store, change.key, change.modRevision), context, judge);
}

} // namespace

Call<bool> isSameHistory(KeyStore &store, const HistoryWitness &witness, const QByteArray &readableKey,
                         QObject *context)
{
    const bool hasChange = witness.change.modRevision != 0 && !witness.change.key.isEmpty();
    const auto judge = [&store, witness, hasChange, context](const Result<ReadResult> &now) {
        const KeyIndex::NewestChange &change = witness.change;
        if (!now)
            return answered<bool>(now.error());
        if (now->position.value < witness.revision ||
            (hasChange && now->entry && now->entry->modRevision < change.modRevision))
            return answered<bool>(false);
        // If the witness's key is still as recorded, the history is the same, even after a compaction.
        if (hasChange && !change.isDelete
                ? showsChange(now->entry, change)
                : now->position.value == witness.revision && (!hasChange || !now->entry))
            return answered<bool>(true);
        if (!hasChange || !store.features().history)
            return answered<bool>(Error{.kind = ErrorKind::Compacted});
        return hadChange(store, change, context);
    };
    return chained<bool>(readWitness(store, hasChange ? witness.change.key : readableKey, 0), context, judge);
}

} // namespace etcdscope

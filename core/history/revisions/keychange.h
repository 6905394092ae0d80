// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastvalues.h"

#include <vector>

namespace etcdscope {

/// One change of a key, or several that follow each other, with the key's state before and after.
struct KeyChange
{
    QByteArray key = {};
    qint64 firstRevision = 0;
    qint64 revision = 0; ///< of the last change
    PastValue before = {};
    PastValue after = {};
};

using KeyChanges = std::vector<KeyChange>;

/// Reads the states that are still Loading. One that was compacted becomes Unknown. `oldest` is a guess for
/// readHistorySpan(). Fails with TooLarge if the values have more than 64 MiB.
[[nodiscard]] Call<KeyChanges> readStates(KeyStore &store, KeyChanges changes, qint64 oldest);

/// Sorts changes by key and revision, and joins each with the next one if that begins where it ends.
/// Example: 1 → 2, 2 → 3 and 7 → 8 become 1 → 3 and 7 → 8.
[[nodiscard]] KeyChanges combinedChanges(KeyChanges changes);

} // namespace etcdscope

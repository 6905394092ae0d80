// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// The candidate keys that may have changed since the revision `since`, with their past and present entries.
struct PastEntries
{
    qint64 since = 0;
    qint64 readAt = 0;            ///< the revision of `past`: `since`, or after a compaction the oldest left
    std::vector<Entry> past = {}; ///< the candidates that existed at `readAt`
    std::vector<Entry> present = {}; ///< the candidates that exist now

    // The remaining fields matter only if `since` was compacted.
    /// The candidates that existed at `since` according to the name cache; true = the key had a lease.
    std::map<QByteArray, bool> cached = {};
    bool isCacheComplete = false;             ///< no candidate outside `cached` existed at `since`
    std::optional<qint64> keysSince = {};     ///< the number of all keys at `since`, changed or not
    std::optional<qint64> keysAtReading = {}; ///< the number of all keys at `readAt`

    /// Returns the changes. One with an unknown old value has no `then`. It blocks, so call it on a worker.
    [[nodiscard]] PastChanges inferChanges() const;
};

} // namespace etcdscope

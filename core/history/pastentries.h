// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/pastchange.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// What was read about the keys that may have changed since a revision.
struct PastEntries
{
    qint64 since = 0;
    qint64 readAt = 0;            ///< of `past`: `since`, or the oldest revision that a compaction has left
    std::vector<Entry> past = {}; ///< those of the keys that existed at `readAt`
    std::vector<Entry> present = {}; ///< those that exist now

    // These matter only after a compaction.
    /// Those of the keys that cached names show to have existed at `since`, each with whether it had a lease.
    std::map<QByteArray, bool> cached = {};
    bool isCacheComplete = false;             ///< no other of the keys existed then
    std::optional<qint64> keysSince = {};     ///< how many keys there were, changed or not
    std::optional<qint64> keysAtReading = {}; ///< the same at `readAt`

    /// States only what follows from the fields. It blocks, so call it on a worker.
    [[nodiscard]] PastChanges judge() const;
};

} // namespace etcdscope

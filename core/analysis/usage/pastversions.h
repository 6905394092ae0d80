// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"

#include <memory>
#include <vector>

namespace etcdscope {

class KeyStore;

struct PastVersion
{
    qint64 revision = 0;
    qint64 version = 0;    ///< 0 = it was not read
    qint64 valueSize = -1; ///< -1 = not known
};

/// Consecutive keys, with their versions at the oldest revision that is not compacted.
struct VersionedBatch
{
    EntryBatch entries;
    std::vector<PastVersion> oldest = {}; ///< one for each entry; empty = none was read
};

/// Whether the key must be read at `oldest` to count its old revisions. Not if it is newer than `oldest`,
/// unchanged since then, or at version 2, which means that it was at version 1 then.
[[nodiscard]] inline bool needsOldestVersion(const EntryBatch::Item &key, qint64 oldest)
{
    return key.createRevision <= oldest && key.modRevision > oldest && key.version > 2;
}

/// Fills in VersionedBatch::oldest for the keys that need it. `owner` must not outlive the store.
[[nodiscard]] Call<void> readOldestVersions(KeyStore &store, const std::shared_ptr<VersionedBatch> &batch,
                                            qint64 oldest, QObject *owner);

/// Reads a key at a few revisions between `oldest` and its last change, the oldest first.
[[nodiscard]] Call<std::vector<PastVersion>> samplePastVersions(KeyStore &store, const Entry &key,
                                                                qint64 oldest, QObject *owner);

} // namespace etcdscope

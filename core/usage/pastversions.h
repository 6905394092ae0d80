// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/entry.h"

#include <memory>
#include <vector>

namespace etcdscope {

class KeyStore;

/// A key as it was at a revision.
struct PastVersion
{
    qint64 revision = 0;
    qint64 version = 0;    ///< 0 = it was not read
    qint64 valueSize = -1; ///< -1 = not known
};

/// Keys that follow each other, and what they were at the oldest revision.
struct VersionedBatch
{
    EntryBatch entries;
    std::vector<PastVersion> oldest = {}; ///< one for each entry; empty = none was read
};

/// Whether the number of a key's old revisions depends on its version at `oldest`. A key in its second
/// version that has changed since then was in its first.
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

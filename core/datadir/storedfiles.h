// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"
#include "core/store/recovery.h"

#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

struct MemberFiles;
struct SnapshotContents;
struct SnapshotProgress;

/// A snapshot or a data directory that was read.
struct StoredFiles
{
    std::optional<SnapshotFault> fault = {}; ///< then the rest is null
    std::shared_ptr<const SnapshotContents> contents = {};
    std::shared_ptr<const MemberFiles> member = {}; ///< null for a snapshot
};

/// Reads a snapshot or a database, a data directory or its folder "member", or an archive of one of them.
/// Writes nothing there, and keeps no lock. Blocks.
[[nodiscard]] StoredFiles readStoredFiles(const QString &path, const RecoveryChoice &choice,
                                          SnapshotProgress &progress);

} // namespace etcdscope

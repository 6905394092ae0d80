// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"
#include "core/store/recovery.h"

#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

class RawFile;
struct MemberFiles;
struct SnapshotContents;
struct SnapshotProgress;

struct StoredFiles
{
    std::optional<SnapshotFault> fault = {}; ///< if set, the other fields are null
    std::shared_ptr<const SnapshotContents> contents = {};
    std::shared_ptr<const MemberFiles> member = {}; ///< null for a snapshot
};

/// Replaces RawFile::open() for a path that is not a regular file, such as a pipe. It may block.
using FileOpening = std::optional<SnapshotFault> (*)(const QString &path, RawFile &file,
                                                     const SnapshotProgress &progress);

/// Reads a snapshot, a database, a data directory, its folder "member", or an archive of any of them. Never
/// writes to the source, and keeps no lock in a data directory. Blocks.
///
/// A folder without a member's files fails with NotAFile, and one with several members with SeveralInside. A
/// damaged database fails unless `choice.salvages` is set. If there is a WAL, a missing or unusable database
/// is only a MemberFault, and the contents start out empty.
[[nodiscard]] StoredFiles readStoredFiles(const QString &path, const RecoveryChoice &choice,
                                          SnapshotProgress &progress, FileOpening open = nullptr);

/// Whether readStoredFiles() treats this folder as a data directory, or cannot read it. Lists a few folders,
/// and opens no file. For an archive, use holdsPackedSnapshot().
[[nodiscard]] bool isDataDirectory(const QString &path);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"
#include "core/store/recovery.h"

#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

class RawFile;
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

/// Takes the place of RawFile::open() for a path that names no file, such as a pipe. It may block.
using FileOpening = std::optional<SnapshotFault> (*)(const QString &path, RawFile &file,
                                                     const SnapshotProgress &progress);

/// Reads a snapshot or a database, a data directory or its folder "member", or an archive of one of them.
/// Writes nothing there, and takes no lock in a data directory. Blocks.
///
/// A folder without a member's files gives NotAFile, and one with those of several members SeveralInside. A
/// damaged database gives its fault unless `choice` salvages. With a log beside it, a database that is
/// missing or of no use is a MemberFault, and the contents begin empty.
[[nodiscard]] StoredFiles readStoredFiles(const QString &path, const RecoveryChoice &choice,
                                          SnapshotProgress &progress, FileOpening open = nullptr);

/// Whether readStoredFiles() takes this folder for a data directory. It lists a few folders and opens no
/// file. Also true for a folder that may not be read, so that the opening names the cause. For an archive,
/// ask holdsPackedSnapshot().
[[nodiscard]] bool isDataDirectory(const QString &path);

} // namespace etcdscope

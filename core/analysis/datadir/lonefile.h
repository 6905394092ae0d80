// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class SnapshotInfo;

/// Whether the file is truncated inside the SHA-256 that follows a snapshot's database. All pages are present
/// then, but SnapshotInfo::checksum() is Absent.
[[nodiscard]] bool hasCutChecksum(const SnapshotInfo &snapshot);

/// The number of extra bytes after a snapshot's SHA-256. Such bytes hide the checksum from etcd.
[[nodiscard]] qint64 bytesAfterChecksum(const SnapshotInfo &snapshot);

/// The number of keys at the newest revision. For a damaged database, only the keys that are shown count.
[[nodiscard]] qint64 storedKeyCount(const SnapshotInfo &snapshot);

/// If `path` is the file snap/db of a member that also has a WAL, returns the member's data directory.
/// Otherwise empty. Lists a few folders, so it may block.
[[nodiscard]] QString dataDirectoryOfDatabase(const QString &path);

} // namespace etcdscope

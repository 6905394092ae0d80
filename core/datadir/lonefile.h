// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class SnapshotInfo;

/// Whether the file ends inside the SHA-256 that follows a snapshot's database. All pages are there then,
/// and SnapshotInfo::checksum() is Absent, because there is none to compare.
[[nodiscard]] bool hasCutChecksum(const SnapshotInfo &snapshot);

/// How many bytes follow the SHA-256 of a snapshot. etcd does not find the checksum then.
[[nodiscard]] qint64 bytesAfterChecksum(const SnapshotInfo &snapshot);

/// The number of keys at the newest revision. Of a damaged database, only the kind that is shown.
[[nodiscard]] qint64 storedKeyCount(const SnapshotInfo &snapshot);

/// For the file snap/db of a member that also has a write-ahead log: its data directory. Otherwise empty.
/// Lists a few folders, so it may block.
[[nodiscard]] QString dataDirectoryOfDatabase(const QString &path);

} // namespace etcdscope

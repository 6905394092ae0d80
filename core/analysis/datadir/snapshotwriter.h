// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/store/members.h"

#include <QByteArrayList>
#include <QString>

#include <vector>

namespace etcdscope {

struct SnapshotContents;
struct SnapshotProgress;

/// A summary of a new snapshot: what it contains, and how it differs from its source.
struct WrittenSnapshot
{
    qint64 bytes = 0;
    qint64 revision = 0;
    qint64 keys = 0;
    qint64 versions = 0;
    qint64 leases = 0;
    qint64 users = 0;
    std::vector<Member> members = {};
    QByteArray clusterVersion = {};

    bool hasAuthentication = false;
    /// The source has authentication on, but root could not sign in. So the snapshot has it off.
    bool isAuthenticationTurnedOff = false;
    QByteArrayList usersWithoutPassword = {};
    qint64 keysWithoutLease = 0; ///< keys whose lease was lost; they never expire
    qint64 droppedAlarms = 0;
};

/// Writes `contents` as a snapshot with a SHA-256, which `etcdutl snapshot restore` accepts. Only the owner
/// can read the file, and it appears at `path` only when it is complete. Blocks. An error is of kind
/// Unreadable if the source fails, and otherwise Local.
///
/// For a damaged database, only the newest version of each key is written, marked as compacted, because a
/// history with gaps would be wrong. Alarms are left out: they refer to former members, and would make the
/// new cluster reject requests.
[[nodiscard]] Result<WrittenSnapshot> writeSnapshot(const SnapshotContents &contents,
                                                    const QByteArrayList &usersWithoutPassword,
                                                    const QString &path, SnapshotProgress &progress);

/// Writes and checks a snapshot under a temporary name, and then renames it to `path`. It never replaces an
/// existing file, and leaves no file after an error. Blocks.
[[nodiscard]] Result<WrittenSnapshot> writeNewSnapshot(const SnapshotContents &contents,
                                                       const QByteArrayList &usersWithoutPassword,
                                                       const QString &path, SnapshotProgress &progress);

/// Reads the new file back, and compares it with its SHA-256 and with the counts in `written`. Blocks.
[[nodiscard]] Result<void> checkWrittenSnapshot(const QString &path, const WrittenSnapshot &written,
                                                SnapshotProgress &progress);

} // namespace etcdscope

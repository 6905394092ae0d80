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

/// What a new snapshot has, and where it differs from its source.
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
    qint64 keysWithoutLease = 0; ///< their lease is lost, so they never expire
    qint64 droppedAlarms = 0;
};

/// Writes `contents` as a file that `etcdutl snapshot restore` takes, with its SHA-256, for its owner alone.
/// The file gets its name only when it is whole. Blocks. Errors are of kind Unreadable if the source fails,
/// and else Local.
///
/// Of a damaged database it writes only the newest version of each key, as compacted, because a history with
/// gaps would be false. It leaves out alarms: they name former members, and would make the new cluster refuse
/// requests.
[[nodiscard]] Result<WrittenSnapshot> writeSnapshot(const SnapshotContents &contents,
                                                    const QByteArrayList &usersWithoutPassword,
                                                    const QString &path, SnapshotProgress &progress);

/// Writes and checks a snapshot under another name, and then renames it. So it never replaces a file, and
/// after an error there is none. Blocks.
[[nodiscard]] Result<WrittenSnapshot> writeNewSnapshot(const SnapshotContents &contents,
                                                       const QByteArrayList &usersWithoutPassword,
                                                       const QString &path, SnapshotProgress &progress);

/// Reads the file again, and compares it with its checksum and with what was written. Blocks.
[[nodiscard]] Result<void> checkWrittenSnapshot(const QString &path, const WrittenSnapshot &written,
                                                SnapshotProgress &progress);

} // namespace etcdscope

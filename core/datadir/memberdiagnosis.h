// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/raftlog.h"
#include "core/store/maintenance.h"

#include <QString>

#include <atomic>
#include <vector>

namespace etcdscope {

struct MemberFiles;
struct MemberFolder;

/// The database of a member as it is on disk, before any request is applied.
struct StoredDatabase
{
    enum class State {
        Read, ///< perhaps with a loss
        Missing,
        Empty,    ///< the file has no bytes
        NotRead,  ///< `refusal` says why; empty = it changes too fast
        Unusable, ///< nothing of etcd can be found in it
    };

    State state = State::Missing; ///< of the file "db"
    QString refusal = {};
    bool hasMetaPage = true;
    bool isArchiveDamaged = false;
    bool isReplaced = false; ///< by a newer one that the leader had sent, which the rest is about
    std::vector<Alarm> alarms = {};
    std::vector<quint64> removedMembers = {};
};

/// The snapshots that etcd may start from, newest first.
[[nodiscard]] std::vector<RaftLog::SnapshotMark> agreedSnapshotsOf(const RaftLog &log);

/// Fills in whose the files are, and their faults. `files` has its log, contents and replay. Reads the
/// snapshot files and a part of the log, and blocks. False if it was cancelled.
///
/// Each effect is what etcd 3.4, 3.5, 3.6 and 3.7 were seen to do; tst_memberdiagnosis asks the one at hand.
[[nodiscard]] bool diagnoseMember(MemberFiles &files, const MemberFolder &folder,
                                  const StoredDatabase &database, const std::atomic<bool> &isCancelled);

} // namespace etcdscope

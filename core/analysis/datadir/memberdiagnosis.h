// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/raftlog.h"
#include "core/base/async/stoptoken.h"
#include "core/store/maintenance.h"

#include <QString>

#include <vector>

namespace etcdscope {

struct MemberFiles;
struct MemberFolder;

/// The database of a member as it is on disk, before any request is applied.
struct StoredDatabase
{
    enum class State {
        Read, ///< the database was read, possibly with salvage
        Missing,
        Empty,    ///< the file has no bytes
        NotRead,  ///< `refusal` says why; if that is empty, a running member changed it during every copy
        Unusable, ///< the file contains no etcd data
    };

    State state = State::Missing; ///< of the file "db"
    QString refusal = {};
    bool hasMetaPage = true;
    bool isArchiveDamaged = false;
    /// A newer INDEX.snap.db from the leader was read instead of "db", also for the fields below.
    bool isReplaced = false;
    std::vector<Alarm> alarms = {};
    std::vector<quint64> removedMembers = {};
};

/// The WAL's committed snapshot records, newest first. etcd can start only from one of these.
[[nodiscard]] std::vector<RaftLog::SnapshotMark> agreedSnapshotsOf(const RaftLog &log);

/// Fills in the member's identity and faults. `files` must already have `log`, `contents` and `replay`. Reads
/// the .snap files and part of the WAL, so it blocks. False if it was cancelled.
///
/// Each MemberFault::Effect was observed with etcd 3.4, 3.5, 3.6 and 3.7. tst_memberdiagnosis checks it
/// against the installed etcd.
[[nodiscard]] bool diagnoseMember(MemberFiles &files, const MemberFolder &folder,
                                  const StoredDatabase &database, const StopToken &stop);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/logreplay.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/store/members.h"
#include "core/store/recovery.h"

#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class SnapshotInfo;
struct SnapshotFacts;
struct SnapshotContents;

struct MemberFault
{
    enum class Kind {
        Log,        ///< the WAL is damaged; `log` has the details
        NoLog,      ///< no WAL was found (it may be in a --wal-dir), or all its segments are empty
        LogNotRead, ///< the WAL cannot be read; `words` is the system's error message
        NoDatabase,
        DatabaseNotRead, ///< `words` is the system's error; empty = a running member wrote during each copy
        DatabaseDamaged,
        DatabaseBehind,      ///< the applied index (`index`) is below the snapshot that etcd starts from
        DatabaseAhead,       ///< the applied index (`index`) is beyond the end of the WAL
        MissingSnapshotFile, ///< the .snap file named in `words` is missing or damaged
        Alarm,               ///< an alarm is active; `words` is NOSPACE or CORRUPT
        Removed,
        V2Entries,      ///< a 3.5 WAL has v2 entries up to `index`; 3.6 would panic when it replays them
        DiskFull,       ///< the file system of the WAL has only `index` bytes free
        ArchiveDamaged, ///< the archive itself is damaged, so no other fault is reported
    };
    /// Whether etcd of the member's version can start in spite of the fault.
    enum class Effect { StopsStart, MayStopStart, Starts };

    Kind kind = Kind::Log;
    Effect effect = Effect::MayStopStart;
    std::optional<RaftLogFault> log = {};
    qint64 index = 0;
    QString words = {};
    QString etcdWords = {}; ///< part of etcd's fatal error message; empty = none, or not known
};

/// Everything that was read from one data directory. It is immutable, so threads may share it.
struct MemberFiles
{
    QString path = {};    ///< of the folder or the archive
    bool isInUse = false; ///< a running member uses the directory, so the files may change

    // The member's identity. A field is empty or 0 if the files do not contain it.
    QString name = {};
    quint64 memberId = 0;
    quint64 clusterId = 0;
    QByteArray version = {};
    std::vector<Member> members = {};
    bool hasV2Keys = false;     ///< the .snap file has v2 keys, or the WAL writes one
    bool mayHaveV2Keys = false; ///< hasV2Keys is true, or the files are too incomplete to rule it out
    qint64 lastV2Entry = 0;     ///< the index of the newest v2 request after the .snap file; 0 = none

    std::vector<MemberFault> faults = {}; ///< worst first

    std::shared_ptr<const RaftLog> log = {}; ///< never null, but it may be empty
    /// The database plus the committed WAL entries, or all with Apply::All. Never null, even without a
    /// database.
    std::shared_ptr<const SnapshotContents> contents = {};
    std::shared_ptr<const LogReplay> replay = {}; ///< never null
    /// Whether the database is damaged, and replaying the WAL alone reaches at least the same revision. Only
    /// then does RecoveryChoice::ignoresDatabase take effect. `faults` still reports the damage in that case.
    bool canBeRebuilt = false;
    bool areGapsFilled = false; ///< the WAL has supplied every revision that the damaged database lost

    qint64 databaseIndex = 0; ///< the last WAL index that the database on disk has applied; 0 = unknown
    qint64 databaseBytes = 0;
    /// The file in "snap" that was read: "db", or a newer INDEX.snap.db from the leader. Empty = none.
    QString databaseName = {};

    /// Returns `contents->facts`, so that callers do not need the header of SnapshotContents.
    [[nodiscard]] const SnapshotFacts &facts() const;
    [[nodiscard]] bool has(MemberFault::Kind kind) const;
    [[nodiscard]] bool isOnlyVoter() const;
    /// Whether `contents` may lack committed writes, because the WAL is missing or not applied to its end.
    [[nodiscard]] bool mayLackWrites() const;
    [[nodiscard]] RequestStatus statusOf(const RaftLog::Entry &entry) const;
};

/// Null unless `snapshot` was opened from a data directory.
[[nodiscard]] std::shared_ptr<const MemberFiles> memberFilesOf(const SnapshotInfo *snapshot);

} // namespace etcdscope

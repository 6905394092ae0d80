// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/logreplay.h"
#include "core/datadir/raftlog.h"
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

/// Something that the files of a member prove.
struct MemberFault
{
    enum class Kind {
        Log,        ///< see `log`
        NoLog,      ///< it may be elsewhere (--wal-dir); with StopsStart, its segments are empty
        LogNotRead, ///< `words` are those of the operating system
        NoDatabase,
        DatabaseNotRead, ///< `words` are those of the operating system; empty = a running member changes it
                         ///< too fast
        DatabaseDamaged,
        DatabaseBehind,      ///< it has applied up to `index`, and etcd starts from a later snapshot
        DatabaseAhead,       ///< it has applied up to `index`, and the log ends before
        MissingSnapshotFile, ///< or a damaged one; `words` names it
        Alarm,               ///< `words` names it
        Removed,
        V2Entries,      ///< of etcd 3.5: 3.6 would replay v2 entries up to `index`, and panic
        DiskFull,       ///< the file system of the WAL has only `index` bytes free
        ArchiveDamaged, ///< so the files in it prove no other fault
    };
    /// What etcd of this version does with it, as far as that is known.
    enum class Effect { StopsStart, MayStopStart, Starts };

    Kind kind = Kind::Log;
    Effect effect = Effect::MayStopStart;
    std::optional<RaftLogFault> log = {};
    qint64 index = 0;
    QString words = {};
    QString etcdWords = {}; ///< a part of what etcd stops with; empty = it starts, or that is not known
};

/// All that is known of one data directory. It never changes, so threads may share it.
struct MemberFiles
{
    QString path = {};    ///< of the folder or the archive
    bool isInUse = false; ///< a member runs on it, so the files may change

    // Empty or 0 = the files do not say.
    QString name = {};
    quint64 memberId = 0;
    quint64 clusterId = 0;
    QByteArray version = {};
    std::vector<Member> members = {};
    bool hasV2Keys = false;     ///< the .snap file has some, or the WAL writes one
    bool mayHaveV2Keys = false; ///< that, or the files are too incomplete to tell
    qint64 lastV2Entry = 0;     ///< the index of the newest v2 request after the .snap file; 0 = none

    std::vector<MemberFault> faults = {}; ///< worst first

    std::shared_ptr<const RaftLog> log = {}; ///< never null, but it may be empty
    /// The database, as SnapshotFacts::choice has made it. Never null: without a database it begins empty.
    std::shared_ptr<const SnapshotContents> contents = {};
    std::shared_ptr<const LogReplay> replay = {}; ///< never null
    /// Whether the database is damaged, and the log alone gives at least as much. Only then is
    /// RecoveryChoice::ignoresDatabase followed: the faults stay, and all else is as without a database.
    bool canBeRebuilt = false;
    bool areGapsFilled = false; ///< the WAL has supplied every revision that the damaged database lost

    qint64 databaseIndex = 0; ///< up to which the database on disk has applied the log; 0 = it does not say
    qint64 databaseBytes = 0;
    /// In the folder "snap": "db", or the newer one from the leader that etcd would put in its place. Empty =
    /// none was read.
    QString databaseName = {};

    /// Those of `contents`, for callers that may not know that type.
    [[nodiscard]] const SnapshotFacts &facts() const;
    [[nodiscard]] bool has(MemberFault::Kind kind) const;
    /// Whether this member alone decides, so that no other has its data.
    [[nodiscard]] bool isOnlyVoter() const;
    [[nodiscard]] RequestStatus statusOf(const RaftLog::Entry &entry) const;
};

/// Null unless the store is that of a data directory.
[[nodiscard]] std::shared_ptr<const MemberFiles> memberFilesOf(const SnapshotInfo *snapshot);

} // namespace etcdscope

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
struct SnapshotContents;

/// Something that the files of a member prove.
struct MemberFault
{
    enum class Kind {
        Log, ///< see `log`
        NoLog,
        NoDatabase,
        DatabaseDamaged,
        DatabaseBehind, ///< it has applied up to `index`, and the log no longer has what follows
        DatabaseAhead,  ///< it has applied up to `index`, and the log ends before
        MissingSnapshotFile,
        Alarm, ///< `words` names it
        Removed,
    };
    /// What etcd of this version does with it, as far as that is known.
    enum class Effect { StopsStart, MayStopStart, Starts };

    Kind kind = Kind::Log;
    Effect effect = Effect::MayStopStart;
    std::optional<RaftLogFault> log = {};
    qint64 index = 0;
    QString words = {};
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

    std::vector<MemberFault> faults = {}; ///< worst first

    std::shared_ptr<const RaftLog> log = {}; ///< never null, but it may be empty
    /// The database, as SnapshotFacts::choice has made it. Never null: without a database it begins empty.
    std::shared_ptr<const SnapshotContents> contents = {};
    std::shared_ptr<const LogReplay> replay = {}; ///< never null

    [[nodiscard]] RequestStanding standingOf(const RaftLog::Entry &entry) const;
};

/// Null unless the store is that of a data directory.
[[nodiscard]] std::shared_ptr<const MemberFiles> memberFilesOf(const SnapshotInfo *snapshot);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/store/members.h"

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RaftLog;
struct MemberFiles;
struct MemberStatus;

/// A key whose latest change would be lost if the cluster were recovered from the chosen survivor.
struct LostKey
{
    static constexpr size_t maxKeys = 10'000; ///< the limit for one list of lost keys

    QByteArray key = {};
    QByteArray rangeEnd = {}; ///< set for a range delete that is known only from the WAL
    bool isDelete = false;
    bool isOnlyRequested = false; ///< from the WAL only: maybe rejected, or in a branch that was not taken
    qint64 revision = 0;          ///< the revision of the key's last change; 0 = not known
    /// The index of the member in whose WAL the request was found. Empty if it is SurvivorLoss::source.
    std::optional<size_t> foundOn = {};
};

/// A remaining member of a cluster that lost its quorum: either a running member or a data directory. It has
/// only what a comparison needs, and is cheap to copy. An empty or 0 field means "not known".
struct Survivor
{
    /// Why the cluster should not be recovered from this survivor.
    enum class Flaw { None, Damaged, Removed, Learner, OtherCluster };

    [[nodiscard]] static Survivor of(const Member &member, const MemberStatus &status);
    /// `files` must be read with Apply::Agreed. The result refers to their WAL, not their database. Blocks.
    [[nodiscard]] static Survivor of(const MemberFiles &files, const StopToken &stop);

    QString path = {}; ///< the data directory or archive; empty for a running member that was queried
    QString name = {};
    quint64 memberId = 0;
    quint64 clusterId = 0;
    QByteArray version = {};
    std::vector<Member> members = {};
    Flaw flaw = Flaw::None;
    bool isInUse = false;     ///< a running member used the files while they were read
    bool isForced = false;    ///< the result of shouldForceNewCluster()
    bool hasDiverged = false; ///< a running member whose data is known to differ from that of others

    /// The term of the last WAL entry. A running member reports only its current term. That grows with each
    /// failed election, so it says nothing about the member's data.
    qint64 term = 0;
    qint64 lastIndex = 0; ///< the last WAL index; for a running member, its commit index
    qint64 appliedIndex = 0;
    /// The last entry that --force-new-cluster keeps: the higher of stored commit index and applied index.
    qint64 keptIndex = 0;
    qint64 revision = 0; ///< the store's revision at `keptIndex`
    qint64 commit = 0;   ///< the WAL's commit index; may exceed `keptIndex` if the WAL is damaged

    std::shared_ptr<const RaftLog> log = {};
    /// For each key that changed after revision `changesSince` and up to `revision`: its last change, newest
    /// first. Null if the database does not have that history.
    std::shared_ptr<const std::vector<LostKey>> changes = {};
    qint64 changesSince = 0;
};

/// Whether to recover with --force-new-cluster instead of a snapshot, which would lose v2 keys. It needs a
/// stopped member without flaws whose stored commit index is up to date, because etcd cuts the WAL there.
[[nodiscard]] bool shouldForceNewCluster(const MemberFiles &files);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RaftLog;
struct MemberFiles;
struct MemberStatus;

/// A key that a survivor lacks a change of.
struct LostKey
{
    static constexpr size_t maxKeys = 10'000; ///< in one list

    QByteArray key = {};
    QByteArray rangeEnd = {}; ///< of a deletion that is only known as a request
    bool isDelete = false;
    bool isOnlyRequested = false; ///< it may have been refused, or stand in the other branch of a transaction
    qint64 revision = 0;          ///< of the last change; 0 = not known
    /// The survivor whose log has the request, if that is not the source of the loss.
    std::optional<size_t> foundOn = {};
};

/// A member that is left of a cluster without a quorum: one that answers, or the files of one. It has only
/// what a comparison needs, and is cheap to copy. Empty or 0 = not known.
struct Survivor
{
    /// Why the cluster should not go on from it.
    enum class Flaw { None, Damaged, Removed, Learner, OtherCluster };

    [[nodiscard]] static Survivor of(const Member &member, const MemberStatus &status);
    /// `files` were read with Apply::Agreed. The survivor keeps their log, but not their database. Blocks.
    [[nodiscard]] static Survivor of(const MemberFiles &files, const std::atomic<bool> &isCancelled);

    QString path = {}; ///< empty = it answers
    QString name = {};
    quint64 memberId = 0;
    quint64 clusterId = 0;
    QByteArray version = {};
    std::vector<Member> members = {};
    Flaw flaw = Flaw::None;
    bool isInUse = false;  ///< a member ran on the files while they were read
    bool isForced = false; ///< see shouldForceNewCluster()

    /// Of the last entry of the log. A member that answers tells only its present term, which grows with each
    /// election that fails, and so says nothing about its data.
    qint64 term = 0;
    qint64 lastIndex = 0; ///< for a member that answers, the last index that it knows to be agreed
    qint64 appliedIndex = 0;
    /// --force-new-cluster drops the entries after this one: the stored commit, or what the database has
    /// applied if that is more.
    qint64 keptIndex = 0;
    qint64 revision = 0; ///< at `keptIndex`
    qint64 commit = 0;   ///< as its log stores it; more than `keptIndex` if it stands behind damage

    std::shared_ptr<const RaftLog> log = {};
    /// The last change of each key that has changed after `changesSince` and up to `revision`, newest first.
    /// Null if the database cannot tell.
    std::shared_ptr<const std::vector<LostKey>> changes = {};
    qint64 changesSince = 0;
};

/// Whether to recover with --force-new-cluster instead of a snapshot, because only that keeps v2 keys. False
/// if the stored commit index may lag the database: etcd cuts the WAL there, so members that join would lack
/// writes.
[[nodiscard]] bool shouldForceNewCluster(const MemberFiles &files);

} // namespace etcdscope

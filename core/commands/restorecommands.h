// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/filepaths.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <vector>

namespace etcdscope {

enum class Installation { Plain, Kubeadm, K3s, Rke2 };

/// A random --initial-cluster-token. With a token that was used before, the cluster would get the same ID
/// again, and accept a member that returns with its old data.
[[nodiscard]] QString freshClusterToken();

/// The goal of a recovery, and the known facts about the cluster. An empty or zero field means unknown.
struct RestoreTask
{
    enum class Goal {
        RestoreSnapshot, ///< a new cluster from a file
        SaveSurvivor,    ///< quorum is lost: save the files of `memberId` as a snapshot, to restore later
        KeepSurvivor,    ///< quorum is lost: force `memberId` to run alone, then let the others rejoin
        ReplaceMember,   ///< the others have a quorum: `memberId` leaves, and joins again without its data
    };

    Goal goal = Goal::RestoreSnapshot;
    std::vector<Member> members = {};
    quint64 memberId = 0;
    QByteArray version = {}; ///< of etcd, or of the cluster, such as "3.5.0"

    // These fields are used only for Goal::RestoreSnapshot.
    QString snapshotPath = {};
    bool hasChecksum = true;
    QString packing = {};            ///< such as "gzip" or "tar.zst"; empty = not packed
    QString nameInArchive = {};      ///< the snapshot's file name inside a zip or tar
    std::vector<Alarm> alarms = {};  ///< the alarms that the snapshot has stored
    QList<quint64> restoredIds = {}; ///< the members chosen to get the snapshot; see getsSnapshot()
    QString token = freshClusterToken();
};

struct RestoreStep
{
    enum class Kind {
        StopClients,
        StopAll,
        Stop,
        Unpack,
        AddChecksum, ///< k3s and RKE2 refuse a snapshot without a checksum
        SaveSnapshot,
        Restore,
        Retire, ///< take a member that does not get the snapshot out of service
        StartRestored,
        ClearAlarms,
        CopyData,
        ForceNewCluster,
        StartNormally,
        Remove,
        Add,
        Join,
        Promote,
        ResumeKubernetes,
        Check,
    };

    Kind kind = Kind::Check;
    QString member = {};  ///< the name of the member that the step is for; empty = all, or unknown
    QString peerUrl = {}; ///< that member's first peer URL
    /// POSIX shell commands to paste at once. They stop at the first failure, and never delete data. Empty if
    /// the step is manual, such as stopping the cluster's clients.
    QString commands = {};
    /// The shell variables that the user must set first, such as "DATA_DIR". Otherwise no command runs.
    QStringList variables = {};
    /// The flags that the user must first set in etcd's configuration, as "name=value" with a shell-quoted
    /// value. The commands check this and otherwise refuse to run.
    QStringList settings = {};
};

[[nodiscard]] std::vector<RestoreStep> restoreSteps(const RestoreTask &task, Installation installation);

/// Returns how commands that run on a member's host refer to the local file `path`. A Windows path means
/// nothing on that POSIX host, so it becomes "./FILENAME".
[[nodiscard]] QString pathOnMember(const QString &path, PathRules rules = systemPathRules);
/// Turns advertised URLs into a --listen-*-urls value. Host names become 0.0.0.0, as etcd cannot bind them.
[[nodiscard]] QString listenUrls(QStringList advertised);

} // namespace etcdscope

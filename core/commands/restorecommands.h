// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/filepaths.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <vector>

namespace etcdscope {

/// How etcd was set up.
enum class Installation { Plain, Kubeadm, K3s, Rke2 };

/// A random --initial-cluster-token. With a token that was used before, the cluster would get the same ID
/// again, and accept a member that returns with its old data.
[[nodiscard]] QString freshClusterToken();

/// What is to be done to a cluster, and what is known of it. Empty or 0 = not known.
struct RestoreTask
{
    enum class Goal {
        RestoreSnapshot, ///< a new cluster from a file
        SaveSurvivor,    ///< the quorum is lost: the files of `memberId` become a snapshot, to be restored
        KeepSurvivor,    ///< the quorum is lost: `memberId` is forced to go on alone, and the others join it
        ReplaceMember,   ///< the others have a quorum: `memberId` leaves, and joins again without its data
    };

    Goal goal = Goal::RestoreSnapshot;
    std::vector<Member> members = {};
    quint64 memberId = 0;
    QByteArray version = {}; ///< of etcd, or of the cluster, such as "3.5.0"

    // For RestoreSnapshot.
    QString snapshotPath = {};
    bool hasChecksum = true;
    QString packing = {};            ///< as in SnapshotFacts
    QString nameInArchive = {};      ///< likewise
    std::vector<Alarm> alarms = {};  ///< stored in the file
    QList<quint64> restoredIds = {}; ///< the members that the user has chosen; see getsSnapshot()
    QString token = freshClusterToken();
};

/// One thing to do, on one host or on several.
struct RestoreStep
{
    enum class Kind {
        StopClients,
        StopAll,
        Stop,
        Unpack,
        AddChecksum, ///< k3s and RKE2 refuse a file without one
        SaveSnapshot,
        Restore,
        Retire, ///< a member that does not get the snapshot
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
    QString member = {};  ///< the name of the member that it is about; empty = all, or the name is not known
    QString peerUrl = {}; ///< the first one of that member
    /// For a POSIX shell, as one paste that ends at the first failure. Empty if the user has to do it in a
    /// way that only they know. Nothing in it deletes data.
    QString commands = {};
    /// The shell variables that stand for what is not known, such as "DATA_DIR". While one of them is not
    /// set, none of the commands runs.
    QStringList variables = {};
    /// What the user first sets in the configuration of the service, as "flag=word for the shell". The
    /// commands refuse to run without it.
    QStringList settings = {};
};

/// Returns the steps in their order. Runs nothing.
[[nodiscard]] std::vector<RestoreStep> restoreSteps(const RestoreTask &task, Installation installation);

/// What commands for a member's host call a file of this computer. A POSIX host has no path of Windows, so
/// the file is then taken from the current folder.
[[nodiscard]] QString pathOnMember(const QString &path, PathRules rules = systemPathRules);
/// Returns the value for --listen-peer-urls or --listen-client-urls. etcd cannot listen on a host name.
[[nodiscard]] QString listenUrls(QStringList advertised);

} // namespace etcdscope

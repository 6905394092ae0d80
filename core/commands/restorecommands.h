// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/filepaths.h"
#include "core/store/members.h"

#include <QByteArray>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

#include <vector>

namespace etcdscope {

/// How etcd was set up.
enum class Installation { Plain, Kubeadm, K3s, Rke2 };

/// What is to be done to a cluster, and what is known of it. Empty or 0 = not known.
struct RestoreTask
{
    enum class Goal {
        RestoreSnapshot, ///< a new cluster from a file
        KeepSurvivor,    ///< the quorum is lost: `memberId` goes on alone, and the others join it
        ReplaceMember,   ///< the others have a quorum: `memberId` leaves, and joins again without its data
    };

    Goal goal = Goal::RestoreSnapshot;
    std::vector<Member> members = {};
    quint64 memberId = 0;
    QByteArray version = {};   ///< of etcd, or of the cluster, such as "3.5.0"
    bool isKubernetes = false; ///< only Installation::Plain asks; the others always are

    // For RestoreSnapshot.
    QString snapshotPath = {};
    bool hasChecksum = true;
    QString packing = {};       ///< as in SnapshotFacts
    QString nameInArchive = {}; ///< likewise
};

/// One thing to do, on one host or on several.
struct RestoreStep
{
    enum class Kind {
        StopAll,
        Stop,
        Unpack,
        AddChecksum, ///< k3s and RKE2 refuse a file without one
        Restore,
        StartRestored,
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
    QString member = {}; ///< the name of the member that it is about; empty = all, or the name is not known
    /// For a POSIX shell, as one paste that ends at the first failure. Empty if the user has to do it in a
    /// way that only they know. Nothing in it deletes data.
    QString commands = {};
    /// The shell variables that stand for what is not known, such as "DATA_DIR". While one of them is not
    /// set, none of the commands runs.
    QStringList variables = {};
};

/// Returns the steps in their order. Runs nothing.
[[nodiscard]] std::vector<RestoreStep> restoreSteps(const RestoreTask &task, Installation installation);

/// What commands for a member's host call a file of this computer. A POSIX host has no path of Windows, so
/// the file is then taken from the current folder.
[[nodiscard]] QString pathOnMember(const QString &path, PathRules rules = systemPathRules);
/// Whether the tools of this version have --bump-revision and --mark-compacted.
[[nodiscard]] bool canBumpRevision(const QVersionNumber &version);
/// Returns the value for --listen-peer-urls or --listen-client-urls. etcd cannot listen on a host name.
[[nodiscard]] QString listenUrls(QStringList advertised);

} // namespace etcdscope

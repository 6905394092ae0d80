// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/restoresteptext.h"

#include "core/commands/restoredmembers.h"
#include "ui/analysis/datadir/sentences.h"
#include "ui/text/keytext.h"
#include "ui/workspace/chosenshell.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

QString RestoreStepText::generalAdvice(Installation installation)
{
    return joinSentences(
        {tr("Etcdscope runs none of these commands. None of them deletes data: old data is moved aside."),
         installation == Installation::Plain
             ? tr("Run them as root. Without systemd, replace the systemctl lines. Treat a separate "
                  "--wal-dir as the commands treat member/wal. etcdctl takes certificates and the root login "
                  "from your ETCDCTL_ variables.")
             : tr("These commands are untested on this kind of installation, and assume its default paths. "
                  "Run them as root. etcdctl and etcdutl may have to be installed first."),
         memberShellNote()});
}

RestoreStepText RestoreStepText::of(const RestoreStep &step, const RestoreTask &task,
                                    Installation installation)
{
    RestoreStepText text = ofKind(step, task, installation);
    QStringList lines{text.advice};
    if (step.commands.contains(u"--bump-revision")) {
        lines += tr(
            "The revision is bumped and the history compacted, so that watchers such as Kubernetes reload. "
            "This needs the tools of etcd 3.4.27, 3.5.10 or newer. Use the same release on every member.");
    } else if (step.kind == RestoreStep::Kind::ForceNewCluster || step.kind == RestoreStep::Kind::Restore) {
        lines += tr("This does not raise the revision. If Kubernetes has seen a newer one, its watchers miss "
                    "changes until they are restarted, on all nodes.");
    }
    const auto isUnknown = [&](const Member &one) {
        return one.peerUrls.first() == step.peerUrl && hasUnknownRole(one, task);
    };
    if (step.kind == RestoreStep::Kind::Restore && std::ranges::any_of(distinctMembers(task), isUnknown))
        lines += tr("The name and role of this member are unknown. It is restored as a voter, and takes its "
                    "name from its service.");
    if (!step.settings.isEmpty()) {
        lines += tr("First set this in CONFIG_FILE, in that file's syntax, and keep all other settings:");
        lines += step.settings;
    }
    if (step.kind == RestoreStep::Kind::Restore && !task.hasChecksum &&
        step.commands.contains(u"--skip-hash-check"))
        lines += tr("The file has no checksum, so etcd cannot tell whether it is complete.");
    QStringList variables;
    for (const QString &name : step.variables)
        variables += variableText(name);
    if (!variables.isEmpty())
        lines += tr("Set these shell variables first, or nothing runs: %1").arg(variables.join(tr(", ")));
    text.advice = lines.join(u'\n').trimmed();
    return text;
}

QString RestoreStepText::variableText(const QString &name)
{
    if (name == u"SERVICE")
        return tr("SERVICE (etcd's systemd unit)");
    if (name == u"DATA_DIR")
        return tr("DATA_DIR (the service's --data-dir, which must exist and belong to its user)");
    if (name == u"CONFIG_FILE")
        return tr("CONFIG_FILE (the unit, environment or YAML file with etcd's settings)");
    if (name == u"ENDPOINTS")
        return tr("ENDPOINTS (the client URLs of all running voters, separated by commas)");
    if (name == u"INITIAL_CLUSTER")
        return tr("INITIAL_CLUSTER (name=peer URL of every member, separated by commas)");
    if (name == u"SERVER_FLAGS")
        return tr("SERVER_FLAGS (the service's flags after “server”, or empty; also export the variables of "
                  "its environment file)");
    return name;
}

RestoreStepText RestoreStepText::ofKind(const RestoreStep &step, const RestoreTask &task,
                                        Installation installation)
{
    using enum RestoreStep::Kind;
    const bool isPlain = installation == Installation::Plain;
    const bool isKubeadm = installation == Installation::Kubeadm;
    const bool isEmbedded = !isPlain && !isKubeadm;
    const bool isOfOthers = task.goal != RestoreTask::Goal::ReplaceMember && step.kind >= Add;
    const QString name = !step.member.isEmpty()    ? shortName(step.member.toUtf8())
                         : !step.peerUrl.isEmpty() ? shortName(step.peerUrl.toUtf8())
                         : step.kind == Restore    ? tr("every member")
                         : isOfOthers              ? tr("each other member")
                                                   : tr("the member");
    const QString stopping = isKubeadm ? tr("The kubelet stops a pod whose manifest is moved away.")
                             : installation == Installation::Rke2
                                 ? tr("This stops all pods of the node, because etcd is one of them.")
                                 : QString();
    const QString refusedReset =
        tr("If the configuration has a “server” address, take it out for this step.");
    const QString there =
        step.member.isEmpty() ? tr("Run this on its host.") : tr("Run this on the host of %1.").arg(name);
    const QString onRunning = tr("Run this on the host of a running member.");
    switch (step.kind) {
    case StopClients:
        return {tr("Stop the clients"), tr("If Kubernetes uses this cluster, stop all API servers now. They "
                                           "would keep serving their cached state.")};
    case StopAll:
        return {tr("Stop etcd on every member"),
                joinSentences({stopping, isPlain ? QString() : tr("This also stops the API servers."),
                               tr("A member that cannot be reached must not come back with its old data.")})};
    case Stop:
        return {tr("Stop etcd on %1").arg(name), stopping};
    case Unpack:
        return {tr("Decompress the snapshot"), tr("etcd cannot restore a compressed file.")};
    case AddChecksum:
        return {tr("Create a snapshot with a checksum"),
                tr("k3s and RKE2 reject this file, because it has no checksum. “Save as Snapshot…” writes "
                   "one that they accept.")};
    case SaveSnapshot:
        return {
            tr("Create a snapshot from the database and WAL of %1").arg(name),
            tr("If its data directory is on another host, copy it here after etcd has stopped. Then choose "
               "“Save as Snapshot…” below, which leaves the folder unchanged and shows the remaining steps. "
               "Do not use --force-new-cluster: it can leave acknowledged writes on this member only.")};
    case Retire:
        return {tr("Keep %1 out of the cluster").arg(name),
                joinSentences({there, tr("Skip this if the host is gone. The member is not restored, and "
                                         "must stay stopped until you add it again on the Cluster page.")})};
    case ClearAlarms:
        return {
            tr("Clear the stored alarms"),
            joinSentences({onRunning, tr("The snapshot has an alarm, so the restored cluster refuses writes. "
                                         "For NOSPACE, the history is compacted first; if it returns, raise "
                                         "the quota. After CORRUPT, the snapshot's data may be wrong.")})};
    case Restore:
        if (isEmbedded) {
            return {tr("Restore the snapshot on one server"),
                    joinSentences(
                        {tr("Copy the file there first. On a new host, add --token with the token of the old "
                            "cluster."),
                         refusedReset})};
        }
        return {
            tr("Restore the snapshot on %1").arg(name),
            tr("Copy the file there first. Keep this page open: all members need the same file and this "
               "plan's token. If a host is gone, uncheck it under “Members to Restore” before you begin.")};
    case StartRestored:
        if (isEmbedded)
            return {tr("Start that server")};
        return {tr("Start etcd on every restored member"),
                tr("Each keeps its own flags, including TLS and authentication. The cluster answers when a "
                   "majority runs.")};
    case CopyData:
        return {tr("Copy the data of %1").arg(name),
                joinSentences({there, tr("The next step changes it permanently.")})};
    case ForceNewCluster:
        return {
            tr("Make %1 a single-member cluster").arg(name),
            isEmbedded
                ? joinSentences({there, refusedReset, tr("Wait until it says that it can be restarted.")})
                : joinSentences({there, tr("Unlike a snapshot, this keeps v2 keys. It is only safe if the "
                                           "member has not run since the compared files were taken.")})};
    case StartNormally:
        return {tr("Start %1 without that flag").arg(name),
                joinSentences(
                    {there,
                     isEmbedded
                         ? QString()
                         : tr("This fails until etcd serves clients. With --force-new-cluster, each restart "
                              "would drop the other members again.")})};
    case Remove:
        return {tr("Remove %1 from the cluster").arg(name),
                tr("Run this on a healthy member. It needs a quorum.")};
    case Add:
        return {tr("Add %1 to the cluster").arg(name),
                joinSentences({onRunning, tr("Finish one member before you add the next. If etcd reports an "
                                             "unhealthy cluster, wait a few seconds and retry.")})};
    case Join:
        return {
            tr("Start %1 without its old data").arg(name),
            joinSentences(
                {there, isEmbedded
                            ? tr("Take one server at a time. Its configuration needs the token and the "
                                 "“server” address of a running server, or it starts a cluster of its own.")
                            : tr("--initial-cluster must list the members printed by the previous step.")})};
    case Promote:
        return {tr("Promote %1").arg(name),
                joinSentences({onRunning,
                               tr("etcd refuses this until the member has caught up, so retry if needed.")})};
    case ResumeKubernetes:
        return {tr("Start Kubernetes on every control plane node")};
    case Check:
        return {tr("Verify one cluster ID and equal hashes"),
                joinSentences(
                    {onRunning,
                     tr("Retry while members are starting. Do not continue until it prints “Verified”."),
                     task.goal == RestoreTask::Goal::ReplaceMember
                         ? QString()
                         : tr("Then restart clients that keep a cache, such as the API "
                              "servers and controllers of "
                              "Kubernetes. They may have seen newer revisions.")})};
    }
    return {};
}

} // namespace etcdscope

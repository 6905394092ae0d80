// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/restoresteptext.h"

#include "ui/datadir/sentences.h"
#include "ui/text/keytext.h"
#include "ui/workspace/chosenshell.h"

#include <QStringList>

namespace etcdscope {

QString RestoreStepText::note(Installation installation)
{
    return joinSentences(
        {tr("Etcdscope runs none of these commands. None of them deletes data: old data is moved aside."),
         installation == Installation::Plain
             ? tr("Run them as the user that etcd runs as. DATA_DIR is the member's --data-dir; copy or "
                  "move a separate --wal-dir with it. etcdctl takes certificates and login from your "
                  "ETCDCTL_ variables.")
             : tr("Run them as root. They assume the default paths. etcdctl and etcdutl may have to be "
                  "installed first."),
         memberShellNote()});
}

RestoreStepText RestoreStepText::of(const RestoreStep &step, const RestoreTask &task,
                                    Installation installation)
{
    RestoreStepText text = ofKind(step, task, installation);
    QStringList lines{text.advice};
    if (step.commands.contains(u"--bump-revision")) {
        lines += tr("The revision is raised, so that Kubernetes reads everything again. That needs the tools "
                    "of etcd 3.4.28, 3.5.10 or newer. Use the same flags on every member.");
    }
    if (step.kind == RestoreStep::Kind::ForceNewCluster) {
        const bool isEmbedded = installation == Installation::K3s || installation == Installation::Rke2;
        lines += joinSentences(
            {tr("This does not raise the revision. If Kubernetes has seen a newer one, its watchers miss "
                "changes until they are restarted, on all nodes."),
             isEmbedded ? QString()
                        : tr("To avoid that, leave these steps here: open the member's data directory in a "
                             "tab, use “Save as Snapshot…”, and restore that file with --bump-revision and "
                             "--mark-compacted (etcd 3.4.28, 3.5.10 or newer).")});
    }
    if (step.kind == RestoreStep::Kind::Restore && !task.hasChecksum &&
        step.commands.contains(u"--skip-hash-check"))
        lines += tr("The file has no checksum, so etcd cannot tell whether it is complete.");
    if (!step.variables.isEmpty())
        lines +=
            tr("Set these shell variables first, or nothing runs: %1").arg(step.variables.join(tr(", ")));
    text.advice = lines.join(u'\n').trimmed();
    return text;
}

RestoreStepText RestoreStepText::ofKind(const RestoreStep &step, const RestoreTask &task,
                                        Installation installation)
{
    using enum RestoreStep::Kind;
    const bool isPlain = installation == Installation::Plain;
    const bool isKubeadm = installation == Installation::Kubeadm;
    const bool isEmbedded = !isPlain && !isKubeadm;
    const bool isOfOthers = task.goal != RestoreTask::Goal::ReplaceMember && step.kind >= Add;
    const QString name = !step.member.isEmpty() ? shortName(step.member.toUtf8())
                         : isOfOthers           ? tr("each other member")
                                                : tr("the member");
    const QString stopping = isPlain
                                 ? tr("Stop it as you usually do, for example with “systemctl stop etcd”.")
                             : isKubeadm ? tr("The kubelet stops a pod whose manifest is moved away.")
                             : installation == Installation::Rke2
                                 ? tr("This stops all pods of the node, because etcd is one of them.")
                                 : QString();
    const QString refusedReset =
        tr("If the configuration has a “server” address, take it out for this step.");
    const QString usualFlags =
        tr("Add the member's other flags, or put these flags into its service and start that.");
    const QString there =
        step.member.isEmpty() ? tr("Run this on its host.") : tr("Run this on the host of %1.").arg(name);
    const QString onRunning = tr("Run this on the host of a running member.");
    switch (step.kind) {
    case StopAll:
        return {tr("Stop etcd on every member"),
                joinSentences(
                    {stopping, tr("A member that cannot be reached must not come back with its old data.")})};
    case Stop:
        return {tr("Stop etcd on %1").arg(name), stopping};
    case Unpack:
        return {tr("Unpack the snapshot"), tr("etcd cannot restore a packed file.")};
    case AddChecksum:
        return {tr("Make a snapshot with a checksum"),
                tr("k3s and RKE2 refuse this file, because it has none. “Save as Snapshot…” writes a file "
                   "that they take.")};
    case Restore:
        if (isEmbedded) {
            return {tr("Restore the snapshot on one server"),
                    joinSentences(
                        {tr("Copy the file there first. On a new host, add --token with the token of the old "
                            "cluster."),
                         refusedReset})};
        }
        return {tr("Restore the snapshot on %1").arg(name),
                tr("Copy the file there first. Every member needs the same file.")};
    case StartRestored:
        if (isEmbedded)
            return {tr("Start that server")};
        return {tr("Start etcd on every member"),
                isPlain ? tr("Start it as you usually do. The cluster answers when a majority runs.")
                        : QString()};
    case CopyData:
        return {tr("Copy the data of %1").arg(name),
                joinSentences({there, tr("The next step changes it for good.")})};
    case ForceNewCluster:
        return {tr("Make %1 a cluster of its own").arg(name),
                isEmbedded
                    ? joinSentences({there, refusedReset, tr("Wait until it says that it can be restarted.")})
                    : joinSentences({there, isPlain ? usualFlags : QString()})};
    case StartNormally:
        return {tr("Start %1 without that flag").arg(name),
                joinSentences(
                    {there,
                     isEmbedded ? QString()
                     : isPlain
                         ? tr("When it serves clients, stop it and start it as you usually do. With "
                              "--force-new-cluster, each restart would drop the other members again.")
                         : tr("This fails until etcd serves clients. With --force-new-cluster, each restart "
                              "would drop the other members again.")})};
    case Remove:
        return {tr("Remove %1 from the cluster").arg(name),
                tr("Run this on a healthy member. It needs a quorum.")};
    case Add:
        return {
            tr("Add %1 to the cluster").arg(name),
            joinSentences(
                {onRunning,
                 tr("Finish one member before you add the next. If etcd calls the cluster unhealthy, wait a "
                    "few seconds and repeat.")})};
    case Join:
        return {
            tr("Start %1 without its old data").arg(name),
            joinSentences(
                {there,
                 isEmbedded ? tr("Take one server at a time. Its configuration needs the token and the "
                                 "“server” address of a running server, or it starts a cluster of its own.")
                            : tr("--initial-cluster must list the members that the step "
                                 "before has printed."),
                 isPlain ? usualFlags : QString()})};
    case Promote:
        return {
            tr("Let %1 vote").arg(name),
            joinSentences({onRunning, tr("etcd refuses this until the member has caught up. Then repeat.")})};
    case ResumeKubernetes:
        return {tr("Start Kubernetes on every control plane node")};
    case Check:
        return {tr("Check the cluster"),
                joinSentences({onRunning, task.goal == RestoreTask::Goal::ReplaceMember
                                              ? QString()
                                              : tr("Then restart clients that keep a cache, such as the API "
                                                   "servers and controllers of "
                                                   "Kubernetes. They may have seen newer revisions.")})};
    }
    return {};
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "ui/window/paletteterms.h"

#include "ui/window/commandpalette.h"

#include <QLatin1String>
#include <QString>

namespace etcdscope {

namespace {

/// The names that commands had in earlier releases, so that a search for an old name still finds them.
QList<std::pair<QByteArray, QString>> formerCommandNames()
{
    return {
        {"access.assign", CommandPalette::tr("Give or Revoke a Role")},
        {"access.disable", CommandPalette::tr("Turn Authentication Off")},
        {"access.enable", CommandPalette::tr("Turn Authentication On")},
        {"access.permit", CommandPalette::tr("New Permission")},
        {"changes.filter", CommandPalette::tr("Find a Key")},
        {"changes.forget", CommandPalette::tr("Forget What I Changed")},
        {"cluster.metrics", CommandPalette::tr("Set the Address of Metrics")},
        {"cluster.readLocally", CommandPalette::tr("Read Keys from the Connected Member Alone")},
        {"cluster.update", CommandPalette::tr("Change Peer Addresses")},
        {"connections.clone", CommandPalette::tr("Clone")},
        {"connections.find", CommandPalette::tr("Find a Connection")},
        {"datadir.details", CommandPalette::tr("Facts and Members")},
        {"datadir.whatToDo", CommandPalette::tr("What to Do")},
        {"file.openFile", CommandPalette::tr("Open a File")},
        {"file.openFolder", CommandPalette::tr("Open a Data Directory")},
        {"file.pasteLog", CommandPalette::tr("Paste a Log of etcd")},
        {"file.restoreSessions", CommandPalette::tr("Restore Sessions at Start")},
        {"keys.copyValue", CommandPalette::tr("Copy As: Value")},
        {"keys.cut", CommandPalette::tr("Cut Key")},
        {"keys.paste", CommandPalette::tr("Paste Keys")},
        {"keys.recognizeApps", CommandPalette::tr("Recognize Apps in This Connection")},
        {"keys.recognizeFolder", CommandPalette::tr("Recognize the App in This Folder")},
        {"leases.putBack", CommandPalette::tr("Create Again")},
        {"locks.acquire", CommandPalette::tr("Take a Lock")},
        {"locks.clear", CommandPalette::tr("Clear Free Locks")},
        {"locks.copyCompare", CommandPalette::tr("Copy as Compare")},
        {"locks.prefixes", CommandPalette::tr("Look Under Another Prefix")},
        {"maintenance.raiseAlarm", CommandPalette::tr("Raise an Alarm")},
        {"maintenance.recover", CommandPalette::tr("End NOSPACE")},
        {"maintenance.snapshot", CommandPalette::tr("Snapshot")},
        {"playground.fillQuota", CommandPalette::tr("Fill the Quota")},
        {"playground.openFiles", CommandPalette::tr("Open the Stopped Member's Data Directory")},
        {"playground.rejoin", CommandPalette::tr("Undo the Split")},
        {"playground.split", CommandPalette::tr("Split the Cluster")},
        {"playground.startRunaway", CommandPalette::tr("Start a Runaway Writer")},
        {"playground.stopLeader", CommandPalette::tr("Stop the Leader")},
        {"playground.stopRunaway", CommandPalette::tr("Stop the Runaway Writer")},
        {"requests.keyHistory", CommandPalette::tr("History of the Key")},
        {"requests.tickAll", CommandPalette::tr("Tick All Keys")},
        {"requests.tickNone", CommandPalette::tr("Tick No Key")},
        {"session.learnEndpoints", CommandPalette::tr("Update Endpoints from Member List")},
        {"session.pinLog", CommandPalette::tr("Log Below")},
        {"snapshot.restoreCommands", CommandPalette::tr("Commands to Replace This Member")},
        {"timeline.back", CommandPalette::tr("Back to the Span Before")},
        {"timeline.keys", CommandPalette::tr("Keys Before This")},
        {"usage.culprit", CommandPalette::tr("Select the Largest")},
    };
}

} // namespace

QHash<QByteArray, QStringList> paletteTerms()
{
    const auto list = [](const QString &terms) { return terms.split(QLatin1String(", ")); };
    QHash<QByteArray, QStringList> terms{
        {"cluster.showMember", list(CommandPalette::tr("statistics, member details, raft status"))},
        {"cluster.readLocally",
         list(CommandPalette::tr("quorum reads, linearizable reads, serializable reads, consistency"))},
        {"cluster.recoverQuorum",
         list(CommandPalette::tr("disaster recovery, survivors, force-new-cluster, cluster-reset"))},
        {"cluster.add", list(CommandPalette::tr("learner"))},
        {"view.cluster",
         list(CommandPalette::tr("members, nodes, health, charts, metrics, statistics, versions"))},
        {"session.refresh", list(CommandPalette::tr("refresh"))},
        {"file.closeTab", list(CommandPalette::tr("disconnect"))},
        {"connections.create", list(CommandPalette::tr("add connection, add server"))},
        {"keys.new", list(CommandPalette::tr("new folder (as part of a key's name), add key, create key"))},
        {"keys.newDirectory", list(CommandPalette::tr("new folder, mkdir"))},
        {"keys.history", list(CommandPalette::tr("rollback, revert"))},
        {"keys.changesSince", list(CommandPalette::tr("rollback, revert"))},
        {"edit.copyDiff", list(CommandPalette::tr("patch, unified diff"))},
        {"timeline.show", list(CommandPalette::tr("what happened, events, restarts, slow requests"))},
        {"view.access", list(CommandPalette::tr("users, roles, permissions, authentication"))},
        {"view.changes", list(CommandPalette::tr("staged changes, what I changed"))},
        {"leases.revoke", list(CommandPalette::tr("delete"))},
        {"locks.break", list(CommandPalette::tr("delete"))},
        {"cluster.remove", list(CommandPalette::tr("delete"))},
        {"view.locks", list(CommandPalette::tr("elections"))},
        {"session.pinLog", list(CommandPalette::tr("Log, writes only"))},
        {"maintenance.snapshot", list(CommandPalette::tr("backup"))},
        {"objects.check",
         list(CommandPalette::tr(
             "Kubernetes objects, broken, finalizers, stuck namespace, encryption, key rotation"))},
        {"view.usage", list(CommandPalette::tr("database size, largest keys, quota"))},
        {"changes.drop", list(CommandPalette::tr("leave out"))},
        {"changes.transaction",
         list(CommandPalette::tr("txn, compare-and-swap, compare-and-delete, templates"))},
        {"session.decrypt", list(CommandPalette::tr("EncryptionConfiguration, encrypted Secrets"))},
        {"file.settings", list(CommandPalette::tr("preferences, language, text size"))},
    };
    for (const auto &[id, name] : formerCommandNames())
        terms[id] += name;
    return terms;
}

} // namespace etcdscope

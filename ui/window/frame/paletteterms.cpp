// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/paletteterms.h"

#include "ui/window/frame/commandpalette.h"

#include <QLatin1String>
#include <QString>

namespace etcdscope {

QHash<QByteArray, QStringList> paletteTerms()
{
    const auto list = [](const QString &terms) { return terms.split(QLatin1String(", ")); };
    return {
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
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "ui/window/paletteterms.h"

#include "ui/window/commandpalette.h"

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
        {"view.cluster", list(CommandPalette::tr("health, charts, metrics, statistics, versions"))},
        {"timeline.show", list(CommandPalette::tr("what happened, events, restarts, slow requests"))},
        {"view.access", list(CommandPalette::tr("users, roles, permissions, authentication"))},
        {"view.changes", list(CommandPalette::tr("staged changes, what I changed"))},
        {"view.locks", list(CommandPalette::tr("elections"))},
        {"view.log", list(CommandPalette::tr("requests, writes only"))},
        {"maintenance.snapshot", list(CommandPalette::tr("backup"))},
        {"objects.check",
         list(CommandPalette::tr(
             "Kubernetes objects, broken, finalizers, stuck namespace, encryption, key rotation"))},
        {"view.usage", list(CommandPalette::tr("database size, largest keys, quota"))},
        {"changes.drop", list(CommandPalette::tr("leave out"))},
        {"changes.transaction",
         list(CommandPalette::tr("txn, compare-and-swap, compare-and-delete, templates"))},
        {"keys.new", list(CommandPalette::tr("put, in-order key"))},
        {"keys.filter", list(CommandPalette::tr("regular expression, fuzzy search, match case"))},
        {"keys.setTimeToLive", list(CommandPalette::tr("time to live, expiry, refresh TTL, remove TTL"))},
        {"keys.history", list(CommandPalette::tr("versions, restore a value"))},
        {"keys.travel", list(CommandPalette::tr("keys at a revision, restore a folder"))},
        {"keys.rename", list(CommandPalette::tr("move"))},
        {"keys.schema", list(CommandPalette::tr("protobuf, FlatBuffers, format of values"))},
        {"keys.typedTables", list(CommandPalette::tr("slots, txaioetcd"))},
        {"keys.differences", list(CommandPalette::tr("differences, compare clusters"))},
        {"keys.copyManifest", list(CommandPalette::tr("Copy as Manifest, kubectl apply"))},
        {"keys.restoreNamespace", list(CommandPalette::tr("Kubernetes manifests, undelete a namespace"))},
        {"keys.copyTo", list(CommandPalette::tr("migrate from v2 to v3"))},
        {"session.decrypt", list(CommandPalette::tr("EncryptionConfiguration, encrypted Secrets"))},
        {"file.settings", list(CommandPalette::tr("preferences, language, text size"))},
    };
}

} // namespace etcdscope

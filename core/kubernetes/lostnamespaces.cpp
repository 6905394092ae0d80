// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/lostnamespaces.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/store/readsteps.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

/// The folder of the Namespaces, below the first prefix. On OpenShift that prefix is "/kubernetes.io/".
QByteArray folderOfNamespaceObjects(const QByteArrayList &prefixes)
{
    return prefixes.value(0) + namespaceObjectFolder;
}

ObjectHead headOfNamespaceEntry(const Entry &entry, const ObjectSource &source)
{
    return headOfObject(clearValue(entry.value, entry.key, source.encryptionKeys.get()).bytes);
}

Call<QByteArray> readNamespaceUid(KeyStore &store, const ObjectSource &source, const char *name)
{
    return store.get(folderOfNamespaceObjects(source.prefixes) + name, {.at = source.at, .deadline = 3'000})
        .transform([source](const Result<ReadResult> &read) -> Result<QByteArray> {
            if (!read)
                return read.error();
            return read->entry ? headOfNamespaceEntry(*read->entry, source).uid : QByteArray();
        });
}

/// Bisects for the last revision at which the Namespace `known` is intact. It is intact at `before`, and
/// terminating or gone at `after`.
Call<Position> bisectDeletion(KeyStore &store, const ObjectSource &source, const Entry &known, qint64 before,
                              qint64 after)
{
    if (before + 1 >= after)
        return answered<Position>(Position{before});
    const qint64 middle = std::midpoint(before, after);
    return chained<Position>(
        store.get(known.key, {.at = {middle}}), &store, [=, &store](const Result<ReadResult> &read) {
            if (!read)
                return answered<Position>(read.error());
            const bool isWhole = read->entry && read->entry->createRevision == known.createRevision &&
                                 !headOfNamespaceEntry(*read->entry, source).deletedAt;
            return bisectDeletion(store, source, known, isWhole ? middle : before, isWhole ? after : middle);
        });
}

} // namespace

QByteArray namespaceOfKey(const QByteArrayList &prefixes, const QByteArray &key)
{
    const std::optional<ResourcePath> path = ResourcePath::belowAny(prefixes, key);
    if (!path || path->isApiServerInternal())
        return {};
    return (path->folder == "namespaces" ? path->name : path->nameSpace).toByteArray();
}

Call<QByteArray> readClusterUid(KeyStore &store, const ObjectSource &source)
{
    return chained<QByteArray>(readNamespaceUid(store, source, "kube-system"), &store,
                               [&store, source](const Result<QByteArray> &uid) {
                                   return uid && uid->isEmpty() ? readNamespaceUid(store, source, "default")
                                                                : answered<QByteArray>(uid);
                               });
}

Call<NamespacePhases> readNamespacePhases(KeyStore &store, const ObjectSource &source)
{
    const QByteArray folder = folderOfNamespaceObjects(source.prefixes);
    const auto sort = [source, folder](const std::vector<Entry> &entries) {
        NamespacePhases phases;
        for (const Entry &entry : entries)
            (headOfNamespaceEntry(entry, source).deletedAt ? phases.terminating : phases.active) +=
                entry.key.sliced(folder.size());
        return phases;
    };
    return chained<NamespacePhases>(
        readSteps(store, {{.range = KeyRange::prefix(folder), .at = source.at}}, DeniedKeys::Fail), &store,
        [&store, sort](const Result<std::vector<Entry>> &read) {
            return read ? onWorker<NamespacePhases>(&store, [sort, entries = *read] { return sort(entries); })
                        : answered<NamespacePhases>(read.error());
        });
}

Call<QMap<QByteArray, Position>> findDeletedNamespaces(KeyStore &store, const QByteArrayList &prefixes,
                                                       RevisionRange history)
{
    using Deleted = QMap<QByteArray, Position>;
    std::vector<qint64> revisions;
    for (qint64 step = 0; history.oldest + step < history.newest; step = std::max<qint64>(2 * step, 1))
        revisions.push_back(history.oldest + step);
    revisions.push_back(history.newest);
    const auto deleted = std::make_shared<Deleted>();
    const auto look = [&store, deleted, revisions, history,
                       folder = folderOfNamespaceObjects(prefixes)](size_t index) {
        const Position at{revisions[index]};
        return withoutValue(readSteps(store,
                                      {{.range = KeyRange::prefix(folder), .keysOnly = true, .at = at}},
                                      DeniedKeys::Fail),
                            [=](const std::vector<Entry> &entries) {
                                for (const Entry &entry : entries) {
                                    if (at.value == history.newest)
                                        deleted->remove(entry.key.sliced(folder.size()));
                                    else
                                        deleted->insert(entry.key.sliced(folder.size()), at);
                                }
                            });
    };
    return forEachCall(revisions.size(), 1, &store, look)
        .transform([deleted](const Result<void> &looked) -> Result<Deleted> {
            if (!looked)
                return looked.error();
            return *deleted;
        });
}

Call<Position> findRevisionBeforeDeletion(KeyStore &store, const ObjectSource &source, const QByteArray &name,
                                          RevisionRange history)
{
    const Position at{std::max(source.at.value, history.oldest)};
    return chained<Position>(
        store.get(folderOfNamespaceObjects(source.prefixes) + name, {.at = at}), &store,
        [&store, source, history](const Result<ReadResult> &read) {
            if (!read)
                return answered<Position>(read.error());
            if (!read->entry)
                return answered<Position>(
                    Error{.kind = ErrorKind::Compacted,
                          .detail = QStringLiteral("the namespace is gone at the oldest revision")});
            return bisectDeletion(store, source, *read->entry,
                                  std::max(read->entry->createRevision, history.oldest), history.newest + 1);
        });
}

} // namespace etcdscope

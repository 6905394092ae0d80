// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/resourcefolders.h"

#include "core/base/async/foreachcall.h"
#include "core/base/printable.h"
#include "core/kubernetes/namespaceplan.h"
#include "core/store/keyrange.h"
#include "core/store/listedpage.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QByteArrayView>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

struct PagedReading : std::enable_shared_from_this<PagedReading>
{
    PagedReading(KeyStore &from, ListQuery first, std::function<Call<QByteArray>(EntryBatch)> taker)
        : store(from)
        , query(std::move(first))
        , take(std::move(taker))
    {
    }

    void readPage()
    {
        listing = listPage(store, query, &store);
        listing.then(&store, [self = shared_from_this()](Result<ListedPage> page) {
            page ? self->deliverPage(*page) : self->promise.finish(page.error());
        });
    }

    void deliverPage(ListedPage &page)
    {
        if (!query.at.isValid())
            query.at = page.position;
        if (page.entries.isEmpty())
            return promise.finish(query.at);
        taking = take(std::move(page.entries));
        taking.then(&store, [self = shared_from_this(), more = page.more](const Result<QByteArray> &next) {
            if (!next)
                return self->promise.finish(next.error());
            self->query.range = self->query.range.startingAt(*next);
            more && !self->query.range.isEmpty() ? self->readPage() : self->promise.finish(self->query.at);
        });
    }

    KeyStore &store;
    ListQuery query;
    const std::function<Call<QByteArray>(EntryBatch)> take;
    Call<ListedPage> listing;
    Call<QByteArray> taking;
    Promise<Position> promise;
};

struct FolderWalk
{
    /// Adds the folder or namespace of `key` to `names`. Returns the next key that could add another name.
    QByteArray collectFolderOrNamespace(const QByteArray &prefix, QByteArrayView key)
    {
        const std::optional<ResourcePath> path = ResourcePath::below(prefix, key);
        if (!path)
            return successorOf(key.toByteArray());
        const QByteArray folder = path->folderKey();
        const bool mayHaveNamespaces =
            !path->isApiServerInternal() && (!path->builtIn || path->builtIn->isNamespaced);
        if (depth == FolderDepth::Resources) {
            if (mayHaveNamespaces)
                names.insert(folder);
            return prefixSuccessor(folder);
        }
        if (mayHaveNamespaces && !path->nameSpace.isEmpty()) {
            names.insert(path->nameSpace.toByteArray());
            return prefixSuccessor(QByteArray(folder + path->nameSpace.toByteArray() + '/'));
        }
        const bool isNamespace = path->kind() == "Namespace";
        if (isNamespace && path->isWellFormed())
            names.insert(path->name.toByteArray());
        return mayHaveNamespaces || isNamespace ? successorOf(key.toByteArray()) : prefixSuccessor(folder);
    }

    QByteArray visitPage(const QByteArray &prefix, const EntryBatch &page)
    {
        QByteArray next;
        for (qsizetype i = 0; i < page.size(); ++i) {
            if (page.key(i) >= QByteArrayView(next))
                next = collectFolderOrNamespace(prefix, page.key(i));
        }
        return next;
    }

    FolderDepth depth = FolderDepth::Resources;
    Position at = {};
    std::set<QByteArray> names = {};
};

} // namespace

QList<QByteArrayList> clustersOf(const QByteArrayList &prefixes)
{
    QList<QByteArrayList> clusters;
    for (const QByteArray &prefix : prefixes) {
        const auto same =
            std::ranges::find(clusters, clusterOfPrefix(prefix),
                              [](const QByteArrayList &cluster) { return clusterOfPrefix(cluster.first()); });
        if (same == clusters.end())
            clusters.append(QByteArrayList{prefix});
        else
            same->append(prefix);
    }
    return clusters;
}

Call<Position> forEachPage(KeyStore &store, const ListQuery &query,
                           std::function<Call<QByteArray>(EntryBatch)> take)
{
    const auto reading = std::make_shared<PagedReading>(store, query, std::move(take));
    reading->promise.onCancel([weak = std::weak_ptr(reading)] {
        if (const auto alive = weak.lock()) {
            alive->listing.cancel();
            alive->taking.cancel();
        }
    });
    reading->readPage();
    return reading->promise.call();
}

Call<ListedFolders> listFolders(KeyStore &store, const ObjectSource &source, FolderDepth depth)
{
    if (!store.features().history)
        return answered<ListedFolders>(
            Error{.kind = ErrorKind::Unsupported, .detail = QStringLiteral("manifests need the v3 API")});
    const QList<QByteArrayList> clusters = clustersOf(source.prefixes);
    if (clusters.size() > 1)
        return answered<ListedFolders>(
            Error::local(QStringLiteral("these are the prefixes of several clusters: %1")
                             .arg(printable(source.prefixes.join(' ')))));

    const QByteArrayList prefixes = clusters.value(0);
    const auto walk = std::make_shared<FolderWalk>(FolderWalk{.depth = depth, .at = source.at});
    const auto walkPrefix = [&store, walk, prefixes](size_t i) {
        const QByteArray &prefix = prefixes[qsizetype(i)];
        const ListQuery query{
            .range = KeyRange::prefix(prefix), .limit = 500, .at = walk->at, .keysOnly = true};
        const auto take = [walk, prefix](const EntryBatch &page) {
            return answered<QByteArray>(walk->visitPage(prefix, page));
        };
        return withoutValue(forEachPage(store, query, take), [walk](Position at) { walk->at = at; });
    };
    return forEachCall(size_t(prefixes.size()), 1, &store, walkPrefix)
        .transform([walk](const Result<void> &walked) -> Result<ListedFolders> {
            if (!walked)
                return walked.error();
            return ListedFolders{{walk->names.begin(), walk->names.end()}, walk->at};
        });
}

Call<QByteArrayList> listNamespaces(KeyStore &store, const ObjectSource &source)
{
    return listFolders(store, source, FolderDepth::Namespaces)
        .transform([](const Result<ListedFolders> &listed) {
            return listed ? Result<QByteArrayList>(listed->names) : listed.error();
        });
}

} // namespace etcdscope

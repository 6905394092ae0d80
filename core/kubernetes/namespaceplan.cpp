// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/namespaceplan.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/planentry.h"
#include "core/kubernetes/resourcefolders.h"
#include "core/store/keyrange.h"
#include "core/values/kubernetes/knownkeys.h"

#include <QByteArrayView>
#include <QSet>

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t rangesAtOnce = 4;
// A page of objects is split among workers in parts of this size, because large Pods are slow to decode.
constexpr qsizetype objectsPerWorker = 50;

/// What the steps of planNamespace() share. Only one thread at a time touches `entries`.
struct NamespaceReading
{
    ObjectSource source = {};
    QByteArray name = {};
    std::shared_ptr<std::atomic<qint64>> objectsRead = {};
    std::vector<PlanEntry> entries = {};
    /// Cluster-scoped objects to read as well: the Namespace, CRDs and volumes. Keys without the prefix.
    std::set<QByteArray> relatedPaths = {};
    Completeness completeness = Completeness::Complete;

    void add(PlanEntry entry)
    {
        if (!entry.definition.isEmpty())
            relatedPaths.insert(definitionsOf({}) + entry.definition);
        if (const Datum &volume = memberAt(entry.datum, {"spec", "volumeName"});
            !volume.text.empty() && entry.kind() == "PersistentVolumeClaim")
            relatedPaths.insert("persistentvolumes/" + volume.bytes());
        entries.push_back(std::move(entry));
    }

    /// A substitute for a missing Namespace object, without which the other objects cannot be applied.
    [[nodiscard]] PlanEntry bareNamespace() const
    {
        PlanEntry bare{.object = {.key = source.prefixes.first() + namespaceObjectFolder + name,
                                  .kind = "Namespace",
                                  .name = name,
                                  .isNamespaced = false}};
        Datum metadata;
        setMember(metadata, "name", Datum::ofText(name));
        setMember(bare.datum, "apiVersion", Datum::ofText("v1"));
        setMember(bare.datum, "kind", Datum::ofText("Namespace"));
        setMember(bare.datum, "metadata", std::move(metadata));
        return bare;
    }

    [[nodiscard]] SharedPlan buildPlan()
    {
        const auto isNamespace = [](const PlanEntry &entry) { return entry.kind() == "Namespace"; };
        if (!entries.empty() && std::ranges::none_of(entries, isNamespace))
            entries.push_back(bareNamespace());
        return freedOnWorker(
            new NamespacePlan{.name = name,
                              .at = source.at,
                              .objects = advisedObjects(std::move(entries), source.encryptionKeys.get()),
                              .encryptionKeys = source.encryptionKeys,
                              .completeness = completeness});
    }
};

using SharedNamespaceReading = std::shared_ptr<NamespaceReading>;

Call<void> decodePartOfPage(KeyStore &store, const SharedNamespaceReading &reading,
                            const std::shared_ptr<const EntryBatch> &page, qsizetype begin)
{
    using Entries = std::shared_ptr<std::vector<PlanEntry>>;
    auto decode = [page, begin, source = reading->source] {
        auto entries = std::make_shared<std::vector<PlanEntry>>();
        for (qsizetype i = begin; i < std::min(page->size(), begin + objectsPerWorker); ++i)
            entries->push_back(readPlanEntry(page->entry(i), source));
        return entries;
    };
    return onWorker<Entries>(&store, std::move(decode)).transform([reading](const Result<Entries> &entries) {
        for (PlanEntry &entry : **entries)
            reading->add(std::move(entry));
        if (reading->objectsRead)
            *reading->objectsRead += qint64((*entries)->size());
        return Result<void>();
    });
}

/// Decodes a page on workers. The result is the key at which the next page begins.
Call<QByteArray> decodePageOfObjects(KeyStore &store, const SharedNamespaceReading &reading, EntryBatch batch)
{
    const auto page = std::make_shared<const EntryBatch>(std::move(batch));
    const QByteArray next = successorOf(page->key(page->size() - 1).toByteArray());
    const auto parts = size_t((page->size() + objectsPerWorker - 1) / objectsPerWorker);
    return forEachCall(parts, parts, &store,
                       [&store, reading, page](size_t part) {
                           return decodePartOfPage(store, reading, page, qsizetype(part) * objectsPerWorker);
                       })
        .transform([next](const Result<void> &taken) {
            return taken ? Result<QByteArray>(next) : Result<QByteArray>(taken.error());
        });
}

Call<void> readObjects(KeyStore &store, const SharedNamespaceReading &reading,
                       const std::vector<KeyRange> &ranges)
{
    return forEachCall(ranges.size(), rangesAtOnce, &store, [&store, reading, ranges](size_t i) {
        return withoutValue(forEachPage(store, {.range = ranges[i], .limit = 200, .at = reading->source.at},
                                        [&store, reading](EntryBatch page) {
                                            return decodePageOfObjects(store, reading, std::move(page));
                                        }));
    });
}

std::vector<KeyRange> relatedKeys(const NamespaceReading &reading)
{
    std::vector<KeyRange> keys;
    for (const QByteArray &prefix : reading.source.prefixes) {
        for (const QByteArray &path : reading.relatedPaths)
            keys.push_back(KeyRange::single(prefix + path));
    }
    return keys;
}

} // namespace

QBitArray NamespacePlan::preselectedObjects(bool withDefinitions) const
{
    QBitArray bits(qsizetype(objects.size()));
    for (qsizetype i = 0; i < bits.size(); ++i) {
        const PlannedObject &one = objects[size_t(i)];
        // Restore a Secret even if an operator owns it. The operator would otherwise generate a new password,
        // which does not match the data on a restored volume.
        const bool isOwnedSecret = one.kind == "Secret" && one.remark == PlannedObject::Remark::Owned;
        const bool isNeeded =
            one.advice == PlannedObject::Advice::Restore && one.remark != PlannedObject::Remark::RunsAgain;
        bits.setBit(i, isOwnedSecret || (isNeeded && (withDefinitions || !one.isDefinition())));
    }
    return bits;
}

Call<SharedPlan> planNamespace(KeyStore &store, const ObjectSource &source, const QByteArray &name,
                               std::shared_ptr<std::atomic<qint64>> objectsRead)
{
    const auto reading = freedOnWorker(new NamespaceReading{.source = source,
                                                            .name = name,
                                                            .objectsRead = std::move(objectsRead),
                                                            .relatedPaths = {namespaceObjectFolder + name},
                                                            .completeness = store.features().completeness});
    const auto ranges = std::make_shared<std::vector<KeyRange>>();
    const auto takeFolders = [reading, ranges](const ListedFolders &folders) {
        reading->source.at = folders.at;
        for (const QByteArray &folder : folders.names)
            ranges->push_back(KeyRange::prefix(folder + reading->name + '/'));
    };
    Call<void> read = inSequence(
        &store, {[&store, source, takeFolders] {
                     return withoutValue(listFolders(store, source, FolderDepth::Resources), takeFolders);
                 },
                 [&store, reading, ranges] { return readObjects(store, reading, *ranges); },
                 [&store, reading] { return readObjects(store, reading, relatedKeys(*reading)); }});
    return chained<SharedPlan>(std::move(read), &store, [&store, reading](const Result<void> &done) {
        return done ? onWorker<SharedPlan>(&store, [reading] { return reading->buildPlan(); })
                    : answered<SharedPlan>(done.error());
    });
}

Call<QBitArray> findExisting(KeyStore &store, const SharedPlan &plan, bool isTerminating)
{
    // Objects of one kind are adjacent in the plan and share a folder, so one range covers them.
    std::vector<KeyRange> ranges;
    QByteArrayView folder;
    for (const PlannedObject &object : plan->objects) {
        if (isTerminating && (object.isNamespaced || object.kind == "Namespace"))
            continue;
        if (!object.isNamespaced) {
            ranges.push_back(KeyRange::single(object.key));
        } else if (folder.isEmpty() || !object.key.startsWith(folder)) {
            folder = QByteArrayView(object.key).chopped(object.name.size());
            ranges.push_back(KeyRange::prefix(folder.toByteArray()));
        }
    }
    const auto pages = std::make_shared<std::vector<EntryBatch>>();
    const auto take = [pages](EntryBatch page) {
        const QByteArray next = successorOf(page.key(page.size() - 1).toByteArray());
        pages->push_back(std::move(page));
        return answered<QByteArray>(next);
    };
    const auto compare = [plan, pages] {
        QSet<QByteArrayView> keys;
        for (const EntryBatch &page : *pages) {
            for (qsizetype i = 0; i < page.size(); ++i)
                keys.insert(page.key(i));
        }
        QBitArray bits(qsizetype(plan->objects.size()));
        for (qsizetype i = 0; i < bits.size(); ++i)
            bits.setBit(i, keys.contains(plan->objects[size_t(i)].key));
        return bits;
    };
    Call<void> listed = forEachCall(ranges.size(), rangesAtOnce, &store, [&store, ranges, take](size_t i) {
        return withoutValue(forEachPage(store, {.range = ranges[i], .limit = 2'000, .keysOnly = true}, take));
    });
    return chained<QBitArray>(std::move(listed), &store, [&store, compare](const Result<void> &done) {
        return done ? onWorker<QBitArray>(&store, compare) : answered<QBitArray>(done.error());
    });
}

Manifest plannedManifest(const NamespacePlan &plan, qsizetype index)
{
    const PlannedObject &object = plan.objects[size_t(index)];
    if (object.advice == PlannedObject::Advice::Impossible || object.manifest.datum.kind != Datum::Kind::Null)
        return object.manifest;
    PlannedObject copy = object;
    return manifestOf(decodePlannedObject(copy, plan.encryptionKeys.get()));
}

QByteArray salvageComment(Completeness completeness)
{
    if (completeness == Completeness::Complete)
        return {};
    return completeness == Completeness::Incomplete
               ? "# Incomplete: salvaged from a damaged database. Do not apply with --prune.\n"
               : "# Uncertain: salvaged from a damaged database, and perhaps outdated or deleted. Do not "
                 "apply "
                 "with --prune.\n";
}

ManifestFile manifestFile(const NamespacePlan &plan, const QBitArray &chosen, SecretValues values,
                          qsizetype uncovered)
{
    ManifestFile file{.firstLines = std::vector<qsizetype>(plan.objects.size(), -1),
                      .lineCounts = std::vector<qsizetype>(plan.objects.size(), 0)};
    file.text = salvageComment(plan.completeness);
    qsizetype line = file.text.count('\n');
    for (qsizetype i = 0; i < std::min(chosen.size(), qsizetype(plan.objects.size())); ++i) {
        const Manifest manifest = chosen.testBit(i) ? plannedManifest(plan, i) : Manifest();
        if (manifest.datum.kind == Datum::Kind::Null)
            continue;
        if (file.objects++ > 0) {
            file.text += "---\n";
            ++line;
        }
        const QByteArray text = values == SecretValues::Covered && i != uncovered
                                    ? coveredManifestText(manifest)
                                    : manifestText(manifest);
        file.text += text;
        file.firstLines[size_t(i)] = line;
        line += file.lineCounts[size_t(i)] = text.count('\n');
        file.secrets += manifest.isSecret ? 1 : 0;
        file.hasDefinitions |= plan.objects[size_t(i)].isDefinition();
        file.hasHelmObjects |= manifest.isFromHelm;
        file.needsServerSide |= manifest.needsServerSide;
    }
    return file;
}

} // namespace etcdscope

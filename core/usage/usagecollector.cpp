// SPDX-License-Identifier: Apache-2.0
#include "core/usage/usagecollector.h"

#include "core/kubernetes/storedobject.h"
#include "core/query/fieldfinder.h"
#include "core/query/fieldtree.h"
#include "core/query/queriedvalue.h"
#include "core/query/query.h"
#include "core/usage/resourcepath.h"
#include "core/usage/usagegroups.h"
#include "core/usage/usageranking.h"
#include "core/usage/usagetree.h"

#include <QList>

#include <optional>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t largestValuesListed = 10;
constexpr int samplesOfResource = 3;
constexpr int samplesOfAllResources = 300;

/// An empty segment is none.
QByteArrayView segmentAtLevel(QByteArrayView key, int level, char separator)
{
    qsizetype begin = key.startsWith(separator) ? 1 : 0;
    for (; level > 1; --level) {
        begin = key.indexOf(separator, begin) + 1;
        if (begin == 0)
            return {};
    }
    const qsizetype end = key.indexOf(separator, begin);
    return key.sliced(begin, (end < 0 ? key.size() : end) - begin);
}

QueryCell managerCellOf(QueriedValue &value, const QueriedKey &key)
{
    value.reset(key);
    if (const std::optional<QueryVerdict> obstacle = value.obstacleToFields())
        return {.obstacle = obstacle};
    const FieldTree &tree = value.tree();
    FieldFinder entries({"metadata", "managedFields"});
    QueryCell newest;
    std::string_view newestTime;
    for (const quint32 entry : entries.find(tree, true)) {
        if (tree[entry].kind != FieldTree::Node::Kind::Map)
            continue;
        std::string_view manager;
        std::string_view time;
        for (quint32 name = entry + 1; name < tree[entry].next; name = tree[tree[name].next].next) {
            if (tree[name].text == "manager")
                manager = tree[tree[name].next].text;
            else if (tree[name].text == "time" && tree[tree[name].next].text != "null")
                time = tree[tree[name].next].text;
        }
        // The times are in UTC and in whole seconds, so their texts have their order.
        if (!manager.empty() && time >= newestTime) {
            newest.text = QByteArrayView(manager.substr(0, QueryCell::mostBytes)).toByteArray();
            newestTime = time;
        }
    }
    return newest;
}

} // namespace

class UsageCollector::Private
{
public:
    using Kind = UsageGrouping::Kind;

    Private(UsageRequest given, char givenSeparator, FormatRules rules,
            std::shared_ptr<std::atomic<bool>> isCancelled)
        : request(std::move(given))
        , separator(givenSeparator)
        , query(request.filter)
        , isFiltered(query.kind() != Query::Kind::Empty)
        , matcher(query, rules, isCancelled)
        , value(std::move(rules), std::move(isCancelled))
        , whole(separator)
    {
        const UsageGrouping &grouping = request.grouping;
        needsValues = query.needsValues() ||
                      (query.kind() == Query::Kind::Plain && request.filter.inValues) ||
                      grouping.kind == Kind::Writer ||
                      (grouping.kind == Kind::Subject && grouping.subject.needsValue());
        if (grouping.kind != Kind::Folder)
            groups = std::make_unique<UsageGroups>();
        else if (isFiltered)
            matching = std::make_unique<UsageTree>(separator);
    }

    /// The first keys of each resource are samples, until one has a manager.
    [[nodiscard]] bool isSample(QByteArrayView key) const
    {
        if (samplesLeft == 0)
            return false;
        if (!sampledFolder.isEmpty() && key.startsWith(sampledFolder))
            return samplesLeftInFolder > 0;
        return ResourcePath::of(key).has_value();
    }

    void sample(const QueriedKey &key)
    {
        if (sampledFolder.isEmpty() || !key.key.startsWith(sampledFolder)) {
            const ResourcePath path = ResourcePath::of(key.key).value_or(ResourcePath());
            sampledFolder = key.key.first(path.prefix.size() + path.folder.size() + 1).toByteArray();
            samplesLeftInFolder = samplesOfResource;
        }
        --samplesLeftInFolder;
        --samplesLeft;
        if (!storedObject(key.value->toByteArray()))
            return;
        isKubernetes = true;
        hasManagers = managerCellOf(value, key).text.has_value();
        if (hasManagers)
            samplesLeft = 0;
    }

    [[nodiscard]] QueryCell groupOf(const QueriedKey &key)
    {
        const UsageGrouping &grouping = request.grouping;
        if (grouping.kind == Kind::Subject)
            return matcher.cells(key, {grouping.subject}).front();
        if (grouping.kind == Kind::Writer)
            return managerCellOf(value, key);
        QByteArray name;
        if (grouping.kind == Kind::Level)
            name = segmentAtLevel(key.key, grouping.level, separator).toByteArray();
        else if (const std::optional<ResourcePath> path = ResourcePath::of(key.key))
            name = grouping.kind == Kind::ObjectKind ? path->resource() : path->nameSpace.toByteArray();
        return name.isEmpty() ? QueryCell() : QueryCell{.text = name};
    }

    const UsageRequest request;
    const char separator;
    const Query query;
    const bool isFiltered;
    bool needsValues = false;
    QueryMatcher matcher;
    QueriedValue value;

    UsageTree whole;
    // A request that is not plain has one of these.
    std::unique_ptr<UsageTree> matching;
    std::unique_ptr<UsageGroups> groups;
    UsageRanking largestValues{largestValuesListed};

    QByteArray sampledFolder;
    int samplesLeftInFolder = 0;
    int samplesLeft = samplesOfAllResources;
    bool isKubernetes = false;
    bool hasManagers = false;
};

UsageCollector::UsageCollector(UsageRequest request, char separator, FormatRules rules,
                               std::shared_ptr<std::atomic<bool>> isCancelled)
    : d(std::make_unique<Private>(std::move(request), separator, std::move(rules), std::move(isCancelled)))
{
}

UsageCollector::~UsageCollector() = default;

bool UsageCollector::wantsValueOf(QByteArrayView key) const
{
    return d->needsValues || d->isSample(key);
}

void UsageCollector::add(const QueriedKey &key, const UsageFigures &figures)
{
    d->whole.add(key.key, figures);
    if (figures.keys == 1)
        d->largestValues.offer(figures.currentBytes, key.key, figures);
    if (key.value && d->isSample(key.key))
        d->sample(key);
    if (d->isFiltered && d->matcher.match(key) != QueryVerdict::Yes)
        return;
    if (d->matching)
        d->matching->add(key.key, figures);
    else if (d->groups)
        d->groups->add(d->groupOf(key), key.key, figures);
}

void UsageCollector::addUnnamed(const QByteArray &folder, const UsageFigures &figures)
{
    d->whole.addUnnamed(folder, figures);
    if (d->isFiltered || !d->groups)
        return;
    const bool isByName = d->request.grouping.kind != UsageGrouping::Kind::Subject;
    const QueryCell group = isByName ? d->groupOf({.key = folder}) : QueryCell();
    d->groups->addUnnamed(group.text ? group : QueryCell{.obstacle = QueryVerdict::LacksFact}, figures);
}

void UsageCollector::endRun()
{
    d->whole.endRun();
    if (d->matching)
        d->matching->endRun();
}

void UsageCollector::finish(UsageReport &report)
{
    UsageTree::Rows whole = d->whole.finish();
    report.request = d->request;
    report.separator = d->separator;
    report.total = whole.root.figures;
    report.largestKeys = std::move(whole.largestKeys);
    report.largestFolders = std::move(whole.largestFolders);
    report.largestValues = d->largestValues.rows(UsageRow::Kind::Key);
    report.isKubernetes = d->isKubernetes;
    report.hasManagers = d->hasManagers;
    report.tally = d->matcher.takeTally();
    if (d->groups)
        report.root = d->groups->finish();
    else
        report.root = d->matching ? d->matching->finish().root : std::move(whole.root);
}

QByteArray newestManager(QByteArrayView key, const QByteArray &value, const FormatRules &rules)
{
    QueriedValue decoded(rules, nullptr);
    const QueriedKey queried{.key = key, .value = QByteArrayView(value)};
    return managerCellOf(decoded, queried).text.value_or(QByteArray());
}

} // namespace etcdscope

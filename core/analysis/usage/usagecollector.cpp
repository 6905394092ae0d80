// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagecollector.h"

#include "core/analysis/usage/usagegroups.h"
#include "core/analysis/usage/usageranking.h"
#include "core/analysis/usage/usagetree.h"
#include "core/base/bytes.h"
#include "core/keys/query/query.h"
#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"

#include <QList>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t largestValuesListed = 10;
constexpr int samplesOfResource = 3;
constexpr int samplesOfAllResources = 300;
constexpr int maxPrefixProbes = 10'000;

/// Returns segment number `level` of `key`, counted from 1; empty if the key has no such segment.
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

QueryCell managerCellOf(QueryMatcher &matcher, const QueriedKey &key)
{
    return matcher.cells(key, {QuerySubject{QuerySubject::Kind::Manager}}).front();
}

/// Collects Kubernetes API server prefixes: the standard ones, and those detected from the scanned objects.
class PassingPrefixes
{
public:
    PassingPrefixes() { sort(); }

    [[nodiscard]] const QByteArrayList &all() const { return m_prefixes; }

    /// Whether this key's value may reveal a new prefix. Only one value per folder is inspected.
    [[nodiscard]] bool wantsValueOf(QByteArrayView key) const
    {
        return isInNewFolder(key) && mayRevealNewApiServerPrefix(key);
    }

    void add(const QueriedKey &key)
    {
        if (!isInNewFolder(key.key))
            return;
        if (mayRevealNewApiServerPrefix(key.key)) {
            if (!key.value)
                return;
            --m_probesLeft;
            const std::optional<ResourcePath> path = pathOfObject(key.key, key.value->toByteArray());
            if (path && !isKnown(path->prefix)) {
                m_prefixes += path->prefix.toByteArray();
                sort();
            }
        }
        m_folder.assign(key.key.data(), size_t(lastIndexOf(key.key, '/') + 1));
    }

private:
    [[nodiscard]] bool isInNewFolder(QByteArrayView key) const
    {
        const QByteArrayView folder(m_folder);
        return key.startsWith('/') && (!key.startsWith(folder) || key.indexOf('/', folder.size()) >= 0);
    }

    [[nodiscard]] bool mayRevealNewApiServerPrefix(QByteArrayView key) const
    {
        const std::optional<ResourcePath> path = m_probesLeft > 0 ? ResourcePath::guessed(key) : std::nullopt;
        return path && !isKnown(path->prefix);
    }

    [[nodiscard]] bool isKnown(QByteArrayView prefix) const
    {
        return std::ranges::any_of(m_prefixes, [prefix](QByteArrayView one) { return one == prefix; });
    }

    void sort()
    {
        std::stable_sort(
            m_prefixes.begin(), m_prefixes.end(),
            [](const QByteArray &one, const QByteArray &other) { return one.size() > other.size(); });
    }

    QByteArrayList m_prefixes = usualApiServerPrefixes();
    std::string m_folder; // the folder of the last inspected key
    int m_probesLeft = maxPrefixProbes;
};

} // namespace

class UsageCollector::Private
{
public:
    using Kind = UsageGrouping::Kind;

    Private(UsageRequest given, char givenSeparator, FormatRules rules, StopToken stop)
        : request(std::move(given))
        , separator(givenSeparator)
        , query(request.filter)
        , isFiltered(query.kind() != Query::Kind::Empty)
        , matcher(query, std::move(rules), std::move(stop))
        , whole(separator)
    {
        const UsageGrouping &grouping = request.grouping;
        const bool filtersByValue =
            query.needsValues() || (query.kind() == Query::Kind::Plain && request.filter.inValues);
        const bool groupsByValue = grouping.kind == Kind::Writer ||
                                   (grouping.kind == Kind::Subject && grouping.subject.needsValue());
        needsValues = filtersByValue || groupsByValue;
        if (grouping.kind != Kind::Folder)
            groups = std::make_unique<UsageGroups>();
        else if (isFiltered)
            matching = std::make_unique<UsageTree>(separator);
    }

    /// Whether to check this value for `managedFields`. The first few of each resource are, until one has it.
    [[nodiscard]] bool shouldSampleValueOf(QByteArrayView key) const
    {
        if (samplesLeft == 0)
            return false;
        if (!sampledFolder.isEmpty() && key.startsWith(sampledFolder))
            return samplesLeftInFolder > 0;
        return ResourcePath::belowAny(prefixes.all(), key).has_value();
    }

    void inspectSample(const QueriedKey &key)
    {
        if (sampledFolder.isEmpty() || !key.key.startsWith(sampledFolder)) {
            const ResourcePath path =
                ResourcePath::belowAny(prefixes.all(), key.key).value_or(ResourcePath());
            sampledFolder = key.key.first(path.prefix.size() + path.folder.size() + 1).toByteArray();
            samplesLeftInFolder = samplesOfResource;
        }
        --samplesLeftInFolder;
        --samplesLeft;
        if (!storedObject(key.value->toByteArray()))
            return;
        isKubernetes = true;
        hasManagers = managerCellOf(matcher, key).text.has_value();
        if (hasManagers)
            samplesLeft = 0;
    }

    [[nodiscard]] QueryCell groupOf(const QueriedKey &key)
    {
        const UsageGrouping &grouping = request.grouping;
        if (grouping.kind == Kind::Subject)
            return matcher.cells(key, {grouping.subject}).front();
        if (grouping.kind == Kind::Writer)
            return managerCellOf(matcher, key);
        QByteArray name;
        if (grouping.kind == Kind::Level)
            name = segmentAtLevel(key.key, grouping.level, separator).toByteArray();
        else if (const std::optional<ResourcePath> path = ResourcePath::belowAny(prefixes.all(), key.key))
            name = grouping.kind == Kind::Namespace ? path->nameSpace.toByteArray()
                   : path->folder.contains('.')     ? path->qualifiedResource()
                                                    : path->resource().toByteArray();
        return name.isEmpty() ? QueryCell() : QueryCell{.text = name};
    }

    const UsageRequest request;
    const char separator;
    const Query query;
    const bool isFiltered;
    bool needsValues = false;
    QueryMatcher matcher;

    UsageTree whole;
    // At most one is set: `groups` for a grouping, `matching` for a filter without a grouping.
    std::unique_ptr<UsageTree> matching;
    std::unique_ptr<UsageGroups> groups;
    UsageRanking largestValues{largestValuesListed};

    PassingPrefixes prefixes;
    QByteArray sampledFolder;
    int samplesLeftInFolder = 0;
    int samplesLeft = samplesOfAllResources;
    bool isKubernetes = false;
    bool hasManagers = false;
};

UsageCollector::UsageCollector(UsageRequest request, char separator, FormatRules rules, StopToken stop)
    : d(std::make_unique<Private>(std::move(request), separator, std::move(rules), std::move(stop)))
{
}

UsageCollector::~UsageCollector() = default;

bool UsageCollector::wantsValueOf(QByteArrayView key) const
{
    return d->needsValues || d->shouldSampleValueOf(key) || d->prefixes.wantsValueOf(key);
}

void UsageCollector::add(const QueriedKey &key, const UsageFigures &figures)
{
    d->whole.add(key.key, figures);
    if (figures.keys == 1)
        d->largestValues.addIfHighEnough(figures.currentBytes, key.key, figures);
    d->prefixes.add(key);
    if (key.value && d->shouldSampleValueOf(key.key))
        d->inspectSample(key);
    if (d->isFiltered && d->matcher.match(key) != QueryVerdict::Yes)
        return;
    if (d->matching)
        d->matching->add(key.key, figures);
    else if (d->groups)
        d->groups->add(d->groupOf(key), key.key, figures);
}

void UsageCollector::addKeysOfUnknownName(const QByteArray &folder, const UsageFigures &figures)
{
    d->whole.addKeysOfUnknownName(folder, figures);
    if (d->isFiltered || !d->groups)
        return;
    const bool isByName = d->request.grouping.kind != UsageGrouping::Kind::Subject;
    const QueryCell group = isByName ? d->groupOf({.key = folder}) : QueryCell();
    d->groups->addKeysOfUnknownName(group.text ? group : QueryCell{.obstacle = QueryVerdict::LacksFact},
                                    figures);
}

void UsageCollector::endRunOfSortedKeys()
{
    d->whole.endRunOfSortedKeys();
    if (d->matching)
        d->matching->endRunOfSortedKeys();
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
    report.apiServerPrefixes = d->prefixes.all();
    report.hasManagers = d->hasManagers;
    report.tally = d->matcher.takeTally();
    if (d->groups)
        report.root = d->groups->finish();
    else
        report.root = d->matching ? d->matching->finish().root : std::move(whole.root);
}

QByteArray newestManager(QByteArrayView key, const QByteArray &value, const FormatRules &rules)
{
    QueryMatcher matcher(Query(), rules);
    return managerCellOf(matcher, {.key = key, .value = QByteArrayView(value)}).text.value_or(QByteArray());
}

} // namespace etcdscope

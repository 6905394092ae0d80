// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apprecognition.h"

#include "core/keys/query/querymatcher.h"

#include <algorithm>
#include <deque>
#include <map>

namespace etcdscope {

namespace {

constexpr int maxRowsOfWildcard = 6;
constexpr size_t maxSamples = 3;

/// Searches the index below a folder for the first `wanted` keys that match an AppPattern.
class PatternSearch final
{
public:
    PatternSearch(const KeyIndex &index, const AppPattern &pattern, size_t wanted)
        : m_index(index)
        , m_pattern(pattern)
        , m_wanted(wanted)
    {
    }

    void findMatchingKeysIn(DirectoryId folder, qsizetype step = 0)
    {
        // All segments of a folder pattern such as `a/` have matched. Look for the key that is named "a/".
        if (step == m_pattern.segments.size())
            return visitNamed(folder, {}, step);
        const QByteArray &glob = m_pattern.segments[step];
        const bool wantsFolder = m_pattern.isFolder || step + 1 < m_pattern.segments.size();
        if (!glob.contains('*'))
            return visitNamed(folder, wantsFolder ? glob + '/' : glob, step);

        const bool isRest = glob == "**";
        const int first = m_index.lowerBound(folder, QByteArrayView(glob).first(glob.indexOf('*')));
        const int end = std::min(m_index.rowCount(folder), first + maxRowsOfWildcard);
        for (int i = first; i < end && found.size() < m_wanted && m_budget-- > 0; ++i) {
            const KeyIndex::Row row = m_index.row(folder, i);
            if (isRest || (row.isDirectory() == wantsFolder &&
                           matchesGlob(row.label.chopped(wantsFolder ? 1 : 0), glob)))
                visitMatchedRow({folder, i}, isRest ? step : step + 1);
        }
    }

    std::vector<RowRef> found;

private:
    void visitNamed(DirectoryId folder, const QByteArray &label, qsizetype step)
    {
        const int row = m_index.lowerBound(folder, label);
        if (row < m_index.rowCount(folder) && m_index.row(folder, row).label == label)
            visitMatchedRow({folder, row}, step + 1);
    }

    void visitMatchedRow(RowRef at, qsizetype nextStep)
    {
        const KeyIndex::Row row = m_index.row(at);
        if (row.isDirectory() && !row.isGoing)
            findMatchingKeysIn(row.directory, nextStep);
        else if (!row.isGoing)
            found.push_back(at);
    }

    const KeyIndex &m_index;
    const AppPattern &m_pattern;
    const size_t m_wanted;
    int m_budget = 64; // how many more rows the search may visit
};

bool hasFixedName(const AppShape &shape)
{
    const auto isFixed = [](const QByteArray &glob) { return glob != "*" && glob != "**"; };
    return !shape.prefix.isEmpty() || !shape.folder.isEmpty() ||
           std::ranges::any_of(
               shape.keys, [&](const AppPattern &key) { return std::ranges::any_of(key.segments, isFixed); });
}

std::optional<AppCandidate> candidateOf(const KeyIndex &index, DirectoryId folder, const QByteArray &root,
                                        const AppShape &shape)
{
    const QByteArrayView name = QByteArrayView(root).chopped(1).sliced(root.lastIndexOf('/', -2) + 1);
    if ((!shape.prefix.isEmpty() && shape.prefix != root) ||
        (!shape.folder.isEmpty() && !matchesGlob(name, shape.folder)))
        return std::nullopt;
    std::vector<RowRef> samples;
    for (const AppPattern &pattern : shape.keys) {
        const bool isSampled = shape.where && &pattern == shape.keys.data();
        PatternSearch search(index, pattern, isSampled ? maxSamples : 1);
        search.findMatchingKeysIn(folder);
        if (search.found.empty())
            return std::nullopt;
        if (isSampled)
            samples = std::move(search.found);
    }

    AppCandidate candidate{{{}, root}, &shape, {}, samples.empty() || hasFixedName(shape)};
    if (!candidate.isLikely) {
        const auto leased = std::ranges::find_if(
            samples, [&index](RowRef at) { return index.row(at).lease.idIfKnown() != 0; });
        candidate.isLikely = leased != samples.end();
        samples = {candidate.isLikely ? *leased : samples.front()};
    }
    for (const RowRef at : samples)
        candidate.samples.push_back(index.key(at));
    return candidate;
}

bool fulfills(QueryMatcher &condition, const QByteArray &root, const Entry &sample)
{
    constexpr qsizetype maxSampleBytes = qsizetype(64) * 1024;
    QueriedKey key = QueriedKey::of(sample);
    key.key = key.key.sliced(root.size());
    return sample.value.size() <= maxSampleBytes && condition.matchUncounted(key) == QueryVerdict::Yes;
}

} // namespace

bool AppCandidate::isProvenBy(const Entry &sample) const
{
    QueryMatcher condition(shape->where.value_or(Query()), {});
    return shape->where && fulfills(condition, installation.root, sample);
}

std::vector<AppCandidate> candidatesAt(const KeyIndex &index, DirectoryId folder,
                                       const AppDefinitions &definitions)
{
    std::vector<AppCandidate> candidates;
    const QByteArray root = index.prefix(folder);
    if (index.separator() != '/' || !root.endsWith('/') || root.size() < 2)
        return candidates;
    for (const SharedDefinition &definition : definitions) {
        for (const AppShape &shape : definition->shapes) {
            if (std::optional<AppCandidate> candidate = candidateOf(index, folder, root, shape)) {
                candidate->installation.definition = definition;
                candidates.push_back(std::move(*candidate));
                if (candidates.back().samples.empty())
                    return candidates;
            }
        }
    }
    return candidates;
}

QList<AppInstallation> recognizeApps(const std::vector<Entry> &entries, const AppDefinitions &definitions,
                                     int maxFolders)
{
    EntryBatch names;
    for (const Entry &entry : entries)
        names.append(entry.key, {}, {.modRevision = 1, .lease = entry.lease});
    KeyIndex index;
    index.insertListing(names, 0, names.size());

    QList<AppInstallation> installations;
    std::map<const AppShape *, QueryMatcher> conditions;
    constexpr int maxGuessedFolders = 200;
    constexpr int maxRows = 500;
    int seen = 0;
    for (std::deque<DirectoryId> folders{rootDirectory}; !folders.empty(); folders.pop_front()) {
        const DirectoryId folder = folders.front();
        if (++seen > maxFolders && maxFolders > 0)
            break;
        for (const AppCandidate &candidate : candidatesAt(index, folder, definitions)) {
            const auto proves = [&](const QByteArray &key) {
                const auto known =
                    conditions.try_emplace(candidate.shape, *candidate.shape->where, FormatRules());
                return fulfills(known.first->second, candidate.installation.root,
                                *std::ranges::lower_bound(entries, key, std::less(), &Entry::key));
            };
            const bool isTried = candidate.isLikely || maxFolders == 0 || seen <= maxGuessedFolders;
            if (candidate.samples.empty() || (isTried && std::ranges::any_of(candidate.samples, proves)))
                addInstallation(installations, candidate.installation);
        }
        for (int i = 0; i < index.rowCount(folder) && (maxFolders == 0 || i < maxRows); ++i) {
            if (const KeyIndex::Row row = index.row(folder, i); row.isDirectory())
                folders.push_back(row.directory);
        }
    }
    return installations;
}

bool addInstallation(QList<AppInstallation> &installations, const AppInstallation &found)
{
    const auto covers = [&found](const AppInstallation &one) {
        return one.root == found.root ||
               (one.definition == found.definition && found.root.startsWith(one.root));
    };
    if (std::ranges::any_of(std::as_const(installations), covers))
        return false;
    installations += found;
    return true;
}

} // namespace etcdscope

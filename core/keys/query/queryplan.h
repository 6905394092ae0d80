// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/search/keymatcher.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/values/content/valueline.h"

#include <QList>

#include <optional>

namespace etcdscope {

class KeyIndex;
class KeyStore;
class LeaseDeadlines;
class LiveFeed;

struct QueryLayout
{
    QList<QuerySubject> columns = {};
    std::optional<QuerySubject> groupedBy = {};
    QuerySubject sortedBy = {QuerySubject::Kind::Key};
    bool isDescending = false;
    bool isNatural = false; ///< names are ordered by compareNaturally(), not by their bytes

    bool operator==(const QueryLayout &) const = default;
};

/// The keys that a search finds by their names, whatever their values are.
struct QueryNames
{
    KeyPattern pattern = {};
    QByteArray prefix = {}; ///< restricts the whole search to the keys with this prefix
};

struct QueryGroup
{
    QueryCell name = {}; ///< has no text for the groups of keys whose field is missing or unknown
    qint64 first = 0;    ///< its first row
    qint64 count = 0;
    std::optional<qint64> bytes = {}; ///< the total size of its values; std::nullopt = not read yet
    bool isRest = false;              ///< the overflow group for all names beyond QuerySearch::maxGroups
};

struct QueryRow
{
    QByteArray key = {};
    qint64 modRevision = 0;
    /// For QueryLayout::columns. std::nullopt = not read yet, see QuerySearch::showRows().
    std::optional<std::vector<QueryCell>> cells = {};
    MatchingLine excerpt = {}; ///< the matching line of a plain-text search; loaded with the cells
    std::optional<ValueLine> preview = {}; ///< the start of the value, if there is no excerpt
};

/// Which data a query's fields and facts (such as @ttl) need, beyond a key's name, version and mod revision.
struct KeyNeeds
{
    bool value = false;
    bool created = false;
    bool lease = false;
    bool timeToLive = false;

    [[nodiscard]] static KeyNeeds of(const QList<QuerySubject> &subjects);
    [[nodiscard]] KeyNeeds with(const KeyNeeds &other) const;
    /// Whether the index has the needed data. It may still lack the lease of some keys, see KeyLease.
    [[nodiscard]] bool areMetByIndex() const { return !value && !created; }
    /// Whether `item`, which was read without its value, has all the needed data.
    [[nodiscard]] bool areMetBy(const EntryBatch::Item &item) const
    {
        return !value && (!created || item.createRevision != 0) && (!lease || item.lease.isKnown());
    }
};

/// What a search matches keys against, and which data it stores for each match.
struct QueryPlan
{
    Query query = {};
    FormatRules rules = {};
    QueryNames names = {};
    std::optional<QuerySubject> groupedBy = {};
    std::optional<QuerySubject> orderedBy = {}; ///< the sort column; unset for @key and @modified
    KeyNeeds ofQuery = {};
    KeyNeeds ofMatches = {};

    [[nodiscard]] static QueryPlan of(const Query &query, const FormatRules &rules, const QueryLayout &layout,
                                      const QueryNames &names = {});
    [[nodiscard]] bool searchesOnlyNames() const
    {
        return query.kind() == Query::Kind::Empty && !names.pattern.text.isEmpty();
    }
    [[nodiscard]] KeyNeeds needs() const { return ofQuery.with(ofMatches); }
    /// Whether the query uses metadata that the index has, so that the index can rule keys out.
    [[nodiscard]] bool hasIndexedFact() const;
    /// Whether the matches of this plan can be put into `layout` without reading them again.
    [[nodiscard]] bool supportsLayout(const QueryLayout &layout) const;
};

/// Where a search gets its keys from. All are borrowed.
struct QuerySources
{
    KeyStore &store;
    KeyIndex &index;
    LiveFeed &feed;
    LeaseDeadlines &deadlines;

    /// Whether the index has every key, and is not just the cache of an earlier session.
    [[nodiscard]] bool hasWholeIndex() const;
};

} // namespace etcdscope

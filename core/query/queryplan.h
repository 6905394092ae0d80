// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querysearch.h"
#include "core/store/entry.h"

#include <QList>

#include <optional>

namespace etcdscope {

class LeaseDeadlines;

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

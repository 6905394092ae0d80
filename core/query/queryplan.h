// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querysearch.h"
#include "core/store/entry.h"

#include <QList>

#include <optional>

namespace etcdscope {

class LeaseDeadlines;

/// What some subjects need to know of a key, beyond its name, its version and its last revision.
struct KeyNeeds
{
    bool value = false;
    bool created = false;
    bool lease = false;
    bool timeToLive = false;

    [[nodiscard]] static KeyNeeds of(const QList<QuerySubject> &subjects);
    [[nodiscard]] KeyNeeds with(const KeyNeeds &other) const;
    /// The index may still lack the lease of a key, see KeyLease.
    [[nodiscard]] bool fitIndex() const { return !value && !created; }
    /// For an item that has come without its value.
    [[nodiscard]] bool areMetBy(const EntryBatch::Item &item) const
    {
        return !value && (!created || item.createRevision != 0) && (!lease || item.lease.isKnown());
    }
};

/// What a search judges keys by, and what it keeps of each match.
struct QueryPlan
{
    Query query = {};
    FormatRules rules = {};
    QueryNames names = {};
    std::optional<QuerySubject> groupedBy = {};
    std::optional<QuerySubject> orderedBy = {}; ///< unless every match keeps it anyway
    KeyNeeds ofQuery = {};
    KeyNeeds ofMatches = {};

    [[nodiscard]] static QueryPlan of(const Query &query, const FormatRules &rules, const QueryLayout &layout,
                                      const QueryNames &names = {});
    [[nodiscard]] bool searchesOnlyNames() const
    {
        return query.kind() == Query::Kind::Empty && !names.pattern.text.isEmpty();
    }
    [[nodiscard]] KeyNeeds needs() const { return ofQuery.with(ofMatches); }
    /// Whether the index can rule keys out.
    [[nodiscard]] bool hasIndexedFact() const;
    /// Whether the matches of this plan can be put into `layout` without reading them again.
    [[nodiscard]] bool serves(const QueryLayout &layout) const;
};

/// Where a search gets its keys from. All are borrowed.
struct QuerySources
{
    KeyStore &store;
    KeyIndex &index;
    LiveFeed &feed;
    LeaseDeadlines &deadlines;

    /// The index has every key, and not from an earlier session.
    [[nodiscard]] bool hasWholeIndex() const;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/queryplan.h"

#include "core/keys/feed/livefeed.h"

namespace etcdscope {

namespace {

bool isKeptOfEveryMatch(const QuerySubject &subject)
{
    return subject.kind == QuerySubject::Kind::Key || subject.kind == QuerySubject::Kind::Modified;
}

} // namespace

KeyNeeds KeyNeeds::of(const QList<QuerySubject> &subjects)
{
    KeyNeeds needs;
    for (const QuerySubject &subject : subjects) {
        const bool isTime = subject.kind == QuerySubject::Kind::TimeToLive;
        needs = needs.with({.value = subject.needsValue(),
                            .created = subject.kind == QuerySubject::Kind::Created,
                            .lease = isTime || subject.kind == QuerySubject::Kind::Lease,
                            .timeToLive = isTime});
    }
    return needs;
}

KeyNeeds KeyNeeds::with(const KeyNeeds &other) const
{
    return {value || other.value, created || other.created, lease || other.lease,
            timeToLive || other.timeToLive};
}

QueryPlan QueryPlan::of(const Query &query, const FormatRules &rules, const QueryLayout &layout,
                        const QueryNames &names)
{
    QueryPlan plan{.query = query, .rules = rules, .names = names, .groupedBy = layout.groupedBy};
    plan.ofQuery = KeyNeeds::of(query.subjects())
                       .with({.value = query.kind() == Query::Kind::Plain || query.needsValues()});
    if (!isKeptOfEveryMatch(layout.sortedBy))
        plan.orderedBy = layout.sortedBy;
    plan.ofMatches = KeyNeeds::of({layout.sortedBy});
    if (layout.groupedBy) // a group shows the total size of its values, so they must be read
        plan.ofMatches = plan.ofMatches.with(KeyNeeds::of({*layout.groupedBy})).with({.value = true});
    return plan;
}

bool QueryPlan::hasIndexedFact() const
{
    if (searchesOnlyNames())
        return true;
    return ofQuery.lease || query.uses(QuerySubject::Kind::Key) || query.uses(QuerySubject::Kind::Version) ||
           query.uses(QuerySubject::Kind::Modified);
}

bool QueryPlan::supportsLayout(const QueryLayout &layout) const
{
    return layout.groupedBy == groupedBy &&
           (isKeptOfEveryMatch(layout.sortedBy) || layout.sortedBy == orderedBy);
}

bool QuerySources::hasWholeIndex() const
{
    return feed.isComplete() && !feed.isFromCache();
}

} // namespace etcdscope

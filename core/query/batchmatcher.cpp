// SPDX-License-Identifier: Apache-2.0
#include "core/query/batchmatcher.h"

#include "core/query/leasedeadlines.h"
#include "core/query/matcherpool.h"

#include <utility>

namespace etcdscope {

class BatchMatcher::Private
{
public:
    Private(const Query &query, FormatRules rules, Leases *leases)
        : deadlines(leases)
        , pool(query, std::move(rules), query.uses(QuerySubject::Kind::TimeToLive) ? &deadlines : nullptr)
    {
    }

    LeaseDeadlines deadlines;
    MatcherPool pool;
};

BatchMatcher::BatchMatcher(const Query &query, FormatRules rules, Leases *leases)
    : d(std::make_unique<Private>(query, std::move(rules), leases))
{
}

BatchMatcher::~BatchMatcher() = default;

Call<MatchedBatch> BatchMatcher::match(std::shared_ptr<const EntryBatch> batch)
{
    return d->pool.run<MatchedBatch>({.entries = std::move(batch)}, [](const MatcherPool::Turn &turn) {
        MatchedBatch matched{.batch = turn.batch.entries};
        matched.verdicts.assign(size_t(matched.batch->size()), QueryVerdict::No);
        for (qsizetype i = 0; i < matched.batch->size() && !turn.isCancelled; ++i) {
            if (turn.batch.isKey(i))
                matched.verdicts[size_t(i)] = turn.matcher.match(turn.batch.at(i));
        }
        matched.tally = turn.matcher.takeTally();
        return matched;
    });
}

} // namespace etcdscope

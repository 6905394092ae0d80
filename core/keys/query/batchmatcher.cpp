// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/batchmatcher.h"

#include <utility>

namespace etcdscope {

BatchMatcher::BatchMatcher(const Query &query, FormatRules rules, Leases *leases)
    : m_deadlines(leases)
    , m_pool(query, std::move(rules), query.uses(QuerySubject::Kind::TimeToLive) ? &m_deadlines : nullptr)
{
}

Call<MatchedBatch> BatchMatcher::match(std::shared_ptr<const EntryBatch> batch)
{
    return m_pool.run<MatchedBatch>({.entries = std::move(batch)}, [](const MatcherPool::Turn &turn) {
        MatchedBatch matched;
        matched.verdicts.assign(size_t(turn.batch.entries->size()), QueryVerdict::No);
        for (qsizetype i = 0; i < turn.batch.entries->size() && !turn.stop.isStopped(); ++i) {
            if (turn.batch.isKey(i))
                matched.verdicts[size_t(i)] = turn.matcher.match(turn.batch.at(i));
        }
        matched.tally = turn.matcher.takeTally();
        return matched;
    });
}

} // namespace etcdscope

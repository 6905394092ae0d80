// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/matcherpool.h"
#include "core/store/entry.h"

#include <QObject>

#include <memory>
#include <vector>

namespace etcdscope {

class Leases;

struct MatchedBatch
{
    std::vector<QueryVerdict> verdicts = {}; ///< one for each item; No for a directory or a deletion
    QueryTally tally = {};
};

/// Matches keys and their values against a query on a worker. For @ttl, it first requests the TTLs of their
/// leases. Calls may overlap. Destroying the object cancels them.
class BatchMatcher final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BatchMatcher)

public:
    /// `leases` may be destroyed at any time; null = the store has none.
    BatchMatcher(const Query &query, FormatRules rules, Leases *leases);

    /// Fails if the TTL of a lease cannot be read.
    [[nodiscard]] Call<MatchedBatch> match(std::shared_ptr<const EntryBatch> batch);

private:
    LeaseDeadlines m_deadlines;
    MatcherPool m_pool;
};

} // namespace etcdscope

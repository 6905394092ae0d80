// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/keys/query/leasedeadlines.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/entry.h"

#include <QObject>

#include <functional>
#include <memory>
#include <utility>

namespace etcdscope {

/// A batch of keys, with the remaining TTLs of their leases.
struct QueriedBatch
{
    std::shared_ptr<const EntryBatch> entries = {};
    bool hasValues = true;
    LeaseSeconds seconds = {};

    [[nodiscard]] bool isKey(qsizetype i) const
    {
        return entries->at(i).kind == Entry::Kind::Value && !entries->at(i).isDelete;
    }
    [[nodiscard]] QueriedKey at(qsizetype i) const;
};

/// Runs work on worker threads, and lends each job a QueryMatcher for the same query. Destroying the pool
/// cancels all calls.
class MatcherPool final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MatcherPool)

public:
    enum class PlainText { AsAsked, InValues }; ///< InValues = never search in key names

    /// `deadlines` is borrowed; null = the query needs no lease TTLs.
    MatcherPool(const Query &query, FormatRules rules, LeaseDeadlines *deadlines,
                PlainText plainText = PlainText::AsAsked);

    /// The argument of a `work` function. It is valid only during that call.
    struct Turn
    {
        QueryMatcher &matcher;
        const QueriedBatch &batch;
        const StopToken &stop;
    };

    /// Requests the TTLs of the batch's leases if needed, and then calls `work(Turn)` on a worker.
    template<class T, class Work> [[nodiscard]] Call<T> run(QueriedBatch batch, Work work)
    {
        const auto begin = [this, work](QueriedBatch known) {
            return onWorker<T>(this, [shared = m_shared, known = std::move(known), work] {
                T made;
                runWithMatcher(*shared, known, [&](const Turn &turn) { made = work(turn); });
                return made;
            });
        };
        if (!m_deadlines)
            return begin(std::move(batch));
        return chained<T>(m_deadlines->requestSecondsLeft(*batch.entries), this,
                          [begin, batch](const Result<LeaseSeconds> &seconds) {
                              return seconds ? begin({batch.entries, batch.hasValues, *seconds})
                                             : answered<T>(seconds.error());
                          });
    }

private:
    struct Shared;

    static void runWithMatcher(Shared &shared, const QueriedBatch &batch,
                               const std::function<void(const Turn &)> &work);

    const std::shared_ptr<Shared> m_shared;
    LeaseDeadlines *const m_deadlines;
    StopSource m_stopSource; // of the matchers, which are kept between calls
};

} // namespace etcdscope

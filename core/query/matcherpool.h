// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/query/leasedeadlines.h"
#include "core/query/querymatcher.h"
#include "core/store/entry.h"

#include <QObject>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace etcdscope {

/// A batch with all else that is known of its keys.
struct QueriedBatch
{
    std::shared_ptr<const EntryBatch> entries = {};
    bool hasValues = true;
    LeaseSeconds seconds = {};

    /// Whether the item is a key: no directory and no deletion.
    [[nodiscard]] bool isKey(qsizetype i) const
    {
        return entries->at(i).kind == Entry::Kind::Value && !entries->at(i).isDelete;
    }
    [[nodiscard]] QueriedKey at(qsizetype i) const;
};

/// Lends the matchers of one query to work on other threads. Destroying the pool cancels the calls, and ends
/// their work within a moment.
class MatcherPool final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MatcherPool)

public:
    enum class PlainText { AsAsked, InValues }; ///< see QueryMatcher::ignoreNames()

    /// `deadlines` is borrowed; null = the time of leases is not needed.
    MatcherPool(const Query &query, FormatRules rules, LeaseDeadlines *deadlines,
                PlainText plainText = PlainText::AsAsked);
    ~MatcherPool() override;

    /// What a worker has while it works.
    struct Turn
    {
        QueryMatcher &matcher;
        const QueriedBatch &batch;
        const std::atomic<bool> &isCancelled;
    };

    /// Asks for the time of the leases, and then calls `work(Turn)` on a worker.
    template<class T, class Work> [[nodiscard]] Call<T> run(QueriedBatch batch, Work work)
    {
        const auto begin = [this, work](QueriedBatch known) {
            return onWorker<T>(this, [shared = m_shared, known = std::move(known), work] {
                T made;
                lend(*shared, known, [&](const Turn &turn) { made = work(turn); });
                return made;
            });
        };
        if (!m_deadlines)
            return begin(std::move(batch));
        return chained<
            T>(m_deadlines->ask(*batch.entries), this, [begin, batch](const Result<LeaseSeconds> &seconds) {
            return seconds ? begin({batch.entries, batch.hasValues, *seconds}) : answered<T>(seconds.error());
        });
    }

private:
    struct Shared;

    static void lend(Shared &shared, const QueriedBatch &batch,
                     const std::function<void(const Turn &)> &work);

    const std::shared_ptr<Shared> m_shared;
    LeaseDeadlines *const m_deadlines;
};

} // namespace etcdscope

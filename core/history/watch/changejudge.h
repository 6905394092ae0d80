// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/error.h"
#include "core/keys/query/batchmatcher.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/entry.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Matches the changes that a watch receives against its query, one batch at a time, on a worker.
class ChangeJudge final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeJudge)

public:
    /// `keys` provides the value formats and the leases. It may be null.
    ChangeJudge(const Query &query, KeySpace *keys);
    ~ChangeJudge() override;

    /// Emits batchMatched() when the batch is matched. If a lease's TTL cannot be read, it retries every
    /// second.
    void start(std::shared_ptr<const EntryBatch> batch);
    [[nodiscard]] bool isBusy() const { return m_isBusy; }
    /// After batchMatched(): whether the key matches before or after change `i` of the batch. The deletion of
    /// a v2 directory matches if it may have held a matching key.
    [[nodiscard]] QueryVerdict verdictOf(qsizetype i);

signals:
    void batchMatched();
    void matchingFailed(const etcdscope::Error &error);

private:
    void matchBatch();

    const Query m_query;
    KeySpace *const m_keys;
    QueryMatcher m_names;
    std::unique_ptr<BatchMatcher> m_matcher;
    std::shared_ptr<const EntryBatch> m_batch;
    std::vector<QueryVerdict> m_verdicts;
    bool m_isBusy = false;
    Call<MatchedBatch> m_matching;
    QTimer m_again;
};

} // namespace etcdscope

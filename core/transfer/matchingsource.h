// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/batchmatcher.h"
#include "core/keys/query/query.h"
#include "core/store/keyrange.h"
#include "core/transfer/keysource.h"

#include <QBitArray>
#include <QPointer>

#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// A source that returns only the keys selected by SourceChoice::query, `picks` or `names`. It reads ahead
/// while workers match the earlier parts.
///
/// If the store has a history and the query needs no values, it first reads only the names. It then reads the
/// values of just the ranges that have matches ("stretches"), at the same revision.
class MatchingSource final : public KeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MatchingSource)

public:
    MatchingSource(const SourceChoice &choice, KeySpace *keys);
    ~MatchingSource() override;

    [[nodiscard]] Call<SharedPart> next() override;

private:
    enum class Pass { Only, Names, Values };

    struct Waiting
    {
        SharedPart part = {};
        std::optional<MatchedBatch> judged = {};
        std::shared_ptr<BatchMatcher> matcher = {};
        Call<MatchedBatch> judging = {};
        std::shared_ptr<const StoredAppProblems> appProblems = {};
    };

    void readFrom(std::unique_ptr<KeySource> all);
    void readAhead();
    void startMatching(const SharedPart &part);
    [[nodiscard]] MatchedBatch matchByPicksOrNames(const SourcePart &part);
    void returnNextPart();
    void recordVerdicts(const Waiting &one);
    void extendMatchingRanges(const Waiting &one);
    [[nodiscard]] SharedPart matchingKeysOf(const Waiting &one) const;
    void readValuesOfMatchingRanges();
    void fail(const TransferFailure &failure);

    SourceChoice m_choice;
    const Query m_query;
    const QPointer<KeySpace> m_keys;
    FormatRules m_rules;
    Leases *m_leases = nullptr;
    std::unique_ptr<KeySource> m_all;
    std::shared_ptr<BatchMatcher> m_matcher; // null unless a query is matched against a key space
    std::list<Waiting> m_waiting;            // in the order of the source
    Call<SharedPart> m_reading;
    std::optional<Promise<SharedPart>> m_asked;
    Pass m_pass = Pass::Only;
    qsizetype m_picked = 0; // the index of the next bit of SourceChoice::picks

    std::vector<KeyRange> m_stretches; // the ranges whose values are read; each begins and ends with a match
    QBitArray m_picksOfStretches;
    qsizetype m_gap = 0; // the number of keys since the last match

    bool m_isRead = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope

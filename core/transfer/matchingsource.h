// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/query/batchmatcher.h"
#include "core/query/query.h"
#include "core/store/keyrange.h"
#include "core/transfer/keysource.h"

#include <QBitArray>
#include <QPointer>

#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Those keys of another source that a SourceChoice wants by its query, its picks or its names. It reads on
/// while workers judge the parts before.
///
/// If a key space with a history can be judged without its values, all names are read first. Then only the
/// stretches with wanted keys are read with their values, at the same position.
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
    void take(const SharedPart &part);
    [[nodiscard]] MatchedBatch pick(const SourcePart &part);
    void answer();
    void record(const Waiting &one);
    void extendStretches(const Waiting &one);
    [[nodiscard]] SharedPart wantedOf(const Waiting &one) const;
    void readStretches();
    void fail(const TransferFailure &failure);

    SourceChoice m_choice;
    const Query m_query;
    const QPointer<KeySpace> m_keys;
    FormatRules m_rules;
    Leases *m_leases = nullptr;
    std::unique_ptr<KeySource> m_all;
    std::shared_ptr<BatchMatcher> m_matcher; // only for the query of a key space
    std::list<Waiting> m_waiting;            // in the order of the source
    Call<SharedPart> m_reading;
    std::optional<Promise<SharedPart>> m_asked;
    Pass m_pass = Pass::Only;
    qsizetype m_picked = 0; // bits of SourceChoice::picks that are used up

    std::vector<KeyRange> m_stretches; // each begins and ends with a wanted key
    QBitArray m_picksOfStretches;
    qsizetype m_gap = 0; // keys since the last wanted one

    bool m_isRead = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/watch/changejudge.h"

#include "core/base/result.h"
#include "core/edit/keyspace.h"
#include "core/preferences/formatrules.h"
#include "core/preferences/preferences.h"
#include "core/query/verdictlogic.h"

#include <cstddef>
#include <memory>
#include <utility>

namespace etcdscope {

ChangeJudge::ChangeJudge(const Query &query, KeySpace *keys)
    : m_query(query)
    , m_keys(keys)
    , m_names(query, {})
{
    m_again.setSingleShot(true);
    m_again.setInterval(1'000);
    connect(&m_again, &QTimer::timeout, this, &ChangeJudge::ask);
}

ChangeJudge::~ChangeJudge() = default;

void ChangeJudge::start(std::shared_ptr<const EntryBatch> batch)
{
    m_batch = std::move(batch);
    m_isBusy = true;
    ask();
}

/// A watch runs for days, so each batch gets the formats and the times of leases as they are now.
void ChangeJudge::ask()
{
    m_matcher = std::make_unique<BatchMatcher>(
        m_query, m_keys ? m_keys->preferences().rules() : FormatRules(), m_keys ? m_keys->leases() : nullptr);
    m_matching = m_matcher->match(m_batch);
    m_matching.then(this, [this](Result<MatchedBatch> matched) {
        if (!matched) {
            m_again.start();
            emit troubled(matched.error());
            return;
        }
        m_verdicts = std::move(matched->verdicts);
        m_isBusy = false;
        emit finished();
    });
}

QueryVerdict ChangeJudge::verdictOf(qsizetype i)
{
    const EntryBatch::Item &item = m_batch->at(i);
    if (item.kind == Entry::Kind::Directory) {
        if (m_names.peek({.key = m_batch->key(i)}) == QueryVerdict::Yes)
            return QueryVerdict::Yes;
        // The store does not name the keys that go with a directory.
        return item.isDelete ? QueryVerdict::LacksFact : QueryVerdict::No;
    }
    const QueryVerdict after = m_verdicts[size_t(i)];
    if (i > 0 && m_batch->at(i - 1).isPrevious)
        return eitherVerdict(after, m_verdicts[size_t(i) - 1]);
    if (!item.isDelete && item.version <= 1)
        return after;
    return eitherVerdict(after, m_names.peek({.key = m_batch->key(i)})); // the former value was compacted
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/changejudge.h"

#include "core/base/result.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/watch/eventmatcher.h"
#include "core/keys/query/verdictlogic.h"
#include "core/values/preferences/formatrules.h"
#include "core/values/preferences/preferences.h"

#include <cstddef>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

/// Replaces each deletion with the key's previous entry, but with the deletion's revision as modRevision.
std::shared_ptr<const EntryBatch> withDeletionsAsKeys(const EntryBatch &changes)
{
    auto keys = std::make_shared<EntryBatch>();
    for (qsizetype i = 0; i < changes.size(); ++i) {
        const qsizetype from = changes.at(i).isDelete && i > 0 && changes.at(i - 1).isPrevious ? i - 1 : i;
        EntryBatch::Item item = changes.at(from);
        item.isPrevious = changes.at(i).isPrevious;
        item.modRevision = changes.at(i).modRevision;
        keys->append(changes.key(i), changes.value(from), item);
    }
    return keys;
}

} // namespace

ChangeJudge::ChangeJudge(const Query &query, KeySpace *keys)
    : m_query(query)
    , m_keys(keys)
    , m_names(query, {})
{
    m_again.setSingleShot(true);
    m_again.setInterval(1'000);
    connect(&m_again, &QTimer::timeout, this, &ChangeJudge::matchBatch);
}

ChangeJudge::~ChangeJudge() = default;

void ChangeJudge::start(std::shared_ptr<const EntryBatch> batch)
{
    m_batch = std::move(batch);
    m_isBusy = true;
    matchBatch();
}

/// Each batch gets a new matcher, because formats and lease TTLs change while a watch runs for days.
void ChangeJudge::matchBatch()
{
    m_matcher = std::make_unique<BatchMatcher>(
        m_query, m_keys ? m_keys->preferences().rules().withAppProblems({}) : FormatRules(),
        m_keys ? m_keys->leases() : nullptr);
    m_matching = m_matcher->match(m_query.uses(QuerySubject::Kind::Modified) ? withDeletionsAsKeys(*m_batch)
                                                                             : m_batch);
    m_matching.then(this, [this](Result<MatchedBatch> matched) {
        if (!matched) {
            m_again.start();
            emit matchingFailed(matched.error());
            return;
        }
        m_verdicts = std::move(matched->verdicts);
        m_isBusy = false;
        emit batchMatched();
    });
}

QueryVerdict ChangeJudge::verdictOf(qsizetype i)
{
    const EntryBatch::Item &item = m_batch->at(i);
    if (item.kind == Entry::Kind::Directory) {
        if (m_names.matchUncounted({.key = m_batch->key(i)}) == QueryVerdict::Yes)
            return QueryVerdict::Yes;
        return verdictIf(item.isDelete && mayMatchInDirectory(m_query, m_batch->key(i), item.modRevision));
    }
    const QueryVerdict after = m_verdicts[size_t(i)];
    const bool hasPrevious = i > 0 && m_batch->at(i - 1).isPrevious;
    if (item.isDelete && hasPrevious && m_batch->at(i - 1).kind == Entry::Kind::Directory)
        return QueryVerdict::Yes; // the watch is on one key, and its v2 parent directory was deleted
    if (hasPrevious)
        return eitherVerdict(after, m_verdicts[size_t(i) - 1]);
    if (!item.isDelete && item.version <= 1)
        return after;
    // The previous value is unknown, because it was compacted. Match the earlier state by name alone.
    const QueryVerdict before = m_names.matchUncounted({.key = m_batch->key(i), .isValueLost = true});
    return eitherVerdict(item.isDelete ? m_names.matchUncounted(QueriedKey::of(*m_batch, i)) : after, before);
}

} // namespace etcdscope

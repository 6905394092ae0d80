// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/changesearch.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/verdictlogic.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t firstSearchBatch =
    32; // so that the first matches come soon, whatever the size of the values
constexpr size_t maxSearchBatch = 1'024;
constexpr qsizetype searchBatchBytes = qsizetype(2) * 1024 * 1024; // batches grow while they are smaller

/// Empty if the key did not exist.
std::optional<FilterVerdict> matchState(FilterMatcher &matcher, const KeyChange &change,
                                        const PastValue &state)
{
    if (state.isKnown() && !state.bytes)
        return std::nullopt;
    return matcher.match({.key = change.key,
                          .value = state.bytes ? std::optional(QByteArrayView(*state.bytes)) : std::nullopt,
                          .modified = change.revision,
                          .lease = state.isKnown() ? state.lease : KeyLease::unknown(),
                          .isValueLost = !state.isKnown()});
}

} // namespace

ChangeSearch::ChangeSearch(KeySpace &keys, ChangeAt changeAt, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_changeAt(std::move(changeAt))
{
}

void ChangeSearch::setQuery(const Query &query)
{
    m_outcome.query = query;
    setChanges(m_matches.size(), m_oldest);
}

void ChangeSearch::setChanges(size_t count, qint64 oldest)
{
    stop();
    m_outcome = {.query = m_outcome.query};
    m_matches.assign(count, {});
    m_begin = m_end = count;
    m_batchSize = firstSearchBatch;
    m_oldest = oldest;
    resume();
}

void ChangeSearch::appendChanges(size_t count)
{
    m_matches.resize(m_matches.size() + count);
    searchNextBatch();
}

void ChangeSearch::stop()
{
    m_isStopped = true;
    m_work.cancel();
    m_matcher.reset();
    m_stopSource.stop();
}

void ChangeSearch::resume()
{
    m_isStopped = false;
    m_error.reset();
    m_nextSignal = {};
    searchNextBatch();
}

ChangeSearch::Match ChangeSearch::matchOf(size_t change) const
{
    if (!hasQuery())
        return Match::Yes;
    return m_outcome.showsText() ? m_matches[change].byText : m_matches[change].byQuery;
}

ChangeSearch::Batch ChangeSearch::matchBatch(const KeyChanges &changes, FilterMatcher &matcher)
{
    Batch batch;
    for (const KeyChange &change : changes) {
        const std::optional<FilterVerdict> before = matchState(matcher, change, change.before);
        const std::optional<FilterVerdict> after = matchState(matcher, change, change.after);
        FilterVerdict &either = batch.counted.emplace_back();
        const auto matchBy = [&](QueryVerdict FilterVerdict::*reading) {
            const QueryVerdict was = before.value_or(FilterVerdict()).*reading;
            const QueryVerdict is = after.value_or(FilterVerdict()).*reading;
            either.*reading = eitherVerdict(was, is);
            if (either.*reading != QueryVerdict::Yes)
                return Match::No;
            if (before && after && (was == QueryVerdict::No || is == QueryVerdict::No))
                return is == QueryVerdict::Yes ? Match::Begins : Match::Ends;
            return Match::Yes;
        };
        batch.verdicts.push_back({matchBy(&FilterVerdict::byQuery), matchBy(&FilterVerdict::byText)});
        batch.bytes += change.after.bytes.value_or(change.before.bytes.value_or(QByteArray())).size();
    }
    batch.tally = matcher.takeTally();
    return batch;
}

void ChangeSearch::searchNextBatch()
{
    if (isComplete() || isSearching() || m_isStopped)
        return;
    if (!m_matcher) {
        m_stopSource.restart();
        m_matcher = std::make_shared<FilterMatcher>(m_outcome.query, m_keys.preferences().rules(),
                                                    m_stopSource.token());
    }
    const bool hasNewer = m_end < m_matches.size();
    const size_t count = std::min(m_batchSize, hasNewer ? m_matches.size() - m_end : m_begin);
    const size_t first = hasNewer ? m_end : m_begin - count;
    KeyChanges changes;
    changes.reserve(count);
    for (size_t i = first; i < first + count; ++i)
        changes.push_back(m_changeAt(i));
    m_work = chained<Batch>(
        readStates(m_keys.store(), std::move(changes), m_oldest), this, [this](Result<KeyChanges> read) {
            if (!read)
                return answered<Batch>(read.error());
            return onWorker<Batch>(
                this, [matcher = m_matcher, all = std::make_shared<KeyChanges>(std::move(*read))] {
                    return matchBatch(*all, *matcher);
                });
        });
    m_work.then(this, [this, first, count](const Result<Batch> &batch) { addBatch(first, count, batch); });
}

void ChangeSearch::addBatch(size_t first, size_t count, const Result<Batch> &batch)
{
    constexpr int signalInterval = 250; // milliseconds
    if (batch) {
        const bool showedText = m_outcome.showsText();
        for (size_t i = 0; i < count; ++i) {
            m_matches[first + i] = batch->verdicts[i];
            m_outcome.count(batch->counted[i]);
        }
        m_outcome.mergeTallyWithoutCounts(batch->tally);
        for (size_t i = first; i < first + count; ++i)
            m_hasOtherMatches |= matchOf(i) != Match::No || showedText != m_outcome.showsText();
        m_begin = std::min(m_begin, first);
        m_end = std::max(m_end, first + count);
        m_batchSize = std::clamp<size_t>(batch->bytes < searchBatchBytes ? 2 * m_batchSize : count / 2, 1,
                                         maxSearchBatch);
    } else if (batch.error().kind == ErrorKind::TooLarge && count > 1) {
        m_batchSize = count / 2;
    } else {
        m_error = batch.error();
        m_isStopped = true;
    }
    searchNextBatch();
    if (isSearching() && !m_nextSignal.hasExpired())
        return;
    m_nextSignal.setRemainingTime(signalInterval);
    emit progressed(std::exchange(m_hasOtherMatches, false));
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/pastvalues.h"

#include "core/base/async/foreachcall.h"
#include "core/history/revisions/historyspan.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype cachedBytes = qsizetype(160) * 1024 * 1024; // a screen full of etcd's largest values
constexpr qsizetype leastCost = qsizetype(32) * 1024;           // limits the number of small values
constexpr size_t maxWaiting = 256; // older wishes are for rows that have left the screen
constexpr int pauseMilliseconds = 50;

} // namespace

PastValue pastValueOf(const Entry *found, qint64 revision, qint64 oldest)
{
    // A compaction keeps the last version before it, so that one can still be read afterwards.
    if (found && found->modRevision <= revision)
        return {PastValue::State::Known, found->value, found->lease};
    return {revision < oldest ? PastValue::State::Unknown : PastValue::State::Known};
}

PastValues::PastValues(KeyStore &store, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_values(cachedBytes)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &PastValues::readNext);
}

PastValue PastValues::find(const QByteArray &key, qint64 revision)
{
    const Wanted wanted{key, revision};
    if (const PastValue *const known = m_values.object(wanted))
        return *known;
    if (std::ranges::find(m_reading, wanted) != m_reading.end())
        return {};
    std::erase(m_waiting, wanted);
    m_waiting.push_front(wanted);
    m_waiting.resize(std::min(m_waiting.size(), maxWaiting));
    if (m_reading.empty() && !m_pause.isActive())
        m_pause.start(0);
    return {};
}

void PastValues::clear()
{
    m_call.cancel();
    m_values.clear();
    m_waiting.clear();
    m_reading.clear();
    m_oldest = 1;
}

void PastValues::readNext()
{
    Transaction transaction;
    for (; !m_waiting.empty() && m_reading.size() < m_batchSize; m_waiting.pop_front()) {
        const auto &[key, revision] = m_reading.emplace_back(m_waiting.front());
        transaction.success.emplace_back(
            ReadStep{.range = KeyRange::single(key), .at = {std::max(revision, m_oldest)}});
    }
    if (m_reading.empty())
        return;
    m_call = withoutValue(m_store.commit(transaction), [this](const TransactionResult &result) {
        for (size_t i = 0; i < m_reading.size(); ++i) {
            const std::vector<Entry> &found = result.steps[i].entries;
            store(m_reading[i],
                  pastValueOf(found.empty() ? nullptr : found.data(), m_reading[i].second, m_oldest));
        }
    });
    m_call.then(this, [this](const Result<void> &read) {
        if (!read && read.error().kind == ErrorKind::Compacted)
            return findCompaction();
        const bool canSplit = !read && read.error().kind == ErrorKind::TooLarge && m_reading.size() > 1;
        if (canSplit)
            m_batchSize = m_reading.size() / 2;
        finishReading(read || canSplit ? std::nullopt : std::optional(read.error()));
    });
}

void PastValues::findCompaction()
{
    const qint64 before = m_oldest;
    m_call = withoutValue(readHistorySpan(m_store, KeyRange::single(m_reading.front().first), m_oldest),
                          [this](const HistorySpan &span) { m_oldest = span.oldest; });
    m_call.then(this, [this, before](const Result<void> &read) {
        if (!read || m_oldest == before) // asking again would not help
            finishReading(read ? Error{.kind = ErrorKind::Compacted} : read.error());
        else
            finishReading(std::nullopt);
    });
}

void PastValues::store(const Wanted &wanted, PastValue value)
{
    const qsizetype cost = std::clamp(value.bytes ? value.bytes->size() : 0, leastCost, cachedBytes / 4);
    m_values.insert(wanted, new PastValue(std::move(value)), cost);
}

/// Without an error, the values that are still missing are read again.
void PastValues::finishReading(const std::optional<Error> &error)
{
    for (const Wanted &wanted : std::exchange(m_reading, {})) {
        if (error)
            store(wanted, {.state = PastValue::State::Unknown, .error = error});
        else if (!m_values.contains(wanted))
            m_waiting.push_front(wanted);
    }
    m_pause.start(pauseMilliseconds);
    emit valuesRead();
}

} // namespace etcdscope

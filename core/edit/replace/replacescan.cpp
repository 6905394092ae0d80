// SPDX-License-Identifier: Apache-2.0
#include "core/edit/replace/replacescan.h"

#include "core/base/async/background.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"

#include <QThread>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr size_t maxWaitingBatches = 32;

bool createsKey(const SharedChange &change)
{
    return change && !change->write.expected && change->write.wanted == Write::Wanted::Value;
}

std::shared_ptr<const EntryBatch> stagedNewKeys(const StagedChanges &staged, const KeyRanges &ranges)
{
    const auto batch = std::make_shared<EntryBatch>();
    for (const SharedChange &change : staged) {
        if (createsKey(change) && ranges.contains(change->write.key))
            batch->append(change->write.key, change->write.value, {});
    }
    return batch;
}

qsizetype memoryOf(const KeyMatches &key)
{
    qsizetype bytes = qsizetype(sizeof key) + key.write.key.size() + key.text.size();
    for (const KeyMatches::Match &match : key.matches)
        bytes += qsizetype(sizeof match) + 2 * match.replacement.text.size();
    return bytes;
}

} // namespace

ReplaceScan::ReplaceScan(KeySpace &keys, const ReplaceScope &scope, const TextSearch &search,
                         const std::optional<AccessRights> &rights)
    : m_context(std::make_shared<ReplaceContext>(ReplaceContext{.search = search,
                                                                .rules = keys.preferences().rules(),
                                                                .staged = keys.stage().changes(),
                                                                .rights = rights,
                                                                .stop = m_stopSource.token()}))
    , m_rows(std::make_shared<RowFilter>(scope.rows))
    , m_scan(keys.store(), keys.index(), RangeScan::Consistency::Newest)
{
    const QList<QByteArray> edited = keys.drafts().keys();
    for (const QByteArray &key : edited)
        m_context->drafts.insert(key, keys.drafts().find(key)->value);
    if (!scope.query.isEmpty())
        m_filter = std::make_unique<BatchMatcher>(Query(scope.query), m_context->rules, keys.leases());
    connect(&m_scan, &RangeScan::received, this, [this](EntryBatch &received) {
        const auto batch = std::make_shared<EntryBatch>();
        batch->swap(received);
        m_waiting.push_back({batch});
        startWaitingBatches();
    });
    connect(&m_scan, &RangeScan::finished, this, [this](const std::optional<Error> &error) {
        m_isRead = true;
        error ? finish(State::Stopped, error) : startWaitingBatches();
    });
    const KeyRanges ranges = scope.ranges.within(keys.feed().ranges());
    inBackground(
        this, [staged = m_context->staged, ranges] { return stagedNewKeys(staged, ranges); },
        [this, ranges](const std::shared_ptr<const EntryBatch> &batch) {
            m_waiting.push_back({batch, true});
            if (m_state == State::Running)
                m_scan.start(ranges);
        });
}

ReplaceScan::~ReplaceScan() = default;

void ReplaceScan::startWaitingBatches()
{
    if (m_state != State::Running)
        return;
    std::erase_if(m_filtering, [](const Call<MatchedBatch> &call) { return !call.isActive(); });
    while (!m_waiting.empty() && m_running < std::clamp(QThread::idealThreadCount(), 2, 4)) {
        const Task task = m_waiting.front();
        m_waiting.pop_front();
        ++m_running;
        if (!m_filter) {
            searchBatch(task, {});
            continue;
        }
        m_filtering.push_back(
            m_filter->match(task.batch).then(this, [this, task](const Result<MatchedBatch> &matched) {
                matched ? searchBatch(task, matched->verdicts) : finish(State::Stopped, matched.error());
            }));
    }
    m_scan.setPaused(m_waiting.size() >= maxWaitingBatches);
    if (m_isRead && m_running == 0)
        finish(State::Complete);
}

void ReplaceScan::searchBatch(const Task &task, const std::vector<QueryVerdict> &verdicts)
{
    const auto work = [context = m_context, rows = m_rows, task, verdicts] {
        const EntryBatch &batch = *task.batch;
        KeyReplacer replacer(*context);
        QList<KeyMatches> keys;
        qsizetype bytes = 0;
        for (qsizetype i = 0; i < batch.size() && bytes < maxBytes && !context->stop.isStopped(); ++i) {
            const QByteArray name = QByteArray::fromRawData(batch.key(i).data(), batch.key(i).size());
            const QueryVerdict verdict = verdicts.empty() ? QueryVerdict::Yes : verdicts[size_t(i)];
            if (batch.at(i).kind != Entry::Kind::Value || verdict == QueryVerdict::No ||
                createsKey(changeOf(context->staged, name)) != task.isStagedOnly)
                continue;
            if (!rows->accepts(name, batch.at(i).createRevision))
                continue;
            // If it is unknown whether the key matches the query, report it only if it is a skipped key.
            std::optional<KeyMatches> key = replacer.findMatches(batch, i);
            if (!key || (verdict != QueryVerdict::Yes && !key->skip))
                continue;
            bytes += memoryOf(*key);
            keys.append(std::move(*key));
            if (keys.last().skip == ReplaceSkip::TooSlow)
                break;
        }
        return keys;
    };
    inBackground(this, work, [this, count = task.batch->size()](const QList<KeyMatches> &keys) {
        if (m_state != State::Running)
            return;
        --m_running;
        m_keysRead += count;
        addResults(keys);
    });
}

void ReplaceScan::addResults(const QList<KeyMatches> &keys)
{
    for (const KeyMatches &key : keys) {
        m_matches += key.matches.size();
        m_bytes += memoryOf(key);
    }
    if (!keys.isEmpty())
        emit matchesFound(keys);
    if (!keys.isEmpty() && keys.last().skip == ReplaceSkip::TooSlow)
        finish(State::TooSlow);
    else if (m_matches > TextReplacer::maxMatches || m_bytes >= maxBytes)
        finish(State::TooLarge);
    else
        startWaitingBatches();
}

void ReplaceScan::finish(State state, const std::optional<Error> &error)
{
    if (m_state != State::Running)
        return;
    m_state = state;
    m_error = error;
    m_stopSource.stop();
    m_scan.stop();
    m_waiting.clear();
    emit finished();
}

} // namespace etcdscope

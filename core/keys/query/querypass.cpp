// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querypass.h"

#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"

#include <QThreadPool>

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

// These limits keep one step through the index under a millisecond.
constexpr qsizetype walkedKeys = 4'000;
constexpr qsizetype walkedNames = 500;
constexpr qsizetype walkedBytes = 512 * 1024;

constexpr qsizetype maxWaitingBytes = 4 * 1024 * 1024;

} // namespace

QueryPass::QueryPass(const QuerySources &sources, QueryPlan plan, bool isByName)
    : m_sources(sources)
    , m_plan(std::make_shared<QueryPlan>(std::move(plan)))
    , m_isByName(isByName)
    , m_stage(isByName ? Stage::Index : Stage::Position)
    , m_scan(sources.store, sources.index, RangeScan::Consistency::Newest)
    , m_reader(sources.store)
{
    connect(&m_scan, &RangeScan::received, this, [this](EntryBatch &batch) {
        const auto entries = std::make_shared<EntryBatch>();
        entries->swap(batch);
        enqueueBatch(entries, m_scansValues);
        m_step.start();
    });
    connect(&m_scan, &RangeScan::finished, this, [this](const std::optional<Error> &error) {
        if (error) {
            m_failedAt = m_scan.failedAt();
            return fail(*error);
        }
        m_stage = Stage::Read;
        m_step.start();
    });
    m_step.setSingleShot(true);
    connect(&m_step, &QTimer::timeout, this, &QueryPass::advanceStage);
    resume();
}

QueryPass::QueryPass(const QuerySources &sources, QueryPlan plan, const KeyRanges &ranges)
    : QueryPass(sources, std::move(plan), false)
{
    m_ranges = ranges;
}

QueryPass::QueryPass(const QuerySources &sources, QueryPlan plan, std::vector<QByteArray> keys)
    : QueryPass(sources, std::move(plan), true)
{
    m_names = std::move(keys);
}

QueryPass::~QueryPass() = default;

void QueryPass::stop()
{
    m_step.stop();
    m_asking.cancel();
    m_reading.cancel();
    if (m_stage == Stage::Scanning)
        m_scan.stop();
    for (Running &running : m_running)
        m_waiting.push_front(std::move(running.task));
    m_running.clear();
    m_pool.reset();
}

void QueryPass::resume()
{
    if (m_pool)
        return;
    m_error.reset();
    m_failedAt.reset();
    m_pool = std::make_unique<MatcherPool>(m_plan->query, m_plan->rules,
                                           m_plan->needs().timeToLive ? &m_sources.deadlines : nullptr,
                                           MatcherPool::PlainText::InValues);
    m_step.start();
    if (m_stage == Stage::Scanning)
        m_scan.resume();
}

void QueryPass::setPaused(bool paused)
{
    if (std::exchange(m_isPaused, paused) && !paused && m_pool)
        m_step.start();
}

void QueryPass::fail(const Error &error)
{
    if (!m_error)
        m_error = error;
    m_step.start();
}

void QueryPass::advanceStage()
{
    if (const std::optional<Error> error = m_error) {
        stop();
        emit finished(error);
        return;
    }
    startWaitingTasks();
    const bool isJudged = m_waiting.empty() && m_running.empty();
    switch (m_stage) {
    case Stage::Position:
        findPosition();
        break;
    case Stage::Index:
        if (isQueueFull())
            break;
        if (!(m_isByName ? queueListedKeysFromIndex() : queueRangeKeysFromIndex()))
            m_stage = Stage::Store;
        m_step.start();
        break;
    case Stage::Store:
        if (isJudged) // the keys to read are known only when all queued batches are matched
            m_isByName ? readListedKeysFromStore() : startScan();
        break;
    case Stage::Scanning:
        m_scan.setPaused(isQueueFull());
        break;
    case Stage::Read:
        if (isJudged)
            emit finished(std::nullopt);
        break;
    }
}

/// Whether keys are first matched by their metadata in the index. If values must be read too, the feed must
/// be live, or a stale index could rule out a match, and the store must be able to read small ranges.
bool QueryPass::usesIndex() const
{
    const bool canNarrowRead = m_plan->hasIndexedFact() && m_sources.store.features().pages &&
                               m_sources.feed.state() == LiveFeed::State::Live;
    return m_sources.hasWholeIndex() && (m_plan->needs().areMetByIndex() || canNarrowRead);
}

void QueryPass::findPosition()
{
    if (usesIndex() || m_sources.feed.state() == LiveFeed::State::Live || m_ranges.isEmpty())
        return beginMatching(m_sources.feed.position());
    if (m_asking.isActive())
        return;
    m_asking = m_sources.store.get(m_sources.feed.readableKey(), {.isAutomatic = true});
    m_asking.then(this, [this](const Result<ReadResult> &result) {
        if (!result && result.error().mayPass())
            return fail(result.error());
        // If the index is complete by now, the pass uses it, so take the feed's possibly older position.
        beginMatching(result && !usesIndex() ? result->position : m_sources.feed.position());
    });
}

void QueryPass::beginMatching(Position position)
{
    m_stage = usesIndex() ? Stage::Index : Stage::Store;
    if (m_stage == Stage::Store)
        m_rangesToRead.assign(m_ranges.begin(), m_ranges.end());
    m_step.start();
    emit rangeSearchBegan(position);
}

/// Queues the next batch of keys from the index. Returns false when all ranges are done.
bool QueryPass::queueRangeKeysFromIndex()
{
    if (m_walked == m_ranges.size())
        return false;
    const KeyRange &range = m_ranges[m_walked];
    const bool isBounded = range.extent != KeyRange::Extent::OpenEnd;
    const auto entries = std::make_shared<EntryBatch>();
    const QByteArray from = std::max(range.begin, std::exchange(m_nextKey, {}));
    m_sources.index.visit(from, [&](QByteArrayView key, const KeyIndex::Row &row) {
        if (isBounded && !range.contains(key))
            return false;
        if (entries->size() >= walkedKeys || entries->byteSize() >= walkedBytes) {
            m_nextKey = key.toByteArray();
            return false;
        }
        entries->append(key, {}, indexedItem(row));
        return true;
    });
    if (m_nextKey.isEmpty())
        ++m_walked;
    enqueueBatch(entries, false);
    return true;
}

bool QueryPass::queueListedKeysFromIndex()
{
    const bool isWhole = m_sources.hasWholeIndex();
    const auto entries = std::make_shared<EntryBatch>();
    for (qsizetype i = 0; i < walkedNames && m_walked < m_names.size(); ++i) {
        const QByteArray &key = m_names[m_walked++];
        const std::optional<EntryBatch::Item> item = indexedItem(m_sources.index, key);
        if (item || isWhole)
            entries->append(key, {}, item.value_or(EntryBatch::Item{.isDelete = true}));
        else
            m_namesToRead.push_back(key);
    }
    enqueueBatch(entries, false);
    return m_walked < m_names.size();
}

void QueryPass::startScan()
{
    const KeyNeeds needs = m_plan->needs();
    m_scansValues = needs.value || (needs.lease && !m_sources.store.features().leasesWithoutValues);
    m_stage = Stage::Scanning;
    m_scan.setKeysOnly(!m_scansValues);
    m_scan.start(KeyRanges(std::exchange(m_rangesToRead, {})));
}

void QueryPass::readListedKeysFromStore()
{
    if (m_namesRead == m_namesToRead.size()) {
        m_stage = Stage::Read;
        m_step.start();
    } else if (!m_reading.isActive()) {
        m_reading = m_reader.readSome(std::span(m_namesToRead).subspan(m_namesRead));
        m_reading.then(this, [this](const Result<NamedKeyReader::Batch> &batch) {
            if (!batch)
                return fail(batch.error());
            m_namesRead += size_t((*batch)->size());
            enqueueBatch(*batch, true);
            m_step.start();
        });
    }
}

bool QueryPass::isQueueFull() const
{
    qsizetype bytes = 0;
    for (const Task &task : m_waiting)
        bytes += task.batch.entries->memorySize();
    return bytes >= maxWaitingBytes;
}

void QueryPass::enqueueBatch(std::shared_ptr<const EntryBatch> entries, bool hasValues)
{
    if (entries->isEmpty())
        return;
    m_waiting.push_back({.batch = {.entries = std::move(entries), .hasValues = hasValues},
                         .how = {.mayReadMore = m_stage == Stage::Index, .isByName = m_isByName}});
    startWaitingTasks();
}

void QueryPass::startWaitingTasks()
{
    const auto atOnce = size_t(QThreadPool::globalInstance()->maxThreadCount()) + 1;
    const auto isRunning = [this] { return m_pool && !m_isPaused && !m_error; };
    while (isRunning() && !m_waiting.empty() && m_running.size() < atOnce) {
        const auto running = m_running.insert(m_running.end(), Running{.task = std::move(m_waiting.front())});
        m_waiting.pop_front();
        running->call = m_pool->run<Judged>(
            running->task.batch, [plan = m_plan, how = running->task.how](const MatcherPool::Turn &turn) {
                return matchBatchSlice(turn, *plan, how);
            });
        running->call.then(this, [this, running](const Result<Judged> &result) {
            Task task = std::move(running->task);
            m_running.erase(running);
            finishTask(std::move(task), result);
        });
    }
}

void QueryPass::finishTask(Task task, const Result<Judged> &result)
{
    if (result)
        task.how.first = result->next;
    if (task.how.first < task.batch.entries->size())
        m_waiting.push_front(std::move(task));
    if (!result)
        return fail(result.error());
    if (m_isByName)
        std::ranges::transform(result->toRead, std::back_inserter(m_namesToRead), &KeyRange::begin);
    else
        std::ranges::copy(result->toRead, std::back_inserter(m_rangesToRead));
    startWaitingTasks();
    m_step.start();
    emit keyBatchSearched(*result);
}

} // namespace etcdscope

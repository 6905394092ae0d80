// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querysearch.h"

#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 longestProgressInterval = 400;
constexpr int searchRetryInterval = 2'000;
constexpr qint64 maxShownRows = 1'000;

} // namespace

QuerySearch::QuerySearch(KeyStore &store, KeyIndex &index, LiveFeed &feed, Leases *leases, QObject *parent)
    : QObject(parent)
    , m_deadlines(leases)
    , m_sources{store, index, feed, m_deadlines}
    , m_follower(m_sources)
    , m_table(m_hits.table())
    , m_cells(m_sources)
{
    for (QTimer *const timer : {&m_publishing, &m_retrying, &m_restarting})
        timer->setSingleShot(true);
    connect(&m_publishing, &QTimer::timeout, this, [this] { publishResultsIfUiIsReady(); });
    connect(&m_pacer, &BatchPacer::wake, this, [this] { publishResultsSoon(); });
    connect(&m_retrying, &QTimer::timeout, this, [this] { m_pass->resume(); });
    connect(&m_restarting, &QTimer::timeout, this, [this] { restartSearch(); });
    connect(&m_follower, &QueryFollower::searchUpdateDue, this,
            [this] { startPass(Purpose::Changes, m_follower.beginDueRound()); });
    connect(&m_follower, &QueryFollower::searchRestartNeeded, this, [this] { scheduleRestart(); });
    connect(&feed, &LiveFeed::stateChanged, this, [this] {
        // A reload or a new login makes the feed list the keys again. Then restart a failed or denied search.
        const LiveFeed::State now = m_sources.feed.state();
        const bool isListing = now == LiveFeed::State::Loading || now == LiveFeed::State::Comparing;
        isListing && !m_sources.feed.isPolling() && (m_error || !m_refused.isEmpty()) ? scheduleRestart()
                                                                                      : publishResultsSoon();
    });
    connect(&m_hits, &HitList::sortedTableReady, this, [this] {
        if (m_pass)
            m_pass->setPaused(m_hits.isFull());
        m_table->isLarge() ? publishResultsSoon() : publishProgress();
    });
    const auto report = [this] { publishResultsSoon(); };
    connect(&m_follower, &QueryFollower::resultsFellBehindChanges, this, report);
    connect(&m_cells, &RowCells::visibleCellsChanged, this, report);
    connect(&feed, &LiveFeed::positionChanged, this, report);
    connect(&feed, &LiveFeed::lagChanged, this, report);
    connect(&feed, &QObject::destroyed, this, [this] { // the index and the store go with the feed
        cancelWork();
        m_state = State::Idle;
        m_cells.reset({}, {});
    });
    m_sincePublished.start();
}

QuerySearch::~QuerySearch()
{
    HitList::releaseOnWorker(std::move(m_table));
}

/// Cancels all work. The old rows stay visible until publishResults().
void QuerySearch::cancelWork()
{
    m_pass.reset();
    m_publishing.stop();
    m_retrying.stop();
    m_restarting.stop();
    m_follower.reset();
    m_hits.clear(m_layout);
    m_holdsRows = false;
    m_hasFailed = false;
    m_error.reset();
    if (m_state != State::Idle)
        m_state = State::Reading;
}

void QuerySearch::restartSearch()
{
    cancelWork();
    m_plan = QueryPlan::of(m_plan.query, m_plan.rules, m_layout, m_plan.names);
    m_cells.reset(m_plan, m_layout.columns);
    m_sinceBegan.start();
    m_tally = {};
    m_position = {};
    m_passPosition = {};
    m_tallyPosition = {};
    if (m_state != State::Idle)
        startPass(Purpose::First, std::nullopt);
    publishResults();
}

void QuerySearch::scheduleRestart()
{
    if (m_state == State::Idle)
        return;
    cancelWork();
    m_refused = {};
    m_restarting.start();
}

/// `keys` is std::nullopt for a pass over all keys.
void QuerySearch::startPass(Purpose why, std::optional<std::vector<QByteArray>> keys)
{
    m_purpose = why;
    if (keys) {
        std::erase_if(*keys, [this](const QByteArray &key) { return m_refused.contains(key); });
        if (why == Purpose::Changes)
            m_passPosition = std::max(m_passPosition, m_sources.feed.position());
        m_pass = std::make_unique<QueryPass>(m_sources, m_plan, std::move(*keys));
    } else {
        m_nextTally = {};
        m_hits.beginSearchPass();
        const KeyRanges ranges = m_sources.feed.ranges().minus(m_refused);
        const QByteArray &prefix = m_plan.names.prefix;
        m_pass = std::make_unique<QueryPass>(
            m_sources, m_plan, prefix.isEmpty() ? ranges : ranges.within(KeyRange::prefix(prefix)));
    }
    connect(m_pass.get(), &QueryPass::rangeSearchBegan, this, [this](Position since) {
        m_follower.beginFullRound(since);
        m_passPosition = since;
        if (m_purpose == Purpose::First)
            m_position = m_tallyPosition = since;
    });
    connect(m_pass.get(), &QueryPass::keyBatchSearched, this,
            [this](const Judged &part) { addPassResults(part); });
    connect(m_pass.get(), &QueryPass::finished, this,
            [this](const std::optional<Error> &failure) { failure ? handlePassError(*failure) : endPass(); });
}

void QuerySearch::addPassResults(const Judged &part)
{
    if (m_purpose == Purpose::First)
        m_tally.merge(part.tally);
    else if (m_pass->searchesListedKeys()) // a changed key may have a field that no value had before
        m_tally.merge({.isPresent = part.tally.isPresent, .remarks = part.tally.remarks});
    else
        m_nextTally.merge(part.tally);
    if (m_purpose == Purpose::Layout)
        m_layoutProgress.first += part.tally.searched;
    m_tally.matches = qint64(m_table->byName.size());
    if (m_deadlines.leaseTtlsCountDown())
        m_follower.addExpiringKeys(part.timed);
    m_hits.add(part.findings);
    m_pass->setPaused(m_hits.isFull());
    if (m_state == State::Reading)
        publishProgress();
}

void QuerySearch::endPass()
{
    if (m_purpose == Purpose::Changes && !m_pass->searchesListedKeys()) {
        m_nextTally.matches = m_tally.matches;
        m_tally = std::exchange(m_nextTally, {});
        m_tallyPosition = m_passPosition;
        m_hits.endSearchPass();
    } else if (m_purpose != Purpose::Changes) {
        m_hits.sortWithoutPause();
    }
    m_pass.reset();
    m_hasFailed = false;
    m_follower.endRound();
    publishResultsSoon();
}

void QuerySearch::handlePassError(const Error &failure)
{
    const KeyRanges ranges = m_sources.feed.ranges().minus(m_refused);
    const bool isDenied = failure.kind == ErrorKind::PermissionDenied;
    const std::optional<QByteArray> key = m_pass->unreadableKey();
    if (const KeyRange *const range = isDenied && key && ranges.size() > 1 ? ranges.find(*key) : nullptr) {
        m_refused = m_refused.with(*range);
        return restartSearch();
    }
    // A pass by name does not say which range was denied, so fall back to a pass over all keys.
    if (isDenied && m_pass->searchesListedKeys() && m_state == State::Complete) {
        m_pass.reset();
        m_follower.abandonRound();
    } else if (failure.mayPass() && m_state == State::Complete) {
        m_hasFailed = true;
        m_retrying.start(searchRetryInterval);
    } else {
        m_error = failure;
        m_state = State::Stopped;
    }
    publishResultsSoon();
}

void QuerySearch::publishResultsSoon(qint64 interval)
{
    if (m_state == State::Idle || m_restarting.isActive())
        return;
    const int wait = mustPublishNow() ? 0 : int(std::max<qint64>(interval - m_sincePublished.elapsed(), 0));
    if (!m_publishing.isActive() || m_publishing.remainingTime() > wait)
        m_publishing.start(wait);
}

/// Painting the results costs more than finding them, so a long search reports less often.
void QuerySearch::publishProgress()
{
    const qint64 reading = m_state == State::Reading ? m_sinceBegan.elapsed() : 0;
    publishResultsSoon(std::clamp(reading / 2, reportInterval, longestProgressInterval));
}

void QuerySearch::publishResultsIfUiIsReady()
{
    if (!mustPublishNow() && !m_pacer.ready())
        return;
    m_pacer.batchStarted();
    // End the pacer's batch before publishResults(), whose slots may destroy the search. The pacer still
    // measures publishResults(), because it measures until the next event loop iteration.
    m_pacer.batchApplied();
    publishResults();
}

void QuerySearch::publishResults()
{
    m_publishing.stop();
    m_sincePublished.start();
    m_holdsRows = m_holdsRows && !isWorkDone();
    if (!m_holdsRows && m_table != m_hits.table()) {
        emit aboutToChangeRows();
        HitList::releaseOnWorker(std::exchange(m_table, m_hits.table()));
        m_tally.matches = qint64(m_table->byName.size());
        loadShownCells();
    }
    if (isWorkDone() && (m_state == State::Reading || m_state == State::Complete)) {
        m_state = State::Complete;
        const bool isCurrent = !m_follower.hasChanges() && m_sources.feed.state() == LiveFeed::State::Live;
        m_position =
            std::max({m_position, m_passPosition, isCurrent ? m_sources.feed.position() : Position()});
    }
    emit resultsOrStateChanged();
}

void QuerySearch::loadShownCells()
{
    std::vector<QueryRow> rows;
    for (const qint64 row : m_shownRows) {
        if (row < 0 || row >= qint64(m_table->byName.size()))
            continue;
        const Hit &hit = *m_table->rows()[size_t(row)];
        rows.push_back({.key = hit.key().toByteArray(), .modRevision = hit.modRevision});
    }
    if (m_state != State::Idle)
        m_cells.setVisibleRows(rows);
}

void QuerySearch::start(const Query &query, const FormatRules &rules, const QueryLayout &layout,
                        const QueryNames &names)
{
    m_plan = QueryPlan::of(query, rules, layout, names);
    const bool searches = query.kind() == Query::Kind::Plain || query.kind() == Query::Kind::Condition ||
                          m_plan.searchesOnlyNames();
    m_layout = layout;
    m_refused = {};
    m_state = searches ? State::Reading : State::Idle;
    restartSearch();
}

void QuerySearch::setLayout(const QueryLayout &layout)
{
    const QueryLayout before = std::exchange(m_layout, layout);
    if (m_layout == before || m_state == State::Idle || m_restarting.isActive())
        return;
    if (layout.columns != before.columns) {
        m_cells.reset(m_plan, layout.columns);
        loadShownCells();
    }
    if (m_plan.supportsLayout(layout)) {
        m_hits.sort(layout);
        return;
    }
    const std::vector<const Hit *> &matches = m_hits.table()->byName;
    if (m_state != State::Complete || !isWorkDone() ||
        qsizetype(matches.size()) > m_follower.maxKeysToReadIndividually())
        return restartSearch();
    std::vector<QByteArray> keys;
    keys.reserve(matches.size());
    for (const Hit *const hit : matches)
        keys.push_back(hit->key().toByteArray());
    m_plan = QueryPlan::of(m_plan.query, m_plan.rules, layout, m_plan.names);
    m_layoutProgress = {0, qint64(keys.size())};
    m_hits.clear(layout);
    m_holdsRows = layout.groupedBy == before.groupedBy;
    m_state = State::Reading;
    m_follower.beginRound();
    startPass(Purpose::Layout, std::move(keys));
    publishResults();
}

void QuerySearch::stop()
{
    if (m_state != State::Reading || !m_pass)
        return;
    m_pass->stop();
    m_state = State::Stopped;
    publishResults();
}

void QuerySearch::resume()
{
    if (m_state != State::Stopped)
        return;
    m_error.reset();
    m_state = State::Reading;
    m_pass->resume();
    publishResultsSoon();
}

void QuerySearch::showRows(const std::vector<qint64> &rows)
{
    m_shownRows.assign(rows.begin(), rows.begin() + std::min(qint64(rows.size()), maxShownRows));
    loadShownCells();
}

bool QuerySearch::wouldRead(const Query &query) const
{
    if (query.kind() != Query::Kind::Plain && query.kind() != Query::Kind::Condition)
        return false;
    const KeyNeeds needs = QueryPlan::of(query, {}, {}).needs();
    return !needs.areMetByIndex() || !m_sources.hasWholeIndex() ||
           (needs.lease && m_sources.index.hasUnknownLeases());
}

qint64 QuerySearch::expectedKeyCount() const
{
    if (m_state == State::Idle)
        return 0;
    if (m_state == State::Complete || m_purpose != Purpose::First)
        return m_tally.searched;
    const qint64 total = m_sources.index.unreadCount() == 0 ? m_sources.feed.totalKeys() : 0;
    return total == 0 ? 0 : std::max(total, m_tally.searched);
}

std::pair<qint64, qint64> QuerySearch::progress() const
{
    return m_purpose == Purpose::Layout ? m_layoutProgress : std::pair(m_tally.searched, expectedKeyCount());
}

KeyRanges QuerySearch::deniedRanges() const
{
    return m_state == State::Idle ? KeyRanges() : m_sources.feed.refused().with(m_refused);
}

Position QuerySearch::searchedAt() const
{
    return m_tallyPosition.isValid() ? m_tallyPosition : m_position;
}

bool QuerySearch::isLive() const
{
    const bool isRunning = (m_state == State::Reading || m_state == State::Complete) && !m_hasFailed;
    return isRunning && !m_follower.isBehind() && m_sources.feed.state() == LiveFeed::State::Live &&
           !m_sources.feed.lag().isBehind();
}

QueryRow QuerySearch::row(qint64 row) const
{
    if (row < 0 || row >= rowCount())
        return {};
    const Hit &hit = *m_table->rows()[size_t(row)];
    QueryRow made{.key = hit.key().toByteArray(), .modRevision = hit.modRevision};
    m_cells.fillRow(made);
    return made;
}

qint64 QuerySearch::rowOf(const QByteArray &key) const
{
    return m_table->rowOf(key);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/query/querysearch.h"

#include "core/keys/batchpacer.h"
#include "core/keys/feedlag.h"
#include "core/keys/keyindex.h"
#include "core/keys/livefeed.h"
#include "core/query/hitlist.h"
#include "core/query/leasedeadlines.h"
#include "core/query/queryfollower.h"
#include "core/query/querypass.h"
#include "core/query/queryplan.h"
#include "core/query/rowcells.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 searchReportInterval =
    50; // the usual time between two resultsOrStateChanged() signals, in ms
constexpr qint64 longestProgressInterval = 400;
constexpr int searchRetryInterval = 2'000;
constexpr qint64 maxShownRows = 1'000;

} // namespace

class QuerySearch::Private
{
public:
    /// Why the current pass runs: the initial search, changed keys, or a new sort order or grouping.
    enum class Purpose { First, Changes, Layout };

    Private(QuerySearch &search, KeyStore &store, KeyIndex &index, LiveFeed &feed, Leases *leases);
    ~Private() { HitList::releaseOnWorker(std::move(table)); }
    Q_DISABLE_COPY_MOVE(Private)

    void cancelWork();
    void restartSearch();
    void scheduleRestart();
    void startPass(Purpose why, std::optional<std::vector<QByteArray>> keys);
    void addPassResults(const Judged &part);
    void endPass();
    void handlePassError(const Error &failure);
    void publishResultsSoon(qint64 interval = searchReportInterval);
    void publishProgress();
    void publishResultsIfUiIsReady();
    void publishResults();
    void loadShownCells();
    [[nodiscard]] bool isWorkDone() const { return !pass && !hits.isBusy(); }
    /// Whether to publish without delay, because the first rows or the final result are ready.
    [[nodiscard]] bool mustPublishNow() const
    {
        return (table->byName.empty() && !hits.table()->byName.empty()) ||
               (state == State::Reading && isWorkDone());
    }

    QuerySearch &q;
    LeaseDeadlines deadlines;
    const QuerySources sources;
    QueryPlan plan;
    QueryLayout layout;
    State state = State::Idle;
    std::optional<Error> error;
    KeyRanges refused; // key ranges that the server has denied to this search, although the feed covers them
    std::unique_ptr<QueryPass> pass;
    Purpose purpose = Purpose::First;
    QueryTally tally;
    std::pair<qint64, qint64> layoutProgress;
    QueryTally nextTally;   // replaces `tally` when a repeated pass over all keys ends
    bool hasFailed = false; // the pass has failed, and is being retried
    Position position;
    Position passPosition;
    Position tallyPosition;
    QueryFollower follower;
    HitList hits;
    std::shared_ptr<const HitTable> table; // the published rows
    bool holdsRows = false; // `table` keeps the old rows until the pass for a new sort order is complete
    RowCells cells;
    std::vector<qint64> shownRows;
    QElapsedTimer sinceBegan;
    QElapsedTimer sincePublished;
    BatchPacer pacer;
    QTimer publishing;
    QTimer retrying;
    QTimer restarting;
};

QuerySearch::Private::Private(QuerySearch &search, KeyStore &store, KeyIndex &index, LiveFeed &feed,
                              Leases *leases)
    : q(search)
    , deadlines(leases)
    , sources{store, index, feed, deadlines}
    , follower(sources)
    , table(hits.table())
    , cells(sources)
{
    for (QTimer *const timer : {&publishing, &retrying, &restarting})
        timer->setSingleShot(true);
    connect(&publishing, &QTimer::timeout, &q, [this] { publishResultsIfUiIsReady(); });
    connect(&pacer, &BatchPacer::wake, &q, [this] { publishResultsSoon(); });
    connect(&retrying, &QTimer::timeout, &q, [this] { pass->resume(); });
    connect(&restarting, &QTimer::timeout, &q, [this] { restartSearch(); });
    connect(&follower, &QueryFollower::searchUpdateDue, &q,
            [this] { startPass(Purpose::Changes, follower.beginDueRound()); });
    connect(&follower, &QueryFollower::searchRestartNeeded, &q, [this] { scheduleRestart(); });
    connect(&feed, &LiveFeed::stateChanged, &q, [this] {
        // A reload or a new login makes the feed list the keys again. Then restart a failed or denied search.
        const LiveFeed::State now = sources.feed.state();
        const bool isListing = now == LiveFeed::State::Loading || now == LiveFeed::State::Comparing;
        isListing && !sources.feed.isPolling() && (error || !refused.isEmpty()) ? scheduleRestart()
                                                                                : publishResultsSoon();
    });
    connect(&hits, &HitList::sortedTableReady, &q, [this] {
        if (pass)
            pass->setPaused(hits.isFull());
        table->isLarge() ? publishResultsSoon() : publishProgress();
    });
    const auto report = [this] { publishResultsSoon(); };
    connect(&follower, &QueryFollower::resultsFellBehindChanges, &q, report);
    connect(&cells, &RowCells::visibleCellsChanged, &q, report);
    connect(&feed, &LiveFeed::positionChanged, &q, report);
    connect(&feed, &LiveFeed::lagChanged, &q, report);
    connect(&feed, &QObject::destroyed, &q, [this] { // the index and the store go with the feed
        cancelWork();
        state = State::Idle;
        cells.reset({}, {});
    });
    sincePublished.start();
}

/// Cancels all work. The old rows stay visible until publishResults().
void QuerySearch::Private::cancelWork()
{
    pass.reset();
    publishing.stop();
    retrying.stop();
    restarting.stop();
    follower.reset();
    hits.clear(layout);
    holdsRows = false;
    hasFailed = false;
    error.reset();
    if (state != State::Idle)
        state = State::Reading;
}

void QuerySearch::Private::restartSearch()
{
    cancelWork();
    plan = QueryPlan::of(plan.query, plan.rules, layout, plan.names);
    cells.reset(plan, layout.columns);
    sinceBegan.start();
    tally = {};
    position = {};
    passPosition = {};
    tallyPosition = {};
    if (state != State::Idle)
        startPass(Purpose::First, std::nullopt);
    publishResults();
}

void QuerySearch::Private::scheduleRestart()
{
    if (state == State::Idle)
        return;
    cancelWork();
    refused = {};
    restarting.start();
}

/// `keys` is std::nullopt for a pass over all keys.
void QuerySearch::Private::startPass(Purpose why, std::optional<std::vector<QByteArray>> keys)
{
    purpose = why;
    if (keys) {
        std::erase_if(*keys, [this](const QByteArray &key) { return refused.contains(key); });
        if (why == Purpose::Changes)
            passPosition = std::max(passPosition, sources.feed.position());
        pass = std::make_unique<QueryPass>(sources, plan, std::move(*keys));
    } else {
        nextTally = {};
        hits.beginSearchPass();
        const KeyRanges ranges = sources.feed.ranges().minus(refused);
        const QByteArray &prefix = plan.names.prefix;
        pass = std::make_unique<QueryPass>(
            sources, plan, prefix.isEmpty() ? ranges : ranges.within(KeyRange::prefix(prefix)));
    }
    connect(pass.get(), &QueryPass::rangeSearchBegan, &q, [this](Position since) {
        follower.beginFullRound(since);
        passPosition = since;
        if (purpose == Purpose::First)
            position = tallyPosition = since;
    });
    connect(pass.get(), &QueryPass::keyBatchSearched, &q,
            [this](const Judged &part) { addPassResults(part); });
    connect(pass.get(), &QueryPass::finished, &q,
            [this](const std::optional<Error> &failure) { failure ? handlePassError(*failure) : endPass(); });
}

void QuerySearch::Private::addPassResults(const Judged &part)
{
    if (purpose == Purpose::First)
        tally.merge(part.tally);
    else if (pass->searchesListedKeys()) // a changed key may have a field that no value had before
        tally.merge({.isPresent = part.tally.isPresent, .remarks = part.tally.remarks});
    else
        nextTally.merge(part.tally);
    if (purpose == Purpose::Layout)
        layoutProgress.first += part.tally.searched;
    tally.matches = qint64(table->byName.size());
    if (deadlines.leaseTtlsCountDown())
        follower.addExpiringKeys(part.timed);
    hits.add(part.findings);
    pass->setPaused(hits.isFull());
    if (state == State::Reading)
        publishProgress();
}

void QuerySearch::Private::endPass()
{
    if (purpose == Purpose::Changes && !pass->searchesListedKeys()) {
        nextTally.matches = tally.matches;
        tally = std::exchange(nextTally, {});
        tallyPosition = passPosition;
        hits.endSearchPass();
    } else if (purpose != Purpose::Changes) {
        hits.sortWithoutPause();
    }
    pass.reset();
    hasFailed = false;
    follower.endRound();
    publishResultsSoon();
}

void QuerySearch::Private::handlePassError(const Error &failure)
{
    const KeyRanges ranges = sources.feed.ranges().minus(refused);
    const bool isDenied = failure.kind == ErrorKind::PermissionDenied;
    const std::optional<QByteArray> key = pass->unreadableKey();
    if (const KeyRange *const range = isDenied && key && ranges.size() > 1 ? ranges.find(*key) : nullptr) {
        refused = refused.with(*range);
        return restartSearch();
    }
    // A pass by name does not say which range was denied, so fall back to a pass over all keys.
    if (isDenied && pass->searchesListedKeys() && state == State::Complete) {
        pass.reset();
        follower.abandonRound();
    } else if (failure.mayPass() && state == State::Complete) {
        hasFailed = true;
        retrying.start(searchRetryInterval);
    } else {
        error = failure;
        state = State::Stopped;
    }
    publishResultsSoon();
}

void QuerySearch::Private::publishResultsSoon(qint64 interval)
{
    if (state == State::Idle || restarting.isActive())
        return;
    const int wait = mustPublishNow() ? 0 : int(std::max<qint64>(interval - sincePublished.elapsed(), 0));
    if (!publishing.isActive() || publishing.remainingTime() > wait)
        publishing.start(wait);
}

/// Painting the results costs more than finding them, so a long search reports less often.
void QuerySearch::Private::publishProgress()
{
    const qint64 reading = state == State::Reading ? sinceBegan.elapsed() : 0;
    publishResultsSoon(std::clamp(reading / 2, searchReportInterval, longestProgressInterval));
}

void QuerySearch::Private::publishResultsIfUiIsReady()
{
    if (!mustPublishNow() && !pacer.ready())
        return;
    pacer.batchStarted();
    // End the pacer's batch before publishResults(), whose slots may destroy the search. The pacer still
    // measures publishResults(), because it measures until the next event loop iteration.
    pacer.batchApplied();
    publishResults();
}

void QuerySearch::Private::publishResults()
{
    publishing.stop();
    sincePublished.start();
    holdsRows = holdsRows && !isWorkDone();
    if (!holdsRows && table != hits.table()) {
        emit q.aboutToChangeRows();
        HitList::releaseOnWorker(std::exchange(table, hits.table()));
        tally.matches = qint64(table->byName.size());
        loadShownCells();
    }
    if (isWorkDone() && (state == State::Reading || state == State::Complete)) {
        state = State::Complete;
        const bool isCurrent = !follower.hasChanges() && sources.feed.state() == LiveFeed::State::Live;
        position = std::max({position, passPosition, isCurrent ? sources.feed.position() : Position()});
    }
    emit q.resultsOrStateChanged();
}

void QuerySearch::Private::loadShownCells()
{
    std::vector<QueryRow> rows;
    for (const qint64 row : shownRows) {
        if (row < 0 || row >= qint64(table->byName.size()))
            continue;
        const Hit &hit = *table->rows()[size_t(row)];
        rows.push_back({.key = hit.key().toByteArray(), .modRevision = hit.modRevision});
    }
    if (state != State::Idle)
        cells.setVisibleRows(rows);
}

QuerySearch::QuerySearch(KeyStore &store, KeyIndex &index, LiveFeed &feed, Leases *leases, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(*this, store, index, feed, leases))
{
}

QuerySearch::~QuerySearch() = default;

void QuerySearch::start(const Query &query, const FormatRules &rules, const QueryLayout &layout,
                        const QueryNames &names)
{
    d->plan = QueryPlan::of(query, rules, layout, names);
    const bool searches = query.kind() == Query::Kind::Plain || query.kind() == Query::Kind::Condition ||
                          d->plan.searchesOnlyNames();
    d->layout = layout;
    d->refused = {};
    d->state = searches ? State::Reading : State::Idle;
    d->restartSearch();
}

void QuerySearch::setLayout(const QueryLayout &layout)
{
    const QueryLayout before = std::exchange(d->layout, layout);
    if (d->layout == before || d->state == State::Idle || d->restarting.isActive())
        return;
    if (layout.columns != before.columns) {
        d->cells.reset(d->plan, layout.columns);
        d->loadShownCells();
    }
    if (d->plan.supportsLayout(layout)) {
        d->hits.sort(layout);
        return;
    }
    const std::vector<const Hit *> &matches = d->hits.table()->byName;
    if (d->state != State::Complete || !d->isWorkDone() ||
        qsizetype(matches.size()) > d->follower.maxKeysToReadIndividually())
        return d->restartSearch();
    std::vector<QByteArray> keys;
    keys.reserve(matches.size());
    for (const Hit *const hit : matches)
        keys.push_back(hit->key().toByteArray());
    d->plan = QueryPlan::of(d->plan.query, d->plan.rules, layout, d->plan.names);
    d->layoutProgress = {0, qint64(keys.size())};
    d->hits.clear(layout);
    d->holdsRows = layout.groupedBy == before.groupedBy;
    d->state = State::Reading;
    d->follower.beginRound();
    d->startPass(Private::Purpose::Layout, std::move(keys));
    d->publishResults();
}

void QuerySearch::stop()
{
    if (d->state != State::Reading || !d->pass)
        return;
    d->pass->stop();
    d->state = State::Stopped;
    d->publishResults();
}

void QuerySearch::resume()
{
    if (d->state != State::Stopped)
        return;
    d->error.reset();
    d->state = State::Reading;
    d->pass->resume();
    d->publishResultsSoon();
}

void QuerySearch::showRows(const std::vector<qint64> &rows)
{
    d->shownRows.assign(rows.begin(), rows.begin() + std::min(qint64(rows.size()), maxShownRows));
    d->loadShownCells();
}

bool QuerySearch::wouldRead(const Query &query) const
{
    if (query.kind() != Query::Kind::Plain && query.kind() != Query::Kind::Condition)
        return false;
    const KeyNeeds needs = QueryPlan::of(query, {}, {}).needs();
    return !needs.areMetByIndex() || !d->sources.hasWholeIndex() ||
           (needs.lease && d->sources.index.hasUnknownLeases());
}

const Query &QuerySearch::query() const
{
    return d->plan.query;
}

const QueryLayout &QuerySearch::layout() const
{
    return d->layout;
}

QuerySearch::State QuerySearch::state() const
{
    return d->state;
}

const std::optional<Error> &QuerySearch::error() const
{
    return d->error;
}

const QueryTally &QuerySearch::tally() const
{
    return d->tally;
}

qint64 QuerySearch::expectedKeyCount() const
{
    if (d->state == State::Idle)
        return 0;
    if (d->state == State::Complete || d->purpose != Private::Purpose::First)
        return d->tally.searched;
    const qint64 total = d->sources.index.unreadCount() == 0 ? d->sources.feed.totalKeys() : 0;
    return total == 0 ? 0 : std::max(total, d->tally.searched);
}

std::pair<qint64, qint64> QuerySearch::progress() const
{
    return d->purpose == Private::Purpose::Layout ? d->layoutProgress
                                                  : std::pair(d->tally.searched, expectedKeyCount());
}

KeyRanges QuerySearch::deniedRanges() const
{
    return d->state == State::Idle ? KeyRanges() : d->sources.feed.refused().with(d->refused);
}

Position QuerySearch::position() const
{
    return d->position;
}

Position QuerySearch::searchedAt() const
{
    return d->tallyPosition.isValid() ? d->tallyPosition : d->position;
}

bool QuerySearch::isLive() const
{
    const bool isRunning = (d->state == State::Reading || d->state == State::Complete) && !d->hasFailed;
    return isRunning && !d->follower.isBehind() && d->sources.feed.state() == LiveFeed::State::Live &&
           !d->sources.feed.lag().isBehind();
}

qint64 QuerySearch::rowCount() const
{
    return qint64(d->table->byName.size());
}

QueryRow QuerySearch::row(qint64 row) const
{
    if (row < 0 || row >= rowCount())
        return {};
    const Hit &hit = *d->table->rows()[size_t(row)];
    QueryRow made{.key = hit.key().toByteArray(), .modRevision = hit.modRevision};
    d->cells.fillRow(made);
    return made;
}

qint64 QuerySearch::rowOf(const QByteArray &key) const
{
    return d->table->rowOf(key);
}

const std::vector<QueryGroup> &QuerySearch::groups() const
{
    return d->table->groups;
}

} // namespace etcdscope

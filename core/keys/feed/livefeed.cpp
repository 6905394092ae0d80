// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/livefeed.h"

#include "core/base/diagnosticlog.h"
#include "core/keys/feed/batchpacer.h"
#include "core/keys/feed/cachedstart.h"
#include "core/keys/feed/expiryreader.h"
#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/feedpolling.h"
#include "core/keys/feed/historycheck.h"
#include "core/keys/feed/indexcache.h"
#include "core/keys/feed/recentchanges.h"
#include "core/keys/index/keyindex.h"

#include <QDateTime>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace etcdscope {

namespace {

constexpr int rereadInterval = 4'000; // milliseconds that a watch which may be held back has to say something
constexpr qint64 shortestPollPause = 2'000; // milliseconds
constexpr qint64 healthy = 5'000; // milliseconds a watch must have stood for its loss to be a first one

/// Trying again is of no use before the user, a right or the session has changed. This is less strict than
/// Error::mayPass(): a feed runs unattended, so it also waits for somebody to mend a certificate or a proxy.
bool isFinal(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Unauthenticated:
    case ErrorKind::PermissionDenied:
    case ErrorKind::Unsupported:
    case ErrorKind::ReadOnly:
        return true;
    default:
        return false;
    }
}

} // namespace

LiveFeed::LiveFeed(KeyStore &store, KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
    , m_wholeLoader(store, index)
    , m_demandLoader(store, index)
    , m_pacer(std::make_unique<BatchPacer>())
    , m_watches(store)
    , m_expiry(std::make_unique<ExpiryReader>(store, index))
    , m_history(std::make_unique<HistoryCheck>(store, index, m_watches))
    , m_recent(std::make_unique<RecentChanges>([this] { return std::max(m_position, m_watches.newest()); }))
    , m_lag(std::make_unique<FeedLag>(store, m_watches))
{
    for (KeyLoader *loader : std::initializer_list<KeyLoader *>{&m_wholeLoader, &m_demandLoader}) {
        connect(loader, &KeyLoader::firstRows, this, &LiveFeed::firstRows);
        connect(loader, &KeyLoader::progressed, this, &LiveFeed::progressed);
        connect(loader, &KeyLoader::progressed, this, &LiveFeed::applyPending); // if changes have waited
        connect(loader, &KeyLoader::progressed, this, [this] {
            if (m_state == State::Live)
                m_expiry->start();
        });
        connect(loader, &KeyLoader::finished, this, &LiveFeed::loaderFinished);
    }
    connect(&m_watches, &RangeWatches::opened, this, &LiveFeed::watchesOpened);
    connect(&m_watches, &RangeWatches::received, this, &LiveFeed::applyPending);
    connect(&m_watches, &RangeWatches::changesTaken, this, &LiveFeed::changesTaken);
    connect(&m_watches, &RangeWatches::progressed, this, &LiveFeed::advance);
    connect(&m_watches, &RangeWatches::finished, this, &LiveFeed::watchFinished);
    connect(m_lag.get(), &FeedLag::watchLagChanged, this, &LiveFeed::followLag);
    connect(m_lag.get(), &FeedLag::watchStoppedDelivering, this,
            [this] { reconnect(m_lag->lagMilliseconds()); });
    connect(m_pacer.get(), &BatchPacer::wake, this, &LiveFeed::applyPending);
    connect(m_history.get(), &HistoryCheck::finished, this, &LiveFeed::verified);
    connect(m_history.get(), &HistoryCheck::undecided, this, [this] {
        m_watches.close();
        listAgain();
    });
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &LiveFeed::retry);
    connect(this, &LiveFeed::applied, m_recent.get(), &RecentChanges::startFading);
    connect(m_recent.get(), &RecentChanges::faded, this, &LiveFeed::recentChanged);
}

LiveFeed::~LiveFeed()
{
    blockSignals(true);
    if (m_cachedStart)
        keepInCache();
}

void LiveFeed::start(const KeyRanges &ranges, LoadMode mode)
{
    halt();
    m_ranges = ranges;
    m_refused = {};
    if (std::exchange(m_mode, mode) != mode || ranges.isEmpty())
        m_index.clear();
    m_loader = mode == LoadMode::Everything ? static_cast<KeyLoader *>(&m_wholeLoader) : &m_demandLoader;
    if (m_cachedStart && m_index.rowCount(rootDirectory) == 0)
        m_cachedStart->markReplaced();
    const Position reached = std::max(m_position, m_watches.applied());
    resetProgress();
    m_partlyCompared = false;
    m_startedOver = 0;
    m_lastError.reset();
    m_backoff.reset();
    m_silence = 0;
    m_stale.start();
    if (m_ranges.isEmpty()) {
        setState(State::Idle);
        return;
    }
    if (mayRestore())
        return loadOrRestore();
    load(m_index.rowCount(rootDirectory) > 0, reached);
    setState(State::Loading);
}

/// Ends what is under way, in whatever state.
void LiveFeed::halt()
{
    if (m_cachedStart)
        m_cachedStart->interrupt();
    m_retry.stop();
    m_probe.cancel();
    m_history->cancel();
    m_loader->cancel();
    m_watches.close();
    m_expiry->stop();
    m_opened.invalidate();
    m_polling.reset();
}

/// Forgets up to where the index is true. Every load from the beginning does this, after halt().
void LiveFeed::resetProgress()
{
    m_complete = false;
    m_position = {};
    m_gap = {};
    m_bridging = false;
    m_recent->reset({});
}

void LiveFeed::load(bool compare, Position notBefore)
{
    m_listed.start();
    m_loader->start(m_ranges, compare, notBefore);
}

/// Begins a load anew that did not end. Keys that are there already are compared.
void LiveFeed::loadAgain()
{
    load(true, std::max(m_watches.applied(), m_loader->position()));
}

qint64 LiveFeed::totalKeys() const
{
    if (!m_complete && m_mode == LoadMode::Everything && m_loader->total() == 0)
        return 0;
    return m_complete ? m_index.keyCount() : std::max(m_loader->total(), m_index.keyCount());
}

void LiveFeed::openDirectory(const QByteArray &prefix)
{
    if (m_state != State::Idle && m_state != State::Failed)
        m_loader->open(prefix);
}

void LiveFeed::stop()
{
    m_partlyCompared = m_partlyCompared || (m_state == State::Comparing && m_loader->position().isValid());
    halt();
    if (m_state == State::Idle)
        return;
    m_startedOver = 0;
    becomeStale();
    setState(State::Idle);
}

void LiveFeed::cancelReading()
{
    // The watches go on from where they were, and what was read meanwhile is newer than what they repeat. A
    // directory that was read by half does not allow that.
    const bool goesOn = m_state == State::Comparing && m_complete && !m_bridging && !isFromCache() &&
                        m_mode == LoadMode::Everything && m_watches.areOf(m_ranges);
    if (!goesOn) {
        stop();
        return;
    }
    halt();
    m_watches.noteListed(m_loader->position());
    m_backoff.reset();
    m_retry.start(0);
    setState(State::Reconnecting);
}

void LiveFeed::refresh()
{
    halt();
    m_backoff.reset();
    m_ranges = m_ranges.with(std::exchange(m_refused, {}));
    if (m_ranges.isEmpty())
        return;
    if (!m_complete) {
        m_lastError.reset();
        becomeStale();
        if (mayRestore())
            return loadOrRestore(); // the user may have signed in just now
        loadAgain();
        setState(State::Loading);
        return;
    }
    listAgain();
}

void LiveFeed::reconnect(qint64 silence)
{
    if (m_state != State::Live && m_state != State::Reconnecting && m_state != State::CatchingUp)
        return;
    halt();
    m_backoff.reset();
    becomeStale(silence);
    m_retry.start(0);
    setState(State::Reconnecting);
}

void LiveFeed::retryNow()
{
    if (m_retry.isActive() && !isPolling())
        m_retry.start(0);
}

bool LiveFeed::isHistoryInDoubt() const
{
    if (isPolling() || m_state == State::Live || m_state == State::Idle || m_state == State::Failed)
        return false;
    return m_state == State::Reconnecting || m_bridging || m_lastError;
}

qint64 LiveFeed::staleFor() const
{
    return m_state == State::Live || !m_stale.isValid() ? 0 : m_stale.elapsed() + m_silence;
}

/// What is shown is not known to be true any more. It may have stopped being so already.
void LiveFeed::becomeStale(qint64 silence)
{
    if (m_stale.isValid())
        return;
    m_stale.start();
    m_silence = std::max(silence, m_lag->lagMilliseconds());
}

void LiveFeed::setState(State state)
{
    if (state == State::Live) {
        m_lag->start(staleFor());
        m_stale.invalidate();
        m_silence = 0;
        m_expiry->start();
    } else {
        m_expiry->stop();
        m_lag->stop();
    }
    m_state = state;
    logState(LogCategory::Feed, this,
             {state, "at", position().value, "with", loadedKeys(), "keys,", m_lastError});
    emit stateChanged();
}

void LiveFeed::loaderFinished(const std::optional<Error> &error)
{
    if (error) {
        if (m_loader->refused() && m_ranges.size() > 1)
            refuse(*m_loader->refused());
        else if (error->kind != ErrorKind::Compacted)
            lose(*error);
        else if (m_loader->isOtherHistory())
            replaceHistory();
        else { // the position of the load is gone: read anew, over what is there
            ++m_startedOver;
            loadAgain();
            emit progressed();
        }
        return;
    }
    m_startedOver = 0;
    m_partlyCompared = false;
    const bool compared = m_state == State::Comparing;
    const Position before = m_position;
    m_complete = true;
    m_position = m_loader->position();
    if (m_cachedStart)
        m_cachedStart->markReplaced();
    m_watches.reset(m_ranges, m_position);
    if (m_loader == &m_wholeLoader) // a scout may have found newer keys
        m_watches.noteListed({m_index.newestChange().modRevision});
    if (!m_recent->since().isValid() || compared)
        m_recent->reset(m_position);
    const bool bridged = compared && std::exchange(m_bridging, false);
    if (bridged)
        m_gap = {before, m_position};
    m_isReturn = false;
    m_listingTime = m_listed.elapsed();
    if (isPolling()) {
        m_stale.start();
        m_silence = m_listingTime;
    }
    // Reading many keys again and again must not load the cluster.
    if (m_store.features().watchesMayBeHeldBack)
        m_watches.setOpenDeadline(std::max(rereadInterval, isPolling() ? int(4 * m_listingTime) : 0));
    if (isPolling() && !mayWatchAgain(before))
        m_retry.start(int(std::max(shortestPollPause, 2 * m_listingTime)));
    else
        m_watches.open();
    if (compared) // the listing is done: what is still missing is the watch
        setState(State::Reconnecting);
    emit positionChanged();
    if (bridged)
        emit gapBridged(m_gap.first, m_gap.second);
}

void LiveFeed::watchesOpened()
{
    if (m_watches.isOtherThan(m_loader->clusterId())) {
        replaceHistory();
    } else if (m_state == State::CatchingUp) {
        m_heard.start();
        m_opened.start();
        m_cachedStart->restartQuietTime();
        goLiveIfCaughtUp();
    } else if (m_isReturn || m_watches.isBehind()) {
        verify();
    } else { // changes up to now may still be on their way
        m_heard.start();
        goLive();
    }
}

void LiveFeed::verify()
{
    using enum HistoryCheck::Extent;
    m_history->start(readableKey(), m_state == State::Live           ? Now
                                    : m_mode == LoadMode::Everything ? ThenAndKeys
                                                                     : Then);
}

void LiveFeed::verified(const std::optional<Error> &error, bool isSame)
{
    if (!error || isFinal(error->kind))
        m_heard = m_history->asked();
    if (!error && isSame)
        noteStorePosition(m_history->answeredAt());
    if (m_state == State::CatchingUp) {
        catchUp(error, isSame);
    } else if (!error && !isSame) {
        replaceHistory();
    } else if (!error && m_state != State::Live) {
        goLive();
    } else if (error && m_state == State::Live && isFinal(error->kind)) {
        return; // it is there, and the watches that stand need no right any more
    } else if (error) {
        m_watches.close();
        if (error->kind == ErrorKind::Compacted) {
            m_bridging = true;
            listAgain(); // which also finds a store that is behind
        } else {
            lose(*error);
        }
    }
}

QByteArray LiveFeed::readableKey() const
{
    const QByteArray readable = m_ranges.hull().begin;
    if (!readable.isEmpty())
        return readable;
    return m_store.features().explicitDirectories ? QByteArrayLiteral("/") : QByteArray(1, '\0');
}

void LiveFeed::goLive()
{
    m_lastError.reset();
    m_polling.reset();
    if (m_cachedStart) {
        m_cachedStart->markReplaced();
        m_cachedStart->cache().confirm();
    }
    m_opened.start();
    setState(State::Live);
    applyPending(); // what came during the check
}

void LiveFeed::check()
{
    if (m_state == State::Live && !m_history->isActive())
        verify();
}

void LiveFeed::replaceHistory()
{
    const bool wasFromCache = isFromCache();
    m_clock.clear();
    loadAnew();
    if (wasFromCache) // nothing else in this session has seen that history
        m_cachedStart->cache().reject(IndexCache::Flaw::OtherHistory);
    else
        emit historyReplaced();
}

void LiveFeed::loadAnew()
{
    halt();
    if (m_cachedStart)
        m_cachedStart->markReplaced();
    m_wholeLoader.setClusterId(0);
    resetProgress();
    m_watches.reset(m_ranges, {});
    m_lag->forgetHistory();
    becomeStale();
    m_index.clear();
    load(false, {});
    setState(State::Loading);
}

void LiveFeed::applyPending()
{
    if (!m_watches.hasPending())
        return;
    m_watches.holdBack();
    const bool isInDoubt = m_history->isActive() && m_state != State::Live;
    if (isInDoubt || m_loader->holdsChanges() || !m_pacer->ready())
        return;
    m_heard.start();
    m_pacer->batchStarted();
    m_changesSeen += m_watches.take(m_index, *m_pacer);
    m_pacer->batchApplied();
    m_clock.addMark({.revision = m_watches.applied().value, .seenBy = m_clock.now()});
    if (m_state == State::Live)
        m_expiry->start();
    if (m_watches.hasPending())
        (void)m_pacer->ready(); // asks for wake()
    advance();
    emit applied();
    if (m_state == State::CatchingUp) {
        m_cachedStart->restartQuietTime();
        goLiveIfCaughtUp();
    }
    m_watches.settle();
}

void LiveFeed::advance()
{
    if (m_watches.position() <= m_position)
        return;
    m_position = m_watches.position();
    emit positionChanged();
}

void LiveFeed::watchFinished(const std::optional<Error> &error, const KeyRange &range)
{
    m_probe.cancel();
    m_history->cancel();
    if (error && error->kind == ErrorKind::Compacted) {
        m_bridging = !isFromCache();
        listAgain();
    } else if (error && isHeldBack(*error)) {
        pollInstead(*error);
    } else if (error && error->kind == ErrorKind::PermissionDenied && m_ranges.size() > 1) {
        refuse(range);
    } else {
        lose(error ? *error
                   : Error{.kind = ErrorKind::Unavailable,
                           .detail = QStringLiteral("the server ended the watch")});
    }
}

/// Perhaps nobody answers at all: that shows when something is read.
void LiveFeed::pollInstead(const Error &error)
{
    m_probe = m_store.get(readableKey());
    m_probe.then(this, [this, error](const Result<ReadResult> &result) {
        if (!result) {
            lose(error);
            return;
        }
        m_polling = std::make_unique<FeedPolling>();
        listAgain();
    });
}

/// Nobody answered a watch.
bool LiveFeed::isHeldBack(const Error &error) const
{
    return error.kind == ErrorKind::Timeout && !m_opened.isValid() && m_store.features().watchesMayBeHeldBack;
}

/// Goes on without a range. The others are read again and compared, so that its keys go.
void LiveFeed::refuse(const KeyRange &range)
{
    m_ranges = m_ranges.without(range);
    m_refused = m_refused.with(range);
    if (m_complete) {
        listAgain();
        return;
    }
    loadAgain();
    emit stateChanged();
}

void LiveFeed::lose(const Error &error)
{
    if (isFromCache() && isFinal(error.kind)) { // names that this user may not read do not stay on screen
        loadAnew();
        if (error.kind == ErrorKind::PermissionDenied)
            m_cachedStart->cache().reject(IndexCache::Flaw::OtherKeys);
        return;
    }
    m_lastError = error;
    m_polling.reset();
    becomeStale(error.silence);
    // A server that takes each watch and ends it at once must not be asked at full speed.
    if (m_opened.isValid() && m_opened.elapsed() >= healthy)
        m_backoff.reset();
    m_opened.invalidate();
    if (isFinal(error.kind)) {
        setState(State::Failed);
        return;
    }
    m_retry.start(m_backoff.next());
    setState(m_complete && m_state != State::Comparing ? State::Reconnecting : m_state);
}

void LiveFeed::retry()
{
    if (!m_complete || m_state == State::Comparing) {
        m_loader->resume();
    } else if (isFromCache()) {
        checkCached();
    } else if (isOverloaded()) {
        listAgain();
    } else {
        m_isReturn = true;
        m_watches.open();
    }
}

void LiveFeed::listAgain()
{
    m_retry.stop();
    becomeStale();
    load(true, m_watches.applied());
    setState(State::Comparing);
}

Position LiveFeed::recentSince() const
{
    return m_recent->since();
}

void LiveFeed::noteStorePosition(Position position)
{
    m_lag->addStorePosition(position);
}

bool LiveFeed::isCurrent() const
{
    return m_state == State::Live && !m_lag->isBehind() && !m_lag->isWatchLagUnknown() &&
           !m_lag->isCatchingUp();
}

void LiveFeed::followLag()
{
    // Watches that can catch up within this many ms are kept, because polling would miss changes.
    constexpr qint64 shortBacklog = 3'000;
    constexpr qint64 calmTime = 120'000; // ms of watching after which the retry backoff is reset
    const bool mayPoll =
        m_lag->isBehind() && m_store.linkSpeed().isRemote && m_store.features().history && !isReading();
    if (!mayPoll || m_lag->timeToCatchUp() <= std::max(listingTime(), shortBacklog)) {
        emit lagChanged();
        return;
    }
    if (m_opened.isValid() && m_opened.elapsed() > calmTime)
        m_trials.reset();
    auto polling = std::make_unique<FeedPolling>(m_lag->revisionsPerSecond(), m_trials.next());
    halt();
    m_polling = std::move(polling);
    listAgain();
}

/// Estimates the milliseconds that listing all keys would take. The measured time of the last listing is only
/// an upper limit: it may include an outage, and there is none if the names came from the cache.
qint64 LiveFeed::listingTime() const
{
    constexpr qint64 keyBytes = 80;
    constexpr qint64 roundTrips = 4;
    const LinkSpeed link = m_store.linkSpeed();
    const qint64 estimate =
        roundTrips * link.roundTrip + loadedKeys() * keyBytes * 1'000 / link.expectedRate();
    return m_listingTime > 0 ? std::min(m_listingTime, estimate) : estimate;
}

bool LiveFeed::isOverloaded() const
{
    return m_polling && m_polling->isOverloaded();
}

/// Reports a poll that has ended. `before` is the position of the previous poll.
bool LiveFeed::mayWatchAgain(Position before)
{
    const bool isElsewhere = m_mode == LoadMode::Everything && m_ranges != KeyRanges(KeyRange::all()) &&
                             m_index.newestChange().modRevision <= before.value;
    return m_polling->finishPoll(
        {.began = m_listed, .revisions = m_position.value - before.value, .areRangesUnchanged = isElsewhere});
}

void LiveFeed::useCache(IndexCache &cache)
{
    m_cachedStart = std::make_unique<CachedStart>(cache, m_index);
    connect(m_cachedStart.get(), &CachedStart::cacheRead, this, &LiveFeed::loadOrRestore);
    connect(m_cachedStart.get(), &CachedStart::mayHaveCaughtUp, this, &LiveFeed::goLiveIfCaughtUp);
    // Not earlier: a user with few rights is refused all keys first, and then asks for those in the cache.
    connect(&m_wholeLoader, &KeyLoader::firstRows, this, [&cache] { cache.drop(true); });
    connect(&m_demandLoader, &KeyLoader::firstRows, this, [&cache] { cache.drop(false); });
}

bool LiveFeed::isFromCache() const
{
    return m_cachedStart && m_cachedStart->isShown();
}

bool LiveFeed::mayRestore() const
{
    return m_cachedStart && m_mode == LoadMode::Everything && m_cachedStart->mayRestore();
}

void LiveFeed::loadOrRestore()
{
    std::optional<IndexImage> image = m_cachedStart->takeImage(m_ranges);
    if (!image) {
        if (!m_cachedStart->isAwaitingCache())
            load(false, {});
        return setState(State::Loading);
    }
    // The file does not say whether it has all leases. It has if this server's listings have them.
    image->contents.hasUnknownLeases = !m_store.features().leasesWithoutValues;
    m_index.setContents(std::move(image->contents));
    m_wholeLoader.setClusterId(image->clusterId);
    m_watches.restore(image->places, image->term);
    m_position = m_watches.position();
    m_recent->reset(m_watches.applied());
    m_silence = std::max<qint64>(0, QDateTime::currentMSecsSinceEpoch() - image->trueAt);
    m_complete = true;
    m_cachedStart->markShown(std::move(image->sample));
    checkCached();
    emit firstRows();
    emit positionChanged();
}

void LiveFeed::checkCached()
{
    m_history->start(readableKey(), HistoryCheck::Extent::ThenAndKeys, m_cachedStart->sample());
    setState(State::CatchingUp);
}

void LiveFeed::catchUp(const std::optional<Error> &error, bool isSame)
{
    m_cachedStart->tellListeners();
    if (error && error->kind != ErrorKind::Compacted)
        return lose(*error);
    if (!error && !isSame)
        return replaceHistory();
    const Position storePosition = m_history->answeredAt();
    m_cachedStart->markChecked(storePosition);
    if (error || m_cachedStart->isTooFarBehind(m_position))
        return listAgain();
    m_cachedStart->prepareToWatch(m_ranges);
    m_watches.open();
    m_watches.fetchAhead(storePosition);
}

void LiveFeed::goLiveIfCaughtUp()
{
    if (m_state == State::CatchingUp && m_opened.isValid() &&
        m_cachedStart->isCaughtUp(m_position, m_watches.hasPending()))
        goLive();
}

/// Only keys that are exactly those of their positions are kept. Otherwise the former file stays, which is
/// still true for its own positions.
void LiveFeed::keepInCache()
{
    stop();
    std::vector<PinnedRange> places = m_watches.places();
    if (m_complete && !m_partlyCompared && m_mode == LoadMode::Everything && !places.empty() &&
        m_watches.areOf(m_ranges))
        m_cachedStart->cache().keep({.contents = m_index.takeContents(),
                                     .places = std::move(places),
                                     .clusterId = m_wholeLoader.clusterId(),
                                     .term = m_watches.lastTerm(),
                                     .trueAt = QDateTime::currentMSecsSinceEpoch() - staleFor(),
                                     .separator = m_index.separator()});
}

} // namespace etcdscope

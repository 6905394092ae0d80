// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/indexloader.h"

#include "core/keys/feed/keycuts.h"
#include "core/keys/feed/rowscout.h"
#include "core/keys/index/keyindex.h"

#include <QPointer>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 firstPage = 500;
constexpr qint64 largePage = 100'000;
constexpr qint64 manyInStep = largePage / 4;
constexpr size_t inFlight = 4;
constexpr size_t mostPages = 8;       // in flight, or waiting for their keys to be filed
constexpr qsizetype stepKeys = 1'000; // some 0.2 ms of work
constexpr qsizetype pendingBound =
    4 * 1024 * 1024; // bytes waiting in one page before its server is held back
constexpr int sweepKeys = 2'000;
constexpr int uncountedTime = 5'000; // milliseconds without a total; a count costs a sixth of the listing
constexpr int streamDeadline = 600'000;

/// Whether a few more round trips take longer than a server needs to count its keys.
bool isDistant(const KeyStore &store)
{
    const LinkSpeed link = store.linkSpeed();
    return link.isRemote && link.roundTrip >= 50;
}

} // namespace

struct IndexLoader::Page
{
    std::unique_ptr<Listing> listing;
    Interval interval;
    qsizetype taken = 0; // entries of pending() that are in the index
    qint64 received = 0; // entries that are in the index, of the whole page
    QByteArray lastKey;  // the last of them
    std::optional<Error> error;
    bool ended = false; // the listing is finished, its last entries may still be pending
    bool paused = false;
    // A probe asks how much lies beyond `probeDepth` bytes of `probeKey`: from `probeBeyond` on, or, first,
    // only up to `probeUntil`.
    bool isProbe = false;
    QByteArray probeKey;
    QByteArray probeBeyond;
    QByteArray probeUntil; // empty = everything
    qint64 probeCount = 0;
    qsizetype probeDepth = 0;
};

IndexLoader::IndexLoader(KeyStore &store, KeyIndex &index, QObject *parent)
    : KeyLoader(parent)
    , m_store(store)
    , m_index(index)
{
    m_countLater.setSingleShot(true);
    connect(&m_countLater, &QTimer::timeout, this, &IndexLoader::count);
    connect(&m_pacer, &BatchPacer::wake, this, &IndexLoader::takePending);
    m_sweep.setInterval(0);
    connect(&m_sweep, &QTimer::timeout, this, &IndexLoader::sweep);
}

IndexLoader::~IndexLoader() = default;

void IndexLoader::start(const KeyRanges &ranges, bool compare, Position notBefore)
{
    begin(ranges, compare, notBefore);
    m_refused.reset();
    m_loaded = 0;
    m_total = 0;
    if (compare)
        m_index.beginComparison();
    m_streams = m_store.features().streams;
    const bool scouts = m_scout && !m_streams && m_index.rowCount(rootDirectory) == 0;
    m_isLed = scouts && m_isLarge && ranges.size() == 1 && !isDistant(m_store);
    if (m_streams || m_isLed)
        m_countLater.start(uncountedTime);
    if (m_streams) {
        addStreams();
    } else {
        for (const KeyRange &range : ranges)
            m_waiting.push_back({range, firstPage, false});
    }
    if (scouts)
        m_scout->start(ranges);
    pump();
    if (m_pages.empty()) // no key can be in the ranges
        QMetaObject::invokeMethod(this, &IndexLoader::takePending, Qt::QueuedConnection);
}

/// A stream names its position only at its end. So the least key is read first, which tells the position.
/// From a distant server, a first page tells it and brings rows with the same round trip.
void IndexLoader::addStreams()
{
    for (const KeyRange &range : m_ranges) {
        if (!m_waiting.empty()) {
            m_waiting.push_back({range});
            continue;
        }
        if (isDistant(m_store)) {
            m_waiting.push_back({range, firstPage});
            continue;
        }
        const QByteArray least = range.begin.isEmpty() ? successorOf({}) : range.begin;
        m_waiting.push_back({KeyRange::single(least), 1});
        if (range.contains(successorOf(least)))
            m_waiting.push_back({range.startingAt(successorOf(least))});
    }
}

/// Without a key to go toward, the first page that waits is asked for after all.
void IndexLoader::followScout()
{
    if (!m_isLed)
        return;
    m_isLed = !m_scout->lastWritten().isEmpty();
    if (m_isLed) {
        m_waiting.clear();
        addStep(m_ranges.front());
    } else {
        m_countLater.stop();
    }
    pump();
}

void IndexLoader::addStep(const KeyRange &rest)
{
    if (const std::optional<KeyRange> step = stepToward(m_scout->lastWritten(), rest))
        m_waiting.push_back({.range = *step, .limit = largePage, .isStep = true});
    else
        add(rest);
}

void IndexLoader::count()
{
    if (!m_active)
        return;
    if (!m_position.isValid())
        return m_countLater.start(uncountedTime);
    std::vector<PinnedRange> parts;
    for (const KeyRange &range : m_ranges)
        parts.push_back({range, m_position});
    m_count = countKeys(m_store, parts, this).then(this, [this](const Result<qint64> &keys) {
        m_total = keys ? *keys : 0;
        emit progressed();
    });
}

void IndexLoader::resume()
{
    if ((m_streams || m_isLed) && m_total == 0)
        m_countLater.start(uncountedTime);
    m_refused.reset();
    m_active = true;
    pump();
    checkEnd();
}

void IndexLoader::cancel()
{
    ++m_run;
    m_active = false;
    m_sweep.stop();
    m_countLater.stop();
    m_count.cancel();
    m_pages.clear();
    m_waiting.clear();
    stopScout({});
}

void IndexLoader::open(const QByteArray &prefix)
{
    const KeyRanges wanted(KeyRange::prefix(prefix));
    std::ranges::stable_partition(
        m_waiting, [&wanted](const Interval &interval) { return !wanted.within(interval.range).isEmpty(); });
}

void IndexLoader::useScout(bool isLarge)
{
    m_isLarge = isLarge;
    m_scout = std::make_unique<RowScout>(m_store, m_index);
    connect(m_scout.get(), &RowScout::found, this, &IndexLoader::announceRows);
    connect(m_scout.get(), &RowScout::searched, this, &IndexLoader::followScout);
}

/// Scouted keys that are older than the listing may be gone in it, so they have to be compared. Newer ones
/// are as good as changes that the watch has brought early.
void IndexLoader::stopScout(Position listed)
{
    const Position scouted = m_scout ? m_scout->stop() : Position();
    if (scouted.isValid() && scouted < listed && !std::exchange(m_compare, true))
        m_index.beginComparison();
}

void IndexLoader::pump()
{
    if (m_isLed && m_scout->isSearching())
        return;
    // Before the first page nothing is known: neither the position nor where to split.
    const size_t allowed = !m_position.isValid() ? 1 : isDistant(m_store) ? mostPages : inFlight;
    const auto underWay = [this] {
        return size_t(std::ranges::count_if(m_pages, [](const auto &page) { return !page->ended; }));
    };
    // A large store gets the next range when it begins to send the last. Two at once save a tenth of the
    // time, but cost the server more and take all cores of a small one.
    const auto isServerBusy = [this] {
        return m_isLed && std::ranges::any_of(m_pages, [](const auto &page) {
                   return !page->ended && page->received == 0 && page->listing->pending().isEmpty();
               });
    };
    while (m_active && underWay() < allowed && !isServerBusy() && m_pages.size() < mostPages &&
           !m_waiting.empty()) {
        const Interval interval = m_waiting.front();
        m_waiting.pop_front();
        if (!interval.range.isEmpty())
            startPage(interval);
    }
}

void IndexLoader::startPage(const Interval &interval)
{
    auto page = std::make_unique<Page>();
    page->interval = interval;
    ListQuery query;
    query.range = interval.range;
    const StoreFeatures features = m_store.features();
    if (features.pages)
        query.limit = std::min<qint64>(interval.limit, m_store.pageLimit());
    if (features.history)
        query.at = m_position;
    query.keysOnly = true;
    query.isStreamed = interval.limit == 0;
    if (query.isStreamed)
        query.deadline = streamDeadline;
    page->listing = m_store.list(query);
    Page *raw = page.get();
    connect(raw->listing.get(), &Listing::received, this, &IndexLoader::takePending);
    connect(raw->listing.get(), &Listing::finished, this,
            [this, raw](const std::optional<Error> &error) { pageFinished(raw, error); });
    m_pages.push_back(std::move(page));
}

/// Asks how many keys of `rest` lie beyond those that share `depth` bytes with `lastKey`, or more bytes where
/// none can. A server walks through what it counts, so the next name is asked for before everything is.
void IndexLoader::startProbe(const QByteArray &lastKey, const KeyRange &rest, qint64 count, qsizetype depth,
                             Probe probe)
{
    QByteArray beyond;
    for (;; ++depth) {
        if (depth > lastKey.size()) {
            add(rest);
            return;
        }
        beyond = prefixSuccessor(QByteArrayView(lastKey).first(depth));
        if (!beyond.isEmpty() && rest.contains(beyond))
            break;
    }
    const QByteArray until = probe == Probe::Next ? prefixSuccessor(beyond) : QByteArray();
    auto page = std::make_unique<Page>();
    page->isProbe = true;
    page->probeKey = lastKey;
    page->probeCount = count;
    page->probeDepth = depth;
    page->probeBeyond = beyond;
    page->probeUntil = !until.isEmpty() && rest.contains(until) ? until : QByteArray();
    page->interval = {rest, largePage};
    ListQuery query;
    query.range = page->probeUntil.isEmpty() ? rest.startingAt(beyond) : KeyRange::span(beyond, until);
    query.countOnly = true; // costs a server far less than the first of them
    query.at = m_position;
    page->listing = m_store.list(query);
    Page *raw = page.get();
    connect(raw->listing.get(), &Listing::finished, this,
            [this, raw](const std::optional<Error> &error) { pageFinished(raw, error); });
    m_pages.push_back(std::move(page));
}

void IndexLoader::takePending()
{
    if (!m_active)
        return;
    const QPointer<IndexLoader> alive(this);
    const quint64 run = m_run;
    bool taken = false;
    bool left = false;
    for (size_t i = 0; i < m_pages.size(); ++i) {
        Page *page = m_pages[i].get();
        EntryBatch &pending = page->listing->pending();
        if (page->isProbe || pending.isEmpty())
            continue;
        if (!taken && m_pacer.ready()) {
            if (!isSameHistory(*page))
                return;
            m_pacer.batchStarted();
            if (!takeBatch(*page)) {
                fail({.kind = ErrorKind::Protocol,
                      .fate = RequestFate::Answered,
                      .detail = QStringLiteral("the server listed keys out of order or beyond the range")});
                return;
            }
            m_pacer.batchApplied();
            taken = true;
        }
        left = left || !pending.isEmpty();
        const bool full = pending.memorySize() > pendingBound;
        if (full != page->paused && !page->ended) {
            page->paused = full;
            page->listing->setPaused(full);
        }
    }
    if (left)
        (void)m_pacer.ready(); // asks for wake()
    if (taken && (m_streams || m_isLed))
        announceRows();
    else if (taken)
        emit progressed();
    if (!alive || m_run != run || !m_active)
        return;
    // Pages whose listing ended and whose entries are all taken.
    for (size_t i = 0; i < m_pages.size();) {
        Page *page = m_pages[i].get();
        if (!page->ended || (!page->isProbe && !page->listing->pending().isEmpty())) {
            ++i;
            continue;
        }
        const auto done = std::move(m_pages[i]);
        m_pages.erase(m_pages.begin() + qsizetype(i));
        settle(*done);
        if (!alive || m_run != run || !m_active)
            return;
    }
    pump();
    checkEnd();
}

/// Files keys of a page for as long as a batch may take. False when they are not in order.
bool IndexLoader::takeBatch(Page &page)
{
    EntryBatch &pending = page.listing->pending();
    do {
        const qsizetype until = std::min(pending.size(), page.taken + stepKeys);
        if (!isInOrder(page, until))
            return false;
        m_index.insertListing(pending, page.taken, until);
        m_loaded += until - page.taken;
        page.received += until - page.taken;
        page.lastKey = pending.key(until - 1).toByteArray();
        page.taken = until;
    } while (page.taken < pending.size() && m_pacer.hasTime());
    if (page.taken == pending.size()) {
        pending.clear();
        page.taken = 0;
    }
    return true;
}

void IndexLoader::pageFinished(Page *page, const std::optional<Error> &error)
{
    page->ended = true;
    page->error = error;
    // The signal comes from inside the listing: its page is taken apart later, from the loop.
    QMetaObject::invokeMethod(this, &IndexLoader::takePending, Qt::QueuedConnection);
}

/// False when it has ended the run.
bool IndexLoader::isSameHistory(const Page &page)
{
    const quint64 cluster = page.listing->clusterId();
    const Position position = page.listing->position();
    const Position reached = m_position.isValid() ? m_position : m_notBefore;
    const bool isOther = cluster != 0 && m_clusterId != 0 && cluster != m_clusterId;
    const bool isContradicted = m_compare && m_index.isContradicted();
    if (!isOther && !isContradicted && (!position.isValid() || position >= reached)) {
        if (cluster != 0)
            m_clusterId = cluster;
        if (!page.interval.isStep || !page.listing->pending().isEmpty())
            stopScout(position);
        return true;
    }
    m_otherHistory = true;
    m_clusterId = 0;
    fail({.kind = ErrorKind::Compacted,
          .fate = RequestFate::Answered,
          .detail = isOther          ? QStringLiteral("another cluster answers")
                    : isContradicted ? QStringLiteral("a key is older than it was before")
                                     : QStringLiteral("the store was at revision %1 and is at %2 now")
                                           .arg(reached.value)
                                           .arg(position.value)});
    return false;
}

/// Whether the next keys go on where the last ones ended, inside the range: what does not would be asked for
/// again and again.
bool IndexLoader::isInOrder(const Page &page, qsizetype until)
{
    const EntryBatch &pending = page.listing->pending();
    const QByteArrayView first = pending.key(page.taken);
    const QByteArrayView last = pending.key(until - 1);
    return page.interval.range.contains(first) && page.interval.range.contains(last) && first <= last &&
           (page.lastKey.isEmpty() || QByteArrayView(page.lastKey) < first);
}

/// What is missing of a page waits for resume(): everything after the last key that came.
void IndexLoader::requeue(Page &page)
{
    if (page.isProbe || page.lastKey.isEmpty()) {
        m_waiting.push_front(page.interval);
        return;
    }
    // The rest must be of the same position as what came, or changes between the two would be missed.
    if (!m_position.isValid())
        m_position = page.listing->position();
    if (m_position.isValid()) {
        Interval rest = page.interval;
        rest.range = rest.range.startingAt(successorOf(page.lastKey));
        rest.before += page.received;
        m_waiting.push_front(rest);
        return;
    }
    if (!std::exchange(m_compare, true))
        m_index.beginComparison();
    m_loaded -= page.received;
    m_waiting.push_front(page.interval);
}

void IndexLoader::settle(Page &page)
{
    if (page.error && page.error->kind == ErrorKind::Unsupported && m_streams && !m_store.features().streams)
        return start(KeyRanges(m_ranges), m_compare || m_loaded > 0, std::max(m_notBefore, m_position));
    if (page.error) {
        if (page.error->kind == ErrorKind::PermissionDenied)
            if (const KeyRange *whole = m_ranges.find(page.interval.range.begin))
                m_refused = *whole;
        requeue(page);
        fail(*page.error);
        return;
    }
    if (!isSameHistory(page))
        return;
    const qint64 total = page.listing->total();
    if (page.isProbe) {
        const KeyRange &rest = page.interval.range;
        if (total == 0 && !page.probeUntil.isEmpty()) {
            startProbe(page.probeKey, rest, page.probeCount, page.probeDepth, Probe::All);
        } else if (total == 0) {
            startProbe(page.probeKey, rest, page.probeCount, page.probeDepth + 1, Probe::Next);
        } else if (!page.probeUntil.isEmpty()) {
            // Names differ here. How many there are is not known, and need not be.
            add(KeyRange::span(rest.begin, page.probeBeyond));
            split(rest.startingAt(page.probeBeyond), page.probeCount);
        } else {
            // The keys beyond the probed prefix begin here; those before it are the rest of its own subtree.
            plan(page.probeKey, KeyRange::span(rest.begin, page.probeBeyond), page.probeCount - total);
            split(rest.startingAt(page.probeBeyond), total);
        }
        return;
    }
    if (page.interval.limit == 0 && total != page.received) {
        requeue(page);
        fail(
            {.kind = ErrorKind::Protocol,
             .fate = RequestFate::Answered,
             .detail =
                 QStringLiteral("the server has counted %1 keys and sent %2").arg(total).arg(page.received)});
        return;
    }
    if (!m_position.isValid())
        m_position = page.listing->position();
    if (!page.interval.isCounted)
        m_total += page.interval.before + total;
    if (page.interval.isStep) {
        // If the names with 0 are many, so are probably those with the other digits.
        const KeyRange rest = m_ranges.front().startingAt(page.interval.range.end);
        total >= manyInStep ? split(rest, std::numeric_limits<qint64>::max()) : addStep(rest);
    }
    if (!m_haveFirstRows && (m_loaded > 0 || (m_pages.empty() && m_waiting.empty()))) {
        m_haveFirstRows = true;
        const QPointer<IndexLoader> alive(this);
        const quint64 run = m_run;
        emit firstRows();
        if (!alive || m_run != run)
            return;
    }
    if (page.listing->more() && page.lastKey.isEmpty()) {
        m_waiting.push_front(page.interval);
        fail({.kind = ErrorKind::Protocol,
              .fate = RequestFate::Answered,
              .detail = QStringLiteral("the server says that there are more keys and sends none")});
        return;
    }
    if (!page.listing->more())
        return;
    const KeyRange rest = page.interval.range.startingAt(successorOf(page.lastKey));
    if (m_streams && page.interval.limit == firstPage)
        m_waiting.push_front({rest});
    else
        plan(page.lastKey, rest, total - page.received);
}

void IndexLoader::plan(const QByteArray &lastKey, const KeyRange &rest, qint64 count)
{
    const qint64 pageSize = std::min<qint64>(largePage, m_store.pageLimit());
    if (count <= 4 * pageSize) {
        add(rest);
        return;
    }
    startProbe(lastKey, rest, count, 1, Probe::Next);
}

void IndexLoader::split(const KeyRange &rest, qint64 count)
{
    if (count <= std::min<qint64>(largePage, m_store.pageLimit()))
        return add(rest);
    for (const KeyRange &part : cutAtLastByte(rest))
        add(part);
}

void IndexLoader::add(const KeyRange &range)
{
    if (!range.isEmpty())
        m_waiting.push_back({range, largePage});
}

void IndexLoader::fail(const Error &error)
{
    stopScout({std::numeric_limits<qint64>::max()});
    // Other pages go back to the queue from where they are.
    for (const auto &page : m_pages)
        requeue(*page);
    m_pages.clear();
    m_active = false;
    emit finished(error);
}

void IndexLoader::checkEnd()
{
    if (!m_active || !m_pages.empty() || !m_waiting.empty())
        return;
    if (m_streams || m_isLed) {
        m_countLater.stop();
        m_count.cancel();
        m_total = m_loaded;
    }
    if (m_compare)
        m_sweep.start();
    else
        sweep();
}

void IndexLoader::sweep()
{
    if (m_compare && m_index.sweepUnseen(m_position.value, sweepKeys))
        return;
    m_sweep.stop();
    m_active = false;
    const QPointer<IndexLoader> alive(this);
    const quint64 run = m_run;
    emit progressed();
    if (alive && m_run == run)
        emit finished(std::nullopt);
}

} // namespace etcdscope

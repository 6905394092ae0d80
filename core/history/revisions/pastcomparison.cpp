// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/pastcomparison.h"

#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/base/async/resetlater.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/indexscan.h"
#include "core/history/revisions/paststore.h"
#include "core/store/readsteps.h"

#include <iterator>
#include <utility>

namespace etcdscope {

PastComparison::PastComparison(KeySpace &present, KeySpace &past, KeyRanges ranges, Position then,
                               Position now, CompactedState earlier)
    : m_present(present)
    , m_past(past)
    , m_ranges(std::move(ranges))
    , m_now(now)
    , m_earlier(std::move(earlier))
    , m_entries(std::make_shared<PastEntries>(
          PastEntries{.since = m_earlier.at.isValid() ? m_earlier.at.value : then.value,
                      .readAt = then.value,
                      .isCacheComplete = m_earlier.areNamesOfThen,
                      .keysSince = m_earlier.keyCount}))
{
    connect(&m_patience, &QTimer::timeout, this, &PastComparison::useIndexes);
    connect(&m_lagging, &QTimer::timeout, this, &PastComparison::listPresent);
    m_patience.setSingleShot(true);
    if (m_entries->since >= now.value || m_ranges.isEmpty())
        QTimer::singleShot(0, this, [this] { emit finished(PastChanges{.now = m_now}); });
    else if (!m_earlier.at.isValid() && now.value - then.value <= mostWatched &&
             present.feed().ranges() == KeyRanges(KeyRange::all()))
        watch();
    else
        m_patience.start(0);
}

PastComparison::~PastComparison() = default;

qint64 PastComparison::progress() const
{
    return m_lookedAt + m_past.feed().loadedKeys() + (m_listed ? m_listed->feed().loadedKeys() : 0);
}

/// Only a watch of all keys has an event at every revision, and so shows when it has reached the present.
void PastComparison::watch()
{
    m_stream = m_present.store().watch({.since = {m_entries->since}, .valueBytes = 0});
    connect(m_stream.get(), &ChangeStream::received, this, &PastComparison::takeChanges);
    connect(m_stream.get(), &ChangeStream::finished, this, &PastComparison::useIndexes);
    m_patience.start(1'000);
}

void PastComparison::takeChanges()
{
    constexpr qsizetype mostAtOnce = 20'000;
    EntryBatch &batch = m_stream->pending();
    if (batch.size() + qsizetype(m_keys.size()) > mostAtOnce)
        return useIndexes();
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (m_ranges.contains(batch.key(i)))
            std::ignore = add(batch.key(i));
    }
    batch.clear();
    if (m_stream->resumePosition() < m_now)
        return;
    stopWatching();
    m_hasAllKeys = true;
    readPast();
}

void PastComparison::stopWatching()
{
    m_patience.stop();
    resetLater(m_stream, this);
}

void PastComparison::useIndexes()
{
    stopWatching();
    m_keys.clear(); // the count needs each key either here or in m_unchanged
    m_unread.clear();
    awaitPresent();
}

/// The session's index saves a listing. It is worth waiting for while it is being read, and for a moment
/// while its watch is behind.
void PastComparison::awaitPresent()
{
    constexpr int longestLag = 500; // milliseconds
    using enum LiveFeed::State;
    const LiveFeed &feed = m_present.feed();
    stopWaiting();
    if (feed.isComplete() && feed.position() >= m_now)
        return scanPresent();
    const bool isBehind = feed.isComplete() && feed.state() == Live;
    const bool isReading =
        feed.mode() == LoadMode::Everything &&
        (feed.state() == Loading || feed.state() == CatchingUp || feed.state() == Comparing);
    if (!isBehind && !isReading)
        return listPresent();
    m_awaited = &feed;
    connect(&feed, &LiveFeed::stateChanged, this, &PastComparison::awaitPresent);
    connect(&feed, &LiveFeed::positionChanged, this, [this, &feed] {
        if (feed.position() >= m_now)
            awaitPresent();
    });
    if (isBehind)
        m_lagging.start(longestLag);
}

void PastComparison::listPresent()
{
    m_listed = std::make_unique<KeySpace>(std::make_unique<PastStore>(m_present.store(), m_now),
                                          m_present.index().separator());
    whenLoaded(*m_listed, m_ranges, &PastComparison::scanPresent);
}

void PastComparison::stopWaiting()
{
    m_lagging.stop();
    if (const LiveFeed *const feed = std::exchange(m_awaited, nullptr))
        feed->disconnect(this);
}

void PastComparison::whenLoaded(KeySpace &keys, const KeyRanges &ranges, Step next)
{
    LiveFeed &feed = keys.feed();
    const auto look = [this, &feed, next] {
        if (feed.state() != LiveFeed::State::Failed && !feed.isComplete())
            return;
        stopWaiting();
        follow(answered<void>(feed.isComplete() ? Result<void>() : *feed.lastError()), next);
    };
    stopWaiting();
    m_awaited = &feed;
    if (feed.state() == LiveFeed::State::Idle && !feed.isComplete())
        feed.start(ranges);
    connect(&feed, &LiveFeed::stateChanged, this, look);
    look();
}

void PastComparison::scanPresent()
{
    const auto visit = [this](QByteArrayView key, const KeyIndex::Row &row) {
        ++m_lookedAt;
        m_deletions.addPresent(key, row.modRevision <= m_entries->since);
        m_unchanged += row.modRevision <= m_entries->since ? 1 : 0;
        return row.modRevision <= m_entries->since || add(key);
    };
    follow(scanIndex(present().index(), m_ranges, visit),
           m_earlier.names ? &PastComparison::scanCachedNames : &PastComparison::readPast);
}

void PastComparison::scanCachedNames()
{
    const auto visit = [this](QByteArrayView key, const KeyIndex::Row &row) {
        ++m_lookedAt;
        if ((!m_earlier.areNamesOfThen && row.modRevision > m_entries->since) || isUnchanged(key))
            return true;
        m_entries->cached[key.toByteArray()] = row.lease.idIfKnown() != 0;
        return add(key);
    };
    follow(scanIndex(*m_earlier.names, m_ranges, visit), &PastComparison::readPast);
}

void PastComparison::readPast()
{
    follow(withoutValue(readKeys(m_past.store(), std::exchange(m_unread, {})),
                        [this](const std::vector<Entry> &read) {
                            std::ranges::copy(read, std::back_inserter(m_entries->past));
                        }),
           m_hasAllKeys ? &PastComparison::readPresent : &PastComparison::countPast);
}

/// If the unchanged and the changed keys are all that there were, none was deleted.
void PastComparison::countPast()
{
    std::vector<PinnedRange> parts;
    for (const KeyRange &range : m_ranges)
        parts.push_back({range, {m_entries->readAt}});
    m_count = countKeys(m_past.store(), parts, this).then(this, [this](const Result<qint64> &keys) {
        if (!keys)
            return whenLoaded(m_past, m_ranges, &PastComparison::scanPast);
        m_entries->keysAtReading = *keys;
        *keys == m_unchanged + qint64(m_entries->past.size()) ? readPresent() : findDeletions(*keys);
    });
}

void PastComparison::findDeletions(qint64 keys)
{
    for (const Entry &entry : m_entries->past)
        m_deletions.countPastKeyInItsSlice(entry.key);
    m_finding = m_deletions.findRangesWithDeletions(m_past.store(), m_ranges, m_entries->readAt, keys);
    m_finding.then(this, [this](const Result<KeyRanges> &ranges) {
        whenLoaded(m_past, *ranges, &PastComparison::scanPast);
    });
}

void PastComparison::scanPast()
{
    m_hasAllKeys = true;
    m_entries->keysAtReading = m_entries->keysAtReading.value_or(m_past.index().keyCount());
    const auto visit = [this](QByteArrayView key, const KeyIndex::Row &) {
        return isUnchanged(key) || add(key);
    };
    follow(scanIndex(m_past.index(), m_ranges, visit), &PastComparison::readPast);
}

void PastComparison::readPresent()
{
    m_work = withoutValue(readKeys(m_present.store(), {m_keys.begin(), m_keys.end()}, m_now),
                          [this](const std::vector<Entry> &read) { m_entries->present = read; });
    m_work.then(this, [this](const Result<void> &read) {
        if (!read)
            return emit finished(read.error());
        m_work = onWorker(
            this, [entries = m_entries] { return entries->inferChanges(); },
            [this](PastChanges changes) {
                changes.now = m_now;
                emit finished(changes);
            });
    });
}

/// False once there are too many.
bool PastComparison::add(QByteArrayView key)
{
    if (const auto [added, isNew] = m_keys.insert(key.toByteArray()); isNew)
        m_unread.push_back(*added);
    return m_keys.size() <= mostRestored;
}

bool PastComparison::isUnchanged(QByteArrayView key) const
{
    const KeyIndex &index = present().index();
    const std::optional<RowRef> found = index.find(key);
    if (!found)
        return false;
    const KeyIndex::Row row = index.row(*found);
    return !row.isGoing && row.modRevision <= m_entries->since;
}

void PastComparison::follow(Call<void> work, Step next)
{
    m_work = std::move(work);
    m_work.then(this, [this, next](const Result<void> &done) {
        if (!done)
            emit finished(done.error());
        else if (m_keys.size() > mostRestored)
            emit finished(Error{.kind = ErrorKind::TooLarge});
        else
            (this->*next)();
    });
}

} // namespace etcdscope

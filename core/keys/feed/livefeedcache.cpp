// SPDX-License-Identifier: Apache-2.0
//
// How a LiveFeed goes on from the keys of an earlier session.
#include "core/keys/feed/indexcache.h"
#include "core/keys/feed/livefeed.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int toldAtOnce = 2'000; // some 0.1 ms of work

/// How many revisions a watch may be behind. A server sends such a watch 1,000 revisions every 100 ms, in
/// which time some 30,000 keys are listed. Each time it also holds up the writes of others, for as long as it
/// takes to scan all that is left.
qint64 farthestWatch(qint64 keys)
{
    return std::clamp<qint64>(keys / 20, 2'000, 50'000);
}

} // namespace

void LiveFeed::useCache(IndexCache &cache)
{
    m_cache = &cache;
    connect(&cache, &IndexCache::read, this, [this] {
        if (m_awaitsCache)
            loadOrRestore();
    });
    // Not earlier: a user with few rights is refused all keys first, and then asks for those in the cache.
    connect(&m_wholeLoader, &KeyLoader::firstRows, this, [this] { m_cache->drop(true); });
    connect(&m_demandLoader, &KeyLoader::firstRows, this, [this] { m_cache->drop(false); });
    connect(&m_telling, &Slicer::finished, this, &LiveFeed::goLiveIfCaughtUp);
    m_quiet.setSingleShot(true);
    connect(&m_quiet, &QTimer::timeout, this, &LiveFeed::goLiveIfCaughtUp);
}

bool LiveFeed::mayRestore() const
{
    return m_cache && m_cache->hasMore() && m_mode == LoadMode::Everything &&
           m_index.rowCount(rootDirectory) == 0;
}

void LiveFeed::loadOrRestore()
{
    m_awaitsCache = m_cache->isReading();
    std::optional<IndexImage> image = m_cache->take(m_ranges, m_index.separator());
    if (!image) {
        if (!m_awaitsCache)
            load(false, {});
        return setState(State::Loading);
    }
    // The file does not say whether it has all leases. It has if this server's listings have them.
    image->contents.hasUnknownLeases = !m_store.features().leasesWithoutValues;
    m_index.setContents(std::move(image->contents));
    m_sample = std::move(image->sample);
    m_wholeLoader.setClusterId(image->clusterId);
    m_watches.restore(image->places, image->term);
    m_position = m_watches.position();
    m_recentSince = m_recentNext = m_watches.applied();
    m_silence = std::max<qint64>(0, QDateTime::currentMSecsSinceEpoch() - image->trueAt);
    m_complete = true;
    m_isFromCache = true;
    checkCached();
    emit firstRows();
    emit positionChanged();
}

/// Not before the check has ended. That would delay the watch, and the server lets a new watch wait anyway.
void LiveFeed::tellOfCached()
{
    m_telling.start([this] { return m_index.tellSome(toldAtOnce); });
}

void LiveFeed::checkCached()
{
    m_history.start(readableKey(), HistoryCheck::Extent::ThenAndKeys, m_sample);
    setState(State::CatchingUp);
}

void LiveFeed::catchUp(const std::optional<Error> &error, bool isSame)
{
    tellOfCached();
    if (error && error->kind != ErrorKind::Compacted)
        return lose(*error);
    if (!error && !isSame)
        return replaceHistory();
    m_sample.clear();
    m_caughtUpAt = m_history.answeredAt();
    if (error || m_caughtUpAt.value - m_position.value > farthestWatch(m_index.keyCount()))
        return listAgain();
    // Each revision changes some key. So only a watch of fewer than all keys has to end by waiting.
    m_quiet.setInterval(m_ranges == KeyRanges(KeyRange::all()) ? 2'000 : 300);
    m_watches.open();
    m_watches.fetchAhead(m_caughtUpAt);
}

void LiveFeed::goLiveIfCaughtUp()
{
    if (m_state == State::CatchingUp && m_opened.isValid() && !m_telling.isActive() &&
        (m_position >= m_caughtUpAt || (!m_quiet.isActive() && !m_watches.hasPending())))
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
        m_cache->keep({.contents = m_index.takeContents(),
                       .places = std::move(places),
                       .clusterId = m_wholeLoader.clusterId(),
                       .term = m_watches.lastTerm(),
                       .trueAt = QDateTime::currentMSecsSinceEpoch() - staleFor(),
                       .separator = m_index.separator()});
}

} // namespace etcdscope

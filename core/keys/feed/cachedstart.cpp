// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/cachedstart.h"

#include "core/keys/index/keyindex.h"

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

CachedStart::CachedStart(IndexCache &cache, KeyIndex &index)
    : m_cache(cache)
    , m_index(index)
{
    connect(&cache, &IndexCache::read, this, [this] {
        if (isAwaitingCache())
            emit cacheRead();
    });
    connect(&m_telling, &Slicer::finished, this, &CachedStart::mayHaveCaughtUp);
    m_quiet.setSingleShot(true);
    connect(&m_quiet, &QTimer::timeout, this, &CachedStart::mayHaveCaughtUp);
}

bool CachedStart::mayRestore() const
{
    return m_cache.hasMore() && m_index.rowCount(rootDirectory) == 0;
}

std::optional<IndexImage> CachedStart::takeImage(const KeyRanges &ranges)
{
    m_stage = m_cache.isReading() ? Stage::AwaitingCache : Stage::Inactive;
    return m_cache.take(ranges, m_index.separator());
}

void CachedStart::markShown(KeySample sample)
{
    m_sample = std::move(sample);
    m_stage = Stage::Shown;
}

void CachedStart::tellListeners()
{
    m_telling.start([this] { return m_index.tellSome(toldAtOnce); });
}

void CachedStart::markChecked(Position storePosition)
{
    m_sample.clear();
    m_checkedAt = storePosition;
}

bool CachedStart::isTooFarBehind(Position position) const
{
    return m_checkedAt.value - position.value > farthestWatch(m_index.keyCount());
}

void CachedStart::prepareToWatch(const KeyRanges &ranges)
{
    // Each revision changes some key. So only a watch of fewer than all keys has to end by waiting.
    m_quiet.setInterval(ranges == KeyRanges(KeyRange::all()) ? 2'000 : 300);
}

bool CachedStart::isCaughtUp(Position position, bool hasPendingChanges) const
{
    return !m_telling.isActive() && (position >= m_checkedAt || (!m_quiet.isActive() && !hasPendingChanges));
}

void CachedStart::markReplaced()
{
    if (isShown())
        m_stage = Stage::Inactive;
}

void CachedStart::interrupt()
{
    if (isShown())
        tellListeners();
    else
        m_stage = Stage::Inactive;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/query/queryfollower.h"

#include "core/base/steadytime.h"
#include "core/keys/livefeed.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxNamesInTransactions = 20'000;
constexpr qsizetype maxNamesOneByOne = 500;
constexpr qsizetype maxChangedBytes = 8 * 1024 * 1024;

constexpr qint64 shortestRoundPause = 50; // milliseconds
constexpr qint64 shortestLongPause = 1'000;
constexpr qint64 longestLiveRound = 2'000;
constexpr qint64 longestUnaskedRound = 10'000;
constexpr qint64 timerSlack = 20;

} // namespace

QueryFollower::QueryFollower(const QuerySources &sources)
    : m_sources(sources)
    , m_maxNames(sources.store.features().transactions ? maxNamesInTransactions : maxNamesOneByOne)
{
    sources.index.addListener(*this);
    connect(&sources.feed, &LiveFeed::stateChanged, this, &QueryFollower::feedChanged);
    connect(&sources.feed, &LiveFeed::historyReplaced, this, &QueryFollower::outdated);
    connect(&sources.feed, &QObject::destroyed, this, [this] { // the index is destroyed right after it
        reset();
        m_sources.index.removeListener(*this);
        m_hasIndex = false;
    });
    m_due.setSingleShot(true);
    m_due.setTimerType(Qt::PreciseTimer);
    connect(&m_due, &QTimer::timeout, this, &QueryFollower::due);
    feedChanged();
}

QueryFollower::~QueryFollower()
{
    if (m_hasIndex)
        m_sources.index.removeListener(*this);
}

void QueryFollower::reset()
{
    follow({});
    m_since.reset();
    m_isBehind = false;
}

void QueryFollower::follow(Position since)
{
    m_since = since;
    m_changed.clear();
    m_changedBytes = 0;
    m_timed.clear();
    m_hasMoreTimed = false;
    m_hasMissed = false;
    beginRound();
    m_isWhole = true;
    m_isTick = true;
}

void QueryFollower::addTimed(const std::vector<QByteArray> &keys)
{
    m_hasMoreTimed = m_hasMoreTimed || m_timed.size() + qsizetype(keys.size()) > m_maxNames;
    if (m_hasMoreTimed)
        return m_timed.clear();
    for (const QByteArray &key : keys)
        m_timed.insert(key);
}

std::optional<std::vector<QByteArray>> QueryFollower::takeRound()
{
    beginRound();
    m_isTick = steadyNow() + timerSlack >= m_nextTick;
    if (m_hasMissed || (m_isTick && m_hasMoreTimed))
        return std::nullopt;
    QSet<QByteArray> keys = std::exchange(m_changed, {});
    m_changedBytes = 0;
    if (m_isTick)
        keys.unite(std::exchange(m_timed, {}));
    return std::vector(keys.cbegin(), keys.cend());
}

void QueryFollower::beginRound()
{
    m_due.stop();
    m_roundBegan = steadyNow();
    m_isWhole = false;
    m_isTick = false;
}

void QueryFollower::endRound()
{
    const qint64 now = steadyNow();
    const qint64 took = now - std::exchange(m_roundBegan, std::nullopt).value_or(now);
    // The pause is capped, because `took` may include time in which the search was stopped or offline.
    const qint64 longPause = std::clamp<qint64>(4 * took, shortestLongPause, 60'000);
    m_nextRound = now + (m_isWhole ? 0 : std::clamp(took, shortestRoundPause, longestLiveRound));
    if (m_isWhole) {
        m_nextWhole = now + longPause;
        m_isWholeSlow = took > longestUnaskedRound && m_sources.store.linkSpeed().isSlow();
        m_hasMissed = m_hasMissed || (m_isWholeSlow && m_hasMoreTimed);
    }
    if (m_isTick)
        m_nextTick = now + (m_isWhole && !m_hasMoreTimed ? shortestLongPause : longPause);
    m_isBehind = m_hasMissed || (!m_isWhole && took > longestLiveRound && !m_changed.isEmpty());
    schedule();
}

void QueryFollower::abandonRound()
{
    miss();
    endRound();
}

void QueryFollower::schedule()
{
    const bool hasTimed = m_hasMoreTimed || !m_timed.isEmpty();
    if (m_roundBegan || (!hasChanges() && !hasTimed))
        return;
    if (m_hasMissed && m_isWholeSlow)
        return m_due.stop();
    const qint64 next = m_hasMissed ? m_nextWhole : m_changed.isEmpty() ? m_nextTick : m_nextRound;
    m_due.start(int(std::max<qint64>(next - steadyNow(), 0)));
}

void QueryFollower::miss()
{
    m_hasMissed = true;
    m_changed.clear();
    schedule();
    if (!std::exchange(m_isBehind, true))
        emit fellBehind();
}

void QueryFollower::keyChanged(const Change &change)
{
    if (!m_since || m_hasMissed || change.revision <= m_since->value)
        return;
    m_changedBytes += change.key.size();
    if (m_changed.size() >= m_maxNames || m_changedBytes > maxChangedBytes)
        return miss();
    const bool isFirst = m_changed.isEmpty();
    m_changed.insert(change.key.toByteArray());
    if (isFirst)
        schedule();
}

void QueryFollower::directoryDeleted(qint64 revision)
{
    if (m_since && revision > m_since->value && m_sources.feed.mode() == LoadMode::OnDemand)
        miss();
}

void QueryFollower::keysForgotten()
{
    emit outdated();
}

/// When the feed lists the keys again, it reports a deletion only if the index had that key, and the watch
/// resumes after the listing. So deletions may be missed unless the index was complete throughout.
void QueryFollower::feedChanged()
{
    const LiveFeed &feed = m_sources.feed;
    const bool isListing =
        feed.state() == LiveFeed::State::Loading || feed.state() == LiveFeed::State::Comparing;
    const bool wasListing = std::exchange(m_isListing, isListing);
    if (isListing)
        m_hadAllKeys = (m_hadAllKeys || !wasListing) && m_sources.hasWholeIndex();
    else if (wasListing && m_since && feed.position() > *m_since && !(m_hadAllKeys && feed.isComplete()))
        miss();
    const bool isReloaded = isListing && !wasListing && !feed.isPolling() && m_hasMissed && m_isWholeSlow;
    if (std::exchange(m_ranges, feed.ranges()) != feed.ranges() || isReloaded)
        emit outdated();
}

} // namespace etcdscope

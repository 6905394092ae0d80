// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/queryfollower.h"

#include "core/base/steadytime.h"
#include "core/keys/feed/livefeed.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxNamesInTransactions = 20'000;
constexpr qsizetype maxNamesOneByOne = 500;
constexpr qsizetype maxChangedBytes = 8 * 1024 * 1024;

constexpr qint64 shortestRoundPause = 50; // the shortest pause after matching changed keys, in milliseconds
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
    connect(&sources.feed, &LiveFeed::stateChanged, this, &QueryFollower::handleFeedState);
    connect(&sources.feed, &LiveFeed::historyReplaced, this, &QueryFollower::searchRestartNeeded);
    connect(&sources.feed, &QObject::destroyed, this, [this] { // the index is destroyed right after the feed
        reset();
        m_sources.index.removeListener(*this);
        m_hasIndex = false;
    });
    m_due.setSingleShot(true);
    m_due.setTimerType(Qt::PreciseTimer);
    connect(&m_due, &QTimer::timeout, this, &QueryFollower::searchUpdateDue);
    handleFeedState();
}

QueryFollower::~QueryFollower()
{
    if (m_hasIndex)
        m_sources.index.removeListener(*this);
}

void QueryFollower::reset()
{
    beginFullRound({});
    m_since.reset();
    m_state = State::Live;
}

void QueryFollower::beginFullRound(Position since)
{
    m_since = since;
    m_changed.clear();
    m_changedBytes = 0;
    m_timed.clear();
    m_hasMoreTimed = false;
    m_state = isBehind() ? State::CatchingUp : State::Live;
    beginRound();
    m_round = Round::Full;
}

void QueryFollower::addExpiringKeys(const std::vector<QByteArray> &keys)
{
    m_hasMoreTimed = m_hasMoreTimed || m_timed.size() + qsizetype(keys.size()) > m_maxNames;
    if (m_hasMoreTimed)
        return m_timed.clear();
    for (const QByteArray &key : keys)
        m_timed.insert(key);
}

std::optional<std::vector<QByteArray>> QueryFollower::beginDueRound()
{
    beginRound();
    if (steadyNow() + timerSlack >= m_nextTick)
        m_round = Round::WithTimedKeys;
    if (hasMissedChanges() || (m_round == Round::WithTimedKeys && m_hasMoreTimed))
        return std::nullopt;
    QSet<QByteArray> keys = std::exchange(m_changed, {});
    m_changedBytes = 0;
    if (m_round == Round::WithTimedKeys)
        keys.unite(std::exchange(m_timed, {}));
    return std::vector(keys.cbegin(), keys.cend());
}

void QueryFollower::beginRound()
{
    m_due.stop();
    m_roundBegan = steadyNow();
    m_round = Round::SomeKeys;
}

void QueryFollower::endRound()
{
    const Round ended = std::exchange(m_round, Round::None);
    const bool wasFull = ended == Round::Full;
    const qint64 now = steadyNow();
    const qint64 took = ended == Round::None ? 0 : now - m_roundBegan;
    // The pause is capped, because `took` may include time in which the search was stopped or offline.
    const qint64 longPause = std::clamp<qint64>(4 * took, shortestLongPause, 60'000);
    m_nextRound = now + (wasFull ? 0 : std::clamp(took, shortestRoundPause, longestLiveRound));
    if (wasFull) {
        m_nextWhole = now + longPause;
        m_wasFullRoundSlow = took > longestUnaskedRound && m_sources.store.linkSpeed().isSlow();
        if (m_wasFullRoundSlow && m_hasMoreTimed)
            m_state = State::MissedChanges;
    }
    if (wasFull || ended == Round::WithTimedKeys)
        m_nextTick = now + (wasFull && !m_hasMoreTimed ? shortestLongPause : longPause);
    const bool isLate = !wasFull && took > longestLiveRound && !m_changed.isEmpty();
    if (!hasMissedChanges())
        m_state = isLate ? State::CatchingUp : State::Live;
    scheduleNextRound();
}

void QueryFollower::abandonRound()
{
    markChangesMissed();
    endRound();
}

void QueryFollower::scheduleNextRound()
{
    const bool hasTimed = m_hasMoreTimed || !m_timed.isEmpty();
    if (m_round != Round::None || (!hasChanges() && !hasTimed))
        return;
    if (isStalled())
        return m_due.stop();
    const qint64 next = hasMissedChanges() ? m_nextWhole : m_changed.isEmpty() ? m_nextTick : m_nextRound;
    m_due.start(int(std::max<qint64>(next - steadyNow(), 0)));
}

void QueryFollower::markChangesMissed()
{
    const bool wasBehind = isBehind();
    m_state = State::MissedChanges;
    m_changed.clear();
    scheduleNextRound();
    if (!wasBehind)
        emit resultsFellBehindChanges();
}

void QueryFollower::keyChanged(const Change &change)
{
    if (!m_since || hasMissedChanges() || change.revision <= m_since->value)
        return;
    m_changedBytes += change.key.size();
    if (m_changed.size() >= m_maxNames || m_changedBytes > maxChangedBytes)
        return markChangesMissed();
    const bool isFirst = m_changed.isEmpty();
    m_changed.insert(change.key.toByteArray());
    if (isFirst)
        scheduleNextRound();
}

void QueryFollower::directoryDeleted(qint64 revision)
{
    if (m_since && revision > m_since->value && m_sources.feed.mode() == LoadMode::OnDemand)
        markChangesMissed();
}

void QueryFollower::keysForgotten()
{
    emit searchRestartNeeded();
}

/// Marks changes as missed after the feed has listed the keys again, unless the index was complete
/// throughout. A listing reports a deletion only if the index had that key, and the watch resumes after it.
void QueryFollower::handleFeedState()
{
    const LiveFeed &feed = m_sources.feed;
    const bool isListing =
        feed.state() == LiveFeed::State::Loading || feed.state() == LiveFeed::State::Comparing;
    const FeedListing before = std::exchange(m_listing, FeedListing::None);
    if (isListing) {
        const bool hasAllKeys = before != FeedListing::PartialIndex && m_sources.hasWholeIndex();
        m_listing = hasAllKeys ? FeedListing::WholeIndex : FeedListing::PartialIndex;
    } else if (before != FeedListing::None) {
        const bool sawAllDeletions = before == FeedListing::WholeIndex && feed.isComplete();
        if (m_since && feed.position() > *m_since && !sawAllDeletions)
            markChangesMissed();
    }
    const bool isReloaded = isListing && before == FeedListing::None && !feed.isPolling() && isStalled();
    if (std::exchange(m_ranges, feed.ranges()) != feed.ranges() || isReloaded)
        emit searchRestartNeeded();
}

} // namespace etcdscope

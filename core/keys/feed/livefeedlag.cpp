// SPDX-License-Identifier: Apache-2.0
//
// When a LiveFeed gives up watches that are behind, and when it returns to them.
#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/livefeed.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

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
    m_trial.setRemainingTime(m_trials.next());
    m_watchPace = m_lag->revisionsPerSecond();
    m_polled.invalidate();
    halt();
    m_isPolling = true;
    m_isOverloaded = true;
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

/// A feed polls instead of watching if its watches cannot keep up. After each poll, this decides whether to
/// watch again: if the write rate has dropped, or from time to time, as values may have become smaller.
/// `before` is the position of the previous poll.
bool LiveFeed::mayWatchAgain(Position before)
{
    const QElapsedTimer previous = std::exchange(m_polled, m_listed);
    if (!previous.isValid())
        return false;
    const double seconds = double(previous.msecsTo(m_listed)) / 1'000;
    const bool isCalm = double(m_position.value - before.value) <= m_watchPace * seconds / 2;
    const bool isElsewhere = m_mode == LoadMode::Everything && m_ranges != KeyRanges(KeyRange::all()) &&
                             m_index.newestChange().modRevision <= before.value;
    return isCalm || isElsewhere || m_trial.hasExpired();
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseclock.h"

#include <algorithm>

namespace etcdscope {

void LeaseClock::observe(const LeaseState &state, qint64 sent, qint64 now)
{
    if (sent < m_answeredAt) // a renewal has overtaken this answer
        return;
    const bool isFirst = m_granted == 0;
    const qint64 earliest = sent + state.left * 1'000;
    const qint64 latest = now + (state.left + 1) * 1'000;
    m_granted = state.granted * 1'000;
    if (isFirst || latest < m_earliestEnd) {
        m_earliestEnd = earliest;
        m_latestEnd = latest;
        m_history.push_back({now, left(now)});
    } else if (earliest > m_latestEnd && state.left > 0) { // etcd also says 0 in the second after the end
        const bool isByLeader = state.term != m_term || state.left > state.granted;
        moveEnd(isByLeader ? Renewer::NewLeader : Renewer::AnotherClient, earliest, latest, now);
    } else if (state.left > 0) {
        m_earliestEnd = std::max(m_earliestEnd, earliest);
        m_latestEnd = std::min(m_latestEnd, latest);
    }
    m_answeredAt = now;
    m_secondsLeft = state.left;
    m_term = state.term;
}

void LeaseClock::renew(const LeaseState &state, qint64 now)
{
    m_granted = state.granted * 1'000;
    moveEnd(Renewer::ThisSession, now + m_granted, now + m_granted, now);
    m_answeredAt = now;
    m_secondsLeft = state.left;
    m_term = state.term;
}

void LeaseClock::standStill(const LeaseState &state)
{
    m_granted = state.granted * 1'000;
    m_isStill = true;
}

void LeaseClock::moveEnd(Renewer renewer, qint64 earliest, qint64 latest, qint64 now)
{
    const qint64 moment = std::clamp((earliest + latest) / 2 - m_granted, m_answeredAt, now);
    // Between two answers that are far apart, there may have been any number of renewals.
    const bool wasWatched = now - m_answeredAt <= std::max<qint64>(m_granted * 2 / 5, 1'500);
    if (!wasWatched || renewer != m_renewer || renewer != Renewer::AnotherClient) {
        m_renewals = 0;
        m_firstRenewal = moment;
    }
    ++m_renewals;
    m_lastRenewal = moment;
    m_renewer = renewer;

    if (wasWatched)
        m_history.push_back({moment, left(moment)});
    else
        m_history.clear();
    m_history.push_back({moment, m_granted});
    while (m_history.size() > 1 && m_history[1].time < now - historySpan)
        m_history.erase(m_history.begin());
    m_earliestEnd = earliest;
    m_latestEnd = latest;
}

LeaseClock::Phase LeaseClock::phase(qint64 now) const
{
    if (m_granted == 0)
        return Phase::Unknown;
    if (m_isStill)
        return Phase::Still;
    if (m_secondsLeft < 0)
        return Phase::Overdue;
    if (m_earliestEnd - now > m_granted)
        return Phase::Extended;
    return now > m_latestEnd + 1'000 ? Phase::Unknown : Phase::Counting;
}

qint64 LeaseClock::left(qint64 now) const
{
    return std::clamp<qint64>(m_earliestEnd - now, 0, m_granted);
}

bool LeaseClock::isRunningOut() const
{
    const qint64 mostLeft = m_latestEnd - m_answeredAt;
    const bool hasStayedOut = m_renewals > 2 && m_granted - mostLeft > interval() * 3 / 2 + 1'000;
    return m_granted > 0 && !m_isStill && (mostLeft * 5 < m_granted || hasStayedOut);
}

bool LeaseClock::wasAtItsEnd(qint64 now) const
{
    return m_granted > 0 && m_secondsLeft <= 0 && now - m_answeredAt < 5'000 && now >= m_earliestEnd;
}

} // namespace etcdscope

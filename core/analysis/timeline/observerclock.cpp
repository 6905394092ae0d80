// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/observerclock.h"

#include <cmath>

namespace etcdscope {

void ObserverClock::markReached()
{
    if (m_reachedSince == 0)
        m_reachedSince = m_now.steady;
}

void ObserverClock::markInterrupted()
{
    m_wasInterrupted = true;
    m_reachedSince = 0;
}

qint64 ObserverClock::statusRequestTime(const MemberState &one) const
{
    const double roundTrip = one.now[Figure::RoundTrip];
    return wallTimeOf(one.answeredAt) -
           (one.answers() && roundTrip > 0 ? qint64(std::ceil(roundTrip * 1'000)) : 0);
}

bool ObserverClock::hasFreshAnswer(const MemberState &one) const
{
    return one.isKnownToRun() && one.answeredAt > m_answersSince;
}

const Metrics *ObserverClock::freshMetrics(const MemberState &one) const
{
    return !one.metrics.empty() && one.metrics.back().first > m_answersSince ? &one.metrics.back().second
                                                                             : nullptr;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/feedpolling.h"

#include <utility>

namespace etcdscope {

FeedPolling::FeedPolling(double revisionsPerSecond, int trialAfter)
    : m_overload(Overload{.watchPace = revisionsPerSecond, .trial = QDeadlineTimer(trialAfter)})
{
}

bool FeedPolling::finishPoll(const Poll &poll)
{
    if (!m_overload)
        return true;
    const QElapsedTimer previous = std::exchange(m_previousPoll, poll.began);
    if (!previous.isValid())
        return false;
    const double seconds = double(previous.msecsTo(poll.began)) / 1'000;
    const bool isCalm = double(poll.revisions) <= m_overload->watchPace * seconds / 2;
    return isCalm || poll.areRangesUnchanged || m_overload->trial.hasExpired();
}

} // namespace etcdscope

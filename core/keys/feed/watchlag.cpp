// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/watchlag.h"

#include <algorithm>

namespace etcdscope {

ChangeSpan waitingIn(ChangeStream &stream, qsizetype taken)
{
    const EntryBatch &pending = stream.pending();
    const ChangeSpan arriving = stream.arriving();
    if (taken >= pending.size())
        return arriving;
    return {{pending.at(taken + (pending.at(taken).isPrevious ? 1 : 0)).modRevision},
            std::max(arriving.last, Position{pending.at(pending.size() - 1).modRevision})};
}

void PositionAges::addReport(Position position, qint64 now)
{
    constexpr size_t maxReports = 4'096; // enough for over an hour of status polls
    // If the position went back, as after a restore, drop the higher reports: no watch would reach them.
    while (newest() > position && !m_reports.empty())
        m_reports.pop_back();
    if (position > newest())
        m_reports.push_back({position, now});
    if (m_reports.size() > maxReports)
        m_reports.pop_front();
}

qint64 PositionAges::ageOf(Position position, qint64 now) const
{
    const auto first = std::ranges::lower_bound(m_reports, position, {}, &Report::position);
    return first == m_reports.end() ? 0 : now - first->time;
}

void WatchLag::addChangeAge(qint64 age, Position reached, qint64 now)
{
    // A watch is behind once its changes have been older than behindAge ms for confirmationTime ms. With a
    // status poll every 2 to 4 s, that detects a lag before it reaches 10 s.
    constexpr qint64 behindAge = 4'000;
    constexpr qint64 confirmationTime = 1'000;
    if (age <= lateAge)
        return;
    if (!isLate()) {
        m_firstLateAt = now;
        m_firstReached = reached;
    }
    m_age = age;
    m_lastLateAt = now;
    m_reached = std::max(m_reached, reached);
    if (age <= behindAge)
        return;
    m_tooOldSince = m_tooOldSince.value_or(now);
    m_isBehind = m_isBehind || now - *m_tooOldSince >= confirmationTime;
}

void WatchLag::clearIfExpired(qint64 now, bool isLinkBusy)
{
    // Wait longer on a busy link: etcd's largest default value takes 6 s to arrive at 2 Mbit/s.
    if (now - m_lastLateAt > (isLinkBusy ? 15'000 : 2'000))
        clear();
}

double WatchLag::revisionsPerSecond() const
{
    const qint64 time = m_lastLateAt - m_firstLateAt;
    return time > 0 ? double(m_reached.value - m_firstReached.value) * 1'000 / double(time) : 0;
}

qint64 WatchLag::timeToReach(Position newest) const
{
    constexpr double maxTime = 1e12;
    // If the watch has not advanced yet, assume that each revision takes as long as the current lag.
    const double perRevision = revisionsPerSecond() > 0 ? 1'000 / revisionsPerSecond() : double(m_age);
    const double revisions = std::max(1.0, double(newest.value) - double(m_reached.value));
    return qint64(std::min(revisions * perRevision, maxTime));
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/clustereventwriter.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 longestExactSpan = 20'000; // ms; events with a vaguer time get no revision

} // namespace

ClusterEventWriter::ClusterEventWriter(Timeline &timeline, const ObserverClock &clock,
                                       const KnownCluster &known)
    : m_timeline(timeline)
    , m_clock(clock)
    , m_known(known)
{
}

TimelineEvent ClusterEventWriter::makeEventSince(TimelineEvent::Kind kind, qint64 earliest,
                                                 quint64 memberId) const
{
    return {
        .kind = kind, .earliest = earliest, .latest = m_clock.now().wall, .member = m_known.nameOf(memberId)};
}

void ClusterEventWriter::expectOwnChange(const Request &request)
{
    constexpr size_t maxRequests = 32;
    if (m_requests.size() == maxRequests)
        m_requests.erase(m_requests.begin());
    m_requests.push_back(request);
}

void ClusterEventWriter::dropLastExpectedChange()
{
    if (!m_requests.empty())
        m_requests.pop_back();
}

void ClusterEventWriter::markIfOwnChange(TimelineEvent &event, quint64 memberId, const QStringList &peerUrls)
{
    const auto isCause = [&](const Request &request) {
        const bool isSameMember =
            request.memberId == memberId && std::ranges::is_permutation(request.peerUrls, peerUrls);
        const bool isSameAlarm = request.alarm.isEmpty() || request.alarm == event.words;
        const bool isRecent = request.sentAt <= event.latest && event.latest - request.sentAt < 60'000;
        return request.kind == event.kind && isSameMember && isSameAlarm && isRecent;
    };
    const auto cause = std::ranges::find_if(m_requests, isCause);
    if (cause == m_requests.end())
        return;
    event.source = TimelineEvent::Source::You;
    event.earliest = std::max(event.earliest, cause->sentAt);
    std::erase_if(m_requests, isCause);
}

quint64 ClusterEventWriter::addEvent(TimelineEvent event)
{
    if (event.earliest > event.latest ||
        event.earliest < 0) // possible if the clock was set back since an earlier session
        event.earliest = 0;
    if (event.isOngoing)
        event.end = m_clock.now().wall;
    if (event.latest - event.earliest <= longestExactSpan && event.kind != TimelineEvent::Kind::Restored)
        event.firstRevision = event.lastRevision = m_known.revision;
    return m_timeline.add(std::move(event));
}

void ClusterEventWriter::extendOngoingEvent(quint64 id)
{
    const TimelineEvent *const found = m_timeline.find(id);
    if (!found || found->end >= m_clock.now().wall)
        return;
    TimelineEvent event = *found;
    event.end = m_clock.now().wall;
    event.lastRevision = event.firstRevision == 0 ? 0 : m_known.revision;
    m_timeline.update(event);
}

void ClusterEventWriter::endOngoingEvent(quint64 &id, qint64 end)
{
    if (const TimelineEvent *const found = m_timeline.find(std::exchange(id, 0))) {
        TimelineEvent event = *found;
        event.isOngoing = false;
        if (end != 0 && end - event.end <= longestExactSpan) {
            event.end = std::max(end, event.latest);
            event.formerWords = QStringLiteral("over");
        }
        m_timeline.update(event);
    }
}

void ClusterEventWriter::requestConfirmingPoll(qint64 since)
{
    m_isInDoubt |= since != 0 && m_clock.now().steady - since < longestDoubt;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/observerclock.h"
#include "core/analysis/timeline/timeline.h"

#include <QStringList>

#include <vector>

namespace etcdscope {

/// Writes the events of a ClusterObserver, which owns it, into the timeline. It gives each event its time,
/// member name and revision, and recognises the changes that this tab has requested. It also notes when an
/// event cannot be decided without another poll.
class ClusterEventWriter final
{
    Q_DISABLE_COPY_MOVE(ClusterEventWriter)

public:
    /// A change of members, leader or alarms that this tab has requested.
    struct Request
    {
        TimelineEvent::Kind kind = TimelineEvent::Kind::LeaderChanged; ///< the event that it causes
        quint64 memberId = 0;
        QStringList peerUrls = {}; ///< for MemberJoined: the new member's peer URLs
        QString alarm = {};
        qint64 sentAt = 0; ///< in milliseconds since 1970
    };

    /// How long a doubt may ask for extra polls, in milliseconds.
    static constexpr qint64 longestDoubt = 6'000;

    ClusterEventWriter(Timeline &timeline, const ObserverClock &clock, const KnownCluster &known);

    /// An event that happened between the wall time `earliest` and now. It is not added yet.
    [[nodiscard]] TimelineEvent makeEventSince(TimelineEvent::Kind kind, qint64 earliest,
                                               quint64 memberId = 0) const;
    /// Returns the event's id.
    quint64 addEvent(TimelineEvent event);
    /// Moves the end of an ongoing event to now. An unknown id is ignored.
    void extendOngoingEvent(quint64 id);
    /// Ends an ongoing event, and sets `id` to 0. `end` is when the event was first seen to be over. `end` is
    /// ignored if it is 0 or follows a gap in the recording, because the event may have ended long before.
    void endOngoingEvent(quint64 &id, qint64 end = 0);

    void expectOwnChange(const Request &request);
    void dropLastExpectedChange();
    /// Gives `event` Source::You if it matches a request of the last minute, and forgets that request.
    void markIfOwnChange(TimelineEvent &event, quint64 memberId, const QStringList &peerUrls = {});

    /// Asks for another poll, unless the doubt began `longestDoubt` ago or earlier. `since` is when it began,
    /// by the steady clock; 0 asks for nothing.
    void requestConfirmingPoll(qint64 since);
    void clearPollRequest() { m_isInDoubt = false; }
    [[nodiscard]] bool needsConfirmingPoll() const { return m_isInDoubt; }

private:
    Timeline &m_timeline;
    const ObserverClock &m_clock;
    const KnownCluster &m_known;
    std::vector<Request> m_requests;
    bool m_isInDoubt = false;
};

} // namespace etcdscope

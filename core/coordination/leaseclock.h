// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leases.h"

#include <vector>

namespace etcdscope {

/// The time of one lease, worked out from the answers of the store. etcd does not report renewals: they show
/// only as an end that has moved. All moments are as steadyNow(), all durations in milliseconds.
class LeaseClock final
{
public:
    enum class Phase {
        Unknown, ///< not asked yet, or so long ago that the lease would have ended
        Counting,
        Extended, ///< a new leader has given it more than its time to live
        Overdue,  ///< its time is over, but the leader has not ended it yet
        Still,    ///< only its granted time is known, see Leases::countsDown()
    };
    /// What has moved the end last.
    enum class Renewer { Nobody, ThisSession, AnotherClient, NewLeader };
    struct Sample
    {
        qint64 time = 0;
        qint64 left = 0;
    };
    static constexpr qint64 historySpan = 5 * 60'000;

    /// Takes the answer to a question that was sent at `sent`. Precondition: the lease exists.
    void observe(const LeaseState &state, qint64 sent, qint64 now);
    /// Takes the answer to a renewal by this session.
    void renew(const LeaseState &state, qint64 now);
    /// Takes the answer of a store whose leases do not count down.
    void standStill(const LeaseState &state);

    [[nodiscard]] Phase phase(qint64 now) const;
    [[nodiscard]] qint64 granted() const { return m_granted; } ///< 0 = not asked yet
    [[nodiscard]] qint64 left(qint64 now) const;               ///< from 0 to granted()
    /// At the last answer, less than a fifth of the time was left, or a regular renewal had stayed out.
    [[nodiscard]] bool isRunningOut() const;
    /// The lease was in its last second a moment ago. If it is gone now, it has expired.
    [[nodiscard]] bool wasAtItsEnd(qint64 now) const;
    [[nodiscard]] Renewer renewer() const { return m_renewer; }
    [[nodiscard]] qint64 renewedAt() const { return m_earliestEnd - m_granted; } ///< or granted
    /// The usual time between renewals; 0 until two in a row were seen.
    [[nodiscard]] qint64 interval() const
    {
        return m_renewals > 1 ? (m_lastRenewal - m_firstRenewal) / (m_renewals - 1) : 0;
    }
    /// The corners of the curve of the time left, oldest first.
    [[nodiscard]] const std::vector<Sample> &history() const { return m_history; }

private:
    void moveEnd(Renewer renewer, qint64 earliest, qint64 latest, qint64 now);

    qint64 m_granted = 0;
    bool m_isStill = false;
    // The store counts whole seconds. Each answer narrows the span in which the end lies.
    qint64 m_earliestEnd = 0;
    qint64 m_latestEnd = 0;
    qint64 m_answeredAt = 0;
    qint64 m_secondsLeft = 0; // of the last answer
    quint64 m_term = 0;
    Renewer m_renewer = Renewer::Nobody;
    int m_renewals = 0; // seen in a row, from m_firstRenewal to m_lastRenewal
    qint64 m_firstRenewal = 0;
    qint64 m_lastRenewal = 0;
    std::vector<Sample> m_history;
};

} // namespace etcdscope

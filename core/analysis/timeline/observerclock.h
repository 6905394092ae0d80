// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

namespace etcdscope {

/// The time of a ClusterObserver, which owns and sets it. It converts between the steady clock and the wall
/// clock, and tells which answers of the members are recent enough to count. It reads no clock itself.
///
/// Times are milliseconds by the steady clock unless noted, and 0 means "not so far".
class ObserverClock final
{
public:
    /// One moment, by both the wall clock and the steady clock, in milliseconds.
    struct Moment
    {
        qint64 wall = 0;   ///< since 1970
        qint64 steady = 0; ///< as steadyNow(), like the times in a ClusterState
    };

    void setNow(Moment now) { m_now = now; }
    /// Answers that have arrived up to now are no longer fresh.
    void ignoreEarlierAnswers() { m_answersSince = m_now.steady; }
    /// The cluster has been restored. Earlier answers describe the old one, and are ignored.
    void markRestored() { m_answersSince = m_restoredAt = m_now.steady; }
    /// The cluster has answered. This begins an observed period, unless one is under way.
    void markReached();
    /// Ends the observed period.
    void markInterrupted();

    [[nodiscard]] Moment now() const { return m_now; }
    /// The last gap in the recording, or the last restore.
    [[nodiscard]] qint64 answersSince() const { return m_answersSince; }
    /// When the current observed period began; 0 if there is none.
    [[nodiscard]] qint64 reachedSince() const { return m_reachedSince; }
    [[nodiscard]] qint64 restoredAt() const { return m_restoredAt; }
    /// Whether the recording has ever been interrupted.
    [[nodiscard]] bool wasInterrupted() const { return m_wasInterrupted; }

    [[nodiscard]] qint64 wallTimeOf(qint64 steady) const { return steady + m_now.wall - m_now.steady; }
    /// When the member's last status was requested, by the wall clock.
    [[nodiscard]] qint64 statusRequestTime(const MemberState &one) const;
    /// Whether the member runs, and has answered after answersSince().
    [[nodiscard]] bool hasFreshAnswer(const MemberState &one) const;
    /// The member's last metrics, or null unless they arrived after answersSince().
    [[nodiscard]] const Metrics *freshMetrics(const MemberState &one) const;

private:
    Moment m_now;
    qint64 m_answersSince = 0;
    qint64 m_reachedSince = 0;
    qint64 m_restoredAt = 0;
    bool m_wasInterrupted = false;
};

} // namespace etcdscope

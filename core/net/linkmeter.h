// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linkspeed.h"

#include <optional>

namespace etcdscope {

/// Measures how long the peer takes to respond. The time is in milliseconds.
class ResponseTimer
{
public:
    struct Time
    {
        int total = 0;
        int waiting = 0; ///< the part in which this thread had nothing else to do
    };

    void start();
    /// Returns the time since start(), once. Empty if the timer does not run.
    [[nodiscard]] std::optional<Time> stop();

private:
    qint64 m_startedAt = 0; // 0 = does not run
    qint64 m_cpuTime = 0;
};

/// Estimates the round trip and the rate of the path to one server, from the traffic that passes anyway. All
/// connections to that server share it. Times are in milliseconds, and `now` is that of steadyNow().
class LinkMeter
{
public:
    /// A link is remote from a round trip of 5 ms on, or of as many as $ETCDSCOPE_REMOTE_RTT says.
    LinkMeter();

    /// Takes the time from a read's request to the start of its response.
    void noteResponse(ResponseTimer::Time time, qint64 now);
    void noteReceived(qint64 bytes, qint64 now);
    void noteSent(qint64 bytes, qint64 now);

    [[nodiscard]] LinkSpeed speed(qint64 now) const;

    /// How many bytes the server may have on their way on one connection: enough to fill the link, and so few
    /// that a small response does not wait long behind them. Empty = the server is near, and needs no limit.
    [[nodiscard]] std::optional<qint64> window() const;

private:
    [[nodiscard]] int roundTrip() const;
    void noteRate(qint64 bytesPerSecond);

    int m_remoteRoundTrip;
    std::optional<int> m_shortest;       // of the responses since m_periodStart
    std::optional<int> m_shortestBefore; // in the period before
    qint64 m_periodStart = 0;
    int m_responses = 0; // in this period
    int m_lastResponse = 0;
    bool m_hasWaited = false; // a response took long although this thread was idle

    qint64 m_rate = 0;
    bool m_isProbing = true; // the window is wider, to see whether the link carries more
    qint64 m_sampleStart = 0;
    qint64 m_sampleBytes = 0;
    qint64 m_lastReceived = 0;

    qint64 m_recentStart = 0;
    qint64 m_recentBytes = 0;
    qint64 m_downloadUntil = 0;
    qint64 m_uploadUntil = 0; // when the bytes that were sent should have arrived
};

} // namespace etcdscope

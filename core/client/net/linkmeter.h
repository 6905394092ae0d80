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
        int waiting = 0; ///< the part of `total` in which this thread was idle
    };

    void start();
    /// Stops the timer and returns the time since start(). Empty if the timer was not running.
    [[nodiscard]] std::optional<Time> stop();

private:
    qint64 m_startedAt = 0; // 0 = does not run
    qint64 m_cpuTime = 0;
};

/// Estimates the round trip time and the transfer rate to one server from ordinary traffic. All connections
/// to that server share one meter. Times are in milliseconds, and `now` comes from steadyNow().
class LinkMeter
{
public:
    /// A link counts as remote if its round trip is at least $ETCDSCOPE_REMOTE_RTT, by default 5 ms.
    LinkMeter();

    /// `time` runs from sending a read request to the start of its response.
    void addResponseTime(ResponseTimer::Time time, qint64 now);
    void addReceivedBytes(qint64 bytes, qint64 now);
    void addSentBytes(qint64 bytes, qint64 now);

    [[nodiscard]] LinkSpeed speed(qint64 now) const;

    /// The HTTP/2 receive window in bytes: large enough to fill the link, but small enough that a short
    /// response does not wait long behind bulk data. Empty = the server is near, and needs no limit.
    [[nodiscard]] std::optional<qint64> receiveWindowBytes() const;

private:
    [[nodiscard]] int roundTrip() const;
    void updateRate(qint64 bytesPerSecond);

    int m_remoteRoundTrip;
    std::optional<int> m_shortest;       // the fastest response since m_periodStart
    std::optional<int> m_shortestBefore; // the fastest response of the previous period
    qint64 m_periodStart = 0;
    int m_responses = 0; // in this period
    int m_lastResponse = 0;
    bool m_hasWaited = false; // a response took long although this thread was idle

    qint64 m_rate = 0;
    bool m_isProbing = true; // receiveWindowBytes() is widened to test whether the link is faster
    qint64 m_sampleStart = 0;
    qint64 m_sampleBytes = 0;
    qint64 m_lastReceived = 0;

    qint64 m_recentStart = 0;
    qint64 m_recentBytes = 0;
    qint64 m_downloadUntil = 0;
    qint64 m_uploadUntil = 0; // when the bytes that were sent should have arrived
};

} // namespace etcdscope

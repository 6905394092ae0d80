// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/linkmeter.h"

#include "core/base/steadytime.h"
#include "core/base/threadclock.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 bulkBytes = 16 * 1024;
constexpr qint64 busySpan = 2'000; // milliseconds

int remoteRoundTrip()
{
    const int given = qEnvironmentVariableIntValue("ETCDSCOPE_REMOTE_RTT");
    return given > 0 ? given : 5;
}

} // namespace

void ResponseTimer::start()
{
    m_startedAt = steadyNow();
    m_cpuTime = threadTime();
}

std::optional<ResponseTimer::Time> ResponseTimer::stop()
{
    if (m_startedAt == 0)
        return std::nullopt;
    const qint64 total = std::min<qint64>(steadyNow() - std::exchange(m_startedAt, 0), 3'600'000);
    const qint64 working = (threadTime() - m_cpuTime) / 1'000'000;
    return Time{.total = int(total), .waiting = int(std::max<qint64>(0, total - working))};
}

LinkMeter::LinkMeter()
    : m_remoteRoundTrip(remoteRoundTrip())
{
}

int LinkMeter::roundTrip() const
{
    return m_shortest ? std::min(*m_shortest, m_shortestBefore.value_or(*m_shortest)) : 0;
}

void LinkMeter::addResponseTime(ResponseTimer::Time time, qint64 now)
{
    // Start a new period now and then, so that the round trip estimate can rise again. Do not start one
    // during a bulk transfer, which delays every response.
    const bool isPeriodOver = now - m_periodStart > 15'000 && m_responses >= 4 && !speed(now).isBusy;
    if (!m_shortest || isPeriodOver) {
        m_shortestBefore = std::exchange(m_shortest, time.total);
        m_periodStart = now;
        m_responses = 0;
    }
    ++m_responses;
    m_shortest = std::min(*m_shortest, time.total);
    m_lastResponse = time.total;
    // Only idle waiting shows that the server is remote: a busy thread reads even a local reply late.
    m_hasWaited |= time.waiting >= std::max(m_remoteRoundTrip, time.total / 4);
}

void LinkMeter::addReceivedBytes(qint64 bytes, qint64 now)
{
    if (now - m_recentStart > busySpan) {
        m_recentStart = now;
        m_recentBytes = 0;
    }
    m_recentBytes += bytes;
    if (m_recentBytes >= bulkBytes)
        m_downloadUntil = now + busySpan;

    const bool wasIdle = now - std::exchange(m_lastReceived, now) > roundTrip() * 3 / 2 + 100;
    if (!wasIdle) {
        m_sampleBytes += bytes;
        // Keep collecting until the sample is long and large enough. A short one could be a mere burst.
        const qint64 time = now - m_sampleStart;
        if (time < std::max(roundTrip(), 100) || m_sampleBytes < 2 * bulkBytes)
            return;
        updateRate(m_sampleBytes * 1000 / time);
    }
    m_sampleStart = now;
    m_sampleBytes = 0;
}

/// Raises the estimated rate at once, but lowers it only while responses are queueing. Otherwise a low rate
/// just means that the server had little to send.
void LinkMeter::updateRate(qint64 bytesPerSecond)
{
    const bool isQueueing = m_lastResponse > 2 * roundTrip() + 50;
    const qint64 least = m_rate > 0 ? m_rate : LinkSpeed().expectedRate() / 2;
    if (bytesPerSecond > least) {
        m_isProbing = bytesPerSecond > m_rate * 23 / 20;
        m_rate = bytesPerSecond;
    } else if (isQueueing && bytesPerSecond < least * 4 / 5) {
        m_isProbing =
            true; // widen receiveWindowBytes(); a small window would keep lowering the measured rate
        m_rate = bytesPerSecond;
    } else {
        m_isProbing = false;
    }
}

void LinkMeter::addSentBytes(qint64 bytes, qint64 now)
{
    // The upload rate cannot be measured here, so assume that it equals the download rate.
    if (const LinkSpeed link = speed(now); link.isSlow() && bytes >= bulkBytes)
        m_uploadUntil = std::max(m_uploadUntil, now) + bytes * 1000 / link.expectedRate();
}

LinkSpeed LinkMeter::speed(qint64 now) const
{
    return {.roundTrip = roundTrip(),
            .bytesPerSecond = m_rate,
            .isRemote = m_hasWaited && roundTrip() >= m_remoteRoundTrip,
            .isBusy = now < m_downloadUntil || now < m_uploadUntil + roundTrip()};
}

std::optional<qint64> LinkMeter::receiveWindowBytes() const
{
    constexpr qint64 firstWindow = 128 * 1024;
    constexpr qint64 smallestWindow = 32 * 1024;
    constexpr qint64 jitter = 60; // milliseconds added to the round trip, also for this thread's delays
    if (m_shortest && roundTrip() < m_remoteRoundTrip)
        return std::nullopt;
    if (m_rate == 0)
        return firstWindow;
    const qint64 time = roundTrip() * (m_isProbing ? 10 : 5) / 4 + jitter;
    return std::max(smallestWindow, m_rate * time / 1000);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/uploadwindow.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 minWindowBytes = 16'000;
constexpr qint64 maxWindowBytes = 16'000'000;
// Lower limit of m_queueTime in ms, because a server's response time varies by this much on its own.
constexpr int minQueueTime = 100;

} // namespace

UploadWindow::UploadWindow(const LinkSpeed &link)
    : m_queueTime(std::max(link.roundTrip, minQueueTime))
{
    const qint64 rate = std::min(link.expectedRate(), LinkSpeed().expectedRate());
    m_bytes = std::max(rate * (link.roundTrip + m_queueTime) / 1'000, minWindowBytes);
}

void UploadWindow::recordResponseTime(qint64 bytesInFlight, qint64 milliseconds)
{
    milliseconds = std::max<qint64>(milliseconds, 1);
    // Compare with the quickest transaction, not the round trip, or a slow disk would look like congestion.
    m_quickest = m_quickest == 0 ? milliseconds : std::min(m_quickest, milliseconds);
    const qint64 wanted = m_quickest + m_queueTime;
    const qint64 fitting = std::min(bytesInFlight * wanted / milliseconds, 2 * bytesInFlight);
    // A quick answer can only grow the window, and a slow one can only shrink it.
    m_bytes = std::clamp(milliseconds <= wanted ? std::max(m_bytes, fitting) : std::min(m_bytes, fitting),
                         minWindowBytes, maxWindowBytes);
}

} // namespace etcdscope

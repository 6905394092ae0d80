// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linkspeed.h"

namespace etcdscope {

/// Limits the bytes of unanswered transactions on a remote link. The limit is high enough to fill the link,
/// and low enough that another request waits only about one more round trip.
///
/// The download rate says little about uploads, which may be slower or compressed. So the window starts at 2
/// Mbit/s or less, and then adapts to the response times of the transactions.
class UploadWindow final
{
public:
    explicit UploadWindow(const LinkSpeed &link);

    [[nodiscard]] qint64 maxBytesInFlight() const { return m_bytes; }
    /// The size of one transaction. Several fit into the window, so the link is busy while responses travel.
    [[nodiscard]] qint64 transactionBytes() const { return m_bytes / 6; }

    /// A transaction was answered after `milliseconds`. `bytesInFlight` is how many bytes were unanswered
    /// when it was sent, its own included.
    void recordResponseTime(qint64 bytesInFlight, qint64 milliseconds);

private:
    qint64 m_queueTime; // ms that a response may be slower than the quickest before the window shrinks
    qint64 m_quickest = 0;
    qint64 m_bytes;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linkspeed.h"

namespace etcdscope {

/// Tells how many bytes of transactions may be unanswered on a remote link. That is enough to fill the link,
/// and so few that another call waits for about one more round trip.
///
/// The rate of downloads says little about uploads, which may be slower or compressed. So the window starts
/// at 2 Mbit/s or less, and then follows the time that the transactions take.
class UploadWindow final
{
public:
    explicit UploadWindow(const LinkSpeed &link);

    [[nodiscard]] qint64 bytes() const { return m_bytes; }
    /// The size of one transaction. With several in the window, the link has work while answers travel.
    [[nodiscard]] qint64 transactionBytes() const { return m_bytes / 6; }

    /// Notes that a transaction was answered after `milliseconds`. `bytesInFlight` were unanswered when it
    /// was sent, its own included.
    void noteAnswer(qint64 bytesInFlight, qint64 milliseconds);

private:
    qint64 m_queueTime; // milliseconds that a transaction may take longer than the quickest
    qint64 m_quickest = 0;
    qint64 m_bytes;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/error.h"
#include "core/base/linkspeed.h"

#include <optional>

namespace etcdscope {

/// Decides whether a long read goes on by itself after an error. A VPN or a tunnel breaks now and then, and
/// comes back within seconds. So a read that has received keys over a remote link tries again a few times.
class ReadRetry final
{
public:
    void recordReceivedKeys(const LinkSpeed &link)
    {
        m_isRemote = m_isRemote || link.isRemote;
        m_backoff.reset();
    }

    /// Returns the milliseconds until the next attempt; empty = the error ends the read.
    [[nodiscard]] std::optional<int> pauseAfter(const Error &error)
    {
        const bool isOfWay = error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout ||
                             error.kind == ErrorKind::Unavailable;
        if (!m_isRemote || !isOfWay || !error.mayPass() || m_backoff.pauses() >= maxAttempts)
            return std::nullopt;
        return m_backoff.next();
    }

private:
    static constexpr int maxAttempts = 6; // consecutive retries during which no key arrived

    Backoff m_backoff{500, 8'000};
    bool m_isRemote = false;
};

} // namespace etcdscope

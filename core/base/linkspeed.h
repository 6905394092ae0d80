// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

namespace etcdscope {

/// Measurements of the network path to a server. The defaults apply to a file, and before the first answer.
struct LinkSpeed
{
    int roundTrip = 0; ///< milliseconds; the shortest recent one, which excludes queueing and server time
    /// The download rate on the wire, before decompression. 0 = too little has arrived to measure it.
    qint64 bytesPerSecond = 0;
    bool isRemote = false; ///< the round trip is longer than on loopback or a LAN
    bool isBusy = false;   ///< a large transfer is using the link now

    /// Whether the link, and not the server or this program, limits a large transfer.
    [[nodiscard]] bool isSlow() const
    {
        // A remote link below this many bytes per second (about 100 Mbit/s) is slow.
        constexpr qint64 fast = 12'000'000;
        return isRemote && bytesPerSecond < fast;
    }

    /// The rate to plan with on a slow link. Until it is measured, that is 2 Mbit/s.
    [[nodiscard]] qint64 expectedRate() const { return bytesPerSecond > 0 ? bytesPerSecond : 250'000; }

    /// Estimates the time that `bytes` take without compression. 0 if the link is not slow.
    [[nodiscard]] qint64 millisecondsFor(qint64 bytes) const
    {
        return isSlow() ? roundTrip + bytes * 1000 / expectedRate() : 0;
    }
};

} // namespace etcdscope

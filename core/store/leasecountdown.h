// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leases.h"

#include <algorithm>

namespace etcdscope {

/// Counts a lease's TTL down locally from one response. All values are milliseconds; times are steadyNow().
struct LeaseCountdown
{
    static constexpr qint64 minInterval = 2'000; ///< between two requests for one lease
    static constexpr qint64 maxInterval = 60'000;

    qint64 granted = 0; ///< the full time to live; 0 = no answer yet, or the lease does not exist
    qint64 ends = 0;
    /// When to ask again, as a client may renew the lease: after a quarter of `granted`, or at expiry if that
    /// is sooner, but within minInterval and maxInterval.
    qint64 due = 0;

    /// Caps the time left at the granted TTL. etcd can report more, because a new leader extends leases.
    [[nodiscard]] static LeaseCountdown start(const LeaseState &state, qint64 now)
    {
        const qint64 full = state.granted * 1'000;
        const qint64 left = std::max<qint64>(std::min(state.left * 1'000, full), 0);
        return {.granted = full,
                .ends = now + left,
                .due = now + std::clamp(std::min(full / 4, left), minInterval, maxInterval)};
    }

    [[nodiscard]] bool isLeaseKnownToExist() const { return granted > 0; }
    /// Never negative. Rounded up, because the server has already rounded the TTL down.
    [[nodiscard]] qint64 secondsLeft(qint64 now) const
    {
        return (std::max<qint64>(ends - now, 0) + 999) / 1'000;
    }
};

} // namespace etcdscope

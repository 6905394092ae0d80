// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leases.h"

#include <algorithm>

namespace etcdscope {

/// Counts a lease down from one answer of the store. Moments are as steadyNow(), durations in milliseconds.
struct LeaseCountdown
{
    static constexpr qint64 minInterval = 2'000; ///< between two requests for one lease
    static constexpr qint64 maxInterval = 60'000;

    qint64 granted = 0; ///< the full time to live; 0 = no answer yet, or the lease does not exist
    qint64 ends = 0;
    /// When to ask again. A client can renew a lease silently, so an answer serves for a quarter of
    /// `granted`.
    qint64 due = 0;

    /// An overdue lease ends `now`. The extra time that a new leader gives is not counted.
    [[nodiscard]] static LeaseCountdown start(const LeaseState &state, qint64 now)
    {
        const qint64 full = state.granted * 1'000;
        const qint64 left = std::max<qint64>(std::min(state.left * 1'000, full), 0);
        return {.granted = full,
                .ends = now + left,
                .due = now + std::clamp(std::min(full / 4, left), minInterval, maxInterval)};
    }

    [[nodiscard]] bool exists() const { return granted > 0; }
    /// Never negative. Rounded up, because the store has already rounded down.
    [[nodiscard]] qint64 secondsLeft(qint64 now) const
    {
        return (std::max<qint64>(ends - now, 0) + 999) / 1'000;
    }
};

} // namespace etcdscope

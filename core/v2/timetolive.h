// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace etcdscope::v2 {

/// Returns the seconds left for the "ttl" of an answer. It is below 0 while an expired key is not removed
/// yet. etcd counts in Go's durations and so never sends more than 292 years; more would overflow as
/// milliseconds.
[[nodiscard]] constexpr qint64 secondsLeftOf(qint64 ttl)
{
    return std::clamp<qint64>(ttl, 0, 9'223'372'037);
}

} // namespace etcdscope::v2

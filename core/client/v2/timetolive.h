// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace etcdscope::v2 {

/// Clamps the "ttl" of a v2 response. It is negative while an expired key is not yet removed. The upper bound
/// is Go's longest duration, 292 years, which keeps the value from overflowing as milliseconds.
[[nodiscard]] constexpr qint64 secondsLeftOf(qint64 ttl)
{
    return std::clamp<qint64>(ttl, 0, 9'223'372'037);
}

} // namespace etcdscope::v2

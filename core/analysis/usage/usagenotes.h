// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"

#include <vector>

namespace etcdscope {

class WriteRates;
struct UsageReport;

/// The input of usageNotes(). The pointers are borrowed; null = not known.
struct UsageEvidence
{
    const UsageReport *report = nullptr;
    const WriteRates *rates = nullptr;
    qint64 oldest = 0; ///< the oldest revision that can be read; 0 = not known
    qint64 newest = 0;
    qint64 uncompactedFor = 0; ///< for how many milliseconds `oldest` has not changed
    qint64 now = 0;            ///< a steadyNow() time
};

/// Returns up to three findings of severity Note: no compaction for a long time, one dominant writer, and a
/// value near the request limit.
[[nodiscard]] std::vector<ClusterFinding> usageNotes(const UsageEvidence &evidence);

} // namespace etcdscope

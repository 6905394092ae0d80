// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/findings.h"

#include <vector>

namespace etcdscope {

class WriteRates;
struct UsageReport;

/// What is known when the notes are made. The pointers are borrowed; null = not known.
struct UsageEvidence
{
    const UsageReport *report = nullptr;
    const WriteRates *rates = nullptr;
    qint64 oldest = 0; ///< the oldest revision that can be read; 0 = not known
    qint64 newest = 0;
    qint64 uncompactedFor = 0; ///< milliseconds in which `oldest` was seen to stay
    qint64 now = 0;            ///< as steadyNow()
};

/// Nobody has compacted for long; one key or folder makes most writes; values are near the request limit. All
/// have the severity Note.
[[nodiscard]] std::vector<ClusterFinding> usageNotes(const UsageEvidence &evidence);

} // namespace etcdscope

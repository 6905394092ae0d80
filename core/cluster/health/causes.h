// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"

#include <vector>

namespace etcdscope {

/// A finding, with the findings that follow from it or repeat it for other members.
struct Cause
{
    ClusterFinding finding = {}; ///< its severity is raised to the worst among `effects`
    std::vector<ClusterFinding> effects = {};
};

/// Groups the result of findingsOf(), worst first. A finding with Severity::Note is never grouped.
[[nodiscard]] std::vector<Cause> groupByCause(const std::vector<ClusterFinding> &findings);

/// Whether the finding says that this program's own certificate has expired.
[[nodiscard]] bool isOfExpiredClient(const ClusterFinding &finding);

} // namespace etcdscope

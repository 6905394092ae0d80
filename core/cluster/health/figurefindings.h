// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"

#include <vector>

namespace etcdscope {

/// Adds the findings that follow from the figures and metrics of one running member.
/// docs/design/cluster-alerts.md explains their limits.
void addFigureFindings(std::vector<ClusterFinding> &findings, const MemberState &member);

/// Whether enough writes were rejected in the last minute that more readings may lead to a finding.
[[nodiscard]] bool hasSeveralRejectedWrites(const MemberState &member);

/// Adds one note on the fullest member, unless `findings` already has a warning about space.
void addHighQuotaUse(std::vector<ClusterFinding> &findings, const ClusterState &state);

} // namespace etcdscope

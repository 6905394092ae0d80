// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <optional>

namespace etcdscope {

class UsageCollector;
struct SnapshotContents;
struct SnapshotProgress;
struct UsageReport;

/// Adds every key of a database file to `collector`, and fills in `report`. Blocks. Progress is in versions.
[[nodiscard]] std::optional<SnapshotFault> measureFile(const SnapshotContents &contents,
                                                       UsageCollector &collector, UsageReport &report,
                                                       SnapshotProgress &progress);

} // namespace etcdscope

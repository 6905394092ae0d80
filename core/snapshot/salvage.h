// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <optional>

namespace etcdscope {

struct SnapshotContents;
struct SnapshotProgress;

/// Reads `contents.file` as far as it can be read, with both kinds of keys, and says in `contents.facts.loss`
/// what is missing and what is certain. A loss that is there already, from unpacking, is added to. An intact
/// database gives what readIntactDatabase() gives. Damage is a fault only where no page of bbolt is left.
///
/// docs/design/datadir.md says what damage cannot be noticed.
[[nodiscard]] std::optional<SnapshotFault> salvageDatabase(SnapshotContents &contents,
                                                           SnapshotProgress &progress);

} // namespace etcdscope

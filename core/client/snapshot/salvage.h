// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <optional>

namespace etcdscope {

struct SnapshotContents;
struct SnapshotProgress;

/// Reads as much of `contents.file` as possible, including uncertain keys. Records in `contents.facts.loss`
/// what is missing and what is certain, in addition to any loss from unpacking. For an intact database, the
/// result equals that of readIntactDatabase(). Damage is a fault only if no bbolt page is left.
///
/// docs/design/datadir.md lists the damage that cannot be detected.
[[nodiscard]] std::optional<SnapshotFault> salvageDatabase(SnapshotContents &contents,
                                                           SnapshotProgress &progress);

} // namespace etcdscope

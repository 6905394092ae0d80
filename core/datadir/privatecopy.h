// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QString>

#include <optional>

namespace etcdscope {

class RawFile;
struct SnapshotProgress;

// Copies of the files that a running member writes to. Each goes into a ScratchFile, which `copy` reads from
// then on. They block.

/// Tries again while the database changes under the copy, and gives Changed after a few seconds.
[[nodiscard]] std::optional<SnapshotFault> copyRunningDatabase(const QString &path, RawFile &copy,
                                                               SnapshotProgress &progress);

/// The part of a segment that is written by now. Its last record may be incomplete.
[[nodiscard]] std::optional<SnapshotFault> copyRunningSegment(const RawFile &segment, RawFile &copy,
                                                              SnapshotProgress &progress);

} // namespace etcdscope

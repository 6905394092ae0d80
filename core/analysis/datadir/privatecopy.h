// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <QString>

#include <optional>

namespace etcdscope {

class RawFile;
struct SnapshotProgress;

// These functions copy a file that a running member writes to into a ScratchFile. Afterwards, `copy` reads
// from that ScratchFile. They block.

/// Starts again whenever the database changes during the copy. Fails with Changed after a few seconds.
[[nodiscard]] std::optional<SnapshotFault> copyRunningDatabase(const QString &path, RawFile &copy,
                                                               SnapshotProgress &progress);

/// Copies the part of a WAL segment that is written so far. The last record may be incomplete.
[[nodiscard]] std::optional<SnapshotFault> copyRunningSegment(const RawFile &segment, RawFile &copy,
                                                              SnapshotProgress &progress);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QString>

#include <optional>

namespace etcdscope {

class RawFile;
struct SnapshotFacts;
struct SnapshotProgress;

/// Whether SnapshotOpening is the one to open this packed file: gzip or zstd of a database, or a zip or tar
/// (also in gzip or zstd) with one in it. Also true for a zip or tar of which a quick look cannot tell,
/// because it is large, encrypted or damaged. False for a plain snapshot. Goes by content, reads some
/// megabytes at most, and blocks.
[[nodiscard]] bool holdsPackedSnapshot(const QString &path);

/// If `file` is packed, unpacks the one database in it into a ScratchFile, which `file` reads from then on,
/// and notes the packing in `facts`. Leaves any other file as it is. Blocks. If `facts.choice` salvages, a
/// packing that ends early or is damaged after the database has begun is no fault, but `facts.loss`.
[[nodiscard]] std::optional<SnapshotFault> unpackSnapshot(RawFile &file, SnapshotFacts &facts,
                                                          SnapshotProgress &progress);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QByteArrayView>
#include <QString>

#include <functional>
#include <optional>

namespace etcdscope {

class RawFile;
class ScratchFile;
struct SnapshotFacts;
struct SnapshotProgress;

/// Whether these first bytes of a file have bbolt's magic number in one of its two meta pages.
[[nodiscard]] bool beginsLikeDatabase(QByteArrayView head);

/// Says where a file of an archive is to be unpacked, by its name. Null = not there.
using ArchiveClaim = std::function<ScratchFile *(const QString &name)>;

/// Whether SnapshotOpening is the one to open this packed file: gzip or zstd of a database, or a zip or tar
/// (also in gzip or zstd) with one or a segment of a write-ahead log in it. Also true for a zip or tar of
/// which a quick look cannot tell, because it is large, encrypted or damaged. False for a plain snapshot.
/// Goes by content, reads some megabytes at most, and blocks.
[[nodiscard]] bool holdsPackedSnapshot(const QString &path);

/// If `file` is packed, unpacks the one database in it into a ScratchFile, which `file` reads from then on,
/// and notes the packing in `facts`. Leaves any other file as it is. Blocks. If `facts.choice` salvages, a
/// packing that ends early or is damaged after the database has begun is no fault, but `facts.loss`.
///
/// Once `claim` has taken a file, no database is looked for, and `file` stays the archive.
[[nodiscard]] std::optional<SnapshotFault> unpackSnapshot(RawFile &file, SnapshotFacts &facts,
                                                          SnapshotProgress &progress,
                                                          const ArchiveClaim &claim = {});

} // namespace etcdscope

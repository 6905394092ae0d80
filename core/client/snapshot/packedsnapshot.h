// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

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

/// Given the name of a file in an archive, returns the ScratchFile to unpack it into, or null to decline it.
using ArchiveClaim = std::function<ScratchFile *(const QString &name)>;

/// Whether this is a packed file for SnapshotOpening: a gzip or zstd of a database, or a zip or tar (also
/// compressed) that contains a database or a WAL segment. Also true for a zip or tar that is too large,
/// encrypted or damaged for a quick check. False for a plain snapshot. Ignores the file's extension, reads
/// about 16 MiB at most, and blocks.
[[nodiscard]] bool holdsPackedSnapshot(const QString &path);

/// If `file` is packed, unpacks its only database into a ScratchFile, makes `file` read from that, and
/// records the format in `facts`. Leaves a plain file unchanged. Blocks. If `facts.choice.salvages` is set,
/// truncation or damage after the start of the database sets `facts.loss` instead of failing.
///
/// Once `claim` has accepted a file, the search for a database ends, and `file` stays the archive.
[[nodiscard]] std::optional<SnapshotFault> unpackSnapshot(RawFile &file, SnapshotFacts &facts,
                                                          SnapshotProgress &progress,
                                                          const ArchiveClaim &claim = {});

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/datadir/storedfiles.h"
#include "core/snapshot/scratchfile.h"
#include "core/snapshot/snapshotcontents.h"

#include <QString>

namespace etcdscope {

/// For `-`, which is standard input, and for a pipe: the function that copies it to its end into a
/// ScratchFile, because a database is read at any offset. Null for any other path.
///
/// The function's faults are NotAFile with a detail for a terminal, Unreadable, NoSpace, NotUnpacked and
/// Cancelled.
[[nodiscard]] FileOpening spoolingOf(const QString &path);

/// Reads a path for which spoolingOf() is not null into memory, up to its end or `maxBytes`. Blocks. The
/// detail of an error is the reason, without the path.
[[nodiscard]] Result<QByteArray> readPipe(const QString &path, qsizetype maxBytes,
                                          const SnapshotProgress &progress);

/// A copy of a pipe for readers that open a path, and open it several times. The copy has no name in any
/// folder, so it needs the /proc of Linux.
struct PipeCopy
{
    [[nodiscard]] static bool canCopy(const QString &path);
    /// Blocks, with the faults of spoolingOf().
    [[nodiscard]] std::optional<SnapshotFault> fill(const QString &pipe);
    [[nodiscard]] QString path() const;

    ScratchFile file;
    SnapshotProgress progress;
};

/// How a message names the path: `-` is "stdin".
[[nodiscard]] QString nameOfInput(const QString &path);

} // namespace etcdscope

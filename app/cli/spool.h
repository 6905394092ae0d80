// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/storedfiles.h"
#include "core/base/async/stoptoken.h"
#include "core/base/result.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QString>

namespace etcdscope {

/// If `path` is `-` (standard input) or a pipe, returns a function that copies all its data into a
/// ScratchFile, because reading a database needs random access. Returns null for any other path.
///
/// That function can fail with NotAFile (for a terminal), Unreadable, NoSpace, NotUnpacked or Cancelled.
[[nodiscard]] FileOpening spoolingOf(const QString &path);

/// Reads a path for which spoolingOf() is not null into memory, up to its end or `maxBytes`. Blocks. The
/// detail of an error is the reason, without the path.
[[nodiscard]] Result<QByteArray> readPipe(const QString &path, qsizetype maxBytes,
                                          const SnapshotProgress &progress);

/// A temporary copy of a pipe, for readers that need a path and open it several times. The file has no name
/// in any folder, so path() is in /proc/self/fd, which only Linux has.
struct PipeCopy
{
    [[nodiscard]] static bool canCopy(const QString &path);
    /// Copies the pipe. Blocks. spoolingOf() lists the possible faults.
    [[nodiscard]] std::optional<SnapshotFault> copyPipeToFile(const QString &pipe, const StopToken &stop);
    [[nodiscard]] QString path() const;

    ScratchFile file;
};

[[nodiscard]] QString nameOfInput(const QString &path);

} // namespace etcdscope

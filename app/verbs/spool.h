// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/storedfiles.h"

#include <QString>

namespace etcdscope {

/// For `-`, which is standard input, and for a pipe: the function that copies it to its end into a
/// ScratchFile, because a database is read at any offset. Null for any other path.
///
/// The function's faults are NotAFile with a detail for a terminal, Unreadable, NoSpace, NotUnpacked and
/// Cancelled.
[[nodiscard]] FileOpening spoolingOf(const QString &path);

/// How a message names the path: `-` is "stdin".
[[nodiscard]] QString nameOfInput(const QString &path);

} // namespace etcdscope

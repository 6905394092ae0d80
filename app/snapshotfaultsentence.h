// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QString>

namespace etcdscope {

/// Tells the user why the file with this name does not open as a snapshot.
[[nodiscard]] QString faultSentence(const SnapshotFault &fault, const QString &name);
/// The same for the `path` that a verb was given. It may read the file, to say what that is instead.
[[nodiscard]] QString verbFaultSentence(const SnapshotFault &fault, const QString &path);

} // namespace etcdscope

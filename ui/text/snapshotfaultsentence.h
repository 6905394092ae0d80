// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QString>

namespace etcdscope {

/// Tells the user why the file with this name does not open as a snapshot.
[[nodiscard]] QString faultSentence(const SnapshotFault &fault, const QString &name);

} // namespace etcdscope

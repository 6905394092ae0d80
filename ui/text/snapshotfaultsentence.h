// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <QString>

namespace etcdscope {

[[nodiscard]] QString faultSentence(const SnapshotFault &fault, const QString &name);

} // namespace etcdscope

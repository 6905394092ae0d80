// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace etcdscope {

/// The steps that let etcd 3.6 start on a member of 3.5 whose WAL has v2 entries, in order. They also revive
/// a member that already panics.
[[nodiscard]] QStringList v2UpgradeSteps();

} // namespace etcdscope

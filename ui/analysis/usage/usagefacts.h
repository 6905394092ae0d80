// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/cutlabel.h"

#include <QList>

namespace etcdscope {

class SessionUsage;

/// The facts for the Details row: the write rate of the largest consumer (or of all keys), the last
/// compaction, and more. It may start reading the largest consumer's value, to name its Kubernetes manager.
[[nodiscard]] QList<Fact> usageFacts(SessionUsage &usage);

} // namespace etcdscope

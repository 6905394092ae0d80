// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/cutlabel.h"

#include <QList>

namespace etcdscope {

class SessionUsage;

/// What is known of the writes to the culprit, or else to all keys, and of the last compaction. May start to
/// read the culprit's value, for its manager.
[[nodiscard]] QList<Fact> usageFacts(SessionUsage &usage);

} // namespace etcdscope

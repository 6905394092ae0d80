// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope report` prints the health of a cluster and what its logs say. docs/command-line/report.md
/// describes it.
[[nodiscard]] Verb reportVerb();

} // namespace etcdscope

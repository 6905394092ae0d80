// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope report` prints a cluster's health and findings from its logs. See docs/command-line/report.md.
[[nodiscard]] Verb reportVerb();

} // namespace etcdscope

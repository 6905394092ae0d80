// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope usage` prints what fills the database file. docs/command-line/usage.md describes it.
[[nodiscard]] Verb usageVerb();

} // namespace etcdscope

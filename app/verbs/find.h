// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope find QUERY` prints the keys that match a query. See docs/command-line/find.md.
[[nodiscard]] Verb findVerb();

} // namespace etcdscope

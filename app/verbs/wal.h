// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope wal` prints the requests in a member's WAL. See docs/command-line/wal.md.
[[nodiscard]] Verb walVerb();

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope wal FOLDER [QUERY]` prints the requests in a member's write-ahead log.
/// docs/command-line/wal.md describes it.
[[nodiscard]] Verb walVerb();

} // namespace etcdscope

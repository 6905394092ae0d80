// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope manifests` prints a namespace for `kubectl apply`. See docs/command-line/manifests.md.
[[nodiscard]] Verb manifestsVerb();

} // namespace etcdscope

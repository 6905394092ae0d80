// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/verbs.h"

namespace etcdscope {

/// `etcdscope manifests --namespace NAME` prints a namespace of Kubernetes for `kubectl apply`.
/// docs/command-line/manifests.md describes it.
[[nodiscard]] Verb manifestsVerb();

} // namespace etcdscope

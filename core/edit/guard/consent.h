// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/problem.h"

#include <optional>

namespace etcdscope {

/// What the user has seen of some writes before starting them. The review asks about everything else, so the
/// default is always safe.
struct Consent
{
    /// The result of judgeWrite() and AppCheck for these very writes. They are not judged a second time.
    std::optional<ProblemReport> problems = {};
    /// The user has confirmed them where the cluster and its environment are shown. Production needs this.
    bool isConfirmed = false;
    /// The user was warned that they bypass a Kubernetes API server. Greater risks are still asked about.
    bool bypassesApiServer = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/problem.h"

#include <optional>

namespace etcdscope {

/// The warnings that the user has already seen for some writes. WriteReview asks about everything else, so a
/// default Consent is always safe.
struct Consent
{
    /// The problems shown, from addWriteToReport() and AppCheck. If set, the review skips validation.
    std::optional<ProblemReport> problems = {};
    /// The user confirmed the writes while their cluster and environment were shown. Production needs this.
    bool isConfirmed = false;
    /// The user was warned that the writes bypass the Kubernetes API server. Greater risks still prompt.
    bool bypassesApiServer = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"
#include "core/values/validation/problem.h"

#include <vector>

namespace etcdscope {

class KeySpace;

/// Returns the puts of all branches that set a value, as writes. Their Write::expected is not set.
[[nodiscard]] std::vector<Write> putsOf(const Transaction &transaction);
/// Whether the transaction writes a value, or deletes keys that an app may have.
[[nodiscard]] bool needsValidation(const KeySpace &keys, const Transaction &transaction);

/// Validates the transaction's puts against the current values. A key that cannot be read counts as new. The
/// rules of apps are checked for each branch, with its puts and deletions together. The call never fails.
[[nodiscard]] Call<ProblemReport> validateTransaction(KeySpace &keys, const Transaction &transaction);

} // namespace etcdscope

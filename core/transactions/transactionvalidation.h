// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/write.h"
#include "core/validation/problem.h"

#include <vector>

namespace etcdscope {

class KeySpace;

/// Returns the values that a transaction may write, in all branches. The writes expect nothing.
[[nodiscard]] std::vector<Write> putsOf(const Transaction &transaction);
/// Whether the transaction writes a value, or deletes keys that an app may have.
[[nodiscard]] bool needsValidation(const KeySpace &keys, const Transaction &transaction);

/// Validates the putsOf() a transaction against the present values. A key that cannot be read counts as new.
/// Apps judge the puts and deletions of each branch together. The call never fails.
[[nodiscard]] Call<ProblemReport> validateTransaction(KeySpace &keys, const Transaction &transaction);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/problem.h"

namespace etcdscope {

struct Document;

/// Returns a Syntax problem at the first line that begins or ends a merge conflict of git. Such a line is
/// wrong in any text, even where the syntax allows it, as in properties or in a string of several lines.
[[nodiscard]] std::optional<Problem> findConflictMarker(const Document &document);
[[nodiscard]] bool isConflictMarker(const Problem &problem);

} // namespace etcdscope

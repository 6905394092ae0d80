// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/document.h"

// The checks that look at single characters: whitespace, invisible characters and smart quotes.

namespace etcdscope {

[[nodiscard]] Problems checkPlainText(const Document &document);
[[nodiscard]] Problems checkString(const Document &document, const Datum &string);
/// If smart quotes or an invisible character cause the syntax error of `document`, returns that problem.
[[nodiscard]] std::optional<Problem> characterBehindError(const Document &document);

} // namespace etcdscope

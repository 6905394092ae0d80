// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/document.h"

// The checks that look at single characters: whitespace, invisible characters and smart quotes.

namespace etcdscope {

/// Checks a value that is plain text.
[[nodiscard]] Problems checkPlainText(const Document &document);
/// Checks a name or a string of `document.tree`.
[[nodiscard]] Problems checkString(const Document &document, const Datum &string);
/// Returns the syntax error of `document` as smart quotes or an invisible character, if they are its cause.
[[nodiscard]] std::optional<Problem> characterBehindError(const Document &document);

} // namespace etcdscope

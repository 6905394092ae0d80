// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/document.h"
#include "core/values/validation/shape.h"

namespace etcdscope {

/// The field names and types of the previous value, and of other keys in the folder. Null = unknown.
struct KnownShapes
{
    const Shape *previous = nullptr;
    const Shape *siblings = nullptr; ///< only used for fields that `previous` lacks
};

/// Checks every name and value in the tree of a valid document. Stops after 100 problems.
[[nodiscard]] Problems checkFields(const Document &document, const KnownShapes &known);

/// Returns the problem of `part` if its type is not the `expected` one. An unknown type is never wrong.
[[nodiscard]] std::optional<Problem> checkType(const Document &document, const Datum &part,
                                               Problem::Type expected);

/// Returns `name`, shortened for Problem::field. Returns an empty text if it looks like a token or password.
[[nodiscard]] QString shownFieldName(std::string_view name);

} // namespace etcdscope

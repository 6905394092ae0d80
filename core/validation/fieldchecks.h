// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/document.h"
#include "core/validation/shape.h"

namespace etcdscope {

/// What the fields of a value are compared with. Null = nothing.
struct KnownShapes
{
    const Shape *previous = nullptr;
    const Shape *siblings = nullptr; ///< counts where `previous` has no such field
};

/// Checks every name and value in the tree of a valid document. Stops after 100 problems.
[[nodiscard]] Problems checkFields(const Document &document, const KnownShapes &known);

/// Returns the problem of `part` if its type is not the `expected` one. An unknown type is never wrong.
[[nodiscard]] std::optional<Problem> checkType(const Document &document, const Datum &part,
                                               Problem::Type expected);

/// Returns a name for Problem::field. Empty if it may be a token or a password.
[[nodiscard]] QString shownFieldName(std::string_view name);

} // namespace etcdscope

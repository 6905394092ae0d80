// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/validation/problem.h"

#include <map>
#include <string>

namespace etcdscope {

struct Document;

/// The field names and types seen in one or more values, like a schema. A list's elements share one shape.
struct Shape
{
    std::map<std::string, Shape> members = {};
    std::vector<Shape> element = {}; ///< the shape of a list's elements; holds at most one
    unsigned types = 0;              ///< a bit for each Problem::Type that was seen here

    void add(const Document &document, const Datum &part);
    [[nodiscard]] Problem::Type type() const;
    [[nodiscard]] const Shape *member(const std::string &name) const;
    /// Returns a member that `map` lacks and that `name` may be a typo of; null if there is none.
    [[nodiscard]] const std::string *findNearMiss(const std::string &name, const Datum &map) const;
};

/// Whether `part` only groups items that are checked one by one: YAML documents, or same-named XML elements.
[[nodiscard]] bool isRepetition(const Document &document, const Datum &part);

/// Whether `typed` is probably a typo of `known`: it differs in case, or by one wrong, missing, extra or
/// swapped letter (two in a long name). "node1" and "zone_a" are no typos of "node2" and "zone_b".
[[nodiscard]] bool isNearMiss(std::string_view typed, std::string_view known);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/problem.h"

#include <map>
#include <string>

namespace etcdscope {

struct Document;

/// The names and types that some values have, without their content. The elements of a list share one shape.
struct Shape
{
    std::map<std::string, Shape> members = {};
    std::vector<Shape> element = {}; ///< at most one
    unsigned types = 0;              ///< a bit for each Problem::Type

    void add(const Document &document, const Datum &part);
    /// The only type that was seen, or Unknown.
    [[nodiscard]] Problem::Type type() const;
    [[nodiscard]] const Shape *member(const std::string &name) const;
    /// Returns a member that `map` lacks and that `name` may be a typo of; null if there is none.
    [[nodiscard]] const std::string *nearMiss(const std::string &name, const Datum &map) const;
};

/// Whether the items of `part` stand in its place: YAML documents, or XML elements with one name.
[[nodiscard]] bool isRepetition(const Document &document, const Datum &part);

/// Whether `typed` is probably meant as `known`: another case, or one wrong, missing, extra or swapped
/// letter. Two in a long name. "node1" and "zone_a" are no typos of "node2" and "zone_b".
[[nodiscard]] bool isNearMiss(std::string_view typed, std::string_view known);

} // namespace etcdscope

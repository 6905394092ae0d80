// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/fields.h"

#include <QString>

#include <variant>
#include <vector>

namespace etcdscope {

/// An expression in a table column or a computed field: a field, a number, a name such as `@folder`, or a
/// function call. docs/app-definitions.md lists them.
struct AppExpression
{
    enum class Kind {
        Field,  ///< the field at `path`, in which `*` matches every member
        Number, ///< the literal in `text`
        Value,  ///< @value: the object's whole value
        Name,   ///< @name: the object's id
        Folder, ///< @folder: the name of the object's parent folder
        Root,   ///< @root: the app's folder
        Ttl,    ///< @ttl; it cannot be nested, because the table computes it, not evaluate()
        First,
        Sum,
        Difference,
        Max,
        Same,
        Names,
        Other, ///< other(key, field): field `path` of the object that the key or field `text` leads to
        Dns,
        Expiry,
        Children,
        Siblings,
        Users,
    };

    Kind kind = Kind::Field;
    FieldPath path = {};
    QByteArray text = {};
    std::vector<AppExpression> arguments = {};

    [[nodiscard]] static std::variant<AppExpression, QString> parse(const QByteArray &text);
};

} // namespace etcdscope

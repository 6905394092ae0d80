// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/fields.h"

#include <QString>

#include <variant>
#include <vector>

namespace etcdscope {

/// What a column shows or a rule computes: a field, a number, a name of the object, or a function of these.
/// docs/app-definitions.md lists them.
struct AppExpression
{
    enum class Kind {
        Field,  ///< `path`, in which `*` stands for every member
        Number, ///< `text`
        Value,  ///< @value
        Name,   ///< @name
        Folder, ///< @folder
        Ttl,    ///< @ttl; only as a whole column, which a table fills by itself
        First,
        Sum,
        Difference,
        Max,
        Same,
        Names,
        Other, ///< the field `path` of the key `text`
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

    /// Returns the expression, or in English what is wrong with it.
    [[nodiscard]] static std::variant<AppExpression, QString> parse(const QByteArray &text);
};

} // namespace etcdscope

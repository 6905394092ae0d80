// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/fields.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

/// A part of the text of a query, in UTF-16 units.
struct QuerySpan
{
    qsizetype begin = 0;
    qsizetype end = 0; ///< after the last one

    friend bool operator==(const QuerySpan &, const QuerySpan &) = default;
};

/// What a condition, a column or a group is about: a fact of the key, or a field of its value.
struct QuerySubject
{
    enum class Kind {
        Field,
        Key,
        Size,
        Version,
        Created,
        Modified,
        Lease,
        TimeToLive,
        Format,
        Value,
        Problem,
        // Of a Kubernetes object.
        ObjectKind,
        Name,
        Namespace,
        Manager,
    };

    Kind kind = Kind::Field;
    FieldPath path = {}; ///< of a Field, never empty; `[0]` is the name "0"

    /// As a query writes it: "@size", or `metadata.labels."app.kubernetes.io/name"`.
    [[nodiscard]] QString text() const;
    /// std::nullopt unless all of `text` is a fact or a path.
    [[nodiscard]] static std::optional<QuerySubject> read(const QString &text);
    [[nodiscard]] bool isOfObject() const { return kind >= Kind::ObjectKind; }
    [[nodiscard]] bool needsValue() const
    {
        return kind == Kind::Field || kind == Kind::Size || kind == Kind::Format || kind == Kind::Value ||
               kind == Kind::Problem || isOfObject();
    }

    friend bool operator==(const QuerySubject &, const QuerySubject &) = default;
};

/// A condition, or several that are joined.
struct QueryNode
{
    enum class Kind {
        And,
        Or,
        Not,
        Text, ///< a string in quotes by itself: `literal` is in the name or in the value
        Has,
        Equal,
        NotEqual,
        Less,
        LessOrEqual,
        Greater,
        GreaterOrEqual,
        Contains,
        Lacks, ///< `!~`
        Matches,
    };

    Kind kind = Kind::Has;
    std::vector<QueryNode> children = {}; ///< two or more of And and Or, one of Not
    QuerySubject subject = {};
    QString literal = {}; ///< without its quotes; an expression for Matches
    /// The literal as an exact number in the form of JSON, in bytes or seconds if it has a unit. For @lease,
    /// the id in decimal. Empty = it is no number.
    std::string number = {};
    /// Of a number without a unit: as it was typed, but in English and without groups. A string equals only
    /// this.
    std::string digits = {};
    bool isTime = false; ///< the number has a unit of time
    QuerySpan span = {};

    /// `<`, `<=`, `>` and `>=`.
    [[nodiscard]] bool isOrder() const { return kind >= Kind::Less && kind <= Kind::GreaterOrEqual; }
};

} // namespace etcdscope

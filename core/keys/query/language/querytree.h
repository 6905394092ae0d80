// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/fields.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

/// A part of the text of a query, in UTF-16 units.
struct QuerySpan
{
    qsizetype begin = 0;
    qsizetype end = 0; ///< exclusive

    friend bool operator==(const QuerySpan &, const QuerySpan &) = default;
};

/// What a condition, column or group refers to: a field of the value, or a *fact* (metadata such as @size).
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
        // The facts of a Kubernetes object.
        ObjectKind,
        Name,
        Namespace,
        Manager,
    };

    Kind kind = Kind::Field;
    FieldPath path = {}; ///< only for a Field, and then never empty; the index `[0]` is stored as "0"

    /// As a query writes it: "@size", or `metadata.labels."app.kubernetes.io/name"`.
    [[nodiscard]] QString text() const;
    /// std::nullopt unless all of `text` is a fact or a path.
    [[nodiscard]] static std::optional<QuerySubject> read(const QString &text);
    [[nodiscard]] bool isKubernetesObjectProperty() const { return kind >= Kind::ObjectKind; }
    [[nodiscard]] bool needsValue() const
    {
        return kind == Kind::Field || kind == Kind::Size || kind == Kind::Format || kind == Kind::Value ||
               kind == Kind::Problem || isKubernetesObjectProperty();
    }

    friend bool operator==(const QuerySubject &, const QuerySubject &) = default;
};

struct QueryNode
{
    enum class Kind {
        And,
        Or,
        Not,
        Text, ///< a quoted string alone, which is searched in the name and in the value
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
    std::vector<QueryNode> children = {}; ///< And and Or have two or more, and Not has one
    QuerySubject subject = {};
    QString literal = {}; ///< without its quotes; for Matches, the regex
    /// The literal as an exact number in the form of JSON, in bytes or seconds if it has a unit. For @lease,
    /// the id in decimal. Empty = it is no number.
    std::string number = {};
    /// A number without a unit as it was typed, but in English form and without thousands separators. String
    /// fields are compared with this text, so `1.10` does not find "1.1".
    std::string digits = {};
    bool isTime = false; ///< the number has a unit of time
    QuerySpan span = {};

    /// Whether the operator is `<`, `<=`, `>` or `>=`.
    [[nodiscard]] bool isOrder() const { return kind >= Kind::Less && kind <= Kind::GreaterOrEqual; }
};

} // namespace etcdscope

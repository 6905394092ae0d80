// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/validation/checkmode.h"
#include "core/validation/problem.h"
#include "core/validation/shape.h"
#include "core/values/encoding.h"

// Finds syntax errors and likely slips in a value. Nothing here does I/O or changes a value. All functions
// run on any thread; call them on a worker unless the values are small. A value of 1 MiB takes some 50 ms.

namespace etcdscope {

/// What some other keys of a folder have in common. It holds no values. A copy is cheap.
class Siblings final
{
public:
    /// More keys are ignored.
    static constexpr int maxKeys = 6;

    /// `encoding` is that of FormatRules::ruleOf(), with the sibling's key.
    void add(const QByteArray &value, const Encoding &encoding);
    [[nodiscard]] bool isFull() const { return m_count >= maxKeys; }

    /// The syntax of all siblings, if there are at least two. Otherwise Plain.
    [[nodiscard]] TextSyntax syntax() const
    {
        return m_count > 1 && !m_isMixed ? m_syntax : TextSyntax::Plain;
    }
    /// Whether there are several, and all end with a line feed.
    [[nodiscard]] bool endWithLineFeed() const { return m_count > 1 && m_lineFeeds == m_count; }
    /// Their fields; null if none has any.
    [[nodiscard]] const Shape *shape() const { return m_shape.get(); }

private:
    std::shared_ptr<const Shape> m_shape;
    TextSyntax m_syntax = TextSyntax::Plain;
    bool m_isMixed = false;
    int m_count = 0;
    int m_lineFeeds = 0;
};

/// A value that is about to be written.
struct Validation
{
    QByteArray value = {};
    /// That of FormatRules::ruleOf(): the key, the user's format, and the checks that are turned off.
    Encoding encoding = {};
    std::optional<QByteArray> previous = {}; ///< empty = the key is new
    Siblings siblings = {};
    /// The text of `value` as an editor has laid it out. The places of problems then refer to it.
    std::optional<QByteArray> shownText = {};
    CheckMode mode = {};
};

struct ValidationResult
{
    Problems problems = {}; ///< in the order of the text; at most about 100
    /// The format that the value was checked as; Plain for plain text, and Notation for a binary format.
    TextSyntax syntax = TextSyntax::Plain;
};

/// The expected format comes from the user's rule, the previous value, the key's extension, the content, or
/// the siblings, in this order. A problem that the previous value has too is not Problem::isNew.
[[nodiscard]] ValidationResult validate(const Validation &write);

/// Returns the problems that a stored value has by itself: syntax, duplicate keys, whitespace, invisible
/// characters and smart quotes. Valid JSON without any of them takes about a microsecond per 100 bytes.
[[nodiscard]] Problems storedProblems(const QByteArray &value, const Encoding &encoding);

/// The same for `etcdscope check`. A value without a verdict, such as a template, has one Problem of the kind
/// NotChecked. A file gets what validate() finds for a new key.
[[nodiscard]] Problems checkedProblems(const QByteArray &value, const Encoding &encoding, CheckMode mode);

} // namespace etcdscope

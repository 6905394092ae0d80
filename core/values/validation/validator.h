// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/values/content/encoding.h"
#include "core/values/validation/checkmode.h"
#include "core/values/validation/problem.h"
#include "core/values/validation/shape.h"

// Finds syntax errors and likely slips in a value. Nothing here does I/O or changes a value. All functions
// run on any thread; call them on a worker unless the values are small. A value of 1 MiB takes some 50 ms.

namespace etcdscope {

/// The syntax and fields that a few other keys in the same folder have. It holds no values. A copy is cheap.
class Siblings final
{
public:
    static constexpr int maxKeys = 6;

    /// `encoding` comes from FormatRules::ruleOf() for the sibling's key.
    void add(const QByteArray &value, const Encoding &encoding);
    [[nodiscard]] bool isFull() const { return m_count >= maxKeys; }

    /// The syntax that all added keys share. Plain if they differ, or if there are fewer than two.
    [[nodiscard]] TextSyntax syntax() const
    {
        return m_count > 1 && !m_isMixed ? m_syntax : TextSyntax::Plain;
    }
    /// Whether there are at least two siblings, and all their values end with a line feed.
    [[nodiscard]] bool endWithLineFeed() const { return m_count > 1 && m_lineFeeds == m_count; }
    /// The names and types of the siblings' fields; null if no sibling has fields.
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
    /// Comes from FormatRules::ruleOf(). It has the key, the user's chosen format, and the disabled checks.
    Encoding encoding = {};
    std::optional<QByteArray> previous = {}; ///< empty = the key is new
    Siblings siblings = {};
    /// The text of `value` as the editor shows it. If it is set, the offsets of problems refer to this text.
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
/// the siblings, in this order. A problem that the previous value has too is not Problem::isNew. Once `stop`
/// is set, the call ends soon, and its result is useless.
[[nodiscard]] ValidationResult validate(const Validation &write, const StopToken &stop = {});

/// Returns the problems that a stored value has by itself: syntax, duplicate keys, whitespace, invisible
/// characters and smart quotes. Valid JSON without any of them takes about a microsecond per 100 bytes.
[[nodiscard]] Problems storedProblems(const QByteArray &value, const Encoding &encoding);

/// Whether storedProblems() has one of the kind Syntax.
[[nodiscard]] bool hasSyntaxError(const QByteArray &value, const Encoding &encoding);

/// Like storedProblems(), with the options of `etcdscope check`. A value that cannot be checked, such as a
/// template, gets one NotChecked problem. With CheckMode::isFile, it is validated as the value of a new key.
[[nodiscard]] Problems checkedProblems(const QByteArray &value, const Encoding &encoding, CheckMode mode,
                                       const StopToken &stop = {});

} // namespace etcdscope

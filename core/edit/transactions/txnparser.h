// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/change.h"

#include <optional>

namespace etcdscope {

/// A transaction that was read from text, or where the text is wrong.
struct ParsedTxn
{
    enum class Problem {
        None,
        Quotes,    ///< a quote is not closed, or an escape is unknown
        Compare,   ///< the line is no comparison
        Operation, ///< the line is no get, put or del with the right number of arguments
        Option,
        Number,
        Structure,     ///< a fourth list, or braces that do not match
        Heading,       ///< the heading comes after its own list or a later one has begun
        NoHeading,     ///< the heading says success, and an empty line says failure
        Typography,    ///< a word begins with a curly quote or a long dash, as word processors write them
        ShellCommand,  ///< the text is for a shell, and it is not certain what etcdctl would get
        ShellVariable, ///< a shell would replace a `$` or a backtick in the input
    };

    Transaction transaction;
    Problem problem = Problem::None;
    int line = 0; ///< of the problem, from 1
    /// Of a whole command for a shell: the text without the command, which may have a password.
    std::optional<QString> input = {};
};

/// Reads the input of `etcdctl txn`: comparisons, operations for success, operations for failure, with an
/// empty line after each list. Words in double quotes are string literals of Go.
///
/// A whole command is read too, see readTxnCommand(), and a code fence may stand around the text.
///
/// Lines that begin with `#` are comments, and so is what follows `# ` after a whole statement. The prompts
/// of `etcdctl txn --interactive`, such as "failure requests (get, put, del):", are headings, also as
/// comments: what follows belongs to the list they name. Other comments between empty lines are no list.
///
/// Two more things go beyond etcdctl. `mod("a", "b") < "7"` compares all keys of a range. A nested
/// transaction stands between the lines `txn {` and `}`.
[[nodiscard]] ParsedTxn parseTxn(const QString &text);

} // namespace etcdscope

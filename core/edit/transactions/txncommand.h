// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/transactions/txnparser.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// The input that a shell command passes to `etcdctl txn`.
struct TxnCommand
{
    QString input = {};
    int linesBefore = 0; ///< lines of the text before the input, or before the command if it has a problem
    ParsedTxn::Problem problem = ParsedTxn::Problem::None; ///< None, ShellCommand or ShellVariable
};

/// Reads a here document, a here string, `echo` or `printf` before a pipe, or the lines that were typed after
/// the command. etcdctl's answer may follow, but no further command. Nothing if `text` has no `etcdctl txn`.
[[nodiscard]] std::optional<TxnCommand> readTxnCommand(const QString &text);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <functional>
#include <optional>

namespace etcdscope {

class Session;
struct Operation;

/// Returns a short name for a narrow column: "KV/Range" for "etcdserverpb.KV/Range".
/// A transaction that only puts or deletes says so: "KV/Txn (put)".
[[nodiscard]] QString shortCall(const Operation &operation);

/// "0.21 ms", "12.3 ms", "1.25 s": three digits.
[[nodiscard]] QString durationText(qint64 microseconds);

/// Returns the result in one or two words: OK, under way, cancelled, or the kind of error.
[[nodiscard]] QString resultText(const Operation &operation);

/// Returns everything that is known about the operation, one fact on each line. For the details pane, and for
/// bug reports.
[[nodiscard]] QString operationDetails(const Operation &operation);

/// Returns the operation as one line with tabs between the columns, for copying.
[[nodiscard]] QString operationRow(const Operation &operation);

/// Returns a shell command that does what an operation did; std::nullopt when too little is known.
using CommandSource = std::function<std::optional<QString>(const Operation &)>;

/// `session` is borrowed.
[[nodiscard]] CommandSource commandsOf(Session &session);

} // namespace etcdscope

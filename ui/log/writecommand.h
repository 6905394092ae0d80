// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <functional>
#include <optional>

namespace etcdscope {

class Session;
struct Operation;

/// Returns a shell command that does what an operation did; std::nullopt when too little is known.
using CommandSource = std::function<std::optional<QString>(const Operation &)>;

/// The log keeps no values, so the command for a write comes from the journal. It has the same effect,
/// without the comparisons. `session` is borrowed.
[[nodiscard]] CommandSource commandsOf(Session &session);

} // namespace etcdscope

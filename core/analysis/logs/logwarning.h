// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logmessage.h"

#include <string_view>

namespace etcdscope::logscan {

/// Sets `line.warning` from a message and its separate error field, which may be empty. Both are unescaped.
void readWarning(LogLevel level, std::string_view message, std::string_view error, Buffers &buffers,
                 LogLine &line);
/// Sets `line.warning` for a line that is no warning, but shows this LogWarning::problem.
void setProblem(const char *problem, LogLine &line);
/// Adds the peer, and any drift, to a warning whose problem is of one peer. Ignores other lines.
void readPeerProblem(std::string_view peerId, std::string_view drift, LogLine &line);
/// Whether Go's flag parser wrote `text`. It prints plain text before etcd has a logger.
[[nodiscard]] bool isFlagError(std::string_view text);

} // namespace etcdscope::logscan

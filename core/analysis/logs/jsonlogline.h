// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logmessage.h"
#include "core/analysis/logs/logtime.h"

namespace etcdscope::logscan {

/// Parses a line of etcd's JSON logger, zap, into `line`. Returns the line's timestamp, if it has one.
[[nodiscard]] std::optional<Time> readJsonLine(std::string_view text, Buffers &buffers, LogLine &line);

} // namespace etcdscope::logscan

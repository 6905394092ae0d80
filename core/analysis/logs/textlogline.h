// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logframe.h"
#include "core/analysis/logs/logmessage.h"
#include "core/analysis/logs/logtime.h"

namespace etcdscope::logscan {

/// Parses a plain text line of etcd 3.4 and older, of raft or of Go's runtime into `line`. Returns the line's
/// own time, if it has one.
[[nodiscard]] std::optional<Time> readTextLine(const Frame &frame, Buffers &buffers, LogLine &line);

} // namespace etcdscope::logscan

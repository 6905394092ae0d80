// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// Counts the lines that were modified, added or removed. A modified line counts once. Returns std::nullopt
/// if the texts exceed the MatchLimits. Call it on a worker for large texts.
[[nodiscard]] std::optional<qsizetype> countChangedLines(const QByteArray &before, const QByteArray &after);

} // namespace etcdscope

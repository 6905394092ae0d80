// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <functional>

namespace etcdscope {

/// Calls `take` with every line of the file that is not empty, without its line end, and with the bytes that
/// it has. `take` gets nothing in the place of a run of NULs, of a line above 4 MiB, and of a line that a
/// fault cuts off. Returns that fault. Blocks.
[[nodiscard]] std::optional<TextFault>
readLogFile(const QString &path, const LogOptions &options,
            const std::function<void(std::optional<QByteArrayView>)> &take);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <functional>

namespace etcdscope {

/// Calls `take` with every line of the log that is not empty, without its line end, and with the bytes that
/// it has. `take` gets nothing in the place of a run of NULs, of a line above 4 MiB, and of a line that a
/// fault cuts off. Returns that fault. Blocks.
///
/// The lines of a log that has its newest line first are given oldest first. Memory is bounded, so a large
/// one comes in parts, the newest part first, and `endPart` is called between them.
[[nodiscard]] std::optional<TextFault>
readLogFile(const LogSource &source, const LogOptions &options,
            const std::function<void(std::optional<QByteArrayView>)> &take,
            const std::function<void()> &endPart = {});

/// The first `size` bytes of its text, or fewer. Blocks.
[[nodiscard]] QByteArray headOfLog(const LogSource &source, qsizetype size);

enum class LogLikeness {
    Different, ///< also where the one is empty or damaged
    Same,      ///< they are one file, or have the same text
    Start,     ///< the other has all text of the one, and goes on
};

/// Compares texts, however they are packed. Blocks.
[[nodiscard]] LogLikeness likenessOfLogs(const LogSource &one, const LogSource &other,
                                         const LogOptions &options);
/// In bytes, as it is stored. Blocks.
[[nodiscard]] qint64 sizeOfLog(const LogSource &source);
/// Whether its start has a line that only etcd writes, in any frame and packing that is read here. Blocks.
[[nodiscard]] bool isLogOfEtcd(const LogSource &source);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"

#include <functional>

namespace etcdscope {

/// Calls `take` with the raw bytes of every non-empty line, without the line end. `take` gets std::nullopt
/// for a run of NULs, for a line above 4 MiB, and for a line that a read error cuts off. Returns that error.
/// Blocks.
///
/// A log that has its newest line first is reversed. To bound memory, a large log is reversed in parts. The
/// newest part then comes first, and `endPart` is called between the parts.
[[nodiscard]] std::optional<TextFault>
readLogFile(const LogSource &source, const LogOptions &options,
            const std::function<void(std::optional<QByteArrayView>)> &take,
            const std::function<void()> &endPart = {});

[[nodiscard]] QByteArray headOfLog(const LogSource &source, qsizetype size);

enum class LogLikeness {
    Different, ///< the texts differ, or the first log is empty or damaged
    Same,      ///< they are one file, or have the same text
    Start,     ///< the first log's text is the start of the second log's longer text
};

[[nodiscard]] LogLikeness likenessOfLogs(const LogSource &one, const LogSource &other,
                                         const LogOptions &options);
/// The size in bytes on disk, without decompressing. Blocks.
[[nodiscard]] qint64 sizeOfLog(const LogSource &source);
/// Whether the log's first 256 KiB have a line that only etcd writes. Works with every line prefix and
/// compression that the reader supports. Blocks.
[[nodiscard]] bool isLogOfEtcd(const LogSource &source);

} // namespace etcdscope

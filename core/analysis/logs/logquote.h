// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// Raw log lines for the Log Lines dialog. Never write them to a file: they may contain values and secrets.
struct LogQuote
{
    struct Line
    {
        qint64 time = 0;         ///< 0 = none
        QString writer = {};     ///< the host, Pod or container in the line's prefix, else the file name
        QByteArray text = {};    ///< without its prefix; cut with "…" after 1,000 bytes
        QByteArray covered = {}; ///< `text`, with dots in place of anything that may be a value or a secret
    };

    std::vector<Line> lines = {};          ///< oldest first; at most 1,000
    bool hasMore = false;                  ///< more lines match than fit into `lines`
    std::vector<LogFileFacts> faulty = {}; ///< the files with read errors; only `path` and `fault` are set
};

/// Rereads the logs of the filter's member, and returns the lines in the filter's time range. A line without
/// a time gets that of the previous line. `sources` correspond to `digest.files`, in order. Blocks.
[[nodiscard]] LogQuote quoteOfLogs(const std::vector<LogSource> &sources, const LogDigest &digest,
                                   const LogFilter &filter, bool wantsOnlyRequests,
                                   const LogOptions &options = {});

/// Masks possible values and secrets in `text`, for LogQuote::Line::covered. `line` is the parsed `text`.
[[nodiscard]] QByteArray maskedLogLine(QByteArrayView text, const LogLine &line);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// Some lines of logs, to be shown. Never write them to a file: they may have values and secrets.
struct LogQuote
{
    struct Line
    {
        qint64 time = 0;         ///< 0 = none
        QString writer = {};     ///< the frame's name for the writer, else the name of the file
        QByteArray text = {};    ///< without its frame; at most 1,000 bytes, and then "…"
        QByteArray covered = {}; ///< the same, with dots in place of all that may be a value or a secret
    };

    std::vector<Line> lines = {};          ///< oldest first; at most 1,000
    bool hasMore = false;                  ///< later lines are left out
    std::vector<LogFileFacts> faulty = {}; ///< only `path` and `fault`
};

/// Reads the lines of the filter's times again, from the files that have its member. A line without a time
/// goes with the line before it. `sources` are those of the digest's files, in their order. Blocks.
[[nodiscard]] LogQuote quoteOfLogs(const std::vector<LogSource> &sources, const LogDigest &digest,
                                   const LogFilter &filter, bool wantsOnlyRequests,
                                   const LogOptions &options = {});

/// What LogQuote::Line::covered has for `text`, which `line` was read from.
[[nodiscard]] QByteArray coveredLogLine(QByteArrayView text, const LogLine &line);

} // namespace etcdscope

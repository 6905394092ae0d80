// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logline.h"
#include "core/analysis/logs/logtime.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace etcdscope::logscan {

using Level = LogLevel;

/// A log line, split into the program's own text and the fields of its frame. The frame is the prefix or JSON
/// wrapper that journald, kubectl or a container runtime has added.
struct Frame
{
    std::string_view text = {}; ///< empty until the last part of a split line has arrived
    std::string_view origin = {};
    std::string_view program = {}; ///< the name of the program or of its container
    std::optional<Time> time = {};
    std::optional<YearlessTime> yearlessTime = {};
    bool isOfEtcd = false;      ///< journald or syslog names "etcd" as the program
    Level level = Level::Other; ///< from journald's PRIORITY field; set only if `isOfEtcd`
    bool isUnreadable = false;  ///< the text is missing, or the joined parts exceed 4 MiB
    bool isQuoted = false;
};

/// Removes the prefixes and JSON wrappers (see Frame) from the lines of one file, and joins split lines.
class FrameReader final
{
public:
    /// The views in the result are valid until the next call, and only while `line` is valid.
    [[nodiscard]] Frame read(std::string_view line);

private:
    struct SplitLine
    {
        std::string text;
        bool isOpen = false;
        bool isTooLong = false;
    };

    void readJsonFrame(Frame &frame);
    void readTimeFrame(Frame &frame);
    void joinSplitLine(Frame &frame, bool isStandardError, bool isLast);

    std::string m_unescaped;
    std::array<SplitLine, 2> m_splitLines; ///< the unfinished line of stdout, and that of stderr
};

/// Whether `text` begins with a level of etcd's old logger, such as "W | ", and not with a container's name.
[[nodiscard]] bool beginsWithLevel(std::string_view text);

} // namespace etcdscope::logscan

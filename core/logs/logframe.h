// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logline.h"
#include "core/logs/logtime.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace etcdscope::logscan {

using Level = LogLevel;

/// A line as its program wrote it, and what journald, kubectl or a container runtime has added.
struct Frame
{
    std::string_view text = {}; ///< empty also for a part of a split line that is not the last
    std::string_view origin = {};
    std::string_view program = {}; ///< or its container
    std::optional<Time> time = {};
    std::optional<YearlessTime> yearlessTime = {};
    bool isOfEtcd = false;      ///< the journal names etcd as the writer
    Level level = Level::Other; ///< the journal's priority, for a line of etcd
    bool isUnreadable = false;  ///< the text is missing, or its parts are too long together
    bool isQuoted = false;      ///< see LogLine
};

/// Removes the frames from the lines of one file, and joins the parts of split lines.
class FrameReader final
{
public:
    /// The views in the result are valid until the next call, and as long as `line`.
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
    void joinPart(Frame &frame, bool isStandardError, bool isLast);

    std::string m_unescaped;
    std::array<SplitLine, 2> m_splitLines; ///< of standard output and standard error
};

/// Whether `text` begins like "W | ", which is a level of capnslog and not the name of a container.
[[nodiscard]] bool beginsWithLevel(std::string_view text);

} // namespace etcdscope::logscan

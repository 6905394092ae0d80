// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logframe.h"

#include <array>
#include <string>
#include <string_view>

namespace etcdscope::logscan {

/// Finds etcd's record in a line of unknown format: after any prefix, and inside quoted strings.
class RecordFinder final
{
public:
    /// Narrows `frame.text` to etcd's record, which may be cut off. Sets `origin` and `program` from the text
    /// around the record. Returns false if there is no record. The views are valid until the next call.
    [[nodiscard]] bool narrowToEtcdRecord(Frame &frame);

private:
    [[nodiscard]] bool findIn(std::string_view text, size_t depth, Frame &found);

    std::array<std::string, 5> m_unquoted; ///< a buffer for each level of quoting
};

/// Fills an empty `origin` and `program` from the fields of a log collector, such as `"pod":"etcd-0"`.
void readCollectorFields(std::string_view text, Frame &frame);

/// Whether `text` begins with a line of zap's console format: time, level, caller, message and JSON fields.
[[nodiscard]] bool isConsoleLine(std::string_view text);
/// Rewrites a line in zap's console format, or in that of TiKV's PD, as zap's JSON in `buffer`. A line that
/// is cut off gives unterminated JSON. Any other text is returned as it is.
[[nodiscard]] std::string_view asJsonRecord(std::string_view text, std::string &buffer);

} // namespace etcdscope::logscan

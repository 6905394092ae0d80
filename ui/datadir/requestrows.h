// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestoutcome.h"

#include <optional>
#include <vector>

namespace etcdscope {

struct MemberFiles;

/// Where the requests of a log stand in a list, between heads and faults. A "row" is one of the RaftLog, and
/// a "position" one of the list. Without a filter, nothing is kept for each request.
class RequestRows final
{
public:
    /// A line of the list that is no request.
    struct Mark
    {
        int position = 0;
        std::optional<RequestStatus> head = {}; ///< of the requests below it; empty = it is a fault
        size_t fault = 0;                       ///< in RaftLog::Facts::faults
    };

    RequestRows() = default;
    /// `matches` are ascending rows; empty = all. The faults are listed either way. Looks at each row, so
    /// call it on a worker.
    RequestRows(const MemberFiles &files, std::optional<std::vector<quint32>> matches);

    [[nodiscard]] int size() const { return m_requests + int(m_marks.size()); }
    [[nodiscard]] const std::vector<Mark> &marks() const { return m_marks; }
    [[nodiscard]] const Mark *markAt(int position) const;
    /// Empty for a mark, and outside of the list.
    [[nodiscard]] std::optional<qsizetype> rowAt(int position) const;
    /// Empty if the row is not listed.
    [[nodiscard]] std::optional<int> positionOf(qsizetype row) const;

private:
    std::optional<std::vector<quint32>> m_matches;
    int m_requests = 0;
    std::vector<Mark> m_marks;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestoutcome.h"

#include <optional>
#include <vector>

namespace etcdscope {

struct MemberFiles;

/// The lines of the request list: WAL requests, with headings and WAL faults between them. A "row" is an
/// index in the RaftLog, a "position" one in the list. Without a filter, it needs no memory per request.
class RequestRows final
{
public:
    /// A line that is not a request: a section heading or a fault.
    struct Mark
    {
        int position = 0;
        std::optional<RequestStatus> head = {}; ///< for a heading, the status of the requests below it
        size_t fault = 0;                       ///< without `head`: the index in RaftLog::Facts::faults
    };

    RequestRows() = default;
    /// `matches` are the rows to list, ascending; std::nullopt = all. Faults are always listed. This visits
    /// every listed row, so call it on a worker.
    RequestRows(const MemberFiles &files, std::optional<std::vector<quint32>> matches);

    [[nodiscard]] int size() const { return m_requests + int(m_marks.size()); }
    [[nodiscard]] const std::vector<Mark> &headingsAndFaults() const { return m_marks; }
    [[nodiscard]] const Mark *headingOrFaultAt(int position) const;
    /// The RaftLog row at this position. Empty for a heading or fault, and outside the list.
    [[nodiscard]] std::optional<qsizetype> rowAt(int position) const;
    [[nodiscard]] std::optional<int> positionOf(qsizetype row) const;

private:
    std::optional<std::vector<quint32>> m_matches;
    int m_requests = 0;
    std::vector<Mark> m_marks;
};

} // namespace etcdscope

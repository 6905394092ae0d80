// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requestrows.h"

#include "core/analysis/datadir/memberfiles.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

RequestRows::RequestRows(const MemberFiles &files, std::optional<std::vector<quint32>> matches)
    : m_matches(std::move(matches))
    , m_requests(int(m_matches ? qsizetype(m_matches->size()) : files.log->size()))
{
    // Caps the headings and faults, for a crafted WAL. All later requests count as possibly uncommitted.
    constexpr size_t maxMarks = 1'000;
    const std::vector<RaftLogFault> &faults = files.log->facts().faults;
    size_t fault = 0;
    RequestStatus above = RequestStatus::Applied;
    for (int listed = 0; listed < m_requests; ++listed) {
        const qsizetype row = m_matches ? qsizetype((*m_matches)[size_t(listed)]) : listed;
        for (; fault < faults.size() && faults[fault].row <= row; ++fault)
            m_marks.push_back({.position = listed + int(m_marks.size()), .fault = fault});
        const RequestStatus status =
            m_marks.size() < maxMarks ? files.statusOf(files.log->at(row)) : RequestStatus::NotKnown;
        if (status != RequestStatus::Overwritten && std::exchange(above, status) != status)
            m_marks.push_back({.position = listed + int(m_marks.size()), .head = status});
    }
    for (; fault < faults.size(); ++fault)
        m_marks.push_back({.position = size(), .fault = fault});
}

const RequestRows::Mark *RequestRows::headingOrFaultAt(int position) const
{
    const auto found = std::ranges::lower_bound(m_marks, position, {}, &Mark::position);
    return found != m_marks.end() && found->position == position ? &*found : nullptr;
}

std::optional<qsizetype> RequestRows::rowAt(int position) const
{
    if (position < 0 || position >= size() || headingOrFaultAt(position))
        return std::nullopt;
    const qsizetype listed =
        position - (std::ranges::lower_bound(m_marks, position, {}, &Mark::position) - m_marks.begin());
    return m_matches ? qsizetype((*m_matches)[size_t(listed)]) : listed;
}

std::optional<int> RequestRows::positionOf(qsizetype row) const
{
    const qsizetype listed =
        m_matches ? std::ranges::lower_bound(*m_matches, quint32(row)) - m_matches->begin() : row;
    if (row < 0 || listed >= m_requests || (m_matches && qsizetype((*m_matches)[size_t(listed)]) != row))
        return std::nullopt;
    int position = int(listed);
    for (const Mark &mark : m_marks)
        position += mark.position <= position ? 1 : 0;
    return position;
}

} // namespace etcdscope

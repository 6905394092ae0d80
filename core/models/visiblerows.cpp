// SPDX-License-Identifier: Apache-2.0
#include "core/models/visiblerows.h"

#include <algorithm>

namespace etcdscope {

bool VisibleRows::contains(RowRef row) const
{
    return m_ranges && std::any_of(m_ranges->begin(), m_ranges->end(), [row](const RowSpan &range) {
               return range.directory == row.directory && row.row >= range.first && row.row <= range.last;
           });
}

void VisibleRows::insertRows(DirectoryId directory, int first, int last)
{
    if (!m_ranges)
        return;
    const int count = last - first + 1;
    for (RowSpan &range : *m_ranges) {
        if (range.directory != directory || first > range.last)
            continue;
        if (first <= range.first)
            range.first += count;
        range.last += count;
    }
}

void VisibleRows::removeRows(DirectoryId directory, int first, int last)
{
    if (!m_ranges)
        return;
    const auto moved = [&](int row) { return row > last ? row - (last - first + 1) : std::min(row, first); };
    for (RowSpan &range : *m_ranges) {
        if (range.directory != directory)
            continue;
        const int end = moved(range.last + 1);
        range.first = moved(range.first);
        range.last = end - 1;
    }
}

void VisibleRows::removeDirectory(DirectoryId directory)
{
    if (m_ranges)
        std::erase_if(*m_ranges, [directory](const RowSpan &range) { return range.directory == directory; });
}

void VisibleRows::removeAll()
{
    if (m_ranges)
        m_ranges->clear();
}

} // namespace etcdscope

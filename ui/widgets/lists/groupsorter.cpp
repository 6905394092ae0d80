// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/groupsorter.h"

#include "core/base/async/onworker.h"
#include "core/text/naturalorder.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

namespace etcdscope {

struct GroupSorter::Rows
{
    enum class Kind { Number, Text, Empty };
    struct Row
    {
        size_t group = 0;
        Kind kind = Kind::Empty;
        double number = 0;
        QByteArray text = {};
        QByteArray id = {};
    };

    /// Reads the sort key of the next row into `rows`. Returns false if no row was left.
    bool readNext(const Cells &cells)
    {
        for (; nextGroup < groups.size() && nextRow == groups[nextGroup].rows.size(); ++nextGroup)
            nextRow = 0;
        if (nextGroup == groups.size())
            return false;
        const QByteArray &id = groups[nextGroup].rows[nextRow++];
        const ListCell cell = cells(id);
        if (cell.sortValue && !std::isnan(*cell.sortValue))
            rows.push_back({nextGroup, Kind::Number, *cell.sortValue, {}, id});
        else
            rows.push_back({nextGroup, cell.text.isEmpty() ? Kind::Empty : Kind::Text, 0,
                            cell.text.toCaseFolded().toUtf8(), id});
        return true;
    }

    [[nodiscard]] std::vector<ListGroup> takeSorted(Qt::SortOrder order)
    {
        std::ranges::stable_sort(rows, [order](const Row &left, const Row &right) {
            if (left.group != right.group || left.kind != right.kind)
                return std::pair(left.group, left.kind) < std::pair(right.group, right.kind);
            const Row &one = order == Qt::AscendingOrder ? left : right;
            const Row &other = order == Qt::AscendingOrder ? right : left;
            return one.kind == Kind::Number ? one.number < other.number
                                            : compareNaturally(one.text, other.text) < 0;
        });
        for (ListGroup &group : groups)
            group.rows.clear();
        for (Row &row : rows)
            groups[row.group].rows.push_back(std::move(row.id));
        rows.clear();
        return std::move(groups);
    }

    std::vector<ListGroup> groups = {};
    std::deque<Row> rows = {};
    size_t nextGroup = 0;
    size_t nextRow = 0;
};

GroupSorter::GroupSorter(Cells cells, Qt::SortOrder order, Receiver receiver)
    : m_cells(std::move(cells))
    , m_order(order)
    , m_receiver(std::move(receiver))
{
    connect(&m_slicer, &Slicer::finished, this, &GroupSorter::startWorker);
}

void GroupSorter::sort(std::vector<ListGroup> groups)
{
    constexpr size_t maxAtOnce = 1'000;
    m_given = std::move(groups);
    size_t count = 0;
    for (const ListGroup &group : m_given)
        count += group.rows.size();
    // Let a running sort finish first. If each change restarted it, a busy list would never appear.
    m_isOutdated = count > maxAtOnce && m_rows;
    if (m_isOutdated)
        return;
    if (count > maxAtOnce)
        return startSlices();
    m_slicer.cancel();
    m_sorting.cancel();
    m_rows.reset();
    Rows rows{.groups = m_given};
    while (rows.readNext(m_cells)) {
    }
    m_receiver(rows.takeSorted(m_order));
}

void GroupSorter::startSlices()
{
    m_rows = std::make_shared<Rows>(Rows{.groups = m_given});
    m_slicer.start([this] { return m_rows->readNext(m_cells); });
}

void GroupSorter::startWorker()
{
    m_sorting = onWorker(
        this, [rows = m_rows, order = m_order] { return rows->takeSorted(order); },
        [this](std::vector<ListGroup> groups) {
            m_rows.reset();
            if (std::exchange(m_isOutdated, false))
                startSlices();
            m_receiver(std::move(groups));
        });
}

} // namespace etcdscope

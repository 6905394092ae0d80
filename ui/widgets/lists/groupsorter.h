// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/slicer.h"
#include "ui/widgets/lists/groupedlistmodel.h"

#include <QObject>

#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

/// Sorts the rows within each group of a list by one column. Cells with a ListCell::sortValue come first,
/// then texts in their natural order, and last empty cells. The sort is stable.
///
/// A short list is sorted at once. For a long list, the cells are read in slices and sorted on a worker.
class GroupSorter final : public QObject
{
    Q_DISABLE_COPY_MOVE(GroupSorter)

public:
    using Cells = std::function<ListCell(const QByteArray &id)>;
    using Receiver = std::function<void(std::vector<ListGroup>)>;

    GroupSorter(Cells cells, Qt::SortOrder order, Receiver receiver);

    /// Sorts `groups` and calls the receiver. Of the calls made during a long sort, only the last counts.
    void sort(std::vector<ListGroup> groups);
    [[nodiscard]] const std::vector<ListGroup> &unsortedGroups() const { return m_given; }

private:
    struct Rows;

    void startSlices();
    void startWorker();

    const Cells m_cells;
    const Qt::SortOrder m_order;
    const Receiver m_receiver;
    std::vector<ListGroup> m_given;
    std::shared_ptr<Rows> m_rows; // set while a long list is being sorted
    bool m_isOutdated = false;    // m_given has changed since the running sort began
    Slicer m_slicer;
    Call<void> m_sorting;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/hittable.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

/// Collects the findings of a search, and has a worker merge them into a new sorted HitTable. The longer a
/// merge takes, the longer the pause before the next. The GUI thread neither sorts nor frees hits.
class HitList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HitList)

public:
    HitList();
    ~HitList() override;

    void clear(const QueryLayout &layout);
    /// Sorts the existing hits again. `layout` must not change the grouping, see QueryPlan::supportsLayout().
    void sort(const QueryLayout &layout);
    void add(std::shared_ptr<const Findings> findings);
    /// Starts a search pass over all keys. endSearchPass() removes every hit that was not added again since.
    void beginSearchPass() { ++m_pass; }
    void endSearchPass();
    void sortWithoutPause();

    [[nodiscard]] const std::shared_ptr<const HitTable> &table() const { return m_table; }
    /// Whether some findings or a new sort order have not reached table() yet.
    [[nodiscard]] bool isBusy() const { return m_hasChanges || m_sorting.isActive(); }
    /// Whether so many findings are waiting that the caller should pause until sortedTableReady().
    [[nodiscard]] bool isFull() const;

    /// Drops the reference on a worker, because freeing a large table would stall the GUI thread.
    static void releaseOnWorker(std::shared_ptr<const void> owned);

signals:
    void sortedTableReady();

private:
    void sortIfDue();

    std::shared_ptr<HitSorter> m_sorter;
    std::shared_ptr<const HitTable> m_table;
    HitSorter::Changes m_changes;
    size_t m_waiting = 0; // the number of findings in m_changes
    quint32 m_pass = 1;
    bool m_hasChanges = false;
    bool m_isUrgent = false;
    Call<void> m_sorting;
    QTimer m_pause;
};

} // namespace etcdscope

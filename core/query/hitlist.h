// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/query/hittable.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

/// Collects findings, and has a worker make tables of them. A table costs time for each of its rows, so the
/// next one waits for longer where there are many. This thread neither sorts nor frees any hits.
class HitList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HitList)

public:
    HitList();
    ~HitList() override;

    void clear(const QueryLayout &layout);
    /// `layout` has the same groups, see QueryPlan::serves().
    void sort(const QueryLayout &layout);
    void add(std::shared_ptr<const Findings> findings);
    /// The hits that are not added again between these two calls leave.
    void beginPass() { ++m_pass; }
    void endPass();
    /// Makes the next table without a pause.
    void hurry();

    [[nodiscard]] const std::shared_ptr<const HitTable> &table() const { return m_table; }
    /// Something is not in table() yet.
    [[nodiscard]] bool isBusy() const { return m_hasChanges || m_sorting.isActive(); }
    /// So much waits that nothing should be added before sorted().
    [[nodiscard]] bool isFull() const;

    /// Lets go of `owned` on a worker.
    static void dispose(std::shared_ptr<const void> owned);

signals:
    void sorted();

private:
    void sortIfDue();

    std::shared_ptr<HitSorter> m_sorter;
    std::shared_ptr<const HitTable> m_table;
    HitSorter::Changes m_changes;
    size_t m_waiting = 0; // findings in m_changes
    quint32 m_pass = 1;
    bool m_hasChanges = false;
    bool m_isUrgent = false;
    Call<void> m_sorting;
    QTimer m_pause;
};

} // namespace etcdscope

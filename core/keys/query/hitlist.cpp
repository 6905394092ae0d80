// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/hitlist.h"

#include "core/base/async/onworker.h"
#include "core/keys/query/findings.h"

#include <QElapsedTimer>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t findingsWorthATable = 64'000;
constexpr qint64 shortestSortPause = 40; // the shortest regular pause between two sorts, in ms
constexpr qint64 longestSortPause = 500;

} // namespace

HitList::HitList()
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &HitList::sortIfDue);
    clear({});
}

HitList::~HitList()
{
    releaseOnWorker(std::move(m_sorter));
    releaseOnWorker(std::move(m_table));
}

void HitList::releaseOnWorker(std::shared_ptr<const void> owned)
{
    if (QThreadPool *const workers = QThreadPool::globalInstance(); workers && owned)
        workers->start([owned = std::move(owned)]() mutable { owned.reset(); });
}

void HitList::clear(const QueryLayout &layout)
{
    m_sorting.cancel();
    m_pause.stop();
    releaseOnWorker(std::exchange(m_sorter, std::make_shared<HitSorter>()));
    releaseOnWorker(std::exchange(m_table, std::make_shared<HitTable>()));
    m_changes = {.layout = layout};
    m_waiting = 0;
    m_hasChanges = false;
    m_isUrgent = false;
}

void HitList::sort(const QueryLayout &layout)
{
    m_changes.layout = layout;
    m_hasChanges = true;
    sortWithoutPause();
}

void HitList::add(std::shared_ptr<const Findings> findings)
{
    if (findings->items().empty())
        return;
    m_waiting += findings->items().size();
    m_changes.parts.push_back({std::move(findings), m_pass});
    m_hasChanges = true;
    sortIfDue();
}

void HitList::endSearchPass()
{
    m_changes.oldestPass = m_pass;
    m_hasChanges = true;
    sortWithoutPause();
}

void HitList::sortWithoutPause()
{
    m_isUrgent = m_hasChanges;
    sortIfDue();
}

bool HitList::isFull() const
{
    return m_waiting >= 2 * findingsWorthATable;
}

void HitList::sortIfDue()
{
    const bool isPausing = m_pause.isActive() && !m_isUrgent && m_waiting < findingsWorthATable;
    if (!m_hasChanges || m_sorting.isActive() || isPausing)
        return;
    m_hasChanges = false;
    m_isUrgent = false;
    m_waiting = 0;
    using Made = std::pair<std::shared_ptr<const HitTable>, qint64>;
    m_sorting = onWorker(
        this,
        [sorter = m_sorter, changes = std::exchange(m_changes, {.layout = m_changes.layout})] {
            QElapsedTimer clock;
            clock.start();
            std::shared_ptr<const HitTable> table = sorter->apply(changes);
            return Made(std::move(table), clock.elapsed());
        },
        [this](Made made) {
            releaseOnWorker(std::exchange(m_table, std::move(made.first)));
            m_pause.start(int(std::clamp(4 * made.second, shortestSortPause, longestSortPause)));
            sortIfDue();
            emit sortedTableReady();
        });
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/historyspan.h"
#include "core/usage/deletedsearch.h"
#include "core/usage/estimatedusage.h"
#include "core/usage/pastversions.h"
#include "core/usage/usagecollector.h"

#include <array>
#include <atomic>
#include <memory>
#include <span>
#include <vector>

namespace etcdscope {

/// The arithmetic of EstimatedUsage: turns what was read into a report. For one thread at a time. add() and
/// finish() belong on a worker.
class HistoryEstimate final
{
    Q_DISABLE_COPY_MOVE(HistoryEstimate)

public:
    /// One of the keys with the most history. It is counted last, from samples of its past.
    struct HotKey
    {
        Entry entry;
        std::vector<PastVersion> past; ///< the oldest first; never empty
        double weight = 0;
    };

    HistoryEstimate(const EstimatedUsage::Choice &choice, HistorySpan span, char separator,
                    std::shared_ptr<std::atomic<bool>> isCancelled);

    void add(const VersionedBatch &batch);
    /// After the last add(), the caller may replace HotKey::past.
    [[nodiscard]] std::vector<HotKey> &hotKeys() { return m_hot; }
    /// Call this once. Afterwards survivors() is finished.
    void addHotKeys();
    [[nodiscard]] const SurvivorCounts &survivors() const { return m_survivors; }
    /// Call this after addHotKeys(), and before lacksMuch() and finish().
    void addLeases(qint64 count);
    /// The file has other keys than the store shows. Call this before lacksMuch() and finish().
    void markNamespaced() { m_isPartial = m_isNamespaced = true; }
    /// Whether more than a fifth of the used file is unexplained, with all keys counted.
    [[nodiscard]] bool lacksMuch() const;
    [[nodiscard]] UsageReport finish(std::vector<DeletedFolder> found);

private:
    static constexpr size_t gainSteps = 64;

    void addKey(const QueriedKey &key, std::span<const PastVersion> past);
    [[nodiscard]] bool holdBack(const EntryBatch &batch, qsizetype i, const PastVersion &past);
    /// Counts records that a compaction frees between two revisions, and returns their overhead.
    double addHistory(double records, double nameSize, double valueSize, qint64 from, qint64 to);
    void addDeleted(const DeletedFolder &folder);
    void extrapolate(std::vector<DeletedFolder> &found) const;
    void fit(UsageReport &report) const;
    [[nodiscard]] std::vector<UsageReport::Gain> gains(const UsageReport &report) const;
    [[nodiscard]] double unexplained() const;
    [[nodiscard]] double spareRevisions() const; ///< that no existing key explains
    [[nodiscard]] double slack() const;
    [[nodiscard]] qint64 revisionOfStep(size_t step) const;

    const HistorySpan m_span;
    const KeyRanges m_ranges;
    bool m_isPartial;
    bool m_isNamespaced = false;
    const MemberStatus m_member;
    const qint64 m_usedBytes; // 0 = not known
    const std::shared_ptr<std::atomic<bool>> m_isCancelled;
    std::vector<DeletedFolder> m_watched;
    UsageCollector m_collector;
    SurvivorCounts m_survivors;
    std::vector<HotKey> m_hot;
    std::array<double, gainSteps> m_gains = {}; // at each revisionOfStep()
    double m_current = 0;                       // bytes, with overhead
    double m_history = 0;                       // likewise
    double m_leastOverhead = 0;                 // if all pages were full
    double m_revisionsExplained = 0;
    std::optional<qint64> m_leases;
    double m_leaseBytes = 0;
    qint64 m_unreadRevisions = 0; // old ones whose size is assumed
};

} // namespace etcdscope

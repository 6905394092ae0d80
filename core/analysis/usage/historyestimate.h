// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/deletedsearch.h"
#include "core/analysis/usage/estimatedusage.h"
#include "core/analysis/usage/pastversions.h"
#include "core/analysis/usage/usagecollector.h"
#include "core/base/async/stoptoken.h"
#include "core/history/revisions/historyspan.h"

#include <array>
#include <memory>
#include <span>
#include <vector>

namespace etcdscope {

/// Does the arithmetic for estimateUsage(): turns the keys that were read into a report. Use it from one
/// thread at a time, and call add() and finish() on a worker.
class HistoryEstimate final
{
    Q_DISABLE_COPY_MOVE(HistoryEstimate)

public:
    /// One of the few keys with the most old revisions. It is counted last, after sampling its past sizes.
    struct HotKey
    {
        Entry entry;
        std::vector<PastVersion> past; ///< the oldest first; never empty
        double weight = 0;
    };

    HistoryEstimate(const EstimateChoice &choice, HistorySpan span, char separator, StopToken stop);

    void add(const VersionedBatch &batch);
    /// After the last add(), the caller may replace HotKey::past.
    [[nodiscard]] std::vector<HotKey> &hotKeys() { return m_hot; }
    /// Counts the hot keys, and completes survivingKeyCounts(). Call it once, after the last add().
    void addHotKeys();
    [[nodiscard]] const SurvivorCounts &survivingKeyCounts() const { return m_survivors; }
    /// Call this after addHotKeys(), and before hasMuchUnexplainedSpace() and finish().
    void addLeases(qint64 count);
    /// Notes that a proxy hides keys of the file. Call it before hasMuchUnexplainedSpace() and finish().
    void markNamespaced() { m_isPartial = m_isNamespaced = true; }
    /// Whether over a fifth of the DB size in use is unexplained. Always false if only some ranges were read.
    [[nodiscard]] bool hasMuchUnexplainedSpace() const;
    [[nodiscard]] UsageReport finish(std::vector<DeletedFolder> found);

private:
    static constexpr size_t gainSteps = 64;

    void addKey(const QueriedKey &key, std::span<const PastVersion> past);
    [[nodiscard]] bool deferIfHotKey(const EntryBatch &batch, qsizetype i, const PastVersion &past);
    /// Adds old records that become compactable evenly from revision `from` to `to`. Returns their overhead.
    double addHistory(double records, double nameSize, double valueSize, qint64 from, qint64 to);
    void addDeleted(const DeletedFolder &folder);
    void extrapolateDeletedKeys(std::vector<DeletedFolder> &found) const;
    void shrinkToUsedSize(UsageReport &report) const;
    [[nodiscard]] std::vector<UsageReport::Gain> compactionGains(const UsageReport &report) const;
    [[nodiscard]] double unexplainedBytes() const;
    [[nodiscard]] double unexplainedRevisions() const; ///< revisions not due to a put of an existing key
    [[nodiscard]] double slackBytes() const;
    [[nodiscard]] qint64 revisionOfStep(size_t step) const;

    const HistorySpan m_span;
    const KeyRanges m_ranges;
    bool m_isPartial;
    bool m_isNamespaced = false;
    const MemberStatus m_member;
    const qint64 m_usedBytes; // the DB size in use; 0 = not known
    const StopToken m_stop;
    std::vector<DeletedFolder> m_watched;
    UsageCollector m_collector;
    SurvivorCounts m_survivors;
    std::vector<HotKey> m_hot;
    std::array<double, gainSteps> m_gains = {}; // bytes freed by compacting to each revisionOfStep()
    double m_current = 0;                       // bytes of current values, with overhead
    double m_history = 0;                       // bytes of history, with overhead
    double m_leastOverhead = 0;                 // the total overhead if all bbolt pages were full
    double m_revisionsExplained = 0;
    std::optional<qint64> m_leases;
    double m_leaseBytes = 0;
    qint64 m_unreadRevisions = 0; // old revisions whose value size is guessed, not read
};

} // namespace etcdscope

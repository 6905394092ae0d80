// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"
#include "core/base/async/stoptoken.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/preferences/formatrules.h"

#include <memory>
#include <optional>

namespace etcdscope {

/// Sums up keys into the rows of a report. Use it on one worker thread at a time.
///
/// Its memory is bounded: a folder lists its largest children, and has one row for the rest. Every listed
/// figure is the exact sum of what was added, and the largest keys are always in the tree.
class UsageCollector final
{
    Q_DISABLE_COPY_MOVE(UsageCollector)

public:
    /// Once `stop` is set, a call ends soon, and the result is useless.
    UsageCollector(UsageRequest request, char separator, FormatRules rules, StopToken stop = {});
    ~UsageCollector();

    /// Whether add() needs this key's value. Without a filter or grouping, it needs only a few samples.
    [[nodiscard]] bool wantsValueOf(QByteArrayView key) const;
    /// Add each key once. Keys come in runs: a run is consecutive keys in byte order, and ends with
    /// endRunOfSortedKeys(). Runs may come in any order. `key` has the metadata of the key's newest put.
    void add(const QueriedKey &key, const UsageFigures &figures);
    /// Adds keys of which only the folder is known (empty = the root), to that folder's "more keys" row. They
    /// match no filter. Call it after the last add(). If the folder was already dropped as too small, its
    /// named keys stay in the remainder row of its parent.
    void addKeysOfUnknownName(const QByteArray &folder, const UsageFigures &figures);
    /// Ends a run of consecutive keys, so the next key may be anywhere. A run's end folders stay in memory.
    void endRunOfSortedKeys();
    /// Fills in the report's request, separator, total, root, tally, largest… lists and Kubernetes fields.
    void finish(UsageReport &report);

private:
    class Private;

    std::unique_ptr<Private> d;
};

/// Returns a query for the keys of `row`, including the report's filter; std::nullopt if no query can express
/// it. For a group by field value, the query also matches lists that contain that value.
[[nodiscard]] std::optional<QueryText> queryOfRow(const UsageReport &report, const UsageRow &row);

/// The newest manager in the `managedFields` of a Kubernetes object; empty = the value has none.
[[nodiscard]] QByteArray newestManager(QByteArrayView key, const QByteArray &value, const FormatRules &rules);

} // namespace etcdscope

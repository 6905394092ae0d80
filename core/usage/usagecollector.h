// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/query/querymatcher.h"
#include "core/usage/usagereport.h"

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

/// Makes the rows of a report from its keys. For one thread at a time, which is a worker.
///
/// The memory is bounded: a folder lists its largest children, and has one row for the rest. Every figure
/// that is listed is the exact sum of what was added, and the largest keys are always in the tree.
class UsageCollector final
{
    Q_DISABLE_COPY_MOVE(UsageCollector)

public:
    /// Once `isCancelled` is true, a call ends soon, and the result is useless.
    UsageCollector(UsageRequest request, char separator, FormatRules rules,
                   std::shared_ptr<std::atomic<bool>> isCancelled = {});
    ~UsageCollector();

    /// Whether add() needs the value of this key. For a plain request, that is so for a few samples.
    [[nodiscard]] bool wantsValueOf(QByteArrayView key) const;
    /// Keys come once each, in runs of keys that follow each other in byte order. Runs may come in any order.
    /// `key` has the facts of the newest put.
    void add(const QueriedKey &key, const UsageFigures &figures);
    /// Keys of which only the folder is known; empty = the root. They count in its rest. No filter matches
    /// them. Call it after the last add(). A small folder may have been forgotten by then, and its named keys
    /// stay in the rest of its parent.
    void addUnnamed(const QByteArray &folder, const UsageFigures &figures);
    /// The next key need not follow the last one. The folders at both ends of each run stay in memory.
    void endRun();
    /// Fills in request, separator, total, root, tally, the leaders, and what is known of Kubernetes.
    void finish(UsageReport &report);

private:
    class Private;

    std::unique_ptr<Private> d;
};

/// Returns the query that finds the keys of a row with a name, with the filter of the request. std::nullopt
/// if the language cannot say that. For the group of a field, it also finds lists with that element.
[[nodiscard]] std::optional<QueryText> queryOfRow(const UsageReport &report, const UsageRow &row);

/// The newest manager in the `managedFields` of a Kubernetes object; empty = the value has none.
[[nodiscard]] QByteArray newestManager(QByteArrayView key, const QByteArray &value, const FormatRules &rules);

} // namespace etcdscope

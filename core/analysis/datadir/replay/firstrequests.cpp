// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/firstrequests.h"

#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/replay/replayedkeys.h"
#include "core/analysis/datadir/replay/requestapplier.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <memory>
#include <optional>

namespace etcdscope {

std::vector<ReplayedRow> replayFirstRequests(const RaftLog &log, qint64 lastIndex, const StopToken &stop)
{
    constexpr qint64 maxEntries = 250'000;
    const std::shared_ptr<SnapshotContents> empty = SnapshotContents::create();
    empty->makeEmpty();
    ReplayedKeys keys(*empty);
    RequestApplier applier(log, *empty, keys);
    std::vector<ReplayedRow> rows;
    for (qint64 index = 1; index <= std::min(lastIndex, maxEntries) && !stop.isStopped(); ++index) {
        const std::optional<qsizetype> row = log.rowOf(index);
        if (!row || log.at(*row).mayBeOverwritten)
            break;
        const qint64 before = keys.revision();
        const RequestApplier::Result result = applier.apply(*row);
        if (result.stop != LogReplay::Stop::None)
            break;
        rows.push_back({*row, before, result.effect, result.branch});
    }
    return rows;
}

} // namespace etcdscope

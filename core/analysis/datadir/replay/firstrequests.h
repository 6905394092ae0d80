// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestoutcome.h"
#include "core/base/async/stoptoken.h"

#include <vector>

namespace etcdscope {

class RaftLog;

struct ReplayedRow
{
    qsizetype row = 0;
    qint64 revisionBefore = 1;
    RequestOutcome::Effect effect = RequestOutcome::Effect::Unknown;
    RequestOutcome::Branch branch = RequestOutcome::Branch::Unknown;
};

/// Replays entries 1 to `lastIndex` of a WAL that began with an empty store, and returns their outcomes.
/// Stops at an entry whose outcome cannot be known. Also stops after 250,000 entries, because all keys are
/// held in memory. Blocks.
[[nodiscard]] std::vector<ReplayedRow> replayFirstRequests(const RaftLog &log, qint64 lastIndex,
                                                           const StopToken &stop);

} // namespace etcdscope

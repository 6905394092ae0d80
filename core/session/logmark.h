// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/maintenance.h"

namespace etcdscope {

/// Ties a revision to the raft log, so that a later status can show a restore from a backup.
struct LogMark
{
    /// A member reads its revision before its applied index, and may apply this many entries in between.
    static constexpr qint64 margin = 10'000;

    qint64 revision = 0;   ///< 0 = there is no mark
    qint64 leastIndex = 0; ///< the raft entries up to here made no later revision
    quint64 term = 0;      ///< at `leastIndex`; 0 = unknown

    /// Whether the raft figures of `status` can be compared at all.
    [[nodiscard]] static bool canUse(const MemberStatus &status)
    {
        return status.appliedIndex > 0 && status.leaderId != 0;
    }

    /// Each revision takes a raft entry, so within one history the revision cannot grow by more than the raft
    /// index does. A member that lags proves nothing, because it has no newer revision.
    [[nodiscard]] bool isContradictedBy(const MemberStatus &status) const
    {
        const qint64 revisions = status.position.value - revision;
        return revision > 0 && revisions > 0 &&
               (revisions > status.raftIndex - leastIndex || status.term < term);
    }
};

} // namespace etcdscope

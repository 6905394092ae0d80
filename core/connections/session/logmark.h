// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/maintenance.h"

namespace etcdscope {

/// Pairs a revision with a raft index. A later status that contradicts the pair reveals a restored backup.
struct LogMark
{
    /// A safety margin subtracted from `leastIndex`, as etcd reads its revision and its index separately.
    static constexpr qint64 margin = 10'000;

    qint64 revision = 0;   ///< 0 = there is no mark
    qint64 leastIndex = 0; ///< the raft entries up to this index produced no revision above `revision`
    quint64 term = 0;      ///< the raft term at `leastIndex`; 0 = unknown

    [[nodiscard]] static bool canBeMadeFrom(const MemberStatus &status)
    {
        return status.appliedIndex > 0 && status.leaderId != 0;
    }

    /// Whether `status` shows that a backup was restored. Each revision takes a raft entry, so that is the
    /// case if the revision has grown more than the raft index, or has grown while the term has fallen.
    [[nodiscard]] bool isContradictedBy(const MemberStatus &status) const
    {
        const qint64 revisions = status.position.value - revision;
        return revision > 0 && revisions > 0 &&
               (revisions > status.raftIndex - leastIndex || status.term < term);
    }
};

} // namespace etcdscope

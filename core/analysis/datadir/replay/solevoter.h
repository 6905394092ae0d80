// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <map>

namespace etcdscope {

class RaftLog;
struct SnapshotContents;

/// Determines at which WAL entries this member was the cluster's only voter. Such an entry is committed as
/// soon as it is in the member's WAL.
class SoleVoter final
{
public:
    SoleVoter(const RaftLog &log, const SnapshotContents &database);

    /// Whether the member was the only voter at this unapplied index. False if that is not known.
    [[nodiscard]] bool wasOnlyVoterAt(qint64 index) const;
    /// Extends the commit index `agreed` over the following entries at which the member was the only voter.
    [[nodiscard]] qint64 extendCommitIndex(qint64 agreed) const;

private:
    // Index of a membership change -> whether it left this member as the only voter.
    std::map<qint64, bool> m_after;
    qint64 m_lastIndex = 0;
};

} // namespace etcdscope

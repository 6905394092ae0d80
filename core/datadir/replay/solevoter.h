// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <map>

namespace etcdscope {

class RaftLog;
struct SnapshotContents;

/// For which entries a member was the only voter of its cluster. Such an entry is agreed as soon as it is in
/// the member's log.
class SoleVoter final
{
public:
    SoleVoter(const RaftLog &log, const SnapshotContents &database);

    /// For an index that the database has not applied. False if it is not known.
    [[nodiscard]] bool wasAt(qint64 index) const;
    /// The last entry that is agreed, given that those up to `agreed` are.
    [[nodiscard]] qint64 lastAgreedAfter(qint64 agreed) const;

private:
    std::map<qint64, bool> m_after; // by the index of the entry that changed the members
    qint64 m_lastIndex = 0;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/solevoter.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/replay/replayedcluster.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <vector>

namespace etcdscope {

SoleVoter::SoleVoter(const RaftLog &log, const SnapshotContents &database)
{
    const qint64 applied = database.facts.appliedIndex;
    std::vector<qsizetype> changes;
    bool isWhole = true; // the WAL has every entry since the cluster's first
    // Ignore the rows after a torn tail. etcd drops them, and has never acknowledged them.
    const std::vector<RaftLogFault> &faults = log.facts().faults;
    const auto torn = std::ranges::find(faults, RaftLogFault::Kind::TornTail, &RaftLogFault::kind);
    const qsizetype rows = torn == faults.end() ? log.size() : torn->row;
    for (qsizetype row = 0; row < rows; ++row) {
        const RaftLog::Entry entry = log.at(row);
        if (entry.isOverwritten)
            continue;
        if (entry.index != m_lastIndex + 1 && entry.index - 1 > applied)
            break; // unapplied entries are missing here, and they may have changed the members
        isWhole = isWhole && entry.index == m_lastIndex + 1;
        m_lastIndex = entry.index;
        if (entry.isConfChange)
            changes.push_back(row);
    }

    // If the WAL is complete, take the members from it alone: after a restore, etcd 3.4 keeps the former
    // members in its database. Otherwise start from the database. Applying a change twice is harmless,
    // because member IDs are never reused.
    BucketRecords records;
    for (const auto &[bucket, items] : database.records) {
        if (bucket == "cluster" || (!isWhole && bucket.startsWith("members")))
            records[bucket] = items;
    }
    const std::optional<DatabaseLoss> &loss = database.facts.loss;
    if (!isWhole && loss && (loss->isGarbled || loss->damagedBuckets.contains("members")))
        return;
    // A nameless learner may really be a voter: etcd 3.5.1 to 3.5.19 store neither its name nor promotion.
    const auto mayBeVoter = [](const Member &member) { return member.isLearner && member.name.isEmpty(); };
    if (!isWhole && database.facts.clusterVersion.startsWith("3.5.") &&
        std::ranges::any_of(database.members, mayBeVoter))
        return;
    ReplayedCluster cluster(records);
    const quint64 self = log.facts().memberId;
    m_after[0] = cluster.isOnlyVoter(self);
    for (const qsizetype row : changes) {
        const RaftLog::Entry entry = log.at(row);
        const std::optional<QByteArray> data = log.dataOf(row);
        const LoggedRequest request = data ? decodeRequest(*data, true) : LoggedRequest();
        const bool isKnown = request.kind == LoggedRequest::Kind::Member &&
                             (!entry.mayBeOverwritten || wasOnlyVoterAt(entry.index)) &&
                             cluster.applyToMembers(request) != ReplayVerdict::DependsOnServer;
        m_after[entry.index] = isKnown && cluster.isOnlyVoter(self);
        if (!isKnown)
            return;
    }
}

bool SoleVoter::wasOnlyVoterAt(qint64 index) const
{
    const auto next = m_after.lower_bound(index);
    return index <= m_lastIndex && next != m_after.begin() && std::prev(next)->second;
}

qint64 SoleVoter::extendCommitIndex(qint64 agreed) const
{
    while (agreed < m_lastIndex && wasOnlyVoterAt(agreed + 1)) {
        const auto change = m_after.upper_bound(agreed);
        agreed = change == m_after.end() ? m_lastIndex : change->first;
    }
    return agreed;
}

} // namespace etcdscope

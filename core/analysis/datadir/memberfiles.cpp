// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfiles.h"

#include "core/client/snapshot/checkedsnapshot.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>

namespace etcdscope {

const SnapshotFacts &MemberFiles::facts() const
{
    return contents->facts;
}

bool MemberFiles::has(MemberFault::Kind kind) const
{
    return std::ranges::find(faults, kind, &MemberFault::kind) != faults.end();
}

bool MemberFiles::isOnlyVoter() const
{
    const std::optional<DatabaseLoss> &loss = facts().loss;
    if (members.empty() || (loss && loss->damagedBuckets.contains("members")))
        return false;
    return std::ranges::all_of(members,
                               [this](const Member &one) { return one.isLearner != (one.id == memberId); });
}

bool MemberFiles::mayLackWrites() const
{
    using enum MemberFault::Kind;
    // A stop among the uncommitted entries counts too, because damage can hide a later commit index.
    return replay->resultOfApplying(RecoveryChoice::Apply::All).isCutShort || has(NoLog) || has(LogNotRead) ||
           has(DatabaseAhead);
}

RequestStatus MemberFiles::statusOf(const RaftLog::Entry &entry) const
{
    if (entry.isOverwritten)
        return RequestStatus::Overwritten;
    if (entry.mayBeOverwritten && !isOnlyVoter())
        return RequestStatus::NotKnown;
    if (entry.index <= databaseIndex)
        return RequestStatus::Applied;
    return entry.index <= replay->committedIndex() ? RequestStatus::Agreed : RequestStatus::NotKnown;
}

std::shared_ptr<const MemberFiles> memberFilesOf(const SnapshotInfo *snapshot)
{
    const auto *const checked = dynamic_cast<const CheckedSnapshot *>(snapshot);
    return checked ? checked->member() : nullptr;
}

} // namespace etcdscope

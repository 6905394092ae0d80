// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/survivor.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/store/maintenance.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

Survivor::Flaw flawOfFiles(const MemberFiles &files)
{
    using enum MemberFault::Kind;
    if (files.has(Removed))
        return Survivor::Flaw::Removed;
    const auto isHarmful = [](const MemberFault &fault) {
        if (fault.kind == DiskFull)
            return false;
        if (fault.kind == Alarm)
            return fault.words.contains(u"CORRUPT");
        return fault.effect != MemberFault::Effect::Starts || fault.kind == NoLog ||
               fault.kind == DatabaseDamaged;
    };
    if (std::ranges::any_of(files.faults, isHarmful))
        return Survivor::Flaw::Damaged;
    const auto own = std::ranges::find(files.members, files.memberId, &Member::id);
    return own != files.members.end() && own->isLearner ? Survivor::Flaw::Learner : Survivor::Flaw::None;
}

void keepNewestChanges(Survivor &survivor, const SnapshotContents &contents, const StopToken &stop)
{
    constexpr qsizetype maxBytes = 16 * 1024 * 1024;
    std::vector<LostKey> changes;
    QSet<QByteArrayView> seen;
    qsizetype bytes = 0;
    survivor.changesSince = contents.facts.compacted.value;
    for (VersionNumber end = contents.log.countUpTo(survivor.revision); end > 0 && !stop.isStopped(); --end) {
        const StoredVersion version = contents.log.at(end - 1);
        if (seen.contains(version.key))
            continue;
        if (changes.size() == LostKey::maxKeys || bytes > maxBytes) {
            survivor.changesSince = std::max(survivor.changesSince, version.modRevision);
            break;
        }
        seen.insert(version.key);
        bytes += version.key.size();
        changes.push_back({.key = version.key.toByteArray(),
                           .isDelete = version.isDelete(),
                           .revision = version.modRevision});
    }
    survivor.changes = std::make_shared<const std::vector<LostKey>>(std::move(changes));
}

} // namespace

Survivor Survivor::of(const Member &member, const MemberStatus &status)
{
    const bool isCorrupt = std::ranges::count(status.alarms, Alarm{member.id, "CORRUPT"}) > 0;
    return {.name = member.name,
            .memberId = member.id,
            .clusterId = status.clusterId,
            .version = status.version,
            .flaw = isCorrupt                              ? Flaw::Damaged
                    : member.isLearner || status.isLearner ? Flaw::Learner
                                                           : Flaw::None,
            .term = qint64(status.term),
            .lastIndex = status.raftIndex,
            .appliedIndex = status.appliedIndex,
            // Prefer the applied index: a stopping member saves it, but maybe not its commit index.
            .keptIndex = status.appliedIndex > 0 ? status.appliedIndex : status.raftIndex,
            .revision = status.position.value};
}

Survivor Survivor::of(const MemberFiles &files, const StopToken &stop)
{
    const RaftLog::Facts &log = files.log->facts();
    Survivor survivor{.path = files.path,
                      .name = files.name,
                      .memberId = files.memberId,
                      .clusterId = files.clusterId,
                      .version = files.version,
                      .members = files.members,
                      .flaw = flawOfFiles(files),
                      .isInUse = files.isInUse,
                      .isForced = shouldForceNewCluster(files),
                      .term = log.lastTerm,
                      .lastIndex = log.lastIndex,
                      .appliedIndex = files.databaseIndex,
                      .keptIndex = std::max(log.commit, files.databaseIndex),
                      .commit = log.commit,
                      .log = files.log};
    // If the member caught up from a leader's snapshot and has no later entry, its log ends at the snapshot.
    for (const RaftLog::SnapshotMark &mark : log.snapshots) {
        if (mark.index > survivor.lastIndex && mark.index <= survivor.keptIndex) {
            survivor.lastIndex = mark.index;
            survivor.term = mark.term;
        }
    }
    const LogReplay::Reach agreed = files.replay->resultOfApplying(RecoveryChoice::Apply::Agreed);
    // A recovery keeps only the entries before WAL damage, even if a higher commit index follows it.
    if (survivor.flaw == Flaw::Damaged && agreed.stop == LogReplay::Stop::DamagedLog)
        survivor.keptIndex = std::min(survivor.keptIndex, agreed.lastIndex);
    if (files.facts().loss || files.has(MemberFault::Kind::NoDatabase))
        return survivor;
    if (survivor.keptIndex == files.databaseIndex)
        survivor.revision = files.replay->resultOfApplying(RecoveryChoice::Apply::None).revision;
    else if (survivor.keptIndex == agreed.lastIndex)
        survivor.revision = agreed.revision;
    if (survivor.revision > 0 && survivor.revision <= files.facts().position.value)
        keepNewestChanges(survivor, *files.contents, stop);
    return survivor;
}

bool shouldForceNewCluster(const MemberFiles &files)
{
    return files.mayHaveV2Keys && !files.isInUse && flawOfFiles(files) == Survivor::Flaw::None &&
           files.log->facts().commit >= files.replay->committedIndex();
}

} // namespace etcdscope

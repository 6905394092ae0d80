// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/logreplay.h"

#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/replay/replayedkeys.h"
#include "core/analysis/datadir/replay/requestapplier.h"
#include "core/analysis/datadir/replay/solevoter.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 longReplay = 10'000; // a replay of more entries reports its progress

/// Whether the database is known to be the state to which the next WAL entry applies. Without an applied
/// index, that is true only for an empty database of a cluster that was not restored.
bool isStartKnown(const RaftLog &log, const SnapshotContents &database)
{
    if (database.facts.appliedIndex != 0)
        return database.facts.appliedIndex > 0;
    // A restore writes a snapshot record with term 1. No elected leader ever has that term.
    const bool wasRestored =
        std::ranges::any_of(log.facts().snapshots, [](const RaftLog::SnapshotMark &mark) {
            return mark.index > 0 && mark.term == 1;
        });
    return !wasRestored && database.facts.position.value <= 1;
}

/// Why the WAL has no usable entry after `lastIndex`. Stop::None if the WAL simply ends there.
LogReplay::Stop reasonForEnd(const RaftLog &log, qint64 lastIndex)
{
    using enum RaftLogFault::Kind;
    const RaftLog::Facts &facts = log.facts();
    const bool goesOn = lastIndex < std::max(facts.lastIndex, facts.commit);
    LogReplay::Stop stop = goesOn ? LogReplay::Stop::MissingEntries : LogReplay::Stop::None;
    for (const RaftLogFault &fault : facts.faults) {
        const bool isHere = goesOn ? fault.lastIndex == lastIndex : fault.row >= log.size();
        if (isHere && fault.kind != TornTail && stop != LogReplay::Stop::DamagedLog)
            stop = fault.kind == MissingSegment || fault.kind == MissingEntries
                       ? LogReplay::Stop::MissingEntries
                       : LogReplay::Stop::DamagedLog;
    }
    return stop;
}

void storeReplayedRecords(SnapshotContents &contents, BucketRecords records, qint64 index, qint64 term)
{
    contents.records = std::move(records);
    std::map<QByteArray, QByteArray> &meta = contents.records["meta"];
    meta["consistent_index"] = storedNumber(index);
    if (meta.contains("term")) // etcd stores the term since 3.5
        meta["term"] = storedNumber(term);
    contents.decodeRecords();
}

} // namespace

std::shared_ptr<const LogReplay> LogReplay::run(const RaftLog &log, SnapshotContents &contents,
                                                RecoveryChoice::Apply apply, SnapshotProgress &progress)
{
    const auto replay = std::make_shared<LogReplay>();
    const SoleVoter soleVoter(log, contents);
    const qint64 storedIndex = contents.facts.appliedIndex;
    replay->m_agreedIndex = soleVoter.extendCommitIndex(std::max(storedIndex, log.facts().commit));

    ReplayedKeys keys(contents);
    RequestApplier applier(log, contents, keys);
    Reach &reach = replay->m_all;
    reach = {.lastIndex = storedIndex, .revision = keys.revision(), .keys = keys.keyCount()};
    replay->m_stored = replay->m_agreed = reach;

    const bool isLong = storedIndex >= 0 && log.facts().lastIndex - storedIndex > longReplay;
    if (isLong) {
        progress.done = 0;
        progress.total = log.facts().lastIndex - storedIndex;
    }
    std::optional<RequestApplier::State> chosen;
    VersionNumber chosenChanges = 0;
    qint64 chosenTerm = 0;
    const bool knowsStart = isStartKnown(log, contents);
    while (reach.stop == Stop::None && reach.lastIndex < log.facts().lastIndex) {
        if (progress.stop.isStopped())
            return nullptr;
        const std::optional<qsizetype> row = log.rowOf(reach.lastIndex + 1);
        if (!row)
            break;
        const RaftLog::Entry entry = log.at(*row);
        const bool isAgreed = entry.index <= replay->m_agreedIndex;
        if (apply == RecoveryChoice::Apply::Agreed && !isAgreed && !chosen)
            chosen = applier.state();

        RequestApplier::Result result;
        if (!knowsStart)
            result.stop = Stop::UnknownStart;
        else if (entry.mayBeOverwritten && !soleVoter.wasOnlyVoterAt(entry.index))
            result.stop = Stop::DamagedLog;
        else
            result = applier.apply(*row);
        reach.stop = result.stop;
        if (result.stop != Stop::None)
            break;

        reach = {entry.index, reach.requests + 1, keys.revision(), keys.keyCount()};
        replay->m_outcomes.push_back({quint32(reach.revision - replay->m_stored.revision),
                                      quint8(result.effect), quint8(result.branch)});
        if (isAgreed)
            replay->m_agreed = reach;
        if (!chosen) {
            chosenChanges = keys.changeCount();
            chosenTerm = entry.term;
        }
        if (isLong)
            progress.done.store(reach.requests, std::memory_order_relaxed);
    }

    if (reach.stop == Stop::None)
        reach.stop = reasonForEnd(log, reach.lastIndex);
    reach.isCutShort = reach.stop != Stop::None;
    // m_agreed is the result for the committed entries only. Give it the replay's stop reason if the replay
    // stopped among them, or if they reach the WAL's end, where damage may hide a later commit index.
    const bool endsWithLog = reach.lastIndex >= log.facts().lastIndex;
    if (reach.lastIndex < replay->m_agreedIndex ||
        (endsWithLog && reach.lastIndex == replay->m_agreed.lastIndex))
        replay->m_agreed = reach;

    if (const Reach wanted = replay->resultOfApplying(apply); wanted.requests > 0) {
        if (!chosen)
            chosen = applier.state();
        storeReplayedRecords(contents, std::move(chosen->records), wanted.lastIndex, chosenTerm);
        contents.facts.appliedRequests = wanted.requests;
        replay->m_usersWithoutPassword = chosen->usersWithoutPassword;
        if (chosenChanges > 0) {
            keys.moveInto(contents, chosenChanges);
            if (!contents.order.build(progress.stop))
                return nullptr;
        }
    }
    return replay;
}

LogReplay::Reach LogReplay::resultOfApplying(RecoveryChoice::Apply apply) const
{
    return apply == RecoveryChoice::Apply::None     ? m_stored
           : apply == RecoveryChoice::Apply::Agreed ? m_agreed
                                                    : m_all;
}

std::optional<RequestOutcome> LogReplay::outcomeOf(qint64 index) const
{
    if (index <= m_stored.lastIndex || index > m_all.lastIndex)
        return std::nullopt;
    const auto at = size_t(index - m_stored.lastIndex - 1);
    const ShortOutcome &outcome = m_outcomes[at];
    const auto effect = RequestOutcome::Effect(outcome.effect);
    const qint64 after = m_stored.revision + outcome.revisions;
    const bool hasChanged = effect == RequestOutcome::Effect::Changed;
    return RequestOutcome{.effect = effect,
                          .branch = RequestOutcome::Branch(outcome.branch),
                          .revision = hasChanged ? after : 0,
                          .revisionBefore = hasChanged ? after - 1 : after,
                          .revisionAfter = after < m_all.revision ? after + 1 : 0};
}

} // namespace etcdscope

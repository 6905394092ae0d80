// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/gapfilling.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/replay/requestapplier.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/analysis/datadir/requestwrites.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// An entry of the WAL, and the store's revision just before it.
struct GapAnchor
{
    qint64 index = 1;
    qint64 revision = 1; ///< RevisionBounds::unbounded if the revision is not known
};

/// The WAL entries to replay, from `begin` up to but not including `end`.
struct GapSpan
{
    GapAnchor begin;
    GapAnchor end;
};

bool hasLostRevision(const SnapshotContents &contents, qint64 first, qint64 last)
{
    const auto gap = std::ranges::lower_bound(contents.lostRevisions, first, {}, &DatabaseLoss::Gap::last);
    return first <= last && gap != contents.lostRevisions.end() && gap->first <= last;
}

/// The shortest spans of WAL entries that together cover all lost revisions. Empty if the state of the keys
/// before the first span is unknown.
std::vector<GapSpan> spansOfGaps(const MemberFiles &files, const RequestOutcomes &outcomes, GapAnchor end)
{
    const SnapshotContents &contents = *files.contents;
    std::vector<GapSpan> spans;
    std::optional<GapAnchor> previous;
    const auto add = [&](GapAnchor next) {
        if (previous && hasLostRevision(contents, previous->revision + 1, next.revision))
            spans.push_back({*previous, next});
        previous = next;
    };
    for (qsizetype row = 0; row < files.log->size(); ++row) {
        const RaftLog::Entry entry = files.log->at(row);
        const RevisionBounds before = outcomes.boundsBefore(row);
        if (!entry.isOverwritten && entry.index < end.index && before.isExact())
            add({entry.index, before.low});
    }
    add(end);
    const qint64 start = spans.empty() ? 0 : spans.front().begin.revision;
    if (start < contents.facts.compacted.value || hasLostRevision(contents, 1, start))
        return {};
    return spans;
}

/// Rebuilds the history of a damaged database from WAL requests and from the versions that survived. The
/// replayed keys are checked against the surviving versions.
class GapReplay final
{
public:
    /// `stored` has all surviving versions. `start` has only those before the first replayed request.
    GapReplay(const RaftLog &log, const VersionLog &stored, const SnapshotContents &start, ReplayedKeys &keys,
              const SnapshotProgress &progress)
        : m_log(log)
        , m_reader(log)
        , m_stored(stored)
        , m_start(start)
        , m_keys(keys)
        , m_progress(progress)
        , m_next(start.log.size())
    {
    }

    /// Copies the surviving versions up to `revision` into m_keys. False if they contradict the replay.
    [[nodiscard]] bool copyUpTo(qint64 revision)
    {
        while (m_keys.revision() < revision) {
            for (VersionNumber number = m_next; isStoredUpTo(number, m_keys.revision() + 1); ++number) {
                const StoredVersion version = m_stored.at(number);
                if (!version.isDelete())
                    m_keys.put(version);
                else if (m_keys.find(version.key.toByteArray()))
                    m_keys.remove(version.key);
                else
                    return false;
            }
            if (!m_keys.finishRequest() || !matchesStored())
                return false;
        }
        return true;
    }

    /// Replays all entries before `end`. The WAL must begin with an empty cluster, so that users, leases and
    /// alarms are known at every entry.
    [[nodiscard]] bool replayFromStart(GapAnchor end)
    {
        RequestApplier applier(m_log, SnapshotContents(), m_keys);
        for (qint64 index = 1; index < end.index; ++index) {
            const std::optional<qsizetype> row = certainRow(index);
            if (!row || applier.apply(*row).stop != LogReplay::Stop::None || !matchesStored())
                return false;
        }
        return end.revision == RevisionBounds::unbounded || end.revision == m_keys.revision();
    }

    /// Replays the span, assuming that no missing permission, missing lease or alarm rejected a request.
    /// Reaching the expected final revision proves that only if all requests write, from the first one that
    /// could have been rejected. Otherwise a later request could have created a rejected one's revision.
    [[nodiscard]] bool replay(const GapSpan &span, const RequestOutcomes &outcomes)
    {
        bool isDoubtful = false;
        for (qint64 index = span.begin.index; index < span.end.index; ++index) {
            const std::optional<qsizetype> row = certainRow(index);
            if (!row)
                return false;
            const RequestWrites one(m_log, m_reader, *row);
            if (one.writes.empty() && !one.isRevoke() && !one.isUnknown())
                continue;
            SnapshotContents permissive;
            permissive.records["lease"].try_emplace(storedNumber(one.request.lease));
            for (const RequestWrites::Write &write : one.writes)
                permissive.records["lease"].try_emplace(storedNumber(write.step->lease));
            const RequestApplier::Result result = RequestApplier(m_log, permissive, m_keys).apply(*row);
            const bool hasWritten = result.effect == RequestOutcome::Effect::Changed;
            if (result.stop != LogReplay::Stop::None || (isDoubtful && !hasWritten) || !matchesStored())
                return false;
            if (hasWritten && (!outcomes.isAdmitted(*row) || one.dependsOnExistingData(result.branch)))
                isDoubtful = true;
        }
        return span.end.revision == RevisionBounds::unbounded ? !isDoubtful
                                                              : span.end.revision == m_keys.revision();
    }

private:
    [[nodiscard]] std::optional<qsizetype> certainRow(qint64 index) const
    {
        const std::optional<qsizetype> row = m_log.rowOf(index);
        return row && !m_log.at(*row).mayBeOverwritten ? row : std::nullopt;
    }

    [[nodiscard]] bool isStoredUpTo(VersionNumber number, qint64 revision) const
    {
        return number < m_stored.size() && m_stored.at(number).modRevision <= revision;
    }

    /// Whether the replayed keys match the stored versions up to the current revision. False if cancelled.
    [[nodiscard]] bool matchesStored()
    {
        const auto metadata = [](const StoredVersion &one) {
            return std::tie(one.modRevision, one.createRevision, one.version, one.lease, one.valueSize);
        };
        for (; isStoredUpTo(m_next, m_keys.revision()); ++m_next) {
            const StoredVersion stored = m_stored.at(m_next);
            const std::optional<StoredVersion> found = m_keys.find(stored.key.toByteArray());
            // A deleted key may still exist, if the same transaction created it again.
            const bool matches = stored.isDelete() ? !found || found->createRevision == stored.modRevision
                                                   : found && metadata(*found) == metadata(stored);
            if (!matches && !hasLostRevision(m_start, stored.modRevision, stored.modRevision))
                return false;
        }
        return !m_progress.stop.isStopped();
    }

    const RaftLog &m_log;
    RaftLog::Reader m_reader;
    const VersionLog &m_stored;
    const SnapshotContents &m_start;
    ReplayedKeys &m_keys;
    const SnapshotProgress &m_progress;
    VersionNumber m_next; // the first stored version that was not compared yet
};

/// Replaces the history after `revision` with what `fill` replays. If `fill` fails, the old history stays.
bool replaceHistoryAfter(qint64 revision, const RaftLog &log, SnapshotContents &contents,
                         const SnapshotProgress &progress, const std::function<bool(GapReplay &)> &fill)
{
    const Position newest = std::exchange(contents.facts.position, {revision});
    std::optional<DatabaseLoss> loss = std::exchange(contents.facts.loss, std::nullopt);
    const VersionLog stored = contents.takeLog();
    const VersionNumber kept = stored.countUpTo(revision);
    for (VersionNumber number = 0; number < kept; ++number) {
        const StoredVersion version = stored.at(number);
        // Keep the key's lease. Its record may be missing only because a lost revision revoked it.
        if (version.lease != 0)
            contents.leases.try_emplace(version.lease);
        contents.append(version);
    }
    if (!contents.order.build(progress.stop))
        return false;

    ReplayedKeys keys(contents);
    GapReplay replay(log, stored, contents, keys, progress);
    const bool isFilled = fill(replay) && !hasLostRevision(contents, keys.revision() + 1, newest.value) &&
                          replay.copyUpTo(newest.value);
    if (isFilled) {
        keys.moveInto(contents, keys.changeCount());
        loss->gaps.clear();
        loss->doubted.clear();
        loss->uncertainUpTo = 0;
        loss->isEndLost = false;
    } else {
        for (VersionNumber number = kept; number < stored.size(); ++number)
            contents.append(stored.at(number));
        contents.facts.position = newest;
    }
    contents.facts.loss = std::move(loss);
    contents.decodeRecords();
    return contents.order.build(progress.stop) && isFilled;
}

} // namespace

bool fillGapsFromLog(const MemberFiles &files, SnapshotContents &contents, SnapshotProgress &progress)
{
    const std::optional<DatabaseLoss> &loss = contents.facts.loss;
    const bool isRepairable = loss && !loss->isGarbled && !loss->damagedBuckets.contains("meta");
    const bool hasAppliedIndex = files.databaseIndex > 0 && files.databaseIndex < RevisionBounds::unbounded;
    if (!isRepairable || contents.lostRevisions.empty() || !hasAppliedIndex)
        return false;
    const RaftLog &log = *files.log;
    const GapAnchor end{files.databaseIndex + 1,
                        loss->isEndLost ? RevisionBounds::unbounded : contents.facts.position.value};
    const auto replayAll = [end](GapReplay &replay) { return replay.replayFromStart(end); };
    if (files.canBeRebuilt && replaceHistoryAfter(1, log, contents, progress, replayAll))
        return true;
    if (progress.stop.isStopped() || hasLostRevision(contents, 1, contents.facts.compacted.value))
        return false;

    MemberFiles damaged = files;
    damaged.replay = LogReplay::run(log, contents, RecoveryChoice::Apply::None, progress);
    const auto outcomes = damaged.replay ? RequestOutcomes::match(damaged, progress.stop) : nullptr;
    if (!outcomes)
        return false;
    const std::vector<GapSpan> spans = spansOfGaps(files, *outcomes, end);
    const auto replaySpans = [&](GapReplay &replay) {
        return std::ranges::all_of(spans, [&](const GapSpan &span) {
            return replay.copyUpTo(span.begin.revision) && replay.replay(span, *outcomes);
        });
    };
    return !spans.empty() &&
           replaceHistoryAfter(spans.front().begin.revision, log, contents, progress, replaySpans);
}

} // namespace etcdscope

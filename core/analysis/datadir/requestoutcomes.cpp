// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/requestoutcomes.h"

#include "core/analysis/datadir/databasehistory.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/replay/firstrequests.h"
#include "core/analysis/datadir/replay/storedmessage.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QHashFunctions>
#include <QVersionNumber>
#include <QtEndian>

#include <algorithm>
#include <deque>
#include <unordered_map>
#include <utility>

namespace etcdscope {

/// Determines which WAL entry created which revision. An entry creates one revision or none. The matcher
/// tracks the lowest and highest possible revision before each entry. It narrows these bounds in three
/// passes: backwards from the database's revision, forwards from the start of the WAL, and backwards again.
/// Each step rules out only the impossible.
class RevisionMatcher final
{
public:
    RevisionMatcher(const MemberFiles &files, RequestOutcomes &outcomes, const StopToken &stop)
        : m_files(files)
        , m_log(*files.log)
        , m_reader(m_log)
        , m_history(*files.contents)
        , m_outcomes(outcomes)
        , m_stop(stop)
    {
    }

    void run()
    {
        const qint64 revision = m_files.replay->resultOfApplying(RecoveryChoice::Apply::None).revision;
        m_outcomes.m_base = std::clamp<qint64>(revision, 1, RevisionBounds::unbounded / 2);
        m_outcomes.m_rows.resize(size_t(m_log.size()));
        m_outcomes.m_beginsEmpty = storeWasEmptyAtWalStart();
        if (m_outcomes.m_base != revision || !narrowRevisionBoundsBackwards() ||
            !narrowRevisionBoundsForwards() || !determineOutcomes()) {
            for (RequestOutcomes::Row &row : m_outcomes.m_rows)
                row = {.effect = quint8(row.neverWrites ? Effect::NoChange : Effect::Unknown)};
            m_outcomes.m_numbered.clear();
            m_outcomes.m_beginsEmpty = false;
        }
        if (m_outcomes.m_beginsEmpty)
            resolveByReplay();
        resolveUnappliedRows();
    }

private:
    using Branch = RequestOutcome::Branch;
    using Effect = RequestOutcome::Effect;

    /// A put in the WAL that matches the stored version at `revision`. `hash` covers its keys and values.
    struct Witness
    {
        quint32 hash = 0;
        qint64 revision = 0;
    };
    static constexpr size_t maxWitnesses = 4096;
    static constexpr int neededWitnesses = 16;
    static constexpr qint64 maxTriedRevisions = 8;

    [[nodiscard]] RequestOutcomes::Row &rowAt(qsizetype row) const { return m_outcomes.m_rows[size_t(row)]; }
    [[nodiscard]] bool isApplied(const RaftLog::Entry &entry) const
    {
        return !entry.isOverwritten && entry.index <= m_files.databaseIndex;
    }
    [[nodiscard]] bool isDamaged(QByteArrayView bucketPrefix) const
    {
        const std::optional<DatabaseLoss> &loss = m_files.facts().loss;
        return loss &&
               (loss->isGarbled || std::ranges::any_of(loss->damagedBuckets, [&](const QByteArray &name) {
                    return name.startsWith(bucketPrefix);
                }));
    }

    /// Whether the WAL starts with an empty store. Index 1 alone does not prove that: a restored member's WAL
    /// also begins at 1, with its members and then a snapshot record.
    [[nodiscard]] bool storeWasEmptyAtWalStart() const
    {
        qint64 index = 1;
        std::optional<qsizetype> row = m_log.rowOf(index);
        while (row && m_log.at(*row).isConfChange)
            row = m_log.rowOf(++index);
        return row &&
               std::ranges::none_of(m_log.facts().snapshots, [index](const RaftLog::SnapshotMark &mark) {
                   return mark.index > 0 && mark.index < index;
               });
    }

    [[nodiscard]] RevisionBounds boundsAtEnd() const
    {
        const std::optional<DatabaseLoss> &loss = m_files.facts().loss;
        if (loss && (loss->isGarbled || (loss->isEndLost && loss->looseVersions > 0)))
            return {};
        // If the bucket "meta" is damaged, a lost compaction record may have had a higher revision.
        const bool mayBeHigher = (loss && loss->isEndLost) || isDamaged("meta");
        return {m_outcomes.m_base, mayBeHigher ? RevisionBounds::unbounded : m_outcomes.m_base};
    }

    [[nodiscard]] std::optional<qint64> storedAuthRevision() const
    {
        const QByteArray *const revision = recordIn(m_files.contents->records, "auth", "authRevision");
        if (isDamaged("auth") || !revision || revision->size() != 8)
            return std::nullopt;
        return qFromBigEndian<qint64>(revision->constData());
    }

    [[nodiscard]] bool mustWrite(qsizetype row, const RequestWrites &one, const RevisionBounds &before) const
    {
        return m_outcomes.isAdmitted(row) && std::ranges::all_of(RequestWrites::branches, [&](Branch branch) {
                   return (!one.dependsOnExistingData(branch) && m_history.wouldWrite(one, branch, before)) ||
                          !m_history.mayTakeBranch(one, branch, before);
               });
    }

    [[nodiscard]] RevisionBounds boundsBeforeRequest(qsizetype row, const RequestWrites &one,
                                                     RevisionBounds after) const
    {
        return {after.low - m_history.mayHaveCreatedRevision(one, after.low),
                after.high - mustWrite(row, one, RevisionBounds::exactly(after.high))};
    }

    /// Lowers the lower bound across missing entries, each of which may have created a revision.
    static void widenForMissingEntries(RevisionBounds &bounds, qint64 entries)
    {
        bounds.low = std::max<qint64>(bounds.low - std::max<qint64>(entries, 0), 1);
    }

    /// Narrows `before` and the row's stored bounds to their overlap. False if none is left, or if cancelled.
    [[nodiscard]] bool narrowBounds(qsizetype row, RevisionBounds &before)
    {
        const RevisionBounds known = m_outcomes.boundsBefore(row);
        before = {std::max(before.low, known.low), std::min(before.high, known.high)};
        m_outcomes.setBoundsBefore(row, before);
        return before.low <= before.high && !m_stop.isStopped();
    }

    /// The first pass: narrows the revision bounds from the newest entry to the oldest. It also visits
    /// unapplied entries, as etcd 3.4 stores alarms, and user changes before 3.4.8, without raising its
    /// applied index.
    [[nodiscard]] bool narrowRevisionBoundsBackwards()
    {
        const Accounts &accounts = m_files.contents->accounts;
        const std::optional<qint64> authRevision = storedAuthRevision();
        bool isAuthOff = !accounts.isEnabled && !isDamaged("auth");
        bool hasNoAlarm = m_files.facts().alarms.empty() && !isDamaged("alarm");
        RevisionBounds now = boundsAtEnd();
        qint64 next = m_files.databaseIndex + 1;
        m_hashes.resize(size_t(m_log.size()));
        for (qsizetype row = m_log.size() - 1; row >= 0 && !m_stop.isStopped(); --row) {
            if (m_log.at(row).isOverwritten)
                continue;
            const RequestWrites one(m_log, m_reader, row);
            const qint64 missing = std::exchange(next, one.entry.index) - one.entry.index - 1;
            const bool isObscure = one.isUnknown() || one.entry.mayBeOverwritten;
            isAuthOff = isAuthOff && !isObscure && missing <= 0 && one.request.name != "auth-disable";
            hasNoAlarm = hasNoAlarm && !isObscure && missing <= 0 && one.request.name != "alarm-deactivate";
            RequestOutcomes::Row &stored = rowAt(row);
            stored.neverWrites = !isObscure && one.writes.empty() && !one.isRevoke() && !one.isTransaction();
            stored.namesWrites = !one.writes.empty();
            stored.isTransaction = one.isTransaction();
            stored.writesOnFailure =
                std::ranges::count(one.writes, Branch::Failure, &RequestWrites::Write::branch) > 0;
            if (isObscure || missing > 0 || one.request.name == "auth-enable")
                m_authMayBeOnFrom = row;
            if (isObscure || missing > 0 || one.request.name == "alarm-activate")
                m_alarmMayBeOnFrom = row;
            if (!isApplied(one.entry))
                continue;
            stored.hasNoAlarm = hasNoAlarm;
            // Only root is certainly permitted, because releases differ in what other users may do.
            stored.isPermitted = isAuthOff || (!isObscure && one.request.authRevision == authRevision &&
                                               accounts.rolesOf(one.request.user).contains(rootName));
            widenForMissingEntries(now, std::min(missing, m_files.databaseIndex - one.entry.index));
            const qint64 after = now.low;
            if (!stored.neverWrites)
                now = boundsBeforeRequest(row, one, now);
            recordRevisionEvidence(row, one, now.low < after && !isObscure ? after : 0);
            if (!narrowBounds(row, now))
                return false;
        }
        return !m_stop.isStopped();
    }

    void recordRevisionEvidence(qsizetype row, const RequestWrites &one, qint64 revision)
    {
        using Comparison = LoggedRequest::Comparison;
        size_t hash = 0;
        for (const RequestWrites::Write &write : one.writes)
            hash = qHashMulti(hash, write.step->key, write.step->value);
        m_hashes[size_t(row)] = quint32(hash);
        // A conditional write is evidence for its revision only if it compares with a specific version or mod
        // revision. Others, such as "create the key unless it exists", are often repeated by clients.
        const auto &comparisons = one.request.step.comparisons;
        const auto namesVersion = [](const Comparison &test) {
            return test.test == Comparison::Test::Equal && test.number > 0 &&
                   (test.target == Comparison::Target::Modified ||
                    test.target == Comparison::Target::Version);
        };
        if (revision == 0 || !(comparisons.empty() || std::ranges::any_of(comparisons, namesVersion)))
            return;
        const auto [first, end] = m_history.versionsOf(revision);
        if (first == end || m_files.contents->log.isDelete(first))
            return;
        m_witnesses.push_front({quint32(hash), revision});
        if (m_witnesses.size() > maxWitnesses)
            m_witnesses.pop_back();
    }

    /// The possible revisions before the WAL's first entry. Once older segments are purged, a put that
    /// matches a stored version may be just a failed retry of the purged request that wrote it. The matcher's
    /// only assumption is that of 16 such puts, each unique in the WAL and in the database's order, at least
    /// one really wrote its version.
    [[nodiscard]] RevisionBounds boundsAtStart()
    {
        if (m_outcomes.m_beginsEmpty)
            return RevisionBounds::exactly(1);
        std::unordered_map<quint32, qint64> counts;
        for (const Witness &witness : m_witnesses)
            counts[witness.hash] = 0;
        for (const quint32 hash : std::exchange(m_hashes, {})) {
            if (const auto count = counts.find(hash); count != counts.end())
                ++count->second;
        }
        int found = 0;
        for (const Witness &witness : m_witnesses) {
            if (counts[witness.hash] == 1 && ++found == neededWitnesses)
                return {1, witness.revision - 1};
        }
        return {};
    }

    [[nodiscard]] bool narrowRevisionBoundsForwards()
    {
        RevisionBounds now = boundsAtStart();
        std::optional<qint64> last;
        const auto skipTo = [&](qint64 index) {
            const qint64 missing = last ? std::max<qint64>(index - *last - 1, 0) : 0;
            now.high += std::min(missing, RevisionBounds::unbounded - now.high);
            last = index;
        };
        for (qsizetype row = 0; row < m_log.size(); ++row) {
            if (!isApplied(m_log.at(row)))
                continue;
            skipTo(m_log.at(row).index);
            if (!narrowBounds(row, now))
                return false;
            RequestOutcomes::Row &stored = rowAt(row);
            if (stored.neverWrites)
                continue;
            stored.isPermitted = stored.isPermitted || (m_outcomes.m_beginsEmpty && row < m_authMayBeOnFrom);
            stored.hasNoAlarm = stored.hasNoAlarm || (m_outcomes.m_beginsEmpty && row < m_alarmMayBeOnFrom);
            if (row + 1 < m_log.size() && m_outcomes.boundsBefore(row + 1).isExact()) {
                now = {}; // no need to decode this row: the revision before the next one is already known
                continue;
            }
            const RequestWrites one(m_log, m_reader, row);
            now = {now.low + mustWrite(row, one, RevisionBounds::exactly(now.low)),
                   now.high + (now.high < RevisionBounds::unbounded &&
                               m_history.mayHaveCreatedRevision(one, now.high + 1))};
        }
        skipTo(m_files.databaseIndex + 1);
        m_end = {std::max(now.low, boundsAtEnd().low), std::min(now.high, boundsAtEnd().high)};
        return !last || m_end.low <= m_end.high;
    }

    [[nodiscard]] bool determineOutcomes()
    {
        RevisionBounds now = m_end;
        qint64 next = m_files.databaseIndex + 1;
        for (qsizetype row = m_log.size() - 1; row >= 0; --row) {
            const RaftLog::Entry entry = m_log.at(row);
            if (!isApplied(entry))
                continue;
            widenForMissingEntries(now, std::exchange(next, entry.index) - entry.index - 1);
            if (rowAt(row).neverWrites) {
                rowAt(row).effect = quint8(Effect::NoChange);
                if (!narrowBounds(row, now))
                    return false;
                continue;
            }
            // Fast path: the bounds prove that the row created one revision, so it need not be read again.
            const RevisionBounds before = m_outcomes.boundsBefore(row);
            const bool madeRevision = before.isExact() && now.isExact() && now.low == before.low + 1;
            if (madeRevision && !rowAt(row).writesOnFailure && !entry.mayBeOverwritten) {
                rowAt(row).effect = quint8(Effect::Changed);
                rowAt(row).branch = quint8(rowAt(row).isTransaction ? Branch::Success : Branch::Unknown);
                m_outcomes.m_numbered.push_back(quint32(row));
                now = before;
                continue;
            }
            const RequestWrites one(m_log, m_reader, row);
            const RevisionBounds after = std::exchange(now, boundsBeforeRequest(row, one, now));
            if (!narrowBounds(row, now))
                return false;
            if (!one.entry.mayBeOverwritten)
                determineOutcome(row, one, now, after);
        }
        std::ranges::reverse(m_outcomes.m_numbered);
        return true;
    }

    [[nodiscard]] bool mayHaveWritten(const RequestWrites &one, qint64 first, qint64 last) const
    {
        if (last - first >= maxTriedRevisions)
            return !one.isTransaction() || !one.writes.empty();
        for (qint64 revision = first; revision <= last; ++revision) {
            if (m_history.mayHaveCreatedRevision(one, revision))
                return true;
        }
        return false;
    }

    void determineOutcome(qsizetype row, const RequestWrites &one, const RevisionBounds &before,
                          const RevisionBounds &after)
    {
        const bool hasWritten = after.low > before.high || mustWrite(row, one, before);
        const bool isIdle =
            !hasWritten && !mayHaveWritten(one, before.low + 1, std::min(after.high, before.high + 1));
        const qint64 revision = hasWritten && before.isExact() ? before.low + 1 : 0;
        bool isRefused = isIdle && !one.isUnknown();
        int possible = 0;
        Branch taken = Branch::Unknown;
        for (const Branch branch : RequestWrites::branches) {
            if ((hasWritten && !one.isTransaction()) || !m_history.mayTakeBranch(one, branch, before))
                continue;
            const bool wouldWrite = m_history.wouldWrite(one, branch, before);
            isRefused = isRefused && wouldWrite;
            const bool wasCarriedOut =
                hasWritten || (m_outcomes.isAdmitted(row) && !one.dependsOnExistingData(branch));
            const bool fits = revision > 0 ? m_history.mayHaveCreatedRevision(one, branch, revision)
                              : hasWritten
                                  ? std::ranges::count(one.writes, branch, &RequestWrites::Write::branch) > 0
                                  : !(isIdle && wouldWrite && wasCarriedOut);
            if (fits)
                taken = ++possible == 1 && wasCarriedOut ? branch : Branch::Unknown;
        }
        rowAt(row).effect = quint8(hasWritten  ? Effect::Changed
                                   : isRefused ? Effect::Refused
                                   : isIdle    ? Effect::NoChange
                                               : Effect::Unknown);
        rowAt(row).branch = quint8(one.isTransaction() && !isRefused ? taken : Branch::Unknown);
        if (revision > 0 && m_outcomes.boundsBefore(row).isExact())
            m_outcomes.m_numbered.push_back(quint32(row));
    }

    [[nodiscard]] bool isOutcomeIncomplete(qsizetype row) const
    {
        const RequestOutcomes::Row &one = rowAt(row);
        const auto effect = Effect(one.effect);
        const bool lacksRevision = effect == Effect::Changed && !m_outcomes.boundsBefore(row).isExact();
        const bool lacksBranch = one.isTransaction && Branch(one.branch) == Branch::Unknown;
        return effect == Effect::Unknown || lacksRevision || (lacksBranch && effect != Effect::Refused);
    }

    [[nodiscard]] bool agreesWithDatabase(const ReplayedRow &one) const
    {
        const RevisionBounds bounds = m_outcomes.boundsBefore(one.row);
        const auto effect = Effect(rowAt(one.row).effect);
        return bounds.low <= one.revisionBefore && one.revisionBefore <= bounds.high &&
               (effect == Effect::Unknown || (effect == Effect::Changed) == (one.effect == Effect::Changed));
    }

    /// Replays the WAL from its first entry to find outcomes that are still unknown. A compacted database
    /// alone does not show which requests were rejected.
    void resolveByReplay()
    {
        qsizetype last = m_log.size() - 1;
        while (last >= 0 && !(isApplied(m_log.at(last)) && isOutcomeIncomplete(last)))
            --last;
        if (last < 0)
            return;
        // Replay one more entry, so that the outcome of row `last` is also checked against the database.
        const qint64 lastIndex = std::min(m_log.at(last).index + 1, m_files.databaseIndex);
        const std::vector<ReplayedRow> rows = replayFirstRequests(m_log, lastIndex, m_stop);
        if (rows.empty() ||
            !std::ranges::all_of(rows, [this](const auto &one) { return agreesWithDatabase(one); }))
            return;
        std::vector<quint32> numbered;
        for (const ReplayedRow &one : rows) {
            m_outcomes.setBoundsBefore(one.row, RevisionBounds::exactly(one.revisionBefore));
            if (rowAt(one.row).neverWrites)
                continue;
            rowAt(one.row).effect = quint8(one.effect);
            rowAt(one.row).branch = quint8(one.branch);
            if (one.effect == Effect::Changed)
                numbered.push_back(quint32(one.row));
        }
        const std::vector<quint32> &others = m_outcomes.m_numbered;
        numbered.insert(numbered.end(), std::ranges::upper_bound(others, quint32(rows.back().row)),
                        others.end());
        m_outcomes.m_numbered = std::move(numbered);
    }

    void resolveUnappliedRows()
    {
        // etcd 3.4 does not store its applied index with every entry. Until the next change of a key, the
        // database may already contain an entry's effect on leases or users. The replay then rejects the
        // entry as a duplicate, although etcd had accepted it.
        bool mayBeRepeated =
            QVersionNumber::fromString(QLatin1String(m_files.version)) < QVersionNumber(3, 5);
        RevisionBounds now = boundsAtEnd();
        for (qsizetype row = 0; row < m_log.size() && !m_stop.isStopped(); ++row) {
            const RaftLog::Entry entry = m_log.at(row);
            if (isApplied(entry))
                continue;
            const std::optional<RequestOutcome> outcome =
                entry.isOverwritten ? std::nullopt : m_files.replay->outcomeOf(entry.index);
            if (!outcome) {
                const bool isIdle = entry.isOverwritten || rowAt(row).neverWrites;
                rowAt(row).effect = quint8(isIdle ? Effect::NoChange : Effect::Unknown);
                if (!entry.isOverwritten && m_files.databaseIndex > 0)
                    m_outcomes.setBoundsBefore(row, {.low = now.low});
                continue;
            }
            mayBeRepeated = mayBeRepeated && outcome->effect != Effect::Changed;
            const bool isSecondTry =
                mayBeRepeated && outcome->effect == Effect::Refused && !rowAt(row).namesWrites;
            rowAt(row).effect = quint8(isSecondTry ? Effect::NoChange : outcome->effect);
            rowAt(row).branch = quint8(outcome->branch);
            m_outcomes.setBoundsBefore(
                row, outcome->revision > 0 ? RevisionBounds::exactly(outcome->revision - 1) : now);
            if (outcome->revision > 0) {
                now = RevisionBounds::exactly(outcome->revision);
                m_outcomes.m_numbered.push_back(quint32(row));
            }
        }
    }

    const MemberFiles &m_files;
    const RaftLog &m_log;
    RaftLog::Reader m_reader;
    const DatabaseHistory m_history;
    RequestOutcomes &m_outcomes;
    const StopToken &m_stop;
    std::vector<quint32> m_hashes;   // per row, a hash of the keys and values that it writes
    std::deque<Witness> m_witnesses; // only the oldest maxWitnesses are kept, in WAL order
    // The first row from which authentication, or an alarm, may have been on.
    qsizetype m_authMayBeOnFrom = std::numeric_limits<qsizetype>::max();
    qsizetype m_alarmMayBeOnFrom = std::numeric_limits<qsizetype>::max();
    RevisionBounds m_end; // the bounds after the last applied entry
};

std::shared_ptr<const RequestOutcomes> RequestOutcomes::match(const MemberFiles &files, const StopToken &stop)
{
    auto outcomes = std::make_shared<RequestOutcomes>();
    RevisionMatcher(files, *outcomes, stop).run();
    return stop.isStopped() ? nullptr : outcomes;
}

RequestOutcome RequestOutcomes::at(qsizetype row) const
{
    const auto revisionOf = [this](quint32 numbered) { return boundsBefore(numbered).low + 1; };
    RequestOutcome outcome{.effect = RequestOutcome::Effect(m_rows[size_t(row)].effect),
                           .branch = RequestOutcome::Branch(m_rows[size_t(row)].branch)};
    auto next = std::ranges::lower_bound(m_numbered, quint32(row));
    if (next != m_numbered.begin())
        outcome.revisionBefore = revisionOf(*std::prev(next));
    if (next != m_numbered.end() && *next == quint32(row))
        outcome.revision = revisionOf(*next++);
    if (next != m_numbered.end())
        outcome.revisionAfter = revisionOf(*next);
    return outcome;
}

RevisionBounds RequestOutcomes::boundsBefore(qsizetype row) const
{
    const Row &one = m_rows[size_t(row)];
    return {one.low == Row().low ? 1 : m_base + one.low,
            one.high == Row().high ? RevisionBounds::unbounded : m_base + one.high};
}

void RequestOutcomes::setBoundsBefore(qsizetype row, const RevisionBounds &bounds)
{
    // A bound that does not fit into 32 bits is clamped to a limit of the type, which means "no bound".
    m_rows[size_t(row)].low = qint32(std::clamp<qint64>(bounds.low - m_base, Row().low, Row().high));
    m_rows[size_t(row)].high = qint32(std::clamp<qint64>(bounds.high - m_base, Row().low, Row().high));
}

std::optional<qsizetype> RequestOutcomes::rowOf(qint64 revision) const
{
    const auto revisionOf = [this](quint32 numbered) { return boundsBefore(numbered).low + 1; };
    const auto found = std::ranges::lower_bound(m_numbered, revision, {}, revisionOf);
    return found != m_numbered.end() && revisionOf(*found) == revision ? std::optional(qsizetype(*found))
                                                                       : std::nullopt;
}

bool RequestOutcomes::isAdmitted(qsizetype row) const
{
    return m_rows[size_t(row)].isPermitted && m_rows[size_t(row)].hasNoAlarm;
}

} // namespace etcdscope

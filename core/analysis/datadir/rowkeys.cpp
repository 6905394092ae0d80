// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/keytrail.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/analysis/datadir/touchfate.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <utility>

namespace etcdscope {

namespace {

/// Finds the keys that one row writes, and then walks the WAL backwards until their former values are known.
class FormerValueSearch final
{
public:
    FormerValueSearch(const MemberFiles &files, const RequestOutcomes &outcomes, qsizetype row,
                      const StopToken &stop, std::optional<QByteArray> only)
        : m_files(files)
        , m_log(*files.log)
        , m_reader(m_log)
        , m_outcomes(outcomes)
        , m_history(*files.contents)
        , m_row(row)
        , m_one(m_log, m_reader, row)
        , m_before(outcomes.boundsBefore(row))
        , m_stop(stop)
        , m_only(std::move(only))
    {
    }

    [[nodiscard]] RowKeys findKeysAndPreviousValues()
    {
        const bool hasRange = m_one.isRevoke() || std::ranges::any_of(m_one.writes, &Write::isRange);
        const bool isStored = m_history.isIntact() && m_before.isExact() &&
                              m_before.low <= newestStoredRevision() &&
                              m_before.low >= m_files.facts().compacted.value;
        for (const Write &write : m_one.writes) {
            if (!write.isRange())
                addKey(write.step->key);
        }
        if (hasRange)
            addKeysFromDatabase();
        const bool isLogWhole = hasRange && !isStored && addKeysFromLog();
        m_result.mayLackKeys = hasRange && !isStored && !isLogWhole;
        findPreviousValues();
        for (auto found = m_found.begin(); found != m_found.end() && !m_stop.isStopped(); ++found)
            addWritesOfKeyToResult(found->first, found->second.former);
        return std::move(m_result);
    }

private:
    using Doubt = FormerValue::Doubt;
    using Fate = KeyTouch::Fate;
    using Presence = TouchFate::Presence;
    using Source = FormerValue::Source;
    using Write = RequestWrites::Write;

    struct Found
    {
        FormerValue former = {};
        // Tracked separately, because a put with ignore_value or ignore_lease supplies only one of the two.
        bool hasValue = false;
        bool hasLease = false;
    };
    struct Revocation
    {
        qsizetype row = 0;
        bool wasRun = false;
    };

    [[nodiscard]] qint64 newestStoredRevision() const { return m_files.facts().position.value; }

    void addKey(const QByteArray &key)
    {
        if ((m_only && key != *m_only) || m_found.contains(key))
            return;
        if (m_found.size() == RowKeys::maxKeys)
            m_result.isCut = true;
        else
            m_open.emplace(key, &m_found[key]);
    }

    void addKeysFromDatabase()
    {
        const VersionLog &log = m_files.contents->log;
        const auto consider = [&](VersionNumber number) {
            const QByteArray key = log.key(number).toByteArray();
            const DatabaseHistory::State state = m_history.stateOf(key, m_before);
            if (!state.isKnown ||
                (state.version && (!m_one.isRevoke() || state.version->lease == m_one.request.lease)))
                addKey(key);
        };
        const auto goesOn = [this] { return !m_stop.isStopped() && !m_result.isCut; };
        const VersionNumber end = log.countUpTo(m_before.high);
        for (VersionNumber number = 0; m_one.isRevoke() && number < end && goesOn(); ++number) {
            if (m_one.request.lease != 0 && log.at(number).lease == m_one.request.lease)
                consider(number);
        }
        for (const Write &write : m_one.writes) {
            for (const KeyOrder::Life &life : m_files.contents->order.within(write.range())) {
                if (!goesOn())
                    return;
                if (life.number < end)
                    consider(life.number);
            }
        }
        if (const qint64 revision = m_outcomes.at(m_row).revision; revision > 0) {
            for (auto [number, last] = m_history.versionsOf(revision); number < last && goesOn(); ++number)
                addKey(log.key(number).toByteArray());
        }
    }

    /// Adds the keys of earlier puts that the row's range delete or lease revocation may remove. Returns
    /// whether the WAL is complete from the cluster's start up to the row.
    [[nodiscard]] bool addKeysFromLog()
    {
        bool isWhole = m_outcomes.storeWasEmptyAtWalStart();
        qint64 index = 0;
        for (qsizetype row = 0; row < m_row && !m_stop.isStopped() && !m_result.isCut; ++row) {
            const RequestWrites earlier(m_log, m_reader, row);
            if (earlier.entry.isOverwritten)
                continue;
            isWhole = isWhole && !earlier.isUnknown() && !earlier.entry.mayBeOverwritten &&
                      earlier.entry.index == ++index;
            for (const Write &put : earlier.writes) {
                const auto covers = [&put](const Write &write) {
                    return write.isRange() && write.range().contains(put.step->key);
                };
                if (!put.isDelete() &&
                    (m_one.isRevoke() ? put.step->lease == m_one.request.lease && put.step->lease != 0
                                      : std::ranges::any_of(m_one.writes, covers)))
                    addKey(put.step->key);
            }
        }
        return isWhole && index + 1 == m_one.entry.index;
    }

    static void addDoubt(FormerValue &former, Doubt reason)
    {
        if (former.doubt == Doubt::None)
            former.doubt = reason;
    }

    void setSourceRow(FormerValue &former, qsizetype row, const RequestWrites &one) const
    {
        former.row = row;
        former.index = one.entry.index;
        former.user = one.request.user;
    }

    [[nodiscard]] bool reserveValueBytes(qint64 bytes)
    {
        m_valueBytes += bytes;
        return m_only || m_valueBytes <= RowKeys::maxValueBytes;
    }

    void useStoredVersion(Found &found, const std::optional<StoredVersion> &version)
    {
        FormerValue &former = found.former;
        if (version && !found.hasLease)
            former.lease = version->lease;
        if (found.hasValue)
            return;
        former.source = version ? Source::Database : Source::Absent;
        if (!version)
            return;
        former.revision = version->modRevision;
        if (reserveValueBytes(version->valueSize))
            former.value = m_history.valueOf(*version);
        if (const std::optional<qsizetype> row = m_outcomes.rowOf(version->modRevision))
            setSourceRow(former, *row, RequestWrites(m_log, m_reader, *row));
    }

    void resolveFromDatabase(const RevisionBounds &at)
    {
        std::erase_if(m_open, [&](const auto &open) {
            const DatabaseHistory::State state =
                m_stop.isStopped() ? DatabaseHistory::State() : m_history.stateOf(open.first, at);
            if (state.isKnown && !(state.version && resolveIfRevoked(*open.second, state.version->lease)))
                useStoredVersion(*open.second, state.version);
            return state.isKnown;
        });
    }

    /// If the backward search has passed a revocation of `lease`, marks the key as absent and returns true.
    /// If it is uncertain that this deleted the key, only sets FormerValue::doubt.
    [[nodiscard]] bool resolveIfRevoked(Found &found, qint64 lease)
    {
        const auto revocation = m_revoked.find(lease);
        if (lease == 0 || found.hasLease || revocation == m_revoked.end())
            return false;
        if (!revocation->second.wasRun || found.former.doubt != Doubt::None) {
            addDoubt(found.former, Doubt::MayBeRefused);
            return false;
        }
        found.former = {.source = Source::Absent};
        setSourceRow(found.former, revocation->second.row,
                     RequestWrites(m_log, m_reader, revocation->second.row));
        return true;
    }

    /// Updates the key's former value from one earlier write. Returns true if the key's search is finished.
    [[nodiscard]] bool resolveFromWrite(qsizetype row, const RequestWrites &one, const TouchFate &fates,
                                        const Write &write, const QByteArray &key, Found &found)
    {
        const KeyTouch touch = fates.describeWriteToKey(&write, key, Presence::Unknown);
        FormerValue &former = found.former;
        if (!touch.mayHaveTakenEffect())
            return false;
        const bool isCertain = touch.fate == Fate::Done || fates.wasRun(&write);
        if (!isCertain)
            addDoubt(former, touch.fate == Fate::BranchUnknown ? Doubt::BranchUnknown : Doubt::MayBeRefused);
        if (touch.isDelete) {
            if (isCertain && !found.hasValue) {
                former.source = Source::Absent;
                setSourceRow(former, row, one);
            }
            return isCertain;
        }
        if (!write.step->keepsLease && !found.hasLease) {
            if (resolveIfRevoked(found, touch.lease))
                return true;
            former.lease = touch.lease;
            found.hasLease = true;
        }
        if (!touch.keepsValue && !std::exchange(found.hasValue, true)) {
            former.revision = touch.fate == Fate::Done ? fates.outcome().revision : 0;
            const std::optional<StoredVersion> stored = m_history.newest(key, former.revision);
            former.source = stored && stored->modRevision == former.revision && m_history.isIntact()
                                ? Source::Database
                                : Source::Log;
            if (reserveValueBytes(write.step->value.size()))
                former.value = write.step->value;
            setSourceRow(former, row, one);
        }
        return found.hasValue && found.hasLease;
    }

    void resolveFromRow(qsizetype row, const RequestWrites &one)
    {
        std::optional<TouchFate> fates; // created on demand, because few rows write a searched key
        if (one.isRevoke() && m_outcomes.at(row).effect != RequestOutcome::Effect::NoChange &&
            m_outcomes.at(row).effect != RequestOutcome::Effect::Refused)
            m_revoked[one.request.lease] = {row, TouchFate(m_history, m_outcomes, one, row).wasRun(nullptr)};
        for (auto write = one.writes.rbegin(); write != one.writes.rend(); ++write) {
            const KeyRange range = write->range();
            for (auto open = m_open.lower_bound(range.begin);
                 open != m_open.end() && range.contains(open->first) && !m_stop.isStopped();) {
                if (!fates)
                    fates.emplace(m_history, m_outcomes, one, row);
                open = resolveFromWrite(row, one, *fates, *write, open->first, *open->second)
                           ? m_open.erase(open)
                           : std::next(open);
            }
        }
    }

    void findPreviousValues()
    {
        bool hasAsked = m_before.high <= newestStoredRevision();
        bool hasGap = false;
        qint64 next = m_one.entry.index;
        resolveFromDatabase(m_before);
        for (qsizetype row = m_row - 1; row >= 0 && !m_open.empty() && !m_stop.isStopped(); --row) {
            if (m_log.at(row).isOverwritten)
                continue;
            const RequestWrites one(m_log, m_reader, row);
            const bool isGap = std::exchange(next, one.entry.index) != one.entry.index + 1 ||
                               one.isUnknown() || one.entry.mayBeOverwritten;
            if (isGap && !std::exchange(hasGap, true)) {
                for (const auto &[key, found] : m_open)
                    addDoubt(found->former, Doubt::GapInLog);
            }
            resolveFromRow(row, one);
            if (!hasAsked && m_outcomes.boundsBefore(row).high <= newestStoredRevision()) {
                hasAsked = true;
                resolveFromDatabase(m_outcomes.boundsBefore(row));
            }
        }
        for (auto open = m_open.begin(); open != m_open.end() && !m_stop.isStopped(); ++open)
            resolveOlderThanLog(open->first, *open->second, hasGap, next);
    }

    /// Looks in the database for a key that the WAL did not resolve. The WAL begins at `firstIndex`.
    void resolveOlderThanLog(const QByteArray &key, Found &found, bool hasGap, qint64 firstIndex)
    {
        if (m_outcomes.storeWasEmptyAtWalStart() && !hasGap)
            return useStoredVersion(found, std::nullopt);
        const std::optional<StoredVersion> stored = m_history.newest(key, m_before.high);
        const bool isBefore = stored && (stored->modRevision <= m_before.low || !m_history.isIntact());
        if (!isBefore || stored->isDelete())
            return;
        if (!m_history.isIntact())
            addDoubt(found.former, Doubt::Damage);
        else if (!m_history.stateOf(key, {m_before.low, std::min(m_before.high, newestStoredRevision())})
                      .isKnown ||
                 firstIndex > m_files.databaseIndex + 1)
            addDoubt(found.former, Doubt::GapInLog);
        if (!resolveIfRevoked(found, stored->lease))
            useStoredVersion(found, stored);
    }

    void addWritesOfKeyToResult(const QByteArray &key, const FormerValue &former)
    {
        const TouchFate fates(m_history, m_outcomes, m_one, m_row);
        const bool hasValue = former.source == Source::Database || former.source == Source::Log;
        const bool isThere = hasValue && (!m_one.isRevoke() || former.lease == m_one.request.lease);
        const Presence presence = former.doubt != Doubt::None || former.source == Source::OlderThanLog
                                      ? Presence::Unknown
                                  : isThere ? Presence::Present
                                            : Presence::Absent;
        const auto add = [&](const Write *write) {
            KeyTouch touch = fates.describeWriteToKey(write, key, presence);
            const bool isNamed = write && !write->isRange();
            if (!isNamed && touch.fate != Fate::Done && !(hasValue && presence != Presence::Absent))
                return;
            if (!touch.isDelete && !touch.keepsValue)
                touch.value = write->step->value;
            m_result.keys.push_back({std::move(touch), former});
        };
        if (m_one.isRevoke())
            add(nullptr);
        for (const Write &write : m_one.writes) {
            if (write.isRange() ? write.range().contains(key) : write.step->key == key)
                add(&write);
        }
    }

    const MemberFiles &m_files;
    const RaftLog &m_log;
    RaftLog::Reader m_reader;
    const RequestOutcomes &m_outcomes;
    const DatabaseHistory m_history;
    const qsizetype m_row;
    const RequestWrites m_one;
    const RevisionBounds m_before;
    const StopToken &m_stop;
    const std::optional<QByteArray> m_only;
    std::map<QByteArray, Found> m_found;
    std::map<QByteArray, Found *> m_open;             // the keys whose former value is still being searched
    std::unordered_map<qint64, Revocation> m_revoked; // by lease ID; the oldest revocation visited so far
    qint64 m_valueBytes = 0;
    RowKeys m_result;
};

} // namespace

std::optional<RowKeys> keysOfRow(const MemberFiles &files, const RequestOutcomes &outcomes, qsizetype row,
                                 const StopToken &stop, const std::optional<QByteArray> &only)
{
    RowKeys keys = FormerValueSearch(files, outcomes, row, stop, only).findKeysAndPreviousValues();
    return stop.isStopped() ? std::nullopt : std::optional(std::move(keys));
}

} // namespace etcdscope

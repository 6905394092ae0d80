// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/keytrail.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/analysis/datadir/touchfate.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <deque>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

/// Builds the KeyTrail of one key from the rows of the WAL, which must be added in order.
class TrailWalk final
{
public:
    TrailWalk(const MemberFiles &files, const RequestOutcomes &outcomes, const QByteArray &key)
        : m_files(files)
        , m_outcomes(outcomes)
        , m_history(*files.contents)
        , m_key(key)
    {
        if (outcomes.storeWasEmptyAtWalStart())
            m_presence = Presence::Absent;
        else
            markKeyUnknown();
    }

    void addRow(qsizetype row, const RequestWrites &one)
    {
        if (!one.entry.isOverwritten) {
            const qint64 last = std::exchange(m_index, one.entry.index);
            const bool isGap = one.isUnknown() || (last > 0 && one.entry.index != last + 1);
            m_trail.hasGaps = m_trail.hasGaps || isGap;
            if (isGap || one.entry.mayBeOverwritten)
                markKeyUnknown();
        }
        if (one.isRevoke())
            addRevocation(row, one);
        for (const RequestWrites::Write &write : one.writes) {
            if (write.isRange() ? write.range().contains(m_key) : write.step->key == m_key)
                addWrite(row, one, write);
        }
    }

    [[nodiscard]] KeyTrail finish()
    {
        m_trail.steps.assign(m_steps.begin(), m_steps.end());
        m_trail.hasGaps = m_trail.hasGaps || m_index < m_files.databaseIndex;
        return std::move(m_trail);
    }

private:
    using Presence = TouchFate::Presence;

    /// Called where WAL entries are missing. The key may then exist or not, and may have any lease that one
    /// of its stored versions has.
    void markKeyUnknown()
    {
        m_presence = Presence::Unknown;
        if (std::exchange(m_hasStoredLeases, true))
            return;
        for (const KeyOrder::Life &life : m_files.contents->order.within(KeyRange::single(m_key)))
            m_leases.insert(m_files.contents->log.at(life.number).lease);
    }

    void setLeases(std::set<qint64> leases)
    {
        m_leases = std::move(leases);
        m_hasStoredLeases = false;
    }

    void addStep(qsizetype row, const RequestWrites &one, const TouchFate &fate, const KeyTouch &touch,
                 int place)
    {
        m_steps.push_back({.row = row,
                           .index = one.entry.index,
                           .user = one.request.user,
                           .request = one.request.kind,
                           .status = m_files.statusOf(one.entry),
                           .outcome = fate.outcome(),
                           .touch = touch,
                           .place = place});
        if (m_steps.size() > KeyTrail::maxSteps) {
            m_steps.pop_front();
            m_trail.isCut = true;
        }
    }

    void applyDeletion(bool isCertain)
    {
        if (isCertain) {
            m_presence = Presence::Absent;
            setLeases({});
        } else if (m_presence == Presence::Present) {
            m_presence = Presence::Unknown;
        }
    }

    void addRevocation(qsizetype row, const RequestWrites &one)
    {
        const bool mayHaveLease = one.request.lease != 0 && m_leases.contains(one.request.lease);
        if (!mayHaveLease && m_presence != Presence::Unknown)
            return;
        const TouchFate fate(m_history, m_outcomes, one, row);
        const bool hasLease = mayHaveLease && m_presence == Presence::Present && m_leases.size() == 1;
        const KeyTouch touch =
            fate.describeWriteToKey(nullptr, m_key, hasLease ? Presence::Present : Presence::Unknown);
        if (!mayHaveLease && touch.fate != KeyTouch::Fate::Done)
            return;
        addStep(row, one, fate, touch, 0);
        if (touch.mayHaveTakenEffect())
            applyDeletion(touch.fate == KeyTouch::Fate::Done);
    }

    void addWrite(qsizetype row, const RequestWrites &one, const RequestWrites::Write &write)
    {
        const TouchFate fate(m_history, m_outcomes, one, row);
        const KeyTouch touch = fate.describeWriteToKey(&write, m_key, m_presence);
        addStep(row, one, fate, touch, int(&write - one.writes.data()));
        const bool isDone = touch.fate == KeyTouch::Fate::Done;
        if (!touch.mayHaveTakenEffect())
            return;
        if (touch.isDelete)
            return applyDeletion(isDone || fate.wasRun(&write));
        if (write.step->keepsLease)
            return; // this put keeps the key's current lease, so m_leases does not change
        if (isDone) {
            setLeases({touch.lease});
            m_presence = Presence::Present;
        } else {
            m_leases.insert(touch.lease);
            if (m_presence == Presence::Absent)
                m_presence = Presence::Unknown;
        }
    }

    const MemberFiles &m_files;
    const RequestOutcomes &m_outcomes;
    const DatabaseHistory m_history;
    const QByteArray m_key;
    KeyTrail m_trail;
    std::deque<TrailStep> m_steps;
    qint64 m_index = 0;
    Presence m_presence = Presence::Unknown;
    std::set<qint64> m_leases; // the leases that the key may have; 0 = no lease
    bool m_hasStoredLeases = false;
};

} // namespace

std::optional<KeyTrail> trailOf(const MemberFiles &files, const RequestOutcomes &outcomes,
                                const QByteArray &key, const StopToken &stop)
{
    TrailWalk walk(files, outcomes, key);
    RaftLog::Reader reader(*files.log);
    for (qsizetype row = 0; row < files.log->size() && !stop.isStopped(); ++row)
        walk.addRow(row, RequestWrites(*files.log, reader, row));
    return stop.isStopped() ? std::nullopt : std::optional(walk.finish());
}

std::optional<QByteArray> valueOf(const MemberFiles &files, const TrailStep &step)
{
    RaftLog::Reader reader(*files.log);
    const RequestWrites one(*files.log, reader, step.row);
    if (step.touch.isDelete || step.touch.keepsValue || size_t(step.place) >= one.writes.size())
        return std::nullopt;
    return one.writes[size_t(step.place)].step->value;
}

} // namespace etcdscope

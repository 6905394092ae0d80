// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/touchfate.h"

#include "core/analysis/datadir/requestoutcomes.h"

#include <algorithm>

namespace etcdscope {

TouchFate::TouchFate(const DatabaseHistory &history, const RequestOutcomes &outcomes,
                     const RequestWrites &one, qsizetype row)
    : m_history(history)
    , m_one(one)
    , m_outcome(outcomes.at(row))
    , m_before(outcomes.boundsBefore(row))
    , m_isAdmitted(outcomes.isAdmitted(row))
{
}

bool TouchFate::isBranchKnown(const RequestWrites::Write *write) const
{
    return !write || (!write->isNested && (m_outcome.branch != RequestOutcome::Branch::Unknown ||
                                           m_one.request.step.comparisons.empty()));
}

bool TouchFate::wasRun(const RequestWrites::Write *write) const
{
    using Branch = RequestOutcome::Branch;
    const Branch branch = write ? write->branch : Branch::Success;
    const Branch taken = m_outcome.branch == Branch::Unknown ? Branch::Success : m_outcome.branch;
    const bool isAccepted = m_outcome.effect == RequestOutcome::Effect::Changed ||
                            (m_isAdmitted && !m_one.dependsOnExistingData(branch));
    return isBranchKnown(write) && branch == taken && m_outcome.effect != RequestOutcome::Effect::Refused &&
           isAccepted;
}

KeyTouch::Fate TouchFate::effectOnKey(const RequestWrites::Write *write, const QByteArray &key,
                                      Presence presence) const
{
    using Branch = RequestOutcome::Branch;
    using Effect = RequestOutcome::Effect;
    using Fate = KeyTouch::Fate;
    if (m_one.entry.isOverwritten)
        return Fate::Overwritten;
    if (m_outcome.effect == Effect::Refused)
        return Fate::Refused;
    const Branch taken = m_one.request.step.comparisons.empty() ? Branch::Success : m_outcome.branch;
    if (write && taken != Branch::Unknown && write->branch != taken)
        return Fate::OtherBranch;
    if (m_outcome.effect == Effect::NoChange)
        return Fate::NoChange;

    const bool isDelete = !write || write->isDelete();
    if (m_outcome.revision > 0) {
        const std::optional<StoredVersion> made = m_history.newest(key, m_outcome.revision);
        if (made && made->modRevision == m_outcome.revision && m_history.isFreeOfCorruptBytes()) {
            const auto fits = [&](const RequestWrites::Write &other) {
                return (taken == Branch::Unknown || other.branch == taken) &&
                       m_history.mayHaveWritten(other, *made);
            };
            if (!write || (fits(*write) && (wasRun(write) || std::ranges::count_if(m_one.writes, fits) == 1)))
                return Fate::Done;
            if (!fits(*write) && !wasRun(write))
                return Fate::OtherBranch;
        } else if (m_history.hasAllVersionsOf(m_outcome.revision)) {
            return isDelete ? Fate::NoChange : Fate::OtherBranch;
        }
    }
    if (isDelete) {
        if (const DatabaseHistory::State state = m_history.stateOf(key, m_before); state.isKnown) {
            const bool isThere = state.version && (write || state.version->lease == m_one.request.lease);
            presence = isThere ? Presence::Present : Presence::Absent;
        }
        if (presence == Presence::Absent)
            return Fate::NoChange;
    }
    if (!isBranchKnown(write))
        return Fate::BranchUnknown;
    const bool isOnlyWrite =
        write && !write->isRange() && m_outcome.effect == Effect::Changed &&
        std::ranges::count(m_one.writes, write->branch, &RequestWrites::Write::branch) == 1;
    return wasRun(write) && (!isDelete || presence == Presence::Present || isOnlyWrite) ? Fate::Done
                                                                                        : Fate::MayBeRefused;
}

KeyTouch TouchFate::describeWriteToKey(const RequestWrites::Write *write, const QByteArray &key,
                                       Presence presence) const
{
    return {.key = key,
            .isDelete = !write || write->isDelete(),
            .fate = effectOnKey(write, key, presence),
            .branch = m_one.isTransaction() ? write->branch : RequestOutcome::Branch::Unknown,
            .keepsValue = write && write->step->keepsValue,
            .lease = write ? write->step->lease : 0};
}

} // namespace etcdscope

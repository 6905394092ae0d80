// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/deletioncauses.h"

#include "core/base/steadytime.h"
#include "core/keys/feed/livefeed.h"
#include "core/store/leases.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 questionInterval = 100; // milliseconds
constexpr qint64 questionsInBurst = 20;
constexpr qint64 latestAnswer = 2'000; // milliseconds; a lease that is gone later may have ended meanwhile
constexpr size_t maxCauses = 20'000;

} // namespace

DeletionCause causeOfDeletion(bool leaseLives, bool wasLeaseAtItsEnd)
{
    if (leaseLives)
        return DeletionCause::Deleted;
    return wasLeaseAtItsEnd ? DeletionCause::Expired : DeletionCause::LeaseEnded;
}

DeletionCauses::DeletionCauses(const LiveFeed &feed, KeyIndex &index)
    : m_feed(feed)
    , m_index(index)
{
    index.addListener(*this);
    connect(&feed, &LiveFeed::changesTaken, this, &DeletionCauses::addLiveDeletions);
}

DeletionCauses::~DeletionCauses()
{
    m_index.removeListener(*this);
}

void DeletionCauses::useLeaseReadings(std::function<bool(qint64 lease)> wasAtItsEnd)
{
    m_wasAtItsEnd = std::move(wasAtItsEnd);
}

DeletionCause DeletionCauses::causeOf(qint64 lease, qint64 revision) const
{
    if (lease == 0)
        return DeletionCause::Deleted;
    const auto found = m_causes.find({revision, lease});
    return found == m_causes.end() ? DeletionCause::Unknown : found->second;
}

Call<DeletionCause> DeletionCauses::askForCause(qint64 lease) const
{
    const bool wasAtItsEnd = m_wasAtItsEnd && m_wasAtItsEnd(lease);
    return m_leases->state(lease, false)
        .transform([wasAtItsEnd](const Result<LeaseState> &state) -> Result<DeletionCause> {
            if (!state)
                return state.error();
            return causeOfDeletion(state->exists(), wasAtItsEnd);
        });
}

void DeletionCauses::addDeletion(qint64 lease, qint64 revision)
{
    const Deletion deletion{revision, lease};
    const qint64 now = steadyNow();
    const bool isAffordable = m_spentUntil <= now && qint64(m_questions.size()) < questionsInBurst;
    if (lease == 0 || !m_leases || !isAffordable || m_causes.contains(deletion))
        return;
    m_spentUntil = std::max(m_spentUntil, now - questionsInBurst * questionInterval) + questionInterval;
    m_causes[deletion] = DeletionCause::Unknown;
    if (m_causes.size() > maxCauses)
        m_causes.erase(m_causes.begin());
    m_questions[deletion] = askForCause(lease);
    m_questions[deletion].then(this, [this, deletion, now](const Result<DeletionCause> &cause) {
        if (cause && (*cause == DeletionCause::Deleted || steadyNow() - now <= latestAnswer)) {
            m_causes[deletion] = *cause;
            emit causeFound();
        }
        m_questions.erase(Deletion(deletion));
    });
}

void DeletionCauses::keyChanged(const Change &change)
{
    if (!change.isGone || change.leaseBefore == 0)
        return;
    m_unsorted.emplace(change.revision, change.leaseBefore);
    if (qint64(m_unsorted.size()) > questionsInBurst)
        m_unsorted.erase(m_unsorted.begin());
}

void DeletionCauses::keysForgotten()
{
    m_unsorted.clear();
    m_causes.clear();
    m_questions.clear();
}

/// The index also reports deletions that a listing has found, or that happened while the watch was lost.
void DeletionCauses::addLiveDeletions(const WatchedChanges &changes)
{
    const qint64 first = changes.batch->at(changes.begin).modRevision;
    for (const auto &[revision, lease] : std::exchange(m_unsorted, {})) {
        if (revision >= first && revision > changes.caughtUpTo.value && m_feed.isCurrent())
            addDeletion(lease, revision);
    }
}

} // namespace etcdscope

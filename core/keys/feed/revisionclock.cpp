// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/revisionclock.h"

#include "core/base/steadytime.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

void RevisionClock::addMark(const Mark &mark)
{
    if (mark.revision <= 0 || mark.seenBy <= 0)
        return;
    if (m_marks.size() >= maxMarks)
        thinOutOldMarks();
    auto place = std::ranges::lower_bound(m_marks, mark.revision, {}, &Mark::revision);
    // This revision was seen at a time when, by the old marks, it did not exist yet. So the computer's clock
    // was set back by an unknown amount, perhaps between two sessions. Drop the old marks.
    if (place != m_marks.begin() && std::prev(place)->notBeyondAt > mark.seenBy) {
        clear();
        place = m_marks.end();
    }
    const qint64 inherited = place == m_marks.begin() ? 0 : std::prev(place)->notBeyondAt;
    const bool exists = place != m_marks.end() && place->revision == mark.revision;
    const auto next = exists ? std::next(place) : place;
    // If a later revision was already seen before this mark's `notBeyondAt`, that bound is wrong, and is
    // ignored. The mark comes from a member with other data, or from another history.
    const bool isDisproved = next != m_marks.end() && next->seenBy < mark.notBeyondAt;
    Mark merged{mark.revision, mark.seenBy, std::max(inherited, isDisproved ? 0 : mark.notBeyondAt)};
    if (place != m_marks.end())
        merged.seenBy = std::min(merged.seenBy, place->seenBy);

    if (exists) {
        merged.notBeyondAt = std::max(merged.notBeyondAt, place->notBeyondAt);
        *place = merged;
    } else if (place == m_marks.end() && shouldReplaceLastMark(merged)) {
        *--place = merged;
    } else if (place == m_marks.end() || merged.seenBy < place->seenBy || merged.notBeyondAt > inherited) {
        place = m_marks.insert(place, merged);
    } else {
        return; // the neighbouring marks already imply this mark
    }
    for (auto later = std::next(place); later != m_marks.end() && later->notBeyondAt < merged.notBeyondAt;
         ++later)
        later->notBeyondAt = merged.notBeyondAt;
    for (auto earlier = std::make_reverse_iterator(place);
         earlier != m_marks.rend() && earlier->seenBy > merged.seenBy; ++earlier)
        earlier->seenBy = merged.seenBy;
}

/// Marks within one second are merged: a busy watch adds many, and times are shown only to the second.
bool RevisionClock::shouldReplaceLastMark(const Mark &mark) const
{
    return m_marks.size() >= 2 && m_marks.back().seenBy / 1'000 == mark.seenBy / 1'000 &&
           m_marks[m_marks.size() - 2].notBeyondAt == mark.notBeyondAt;
}

/// Frees a quarter of the marks or more. The newest quarter stays. Of the rest, only the last in each time
/// span stays, as it shows how long the store was idle afterwards. The span doubles until enough are gone.
void RevisionClock::thinOutOldMarks()
{
    constexpr size_t quarter = maxMarks / 4;
    constexpr qint64 longestSpan = 128'000; // ms; beyond this, the oldest marks are dropped instead
    for (qint64 span = 2'000; span <= longestSpan && m_marks.size() > 3 * quarter; span *= 2) {
        const size_t old = m_marks.size() - quarter;
        size_t kept = 1; // keep the first mark, where the known times begin
        for (size_t i = 1; i < m_marks.size(); ++i) {
            if (i >= old || m_marks[i].seenBy / span != m_marks[i + 1].seenBy / span)
                m_marks[kept++] = m_marks[i];
        }
        m_marks.resize(kept);
    }
    if (m_marks.size() > 3 * quarter)
        m_marks.erase(m_marks.begin(), m_marks.end() - std::ptrdiff_t(3 * quarter));
}

void RevisionClock::clear()
{
    m_marks.clear();
}

qint64 RevisionClock::now()
{
    constexpr qint64 rounding = 2; // ms; a smaller setback of the clock is only a rounding error
    // A drop in the wall clock's offset from the steady clock means that the wall clock was set back. The
    // thread may be preempted between readings, so two steady readings give bounds for that offset.
    const qint64 before = steadyNow();
    const qint64 time = QDateTime::currentMSecsSinceEpoch();
    const qint64 after = steadyNow();
    if (m_leastLead && time - before + rounding < *m_leastLead) {
        applyClockSetback(*m_leastLead - (time - after));
        m_leastLead.reset();
    }
    m_leastLead = std::max(m_leastLead.value_or(time - after), time - after);
    return time;
}

/// It is unknown which marks were made while the clock was ahead. So only each `notBeyondAt` moves back,
/// which widens the intervals and keeps them correct.
void RevisionClock::applyClockSetback(qint64 milliseconds)
{
    for (Mark &mark : m_marks)
        mark.notBeyondAt = std::max<qint64>(mark.notBeyondAt - milliseconds, 0);
}

std::optional<RevisionClock::Times> RevisionClock::timeOf(qint64 revision) const
{
    const auto reached = std::ranges::lower_bound(m_marks, revision, {}, &Mark::revision);
    if (reached == m_marks.begin() || reached == m_marks.end() || std::prev(reached)->notBeyondAt == 0)
        return std::nullopt;
    return Times{std::prev(reached)->notBeyondAt, reached->seenBy};
}

std::optional<RevisionClock::Revisions> RevisionClock::revisionAt(qint64 time) const
{
    const auto unseen = std::ranges::upper_bound(m_marks, time, {}, &Mark::seenBy);
    const auto limit = std::ranges::lower_bound(m_marks, time, {}, &Mark::notBeyondAt);
    if (unseen == m_marks.begin() || limit == m_marks.end())
        return std::nullopt;
    // Sort the bounds: they are reversed if several revisions were written in the millisecond `time`.
    const auto [lowest, highest] = std::minmax(std::prev(unseen)->revision, limit->revision);
    return Revisions{lowest, highest};
}

void RevisionClock::addEarlierMarks(const std::vector<Mark> &marks)
{
    const std::vector<Mark> own = std::exchange(m_marks, {});
    for (const Mark &mark : marks)
        addMark(mark);
    for (const Mark &mark : own)
        addMark(mark);
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/revisionclock.h"

#include "core/base/steadytime.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

void RevisionClock::note(const Mark &mark)
{
    if (mark.revision <= 0 || mark.seenBy <= 0)
        return;
    if (m_marks.size() >= maxMarks)
        thinOut();
    auto place = std::ranges::lower_bound(m_marks, mark.revision, {}, &Mark::revision);
    // The revision was seen before it can have been made. The computer's clock was set back by an unknown
    // amount, for instance between two sessions.
    if (place != m_marks.begin() && std::prev(place)->notBeyondAt > mark.seenBy) {
        clear();
        place = m_marks.end();
    }
    const qint64 inherited = place == m_marks.begin() ? 0 : std::prev(place)->notBeyondAt;
    const bool exists = place != m_marks.end() && place->revision == mark.revision;
    const auto next = exists ? std::next(place) : place;
    // A store that had got further before is a member with other data, or has another history now.
    const bool isDisproved = next != m_marks.end() && next->seenBy < mark.notBeyondAt;
    Mark merged{mark.revision, mark.seenBy, std::max(inherited, isDisproved ? 0 : mark.notBeyondAt)};
    if (place != m_marks.end())
        merged.seenBy = std::min(merged.seenBy, place->seenBy);

    if (exists) {
        merged.notBeyondAt = std::max(merged.notBeyondAt, place->notBeyondAt);
        *place = merged;
    } else if (place == m_marks.end() && replacesLast(merged)) {
        *--place = merged;
    } else if (place == m_marks.end() || merged.seenBy < place->seenBy || merged.notBeyondAt > inherited) {
        place = m_marks.insert(place, merged);
    } else {
        return; // its neighbours say as much
    }
    for (auto later = std::next(place); later != m_marks.end() && later->notBeyondAt < merged.notBeyondAt;
         ++later)
        later->notBeyondAt = merged.notBeyondAt;
    for (auto earlier = std::make_reverse_iterator(place);
         earlier != m_marks.rend() && earlier->seenBy > merged.seenBy; ++earlier)
        earlier->seenBy = merged.seenBy;
}

/// A busy watch brings many batches in a second, and no time is shown more exactly than that.
bool RevisionClock::replacesLast(const Mark &mark) const
{
    return m_marks.size() >= 2 && m_marks.back().seenBy / 1'000 == mark.seenBy / 1'000 &&
           m_marks[m_marks.size() - 2].notBeyondAt == mark.notBeyondAt;
}

/// Leaves the newest quarter alone. Of the older marks, only the last in each span of time stays: that one
/// tells for how long the store stood still afterwards. The spans double until a quarter is free.
void RevisionClock::thinOut()
{
    constexpr size_t quarter = maxMarks / 4;
    constexpr qint64 longestSpan = 128'000; // milliseconds
    for (qint64 span = 2'000; span <= longestSpan && m_marks.size() > 3 * quarter; span *= 2) {
        const size_t old = m_marks.size() - quarter;
        size_t kept = 1; // the first mark tells since when anything is known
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
    constexpr qint64 rounding = 2; // milliseconds
    // The thread may be interrupted between the readings, so the lead is only known within bounds.
    const qint64 before = steadyNow();
    const qint64 time = QDateTime::currentMSecsSinceEpoch();
    const qint64 after = steadyNow();
    if (m_leastLead && time - before + rounding < *m_leastLead) {
        setBack(*m_leastLead - (time - after));
        m_leastLead.reset();
    }
    m_leastLead = std::max(m_leastLead.value_or(time - after), time - after);
    return time;
}

/// Nobody knows since when the clock was ahead, so the marks are widened rather than moved.
void RevisionClock::setBack(qint64 milliseconds)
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
    // The two cross if the store has moved on within that millisecond.
    const auto [lowest, highest] = std::minmax(std::prev(unseen)->revision, limit->revision);
    return Revisions{lowest, highest};
}

void RevisionClock::takeEarlier(const std::vector<Mark> &marks)
{
    const std::vector<Mark> own = std::exchange(m_marks, {});
    for (const Mark &mark : marks)
        note(mark);
    for (const Mark &mark : own)
        note(mark);
}

} // namespace etcdscope

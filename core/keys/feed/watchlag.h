// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <deque>
#include <optional>

namespace etcdscope {

/// Returns the positions of the changes that have arrived on `stream` but are not processed yet. The first
/// `taken` entries of its pending() count as processed.
[[nodiscard]] ChangeSpan waitingIn(ChangeStream &stream, qsizetype taken = 0);

/// Remembers when a store first reported each of its latest positions. Times are as steadyNow().
class PositionAges final
{
public:
    void addReport(Position position, qint64 now);
    /// Returns the milliseconds since the store first reported `position` or a later one; 0 if it has not.
    [[nodiscard]] qint64 ageOf(Position position, qint64 now) const;
    [[nodiscard]] Position newest() const
    {
        return m_reports.empty() ? Position() : m_reports.back().position;
    }

private:
    struct Report
    {
        Position position;
        qint64 time = 0;
    };

    std::deque<Report> m_reports;
};

/// Decides whether a watch is behind, from the ages of its changes. The revision of the store alone cannot
/// decide that, because it also grows through keys that are not watched. Times are as steadyNow().
///
/// A watch falls behind when its changes are over 4 s old for at least a second, so one stall of this program
/// does not count. It has caught up when no change has been over 2 s old for a while.
class WatchLag final
{
public:
    static constexpr qint64 lateAge = 2'000; ///< a change older than this many ms is late

    /// A change that is `age` milliseconds old has just arrived, or is still awaited. The watch has received
    /// changes up to `reached`.
    void addChangeAge(qint64 age, Position reached, qint64 now);
    /// Call this regularly. Clears the lag if no change was late for 2 s, or for 15 s on a busy link.
    void clearIfExpired(qint64 now, bool isLinkBusy);
    void clear() { *this = {}; }

    /// Whether a change older than `lateAge` was added, and clearIfExpired() has not cleared it yet.
    [[nodiscard]] bool isLate() const { return m_age > 0; }
    /// The age of the last late change; 0 unless the watch is behind.
    [[nodiscard]] qint64 milliseconds() const { return m_isBehind ? m_age : 0; }
    /// The speed at which the watch has advanced while it was late.
    [[nodiscard]] double revisionsPerSecond() const;
    /// Estimates the milliseconds that the watch needs to reach `newest`.
    [[nodiscard]] qint64 timeToReach(Position newest) const;

private:
    qint64 m_age = 0;
    qint64 m_firstLateAt = 0;
    qint64 m_lastLateAt = 0;
    std::optional<qint64> m_tooOldSince;
    Position m_firstReached;
    Position m_reached;
    bool m_isBehind = false;
};

} // namespace etcdscope

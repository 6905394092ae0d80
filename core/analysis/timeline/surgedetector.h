// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/foldertally.h"
#include "core/analysis/timeline/revisionchanges.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <set>

namespace etcdscope {

/// The sum of the key changes in a period of time. Times are milliseconds since 1970.
struct ChangeStretch
{
    FolderTally folders;
    RevisionClock::Times begin = {}; ///< the earliest and latest possible time of the first change
    qint64 end = 0;                  ///< the latest possible time of the last change
    qint64 firstRevision = 0;
    qint64 lastRevision = 0;
    std::set<qint64> leases = {}; ///< the leases whose keys were deleted, up to `maxLeases`
    qint64 leasedCount = 0;       ///< how many of the changes deleted keys of those leases

    static constexpr size_t maxLeases = 10'000;

    [[nodiscard]] bool isEmpty() const { return firstRevision == 0; }
    void add(const RevisionChanges &changes, ChangeAmount amount);
    void add(const ChangeStretch &later);
};

/// A period with many more changes than usual.
struct Surge
{
    ChangeStretch changes;
    quint64 number = 0;       ///< identifies the surge: stays the same while it grows, and rises for the next
    bool isHighCount = false; ///< the number of changes was unusually high, not only their weight
    bool isOngoing = true;
    bool hasBecomeUsual = false; ///< the surge lasted an hour, so its rate became the usual one
};

/// Finds surges among the changes of a watch. A surge begins when the count or weight of five seconds reaches
/// four times the usual amount plus `minimum`. It ends after ten quiet seconds. The usual rate is that of
/// about the last five minutes, without surges. Nothing is found in the first ten seconds.
///
/// With a `lastingMinimum`, a smaller rise also becomes a surge once it has lasted for 15 seconds. During
/// that time, every five seconds must reach ten times the usual amount plus `lastingMinimum`. Such a rise is
/// not found in the first 20 seconds.
///
/// Changes that arrive late are averaged over the whole period in which they can have been made. So a watch
/// that catches up with a steadily busy cluster causes no surge.
class SurgeDetector final
{
public:
    /// tick() calls `changed` whenever a surge has begun, grown or ended.
    SurgeDetector(ChangeAmount minimum, char separator, std::function<void(const Surge &)> changed,
                  std::optional<ChangeAmount> lastingMinimum = {});

    /// Call RevisionChanges::setTimesFrom() on `changes` first. Changes whose time is unknown are ignored.
    void add(const RevisionChanges &changes, ChangeAmount amount);
    /// Call this once a second. A second in which the watch had a gap does not count for the usual rate.
    void tick(qint64 now, bool wasWatched);
    /// Evaluates the changes that were added since the last tick(), and ends the ongoing surge.
    void finish();

private:
    struct Second
    {
        ChangeStretch changes;
        bool isUsual = false;
    };
    struct Excess
    {
        bool ofCount = false;
        bool ofWeight = false;

        explicit operator bool() const { return ofCount || ofWeight; }
    };
    /// A raised rate that becomes a surge if it lasts. It is compared with the usual rate from before it.
    struct Rise
    {
        ChangeStretch changes;
        double usualCount = 0;
        double usualWeight = 0;
        int seconds = 0;
    };

    [[nodiscard]] ChangeStretch emptyStretch() const { return {FolderTally(m_separator)}; }
    /// Whether `amount` in `seconds` reaches the rate that begins a surge, scaled by `share` (0.5 = half).
    [[nodiscard]] Excess excessOverSurgeThreshold(ChangeAmount amount, double seconds, double share) const;
    [[nodiscard]] Excess excessOverLastingThreshold(ChangeAmount amount, double seconds, double share) const;
    [[nodiscard]] bool detectLastingRise(ChangeAmount sum, bool wasWatched);
    [[nodiscard]] bool evaluateLateChanges();
    [[nodiscard]] bool evaluateLastSecond(bool wasWatched);
    void beginOrExtendSurge(const ChangeStretch &changes, Excess excess);
    void endSurge();

    ChangeAmount m_minimum;
    std::optional<ChangeAmount> m_lastingMinimum;
    char m_separator;
    std::function<void(const Surge &)> m_changed;

    double m_usualCount = 0; // the usual number of changes per second
    double m_usualWeight = 0;
    int m_usualSeconds = 0;
    ChangeStretch m_second;
    std::deque<Second> m_window;
    ChangeStretch m_pause; // recent quiet seconds; they join the surge only if it resumes
    ChangeStretch m_late;
    int m_ticksSinceLate = 0;
    bool m_isLateHigh = false; // delayed changes have formed a surge, so further delayed ones join it
    std::optional<Rise> m_rise;
    bool m_isLasting = false; // the surge began as a long moderate Rise, not as a spike
    std::optional<Surge> m_surge;
    quint64 m_lastNumber = 0;
};

} // namespace etcdscope

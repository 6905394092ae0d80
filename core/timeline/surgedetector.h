// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/foldertally.h"
#include "core/timeline/revisionchanges.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <set>

namespace etcdscope {

/// The changes of a stretch of time. Times are milliseconds since 1970.
struct ChangeStretch
{
    FolderTally folders;
    RevisionClock::Times begin = {}; ///< of the first change
    qint64 end = 0;                  ///< the last change was made by then
    qint64 firstRevision = 0;
    qint64 lastRevision = 0;
    std::set<qint64> leases = {}; ///< the first `maxLeases` of RevisionChanges::lease
    qint64 leasedCount = 0;       ///< the part of the count that had such a lease

    static constexpr size_t maxLeases = 10'000;

    [[nodiscard]] bool isEmpty() const { return firstRevision == 0; }
    void add(const RevisionChanges &changes, ChangeAmount amount);
    void add(const ChangeStretch &later);
};

/// Many more changes than usual.
struct Surge
{
    ChangeStretch changes;
    quint64 number = 0;       ///< ascending; it stays the same while the surge grows
    bool isHighCount = false; ///< otherwise only the weight was high
    bool isOngoing = true;
    bool hasBecomeUsual = false; ///< it has not ended, but has lasted for an hour
};

/// Finds surges among the changes of a watch. A surge begins when five seconds have `minimum` more than four
/// times their usual count or weight, and it ends after ten quiet seconds. The usual rate is that of about
/// the last five minutes outside of surges. Nothing is found in the first ten seconds.
///
/// With a `lastingMinimum`, a smaller rise is a surge too once it has lasted for 15 seconds: throughout, five
/// seconds must have that much more than ten times the usual. Such a rise can begin after 20 seconds.
///
/// Late changes count by their average over the whole time in which they can have been made. So a watch that
/// catches up with a steadily busy cluster gives no surge.
class SurgeDetector final
{
public:
    /// tick() calls `changed` whenever a surge has begun, grown or ended.
    SurgeDetector(ChangeAmount minimum, char separator, std::function<void(const Surge &)> changed,
                  std::optional<ChangeAmount> lastingMinimum = {});

    /// `changes` are dated. Those without a time are ignored.
    void add(const RevisionChanges &changes, ChangeAmount amount);
    /// Call this once a second. A second that was not watched throughout does not count for the usual rate.
    void tick(qint64 now, bool wasWatched);
    /// Judges the changes that were added, and ends the surge that goes on.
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
    /// What becomes a surge if it lasts. It is judged by the usual rate from before it.
    struct Rise
    {
        ChangeStretch changes;
        double usualCount = 0;
        double usualWeight = 0;
        int seconds = 0;
    };

    [[nodiscard]] ChangeStretch emptyStretch() const { return {FolderTally(m_separator)}; }
    /// Whether `amount` in `seconds` is high by the `share` of what begins a surge.
    [[nodiscard]] Excess excessOf(ChangeAmount amount, double seconds, double share) const;
    [[nodiscard]] Excess lastingExcessOf(ChangeAmount amount, double seconds, double share) const;
    [[nodiscard]] bool takeRise(ChangeAmount sum, bool wasWatched);
    [[nodiscard]] bool takeLate();
    [[nodiscard]] bool takeSecond(bool wasWatched);
    void extend(const ChangeStretch &changes, Excess excess);
    void endSurge();

    ChangeAmount m_minimum;
    std::optional<ChangeAmount> m_lastingMinimum;
    char m_separator;
    std::function<void(const Surge &)> m_changed;

    double m_usualCount = 0; // for a second
    double m_usualWeight = 0;
    int m_usualSeconds = 0;
    ChangeStretch m_second;
    std::deque<Second> m_window;
    ChangeStretch m_pause; // since the last high second of the surge
    ChangeStretch m_late;
    int m_ticksSinceLate = 0;
    bool m_isLateHigh = false; // the rest of the late changes belong to the surge too
    std::optional<Rise> m_rise;
    bool m_isLasting = false; // the surge began as a rise
    std::optional<Surge> m_surge;
    quint64 m_lastNumber = 0;
};

} // namespace etcdscope

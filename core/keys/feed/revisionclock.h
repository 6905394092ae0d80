// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <cstddef>
#include <optional>
#include <vector>

namespace etcdscope {

/// Estimates when each revision was written, from when this computer saw it, because etcd stores no times.
/// Times are milliseconds since 1970 on this computer's clock. Memory is bounded, so old times become less
/// precise, but never wrong. After a week on a busy cluster, they are precise to about a minute.
class RevisionClock final
{
public:
    /// One observation. By the time `seenBy`, the store had reached `revision`. At the time `notBeyondAt`, it
    /// had not yet passed `revision` (0 = unknown).
    struct Mark
    {
        qint64 revision = 0;
        qint64 seenBy = 0;
        qint64 notBeyondAt = 0;
    };
    /// A time interval, including both ends.
    struct Times
    {
        qint64 earliest = 0;
        qint64 latest = 0;
    };
    /// A range of revisions, including both ends.
    struct Revisions
    {
        qint64 lowest = 0;
        qint64 highest = 0;
    };

    static constexpr size_t maxMarks = 32'768; ///< takes 768 KiB; addMark() thins out old marks at this limit

    /// Marks may come in any order.
    void addMark(const Mark &mark);
    void clear();
    /// Returns the current time. Calls applyClockSetback() if the clock was set back since the last call.
    [[nodiscard]] qint64 now();
    /// Widens all known time intervals, because the computer's clock was set back by `milliseconds`.
    void applyClockSetback(qint64 milliseconds);

    /// Returns when `revision` was written; std::nullopt unless marks before and after it give both bounds.
    [[nodiscard]] std::optional<Times> timeOf(qint64 revision) const;
    /// Returns the lowest and highest revision that the store can have had at `time`, if marks bound it.
    [[nodiscard]] std::optional<Revisions> revisionAt(qint64 time) const;

    /// Oldest first. No field ever decreases from one mark to the next.
    [[nodiscard]] const std::vector<Mark> &marks() const { return m_marks; }
    /// Adds the marks of an earlier session. The caller has made sure that they are of the same history.
    void addEarlierMarks(const std::vector<Mark> &marks);

private:
    [[nodiscard]] bool shouldReplaceLastMark(const Mark &mark) const;
    void thinOutOldMarks();

    std::vector<Mark> m_marks;
    std::optional<qint64> m_leastLead; // lower bound of the wall clock minus steadyNow()
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <cstddef>
#include <optional>
#include <vector>

namespace etcdscope {

/// When the revisions of one history were made, as far as this computer has seen them arrive. etcd stores no
/// times. All times are milliseconds since 1970, by this computer's clock. Its size is bounded: old times
/// become less exact, never wrong. A week of a busy cluster is kept to about a minute.
class RevisionClock final
{
public:
    /// The store was at `revision` or later by `seenBy`, and at no later one at `notBeyondAt` (0 = not
    /// known).
    struct Mark
    {
        qint64 revision = 0;
        qint64 seenBy = 0;
        qint64 notBeyondAt = 0;
    };
    /// Something happened between two times, both included.
    struct Times
    {
        qint64 earliest = 0;
        qint64 latest = 0;
    };
    /// At some moment, the store was at one of these revisions, both included.
    struct Revisions
    {
        qint64 lowest = 0;
        qint64 highest = 0;
    };

    static constexpr size_t maxMarks = 32'768; ///< 768 KiB

    /// Marks may come in any order.
    void note(const Mark &mark);
    /// For a store that has another history now.
    void clear();
    /// The present time, for a mark. Calls setBack() if the computer's clock was set back since the last
    /// call.
    [[nodiscard]] qint64 now();
    /// The computer's clock was set back. What is known so far becomes that much less exact.
    void setBack(qint64 milliseconds);

    /// Empty where either bound is not known, as for all that was written before the first mark.
    [[nodiscard]] std::optional<Times> timeOf(qint64 revision) const;
    /// Empty for a time before the first mark, and for one after the last `notBeyondAt`.
    [[nodiscard]] std::optional<Revisions> revisionAt(qint64 time) const;

    /// Oldest first. No field ever decreases from one mark to the next.
    [[nodiscard]] const std::vector<Mark> &marks() const { return m_marks; }
    /// Adds the marks of an earlier session. The caller has made sure that they are of the same history.
    void takeEarlier(const std::vector<Mark> &marks);

private:
    [[nodiscard]] bool replacesLast(const Mark &mark) const;
    void thinOut();

    std::vector<Mark> m_marks;
    std::optional<qint64> m_leastLead; // of the computer's clock over steadyNow()
};

} // namespace etcdscope

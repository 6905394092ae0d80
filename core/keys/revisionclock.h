// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <optional>
#include <vector>

namespace etcdscope {

/// When the revisions of one history were made, as far as this computer has seen them arrive. etcd stores no
/// times. All times are milliseconds since 1970. Its size is bounded: old times become less exact, never
/// wrong.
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

    void note(const Mark &mark);
    /// For a store that has another history now.
    void clear();

    /// Empty where either bound is not known, as for all that was written before the first mark.
    [[nodiscard]] std::optional<Times> timeOf(qint64 revision) const;
    /// Empty for a time before the first mark.
    [[nodiscard]] std::optional<Revisions> revisionAt(qint64 time) const;

    /// Oldest first.
    [[nodiscard]] const std::vector<Mark> &marks() const { return m_marks; }
    /// Adds the marks of an earlier session. The caller has made sure that they are of the same history.
    void takeEarlier(const std::vector<Mark> &marks);

private:
    std::vector<Mark> m_marks;
};

} // namespace etcdscope

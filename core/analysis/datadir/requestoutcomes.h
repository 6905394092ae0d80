// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestoutcome.h"
#include "core/base/async/stoptoken.h"

#include <limits>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

struct MemberFiles;

/// The outcomes of all rows of a member's WAL. An outcome is Unknown if the files allow more than one. If the
/// files contradict each other, all applied requests that could write are Unknown. The object is immutable,
/// so threads may share it.
class RequestOutcomes final
{
public:
    /// Matches the WAL with the database. This decodes every request and is slow, so the request list is
    /// shown without waiting for it. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const RequestOutcomes> match(const MemberFiles &files,
                                                                      const StopToken &stop);

    [[nodiscard]] RequestOutcome at(qsizetype row) const;
    /// The revision of the store just before this row.
    [[nodiscard]] RevisionBounds boundsBefore(qsizetype row) const;
    /// The row that is known to have made this revision.
    [[nodiscard]] std::optional<qsizetype> rowOf(qint64 revision) const;
    /// Whether it is known that neither an alarm nor a missing permission has refused the request.
    [[nodiscard]] bool isAdmitted(qsizetype row) const;
    /// Whether the store had no keys when the log began.
    [[nodiscard]] bool storeWasEmptyAtWalStart() const { return m_beginsEmpty; }

private:
    friend class RevisionMatcher;

    /// The outcome of one WAL entry, kept small because there may be millions.
    struct Row
    {
        // boundsBefore(), relative to m_base. The minimum and maximum of qint32 mean "no bound".
        qint32 low = std::numeric_limits<qint32>::min();
        qint32 high = std::numeric_limits<qint32>::max();
        quint8 effect = 0;
        quint8 branch = 0;
        bool isPermitted : 1 = false;
        bool hasNoAlarm : 1 = false;
        bool neverWrites : 1 = false;
        bool namesWrites : 1 = false;
        bool isTransaction : 1 = false;
        bool writesOnFailure : 1 = false;
    };

    void setBoundsBefore(qsizetype row, const RevisionBounds &bounds);

    qint64 m_base = 0;
    bool m_beginsEmpty = false;
    std::vector<Row> m_rows;
    std::vector<quint32> m_numbered; // the rows known to have created revision boundsBefore().low + 1, sorted
};

} // namespace etcdscope

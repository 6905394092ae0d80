// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/databasehistory.h"
#include "core/analysis/datadir/keytrail.h"

namespace etcdscope {

/// Determines what the writes of one WAL row did to individual keys. It borrows `history` and `one`.
class TouchFate final
{
public:
    /// Whether the key existed just before the row, as far as earlier rows show.
    enum class Presence { Unknown, Absent, Present };

    TouchFate(const DatabaseHistory &history, const RequestOutcomes &outcomes, const RequestWrites &one,
              qsizetype row);

    [[nodiscard]] const RequestOutcome &outcome() const { return m_outcome; }
    /// Whether etcd is known to have run this write. A deletion may still have found no key. `write` is null
    /// for the revocation of a lease.
    [[nodiscard]] bool wasRun(const RequestWrites::Write *write) const;
    /// Leaves KeyTouch::value empty. For a lease revocation, Present means that the key had that lease.
    [[nodiscard]] KeyTouch describeWriteToKey(const RequestWrites::Write *write, const QByteArray &key,
                                              Presence presence) const;

private:
    [[nodiscard]] KeyTouch::Fate effectOnKey(const RequestWrites::Write *write, const QByteArray &key,
                                             Presence presence) const;
    [[nodiscard]] bool isBranchKnown(const RequestWrites::Write *write) const;

    const DatabaseHistory &m_history;
    const RequestWrites &m_one;
    const RequestOutcome m_outcome;
    const RevisionBounds m_before;
    const bool m_isAdmitted;
};

} // namespace etcdscope

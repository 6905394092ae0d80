// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/index/keyindex.h"

#include <QObject>

#include <functional>
#include <map>
#include <set>
#include <utility>

namespace etcdscope {

class Leases;
class LiveFeed;
struct WatchedChanges;

/// What is known about why a key is gone. etcd sends the same event for a delete, a revoke and an expiry.
enum class DeletionCause {
    Unknown,    ///< the key had a lease, and nobody asked for that lease in time
    Deleted,    ///< a client deleted the key: it had no lease, or its lease still lived afterwards
    LeaseEnded, ///< its lease was gone when the event arrived: it has expired, or was revoked
    Expired,    ///< its lease was gone too, and a reading just before had shown it in its last second
};

/// The cause for a key with a lease, from what the store said about that lease right after the deletion.
[[nodiscard]] DeletionCause causeOfDeletion(bool leaseLives, bool wasLeaseAtItsEnd);

/// Finds out why keys with a lease were deleted. That only works at once, so it asks for the lease whenever
/// the feed reports such a deletion live. It asks at most ten times a second, and leaves the rest Unknown.
class DeletionCauses final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DeletionCauses)

public:
    /// Both are borrowed.
    DeletionCauses(const LiveFeed &feed, KeyIndex &index);
    ~DeletionCauses() override;

    /// `leases` is borrowed. Without leases, nothing is asked.
    void useLeases(Leases *leases) { m_leases = leases; }
    /// `wasAtItsEnd` tells whether an earlier reading of a lease's TTL shows that it must have run out by
    /// now.
    void useLeaseReadings(std::function<bool(qint64 lease)> wasAtItsEnd);

    /// Returns the cause for a key that had `lease` (0 = none), and was deleted at `revision`.
    [[nodiscard]] DeletionCause causeOf(qint64 lease, qint64 revision) const;
    /// Reports a deletion that has just arrived. The feed cannot if it does not know the key's lease.
    void addDeletion(qint64 lease, qint64 revision);
    /// Asks for the lease of a key that has just been found missing. Requires useLeases().
    [[nodiscard]] Call<DeletionCause> askForCause(qint64 lease) const;

signals:
    void causeFound();

private:
    using Deletion = std::pair<qint64, qint64>; // its revision and its lease

    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    void addLiveDeletions(const WatchedChanges &changes);

    const LiveFeed &m_feed;
    KeyIndex &m_index;
    Leases *m_leases = nullptr;
    std::function<bool(qint64)> m_wasAtItsEnd;
    std::set<Deletion> m_unsorted; // from the index; not known yet to be live
    std::map<Deletion, DeletionCause> m_causes;
    std::map<Deletion, Call<DeletionCause>> m_questions;
    qint64 m_spentUntil = 0; // as steadyNow(); each question moves it on
};

} // namespace etcdscope

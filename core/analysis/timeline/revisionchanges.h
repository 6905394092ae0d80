// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/revisionclock.h"
#include "core/keys/feed/watchedchanges.h"
#include "core/keys/index/keyindex.h"

#include <QByteArray>
#include <QByteArrayList>

#include <deque>
#include <map>

namespace etcdscope {

/// What one revision has changed. Times are milliseconds since 1970.
struct RevisionChanges
{
    qint64 revision = 0;
    QByteArray folder = {}; ///< the deepest folder that holds all changed keys; empty = none
    qint64 puts = 0;
    qint64 bytes = 0; ///< the total size of the written values
    qint64 deletes = 0;
    /// A lease's id if the revision only deletes keys of that lease, else 0. The lease may have ended, but a
    /// client may also have deleted its own key.
    qint64 lease = 0;
    qint64 arrived = 0;
    bool isLate = false;             ///< the revision was, or may have been, made well before it arrived
    RevisionClock::Times times = {}; ///< when the revision was made; both 0 = unknown
    QByteArrayList deletedNamespaces = {}; ///< the keys of the first few Kubernetes Namespaces it deleted

    /// Sets `times` from the clock. Also sets `isLate` if the revision may be much older than its arrival.
    void setTimesFrom(const RevisionClock &clock);
};

/// Sums the changes of a watch by revision. A delete event does not have the key's lease, or the number of
/// keys in a v2 directory. So the queue also listens to the KeyIndex, which knows both.
class RevisionQueue final : public KeyListener
{
    Q_DISABLE_COPY_MOVE(RevisionQueue)

public:
    explicit RevisionQueue(KeyIndex &index);
    ~RevisionQueue() override;

    /// Call this right after the index has applied `changes`.
    void add(const WatchedChanges &changes, qint64 now, bool isLate);
    /// Oldest first. The last one may still grow.
    [[nodiscard]] std::deque<RevisionChanges> &pending() { return m_pending; }

private:
    struct Removed
    {
        qint64 keys = 0;
        qint64 lease = 0; ///< the lease that all removed keys shared, else 0
    };

    void keyChanged(const Change &change) override;
    void keysForgotten() override { m_removed.clear(); }

    KeyIndex &m_index;
    std::map<qint64, Removed> m_removed; // what the index has removed since the last add(), by revision
    std::deque<RevisionChanges> m_pending;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keyindex.h"
#include "core/keys/revisionclock.h"
#include "core/keys/watchedchanges.h"

#include <QByteArray>
#include <QByteArrayList>

#include <deque>
#include <map>

namespace etcdscope {

/// What one revision has changed. Times are milliseconds since 1970.
struct RevisionChanges
{
    qint64 revision = 0;
    QByteArray folder = {}; ///< the deepest one that holds all of its keys; empty = none
    qint64 puts = 0;
    qint64 bytes = 0; ///< of the values
    qint64 deletes = 0;
    /// Not 0 if the revision only deletes keys of this lease. The end of a lease looks like that, but so does
    /// a client that deletes its key.
    qint64 lease = 0;
    qint64 arrived = 0;
    bool isLate = false;                   ///< it was made well before it arrived, or may have been
    RevisionClock::Times times = {};       ///< when it was made; both 0 = not known
    QByteArrayList deletedNamespaces = {}; ///< the keys of the first few Kubernetes Namespaces

    /// Sets `times`, and `isLate` if the clock shows that.
    void dateBy(const RevisionClock &clock);
};

/// Sums the changes of a watch by revision. A deletion does not tell what it removes, so the queue also
/// listens to the index that takes the changes: that knows the lease of a key, and the keys of a v2 folder.
class RevisionQueue final : public KeyListener
{
    Q_DISABLE_COPY_MOVE(RevisionQueue)

public:
    explicit RevisionQueue(KeyIndex &index);
    ~RevisionQueue() override;

    /// Call this right after the index has taken `changes`.
    void add(const WatchedChanges &changes, qint64 now, bool isLate);
    /// Oldest first. The last one may still grow.
    [[nodiscard]] std::deque<RevisionChanges> &pending() { return m_pending; }

private:
    struct Removed
    {
        qint64 keys = 0;
        qint64 lease = 0; ///< of all of them
    };

    void keyChanged(const Change &change) override;
    void keysForgotten() override { m_removed.clear(); }

    KeyIndex &m_index;
    std::map<qint64, Removed> m_removed; // by revision, since the last add()
    std::deque<RevisionChanges> m_pending;
};

} // namespace etcdscope

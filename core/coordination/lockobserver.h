// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/indexedlocks.h"
#include "core/coordination/leaseboard.h"
#include "core/coordination/observedlock.h"
#include "core/edit/writes/keyspace.h"

#include <QByteArrayList>
#include <QObject>

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The locks and elections of one API in all recipes, and those that were let go lately. There is a LockBoard
/// for each recipe, and in v2 for each prefix. Nothing is read before start(). The Link owns the observer.
class LockObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockObserver)

public:
    static constexpr size_t mostLetGo = 200;

    /// For an API that can list its locks (v2). Its leader keys are found among the loaded keys. Both are
    /// borrowed, and no key is loaded yet.
    LockObserver(Locks &locks, KeySpace &keys);
    /// For locks that are found among the loaded keys (v3). All are borrowed, and no key is loaded yet.
    LockObserver(KeySpace &keys, LeaseLocks &claims, const LeaseBoard &leases);
    ~LockObserver() override;

    void start();
    void refresh();
    /// Stops reading the locks that are polled or rewritten all the time, unless this session has a claim
    /// among them. A lock that changes hands meanwhile loses its former holders, whose times are unknown.
    void setPaused(bool isPaused);
    /// See Locks::reconnect().
    void reconnect();

    /// Looks below these prefixes too. In v2 they are what python-etcd calls `lock_prefix`. In v3 their keys
    /// are loaded if the session has not loaded them. A prefix of v2 stays while this session has a claim
    /// below it.
    void setPrefixes(const QByteArrayList &prefixes);
    /// Why the keys below the prefixes could not be loaded, or a board could not be read.
    [[nodiscard]] std::optional<Error> error() const;
    [[nodiscard]] bool isRead() const; ///< each board at least once

    [[nodiscard]] std::vector<LockBoard *> boards() const;
    /// By their ids, which are in the order of their places.
    [[nodiscard]] const std::map<QByteArray, ObservedLock> &locks() const { return m_locks; }
    /// The id is unique among the locks of both APIs.
    [[nodiscard]] static QByteArray idOf(const Locks &locks, const QByteArray &name);
    /// Returns the id of the lock that a key belongs to by its shape; empty = none. Also works before
    /// start().
    [[nodiscard]] QByteArray lockOf(const Entry &entry) const;
    void clearLetGo();

signals:
    /// locks(), error() or isRead() may have changed.
    void changed();
    /// A claim has ended. It is destroyed afterwards.
    void claimEnded(const etcdscope::ObservedLock &lock, const etcdscope::LockClaim &claim);

private:
    struct Source
    {
        std::unique_ptr<Locks> locks; ///< null if they are borrowed
        std::unique_ptr<LockBoard> board;
        bool wasRead = false;
        bool isPaused = false;
        bool hasGap = false; ///< it was paused before the next reading
    };

    Source &add(Locks &locks);
    void merge(Source &source);
    void dateHolders(const LockBoard &board, qint64 since);
    [[nodiscard]] std::optional<qint64> seenHoldingSince(const ObservedLock &lock) const;
    void update(ObservedLock &lock, const std::vector<Contender> &contenders, const Source &source);
    void claimChanged(LockBoard &board, LockClaim &claim);
    ObservedLock &lockAt(LockBoard &board, const QByteArray &name);
    void forgetOldest();
    void addBoardsForPrefixes();
    void loadPrefixes();

    const LiveFeed &m_feed;
    // The next three are null in v2.
    KeySpace *const m_keys = nullptr;
    LeaseLocks *const m_claims = nullptr;
    const LeaseBoard *const m_leases = nullptr;
    std::vector<std::unique_ptr<IndexedLocks>> m_indexed;
    std::unique_ptr<Locks> m_ttlLeaderKeys; // null in v3
    std::list<Source> m_sources;
    std::map<QByteArray, ObservedLock> m_locks;
    QByteArrayList m_prefixes;
    KeyIndex m_furtherIndex; // keys below m_prefixes that the session has not loaded
    std::unique_ptr<LeaseFinder> m_furtherLeases;
    std::unique_ptr<LiveFeed> m_furtherFeed;
    Position m_since;       // of the keys at start()
    qint64 m_liveSince = 0; // steadyNow() when the feed became live; 0 = it is not
    Position m_liveFrom;    // its position then
    bool m_isStarted = false;
};

} // namespace etcdscope

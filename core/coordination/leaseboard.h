// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leaseclock.h"
#include "core/coordination/leasefinder.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

/// What a session knows of one lease. Moments are as steadyNow().
struct KnownLease
{
    enum class End { None, Expired, RevokedHere, ExpiredOrRevoked };

    qint64 id = 0;
    LeaseClock clock;
    qint64 knownSince = 0;
    qint64 aliveAt = 0; ///< when it was last known to exist
    /// The number of loaded keys. Once `countedAt` is valid, the number of all keys.
    qint64 keyCount = 0;
    Position countedAt;
    QByteArray firstKey;        ///< the least one
    QByteArray lockKey;         ///< a key of LockRecipe::Etcd, if it has one
    QByteArray otherKey;        ///< the least key that is no such key
    bool keysAreHidden = false; ///< the user may not read all of its keys
    bool isAbandoned = false;   ///< its last key was not deleted, but has got another lease or none
    qint64 askAt = 0;           ///< when the next question is due, if the lease is on screen

    End end = End::None;
    qint64 endedAt = 0;
    /// The loaded keys that were deleted last, all at one revision. They still existed at `lastKeysAt`.
    std::vector<QByteArray> lastKeys;
    Position lastKeysAt;
    /// Their values, saved from the next compaction. Absent until that was tried; empty if they are too many
    /// or too large.
    std::optional<std::vector<Entry>> lastEntries;

    [[nodiscard]] bool hasEnded() const { return end != End::None; }
    /// False if it has ended while nobody looked, and no deleted key tells when.
    [[nodiscard]] bool isEndDated() const { return !lastKeys.empty() || endedAt - aliveAt < 10'000; }
};

/// The leases of a store, and those that have ended lately. The board learns of leases from the loaded keys
/// and from the store's list. The Link owns it.
///
/// etcd tells the time of one lease in each call. So the board asks often for the leases on screen, and
/// slowly in turn for the others: 20 times a second at most, after a burst of 40. It asks nothing while
/// nobody looks. When the list is opened, it asks once for the time of up to 50,000 leases without that
/// limit.
class LeaseBoard final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseBoard)

public:
    static constexpr size_t mostEnded = 500;

    /// All are borrowed. The index is still empty.
    LeaseBoard(Leases &leases, KeyStore &store, KeyIndex &index);
    ~LeaseBoard() override;

    [[nodiscard]] Leases &leases() const { return m_leases; }
    /// Says whether the leases of all loaded keys are known.
    [[nodiscard]] const LeaseFinder &finder() const { return m_finder; }
    [[nodiscard]] const std::map<qint64, KnownLease> &all() const { return m_known; }
    /// Null for an unknown lease. Valid until the event loop goes on.
    [[nodiscard]] const KnownLease *find(qint64 id) const;

    /// Whether somebody looks at the list of all leases.
    void setListing(bool listing);
    /// Says which leases `viewer` has on screen. This holds until the next call, or until the viewer is
    /// destroyed.
    void follow(const QObject &viewer, const std::set<qint64> &ids);
    /// Reads the list and the leases on screen again.
    void refresh();
    [[nodiscard]] bool isListed() const { return m_isListed; } ///< at least once
    /// Why the last list could not be read. The leases of loaded keys are known nevertheless.
    [[nodiscard]] const std::optional<Error> &listError() const { return m_listError; }
    /// Why the last question for a lease's time failed.
    [[nodiscard]] const std::optional<Error> &timeError() const { return m_timeError; }

    /// Says which keys the index has from now on. The names of all others are forgotten, because the user may
    /// no longer be allowed to read them.
    void setRanges(const KeyRanges &ranges);

    /// Adds a lease that this session has just granted.
    void noteGranted(qint64 id);
    /// Notes that this session has revoked a lease, whose keys still existed at `keysAt`.
    void noteRevoked(qint64 id, std::vector<QByteArray> keys, Position keysAt);
    void clearEnded();

    /// Starts or stops keeping a lease alive. That lasts no longer than the board.
    void setHeld(qint64 id, bool held);
    [[nodiscard]] bool isHeld(qint64 id) const { return m_held.contains(id); }
    [[nodiscard]] int heldCount() const { return int(m_held.size()); }

signals:
    /// Anything may have changed. If `isReordered`, a lease has come or gone, has another first key, or has
    /// begun or ceased to run out. At most 10 times a second.
    void changed(bool isReordered);
    /// A held lease is no longer kept alive. NotFound: it has ended.
    void holdEnded(qint64 id, const etcdscope::Error &error);

private:
    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    void removeKey(KnownLease &lease, const Change &change);
    KnownLease &alive(qint64 id);
    void end(KnownLease &lease);
    void noteGone(KnownLease &lease);
    void forgetForeignKeys(KnownLease &lease) const;
    void retire(qint64 id);

    void list();
    void listed(std::vector<qint64> ids, qint64 sent);
    void askSome();
    void askUntimed();
    void saveLastValues();
    [[nodiscard]] KnownLease *mostUrgent();
    [[nodiscard]] KnownLease *nextInTurn();
    void ask(KnownLease &lease, bool wantsKeys = true);
    void take(KnownLease &lease, const LeaseState &state, bool hasKeys, qint64 sent);
    void announce(bool isReordered, int pause = 100);

    Leases &m_leases;
    KeyStore &m_store;
    KeyIndex &m_index;
    LeaseFinder m_finder;
    KeyRanges m_ranges = KeyRange::all();
    std::map<qint64, KnownLease> m_known;
    std::deque<qint64> m_retired; // leases that have ended or lost their last key, oldest first
    std::map<const QObject *, std::set<qint64>> m_followed;
    std::map<qint64, std::unique_ptr<LeaseKeepAlive>> m_held;
    std::map<qint64, Call<LeaseState>> m_asking;
    std::deque<qint64> m_untimed; // of the first list since setListing(), still to be asked
    Call<std::vector<qint64>> m_listing;
    Call<std::vector<Entry>> m_saving;
    std::optional<Error> m_listError;
    std::optional<Error> m_timeError;
    bool m_isListed = false;
    bool m_awaitsFirstList = false;
    bool m_isReordered = false;
    qint64 m_turn = 0; // the lease that was last asked in turn
    qint64 m_turnAt = 0;
    qint64 m_savedAt = 0;
    qint64 m_spentUntil = 0; // each question moves this on; none is asked while it lies in the future
    QTimer m_listTimer;
    QTimer m_askTimer;
    QTimer m_announcement;
};

} // namespace etcdscope

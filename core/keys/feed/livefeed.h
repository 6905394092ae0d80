// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/error.h"
#include "core/keys/feed/demandloader.h"
#include "core/keys/feed/indexloader.h"
#include "core/keys/feed/loadmode.h"
#include "core/keys/feed/rangewatches.h"
#include "core/keys/feed/revisionclock.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

class BatchPacer;
class CachedStart;
class ExpiryReader;
class FeedLag;
class FeedPolling;
class HistoryCheck;
class IndexCache;
class RecentChanges;

/// Keeps a KeyIndex equal to the store. The feed loads ranges of keys at one position and watches each range
/// from there. After a loss it tries again by itself. Slots may stop or restart the feed, but the observer
/// of the index may not. To destroy the feed from a slot, use deleteLater().
///
/// - **Lost watches** go on after the last change that was applied. If the server has forgotten that
///   position, the feed lists the ranges again and compares, so that rows of unchanged keys do not move.
/// - **Another history:** the address may lead to another cluster now, or to data from a backup. So a store
///   that comes back first has to confirm the newest change that is known. Where all keys are loaded, it also
///   has to confirm their number, because deletions leave no change to ask for. A store that does not confirm
///   has another history. Then the feed empties the index and loads anew.
/// - **Several ranges** are listed at one position. Later changes are complete and in order within each
///   range. A transaction over two ranges may be visible in one of them a moment earlier. position() tells up
///   to where all ranges are true.
/// - **Refused ranges:** the server may refuse some ranges to this user. Their keys leave the index,
///   refused() names them, and the feed goes on with the others.
/// - **Silent renewals:** another client can renew a key's TTL silently. When such a key should have expired,
///   the feed reads it again.
/// - **The second opening** shows the keys from an IndexCache at once, checks the history as after a loss,
///   and watches from their position. If that lies too far back, the feed lists the ranges and compares.
/// - **Proxies** may hold back the changes that a watch reports. Then the feed reads the ranges every few
///   seconds instead, see isPolling().
/// - **Backlogs:** changes may be written faster than they arrive, see lag(). On a remote link the feed polls
///   when listing the names is quicker than catching up, see isOverloaded().
class LiveFeed final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LiveFeed)

public:
    enum class State {
        Idle,         ///< not started, stopped by the user, or there is no range
        Loading,      ///< the first listing is under way
        CatchingUp,   ///< the keys are from the cache; they are checked, and their changes are coming
        Live,         ///< the watches stand, and the index is true at position()
        Reconnecting, ///< the watches are lost; the index was true at position()
        Comparing,    ///< listing again, to compare with the index
        Failed,       ///< ended by an error that trying again does not mend
    };
    Q_ENUM(State)

    LiveFeed(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);
    ~LiveFeed() override;

    /// Takes the keys from `cache` when the feed starts, and leaves them there when it is destroyed. `cache`
    /// is borrowed. Call this at most once, before start(), and only for a store with history.
    void useCache(IndexCache &cache);
    /// See IndexLoader::useScout().
    void useScout(bool isLarge = false) { m_wholeLoader.useScout(isLarge); }

    /// Loads `ranges`. Keys that the index holds already are compared, and keys outside of `ranges` are
    /// removed. Another mode than before empties the index first. Without any range the index becomes empty.
    void start(const KeyRanges &ranges, LoadMode mode = LoadMode::Everything);
    /// Instead of start(), for a reader that needs no index: sets ranges(), and loads and watches nothing.
    void limitTo(const KeyRanges &ranges) { m_ranges = ranges; }
    /// Reads the directory if its keys were not read yet.
    void openDirectory(const QByteArray &prefix);
    /// Ends reading and watching. Keys that are loaded stay; isComplete() tells whether these are all.
    void stop();
    /// Ends the reading that is under way. If that was a refresh() of live keys, the watches go on, and the
    /// keys become live again. Otherwise this is the same as stop().
    void cancelReading();
    /// Reads all ranges again now and compares, in every state, also Failed. This includes the ranges that
    /// were refused.
    void refresh();
    /// Replaces the watches, because the connection may be dead, for instance after the computer slept.
    /// `silence` tells for how many milliseconds nothing was heard.
    void reconnect(qint64 silence = 0);
    /// While Live, asks the store whether it still has the same history. Without an answer the watches count
    /// as lost.
    void check();
    /// Makes the next attempt after a loss now, if the feed is waiting for it.
    void retryNow();
    /// Empties the index and loads anew. For whoever has found out that the store has another history than
    /// the index, for instance because a key has another value at the same revision.
    void replaceHistory();
    /// Says that the store has just reported `position`. This is how the feed learns that it is behind.
    void noteStorePosition(Position position);

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] Position position() const { return m_position; } ///< up to which the index is true
    /// The ranges of start(), without those that were refused since.
    [[nodiscard]] const KeyRanges &ranges() const { return m_ranges; }
    /// The ranges of start() that the server refuses to this user, while it serves others.
    [[nodiscard]] const KeyRanges &refused() const { return m_refused; }
    /// A key that this user may read. It need not exist.
    [[nodiscard]] QByteArray readableKey() const;
    [[nodiscard]] quint64 clusterId() const { return m_loader->clusterId(); } ///< 0 = unknown
    [[nodiscard]] LoadMode mode() const { return m_mode; }
    /// Works in LoadMode::Everything.
    [[nodiscard]] const IndexLoader &loader() const { return m_wholeLoader; }
    /// Works in LoadMode::OnDemand.
    [[nodiscard]] const DemandLoader &demandLoader() const { return m_demandLoader; }
    /// Keys are being read now, for all ranges or for one directory.
    [[nodiscard]] bool isReading() const { return m_loader->isActive() || m_loader->holdsChanges(); }
    /// True when every key of the ranges has been loaded once.
    [[nodiscard]] bool isComplete() const
    {
        return m_complete && m_index.unlistedCount() == 0 && m_index.unreadCount() == 0;
    }
    /// The feed reads the ranges again every few seconds and compares, because a proxy holds watches back or
    /// because it isOverloaded(). The state alternates between Comparing and Reconnecting.
    [[nodiscard]] bool isPolling() const { return m_polling != nullptr; }
    /// The feed polls because the link cannot carry all changes. It watches again when the writes calm down.
    [[nodiscard]] bool isOverloaded() const;
    /// How far the watches are behind the store while Live.
    [[nodiscard]] const FeedLag &lag() const { return *m_lag; }
    /// Live, and neither behind nor possibly behind.
    [[nodiscard]] bool isCurrent() const;
    /// The connection was lost, and the store has not confirmed since that it has the same history. False
    /// while the feed is stopped, has failed or polls, because no confirmation will come then.
    [[nodiscard]] bool isHistoryInDoubt() const;
    /// The keys are those of an earlier session, and have not been up to date since.
    [[nodiscard]] bool isFromCache() const;
    [[nodiscard]] qint64 loadedKeys() const { return m_index.keyCount() - m_index.unlistedCount(); }
    /// How many keys the ranges are known to have, loaded or not. 0 while a load has not counted them.
    [[nodiscard]] qint64 totalKeys() const;
    /// For how many milliseconds the index may have been out of date; 0 while Live. This includes the silence
    /// before the loss was noticed.
    [[nodiscard]] qint64 staleFor() const;
    [[nodiscard]] const std::optional<Error> &lastError() const { return m_lastError; }
    /// Milliseconds since the store was last known to be there: since its last change, or since the last
    /// question that it answered. 0 before the watches stood for the first time.
    [[nodiscard]] qint64 silence() const { return m_heard.isValid() ? m_heard.elapsed() : 0; }
    /// The positions between which the feed missed changes, because the server had forgotten them. Both are
    /// invalid when there was no such gap.
    [[nodiscard]] std::pair<Position, Position> lastGap() const { return m_gap; }
    /// How often the present load had to begin anew, because the cluster compacted the revision that it read.
    [[nodiscard]] int startedOver() const { return m_startedOver; }
    /// A refresh() was stopped in the middle, so some keys are newer than position().
    [[nodiscard]] bool isPartlyCompared() const { return m_partlyCompared; }
    /// Keys with a modification revision above this have changed within the last one and a half seconds.
    [[nodiscard]] Position recentSince() const;
    [[nodiscard]] qint64 changesSeen() const { return m_changesSeen; }
    [[nodiscard]] const SeenChanges &seen() const { return m_watches.seen(); }
    /// When the revisions were made. It is emptied with the index when the store has another history.
    [[nodiscard]] RevisionClock &clock() { return m_clock; }
    [[nodiscard]] const RevisionClock &clock() const { return m_clock; }

signals:
    void stateChanged();
    /// The first rows of a load are there.
    void firstRows();
    /// More keys were loaded.
    void progressed();
    /// A batch of changes is in the index.
    void applied();
    /// Some thousand changes at most have just gone into the index. No change is told twice, and none that
    /// only a listing has found. The slot must be quick, and must not call the feed.
    void changesTaken(const etcdscope::WatchedChanges &changes);
    void positionChanged();
    /// While Live: isCurrent() or the lag has changed.
    void lagChanged();
    /// recentSince() moved on. Rows that were highlighted before may fade.
    void recentChanged();
    /// The feed missed the changes between two positions, and has listed the keys again. See lastGap().
    void gapBridged(etcdscope::Position from, etcdscope::Position to);
    /// The store has another history than the index had. The index was emptied and is being loaded again.
    void historyReplaced();

private:
    void halt();
    void resetProgress();
    void load(bool compare, Position notBefore);
    void loadAgain();
    void becomeStale(qint64 silence = 0);
    void setState(State state);
    void loaderFinished(const std::optional<Error> &error);
    void watchesOpened();
    void verify();
    void verified(const std::optional<Error> &error, bool isSame);
    void goLive();
    void watchFinished(const std::optional<Error> &error, const KeyRange &range);
    void refuse(const KeyRange &range);
    void applyPending();
    void advance();
    void lose(const Error &error);
    void retry();
    void listAgain();
    [[nodiscard]] bool isHeldBack(const Error &error) const;
    void pollInstead(const Error &error);
    void loadAnew();

    void followLag();
    [[nodiscard]] qint64 listingTime() const;
    [[nodiscard]] bool mayWatchAgain(Position before);

    [[nodiscard]] bool mayRestore() const;
    void loadOrRestore();
    void checkCached();
    void catchUp(const std::optional<Error> &error, bool isSame);
    void goLiveIfCaughtUp();
    void keepInCache();

    KeyStore &m_store;
    KeyIndex &m_index;
    IndexLoader m_wholeLoader;
    DemandLoader m_demandLoader;
    KeyLoader *m_loader = &m_wholeLoader; // the one for m_mode
    LoadMode m_mode = LoadMode::Everything;
    RevisionClock m_clock;
    std::unique_ptr<BatchPacer> m_pacer;
    RangeWatches m_watches;
    std::unique_ptr<ExpiryReader> m_expiry;  // works while Live
    std::unique_ptr<HistoryCheck> m_history; // uses m_watches
    Call<ReadResult> m_probe;                // tells whether reads come through where watches do not
    QTimer m_retry;
    std::unique_ptr<RecentChanges> m_recent;
    QElapsedTimer m_stale;
    QElapsedTimer m_heard;
    QElapsedTimer m_opened; // since the watches stand
    QElapsedTimer m_listed; // since the listing began
    qint64 m_silence = 0;   // milliseconds before m_stale began in which nothing was heard
    KeyRanges m_ranges;
    KeyRanges m_refused;
    State m_state = State::Idle;
    std::optional<Error> m_lastError;
    Position m_position; // everything up to here is in the index
    std::pair<Position, Position> m_gap;
    qint64 m_changesSeen = 0;
    Backoff m_backoff{100, 5'000}; // of m_retry
    int m_startedOver = 0;
    bool m_complete = false; // the listing is done; in OnDemand, of what was asked for
    bool m_isReturn = false; // the watches go on after a loss, not after a listing
    bool m_bridging = false; // listing again because history was compacted
    bool m_partlyCompared = false;

    std::unique_ptr<FeedLag> m_lag;         // uses m_watches
    qint64 m_listingTime = 0;               // milliseconds that the last listing took
    Backoff m_trials{60'000, 600'000};      // how long an overloaded feed polls before it tries the watches
    std::unique_ptr<FeedPolling> m_polling; // null unless the feed polls
    std::unique_ptr<CachedStart> m_cachedStart; // null without useCache()
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"
#include "core/keys/query/queryplan.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

/// Keeps a search up to date: it collects changed keys, and schedules *rounds* that match them again. It
/// listens to the index, which receives every change, also in unloaded folders. A longer round is followed by
/// a longer pause. If too many keys change, or changes were missed, a full round matches all keys. If the
/// last full round took over ten seconds on a slow link, the search waits for a reload instead.
class QueryFollower final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryFollower)

public:
    explicit QueryFollower(const QuerySources &sources);
    ~QueryFollower() override;

    /// Forgets all collected keys, and ignores changes until beginFullRound().
    void reset();
    /// Call it when a pass over all keys begins. That pass covers all changes up to `since`.
    void beginFullRound(Position since);
    /// These keys have a TTL that counts down, so they are matched again about every second.
    void addExpiringKeys(const std::vector<QByteArray> &keys);
    /// Call it after searchUpdateDue(). Returns the keys to match again; std::nullopt = all keys.
    [[nodiscard]] std::optional<std::vector<QByteArray>> beginDueRound();
    /// Begins an update that leaves the changed keys for later, such as rereading the matches for a new sort.
    void beginRound();
    void endRound();
    /// Ends the running round without a result, and schedules a full round instead.
    void abandonRound();

    /// Above this number of keys, a pass over all keys is used instead of reading them by name.
    [[nodiscard]] qsizetype maxKeysToReadIndividually() const { return m_maxNames; }
    [[nodiscard]] bool hasChanges() const { return hasMissedChanges() || !m_changed.isEmpty(); }
    [[nodiscard]] bool isBehind() const { return m_state != State::Live; }

signals:
    /// It is time for beginDueRound(). Never emitted during a round.
    void searchUpdateDue();
    void resultsFellBehindChanges();
    /// The search must restart: the store's history or the feed's ranges have changed, or the user has
    /// reloaded a stalled search. The slot must not use the index.
    void searchRestartNeeded();

private:
    enum class State {
        Live,
        CatchingUp,    ///< the results are out of date, but the running or the next round will update them
        MissedChanges, ///< it is not known which keys have changed, so a full round is needed
    };
    /// Which keys the running round matches. WithTimedKeys = the changed keys, and those that have a TTL.
    enum class Round { None, SomeKeys, WithTimedKeys, Full };
    /// Whether the feed is listing the keys, and whether the index has had all keys since that began.
    enum class FeedListing { None, WholeIndex, PartialIndex };

    void keyChanged(const Change &change) override;
    void directoryDeleted(qint64 revision) override;
    void keysForgotten() override;
    void handleFeedState();
    void markChangesMissed();
    void scheduleNextRound();
    [[nodiscard]] bool hasMissedChanges() const { return m_state == State::MissedChanges; }
    /// Whether a full round is needed, but would be too slow to start without a reload by the user.
    [[nodiscard]] bool isStalled() const { return hasMissedChanges() && m_wasFullRoundSlow; }

    const QuerySources m_sources;
    const qsizetype m_maxNames;
    bool m_hasIndex = true;
    KeyRanges m_ranges;
    State m_state = State::Live;
    Round m_round = Round::None;
    FeedListing m_listing = FeedListing::None;
    std::optional<Position> m_since;
    QSet<QByteArray> m_changed;
    qsizetype m_changedBytes = 0;
    QSet<QByteArray> m_timed;
    bool m_hasMoreTimed = false; // more than m_maxNames keys have a TTL, so m_timed stays empty
    bool m_wasFullRoundSlow = false;
    // These times are values of steadyNow().
    qint64 m_roundBegan = 0;
    qint64 m_nextRound = 0;
    qint64 m_nextWhole = 0;
    qint64 m_nextTick = 0;
    QTimer m_due;
};

} // namespace etcdscope

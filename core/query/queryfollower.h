// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keyindex.h"
#include "core/query/queryplan.h"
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
    void follow(Position since);
    /// These keys have a TTL that counts down, so they are matched again about every second.
    void addTimed(const std::vector<QByteArray> &keys);
    /// Call it after due(). Returns the keys to match again; std::nullopt = all keys.
    [[nodiscard]] std::optional<std::vector<QByteArray>> takeRound();
    /// Begins a round without taking the changed keys, such as one that reads the matches for a new layout.
    void beginRound();
    void endRound();
    /// Ends the running round without a result, and schedules a full round instead.
    void abandonRound();

    /// Above this number of keys, a pass over all keys is used instead of reading them by name.
    [[nodiscard]] qsizetype maxNames() const { return m_maxNames; }
    [[nodiscard]] bool hasChanges() const { return m_hasMissed || !m_changed.isEmpty(); }
    [[nodiscard]] bool isBehind() const { return m_isBehind; }

signals:
    /// It is time for beginDueRound(). Never emitted during a round.
    void due();
    void fellBehind();
    /// The search must restart: the store's history or the feed's ranges have changed, or the user has
    /// reloaded a stalled search. The slot must not use the index.
    void outdated();

private:
    void keyChanged(const Change &change) override;
    void directoryDeleted(qint64 revision) override;
    void keysForgotten() override;
    void feedChanged();
    void miss();
    void schedule();

    const QuerySources m_sources;
    const qsizetype m_maxNames;
    bool m_hasIndex = true;
    KeyRanges m_ranges;
    bool m_isListing = false;  // the feed
    bool m_hadAllKeys = false; // the index, when that listing began
    std::optional<Position> m_since;
    QSet<QByteArray> m_changed;
    qsizetype m_changedBytes = 0;
    QSet<QByteArray> m_timed;
    bool m_hasMoreTimed = false;
    bool m_hasMissed = false;
    bool m_isBehind = false;
    bool m_isWhole = false;     // the round
    bool m_isWholeSlow = false; // the last round over all keys
    bool m_isTick = false;
    // These times are values of steadyNow().
    std::optional<qint64> m_roundBegan;
    qint64 m_nextRound = 0;
    qint64 m_nextWhole = 0;
    qint64 m_nextTick = 0;
    QTimer m_due;
};

} // namespace etcdscope

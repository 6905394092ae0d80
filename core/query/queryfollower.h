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

/// Says which keys a search has to judge again, and when. It listens to the index, which hears of every
/// change, also in folders that are not loaded. Each round is followed by a pause that grows with its time.
/// If too many keys change, or changes were missed, all keys are judged again. If that took over ten seconds
/// on a slow link, the search stays behind instead, until the keys are reloaded.
class QueryFollower final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryFollower)

public:
    explicit QueryFollower(const QuerySources &sources);
    ~QueryFollower() override;

    /// Forgets everything, and hears nothing until follow().
    void reset();
    /// A round over all keys has begun, which sees all changes up to `since`.
    void follow(Position since);
    /// The time of these keys runs out, so they are judged again every second.
    void addTimed(const std::vector<QByteArray> &keys);
    /// Begins the round that is due. std::nullopt = all keys.
    [[nodiscard]] std::optional<std::vector<QByteArray>> takeRound();
    /// Begins a round that is not about changes.
    void beginRound();
    void endRound();
    /// The round under way is given up, and one over all keys will make up for it.
    void abandonRound();

    /// The most keys that are worth reading by name.
    [[nodiscard]] qsizetype maxNames() const { return m_maxNames; }
    [[nodiscard]] bool hasChanges() const { return m_hasMissed || !m_changed.isEmpty(); }
    [[nodiscard]] bool isBehind() const { return m_isBehind; }

signals:
    /// Never during a round.
    void due();
    void fellBehind();
    /// The history or the ranges are others now, or a search that stays behind is reloaded. The slot must
    /// not use the index.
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
    // All as steadyNow().
    std::optional<qint64> m_roundBegan;
    qint64 m_nextRound = 0;
    qint64 m_nextWhole = 0;
    qint64 m_nextTick = 0;
    QTimer m_due;
};

} // namespace etcdscope

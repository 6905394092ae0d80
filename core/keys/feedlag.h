// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/watchlag.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

class RangeWatches;

/// Measures how far the watches of a LiveFeed are behind the store. The feed owns it.
///
/// A watch of all keys receives every revision, so it is also behind while nothing arrives. But behind a
/// proxy with a namespace, "all keys" are only some of them. A second watch tells the two cases apart: it
/// either receives the missing revision, or stays silent too.
class FeedLag final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FeedLag)

public:
    /// Both are borrowed.
    FeedLag(KeyStore &store, const RangeWatches &watches);
    ~FeedLag() override;

    /// The watches are open from start() to stop(). Before, the index may have been out of date for
    /// `staleFor` milliseconds.
    void start(qint64 staleFor);
    void stop();
    /// See LiveFeed::noteStorePosition().
    void noteStorePosition(Position position);
    void forgetHistory() { m_ages = {}; }

    [[nodiscard]] bool isBehind() const { return m_shown > 0; }
    /// The watches are at least this far behind; 0 unless isBehind().
    [[nodiscard]] qint64 milliseconds() const { return m_shown; }
    /// On a remote link, the store has not reported its position for so long that the changes which arrive
    /// may be old.
    [[nodiscard]] bool isUnknown() const { return m_isUnknown; }
    /// The changes of a long outage or listing are still arriving. Their age may be unknown.
    [[nodiscard]] bool isCatchingUp() const { return m_backlogEnd.isValid(); }
    /// The position that the store reported last.
    [[nodiscard]] Position storePosition() const { return m_ages.newest(); }
    /// See PositionAges::ageOf().
    [[nodiscard]] qint64 ageOf(Position position) const;
    /// See WatchLag.
    [[nodiscard]] double pace() const { return m_lag.pace(); }
    [[nodiscard]] qint64 timeToCatchUp() const { return m_lag.timeToReach(storePosition()); }

signals:
    /// milliseconds(), isUnknown() or isCatchingUp() has changed. Not emitted by stop().
    void changed();
    /// The watch has delivered nothing for a long time, although a new one did. It should be replaced.
    void stalled();

private:
    void wake();
    void look();
    [[nodiscard]] bool isLinkBusy() const;
    [[nodiscard]] bool expectsEveryRevision() const;
    [[nodiscard]] bool isBacklogOver() const;
    [[nodiscard]] qint64 missingAge();
    void dropWitness();

    KeyStore &m_store;
    const RangeWatches &m_watches;
    PositionAges m_ages;
    WatchLag m_lag;
    QTimer m_look;
    QTimer m_unreported;
    qint64 m_shown = 0;
    bool m_isStarted = false;
    bool m_isUnknown = false;

    Position m_position;    // of the watches at the last look
    QElapsedTimer m_silent; // since a watch has moved or received anything
    Position m_backlogEnd;  // valid while isCatchingUp()

    std::unique_ptr<ChangeStream> m_witness; // the second watch
    QElapsedTimer m_witnessOpen;
    bool m_isProven = false; // the witness has received a change that the watch has not
    bool m_skipsRevisions = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/watchlag.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

class RangeWatches;

/// Measures how far the watches of a LiveFeed are behind the store. The feed owns it.
///
/// A watch of all keys must receive every revision, so a missing revision counts as lag. But a proxy with a
/// namespace hides some revisions. So a second watch, the *witness*, asks for the missing revision. If the
/// witness receives it, the first watch is stuck. Otherwise the revision is hidden.
class FeedLag final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FeedLag)

public:
    FeedLag(KeyStore &store, const RangeWatches &watches);
    ~FeedLag() override;

    /// Call this when the watches open. `staleFor` is the milliseconds that the index was out of date.
    void start(qint64 staleFor);
    void stop();
    void addStorePosition(Position position);
    void forgetHistory() { m_ages = {}; }

    [[nodiscard]] bool isBehind() const { return m_shown > 0; }
    /// A lower bound of the lag; 0 unless isBehind().
    [[nodiscard]] qint64 lagMilliseconds() const { return m_shown; }
    /// Whether the lag is unknown, because a remote store has not reported its position for 8 s.
    [[nodiscard]] bool isWatchLagUnknown() const { return m_isUnknown; }
    /// Whether the changes that were made during a long outage or listing are still arriving.
    [[nodiscard]] bool isCatchingUp() const { return m_backlogEnd.isValid(); }
    [[nodiscard]] Position storePosition() const { return m_ages.newest(); }
    [[nodiscard]] qint64 ageOf(Position position) const;
    [[nodiscard]] double revisionsPerSecond() const { return m_lag.revisionsPerSecond(); }
    [[nodiscard]] qint64 timeToCatchUp() const { return m_lag.timeToReach(storePosition()); }

signals:
    /// lagMilliseconds(), isWatchLagUnknown() or isCatchingUp() has changed. Not emitted by stop().
    void watchLagChanged();
    /// The watch is over 15 s behind and stuck: a second watch got what it lacks, or failed. Replace it.
    void watchStoppedDelivering();

private:
    void startMeasuring();
    void measureLag();
    [[nodiscard]] bool isLinkBusy() const;
    [[nodiscard]] bool expectsEveryRevision() const;
    [[nodiscard]] bool isBacklogOver() const;
    [[nodiscard]] qint64 missingRevisionAge();
    void closeStallTestWatch();

    KeyStore &m_store;
    const RangeWatches &m_watches;
    PositionAges m_ages;
    WatchLag m_lag;
    QTimer m_look;
    QTimer m_unreported;
    qint64 m_shown = 0;
    bool m_isStarted = false;
    bool m_isUnknown = false;

    Position m_position;    // the watches' position at the last measureLag()
    QElapsedTimer m_silent; // time since a watch last advanced or received anything
    Position m_backlogEnd;  // catching up ends at this position

    std::unique_ptr<ChangeStream> m_witness; // a second watch that tests whether the first is stuck
    QElapsedTimer m_witnessOpen;
    bool m_isProven = false; // the witness received a change that the feed's watch lacks, or failed
    bool m_skipsRevisions = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/keys/feed/seenchanges.h"
#include "core/keys/feed/watchedchanges.h"
#include "core/keys/index/keycount.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class BatchPacer;

/// Watches several ranges. The watches are opened and closed together, but each continues from its own
/// position. The changes of one range come in order and without gaps. There is no order between ranges: if
/// one revision changed two ranges, the changes of one may arrive first.
class RangeWatches final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RangeWatches)

public:
    explicit RangeWatches(KeyStore &store, QObject *parent = nullptr);
    ~RangeWatches() override;

    /// Sets the ranges, which were all read at `position`, and closes the open watches. An invalid `position`
    /// means that everything known about the store is forgotten.
    void reset(const KeyRanges &ranges, Position position);
    /// The same with what places() and lastTerm() returned in an earlier session.
    void restore(const std::vector<PinnedRange> &places, quint64 term);
    /// Whether `ranges` are those of the last reset().
    [[nodiscard]] bool areOf(const KeyRanges &ranges) const;
    void open();
    /// After open(): the store is at `now`. A server sends a watch that is behind 1,000 revisions every 100
    /// ms. So further watches fetch the next thousands in the same round, and take over one after the other.
    /// Does nothing unless all keys are watched: only then is it known where each batch ends.
    void fetchAhead(Position now);
    /// The WatchQuery::openDeadline of watches that are opened from now on, in milliseconds.
    void setOpenDeadline(int milliseconds) { m_openDeadline = milliseconds; }
    /// Closes the watches. Changes that were not applied yet are dropped.
    void close();

    /// The lowest position of all ranges: no change up to it is missing.
    [[nodiscard]] Position position() const;
    /// The highest position of all ranges: for at least one range, no change up to it is missing.
    [[nodiscard]] Position newest() const;
    /// The highest position from which a watch would continue. The store has certainly reached it.
    [[nodiscard]] Position applied() const;
    /// The position from which the watch of the range with `key` would continue; invalid when no range
    /// contains `key`.
    [[nodiscard]] Position appliedTo(const QByteArray &key) const;
    /// Returns the ranges, each with the position from which its watch would continue. Empty while the index
    /// has newer changes of a range, because its keys are not those of any single position then.
    [[nodiscard]] std::vector<PinnedRange> places() const;
    /// Says that a listing was stopped early, and that its keys are as new as `position`.
    void noteListed(Position position);
    /// The highest raft term reported by watches that have ended, see ReadResult::term. 0 = unknown.
    [[nodiscard]] quint64 lastTerm() const { return m_lastTerm; }
    /// After opened(): whether a watch was opened at a member that has not yet reached the known position of
    /// that range.
    [[nodiscard]] bool isBehind() const;
    /// Whether any watch is served by another cluster than `clusterId`. 0 = unknown, which matches every
    /// cluster.
    [[nodiscard]] bool isOtherThan(quint64 clusterId) const;

    [[nodiscard]] bool hasPending() const;
    /// The changes that have arrived and are not applied yet, of the watch that has the oldest of them.
    [[nodiscard]] ChangeSpan waiting() const;
    /// Applies changes for as long as one batch may take. Returns how many were applied.
    qint64 take(KeyIndex &index, const BatchPacer &pacer);
    /// Pauses the watches with many waiting changes, and resumes the others.
    void holdBack();
    /// If a watch has ended and its changes are applied, closes all watches and emits finished().
    void settle();
    [[nodiscard]] const SeenChanges &seen() const { return m_seen; }

signals:
    void opened(); ///< all watches are open
    void received();
    /// See LiveFeed::changesTaken().
    void changesTaken(const etcdscope::WatchedChanges &changes);
    void progressed(); ///< position() or newest() may have changed
    /// The first watch to end had this range and this error. No signal follows before the next open().
    void finished(const std::optional<etcdscope::Error> &error, const etcdscope::KeyRange &range);

private:
    struct Watch
    {
        KeyRange range;
        Position resume;          ///< where a new watch continues: after the load or the last applied change
        Position reached;         ///< as `resume`, or from a progress notification; shown, never resumed from
        Position touched;         ///< the newest change in the index; after `resume`, changes may be missing
        Position told = {};       ///< the newest change of changesTaken()
        Position toldBefore = {}; ///< the same when `stream` was opened
        std::unique_ptr<ChangeStream> stream = {};
        std::optional<Position> openedAt = {};
        ChangesPlace taken = {}; ///< how many entries of the stream's pending() were applied
        bool paused = false;
        bool ended = false; ///< the stream's last changes may still be waiting
        std::optional<Error> error = {};
    };

    struct Successor
    {
        Position since;
        std::unique_ptr<ChangeStream> stream;
        bool ended = false;
    };

    [[nodiscard]] std::unique_ptr<ChangeStream> makeStream(const KeyRange &range, Position since);
    void follow(Watch &watch);
    void handOver(Watch &watch);
    [[nodiscard]] qint64 step(Watch &watch, KeyIndex &index);
    void tell(Watch &watch, qsizetype begin, qsizetype end);
    void setPaused(Watch &watch, bool paused);
    [[nodiscard]] Watch *nextPending();
    void askProgress();

    KeyStore &m_store;
    std::vector<Watch> m_watches;
    std::list<Successor> m_successors; ///< of the only watch, the earliest first
    size_t m_turn = 0;                 ///< the watch whose changes are taken next
    quint64 m_lastTerm = 0;
    SeenChanges m_seen;
    QTimer m_ask;
    int m_openDeadline = WatchQuery().openDeadline;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/watchedchanges.h"
#include "core/store/entry.h"

#include <QByteArray>

#include <cstddef>
#include <memory>
#include <vector>

namespace etcdscope {

/// The write rates of a key or a folder, per second.
struct WriteRate
{
    static constexpr int minutes = 60;

    struct Rates
    {
        double writes = 0;
        double deletes = 0;
        double bytes = 0; ///< bytes of values written
    };

    QByteArray name = {}; ///< a key or a prefix; empty = all keys
    bool isFolder = false;
    Rates now = {};  ///< the average of the last minute, or of the part of it that was watched
    Rates hour = {}; ///< the same for the last hour
    /// Like `now`, but averaged only from `since` on, so it shows the true pace of a writer that has just
    /// begun. Unlike `now`, the `current` rates of a folder's keys do not add up to the folder's.
    Rates current = {};
    double sameValues = 0; ///< the part of `now.writes` that stored the value which the key already had
    /// The part of `now.writes` for which that is unknown: the watch has not seen the previous value, or both
    /// values were truncated and begin alike.
    double uncompared = 0;
    /// Bytes per second for each of the last 60 minutes, the newest last; shorter in the first hour. NaN =
    /// the watch was down in that minute.
    std::vector<float> history = {};
    qint64 since = 0; ///< when writing began or resumed after a pause of a minute, as steadyNow()
    qint64 last = 0;  ///< when the last change came; both times are 0 if the last minute had none
    /// How many writes of the last hour may be missing, because they came before this name got a counter.
    qint64 uncertainWrites = 0;
    qint64 lease = 0; ///< the lease ID of a key's last write
    /// Milliseconds of the last minute in which changes were not counted, although counting had begun.
    qint64 missed = 0;
    bool isUnknown = false; ///< all of the last minute was missed, so `now` and `current` mean nothing
};

/// Counts the changes of a watch by key and folder, in bounded memory. Times are steadyNow() values.
class WriteRates final
{
    Q_DISABLE_COPY_MOVE(WriteRates)

public:
    /// The keys of one folder whose deletion the watch has seen. An empty name = the root, or not known.
    struct Deleted
    {
        QByteArray name = {};
        qint64 keys = 0;
        qint64 puts = 0;
        qint64 bytes = 0;
    };

    explicit WriteRates(char separator);
    ~WriteRates();

    /// Sets whether the watch delivers changes in real time. Rates ignore the time in which it does not. If
    /// an outage was noticed late, `now` may lie in the past.
    void setWatching(bool isWatching, qint64 now);
    /// Changes that are not in real time, such as a backlog, count only for deletedAfter(), not for rates.
    void add(const WatchedChanges &changes, qint64 now);
    void add(const EntryBatch &changes, qint64 now) { add({.batch = &changes, .end = changes.size()}, now); }
    /// Forgets all counts. Call it when the cluster's history was replaced, as by a restore.
    void clear();

    [[nodiscard]] bool isWatching() const;
    /// When counting began, as steadyNow(); 0 = not yet.
    [[nodiscard]] qint64 countingStartTime() const;
    [[nodiscard]] qint64 watchedFor(qint64 now) const; ///< milliseconds
    [[nodiscard]] WriteRate total(qint64 now) const;
    /// Returns zero rates for a name that has no counter. It is cheap enough to call for each visible row.
    [[nodiscard]] WriteRate of(const QByteArray &name, bool isFolder, qint64 now) const;
    /// Returns the top `most` keys and folders of the last minute by bytes, plus the top `most` by number of
    /// changes. The result has no duplicates, and is sorted by bytes, the most first.
    [[nodiscard]] std::vector<WriteRate> topWriters(size_t most, qint64 now) const;
    /// Returns the observed puts after `oldest` to keys that were then deleted, by folder. No key counts in
    /// two folders. If there were more keys than counters, the sizes are estimates.
    [[nodiscard]] std::vector<Deleted> deletedAfter(Position oldest) const;
    [[nodiscard]] size_t memoryUsage() const; ///< in bytes

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope

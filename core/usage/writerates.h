// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/watchedchanges.h"
#include "core/store/entry.h"

#include <QByteArray>

#include <cstddef>
#include <memory>
#include <vector>

namespace etcdscope {

/// What is written to a key or a folder. Rates are for a second.
struct WriteRate
{
    static constexpr int minutes = 60;

    struct Rates
    {
        double writes = 0;
        double deletes = 0;
        double bytes = 0; ///< of the values
    };

    QByteArray name = {}; ///< a key or a prefix; empty = all keys
    bool isFolder = false;
    Rates now = {};  ///< of the last minute, or of all the time that was watched if that is less
    Rates hour = {}; ///< likewise of the last hour
    /// As `now`, but only of the time from `since` on. So it is the pace of a writer that has just begun.
    /// Unlike `now`, it does not add up to that of a folder.
    Rates current = {};
    /// Bytes a second in each of the last `minutes` since counting began, the newest last. NaN = it was not
    /// watched then.
    std::vector<float> history = {};
    qint64 since = 0; ///< milliseconds since 1970: from when it has been written without a minute's pause
    qint64 last = 0;  ///< likewise of the last change; both are 0 if the last minute had none
    /// Up to this many more writes of the last hour may have been to it, before it got a counter of its own.
    qint64 uncertainWrites = 0;
    qint64 lease = 0; ///< of the last write of a key
    /// Milliseconds of the last minute in which changes were not counted, although counting had begun.
    qint64 missed = 0;
    bool isUnknown = false; ///< all of the last minute was missed, so `now` and `current` mean nothing
};

/// Counts the changes of a watch by key and folder, in bounded memory. Times are as steadyNow().
class WriteRates final
{
    Q_DISABLE_COPY_MOVE(WriteRates)

public:
    /// The keys of a folder that were deleted while it was watched. An empty name = in no known folder.
    struct Deleted
    {
        QByteArray name = {};
        qint64 keys = 0;
        qint64 puts = 0;
        qint64 bytes = 0;
    };

    explicit WriteRates(char separator);
    ~WriteRates();

    /// Changes arrive as they happen from now on, or no longer. A time without them counts for no rate. For a
    /// loss that was noticed late, `now` may lie in the past.
    void setWatching(bool isWatching, qint64 now);
    /// Changes that are caught up, or that come while nothing is watched, count only for deletedAfter().
    void add(const WatchedChanges &changes, qint64 now);
    void add(const EntryBatch &changes, qint64 now) { add({.batch = &changes, .end = changes.size()}, now); }
    /// For another history.
    void clear();

    /// Milliseconds since 1970; 0 = counting has not begun.
    [[nodiscard]] qint64 began() const;
    [[nodiscard]] qint64 watchedFor(qint64 now) const; ///< milliseconds
    [[nodiscard]] WriteRate total(qint64 now) const;
    /// Zeros for a name without a counter; see WriteRate::uncertainWrites. Cheap enough for each row on
    /// screen.
    [[nodiscard]] WriteRate of(const QByteArray &name, bool isFolder, qint64 now) const;
    /// The keys and folders of any depth with the most bytes in the last minute, and those with the most
    /// changes: up to `most` of each, once each, the most bytes first.
    [[nodiscard]] std::vector<WriteRate> leaders(size_t most, qint64 now) const;
    /// The deepest key or folder with a third of the bytes, or else of the changes, of the last minute. All
    /// keys if there is none.
    [[nodiscard]] WriteRate busiest(qint64 now) const;
    /// What was put and deleted again after `oldest`, by folder, as far as it was seen. No key counts in two
    /// folders. Among many keys, the sizes are estimates.
    [[nodiscard]] std::vector<Deleted> deletedAfter(Position oldest) const;
    [[nodiscard]] size_t memoryUsage() const; ///< in bytes

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope

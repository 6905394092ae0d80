// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// One change that a watch reported, or a marker for changes that it could not report.
struct WatchEvent
{
    enum class Kind : quint8 {
        Created,
        Changed,
        Swapped, ///< changed by compare-and-swap (v2)
        Deleted,
        ComparedAndDeleted, ///< v2
        Expired,            ///< v2; v3 only says Deleted
        Missed,             ///< a marker: changes from `missedFrom` to `revision` may be missing
        Restarted,          ///< a marker: the cluster has another history, for example from a backup
    };

    /// For queries. A recording does not have them. 0 = not known.
    struct KeyFacts
    {
        qint64 version = 0;
        qint64 created = 0;
        qint64 modified = 0;
        KeyLease lease = KeyLease::unknown();
    };

    Kind kind = Kind::Changed;
    bool isDirectory = false;
    bool isOfV2 = false;
    bool isReplayed = false;
    bool isPast = false; ///< it happened before its watch had connected, so not at `time`
    int source = 0;      ///< EventSource::id()
    qint64 time = 0;     ///< at which this program saw it, in milliseconds since 1970
    qint64 revision = 0;
    qint64 missedFrom = 0; ///< 0 = unknown
    qint64 lease = 0;      ///< for a deletion: the lease that the key had
    qint64 timeToLive = 0; ///< seconds (v2); 0 = none
    QByteArray key = {};
    QByteArray value = {};
    std::optional<QByteArray> previous = {}; ///< empty = there was no value, or the store no longer has it
    KeyFacts before = {};
    KeyFacts after = {};

    [[nodiscard]] bool isMarker() const { return kind >= Kind::Missed; }
    [[nodiscard]] bool isDeletion() const { return kind >= Kind::Deleted && !isMarker(); }
    /// About the memory that it takes, in bytes.
    [[nodiscard]] qsizetype bytes() const
    {
        return 256 + key.size() + value.size() + (previous ? previous->size() : 0);
    }

    /// Returns one line of JSON Lines, with its line break. Bytes that are not UTF-8 are in base64, under a
    /// name that ends with "64".
    [[nodiscard]] QByteArray toLine() const;
    /// Empty if the line is no event.
    [[nodiscard]] static std::optional<WatchEvent> fromLine(const QByteArray &line);
};

} // namespace etcdscope

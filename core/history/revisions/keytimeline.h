// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/seenchanges.h"
#include "core/store/entry.h"

#include <optional>
#include <vector>

namespace etcdscope {

class Journal;

/// One step in the life of a key, from the store, the journal or a member's write-ahead log.
struct KeyVersion
{
    enum class Source {
        Store,
        Journal, ///< the store no longer has it, but this computer has
        Gone,    ///< only the number of these versions is known
        Log,     ///< a request in the write-ahead log of a data directory
    };

    Source source = Source::Store;
    qint64 revision = 0; ///< 0 = unknown
    qint64 version = 0;  ///< 0 = unknown; for Gone: how many versions
    bool isDeletion = false;
    KeyLease lease = {};                  ///< may be unknown until the value is read
    std::optional<QByteArray> value = {}; ///< empty = a deletion, gone, or still to be read
    qint64 time = 0;    ///< at which this program wrote or saw it, in milliseconds since 1970; 0 = it did not
    bool isOwn = false; ///< this program wrote it

    qsizetype logStep = -1;  ///< the place of its request in the key's trail through the log; -1 = none
    bool isVoid = false;     ///< the request is known not to have changed the key
    bool isInDoubt = false;  ///< the request may not have changed the key
    bool keepsValue = false; ///< the request only sets the key's lease
    bool isExpiry = false;   ///< the store has said that the key's TTL ran out (v2)
    QByteArray key = {};
};

[[nodiscard]] KeyVersion seenVersion(const SeenChanges::Change &change);

/// The revisions at which this program knows that the key changed, for KeyHistory::start().
[[nodiscard]] std::vector<qint64> knownChanges(const QByteArray &key, const Journal &journal,
                                               const SeenChanges &seen);
/// Joins KeyHistory::versions() with what this program knows. The journal adds versions up to `oldest`.
/// Oldest first. A store without history gets the versions that were seen, too.
[[nodiscard]] std::vector<KeyVersion> timelineOf(const QByteArray &key, const std::vector<Entry> &stored,
                                                 qint64 oldest, const Journal &journal,
                                                 const SeenChanges &seen, bool hasHistory);

} // namespace etcdscope

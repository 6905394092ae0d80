// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"

#include <QByteArray>
#include <QCache>

#include <optional>

namespace etcdscope {

/// The whole TTLs that one V2KeyStore has set or seen set, see WholeTtlStore. It keeps those of the 100,000
/// most recently used keys, in memory only. The key of a directory ends with '/'.
class V2TtlCache final
{
public:
    struct Record
    {
        qint64 seconds = 0;       ///< the whole TTL; 0 = unknown
        qint64 index = 0;         ///< the newest modifiedIndex at which the key is known to have had that TTL
        qint64 expires = 0;       ///< when that TTL runs out, as steadyNow()
        qint64 timeLeftIndex = 0; ///< the index of the newest write that is known to have sent the time left

        /// The record after a write at `newIndex` that replaced `oldIndex` and kept the expiry.
        [[nodiscard]] Record afterSave(qint64 oldIndex, qint64 newIndex) const;
        /// Whether `node`, which was just read, still has the TTL of this record.
        [[nodiscard]] bool describes(const v2::Node &node) const;
        /// Whether `node` can have got this TTL again by a refresh, of which etcd reports no event.
        [[nodiscard]] bool fitsRefreshOf(const v2::Node &node) const;
    };

    /// Returns a default record for an unknown key.
    [[nodiscard]] Record find(const QByteArray &key) const;
    void insert(const QByteArray &key, const Record &record);
    void remove(const QByteArray &key) { m_records.remove(key); }
    /// Takes the event of a watch, with the TTL as the server sent it. `secondsLeft` is less than that if the
    /// event comes late. Ignores an event that is not newer than the key's record.
    void addEvent(const v2::KeysAnswer &event, qint64 secondsLeft);

    /// Whether the event looks like a save that sent the time left, in order to keep the key's expiry.
    [[nodiscard]] static bool keepsExpiry(const v2::KeysAnswer &event);

private:
    static constexpr qsizetype maxRecords = 100'000;

    QCache<QByteArray, Record> m_records{maxRecords};
};

} // namespace etcdscope

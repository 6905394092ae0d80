// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/storedversion.h"
#include "core/client/snapshot/versionlog.h"
#include "core/store/keyrange.h"

#include <QByteArray>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

struct SnapshotContents;

/// An overlay of replayed changes on a database's keys. The database stays unchanged, and no value is copied.
class ReplayedKeys final
{
    Q_DISABLE_COPY_MOVE(ReplayedKeys)

public:
    explicit ReplayedKeys(const SnapshotContents &database);

    [[nodiscard]] qint64 revision() const { return m_revision; }
    [[nodiscard]] qint64 keyCount() const { return m_count; }
    [[nodiscard]] VersionNumber changeCount() const { return m_changes.size(); }

    /// False if a damaged database may have lost a change in the range. The results of find() and within()
    /// are reliable only if this is true.
    [[nodiscard]] bool isRangeFreeOfDataLoss(const KeyRange &range) const;
    [[nodiscard]] std::optional<StoredVersion> find(const QByteArray &key) const;
    /// The existing keys in the range, sorted by key.
    [[nodiscard]] std::vector<StoredVersion> within(const KeyRange &range) const;
    /// The keys attached to the lease, sorted by key. Empty if a damaged database leaves them uncertain.
    [[nodiscard]] std::optional<std::vector<StoredVersion>> keysOfLease(qint64 lease) const;
    /// Reads at most `maxBytes` of the version's value. Empty if it cannot be read.
    [[nodiscard]] std::optional<QByteArray> valueOf(const StoredVersion &version, qint64 maxBytes) const;

    /// Returns the StoredVersion::valueOffset for a value at `offset` in a WAL segment. Segments are
    /// addressed as if they were appended to the database file.
    [[nodiscard]] qint64 valueOffsetOf(const std::shared_ptr<const RawFile> &segment, qint64 offset);
    /// Uses the key, the lease and the value's location from `version`, and computes the other fields.
    void put(StoredVersion version);
    /// The key must exist.
    void remove(QByteArrayView key);
    /// Ends a request, and increments the revision if the request changed a key. Returns whether it did.
    bool finishRequest();

    /// Appends the first `count` changes to `database`, which must be the one passed to the constructor.
    /// Rebuild its KeyOrder afterwards, and do not use this object again.
    void moveInto(SnapshotContents &database, VersionNumber count);

private:
    struct Newest
    {
        mutable VersionNumber number = 0;
    };
    struct ByKey
    {
        using is_transparent = void;

        [[nodiscard]] QByteArrayView keyOf(const Newest &one) const { return log->key(one.number); }
        [[nodiscard]] static QByteArrayView keyOf(QByteArrayView key) { return key; }
        template<class One, class Other> bool operator()(const One &one, const Other &other) const
        {
            return keyOf(one) < keyOf(other);
        }

        const VersionLog *log = nullptr;
    };

    /// The key's newest version or deletion in the database, without the replayed changes.
    [[nodiscard]] std::optional<StoredVersion> storedVersion(const QByteArray &key) const;
    void append(const StoredVersion &version);

    const SnapshotContents &m_database;
    const qint64 m_storedEnd; // higher value offsets refer to the WAL segments in m_segments
    bool m_hasGaps = false;   // the database lost revisions, so any key may be missing
    bool m_hasDoubts = false; // the database has gaps, or at least one uncertain version
    qint64 m_revision = 1;
    qint64 m_count = 0;
    VersionLog m_changes;
    VersionNumber m_finishedChanges = 0;
    std::set<Newest, ByKey> m_newest{ByKey{&m_changes}};
    std::map<qint64, std::vector<VersionNumber>> m_changesByLease;

    // Reads replayed values. It has no file of its own: it joins the segments of m_segments end to end.
    RawFile m_values;
    std::vector<std::shared_ptr<const RawFile>> m_segments;
    qint64 m_lastSegmentBegin = 0;
};

} // namespace etcdscope

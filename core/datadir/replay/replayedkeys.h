// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/rawfile.h"
#include "core/snapshot/storedversion.h"
#include "core/snapshot/versionlog.h"
#include "core/store/keyrange.h"

#include <QByteArray>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

struct SnapshotContents;

/// The keys of a database with further changes on top. The database stays as it is, and no value is copied.
class ReplayedKeys final
{
    Q_DISABLE_COPY_MOVE(ReplayedKeys)

public:
    /// `database` is borrowed.
    explicit ReplayedKeys(const SnapshotContents &database);

    [[nodiscard]] qint64 revision() const { return m_revision; }
    [[nodiscard]] qint64 count() const { return m_count; }
    [[nodiscard]] VersionNumber changes() const { return m_changes.size(); }

    /// False if a damaged database may have lost a change in the range. Ask before anything is concluded from
    /// the functions below.
    [[nodiscard]] bool knows(const KeyRange &range) const;
    [[nodiscard]] std::optional<StoredVersion> find(const QByteArray &key) const;
    /// By key.
    [[nodiscard]] std::vector<StoredVersion> within(const KeyRange &range) const;
    /// By key. Empty if they are not known.
    [[nodiscard]] std::optional<std::vector<StoredVersion>> ofLease(qint64 lease) const;
    /// At most `maxBytes` of it. Empty if it cannot be read.
    [[nodiscard]] std::optional<QByteArray> valueOf(const StoredVersion &version, qint64 maxBytes) const;

    /// The offset by which a version names this place in a segment of the log.
    [[nodiscard]] qint64 valueOffsetOf(const std::shared_ptr<const RawFile> &segment, qint64 offset);
    /// Takes the key, the lease and the place of the value from `version`.
    void put(StoredVersion version);
    /// The key exists.
    void remove(QByteArrayView key);
    /// Gives the changes since the last call their revision. False if there were none.
    bool finishRequest();

    /// Appends the first `count` changes to the database that this object was made with. Its KeyOrder must
    /// then be built again, and this object is of no further use.
    void moveInto(SnapshotContents &database, VersionNumber count);

private:
    /// The newest change of one key.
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

    /// The newest version or deletion in the database.
    [[nodiscard]] std::optional<StoredVersion> storedVersion(const QByteArray &key) const;
    void append(const StoredVersion &version);

    const SnapshotContents &m_database;
    const qint64 m_storedEnd; // of its file, with the segments that are attached already
    bool m_hasGaps = false;   // so any key may be lost
    bool m_hasDoubts = false; // about some key
    qint64 m_revision = 1;
    qint64 m_count = 0;
    VersionLog m_changes;
    VersionNumber m_finishedChanges = 0;
    std::set<Newest, ByKey> m_newest{ByKey{&m_changes}};
    std::map<qint64, std::vector<VersionNumber>> m_changesByLease;

    RawFile m_values; // empty itself; the segments are attached in the order in which the database gets them
    std::vector<std::shared_ptr<const RawFile>> m_segments;
    qint64 m_lastSegmentBegin = 0;
};

} // namespace etcdscope

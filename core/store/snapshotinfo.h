// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/completeness.h"
#include "core/store/entry.h"
#include "core/store/maintenance.h"
#include "core/store/recovery.h"

#include <QObject>
#include <QString>

#include <optional>
#include <vector>

namespace etcdscope {

/// What a snapshot file says about itself.
struct SnapshotFacts
{
    QString path;
    qint64 fileSize = 0;       ///< bytes, unpacked
    qint64 modified = 0;       ///< when the file was last written, in milliseconds since 1970
    Position position = {};    ///< the newest revision
    Position compacted = {};   ///< no older revision can be read; invalid = never compacted
    qint64 versions = 0;       ///< how many puts and deletions the file has, of all keys
    QByteArray clusterVersion; ///< such as "3.5.0"; empty = the file does not say
    qint64 appliedIndex = 0;   ///< of the raft log; 0 = the file does not say
    std::vector<Alarm> alarms;
    QString packing;       ///< such as "gzip" or "tar.zst"; empty = the file is not packed
    qint64 packedSize = 0; ///< bytes
    QString nameInArchive; ///< of the database in a zip or a tar

    bool isDataDirectory = false;          ///< then `path` is that of the folder or its archive
    RecoveryChoice choice = {};            ///< with which it was read
    std::optional<DatabaseLoss> loss = {}; ///< empty = the database is intact
    qint64 appliedRequests = 0; ///< of the write-ahead log, in memory; the facts above include them

    [[nodiscard]] Completeness completeness() const
    {
        if (!loss)
            return Completeness::Complete;
        const bool hasUncertain = loss->shown == RecoveryChoice::Keys::Uncertain ||
                                  (loss->shown != RecoveryChoice::Keys::Certain && loss->uncertainKeys > 0);
        return hasUncertain ? Completeness::Uncertain : Completeness::Incomplete;
    }
};

/// The file behind a store that is a snapshot. Such a store never changes, and has no server to ask.
class SnapshotInfo : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotInfo)

public:
    enum class Checksum {
        Absent, ///< etcd adds a SHA-256 to snapshots, but a member's own database has none
        Checking,
        Fits,
        Differs,
        Unreadable, ///< the file could not be read to its end, or has changed meanwhile
    };

    SnapshotInfo() = default;

    [[nodiscard]] virtual const SnapshotFacts &facts() const = 0;
    [[nodiscard]] virtual Checksum checksum() const = 0;

signals:
    /// checksum() is no longer Checking. Emitted at most once, from the event loop.
    void checked();
};

} // namespace etcdscope

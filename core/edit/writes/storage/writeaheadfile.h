// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"
#include "core/edit/writes/storage/secretfilter.h"

#include <QMutex>
#include <QString>

#include <memory>
#include <vector>

namespace etcdscope {

/// Writes that are about to be sent.
struct WriteIntent
{
    quint64 number = 0; ///< sequence number; ascending within one log file
    RunTag tag = {};
    qint64 time = 0; ///< milliseconds since 1970
    std::shared_ptr<const Writes> writes = {};
    /// Limit on the sum of JournalEntry::bytes(). Of the keys beyond it, only their number is logged.
    qsizetype maxBytes = 0;
    /// Entries that this filter withholds are logged without their values. `secrets.key` encrypts the file.
    SecretFilter secrets = {};
};

/// The file of a WriteAheadLog. Intents are appended as records with a checksum each, so a crash or a power
/// failure can only damage a record whose writes were not sent yet. Only this user can read the file. All
/// functions block, and may be called on any thread. Errors are of kind Local.
class WriteAheadFile final
{
    Q_DISABLE_COPY_MOVE(WriteAheadFile)

public:
    /// An intent, or a part of a large one. All entries of `run` are unfinished.
    struct Record
    {
        quint64 number = 0;
        JournalRun run;
        bool isOfOlderFormat = false; ///< see SavedWork::lastingRuns
    };

    /// The log's path is that of the work file plus ".wal".
    explicit WriteAheadFile(const QString &workPath);

    [[nodiscard]] const QString &path() const { return m_path; }
    /// Returns all whole records; none if there is no file. Call it before append() and encrypt(). An
    /// encrypted file needs its key in `keys`; see WorkKeys::missing().
    [[nodiscard]] Result<std::vector<Record>> read(WorkKeys *keys = nullptr);
    /// Encrypts the existing records and all later ones. Does nothing if the file is encrypted already.
    [[nodiscard]] Result<void> encrypt(const WorkKey &key);
    /// Returns when the intent is on the disk. After an error the file is as before.
    [[nodiscard]] Result<void> append(const WriteIntent &intent);
    /// Removes the file, unless one of its intents has a WriteIntent::number above `number`.
    void removeUpTo(quint64 number);
    /// Removes the file. From now on append() succeeds without writing.
    void discard();
    [[nodiscard]] Result<void> checkDiskSpace(qsizetype bytes) const;

private:
    [[nodiscard]] Result<void> encryptLocked(const WorkKey &key);

    const QString m_path;
    QMutex m_mutex;
    qint64 m_size = 0; // bytes up to the end of the last complete record
    quint64 m_lastNumber = 0;
    std::optional<WorkKey> m_key;
    bool m_isDiscarded = false;
};

} // namespace etcdscope

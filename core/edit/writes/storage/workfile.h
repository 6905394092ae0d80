// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/storedfile.h"
#include "core/edit/writes/storage/savedwork.h"

#include <QSet>
#include <QString>
#include <QUuid>

#include <map>
#include <memory>
#include <optional>

namespace etcdscope {

/// What WorkFile::read() has found.
struct WorkReading
{
    FileClaim::Outcome claim = FileClaim::Outcome::Others; ///< with Others, nothing was read
    SavedWork work;                                        ///< of all three files
    QString complaint;       ///< why a file could not be read; technical and untranslated
    QUuid missingKey;        ///< the key that the files need; unless this is null, there is no `work`
    bool hasLog = false;     ///< there is a write-ahead log on disk
    bool isInTheWay = false; ///< a file can neither be read nor be renamed, so nothing may be written
};

/// Locks, reads and writes the local data of one key space: the work file, its history and its write-ahead
/// log. It does not decide when to do so.
///
/// A WorkKeeper shares this object with its workers. So the lock, which keeps other tabs and programs out,
/// lasts until the last write has ended. All functions are thread-safe, and block unless they say "No I/O".
class WorkFile final
{
    Q_DISABLE_COPY_MOVE(WorkFile)

public:
    /// The history is written when this differs from the last time. It has counters, not flags, because a
    /// write is skipped if a later one overtakes it.
    struct HistoryState
    {
        quint64 journalChanges = 0;
        quint64 filterChanges = 0;
        bool dropsValues = false; ///< of all but the lasting runs

        bool operator==(const HistoryState &) const = default;
    };

    struct Written
    {
        QString complaint;         ///< empty after success; technical and untranslated
        QSet<QByteArray> withheld; ///< the keys of the staged changes that were left out as secrets
    };

    /// No I/O.
    explicit WorkFile(const QString &path);

    /// For the WriteAheadLog that appends to it. No I/O.
    [[nodiscard]] const std::shared_ptr<WriteAheadFile> &log() const { return m_log; }

    /// Takes the lock and reads the files. A file that cannot be read is renamed with the suffix
    /// ".unreadable". If `keys` lacks their key, the files stay as they are, and the lock is released.
    [[nodiscard]] WorkReading read(WorkKeys keys, const SecretFilter &secrets);
    /// Releases the lock that read() has taken.
    void unlock() { m_stored.releaseWriteLock(); }

    /// Returns the number for write(). Get it when queueing the write, as workers run in any order. No I/O.
    [[nodiscard]] quint64 nextVersion() { return m_stored.nextVersion(); }
    /// Stores `all` without what `secrets` withholds, encrypted if `secrets` has a key. A file that would be
    /// empty is removed. Writes nothing if a later version has been written.
    [[nodiscard]] Written write(quint64 version, const SavedWork &all, const SecretFilter &secrets,
                                const HistoryState &state);

    /// Skips all later writes, also those that are queued. No I/O: call remove() on a worker next.
    void disallowWriting() { m_stored.disallowSaving(); }
    /// Deletes the files and releases the lock. False if the work file or the history remains.
    [[nodiscard]] bool remove();

private:
    [[nodiscard]] Result<void> replace(const QString &path, const SavedWork &work,
                                       const std::optional<WorkKey> &key, bool isNeeded);
    [[nodiscard]] Result<void> writeHistory(SavedWork history, const SecretFilter &secrets,
                                            const HistoryState &state);
    [[nodiscard]] Result<void> writeInOrder(const SavedWork &work, const SavedWork &history,
                                            const SecretFilter &secrets, const HistoryState &state);

    StoredFile m_stored;
    const std::shared_ptr<WriteAheadFile> m_log;
    // The mutex of m_stored guards these.
    QSet<QString> m_readBack; // the paths that were read back in their encrypted form
    QSet<QByteArray> m_withheld;
    bool m_hasRunsInWorkFile = false; // as older formats have
    HistoryState m_savedState;
    std::map<quint64, FilteredRun> m_filtered; // by the id of the run
    quint64 m_filterChanges = 0;               // as of m_filtered
};

} // namespace etcdscope

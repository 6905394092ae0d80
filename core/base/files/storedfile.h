// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/fileclaim.h"
#include "core/base/result.h"

#include <QByteArray>
#include <QFile>

#include <atomic>
#include <functional>
#include <limits>
#include <mutex>

namespace etcdscope {

/// A file of local data that only the user can read. A lock file allows only one writer across processes.
/// Share the object with the workers, so that the lock lasts until the last write is done. All functions are
/// thread-safe, and block unless they say "No I/O". The detail of an error is the reason, without the path.
class StoredFile final
{
    Q_DISABLE_COPY_MOVE(StoredFile)

public:
    explicit StoredFile(const QString &path);

    /// Reads and parses a file without taking its write lock. A missing file gives T().
    template<class T>
    [[nodiscard]] static Result<T> read(const QString &path, Result<T> (*parse)(const QByteArray &),
                                        qint64 maxBytes = std::numeric_limits<qint64>::max())
    {
        if (!QFile::exists(path))
            return T();
        const Result<QByteArray> bytes = readBytes(path, maxBytes);
        return bytes ? parse(*bytes) : bytes.error();
    }
    [[nodiscard]] static Result<QByteArray> readBytes(const QString &path, qint64 maxBytes);
    /// Replaces a file atomically without taking its write lock, and creates its folder.
    [[nodiscard]] static Result<void> write(const QString &path, const QByteArray &bytes);

    [[nodiscard]] const QString &path() const { return m_path; }
    /// Locks this object's mutex across several calls, such as acquireWriteLock() and a read.
    [[nodiscard]] std::unique_lock<std::recursive_mutex> lock() { return std::unique_lock(m_mutex); }
    /// Creates the folder, and takes the lock file that keeps other writers out.
    [[nodiscard]] FileClaim::Outcome acquireWriteLock();
    void releaseWriteLock();

    /// Returns the number for save(). Get it when queueing the save, as workers may run out of order. No I/O.
    [[nodiscard]] quint64 nextVersion() { return ++m_requested; }
    /// Takes the write lock and calls `writeFile`. If a newer version is already saved, or after
    /// disallowSaving(), it writes nothing and returns the result of the last save.
    [[nodiscard]] Result<void> save(quint64 version, const std::function<Result<void>()> &writeFile);

    /// Skips all later saves, as the user has turned off local data. No I/O: call remove() on a worker next.
    void disallowSaving() { m_hasConsent = false; }
    [[nodiscard]] bool isSavingAllowed() const { return m_hasConsent; }
    /// Waits for a running save, deletes the file and releases the write lock. False if the file remains.
    bool remove();

private:
    const QString m_path;
    std::atomic<quint64> m_requested = 0;
    std::atomic<bool> m_hasConsent = true;
    std::recursive_mutex m_mutex; // guards the file and the members below
    FileClaim m_claim;
    quint64 m_saved = 0;
    Result<void> m_lastResult;
};

} // namespace etcdscope

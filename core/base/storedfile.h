// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/fileclaim.h"
#include "core/base/result.h"

#include <QByteArray>
#include <QFile>

#include <atomic>
#include <functional>
#include <limits>
#include <mutex>

namespace etcdscope {

/// A file of local data. Only the user can read it, one object in all programs writes it, and saving stops
/// when the user withdraws consent. Share the object with the workers, so that the claim lasts until the last
/// write is done. All functions are thread-safe, and block unless they say otherwise. The detail of an error
/// is the reason, without the path.
class StoredFile final
{
    Q_DISABLE_COPY_MOVE(StoredFile)

public:
    explicit StoredFile(const QString &path);

    /// Reads a file without claiming it. A missing file gives T().
    template<class T>
    [[nodiscard]] static Result<T> read(const QString &path, Result<T> (*parse)(const QByteArray &),
                                        qint64 maxBytes = std::numeric_limits<qint64>::max())
    {
        if (!QFile::exists(path))
            return T();
        const Result<QByteArray> bytes = readBytes(path, maxBytes);
        return bytes ? parse(*bytes) : bytes.error();
    }
    /// A missing file is an error.
    [[nodiscard]] static Result<QByteArray> readBytes(const QString &path, qint64 maxBytes);
    /// Replaces a file as a whole without claiming it, and creates its folder.
    [[nodiscard]] static Result<void> write(const QString &path, const QByteArray &bytes);

    [[nodiscard]] const QString &path() const { return m_path; }
    /// Keeps other threads out of this object during several steps, such as claiming and reading.
    [[nodiscard]] std::unique_lock<std::recursive_mutex> lock() { return std::unique_lock(m_mutex); }
    /// Creates the folder, and takes the right to write the file.
    [[nodiscard]] FileClaim::Outcome claim();
    void release();

    /// Numbers a save when it is requested, because workers can overtake each other. Does not block.
    [[nodiscard]] quint64 nextVersion() { return ++m_requested; }
    /// Claims the file and calls `writeFile`. If a newer version was saved or consent was withdrawn, it only
    /// returns the result of the last save.
    [[nodiscard]] Result<void> save(quint64 version, const std::function<Result<void>()> &writeFile);

    /// Skips every save that has not begun. Call remove() on a worker afterwards. Does not block.
    void withdrawConsent() { m_hasConsent = false; }
    [[nodiscard]] bool hasConsent() const { return m_hasConsent; }
    /// Waits for a running save, deletes the file and releases it. False if the file is still there.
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

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/base/result.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QString>

#include <atomic>
#include <filesystem>
#include <string>

namespace etcdscope {

/// Reads and writes the files below one folder. Paths are relative, use '/', and are bytes because a name
/// need not be UTF-8. The empty path is the folder itself, which may be a link. No link inside the folder is
/// followed, and no pipe or device is read. On Windows a junction counts as a link, and a name with a
/// backslash or a colon is refused. All functions block. An error's detail has the reason, without the path.
class DiskFolder final
{
public:
    enum class Type { Missing, File, Folder, Link, Special };

    struct Status
    {
        Type type = Type::Missing;
        qint64 size = 0;
        qint64 changed = 0; ///< the time of the last change, in a system-specific unit; only for comparing
        bool isExecutable = false;
    };

    explicit DiskFolder(const QString &root);

    /// Lists the names in `folder`, at most `maxNames`, sorted in byte order.
    [[nodiscard]] Result<QByteArrayList> names(const QByteArray &folder, qsizetype maxNames) const;
    [[nodiscard]] Result<Status> status(const QByteArray &path) const;
    [[nodiscard]] Result<QByteArray> read(const QByteArray &path, qint64 maxBytes) const;

    enum class Existing { Refuse, Replace };
    /// Writes the file atomically, and creates missing parent folders, all with owner-only permissions.
    [[nodiscard]] Result<void> write(const QByteArray &path, const QByteArray &bytes,
                                     Existing existing) const;
    /// Deletes a regular file if it is there, and the folders that this leaves empty.
    [[nodiscard]] Result<void> remove(const QByteArray &path) const;
    /// Waits until these files and folders, and the folder itself, are on the disk. Skips those that do not
    /// exist. Returns early once `stop` is set.
    [[nodiscard]] Result<void> flush(const QByteArrayList &paths, const StopToken &stop) const;

private:
#ifdef Q_OS_WIN
    using FullPath = std::wstring;
#else
    using FullPath = std::filesystem::path;
#endif

    [[nodiscard]] Result<void> checkFoldersAbove(const QByteArray &path, bool makesThem) const;

    // The functions below, the constructor, names(), status() and flush() have separate POSIX and Windows
    // versions.
    [[nodiscard]] FullPath fullPath(const QByteArray &path) const;
    [[nodiscard]] Result<QByteArray> readFile(const QByteArray &path, qint64 maxBytes) const;
    [[nodiscard]] Result<void> makeFolder(const QByteArray &path) const;
    [[nodiscard]] Result<void> writeNew(const QByteArray &path, QByteArrayView bytes,
                                        bool isExecutable) const;
    [[nodiscard]] Result<void> rename(const QByteArray &from, const QByteArray &to, Existing existing) const;
    [[nodiscard]] Result<void> removeFile(const QByteArray &path) const;
    [[nodiscard]] bool removeEmptyFolder(const QByteArray &path) const;

    FullPath m_root;
};

} // namespace etcdscope

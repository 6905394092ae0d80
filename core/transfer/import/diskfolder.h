// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QString>

#include <filesystem>

namespace etcdscope {

/// The files below one folder. Paths are relative bytes with '/', because a name need not be UTF-8; the empty
/// path is the folder itself. That may be a link, but no link inside it is followed, and no pipe or device is
/// read. All functions block. The detail of an error is the reason, without the path.
class DiskFolder final
{
public:
    enum class Type { Missing, File, Folder, Link, Special };

    struct Status
    {
        Type type = Type::Missing;
        qint64 size = 0;
        qint64 changed = 0; ///< a time that only serves to be compared
        bool isExecutable = false;
    };

    explicit DiskFolder(const QString &root);

    /// In byte order. Stops after `maxNames`.
    [[nodiscard]] Result<QByteArrayList> names(const QByteArray &folder, qsizetype maxNames) const;
    [[nodiscard]] Result<Status> status(const QByteArray &path) const;
    /// Reads at most `maxBytes`.
    [[nodiscard]] Result<QByteArray> read(const QByteArray &path, qint64 maxBytes) const;

    enum class Existing { Refuse, Replace };
    /// Writes the file whole or not at all, and makes the folders above it, all for the owner alone.
    [[nodiscard]] Result<void> write(const QByteArray &path, const QByteArray &bytes,
                                     Existing existing) const;
    /// Deletes a regular file if it is there, and the folders that this leaves empty.
    [[nodiscard]] Result<void> remove(const QByteArray &path) const;

private:
    [[nodiscard]] std::filesystem::path fullPath(const QByteArray &path) const;
    [[nodiscard]] Result<void> checkFoldersAbove(const QByteArray &path, bool makesThem) const;

    std::filesystem::path m_root;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>

#include <memory>

class QSaveFile;

namespace etcdscope {

/// Writes a file whole or not at all. When writing fails, for example because the disk is full, the former
/// content is still there. All functions block. On Windows, a former file that another program has open is
/// waited for, as in fileaccess.h.
class WholeFile final
{
public:
    enum class Rights {
        Owner, ///< as in owneronly.h from the first byte on, whatever rights the former file had
        Usual, ///< the rights of the former file, or those of any new file of the user
    };

    /// Writes a file in pieces. The file gets its name with commit(). Without that, nothing stays on the
    /// disk. Errors are those of WholeFile::write().
    class Writer final
    {
        Q_DISABLE_COPY_MOVE(Writer)

    public:
        Writer(const QString &path, Rights rights);
        ~Writer();

        [[nodiscard]] Result<void> append(QByteArrayView bytes);
        /// Overwrites the first bytes. Append nothing afterwards.
        [[nodiscard]] Result<void> replaceStart(QByteArrayView bytes);
        /// Waits until all bytes are on the disk.
        [[nodiscard]] Result<void> synchronize();
        [[nodiscard]] Result<void> commit();

    private:
#ifdef Q_OS_WIN
        struct File;
        std::unique_ptr<File> m_file;
#else
        std::unique_ptr<QSaveFile> m_file;
        bool m_isOpen;
#endif
    };

    WholeFile(const QString &path, Rights rights)
        : m_path(path)
        , m_rights(rights)
    {
    }

    /// Errors are of kind Local. Their detail is the reason, without the path.
    [[nodiscard]] Result<void> write(const QByteArray &bytes) const
    {
        return write(bytes, false);
    }
    /// Also waits until the file is on the disk, so that it survives a power failure.
    [[nodiscard]] Result<void> writeDurably(const QByteArray &bytes) const
    {
        return write(bytes, true);
    }

    /// Renames a file that cannot be read, so that a new one can be written. The new name is the path, a dot
    /// and `ending`, and a number if that file exists already. Returns the new name.
    [[nodiscard]] Result<QString> setAside(const QString &ending) const;

private:
    [[nodiscard]] Result<void> write(const QByteArray &bytes, bool durable) const;

    QString m_path;
    Rights m_rights;
};

} // namespace etcdscope

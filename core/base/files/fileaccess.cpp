// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/fileaccess.h"

#ifndef Q_OS_WIN

#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

namespace etcdscope {

bool openFile(QFile &file, QIODevice::OpenMode mode)
{
    return file.open(mode);
}

bool removeFile(const QString &path)
{
    return QFile::remove(path);
}

Result<void> renameFile(const QString &path, const QString &newPath)
{
    QFile file(path);
    return file.rename(newPath) ? Result<void>() : Error::local(file.errorString());
}

bool retryFileAccess(const std::function<bool()> &attempt)
{
    return attempt();
}

Result<void> synchronizeFile(QFileDevice &file)
{
#ifdef Q_OS_DARWIN
    // On macOS, fsync() leaves the data in the drive's cache. Not every file system has F_FULLFSYNC.
    if (::fcntl(file.handle(), F_FULLFSYNC) == 0)
        return {};
#endif
    // EINVAL and ENOSYS mean that the file system has no fsync, which is not an error here.
    if (::fsync(file.handle()) != 0 && errno != EINVAL && errno != ENOSYS)
        return Error::local(qt_error_string(errno));
    return {};
}

void synchronizeFolderOf(const QString &path)
{
    const int folder = ::open(QFile::encodeName(QFileInfo(path).path()).constData(), O_RDONLY | O_CLOEXEC);
    if (folder >= 0) {
        ::fsync(folder);
        ::close(folder);
    }
}

bool meansFullDisk(const Error &error)
{
    return error.detail == qt_error_string(ENOSPC) || error.detail == qt_error_string(EDQUOT) ||
           error.detail == qt_error_string(EFBIG);
}

} // namespace etcdscope

#endif

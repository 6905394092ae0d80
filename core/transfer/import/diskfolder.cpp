// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/diskfolder.h"

#include "core/base/files/fileaccess.h"

#include <QFile>
#include <QRandomGenerator>
#include <QScopeGuard>

#include <algorithm>
#include <string>
#include <string_view>
#include <system_error>

#ifdef Q_OS_UNIX
#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

Error diskError(const std::error_code &code)
{
    return Error::local(QString::fromLocal8Bit(code.message().c_str()));
}

Error diskError(std::errc code)
{
#ifdef Q_OS_WIN
    if (code == std::errc::operation_not_supported) // msvcrt has no message for this code
        return Error::local(QStringLiteral("Operation not supported"));
#endif
    return diskError(std::make_error_code(code));
}

} // namespace

#ifndef Q_OS_WIN

namespace {

/// Opens a regular file for reading, or creates a new one for writing, both unbuffered.
Result<void> openInFolder(QFile &file, const std::filesystem::path &path, bool isNew)
{
    const QIODevice::OpenMode mode =
        QIODevice::Unbuffered | (isNew ? QIODevice::WriteOnly : QIODevice::ReadOnly);
    // O_NOFOLLOW and O_NONBLOCK: the file may have become a link or a pipe since it was listed.
    const int handle =
        ::open(path.c_str(),
               O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | (isNew ? O_WRONLY | O_CREAT | O_EXCL : O_RDONLY), 0600);
    if (handle < 0)
        return diskError(std::errc(errno));
    struct stat facts = {};
    if (::fstat(handle, &facts) == 0 && S_ISREG(facts.st_mode) &&
        file.open(handle, mode, QFile::AutoCloseHandle))
        return {};
    ::close(handle);
    return diskError(std::errc::operation_not_supported);
}

} // namespace

DiskFolder::DiskFolder(const QString &root)
    : m_root(QFile(root).filesystemFileName())
{
}

std::filesystem::path DiskFolder::fullPath(const QByteArray &path) const
{
    return m_root /
           std::u8string_view(reinterpret_cast<const char8_t *>(path.constData()), size_t(path.size()));
}

Result<QByteArrayList> DiskFolder::names(const QByteArray &folder, qsizetype maxNames) const
{
    QByteArrayList names;
    std::error_code code;
    for (std::filesystem::directory_iterator entry(fullPath(folder), code);
         !code && entry != std::filesystem::directory_iterator() && names.size() < maxNames;
         entry.increment(code)) {
        const std::u8string name = entry->path().filename().u8string();
        names.emplace_back(reinterpret_cast<const char *>(name.data()), qsizetype(name.size()));
    }
    if (code)
        return diskError(code);
    std::sort(names.begin(), names.end());
    return names;
}

Result<DiskFolder::Status> DiskFolder::status(const QByteArray &path) const
{
    struct stat facts = {};
    if (::lstat(fullPath(path).c_str(), &facts) != 0)
        return errno == ENOENT ? Result<Status>(Status()) : diskError(std::errc(errno));
        // Use the ctime to detect changes. Unlike the mtime, it cannot be set back by tools such as `cp -p`.
#ifdef Q_OS_DARWIN
    const timespec changed = facts.st_ctimespec;
#else
    const timespec changed = facts.st_ctim;
#endif
    return Status{S_ISREG(facts.st_mode)   ? Type::File
                  : S_ISDIR(facts.st_mode) ? Type::Folder
                  : S_ISLNK(facts.st_mode) ? Type::Link
                                           : Type::Special,
                  facts.st_size, changed.tv_sec * 1'000'000'000LL + changed.tv_nsec,
                  (facts.st_mode & S_IXUSR) != 0};
}

Result<QByteArray> DiskFolder::readFile(const QByteArray &path, qint64 maxBytes) const
{
    QFile file;
    if (const Result<void> opened = openInFolder(file, fullPath(path), false); !opened)
        return opened.error();
    QByteArray bytes;
    while (bytes.size() < maxBytes) {
        const QByteArray piece = file.read(std::min<qint64>(maxBytes - bytes.size(), 64 * 1024));
        if (file.error() != QFile::NoError)
            return Error::local(file.errorString());
        if (piece.isEmpty())
            break;
        bytes += piece;
    }
    bytes.squeeze();
    return bytes;
}

Result<void> DiskFolder::makeFolder(const QByteArray &path) const
{
    std::error_code code;
    std::filesystem::create_directory(fullPath(path), code);
    if (code)
        return diskError(code);
    // Restrict the folder to its owner. Ignore errors, because not every file system has permissions.
    std::filesystem::permissions(fullPath(path), std::filesystem::perms::owner_all, code);
    return {};
}

Result<void> DiskFolder::writeNew(const QByteArray &path, QByteArrayView bytes, bool isExecutable) const
{
    QFile file;
    if (const Result<void> opened = openInFolder(file, fullPath(path), true); !opened)
        return opened.error();
    // Loop, because a write that fills the disk is only short, and the next write reports the error.
    while (!bytes.isEmpty()) {
        const qint64 written = file.write(bytes.data(), bytes.size());
        if (written <= 0)
            return Error::local(file.errorString());
        bytes = bytes.sliced(written);
    }
    if (isExecutable) // keep the executable bit, because git tracks it
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return {};
}

Result<void> DiskFolder::rename(const QByteArray &from, const QByteArray &to, Existing /*existing*/) const
{
    std::error_code code;
    std::filesystem::rename(fullPath(from), fullPath(to), code);
    return code ? diskError(code) : Result<void>();
}

Result<void> DiskFolder::removeFile(const QByteArray &path) const
{
    std::error_code code;
    std::filesystem::remove(fullPath(path), code);
    return code ? diskError(code) : Result<void>();
}

bool DiskFolder::removeEmptyFolder(const QByteArray &path) const
{
    std::error_code code;
    return std::filesystem::remove(fullPath(path), code); // fails if the folder is not empty
}

Result<void> DiskFolder::flush(const QByteArrayList &paths, const StopToken &stop) const
{
    const int handle = ::open(m_root.c_str(), O_RDONLY | O_CLOEXEC | O_DIRECTORY);
    if (handle < 0)
        return diskError(std::errc(errno));
    const auto closing = qScopeGuard([handle] { ::close(handle); });
#ifdef Q_OS_LINUX
    // This writes many small files much faster than the loop does. But not every file system heeds it.
    ::syncfs(handle);
#endif
    for (const QByteArray &path : paths) {
        if (stop.isStopped())
            return {};
        const int file = ::open(fullPath(path).c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
        const int error = file < 0 || ::fsync(file) != 0 ? errno : 0;
        if (file >= 0)
            ::close(file);
        // EINVAL and ENOSYS mean that the file system has no fsync.
        if (error != 0 && error != ENOENT && error != EINVAL && error != ENOSYS)
            return diskError(std::errc(error));
    }
    // On macOS, only this last step empties the drive's cache.
    QFile root;
    return root.open(handle, QIODevice::ReadOnly) ? synchronizeFile(root) : Error::local(root.errorString());
}

#endif

Result<void> DiskFolder::checkFoldersAbove(const QByteArray &path, bool makesThem) const
{
    for (qsizetype end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
        const QByteArray folder = path.left(end);
        const Result<Status> found = status(folder);
        if (!found)
            return found.error();
        if (found->type == Type::Folder || (found->type == Type::Missing && !makesThem))
            continue;
        if (found->type != Type::Missing)
            return diskError(std::errc::not_a_directory);
        if (const Result<void> made = makeFolder(folder); !made)
            return made.error();
    }
    return {};
}

Result<QByteArray> DiskFolder::read(const QByteArray &path, qint64 maxBytes) const
{
    if (const Result<void> checked = checkFoldersAbove(path, false); !checked)
        return checked.error();
    return readFile(path, maxBytes);
}

Result<void> DiskFolder::write(const QByteArray &path, const QByteArray &bytes, Existing existing) const
{
    if (const Result<void> made = checkFoldersAbove(path, true); !made)
        return made.error();
    const Result<Status> former = status(path);
    if (!former)
        return former.error();
    if (former->type != Type::Missing && (existing == Existing::Refuse || former->type != Type::File))
        return diskError(std::errc::file_exists);
    // Write to a temporary file and rename it. The temporary name is invalid as an encoded key name, so an
    // import refuses the file if a crash leaves it behind.
    const QByteArray unfinished = path.left(path.lastIndexOf('/') + 1) + "%key=%unfinished-" +
                                  QByteArray::number(QRandomGenerator::global()->generate64(), 16);
    Result<void> written = writeNew(unfinished, bytes, former->isExecutable);
    if (written)
        written = rename(unfinished, path, existing);
    if (!written)
        static_cast<void>(removeFile(unfinished));
    return written;
}

Result<void> DiskFolder::remove(const QByteArray &path) const
{
    if (const Result<void> checked = checkFoldersAbove(path, false); !checked)
        return checked.error();
    const Result<Status> found = status(path);
    if (!found)
        return found.error();
    if (found->type == Type::Missing)
        return {};
    if (found->type != Type::File)
        return diskError(std::errc::operation_not_supported);
    if (const Result<void> removed = removeFile(path); !removed)
        return removed.error();
    qsizetype end = path.lastIndexOf('/');
    while (end > 0 && removeEmptyFolder(path.left(end)))
        end = path.lastIndexOf('/', end - 1);
    return {};
}

} // namespace etcdscope

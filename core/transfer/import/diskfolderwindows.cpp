// SPDX-License-Identifier: Apache-2.0
// Every path begins with \\?\, so Windows takes names as they are: "a." is not "a", and "nul" is no device.
// An export makes no such names, but WSL and servers of shares do.
#include "core/transfer/import/diskfolder.h"

#ifdef Q_OS_WIN

#include "core/base/files/filepaths.h"
#include "core/base/files/windowsfile.h"
#include "core/base/utf8.h"

#include <QScopeGuard>

#include <algorithm>
#include <string>

#include <qt_windows.h>

namespace etcdscope {

namespace {

constexpr qsizetype diskPieceSize = 64 * 1024;

Error folderError(DWORD code = ::GetLastError())
{
    return Error::local(qt_error_string(int(code)));
}

/// Converts a name to UTF-8. A Windows name may have an unpaired surrogate, which is encoded in three bytes
/// (WTF-8), so that nameOfBytes() can restore it.
QByteArray bytesOfName(const QString &name)
{
    QByteArray bytes;
    for (qsizetype at = 0; at < name.size(); ++at) {
        const char16_t unit = name[at].unicode();
        if (QChar::isHighSurrogate(unit) && at + 1 < name.size() && name[at + 1].isLowSurrogate())
            bytes += QStringView(name).sliced(at++, 2).toUtf8();
        else
            appendUtf8(bytes, unit);
    }
    return bytes;
}

/// The inverse of bytesOfName(). Returns an empty name for one that could reach another file: "." and "..", a
/// name with a backslash, or one with a colon (an NTFS stream).
std::wstring nameOfBytes(const QByteArray &bytes)
{
    if (bytes == "." || bytes == ".." || bytes.contains('\\') || bytes.contains(':') || bytes.contains('\0'))
        return {};
    std::wstring name;
    for (qsizetype at = 0; at < bytes.size();) {
        char32_t character = uchar(bytes[at]);
        int size = character < 0x80 ? 1 : utf8Length(bytes, at, &character);
        if (size == 0) {
            if (bytes[at] != '\xed' || at + 3 > bytes.size())
                return {};
            character = char32_t(0xd000 | (bytes[at + 1] & 0x3f) << 6 | (bytes[at + 2] & 0x3f));
            size = 3;
        }
        for (const char16_t unit : QChar::fromUcs4(character))
            name += wchar_t(unit);
        at += size;
    }
    return name;
}

/// Classifies a reparse point. Not all are links: OneDrive and deduplicated files get the type `ordinary`.
DiskFolder::Type typeOfReparsePoint(const std::wstring &path, DiskFolder::Type ordinary)
{
    const HANDLE file = ::CreateFileW(
        path.c_str(), FILE_READ_ATTRIBUTES, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
        OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS | FILE_FLAG_OPEN_REPARSE_POINT, nullptr);
    FILE_ATTRIBUTE_TAG_INFO facts{};
    if (file != INVALID_HANDLE_VALUE) {
        ::GetFileInformationByHandleEx(file, FileAttributeTagInfo, &facts, sizeof facts);
        ::CloseHandle(file);
    }
    const DWORD tag = facts.ReparseTag;
    if (tag == 0 || IsReparseTagNameSurrogate(tag)) // a symbolic link, a junction, or an unreadable tag
        return DiskFolder::Type::Link;
    constexpr DWORD appAlias = 0x8000001b;
    constexpr DWORD unixSocket = 0x80000023; // the tags from here to blockDevice are WSL's special files
    constexpr DWORD blockDevice = 0x80000026;
    return tag == appAlias || (tag >= unixSocket && tag <= blockDevice) ? DiskFolder::Type::Special
                                                                        : ordinary;
}

qint64 joinedHalves(DWORD high, DWORD low)
{
    return qint64(quint64(high) << 32 | low);
}

} // namespace

DiskFolder::DiskFolder(const QString &root)
    : m_root(root.isEmpty() ? std::wstring() : widePath(root))
{
}

/// If `path` has an invalid name, this returns a path with '<', so that every Windows call on it fails.
DiskFolder::FullPath DiskFolder::fullPath(const QByteArray &path) const
{
    constexpr auto refused = L"\\\\?\\<";
    if (m_root.empty())
        return refused;
    std::wstring full = m_root;
    for (const QByteArray &part : path.split('/')) {
        if (part.isEmpty())
            continue;
        const std::wstring name = nameOfBytes(part);
        if (name.empty())
            return refused;
        full += full.ends_with(L'\\') ? name : L'\\' + name;
    }
    return full;
}

Result<QByteArrayList> DiskFolder::names(const QByteArray &folder, qsizetype maxNames) const
{
    QStringList found;
    if (const DWORD code = listWindowsFolder(fullPath(folder), maxNames, found))
        return folderError(code);
    QByteArrayList names;
    for (const QString &name : std::as_const(found))
        names += bytesOfName(name);
    std::sort(names.begin(), names.end());
    return names;
}

Result<DiskFolder::Status> DiskFolder::status(const QByteArray &path) const
{
    if (!std::ranges::all_of(path.split('/'), [](const QByteArray &part) {
            return part.isEmpty() || !nameOfBytes(part).empty();
        }))
        return folderError(ERROR_INVALID_NAME); // an invalid name must be an error, not Type::Missing
    const std::wstring full = fullPath(path);
    WIN32_FILE_ATTRIBUTE_DATA facts;
    if (!::GetFileAttributesExW(full.c_str(), GetFileExInfoStandard, &facts)) {
        const DWORD code = ::GetLastError();
        return code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND ? Result<Status>(Status())
                                                                            : folderError(code);
    }
    const Type type = facts.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY ? Type::Folder : Type::File;
    // Use the last write time. The change time would also move when reading makes OneDrive download the file.
    return Status{facts.dwFileAttributes & FILE_ATTRIBUTE_REPARSE_POINT ? typeOfReparsePoint(full, type)
                                                                        : type,
                  joinedHalves(facts.nFileSizeHigh, facts.nFileSizeLow),
                  joinedHalves(facts.ftLastWriteTime.dwHighDateTime, facts.ftLastWriteTime.dwLowDateTime)};
}

Result<QByteArray> DiskFolder::readFile(const QByteArray &path, qint64 maxBytes) const
{
    // Exclude links by checking the type first. Opening with FILE_FLAG_OPEN_REPARSE_POINT would exclude them
    // too, but could return the placeholder of a cloud file instead of its content.
    const Result<Status> found = status(path);
    if (!found)
        return found.error();
    if (found->type != Type::File)
        return folderError(found->type == Type::Missing ? ERROR_FILE_NOT_FOUND : ERROR_NOT_SUPPORTED);
    const HANDLE file = ::CreateFileW(fullPath(path).c_str(), GENERIC_READ,
                                      FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                      OPEN_EXISTING, FILE_FLAG_SEQUENTIAL_SCAN, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return folderError();
    const auto closing = qScopeGuard([file] { ::CloseHandle(file); });
    QByteArray bytes;
    QByteArray piece(diskPieceSize, Qt::Uninitialized);
    for (DWORD size = 1; size > 0 && bytes.size() < maxBytes; bytes.append(piece.constData(), size)) {
        if (!::ReadFile(file, piece.data(), DWORD(std::min<qint64>(maxBytes - bytes.size(), diskPieceSize)),
                        &size, nullptr))
            return folderError();
    }
    bytes.squeeze();
    return bytes;
}

Result<void> DiskFolder::makeFolder(const QByteArray &path) const
{
    return ::CreateDirectoryW(fullPath(path).c_str(), ownerOnlyFolderAttributes()) ? Result<void>()
                                                                                   : folderError();
}

Result<void> DiskFolder::writeNew(const QByteArray &path, QByteArrayView bytes, bool /*isExecutable*/) const
{
    const HANDLE file = ::CreateFileW(fullPath(path).c_str(), GENERIC_WRITE, 0, ownerOnlyFileAttributes(),
                                      CREATE_NEW, FILE_ATTRIBUTE_NORMAL, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return folderError();
    const auto closing = qScopeGuard([file] { ::CloseHandle(file); });
    for (DWORD size = 0; !bytes.isEmpty(); bytes = bytes.sliced(size)) {
        if (!::WriteFile(file, bytes.data(), DWORD(std::min(bytes.size(), 16 * diskPieceSize)), &size,
                         nullptr))
            return folderError();
    }
    return {};
}

Result<void> DiskFolder::rename(const QByteArray &from, const QByteArray &to, Existing existing) const
{
    const DWORD code = retryWhileInUse([&, source = fullPath(from), target = fullPath(to)] {
        return ::MoveFileExW(source.c_str(), target.c_str(),
                             existing == Existing::Replace ? MOVEFILE_REPLACE_EXISTING : 0) != FALSE;
    });
    return code == ERROR_SUCCESS ? Result<void>() : folderError(code);
}

Result<void> DiskFolder::removeFile(const QByteArray &path) const
{
    const DWORD code =
        retryWhileInUse([full = fullPath(path)] { return ::DeleteFileW(full.c_str()) != FALSE; });
    return code == ERROR_SUCCESS || code == ERROR_FILE_NOT_FOUND ? Result<void>() : folderError(code);
}

bool DiskFolder::removeEmptyFolder(const QByteArray &path) const
{
    return ::RemoveDirectoryW(fullPath(path).c_str()) != FALSE;
}

Result<void> DiskFolder::flush(const QByteArrayList &paths, const StopToken &stop) const
{
    for (const QByteArray &path : paths + QByteArrayList{QByteArray()}) {
        if (stop.isStopped())
            return {};
        const Result<Status> found = status(path);
        if (!found)
            return found.error();
        if (found->type != Type::File && found->type != Type::Folder)
            continue;
        HANDLE file = INVALID_HANDLE_VALUE;
        const DWORD code = retryWhileInUse([&file, full = fullPath(path)] {
            file = ::CreateFileW(full.c_str(), GENERIC_WRITE,
                                 FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                 OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
            return file != INVALID_HANDLE_VALUE;
        });
        const Result<void> flushed =
            code == ERROR_SUCCESS ? flushToDisk(file) : Result<void>(folderError(code));
        if (code == ERROR_SUCCESS)
            ::CloseHandle(file);
        if (!flushed && found->type == Type::File) // not every file system can flush a folder
            return flushed.error();
    }
    return {};
}

} // namespace etcdscope

#endif

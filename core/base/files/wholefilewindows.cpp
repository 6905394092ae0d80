// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/wholefile.h"

#ifdef Q_OS_WIN

#include "core/base/files/fileaccess.h"
#include "core/base/files/windowsfile.h"

#include <QFileInfo>
#include <QRandomGenerator>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include <qt_windows.h>

#include <aclapi.h>

// QSaveFile is unsuitable on Windows. It gives the new file the permissions of its folder, leaves the
// temporary file behind after a crash, and fails at once if another program has the old file open.

namespace etcdscope {

namespace {

constexpr DWORD shareEverything = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

QString endOfLinks(const QString &path)
{
    QFileInfo file(path);
    // Follow symbolic links only. A Windows shortcut (.lnk) counts as an ordinary file.
    for (int depth = 0; depth < 64 && file.isSymbolicLink(); ++depth)
        file.setFile(file.symLinkTarget());
    return file.filePath();
}

bool setDeletedOnClose(HANDLE file, bool isDeleted)
{
    FILE_DISPOSITION_INFO disposition{isDeleted};
    return ::SetFileInformationByHandle(file, FileDispositionInfo, &disposition, sizeof disposition);
}

/// Replaces a file that readers have open with FILE_SHARE_DELETE, as RawFile does. They go on reading the old
/// content. Only some file systems support this, NTFS among them.
bool replaceUnderReaders(const std::wstring &from, const std::wstring &to)
{
    // The headers of MinGW-w64 10 do not offer FileRenameInfoEx and its flags.
    constexpr auto renameInfoEx = FILE_INFO_BY_HANDLE_CLASS(22);
    constexpr DWORD replaceWithPosixSemantics = 0x1 | 0x2;
    const HANDLE file = ::CreateFileW(from.c_str(), DELETE, shareEverything, nullptr, OPEN_EXISTING,
                                      FILE_FLAG_WRITE_THROUGH, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return false;
    const auto nameBytes = DWORD(to.size() * sizeof(wchar_t));
    std::vector<char> request(sizeof(FILE_RENAME_INFO) + nameBytes);
    std::memcpy(request.data(), &replaceWithPosixSemantics, sizeof(DWORD));
    std::memcpy(request.data() + offsetof(FILE_RENAME_INFO, FileNameLength), &nameBytes, sizeof(DWORD));
    std::memcpy(request.data() + offsetof(FILE_RENAME_INFO, FileName), to.data(), nameBytes);
    const bool isReplaced =
        ::SetFileInformationByHandle(file, renameInfoEx, request.data(), DWORD(request.size()));
    ::CloseHandle(file);
    return isReplaced;
}

bool isOpenElsewhere(const std::wstring &path)
{
    const HANDLE file = ::CreateFileW(path.c_str(), DELETE, 0, nullptr, OPEN_EXISTING, 0, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return ::GetLastError() == ERROR_SHARING_VIOLATION;
    ::CloseHandle(file);
    return false;
}

/// ReplaceFileW() is not used, because it is not atomic: for a moment, no file exists under the target name.
DWORD moveIntoPlace(const std::wstring &from, const std::wstring &to)
{
    const DWORD code = retryWhileInUse([&] {
        if (::MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH))
            return true;
        const DWORD reason = ::GetLastError();
        const bool isReplaced = reason == ERROR_ACCESS_DENIED && replaceUnderReaders(from, to);
        ::SetLastError(reason);
        return isReplaced;
    });
    // If the file is only in use, report that. "Access is denied" would suggest a permission problem.
    return code == ERROR_ACCESS_DENIED && isOpenElsewhere(to) ? ERROR_SHARING_VIOLATION : code;
}

} // namespace

/// The temporary file that is written next to the target, and then renamed to it.
struct WholeFile::Writer::File
{
    Q_DISABLE_COPY_MOVE(File)

    File(const QString &finalPath, Rights rights)
        : target(widePath(finalPath))
    {
        const DWORD attributes = ::GetFileAttributesW(target.c_str());
        const bool exists = attributes != INVALID_FILE_ATTRIBUTES;
        const QString name = QFileInfo(finalPath).fileName();
        if (name.isEmpty() || name.contains(u':')) // a colon names a stream inside another file
            fail(ERROR_INVALID_NAME);
        else if (exists && (attributes & (FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_READONLY)))
            fail(attributes & FILE_ATTRIBUTE_DIRECTORY ? ERROR_ACCESS_DENIED : ERROR_FILE_READ_ONLY);
        else
            create(finalPath, rights, exists ? attributes : 0);
    }

    ~File() { discard(); }

    void discard()
    {
        if (handle != INVALID_HANDLE_VALUE)
            ::CloseHandle(std::exchange(handle, INVALID_HANDLE_VALUE));
        if (!path.isEmpty())
            removeFile(std::exchange(path, {}));
    }

    void create(const QString &finalPath, Rights rights, DWORD formerAttributes)
    {
        SECURITY_ATTRIBUTES former{sizeof(SECURITY_ATTRIBUTES), nullptr, FALSE};
        if (rights == Rights::Usual && formerAttributes != 0)
            ::GetNamedSecurityInfoW(target.c_str(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr,
                                    nullptr, nullptr, nullptr, &former.lpSecurityDescriptor);
        constexpr DWORD keptAttributes =
            FILE_ATTRIBUTE_ENCRYPTED | FILE_ATTRIBUTE_HIDDEN | FILE_ATTRIBUTE_NOT_CONTENT_INDEXED;
        const QString name =
            finalPath + u'.' + QString::number(QRandomGenerator::system()->generate64() >> 16, 36);
        handle = ::CreateFileW(widePath(name).c_str(), GENERIC_WRITE | DELETE, 0,
                               rights == Rights::Owner ? ownerOnlyFileAttributes(name) : &former, CREATE_NEW,
                               FILE_ATTRIBUTE_ARCHIVE | (formerAttributes & keptAttributes), nullptr);
        if (handle == INVALID_HANDLE_VALUE) {
            fail(::GetLastError());
        } else {
            path = name;
            // Have Windows delete the temporary file on close, so that a crash does not leave it behind. Skip
            // network drives: commit() must clear that flag, which some file servers do not allow.
            vanishes = !isOnNetworkDrive(name) && setDeletedOnClose(handle, true);
        }
        ::LocalFree(former.lpSecurityDescriptor);
    }

    void fail(DWORD code)
    {
        status = Error::local(qt_error_string(int(code)));
        discard();
    }

    const std::wstring target;
    QString path; ///< of the temporary file; empty if that does not exist
    HANDLE handle = INVALID_HANDLE_VALUE;
    bool vanishes = false; ///< Windows deletes the file when its handle is closed, even after a crash
    Result<void> status;   ///< keeps the first error, so that an incomplete file is never committed
};

WholeFile::Writer::Writer(const QString &path, Rights rights)
    : m_file(std::make_unique<File>(endOfLinks(path), rights))
{
}

WholeFile::Writer::~Writer() = default;

Result<void> WholeFile::Writer::append(QByteArrayView bytes)
{
    while (m_file->status && !bytes.isEmpty()) {
        DWORD written = 0;
        const auto size = DWORD(std::min<qsizetype>(bytes.size(), maxBytesPerCall));
        if (!::WriteFile(m_file->handle, bytes.data(), size, &written, nullptr))
            m_file->fail(::GetLastError());
        else if (written == 0)
            m_file->fail(ERROR_WRITE_FAULT);
        else
            bytes = bytes.sliced(written);
    }
    return m_file->status;
}

Result<void> WholeFile::Writer::replaceStart(QByteArrayView bytes)
{
    if (m_file->status && !::SetFilePointerEx(m_file->handle, {}, nullptr, FILE_BEGIN))
        m_file->fail(::GetLastError());
    return append(bytes);
}

Result<void> WholeFile::Writer::synchronize()
{
    if (m_file->status)
        m_file->status = flushToDisk(m_file->handle);
    return m_file->status;
}

Result<void> WholeFile::Writer::commit()
{
    File &file = *m_file;
    if (file.status && file.vanishes && !setDeletedOnClose(file.handle, false))
        file.fail(::GetLastError());
    // Flush first: NTFS journals the rename but not the content, so a power failure could leave zeros.
    if (!synchronize())
        return file.status;
    ::CloseHandle(std::exchange(file.handle, INVALID_HANDLE_VALUE));
    if (const DWORD code = moveIntoPlace(widePath(file.path), file.target); code != ERROR_SUCCESS)
        file.fail(code);
    else
        file.path.clear();
    return file.status;
}

} // namespace etcdscope

#endif

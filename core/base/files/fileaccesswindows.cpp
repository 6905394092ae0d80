// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/fileaccess.h"

#ifdef Q_OS_WIN

#include "core/base/files/windowsfile.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <string>

#include <io.h>
#include <qt_windows.h>

namespace etcdscope {

namespace {

constexpr int inUsePatience = 2'000; // milliseconds to keep retrying while another program has the file open

bool repeatUntilTrue(int milliseconds, const std::function<bool()> &attempt)
{
    const QDeadlineTimer patience(milliseconds);
    for (DWORD pause = 1; !attempt(); pause = std::min<DWORD>(2 * pause, 50)) {
        if (patience.hasExpired())
            return false;
        ::Sleep(pause);
    }
    return true;
}

} // namespace

std::wstring widePath(const QString &path)
{
    std::wstring given = QDir::toNativeSeparators(path).toStdWString();
    if (given.starts_with(L"\\\\?\\"))
        return given;
    std::wstring full(::GetFullPathNameW(given.c_str(), 0, nullptr, nullptr), L'\0');
    const DWORD length = ::GetFullPathNameW(given.c_str(), DWORD(full.size()), full.data(), nullptr);
    if (length == 0 || length >= full.size())
        return given;
    full.resize(length);
    if (full.starts_with(L"\\\\.\\")) // a device path takes no long-path prefix
        return full;
    return full.starts_with(L"\\\\") ? L"\\\\?\\UNC" + full.substr(1) : L"\\\\?\\" + full;
}

bool isOnNetworkDrive(const QString &path)
{
    const std::wstring wide = widePath(path);
    if (wide.starts_with(L"\\\\?\\UNC\\"))
        return true;
    return wide.size() > 6 && wide[5] == L':' && ::GetDriveTypeW(wide.substr(4, 3).c_str()) == DRIVE_REMOTE;
}

unsigned long retryWhileInUse(const std::function<bool()> &attempt)
{
    DWORD code = ERROR_SUCCESS;
    repeatUntilTrue(inUsePatience, [&] {
        code = attempt() ? ERROR_SUCCESS : ::GetLastError();
        // ERROR_ACCESS_DENIED also means "in use": for a file being deleted, or a rename over an open file.
        return code != ERROR_SHARING_VIOLATION && code != ERROR_LOCK_VIOLATION &&
               code != ERROR_ACCESS_DENIED && code != ERROR_USER_MAPPED_FILE;
    });
    return code;
}

Result<void> flushToDisk(void *handle)
{
    const DWORD code = ::FlushFileBuffers(handle) ? ERROR_SUCCESS : ::GetLastError();
    if (code == ERROR_SUCCESS || code == ERROR_INVALID_FUNCTION || code == ERROR_NOT_SUPPORTED)
        return {}; // flushed, or the file system does not support flushing
    return Error::local(qt_error_string(int(code)));
}

bool openFile(QFile &file, QIODevice::OpenMode mode)
{
    repeatUntilTrue(inUsePatience, [&] { // QFile has no system error code, so compare the texts
        return file.open(mode) || file.errorString() != qt_error_string(ERROR_SHARING_VIOLATION);
    });
    return file.isOpen();
}

bool removeFile(const QString &path)
{
    const std::wstring wide = widePath(path);
    bool isRemoved = false;
    repeatUntilTrue(inUsePatience, [&] {
        isRemoved = ::DeleteFileW(wide.c_str());
        return isRemoved || ::GetLastError() != ERROR_SHARING_VIOLATION;
    });
    return isRemoved;
}

/// Avoids QFile::rename(), which would copy a file that is in use, and give the copy its folder's rights.
Result<void> renameFile(const QString &path, const QString &newPath)
{
    const std::wstring from = widePath(path);
    const std::wstring to = widePath(newPath);
    const DWORD code = retryWhileInUse([&] { return ::MoveFileExW(from.c_str(), to.c_str(), 0); });
    return code == ERROR_SUCCESS ? Result<void>() : Error::local(qt_error_string(int(code)));
}

bool retryFileAccess(const std::function<bool()> &attempt)
{
    return repeatUntilTrue(500, attempt);
}

Result<void> synchronizeFile(QFileDevice &file)
{
    return flushToDisk(reinterpret_cast<HANDLE>(::_get_osfhandle(file.handle())));
}

void synchronizeFolderOf(const QString &path)
{
    const HANDLE folder = ::CreateFileW(widePath(QFileInfo(path).path()).c_str(), GENERIC_WRITE,
                                        FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                        OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
    if (folder != INVALID_HANDLE_VALUE) {
        ::FlushFileBuffers(folder);
        ::CloseHandle(folder);
    }
}

bool meansFullDisk(const Error &error)
{
    constexpr int quotaExceeded = 1295; // MinGW-w64 10 has no names for these two Windows error codes
    constexpr int fileSystemLimitation = 665;
    constexpr std::array<int, 5> codes{ERROR_DISK_FULL, ERROR_HANDLE_DISK_FULL, quotaExceeded,
                                       ERROR_FILE_TOO_LARGE, fileSystemLimitation};
    return std::ranges::any_of(codes, [&](int code) { return error.detail == qt_error_string(code); });
}

} // namespace etcdscope

#endif

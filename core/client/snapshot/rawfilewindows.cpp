// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/rawfile.h"

#ifdef Q_OS_WIN

#include "core/base/files/windowsfile.h"

#include <QFileInfo>

#include <algorithm>
#include <array>
#include <string>

#include <fcntl.h>
#include <io.h>
#include <qt_windows.h>

namespace etcdscope {

namespace {

HANDLE handleOf(int descriptor)
{
    return reinterpret_cast<HANDLE>(::_get_osfhandle(descriptor));
}

qint64 sizeOf(const BY_HANDLE_FILE_INFORMATION &status)
{
    return qint64(quint64(status.nFileSizeHigh) << 32 | status.nFileSizeLow);
}

qint64 modifiedOf(const BY_HANDLE_FILE_INFORMATION &status)
{
    constexpr quint64 ticksUntil1970 = 116'444'736'000'000'000; // Windows counts steps of 100 ns since 1601
    const FILETIME &time = status.ftLastWriteTime;
    return qint64(((quint64(time.dwHighDateTime) << 32 | time.dwLowDateTime) - ticksUntil1970) * 100);
}

} // namespace

void RawFile::close(int descriptor)
{
    ::_close(descriptor);
}

std::optional<SnapshotFault> RawFile::open(const QString &path, IfLocked ifLocked)
{
    using enum SnapshotFault::Kind;
    if (const QFileInfo info(path); info.exists() && !info.isFile())
        return SnapshotFault{NotAFile};
    const std::wstring wide = widePath(path);
    HANDLE file = INVALID_HANDLE_VALUE;
    DWORD code = ERROR_SUCCESS;
    // Retry, because a virus scanner may still hold a snapshot that was just saved and is now being checked.
    (void)retryWhileInUse([&] {
        file =
            ::CreateFileW(wide.c_str(), GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                          nullptr, OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr);
        code = ::GetLastError();
        return file != INVALID_HANDLE_VALUE || code != ERROR_SHARING_VIOLATION;
    });
    if (file == INVALID_HANDLE_VALUE) {
        const bool isMissing = code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND;
        return SnapshotFault{isMissing ? Missing : Unreadable, qt_error_string(int(code))};
    }
    m_descriptor = ::_open_osfhandle(reinterpret_cast<intptr_t>(file), _O_RDONLY | _O_NOINHERIT);
    if (m_descriptor < 0) {
        ::CloseHandle(file);
        return SnapshotFault{Unreadable, qt_error_string(ERROR_TOO_MANY_OPEN_FILES)};
    }
    if (::GetFileType(file) != FILE_TYPE_DISK)
        return SnapshotFault{NotAFile};
    BY_HANDLE_FILE_INFORMATION status = {};
    if (!::GetFileInformationByHandle(file, &status))
        return SnapshotFault{Unreadable, qt_error_string()};
    m_size = sizeOf(status);
    m_modified = modifiedOf(status);
    if (ifLocked == IfLocked::Ignore)
        return std::nullopt;
    OVERLAPPED lastByte = {}; // to detect etcd, test bbolt's lock on the highest possible offset
    lastByte.Offset = lastByte.OffsetHigh = MAXDWORD;
    if (::LockFileEx(file, LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &lastByte))
        ::UnlockFileEx(file, 0, 1, 0, &lastByte);
    else
        m_wasLocked = ::GetLastError() == ERROR_LOCK_VIOLATION;
    if (m_wasLocked && ifLocked == IfLocked::Refuse)
        return SnapshotFault{Locked};
    return std::nullopt;
}

bool RawFile::hasOwnFileChanged() const
{
    BY_HANDLE_FILE_INFORMATION status = {};
    return !::GetFileInformationByHandle(handleOf(m_descriptor), &status) || sizeOf(status) != m_size ||
           modifiedOf(status) != m_modified;
}

/// Each ReadFile() gets its own offset, so threads can share the handle. Windows serializes the calls.
bool RawFile::readOwnFile(qint64 offset, char *into, qint64 size) const
{
    // Reject a negative offset: ReadFile() would take -2 as "the current position".
    if (size > 0 && (offset < 0 || m_descriptor < 0))
        return false;
    while (size > 0) {
        const HANDLE file = handleOf(m_descriptor);
        OVERLAPPED place = {};
        place.Offset = DWORD(offset);
        place.OffsetHigh = DWORD(offset >> 32);
        DWORD count = 0;
        if (!::ReadFile(file, into, DWORD(std::min(size, maxBytesPerCall)), &count, &place)) {
            // A running etcd locks the first byte of each WAL segment, so derive it from the next bytes. A
            // memory mapping could read it, but etcd would exit if it then tried to truncate the file.
            std::array<char, bytesThatTellTheFirst> next = {};
            if (offset != 0 || ::GetLastError() != ERROR_LOCK_VIOLATION ||
                !readOwnFile(1, next.data(), qint64(next.size())))
                return false;
            const std::optional<char> first = firstByteOfSegment(QByteArrayView(next.data(), next.size()));
            *into = first.value_or(0);
            count = first ? 1 : 0;
        }
        if (count == 0)
            return false;
        into += count;
        offset += count;
        size -= count;
    }
    return true;
}

} // namespace etcdscope

#endif

// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/scratchfile.h"

#include "core/client/snapshot/rawfile.h"

#include <QDir>
#include <QStandardPaths>
#include <QStringList>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <limits>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <QUuid>
#include <fcntl.h>
#include <io.h>
#include <qt_windows.h>
#else
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>
#endif
#ifdef Q_OS_LINUX
#include <linux/magic.h>
#include <sys/vfs.h>
#endif

namespace etcdscope {

namespace {

#ifdef Q_OS_WIN

/// Returns a descriptor, or -1 with GetLastError() set. The file has a name, but is opened exclusively.
int createNameless(const QString &folder)
{
    const QString prefix = QStringLiteral("etcdscope-scratch-");
    const QDir place(folder);
    // Remove scratch files that a power failure left behind. Windows refuses to remove files that are in use.
    for (const QString &name : place.entryList({prefix + QString(32, u'?')}, QDir::Files, QDir::Unsorted))
        QFile::remove(place.filePath(name));
    const QString path = place.filePath(prefix + QUuid::createUuid().toString(QUuid::Id128));
    const HANDLE file =
        ::CreateFileW(widePath(path).c_str(), GENERIC_READ | GENERIC_WRITE, 0, ownerOnlyFileAttributes(path),
                      CREATE_NEW, FILE_ATTRIBUTE_TEMPORARY | FILE_FLAG_DELETE_ON_CLOSE, nullptr);
    if (file == INVALID_HANDLE_VALUE)
        return -1;
    const int descriptor = ::_open_osfhandle(reinterpret_cast<intptr_t>(file), _O_NOINHERIT);
    if (descriptor < 0) {
        ::CloseHandle(file);
        ::SetLastError(ERROR_TOO_MANY_OPEN_FILES);
    }
    return descriptor;
}

/// Avoids std::filesystem::space(): MinGW's version queries the parent folder, which may be on another drive.
qint64 freeBytesIn(const QString &folder)
{
    ULARGE_INTEGER available = {};
    ::GetDiskFreeSpaceExW(widePath(folder + u'/').c_str(), &available, nullptr, nullptr);
    return qint64(std::min<quint64>(available.QuadPart, std::numeric_limits<qint64>::max() / 2));
}

QStringList scratchFolders()
{
    QStringList folders{QDir::fromNativeSeparators(qEnvironmentVariable("TMPDIR")), QDir::tempPath()};
    folders.removeAll(QString());
    return folders;
}

#else

/// Returns a descriptor, or -1 with errno set.
int createNameless(const QString &folder)
{
    QByteArray path = QFile::encodeName(folder);
#ifdef O_TMPFILE
    if (const int nameless = ::open(path.constData(), O_TMPFILE | O_EXCL | O_RDWR | O_CLOEXEC, 0600);
        nameless >= 0)
        return nameless;
#endif
    path += "/etcdscope-XXXXXX";
    const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);
    if (descriptor < 0 || ::unlink(path.constData()) == 0)
        return descriptor;
    ::close(descriptor);
    return -1;
}

bool isInMemory([[maybe_unused]] const QString &folder)
{
#ifdef Q_OS_LINUX
    struct statfs status = {};
    return ::statfs(QFile::encodeName(folder).constData(), &status) == 0 &&
           (quint32(status.f_type) == TMPFS_MAGIC || quint32(status.f_type) == RAMFS_MAGIC);
#else
    return false;
#endif
}

qint64 freeBytesIn(const QString &folder)
{
    std::error_code error;
    const std::filesystem::space_info space = std::filesystem::space(QDir(folder).filesystemPath(), error);
    return error ? 0 : qint64(std::min<quint64>(space.available, std::numeric_limits<qint64>::max() / 2));
}

QStringList scratchFolders()
{
    std::vector<std::tuple<bool, bool, qint64, QString>> ranked;
    for (const QString &folder : {QDir::tempPath(), QStringLiteral("/var/tmp"),
                                  QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation)}) {
        const bool isChosen = ranked.empty() && !qEnvironmentVariableIsEmpty("TMPDIR");
        ranked.emplace_back(!isInMemory(folder), isChosen, freeBytesIn(folder), folder);
    }
    std::ranges::sort(ranked, std::greater());
    QStringList folders;
    for (const auto &rank : ranked)
        folders += std::get<QString>(rank);
    folders.removeAll(QString());
    return folders;
}

#endif

} // namespace

ScratchFile::ScratchFile(qint64 reserve)
    : m_reserve(reserve)
{
}

ScratchFile::~ScratchFile()
{
    RawFile closing;
    if (m_descriptor >= 0)
        moveTo(closing);
}

std::optional<SnapshotFault> ScratchFile::create(qint64 size)
{
    m_expected = size;
    QStringList refusals;
    const QStringList folders = scratchFolders();
    for (const QString &folder : folders) {
        m_folder = folder;
        m_descriptor = createNameless(folder);
        if (m_descriptor >= 0)
            break;
        const QString why = qt_error_string();
        refusals += QDir::toNativeSeparators(folder) + QLatin1String(": ") + why;
    }
    if (m_descriptor < 0 || !m_writer.open(m_descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered))
        return SnapshotFault{SnapshotFault::Kind::NotUnpacked, refusals.join(QLatin1String("; "))};
    if (size > 0 && size > freeBytesIn(m_folder) - m_reserve)
        return noSpaceFault();
    return std::nullopt;
}

std::optional<SnapshotFault> ScratchFile::append(QByteArrayView bytes)
{
    if (bytes.size() > freeBytesIn(m_folder) - m_reserve)
        return noSpaceFault();
    // Despite the free space, the write can fail, for example because of a disk quota.
    if (m_writer.write(bytes.data(), bytes.size()) != bytes.size())
        return SnapshotFault{SnapshotFault::Kind::NotUnpacked, QDir::toNativeSeparators(m_folder) +
                                                                   QLatin1String(": ") +
                                                                   m_writer.errorString()};
    m_written += bytes.size();
    return std::nullopt;
}

void ScratchFile::moveTo(RawFile &file)
{
    m_writer.close(); // leaves the descriptor open
    file.adopt(std::exchange(m_descriptor, -1), m_written);
}

QString ScratchFile::folder() const
{
    return QDir::toNativeSeparators(m_folder);
}

qint64 ScratchFile::freeBytes() const
{
    return freeBytesIn(m_folder);
}

SnapshotFault ScratchFile::noSpaceFault() const
{
    return {.kind = SnapshotFault::Kind::NoSpace,
            .detail = QDir::toNativeSeparators(m_folder),
            .neededBytes = m_expected > m_written ? m_expected : -1,
            .freeBytes = freeBytesIn(m_folder) + m_written};
}

} // namespace etcdscope

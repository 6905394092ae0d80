// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/rawfile.h"

#include <QFile>

#include <algorithm>
#include <cerrno>
#include <thread>
#include <utility>

#ifndef Q_OS_WIN
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

constexpr qint64 nearBytes = 16 * 1024;
constexpr qint64 mostBytesAhead = 128 * 1024;

#ifndef Q_OS_WIN

qint64 modifiedOf(const struct stat &status)
{
#ifdef Q_OS_DARWIN
    const timespec &time = status.st_mtimespec;
#else
    const timespec &time = status.st_mtim;
#endif
    return qint64(quint64(time.tv_sec) * 1'000'000'000 + quint64(time.tv_nsec));
}

#endif

} // namespace

#ifndef Q_OS_WIN

void RawFile::close(int descriptor)
{
    ::close(descriptor);
}

std::optional<SnapshotFault> RawFile::open(const QString &path, IfLocked ifLocked)
{
    using enum SnapshotFault::Kind;
    // Without O_NONBLOCK, opening a pipe waits for its writer.
    m_descriptor = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
    struct stat status = {};
    if (m_descriptor < 0 || ::fstat(m_descriptor, &status) != 0) {
        const int code = errno;
        return SnapshotFault{code == ENOENT ? Missing : Unreadable, qt_error_string(code)};
    }
    if (!S_ISREG(status.st_mode))
        return SnapshotFault{NotAFile};
    m_size = status.st_size;
    m_modified = modifiedOf(status);
    if (ifLocked == IfLocked::Ignore)
        return std::nullopt;
    m_wasLocked = ::flock(m_descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    if (m_wasLocked && ifLocked == IfLocked::Refuse)
        return SnapshotFault{Locked};
    ::flock(m_descriptor, LOCK_UN);
    return std::nullopt;
}

bool RawFile::hasOwnFileChanged() const
{
    struct stat status = {};
    return ::fstat(m_descriptor, &status) != 0 || status.st_size != m_size ||
           modifiedOf(status) != m_modified;
}

bool RawFile::readOwnFile(qint64 offset, char *into, qint64 size) const
{
    while (size > 0) {
        const ssize_t count = ::pread(m_descriptor, into, size_t(size), offset);
        if (count < 0 && errno == EINTR)
            continue;
        if (count <= 0)
            return false;
        into += count;
        offset += count;
        size -= count;
    }
    return true;
}

#endif

RawFile::~RawFile()
{
    if (m_isNameless) // the system frees its blocks now, which takes a while for gigabytes
        std::thread(close, m_descriptor).detach();
    else if (m_descriptor >= 0)
        close(m_descriptor);
}

void RawFile::adopt(int descriptor, qint64 size)
{
    if (const int former = std::exchange(m_descriptor, descriptor); former >= 0)
        close(former);
    m_size = size;
    m_isNameless = true;
}

qint64 RawFile::attach(std::shared_ptr<const RawFile> other)
{
    // A byte lies between two files, so that no read runs from one into the next.
    const qint64 begin = 1 + (m_attached.empty() ? m_size : endAt(m_attached.back().begin));
    m_attached.push_back({begin, std::move(other)});
    return begin;
}

const RawFile::Attached *RawFile::attachedAt(qint64 offset) const
{
    const auto next = std::ranges::upper_bound(m_attached, offset, {}, &Attached::begin);
    return next == m_attached.begin() ? nullptr : &next[-1];
}

qint64 RawFile::endAt(qint64 offset) const
{
    const Attached *const attached = attachedAt(offset);
    return attached ? attached->begin + attached->file->size() : m_size;
}

bool RawFile::hasChanged() const
{
    return (m_descriptor >= 0 && !m_isNameless && hasOwnFileChanged()) ||
           std::ranges::any_of(m_attached, [](const Attached &one) { return one.file->hasChanged(); });
}

bool RawFile::read(qint64 offset, char *into, qint64 size) const
{
    const Attached *const attached = attachedAt(offset);
    return attached ? attached->file->read(offset - attached->begin, into, size)
                    : readOwnFile(offset, into, size);
}

/// A segment begins with the length of its first record, in eight bytes of which the last tells the padding.
/// That record has the type 4 and a checksum, and so has at most eight bytes.
std::optional<char> firstByteOfSegment(QByteArrayView next)
{
    if (next.size() < bytesThatTellTheFirst || !next.startsWith(QByteArrayView("\0\0\0\0\0\0", 6)) ||
        !next.sliced(7).startsWith("\x08\x04\x10"))
        return std::nullopt;
    int length = 4;
    while (length < 8 && (next[6 + length] & 0x80) != 0) // the checksum is a varint
        ++length;
    const int padding = 8 - length;
    return uchar(next[6]) == (padding == 0 ? 0 : 0x80 | padding) ? std::optional(char(length)) : std::nullopt;
}

std::optional<QByteArrayView> FileWindow::bytes(qint64 offset, qint64 size)
{
    const qint64 end = m_file.endAt(offset);
    if (offset < 0 || size < 0 || offset > end || size > end - offset)
        return std::nullopt;
    if (size == 0)
        return QByteArrayView();
    if (offset < m_begin || offset + size > m_end) {
        const bool followsClosely = m_end > 0 && offset >= m_begin && offset <= m_end + nearBytes;
        m_ahead = followsClosely ? std::min(2 * m_ahead + 4'096, mostBytesAhead) : 0;
        const qint64 wanted = std::min(size + m_ahead, end - offset);
        if (qint64(m_buffer.size()) < wanted)
            m_buffer.resize(size_t(wanted));
        m_begin = m_end = 0;
        if (!m_file.read(offset, m_buffer.data(), wanted))
            return std::nullopt;
        m_begin = offset;
        m_end = offset + wanted;
    }
    return QByteArrayView(m_buffer.data() + (offset - m_begin), size);
}

} // namespace etcdscope

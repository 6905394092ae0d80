// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/rawfile.h"

#include <QFile>

#include <algorithm>
#include <cerrno>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace etcdscope {

namespace {

constexpr qint64 nearBytes = 16 * 1024;
constexpr qint64 mostBytesAhead = 128 * 1024;

qint64 modifiedOf(const struct stat &status)
{
    return qint64(quint64(status.st_mtim.tv_sec) * 1'000'000'000 + quint64(status.st_mtim.tv_nsec));
}

} // namespace

RawFile::~RawFile()
{
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

std::optional<SnapshotFault> RawFile::open(const QString &path)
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
    if (::flock(m_descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        return SnapshotFault{Locked};
    ::flock(m_descriptor, LOCK_UN);
    m_size = status.st_size;
    m_modified = modifiedOf(status);
    return std::nullopt;
}

bool RawFile::hasChanged() const
{
    struct stat status = {};
    return ::fstat(m_descriptor, &status) != 0 || status.st_size != m_size ||
           modifiedOf(status) != m_modified;
}

bool RawFile::read(qint64 offset, char *into, qint64 size) const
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

std::optional<QByteArrayView> FileWindow::bytes(qint64 offset, qint64 size)
{
    if (offset < 0 || size < 0 || offset > m_file.size() || size > m_file.size() - offset)
        return std::nullopt;
    if (size == 0)
        return QByteArrayView();
    if (offset < m_begin || offset + size > m_end) {
        const bool followsClosely = m_end > 0 && offset >= m_begin && offset <= m_end + nearBytes;
        m_ahead = followsClosely ? std::min(2 * m_ahead + 4'096, mostBytesAhead) : 0;
        const qint64 wanted = std::min(size + m_ahead, m_file.size() - offset);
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

// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/packedstream.h"

#include "core/client/snapshot/rawfile.h"
#include "core/text/unpacker.h"

#include <zstd.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {
constexpr qsizetype streamPieceSize = 128 * 1024;
} // namespace

PackedStream::PackedStream(const RawFile &file, Progress progress)
    : m_file(file)
    , m_progress(std::move(progress))
    , m_input(streamPieceSize, Qt::Uninitialized)
{
    fillInput();
    m_unpacker = Unpacker::of(packingOf(m_unused));
    if (m_unpacker)
        m_compression = packingOf(m_unused);
    if (m_unused.size() > 5 && m_unused.startsWith("\x28\xb5\x2f\xfd"))
        readZstdHead();
}

PackedStream::~PackedStream() = default;

/// Reads the content size and window size from the frame header (RFC 8878, 3.1.1.1). libzstd refuses a window
/// above 128 MiB, which `zstd --long=30` produces.
void PackedStream::readZstdHead()
{
    constexpr int maxWindowLog = 27;
    const quint64 size = ZSTD_getFrameContentSize(m_unused.data(), size_t(m_unused.size()));
    // zstd's codes for "unknown" and "error" are above this limit.
    if (size <= quint64(std::numeric_limits<qint64>::max()))
        m_declaredSize = qint64(size);
    const bool isOneSegment = (uchar(m_unused[4]) & 0x20) != 0;
    if (isOneSegment ? m_declaredSize > 1 << maxWindowLog : 10 + (uchar(m_unused[5]) >> 3) > maxWindowLog)
        m_fault = {SnapshotFault::Kind::UnknownPacking, QStringLiteral("zstd: the window exceeds 128 MiB")};
}

QByteArrayView PackedStream::peek()
{
    if (!std::exchange(m_isPeeked, true))
        fillOutput();
    return m_output;
}

QByteArrayView PackedStream::read()
{
    const QByteArrayView piece = peek();
    m_isPeeked = false;
    m_isExhausted = piece.isEmpty() && !m_fault;
    return piece;
}

qint64 PackedStream::offset() const
{
    return m_offset - m_unused.size() - (m_isPeeked ? m_output.size() : 0);
}

qint64 PackedStream::seek(qint64 offset)
{
    Q_ASSERT(!m_unpacker);
    m_unused = {};
    m_isPeeked = m_isEnded = m_isExhausted = false;
    m_offset = std::clamp<qint64>(offset, 0, m_file.size());
    return m_offset;
}

/// Refills the input buffer if it is used up. False at the end of the file, or after a read error.
bool PackedStream::fillInput()
{
    if (!m_unused.isEmpty())
        return true;
    const qint64 size = std::min<qint64>(m_input.size(), m_file.size() - m_offset);
    if (!m_file.read(m_offset, m_input.data(), size)) {
        m_fault = {SnapshotFault::Kind::Unreadable, qt_error_string()};
        return false;
    }
    m_offset += size;
    m_unused = QByteArrayView(m_input.constData(), size);
    return size > 0;
}

void PackedStream::fillOutput()
{
    m_output.resize(0);
    while (m_output.size() < streamPieceSize && !m_isEnded && !m_fault) {
        const bool hasInput = fillInput();
        const qsizetype outputBefore = m_output.size();
        const qsizetype unusedBefore = m_unused.size();
        if (m_fault)
            return;
        if (!m_unpacker) {
            m_output.append(std::exchange(m_unused, {}));
            m_isEnded = !hasInput;
        } else if (m_unpacker->isAtStreamEnd() &&
                   // Zeros after the compressed data are tar's padding.
                   (!hasInput || m_unused.front() == '\0')) {
            m_isEnded = true;
        } else if (!m_unpacker->unpack(m_unused, m_output)) {
            m_fault = {SnapshotFault::Kind::Damaged,
                       m_compression + QLatin1String(": wrong data or checksum")};
        } else if (!hasInput && !m_unpacker->isAtStreamEnd() && m_output.size() == outputBefore) {
            m_fault = {SnapshotFault::Kind::Truncated, m_compression + QLatin1String(": cut off")};
        }
        const qint64 handled = std::max(m_output.size() - outputBefore, unusedBefore - m_unused.size());
        if (!m_progress(m_offset - m_unused.size(), handled))
            m_fault = {SnapshotFault::Kind::Cancelled};
    }
}

} // namespace etcdscope

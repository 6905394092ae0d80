// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class RawFile;
class Unpacker;

/// Reads a file in pieces, and decompresses gzip or zstd. libarchive's filters are not used, because its gzip
/// filter does not verify the checksum. A damaged file would silently give wrong values.
class PackedStream final
{
    Q_DISABLE_COPY_MOVE(PackedStream)

public:
    /// Receives the offset in the file, and the number of bytes just processed. Return false to cancel.
    using Progress = std::function<bool(qint64 offset, qint64 bytes)>;

    PackedStream(const RawFile &file, Progress progress);
    ~PackedStream();

    /// "gzip", "zstd", or empty for a file that is neither.
    [[nodiscard]] const QString &compression() const { return m_compression; }
    /// The minimum unpacked size according to the zstd header; 0 if there is none.
    [[nodiscard]] qint64 declaredSize() const { return m_declaredSize; }

    /// The next 128 KiB or more, valid until the next call. Shorter only at the end or before a fault, and
    /// empty after that.
    [[nodiscard]] QByteArrayView read();
    [[nodiscard]] QByteArrayView peek();
    /// Only for an uncompressed file. Returns the new offset, which is clamped to the file.
    qint64 seek(qint64 offset);
    /// Only for an uncompressed file: the offset of the piece that the next read() returns.
    [[nodiscard]] qint64 offset() const;

    /// Whether the last read() returned nothing because the data has ended, not because of a fault.
    [[nodiscard]] bool isExhausted() const { return m_isExhausted; }
    [[nodiscard]] const std::optional<SnapshotFault> &fault() const { return m_fault; }

private:
    void readZstdHead();
    bool fillInput();
    void fillOutput();

    const RawFile &m_file;
    const Progress m_progress;
    std::unique_ptr<Unpacker> m_unpacker;
    QString m_compression;
    qint64 m_declaredSize = 0;
    qint64 m_offset = 0; // the file offset of the first byte that is not in m_input yet
    QByteArray m_input;
    QByteArrayView m_unused; // the part of m_input that is not consumed yet
    QByteArray m_output;
    bool m_isPeeked = false;
    bool m_isEnded = false;
    bool m_isExhausted = false;
    std::optional<SnapshotFault> m_fault;
};

} // namespace etcdscope

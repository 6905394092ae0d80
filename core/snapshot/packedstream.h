// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class RawFile;
class Unpacker;

/// The bytes of a file piece by piece, with gzip or zstd undone. libarchive has filters for both, but its
/// gzip filter does not compare the checksum, so a damaged file would give wrong values without a word.
class PackedStream final
{
    Q_DISABLE_COPY_MOVE(PackedStream)

public:
    /// Is told the offset in the file, and how many bytes were just handled. False cancels the reading.
    using Progress = std::function<bool(qint64 offset, qint64 bytes)>;

    /// `file` is borrowed.
    PackedStream(const RawFile &file, Progress progress);
    ~PackedStream();

    /// "gzip", "zstd", or empty for a file that is neither.
    [[nodiscard]] const QString &compression() const { return m_compression; }
    /// How many bytes the file promises at least; 0 if it does not say.
    [[nodiscard]] qint64 declaredSize() const { return m_declaredSize; }

    /// The next 128 KiB or more, valid until the next call. Fewer only at the end or before a fault; then
    /// nothing.
    [[nodiscard]] QByteArrayView read();
    /// What read() gives next.
    [[nodiscard]] QByteArrayView peek();
    /// Only without compression. Returns the new offset, which lies inside the file or at its end.
    qint64 seek(qint64 offset);
    /// Only without compression: the offset of what read() gives next.
    [[nodiscard]] qint64 offset() const;

    /// Whether read() has given nothing, because there is no more.
    [[nodiscard]] bool isExhausted() const { return m_isExhausted; }
    [[nodiscard]] const std::optional<SnapshotFault> &fault() const { return m_fault; }

private:
    void readZstdHead();
    bool fillInput();
    void produce();

    const RawFile &m_file;
    const Progress m_progress;
    std::unique_ptr<Unpacker> m_unpacker;
    QString m_compression;
    qint64 m_declaredSize = 0;
    qint64 m_offset = 0; // of the first byte that is not in m_input yet
    QByteArray m_input;
    QByteArrayView m_unused; // of m_input
    QByteArray m_output;
    bool m_isPeeked = false;
    bool m_isEnded = false;
    bool m_isExhausted = false;
    std::optional<SnapshotFault> m_fault;
};

} // namespace etcdscope

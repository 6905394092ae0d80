// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/packedstream.h"
#include "core/client/snapshot/snapshotfault.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>

struct archive;

namespace etcdscope {

class RawFile;

/// Reads the regular files in a zip or tar, one after the other. Any other gzip or zstd file counts as one
/// file without a name. Nothing is written to disk, and no other program is started.
class PackedReader final
{
    Q_DISABLE_COPY_MOVE(PackedReader)

public:
    struct Entry
    {
        QString name = {};
        qint64 size = 0; ///< the minimum unpacked size; 0 = not known in advance
        bool isEncrypted = false;
    };

    PackedReader(const RawFile &file, const PackedStream::Progress &progress);
    ~PackedReader();

    /// Such as "zip", "gzip" or "tar.zst". Empty for a plain file, for which next() finds no entries.
    [[nodiscard]] QString formatName() const;
    [[nodiscard]] bool isArchive() const { return m_format != Format::Single; }

    /// Advances to the next file. Empty after a fault, or at the end, where the last checksum is verified.
    [[nodiscard]] std::optional<Entry> next();
    /// The current file's next piece, valid until the next call. At least 128 KiB, except for the last one.
    [[nodiscard]] QByteArrayView read();
    [[nodiscard]] std::optional<SnapshotFault> fault() const;

private:
    enum class Format { Single, Tar, Zip };

    void openArchive();
    void setFaultFromLibarchive();

    const RawFile &m_file;
    PackedStream m_stream;
    Format m_format = Format::Single;
    archive *m_archive = nullptr;
    bool m_isStarted = false;
    qint64 m_sparseRest = -1; // bytes of a sparse file that are not read yet; -1 = the file has no holes
    QByteArray m_piece;
    std::optional<SnapshotFault> m_fault;
};

} // namespace etcdscope

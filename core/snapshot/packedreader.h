// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/packedstream.h"
#include "core/snapshot/snapshotfault.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>

struct archive;

namespace etcdscope {

class RawFile;

/// The regular files in a zip or a tar, one after the other. Gzip or zstd of anything else has one file
/// without a name. Nothing is written anywhere, and no other program is started.
class PackedReader final
{
    Q_DISABLE_COPY_MOVE(PackedReader)

public:
    struct Entry
    {
        QString name = {};
        qint64 size = 0; ///< at least; 0 = not known beforehand
        bool isEncrypted = false;
    };

    /// `file` is borrowed.
    PackedReader(const RawFile &file, const PackedStream::Progress &progress);
    ~PackedReader();

    /// Such as "zip", "gzip" or "tar.zst". Empty if the file is not packed: then it has no entries.
    [[nodiscard]] QString packing() const;
    [[nodiscard]] bool isArchive() const { return m_format != Format::Single; }

    /// Goes to the next file. Nothing after a fault, and at the end, where the last checksum is compared.
    [[nodiscard]] std::optional<Entry> next();
    /// The next 128 KiB or more of that file, valid until the next call. Fewer only at its end or before a
    /// fault.
    [[nodiscard]] QByteArrayView read();
    [[nodiscard]] std::optional<SnapshotFault> fault() const;

private:
    enum class Format { Single, Tar, Zip };

    void openArchive();
    void noteArchiveFault();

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

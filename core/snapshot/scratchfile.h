// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QByteArrayView>
#include <QFile>
#include <QString>

#include <optional>

namespace etcdscope {

class RawFile;

/// A file without a name, which only this process can reach. The system frees it when the process ends, in
/// whatever way, so it may hold secrets.
///
/// It lies in TMPDIR if that is set. Otherwise it lies in the one with the most free space of /tmp, /var/tmp
/// and the user's cache folder. A folder in memory (tmpfs) is taken only if none on a disk can be written.
///
/// On Windows it lies in TMPDIR or else in the user's temporary folder. It has a name there, under which
/// nobody can open it.
class ScratchFile final
{
    Q_DISABLE_COPY_MOVE(ScratchFile)

public:
    static constexpr qint64 usualReserve = qint64(64) * 1024 * 1024;

    /// `reserve` is how many bytes of the disk are left free for others.
    explicit ScratchFile(qint64 reserve = usualReserve);
    ~ScratchFile();

    /// Call it once. `size` is how many bytes will come at least; 0 = not known.
    [[nodiscard]] std::optional<SnapshotFault> create(qint64 size);
    /// Looks at the free space again and again, since others write to the disk too.
    [[nodiscard]] std::optional<SnapshotFault> append(QByteArrayView bytes);
    /// `file` owns and reads these bytes from now on, instead of its own.
    void moveTo(RawFile &file);

    // After create().
    [[nodiscard]] QString folder() const;
    [[nodiscard]] int descriptor() const { return m_descriptor; } ///< borrowed; -1 after moveTo()
    [[nodiscard]] qint64 freeBytes() const;                       ///< in the folder, with the reserve

private:
    [[nodiscard]] SnapshotFault noSpace() const;

    const qint64 m_reserve;
    QString m_folder;
    int m_descriptor = -1;
    QFile m_writer;
    qint64 m_expected = 0;
    qint64 m_written = 0;
};

} // namespace etcdscope

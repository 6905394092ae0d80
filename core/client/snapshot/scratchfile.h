// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <QByteArrayView>
#include <QFile>
#include <QString>

#include <optional>

namespace etcdscope {

class RawFile;

/// A temporary file without a name, which only this process can access. The system deletes it however the
/// process ends, so it may hold secrets.
///
/// It is created in TMPDIR if that is set, or else in /tmp, /var/tmp or the user's cache folder, whichever
/// has the most free space. A tmpfs folder, even as TMPDIR, is used only if none on a disk is writable.
///
/// On Windows it is created in TMPDIR, or else in the user's temporary folder. It has a name there, but
/// nobody else can open it.
class ScratchFile final
{
    Q_DISABLE_COPY_MOVE(ScratchFile)

public:
    static constexpr qint64 usualReserve = qint64(64) * 1024 * 1024;

    /// `reserve` is the number of bytes that must stay free on the disk.
    explicit ScratchFile(qint64 reserve = usualReserve);
    ~ScratchFile();

    /// Call it once. `size` is the minimum number of bytes that will be appended; 0 = not known.
    [[nodiscard]] std::optional<SnapshotFault> create(qint64 size);
    /// Checks the free space on every call, because other programs write to the disk too.
    [[nodiscard]] std::optional<SnapshotFault> append(QByteArrayView bytes);
    /// Hands this file over to `file`, which closes its own file and reads these bytes from now on.
    void moveTo(RawFile &file);

    // These three are valid only after create().
    [[nodiscard]] QString folder() const;
    [[nodiscard]] int descriptor() const { return m_descriptor; } ///< borrowed; -1 after moveTo()
    [[nodiscard]] qint64 freeBytes() const; ///< The free space in folder(), including the reserve.

private:
    [[nodiscard]] SnapshotFault noSpaceFault() const;

    const qint64 m_reserve;
    QString m_folder;
    int m_descriptor = -1;
    QFile m_writer;
    qint64 m_expected = 0;
    qint64 m_written = 0;
};

} // namespace etcdscope

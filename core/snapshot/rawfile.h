// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"

#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

/// A file that is only read, at any offset. Once it is open, any number of threads may read at once.
///
/// The file is not mapped into memory, because a mapped file that shrinks ends the program with SIGBUS. A
/// file that is deleted or replaced under its name stays readable as it was.
class RawFile final
{
    Q_DISABLE_COPY_MOVE(RawFile)

public:
    RawFile() = default;
    ~RawFile();

    /// Call it once. Refuses a file that a running etcd has locked. Keeps no lock itself, so etcd can start.
    [[nodiscard]] std::optional<SnapshotFault> open(const QString &path);
    /// Closes the file, and owns and reads another from now on, which has no name and so never changes.
    void adopt(int descriptor, qint64 size);

    [[nodiscard]] qint64 size() const { return m_size; } ///< when it was opened
    /// When the file was last written, in nanoseconds since 1970.
    [[nodiscard]] qint64 modified() const { return m_modified; }
    /// Whether the file was written or cut since it was opened. Ask after reading: then the bytes are not to
    /// be trusted.
    [[nodiscard]] bool hasChanged() const;
    /// Reads exactly `size` bytes. False when the file does not have them, or the disk fails.
    [[nodiscard]] bool read(qint64 offset, char *into, qint64 size) const;

private:
    static void close(int descriptor);

    int m_descriptor = -1;
    bool m_isNameless = false;
    qint64 m_size = 0;
    qint64 m_modified = 0;
};

/// Reads pieces of a RawFile for one thread. While the pieces follow each other closely, it reads ahead.
class FileWindow final
{
public:
    /// `file` is borrowed.
    explicit FileWindow(const RawFile &file)
        : m_file(file)
    {
    }

    /// The bytes are valid until the next call. Empty when the file does not have all of them.
    [[nodiscard]] std::optional<QByteArrayView> bytes(qint64 offset, qint64 size);

private:
    const RawFile &m_file;
    std::vector<char> m_buffer;
    qint64 m_begin = 0; // m_buffer has this part of the file
    qint64 m_end = 0;
    qint64 m_ahead = 0;
};

} // namespace etcdscope

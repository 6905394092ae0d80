// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotfault.h"

#include <QByteArrayView>

#include <memory>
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
    /// What open() does with a file that a running etcd has locked.
    /// To find that out, open() holds a shared lock for a moment. With Ignore it takes none.
    enum class IfLocked { Refuse, Open, Ignore };

    RawFile() = default;
    ~RawFile();

    /// Call it once. Keeps no lock, so etcd can start.
    [[nodiscard]] std::optional<SnapshotFault> open(const QString &path,
                                                    IfLocked ifLocked = IfLocked::Refuse);
    /// Closes the file, and owns and reads another from now on, which has no name and so never changes.
    void adopt(int descriptor, qint64 size);
    /// Makes the bytes of `other` readable at offsets past size(), and returns the offset of the first. Call
    /// it before other threads read. This file need not be open.
    [[nodiscard]] qint64 attach(std::shared_ptr<const RawFile> other);

    [[nodiscard]] qint64 size() const { return m_size; } ///< when it was opened; without attached files
    /// Where the file ends that has this offset: this one, or an attached one.
    [[nodiscard]] qint64 endAt(qint64 offset) const;
    /// Whether a running etcd had locked the file when it was opened.
    [[nodiscard]] bool wasLocked() const { return m_wasLocked; }
    /// When the file was last written, in nanoseconds since 1970.
    [[nodiscard]] qint64 modified() const { return m_modified; }
    /// Whether the file, or an attached one, was written or cut since it was opened. Ask after reading: then
    /// the bytes are not to be trusted.
    [[nodiscard]] bool hasChanged() const;
    /// Reads exactly `size` bytes. False when the file does not have them, or the disk fails.
    [[nodiscard]] bool read(qint64 offset, char *into, qint64 size) const;

private:
    struct Attached
    {
        qint64 begin = 0;
        std::shared_ptr<const RawFile> file = {};
    };

    static void close(int descriptor);
    [[nodiscard]] bool hasOwnFileChanged() const;
    [[nodiscard]] bool readOwnFile(qint64 offset, char *into, qint64 size) const;
    [[nodiscard]] const Attached *attachedAt(qint64 offset) const;

    std::vector<Attached> m_attached;
    int m_descriptor = -1;
    bool m_wasLocked = false;
    bool m_isNameless = false;
    qint64 m_size = 0;
    qint64 m_modified = 0;
};

inline constexpr qsizetype bytesThatTellTheFirst = 15;

/// The first byte of a segment of etcd's log, which follows from the `next` ones. Empty if they are not those
/// of a segment.
[[nodiscard]] std::optional<char> firstByteOfSegment(QByteArrayView next);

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

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class RawFile;
struct SnapshotProgress;

/// One file of member/wal.
struct LogSegment
{
    QString name = {};
    std::shared_ptr<const RawFile> file = {};
};

/// Where a write-ahead log is not as etcd left it, or as it needs it.
struct RaftLogFault
{
    enum class Kind {
        TornTail, ///< the last record was not written to its end; etcd mends that by itself
        WrongChecksum,
        Malformed, ///< a frame or a record that etcd cannot have written
        CutShort,  ///< a segment other than the last ends early
        MissingSegment,
        MissingEntries, ///< the indexes jump, and no snapshot explains it
        OtherMember,    ///< the segments are not all of one member
        Unreadable,
    };

    Kind kind = Kind::Malformed;
    QString segment = {};
    qint64 offset = 0;
    qint64 bytes = 0;     ///< from there to the end of what was written in that segment
    qint64 lastIndex = 0; ///< of the last good entry before it
    QString detail = {};  ///< technical and untranslated; never has contents of the file
};

/// The entries of a member's write-ahead log. Their data stays in the files. After read() it never changes,
/// so threads may share it. The files may be hostile.
class RaftLog final
{
public:
    struct Entry
    {
        qint64 index = 0;
        qint64 term = 0;
        bool isConfChange = false;
        bool isOverwritten = false; ///< by a later leader
        bool isAfterFault = false; ///< its own checksum fits, but what stands before it is damaged or missing
    };
    struct SnapshotMark
    {
        qint64 index = 0;
        qint64 term = 0;
    };
    struct Facts
    {
        quint64 memberId = 0;
        quint64 clusterId = 0;
        qint64 term = 0;   ///< of the last hard state
        qint64 commit = 0; ///< likewise; it lags
        qint64 firstIndex = 0;
        qint64 lastIndex = 0;
        qint64 lastTerm = 0; ///< of that entry
        qint64 segments = 0;
        qint64 bytes = 0; ///< that were written
        std::vector<SnapshotMark> snapshots = {};
        std::vector<RaftLogFault> faults = {}; ///< the first hundred
    };

    /// Reads all segments and verifies their checksums. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const RaftLog> read(std::vector<LogSegment> segments,
                                                             SnapshotProgress &progress);

    [[nodiscard]] const Facts &facts() const;

    /// Rows are in the order of the files, with those that were overwritten.
    [[nodiscard]] qsizetype size() const;
    [[nodiscard]] Entry at(qsizetype row) const;
    /// The row of the entry with this index that was not overwritten.
    [[nodiscard]] std::optional<qsizetype> rowOf(qint64 index) const;
    /// Reads from the file, so it may wait for the disk. Empty if the file has changed. It may have
    /// passwords.
    [[nodiscard]] std::optional<QByteArray> dataOf(qsizetype row) const;
};

} // namespace etcdscope

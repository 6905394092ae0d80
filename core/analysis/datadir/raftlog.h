// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class FileWindow;
class RawFile;
struct SnapshotProgress;

/// One file of member/wal.
struct LogSegment
{
    QString name = {};                        ///< SEQUENCE-INDEX.wal
    std::shared_ptr<const RawFile> file = {}; ///< null = the file cannot be opened
};

/// A place where the WAL is damaged or incomplete.
struct RaftLogFault
{
    enum class Kind {
        TornTail, ///< the last record was only partly written; etcd repairs that by itself
        WrongChecksum,
        Malformed, ///< a frame or a record that etcd cannot have written
        CutShort,  ///< a segment other than the last ends early
        MissingSegment,
        MissingEntries, ///< the indexes jump, and no snapshot explains the jump
        OtherMember,    ///< the segment belongs to another member or cluster
        Unreadable,
    };
    struct Span
    {
        qint64 offset = 0;
        qint64 bytes = 0;
    };

    Kind kind = Kind::Malformed;
    QString segment = {};
    qint64 offset = 0;
    qint64 bytes = 0;     ///< from `offset` to the end of the segment's written part
    qint64 lastIndex = 0; ///< the index of the last good entry before the fault
    QString detail = {};  ///< technical and untranslated; never quotes the file's contents

    qsizetype row = 0;       ///< the number of rows before the fault
    qint64 commit = 0;       ///< the commit index of the last hard state before the fault
    qint64 damagedBytes = 0; ///< from `offset` to the next record that verifies; at most `bytes`
    /// etcd would mistake this damage for an interrupted last write, and drop everything after it. But later
    /// records prove that the data had reached the disk.
    bool looksTorn = false;
    /// The record is longer than the rest of the file. Some etcd releases do not repair that, and exit with
    /// "max entry size limit exceeded".
    bool passesFileEnd = false;

    // The damaged bytes and the record's header are not kept: they could reveal a password or its length.
    std::vector<Span> zeros = {}; ///< the first runs of zeroed sectors within the damaged bytes
};

/// The entries of a member's write-ahead log (WAL). Their data stays in the files, which may be malicious. A
/// "row" is an entry's position in the files. The object is immutable after read(), so threads may share it.
class RaftLog final
{
public:
    struct Entry
    {
        qint64 index = 0;
        qint64 term = 0;
        bool isConfChange = false;
        bool isOverwritten = false; ///< a later leader replaced this entry
        bool isAfterFault = false;  ///< the entry is intact, but an earlier part is damaged or missing
        /// The entry was not yet committed when a damaged part or a leader's snapshot followed it. Another
        /// leader may have overwritten it in that gap. So a later commit index or applied index does not
        /// prove that the entry was applied, unless the cluster had only one voter.
        bool mayBeOverwritten = false;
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
        qint64 term = 0;   ///< from the last hard state
        qint64 commit = 0; ///< from the last hard state; may lag behind the real commit index
        qint64 firstIndex = 0;
        qint64 lastIndex = 0; ///< of the last entry, or of a leader's snapshot if no entry follows that
        qint64 lastTerm = 0;  ///< the term at lastIndex
        qint64 segments = 0;
        qint64 bytes = 0; ///< the written part of all segments, without the preallocated zeros
        std::vector<SnapshotMark> snapshots = {};
        std::vector<RaftLogFault> faults = {}; ///< only the first 100
    };

    struct Place
    {
        std::shared_ptr<const RawFile> file = {}; ///< null = the file no longer has the row's data
        qint64 offset = 0;
    };

    /// Reads the data of many rows, fastest in ascending order. Not thread-safe.
    class Reader final
    {
        Q_DISABLE_COPY_MOVE(Reader)

    public:
        explicit Reader(const RaftLog &log);
        ~Reader();

        /// As RaftLog::dataOf(), but the bytes are only valid until the next call.
        [[nodiscard]] std::optional<QByteArrayView> dataOf(qsizetype row);
        /// The file and offset of the data that dataOf() returned last.
        [[nodiscard]] Place locationOfLastRead() const;

    private:
        const RaftLog &m_log;
        size_t m_segment = 0; // the segment that m_window reads
        std::unique_ptr<FileWindow> m_window;
        qint64 m_offset = 0;
    };

    /// Reads all segments, given in any order, and verifies their checksums. Adds their bytes to the `total`
    /// and `done` of `progress`. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const RaftLog> read(std::vector<LogSegment> segments,
                                                             SnapshotProgress &progress);

    [[nodiscard]] const Facts &facts() const;

    /// The number of rows. Rows are in file order, and include overwritten entries.
    [[nodiscard]] qsizetype size() const;
    [[nodiscard]] Entry at(qsizetype row) const;
    /// The row of the entry with this index that was not overwritten.
    [[nodiscard]] std::optional<qsizetype> rowOf(qint64 index) const;
    /// Reads the entry's raw data, which may contain a password. May wait for the disk. Empty if the file no
    /// longer has these bytes.
    [[nodiscard]] std::optional<QByteArray> dataOf(qsizetype row) const;

private:
    friend class RaftLogBuilder;
    friend class SegmentScan;

    /// The location of a row's record in its segment. Nothing else is stored per row.
    struct Anchor
    {
        quint32 word = 0;           // the record's offset divided by 8
        quint32 checksumBefore = 0; // the running CRC before the record, so that each read can verify it
    };
    struct Segment
    {
        std::shared_ptr<const RawFile> file = {};
        qsizetype firstRow = 0;
        std::vector<Anchor> anchors = {};
    };
    /// Consecutive rows whose entries differ only in their index, which counts up from `first`.
    struct Run
    {
        Entry first = {};
        qsizetype row = 0;
        qsizetype count = 0;
    };

    Facts m_facts;
    qsizetype m_size = 0;
    std::vector<Segment> m_segments;
    std::vector<Run> m_runs;    // all runs, sorted by row
    std::vector<Run> m_current; // the runs that are not overwritten, sorted by index
};

} // namespace etcdscope

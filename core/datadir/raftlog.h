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
    std::shared_ptr<const RawFile> file = {}; ///< null = it cannot be opened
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
    struct Span
    {
        qint64 offset = 0;
        qint64 bytes = 0;
    };

    Kind kind = Kind::Malformed;
    QString segment = {};
    qint64 offset = 0;
    qint64 bytes = 0;     ///< from there to the end of what was written in that segment
    qint64 lastIndex = 0; ///< of the last good entry before it
    QString detail = {};  ///< technical and untranslated; never has contents of the file

    qsizetype row = 0;       ///< the number of rows before it
    qint64 commit = 0;       ///< of the last hard state before it
    qint64 damagedBytes = 0; ///< up to where records verify again; at most `bytes`
    /// It is no torn tail, because later records prove that it had reached the disk. But etcd takes it for
    /// one, and drops all that follows.
    bool looksTorn = false;
    /// The record is longer than the rest of the file. Some releases do not mend such a torn tail, and stop
    /// with "max entry size limit exceeded".
    bool passesFileEnd = false;

    // Damaged bytes may be those of a password, and a record's head has its length. Neither is kept.
    std::vector<Span> zeros = {}; ///< the first stretches of the damaged bytes that are wiped sectors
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
        /// It was not yet agreed when a damaged part or a leader's snapshot followed, and another leader may
        /// have overwritten it there. So neither a later commit nor the database's index proves that it
        /// happened, unless the cluster had one voter.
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
        qint64 term = 0;   ///< of the last hard state
        qint64 commit = 0; ///< likewise; it lags
        qint64 firstIndex = 0;
        qint64 lastIndex = 0; ///< or that of a leader's snapshot which no entry follows
        qint64 lastTerm = 0;  ///< of that entry
        qint64 segments = 0;
        qint64 bytes = 0; ///< that were written
        std::vector<SnapshotMark> snapshots = {};
        std::vector<RaftLogFault> faults = {}; ///< the first hundred
    };

    /// Where the data of a row begins.
    struct Place
    {
        std::shared_ptr<const RawFile> file = {}; ///< null = it no longer has the data
        qint64 offset = 0;
    };

    /// Reads the data of many rows for one thread. It is quickest for rows in ascending order.
    class Reader final
    {
        Q_DISABLE_COPY_MOVE(Reader)

    public:
        /// `log` is borrowed.
        explicit Reader(const RaftLog &log);
        ~Reader();

        /// As RaftLog::dataOf(), but the bytes are only valid until the next call.
        [[nodiscard]] std::optional<QByteArrayView> dataOf(qsizetype row);
        /// Of the data that the last call has returned.
        [[nodiscard]] Place place() const;

    private:
        const RaftLog &m_log;
        size_t m_segment = 0; // of m_window
        std::unique_ptr<FileWindow> m_window;
        qint64 m_offset = 0;
    };

    /// Reads all segments, given in any order, and verifies their checksums. Adds their bytes to the `total`
    /// and `done` of `progress`. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const RaftLog> read(std::vector<LogSegment> segments,
                                                             SnapshotProgress &progress);

    [[nodiscard]] const Facts &facts() const;

    /// Rows are in the order of the files, with those that were overwritten.
    [[nodiscard]] qsizetype size() const;
    [[nodiscard]] Entry at(qsizetype row) const;
    /// The row of the entry with this index that was not overwritten.
    [[nodiscard]] std::optional<qsizetype> rowOf(qint64 index) const;
    /// Reads from the file, so it may wait for the disk. Empty if the file no longer has these bytes. It may
    /// have passwords.
    [[nodiscard]] std::optional<QByteArray> dataOf(qsizetype row) const;
    /// Reads the row to find out. For many rows, ask a Reader.
    [[nodiscard]] Place placeOf(qsizetype row) const;

private:
    friend class RaftLogBuilder;
    friend class SegmentScan;

    /// Where a row's record is. This is all that is kept for each row.
    struct Anchor
    {
        quint32 word = 0;           // its offset, in steps of 8 bytes
        quint32 checksumBefore = 0; // lets each later read verify the record again
    };
    struct Segment
    {
        std::shared_ptr<const RawFile> file = {};
        qsizetype firstRow = 0;
        std::vector<Anchor> anchors = {};
    };
    /// Rows that differ only in their indexes, which count up.
    struct Run
    {
        Entry first = {};
        qsizetype row = 0;
        qsizetype count = 0;
    };

    Facts m_facts;
    qsizetype m_size = 0;
    std::vector<Segment> m_segments;
    std::vector<Run> m_runs;    // by row
    std::vector<Run> m_current; // those that are not overwritten, by index
};

} // namespace etcdscope

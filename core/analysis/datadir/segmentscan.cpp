// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/segmentscan.h"

#include "core/analysis/datadir/logrecord.h"
#include "core/base/crc32c.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <cstring>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 logSectorBytes = 512;
constexpr qint64 logChunkBytes = 128 * 1024;
// A larger segment is reported as unreadable, because its offsets would not fit into a RaftLog::Anchor.
constexpr qint64 maxSegmentBytes = LogRecord::frameBytes << 32;
constexpr qint64 logMetadataOffset = 16; // a segment's metadata record begins at or before this offset

bool hasOnlyZeroBytes(QByteArrayView bytes)
{
    return bytes.isEmpty() ||
           (bytes.front() == 0 && std::memcmp(bytes.data(), bytes.data() + 1, size_t(bytes.size() - 1)) == 0);
}

// Whether the number is a plausible term. No checksum covers a WAL record's type, so such limits check the
// type against the data: a term or an index is small, while a member ID is a 64-bit hash.
bool isRaftTerm(quint64 number)
{
    return number > 0 && number < 1ULL << 40;
}

bool isRaftIndex(quint64 number)
{
    return number < 1ULL << 56;
}

bool isRaftEntry(const LogRecordData &data)
{
    const auto [type, term, index] = data.numbers;
    const bool hasPosition = isRaftTerm(term) && index > 0 && isRaftIndex(index);
    return type <= 2 && hasPosition && data.bytesField != 3;
}

} // namespace

class SegmentScan::Scanner final
{
public:
    Scanner(const RawFile &file, bool isLast, SnapshotProgress &progress, SegmentScan &scan)
        : m_size(file.size())
        , m_isLast(isLast)
        , m_progress(progress)
        , m_scan(scan)
        , m_window(file)
        , m_probe(file)
        , m_searchBudget(8 * m_size + 16 * logChunkBytes)
    {
        // etcd syncs a segment's first records before it gives the file its final name.
        m_scan.syncedOffset = logMetadataOffset;
    }

    void run()
    {
        while (m_offset < m_reported + logChunkBytes || reportProgress(m_offset)) {
            LogRecord record = LogRecord::read(m_window, m_size, m_offset);
            Status status = scanRecord(record);
            if (status == Status::Unreadable) { // retry: perhaps only the read-ahead hit a bad sector
                record = LogRecord::read(m_window, m_size, m_offset);
                status = scanRecord(record);
            }
            if (status == Status::Ok) {
                m_offset = record.end;
            } else if (status == Status::Zero && m_offset > 0 && offsetOfTrailingZeros() <= m_offset) {
                m_scan.checksumAfter = m_checksum;
                break;
            } else if (!skipDamage(record, status)) {
                break;
            }
        }
        m_scan.bytes = std::max(m_offset, m_writtenEnd.value_or(0));
        m_scan.anchors.shrink_to_fit();
        m_progress.done += m_size - m_reported;
    }

private:
    using Status = LogRecord::Status;
    struct Resumption
    {
        qint64 offset = 0;
        quint32 checksum = 0;
    };

    bool reportProgress(qint64 offset)
    {
        if (offset > m_reported)
            m_progress.done += offset - std::exchange(m_reported, offset);
        return !m_progress.stop.isStopped();
    }

    Status scanRecord(const LogRecord &record)
    {
        if (record.status != Status::Ok)
            return record.status;
        if (record.type == LogRecord::Type::Checksum) {
            if (record.dataSize > 0)
                return Status::WrongContents;
            if (m_offset == 0)
                m_checksum = record.checksum;
            return record.checksum == m_checksum ? Status::Ok : Status::WrongChecksum;
        }
        const std::optional<QByteArrayView> bytes = m_window.bytes(record.dataOffset, record.dataSize);
        if (!bytes)
            return Status::Unreadable;
        m_computed = crc32c(*bytes, m_checksum);
        if (m_computed != record.checksum)
            return Status::WrongChecksum;
        const qint64 synced = m_entryBeforeState;
        const std::optional<LogRecordData> data = LogRecordData::read(*bytes);
        if (!data || !addRecordData(record.type, *data))
            return Status::WrongContents;
        // etcd syncs after it has written entries and a hard state. So a record after that hard state proves
        // that those entries reached the disk.
        m_scan.syncedOffset = std::max(m_scan.syncedOffset, synced);
        m_checksum = m_computed;
        return Status::Ok;
    }

    bool addRecordData(LogRecord::Type type, const LogRecordData &data)
    {
        const auto [first, second, third] = data.numbers;
        switch (type) {
        case LogRecord::Type::Entry:
            if (!isRaftEntry(data))
                return false;
            addEntry(qint64(third), qint64(second), first != 0);
            return true;
        case LogRecord::Type::HardState:
            if (!isRaftTerm(first) || !isRaftIndex(third) || data.bytesField != 0)
                return false;
            m_scan.state = {qint64(first), qint64(third)};
            m_entryBeforeState = m_lastEntry;
            return true;
        case LogRecord::Type::Snapshot:
            if (!isRaftIndex(first) || (first == 0 ? second != 0 : !isRaftTerm(second)) || third != 0)
                return false;
            m_scan.events.push_back({.kind = Event::Kind::Snapshot,
                                     .before = m_scan.state,
                                     .index = qint64(first),
                                     .term = qint64(second)});
            return true;
        case LogRecord::Type::Metadata:
            if (m_offset > logMetadataOffset)
                return m_scan.ids == std::pair(first, second);
            m_scan.ids = {first, second};
            m_scan.checksumBefore = m_checksum;
            return true;
        default:
            return false;
        }
    }

    void addEntry(qint64 index, qint64 term, bool isConfChange)
    {
        m_scan.anchors.push_back({quint32(m_offset / LogRecord::frameBytes), m_checksum});
        m_lastEntry = m_offset;
        if (!m_scan.events.empty()) {
            Event &last = m_scan.events.back();
            if (last.kind == Event::Kind::Entries && last.index + last.count == index && last.term == term &&
                last.isConfChange == isConfChange) {
                ++last.count;
                return;
            }
        }
        m_scan.events.push_back(
            {.isConfChange = isConfChange, .before = m_scan.state, .index = index, .term = term, .count = 1});
    }

    /// The offset at which the segment's trailing, preallocated zeros begin.
    qint64 offsetOfTrailingZeros()
    {
        for (qint64 end = m_size; !m_writtenEnd; end -= logChunkBytes) {
            const qint64 begin = std::max(m_offset, end - logChunkBytes);
            const std::optional<QByteArrayView> bytes = m_probe.bytes(begin, end - begin);
            if (!bytes || m_progress.stop.isStopped()) {
                m_writtenEnd = end;
            } else if (!hasOnlyZeroBytes(*bytes)) {
                const auto last = std::find_if(bytes->rbegin(), bytes->rend(), [](char c) { return c != 0; });
                m_writtenEnd = end - (last - bytes->rbegin());
            } else if (begin == m_offset) {
                m_writtenEnd = begin;
            }
        }
        return *m_writtenEnd;
    }

    /// The first `limit` runs of zeroed sectors from `begin` to `end`. Partial sectors at the ends count.
    std::vector<RaftLogFault::Span> zeroSectors(qint64 begin, qint64 end, size_t limit)
    {
        std::vector<RaftLogFault::Span> spans;
        while (begin < end && !m_progress.stop.isStopped()) {
            const qint64 size = std::min(logSectorBytes - begin % logSectorBytes, end - begin);
            m_searchBudget -= size;
            if (const auto bytes = m_probe.bytes(begin, size); bytes && hasOnlyZeroBytes(*bytes)) {
                if (!spans.empty() && spans.back().offset + spans.back().bytes == begin)
                    spans.back().bytes += size;
                else
                    spans.push_back({begin, size});
            } else if (spans.size() == limit) {
                break;
            }
            begin += size;
        }
        return spans;
    }

    /// etcd's own rule: a record in the last segment is torn if one of its sectors is zeroed or missing.
    bool isTornForEtcd(const LogRecord &record, Status status)
    {
        if (!m_isLast)
            return false;
        if (status == Status::Malformed || status == Status::WrongChecksum)
            return !zeroSectors(m_offset + LogRecord::frameBytes, record.end, 1).empty();
        return status == Status::Zero || status == Status::PastEnd;
    }

    bool hasValidRecordAt(const Resumption &candidate)
    {
        m_searchBudget -= 64;
        const LogRecord record = LogRecord::read(m_probe, m_size, candidate.offset);
        if (record.status != Status::Ok || record.dataSize == 0)
            return false;
        m_searchBudget -= record.dataSize;
        const std::optional<QByteArrayView> bytes = m_probe.bytes(record.dataOffset, record.dataSize);
        return bytes && crc32c(*bytes, candidate.checksum) == record.checksum;
    }

    /// Finds the first record after the damage that verifies. Each record's header has the running CRC. So a
    /// record can be verified from the previous record's header, even if that record's data is lost.
    std::optional<Resumption> findResumption(const LogRecord &damaged, Status status)
    {
        // Perhaps only the record's stored checksum is damaged, and its data is intact.
        if (status == Status::WrongChecksum && hasValidRecordAt({damaged.end, m_computed}))
            return Resumption{damaged.end, m_computed};
        for (qint64 offset = m_offset; offset < offsetOfTrailingZeros() && m_searchBudget > 0;
             offset += LogRecord::frameBytes) {
            if (offset % logChunkBytes == 0 && !reportProgress(offset))
                break;
            const LogRecord record = LogRecord::read(m_window, m_size, offset);
            // After a read error, skip to the next chunk, because each try is slow on a failing disk.
            if (record.status == Status::Unreadable)
                offset = (offset / logChunkBytes + 1) * logChunkBytes - LogRecord::frameBytes;
            else if (record.status == Status::Ok && hasValidRecordAt({record.end, record.checksum}))
                return Resumption{record.end, record.checksum};
        }
        return std::nullopt;
    }

    RaftLogFault faultOf(const LogRecord &record, Status status, const std::optional<Resumption> &next)
    {
        using enum RaftLogFault::Kind;
        RaftLogFault fault{.offset = m_offset};
        fault.bytes =
            std::max<qint64>(std::max(offsetOfTrailingZeros(), next ? next->offset : 0) - m_offset, 0);
        fault.damagedBytes = next ? next->offset - m_offset : fault.bytes;
        fault.zeros = zeroSectors(m_offset, m_offset + fault.damagedBytes, 16);
        fault.passesFileEnd = status == Status::PastEnd && record.end > 0;
        if (status == Status::Zero) {
            fault.detail = fault.bytes == 0 ? u"the segment is empty"_s : u"zeros in place of a record"_s;
            fault.kind = fault.bytes == 0 && !m_isLast ? CutShort : Malformed;
        } else if (status == Status::PastEnd) {
            fault.detail = u"a record is longer than the rest of the file"_s;
            fault.kind = next || m_isLast ? Malformed : CutShort;
        } else if (status == Status::WrongChecksum) {
            fault.detail = u"crc mismatch"_s;
            fault.kind = WrongChecksum;
        } else if (status == Status::Unreadable) {
            fault.detail = u"the file cannot be read here"_s;
            fault.kind = Unreadable;
        } else {
            fault.detail = status == Status::Malformed ? u"a record does not fit its frame"_s
                                                       : u"a record does not fit its type"_s;
        }
        return fault;
    }

    /// Records the damage, and moves to the next record that verifies. False if there is none.
    bool skipDamage(const LogRecord &record, Status status)
    {
        m_scan.events.push_back({.kind = Event::Kind::Damage,
                                 .isTornForEtcd = isTornForEtcd(record, status),
                                 .before = m_scan.state,
                                 .index = m_offset});
        const std::optional<Resumption> next =
            m_searchBudget > 0 ? findResumption(record, status) : std::nullopt;
        if (m_scan.faults.size() < maxFaults)
            m_scan.faults.push_back(faultOf(record, status, next));
        if (next) {
            m_offset = next->offset;
            m_checksum = next->checksum;
        }
        return next.has_value();
    }

    const qint64 m_size;
    const bool m_isLast;
    SnapshotProgress &m_progress;
    SegmentScan &m_scan;
    FileWindow m_window;
    FileWindow m_probe; // for random reads, so that m_window keeps its read-ahead
    // The bytes that findResumption() may still read. Without a limit, a crafted file takes quadratic time.
    qint64 m_searchBudget;
    qint64 m_offset = 0;
    qint64 m_reported = 0;
    quint32 m_checksum = 0; // the running CRC before the record at m_offset
    quint32 m_computed = 0; // the running CRC including the record at m_offset
    qint64 m_lastEntry = 0; // the file offset of the last entry read
    qint64 m_entryBeforeState = 0;
    std::optional<qint64> m_writtenEnd;
};

SegmentScan SegmentScan::read(const RawFile *file, bool isLast, SnapshotProgress &progress)
{
    SegmentScan scan;
    if (file != nullptr && file->size() <= maxSegmentBytes) {
        Scanner(*file, isLast, progress, scan).run();
    } else {
        scan.events.push_back({.kind = Event::Kind::Damage});
        scan.faults.push_back({.kind = RaftLogFault::Kind::Unreadable,
                               .detail = file != nullptr ? u"the file is too large for a segment"_s
                                                         : u"the file cannot be opened"_s});
    }
    return scan;
}

} // namespace etcdscope

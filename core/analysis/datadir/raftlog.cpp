// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/raftlog.h"

#include "core/analysis/datadir/logrecord.h"
#include "core/analysis/datadir/raftlogbuilder.h"
#include "core/analysis/datadir/segmentscan.h"
#include "core/base/crc32c.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QThread>

#include <algorithm>
#include <atomic>
#include <thread>
#include <utility>

namespace etcdscope {

namespace {

std::vector<SegmentScan> scanLogSegments(const std::vector<LogSegment> &segments, SnapshotProgress &progress)
{
    constexpr qint64 bytesForThread = 4 << 20;
    constexpr qint64 maxThreads = 5; // one thread per segment; etcd keeps five segments by default
    qint64 bytes = 0;
    for (const LogSegment &segment : segments)
        bytes += segment.file ? segment.file->size() : 0;
    progress.total += bytes;

    std::vector<SegmentScan> scans(segments.size());
    std::atomic<size_t> next = 0;
    const auto work = [&] {
        for (size_t i = next++; i < segments.size() && !progress.stop.isStopped(); i = next++)
            scans[i] = SegmentScan::read(segments[i].file.get(), i + 1 == segments.size(), progress);
    };
    // Avoid the thread pool: the caller runs in it, and could wait forever if the pool is full.
    std::vector<std::thread> threads;
    const qint64 wanted = std::min({maxThreads, qint64(segments.size()), bytes / bytesForThread});
    while (qint64(threads.size()) + 1 < wanted && int(threads.size()) + 1 < QThread::idealThreadCount())
        threads.emplace_back(work);
    work();
    for (std::thread &thread : threads)
        thread.join();
    return scans;
}

} // namespace

std::shared_ptr<const RaftLog> RaftLog::read(std::vector<LogSegment> segments, SnapshotProgress &progress)
{
    std::ranges::sort(segments, [](const LogSegment &a, const LogSegment &b) { return a.name < b.name; });
    std::vector<SegmentScan> scans = scanLogSegments(segments, progress);
    if (progress.stop.isStopped())
        return nullptr;
    auto log = std::make_shared<RaftLog>();
    RaftLogBuilder builder(*log);
    for (size_t i = 0; i < segments.size(); ++i)
        builder.add(segments[i], std::move(scans[i]));
    builder.finish();
    return log;
}

const RaftLog::Facts &RaftLog::facts() const
{
    return m_facts;
}

qsizetype RaftLog::size() const
{
    return m_size;
}

RaftLog::Entry RaftLog::at(qsizetype row) const
{
    Q_ASSERT(row >= 0 && row < m_size);
    const Run &run = *(std::ranges::upper_bound(m_runs, row, {}, &Run::row) - 1);
    Entry entry = run.first;
    entry.index += row - run.row;
    return entry;
}

std::optional<qsizetype> RaftLog::rowOf(qint64 index) const
{
    const auto run = std::ranges::partition_point(
        m_current, [index](const Run &one) { return one.first.index + one.count <= index; });
    if (run == m_current.end() || run->first.index > index)
        return std::nullopt;
    return run->row + (index - run->first.index);
}

std::optional<QByteArray> RaftLog::dataOf(qsizetype row) const
{
    Reader reader(*this);
    const std::optional<QByteArrayView> data = reader.dataOf(row);
    return data ? std::optional(data->toByteArray()) : std::nullopt;
}

RaftLog::Reader::Reader(const RaftLog &log)
    : m_log(log)
{
}

RaftLog::Reader::~Reader() = default;

std::optional<QByteArrayView> RaftLog::Reader::dataOf(qsizetype row)
{
    Q_ASSERT(row >= 0 && row < m_log.m_size);
    const auto segment = std::ranges::upper_bound(m_log.m_segments, row, {}, &Segment::firstRow) - 1;
    if (const auto number = size_t(segment - m_log.m_segments.begin()); !m_window || number != m_segment) {
        m_segment = number;
        m_window = std::make_unique<FileWindow>(*segment->file);
    }
    const Anchor anchor = segment->anchors[size_t(row - segment->firstRow)];
    const LogRecord record =
        LogRecord::read(*m_window, segment->file->size(), anchor.word * LogRecord::frameBytes);
    if (record.status != LogRecord::Status::Ok || record.type != LogRecord::Type::Entry)
        return std::nullopt;
    const std::optional<QByteArrayView> bytes = m_window->bytes(record.dataOffset, record.dataSize);
    if (!bytes || crc32c(*bytes, anchor.checksumBefore) != record.checksum)
        return std::nullopt;
    const std::optional<LogRecordData> data = LogRecordData::read(*bytes);
    if (!data)
        return std::nullopt;
    m_offset = record.dataOffset + (data->bytes.isEmpty() ? 0 : data->bytes.data() - bytes->data());
    // Check that this is still the same entry: a restarting member overwrites a partly written WAL end.
    const Entry entry = m_log.at(row);
    const bool isSame = data->numbers[1] == quint64(entry.term) && data->numbers[2] == quint64(entry.index);
    return isSame ? std::optional(data->bytes) : std::nullopt;
}

RaftLog::Place RaftLog::Reader::locationOfLastRead() const
{
    return {m_log.m_segments[m_segment].file, m_offset};
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/boltreader.h"

#include <QtEndian>

#include <utility>

namespace etcdscope {

namespace {

using Fault = std::optional<SnapshotFault>;

// The layout is that of go.etcd.io/bbolt, internal/common: page.go, meta.go and bucket.go.
constexpr qint64 pageHeadSize = 16;
constexpr qint64 elementSize = 16;
constexpr qint64 bucketHeadSize = 16;
constexpr qint64 metaSize = 64;
constexpr quint32 boltMagic = 0xED0CDAED;
constexpr quint16 branchFlag = 0x01;
constexpr quint16 leafFlag = 0x02;
constexpr quint32 bucketFlag = 0x01;

constexpr qint64 smallestPage = 1024;
constexpr qint64 largestPage = smallestPage << 14;
constexpr qint64 largestExtent = 256 * 1024 * 1024; // a page with its overflow, which is read in one piece
constexpr quint64 mostPages = 1 << 28;              // a terabyte with the usual page size
constexpr int deepestPage = 64;

/// Precondition: the number lies inside `bytes`.
template<class T> T numberAt(QByteArrayView bytes, qint64 offset)
{
    Q_ASSERT(offset >= 0 && offset + qint64(sizeof(T)) <= bytes.size());
    return qFromLittleEndian<T>(bytes.data() + offset);
}

SnapshotFault damagedAt(qint64 offset, const char *what)
{
    return {SnapshotFault::Kind::Damaged,
            QStringLiteral("%1, at byte %2").arg(QLatin1String(what)).arg(offset)};
}

struct Meta
{
    bool hasMagic = false;
    bool isIntact = false;
    qint64 pageSize = 0;
    quint64 rootPage = 0;
    quint64 pages = 0;
    quint64 transaction = 0;
};

Meta metaAt(FileWindow &window, qint64 pageOffset)
{
    const std::optional<QByteArrayView> bytes = window.bytes(pageOffset + pageHeadSize, metaSize);
    if (!bytes || numberAt<quint32>(*bytes, 0) != boltMagic)
        return {};
    quint64 hash = 0xcbf29ce484222325; // FNV-1a
    for (const char byte : bytes->first(metaSize - 8))
        hash = (hash ^ uchar(byte)) * 0x100000001b3;
    const qint64 pageSize = numberAt<quint32>(*bytes, 8);
    return {.hasMagic = true,
            .isIntact = hash == numberAt<quint64>(*bytes, 56) && numberAt<quint32>(*bytes, 4) == 2 &&
                        pageSize >= smallestPage && pageSize <= largestPage &&
                        (pageOffset == 0 || pageOffset == pageSize),
            .pageSize = pageSize,
            .rootPage = numberAt<quint64>(*bytes, 16),
            .pages = numberAt<quint64>(*bytes, 40),
            .transaction = numberAt<quint64>(*bytes, 48)};
}

/// `page` begins at `offset` in the file, and has at least a head.
Fault visitLeaf(QByteArrayView page, qint64 offset, const BoltReader::Visitor &visit)
{
    if (numberAt<quint16>(page, 8) != leafFlag)
        return damagedAt(offset, "a page is neither a branch nor a leaf");
    const qint64 elementsEnd = pageHeadSize + elementSize * numberAt<quint16>(page, 10);
    if (elementsEnd > page.size())
        return damagedAt(offset, "a page has more items than room");
    qint64 formerEnd = elementsEnd;
    for (qint64 element = pageHeadSize; element < elementsEnd; element += elementSize) {
        const qint64 keyBegin = element + numberAt<quint32>(page, element + 4);
        const qint64 valueBegin = keyBegin + numberAt<quint32>(page, element + 8);
        const qint64 end = valueBegin + numberAt<quint32>(page, element + 12);
        if (keyBegin < std::exchange(formerEnd, end) || end > page.size())
            return damagedAt(offset + element, "an item lies outside of its place");
        BoltReader::Item item{.key = page.sliced(keyBegin, valueBegin - keyBegin),
                              .value = page.sliced(valueBegin, end - valueBegin),
                              .valueOffset = offset + valueBegin,
                              .leafOffset = offset,
                              .leafSize = page.size()};
        if (numberAt<quint32>(page, element) & bucketFlag) {
            if (item.value.size() < bucketHeadSize)
                return damagedAt(item.valueOffset, "a bucket has no head");
            item.bucket = {.rootPage = numberAt<quint64>(item.value, 0),
                           .offset = item.valueOffset + bucketHeadSize,
                           .size = item.value.size() - bucketHeadSize};
        }
        if (Fault fault = visit(item))
            return fault;
    }
    return std::nullopt;
}

SnapshotFault readFailure(const RawFile &file)
{
    return file.hasChanged() ? SnapshotFault{SnapshotFault::Kind::Changed}
                             : SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
}

} // namespace

BoltReader::BoltReader(const RawFile &file, Progress progress)
    : m_file(file)
    , m_window(file)
    , m_progress(std::move(progress))
{
}

Fault BoltReader::start()
{
    using enum SnapshotFault::Kind;
    const Meta first = metaAt(m_window, 0);
    Meta second = first.isIntact ? metaAt(m_window, first.pageSize) : Meta();
    for (qint64 size = smallestPage; !first.isIntact && !second.isIntact && size <= largestPage; size *= 2)
        second = metaAt(m_window, size);
    const bool takesSecond = second.isIntact && (!first.isIntact || second.transaction > first.transaction);
    const Meta &meta = takesSecond ? second : first;
    if (!meta.isIntact)
        return first.hasMagic ? damagedAt(0, "no meta page is intact") : SnapshotFault{NoDatabase};
    if (meta.pages > mostPages)
        return damagedAt(0, "the number of pages is too large");
    if (const qint64 needed = qint64(meta.pages) * meta.pageSize; needed > m_file.size())
        return SnapshotFault{Truncated, QStringLiteral("%1 of %2 bytes").arg(m_file.size()).arg(needed)};
    m_pageSize = meta.pageSize;
    m_rootPage = meta.rootPage;
    m_isRead.assign(meta.pages, false);
    return std::nullopt;
}

Fault BoltReader::readPage(quint64 id, QByteArrayView &page)
{
    if (id < 2 || id >= m_isRead.size())
        return SnapshotFault{SnapshotFault::Kind::Damaged, QStringLiteral("there is no page %1").arg(id)};
    const qint64 offset = qint64(id) * m_pageSize;
    std::optional<QByteArrayView> bytes = m_window.bytes(offset, m_pageSize);
    if (!bytes)
        return readFailure(m_file);
    if (numberAt<quint64>(*bytes, 0) != id)
        return damagedAt(offset, "a page has the wrong number");
    const quint64 pages = quint64(numberAt<quint32>(*bytes, 12)) + 1;
    const qint64 extent = qint64(pages) * m_pageSize;
    if (pages > m_isRead.size() - id || extent > largestExtent)
        return damagedAt(offset, "a page is too long");
    for (quint64 part = id; part < id + pages; ++part) {
        if (m_isRead[part])
            return damagedAt(offset, "a page is used twice");
        m_isRead[part] = true;
    }
    bytes = m_window.bytes(offset, extent);
    if (!bytes)
        return readFailure(m_file);
    page = *bytes;
    m_bytesRead += extent;
    return m_progress(m_bytesRead) ? Fault() : SnapshotFault{SnapshotFault::Kind::Cancelled};
}

Fault BoltReader::walk(const Bucket &bucket, const Visitor &visit)
{
    if (bucket.rootPage == 0) {
        if (bucket.size < pageHeadSize)
            return damagedAt(bucket.offset, "a bucket has no page");
        const std::optional<QByteArrayView> page = m_window.bytes(bucket.offset, bucket.size);
        return page ? visitLeaf(*page, bucket.offset, visit) : readFailure(m_file);
    }
    std::vector<std::pair<quint64, int>> waiting{{bucket.rootPage, 1}}; // with their depth; the next is last
    while (!waiting.empty()) {
        const auto [id, depth] = waiting.back();
        waiting.pop_back();
        QByteArrayView page;
        if (Fault fault = readPage(id, page))
            return fault;
        const qint64 offset = qint64(id) * m_pageSize;
        if (numberAt<quint16>(page, 8) != branchFlag) {
            if (Fault fault = visitLeaf(page, offset, visit))
                return fault;
            continue;
        }
        const qint64 count = numberAt<quint16>(page, 10);
        if (count == 0 || pageHeadSize + count * elementSize > page.size())
            return damagedAt(offset, "a branch has no children, or more than room");
        if (depth == deepestPage)
            return damagedAt(offset, "a tree is too deep");
        for (qint64 i = count - 1; i >= 0; --i)
            waiting.emplace_back(numberAt<quint64>(page, pageHeadSize + i * elementSize + 8), depth + 1);
    }
    return std::nullopt;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/boltreader.h"

#include "core/client/snapshot/boltlayout.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

using Fault = std::optional<SnapshotFault>;

constexpr int deepestPage = 64;

SnapshotFault damagedAt(qint64 offset, const char *what)
{
    return {SnapshotFault::Kind::Damaged,
            QStringLiteral("%1, at byte %2").arg(QLatin1String(what)).arg(offset)};
}

/// `page` begins at `offset` in the file, and has at least a head.
Fault visitLeaf(QByteArrayView page, qint64 offset, const BoltReader::Visitor &visit)
{
    if (bolt::numberAt<quint16>(page, 8) != bolt::leafFlag)
        return damagedAt(offset, "a page is neither a branch nor a leaf");
    const qint64 elementsEnd = bolt::pageHeadSize + bolt::elementSize * bolt::numberAt<quint16>(page, 10);
    if (elementsEnd > page.size())
        return damagedAt(offset, "a page has more items than room");
    qint64 formerEnd = elementsEnd;
    for (qint64 element = bolt::pageHeadSize; element < elementsEnd; element += bolt::elementSize) {
        const qint64 keyBegin = element + bolt::numberAt<quint32>(page, element + 4);
        const qint64 valueBegin = keyBegin + bolt::numberAt<quint32>(page, element + 8);
        const qint64 end = valueBegin + bolt::numberAt<quint32>(page, element + 12);
        if (keyBegin < std::exchange(formerEnd, end) || end > page.size())
            return damagedAt(offset + element, "an item lies outside of its place");
        BoltReader::Item item{.key = page.sliced(keyBegin, valueBegin - keyBegin),
                              .value = page.sliced(valueBegin, end - valueBegin),
                              .valueOffset = offset + valueBegin,
                              .leafOffset = offset,
                              .leafSize = page.size()};
        if (bolt::numberAt<quint32>(page, element) & bolt::bucketFlag) {
            if (item.value.size() < bolt::bucketHeadSize)
                return damagedAt(item.valueOffset, "a bucket has no head");
            item.bucket = {.rootPage = bolt::numberAt<quint64>(item.value, 0),
                           .offset = item.valueOffset + bolt::bucketHeadSize,
                           .size = item.value.size() - bolt::bucketHeadSize};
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
    const bolt::Meta meta = bolt::metasOf(m_window).front();
    if (!meta.isIntact)
        return meta.hasMagic ? damagedAt(0, "no meta page is intact") : SnapshotFault{NoDatabase};
    if (meta.pages > bolt::mostPages)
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
    if (bolt::numberAt<quint64>(*bytes, 0) != id)
        return damagedAt(offset, "a page has the wrong number");
    const quint64 pages = quint64(bolt::numberAt<quint32>(*bytes, 12)) + 1;
    const qint64 extent = qint64(pages) * m_pageSize;
    if (pages > m_isRead.size() - id || extent > bolt::largestExtent)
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

Fault BoltReader::walk(const Bucket &bucket, const Visitor &visit, Order order)
{
    if (bucket.rootPage == 0) {
        if (bucket.size < bolt::pageHeadSize)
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
        if (bolt::numberAt<quint16>(page, 8) != bolt::branchFlag) {
            if (Fault fault = visitLeaf(page, offset, visit))
                return fault;
            continue;
        }
        const qint64 count = bolt::numberAt<quint16>(page, 10);
        if (count == 0 || bolt::pageHeadSize + count * bolt::elementSize > page.size())
            return damagedAt(offset, "a branch has no children, or more than room");
        if (depth == deepestPage)
            return damagedAt(offset, "a tree is too deep");
        for (qint64 i = count - 1; i >= 0; --i)
            waiting.emplace_back(
                bolt::numberAt<quint64>(page, bolt::pageHeadSize + i * bolt::elementSize + 8), depth + 1);
        if (order == Order::LastLeafFirst)
            std::reverse(waiting.end() - count, waiting.end());
    }
    return std::nullopt;
}

} // namespace etcdscope

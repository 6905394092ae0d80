// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/boltwriter.h"

#include <QtEndian>

#include <limits>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype boltHeaderSize = 16;
constexpr qsizetype boltElementSize = 16;

enum class BoltPageKind : quint16 { Branch = 1, Leaf = 2, Meta = 4 };

template<class Number> void appendLittleEndian(QByteArray &bytes, Number number)
{
    const Number stored = qToLittleEndian(number);
    bytes.append(reinterpret_cast<const char *>(&stored), sizeof stored);
}

qsizetype wholeBoltPages(qsizetype bytes)
{
    return (bytes + BoltWriter::pageSize - 1) / BoltWriter::pageSize;
}

QByteArray boltPageHeader(quint64 id, BoltPageKind kind, size_t count, qsizetype pages)
{
    QByteArray bytes;
    bytes.reserve(pages * BoltWriter::pageSize);
    appendLittleEndian(bytes, id);
    appendLittleEndian(bytes, quint16(kind));
    appendLittleEndian(bytes, quint16(count));
    appendLittleEndian(bytes, quint32(pages - 1));
    return bytes;
}

QByteArray boltMetaPage(quint64 id, quint64 rootPage, quint64 pages)
{
    QByteArray meta;
    appendLittleEndian(meta, quint32(0xED0CDAED));
    appendLittleEndian(meta, quint32(2)); // the version of the format
    appendLittleEndian(meta, quint32(BoltWriter::pageSize));
    appendLittleEndian(meta, quint32(0));
    appendLittleEndian(meta, rootPage);
    appendLittleEndian(meta, quint64(0));
    appendLittleEndian(meta, std::numeric_limits<quint64>::max()); // no free list, like etcd's files
    appendLittleEndian(meta, pages);
    appendLittleEndian(meta, 2 - id); // the transaction ID; bbolt keeps the even one on page 0

    quint64 hash = 0xcbf29ce484222325; // FNV-1a
    for (const char byte : std::as_const(meta))
        hash = (hash ^ uchar(byte)) * 0x100000001b3;
    appendLittleEndian(meta, hash);
    return (boltPageHeader(id, BoltPageKind::Meta, 0, 1) + meta).leftJustified(BoltWriter::pageSize, '\0');
}

} // namespace

BoltWriter::BoltWriter(Sink sink)
    : m_sink(std::move(sink))
{
}

void BoltWriter::add(QByteArrayView key, QByteArrayView value)
{
    if (isFullFor(key.size() + value.size()))
        writeNode();
    addElement(key, value, 0);
}

void BoltWriter::endBucket(const QByteArray &name)
{
    m_buckets.push_back({name, endTree()});
}

QByteArray BoltWriter::finish()
{
    m_node = Node::Buckets;
    for (const Child &bucket : m_buckets) {
        QByteArray value;
        appendLittleEndian(value, bucket.page);
        appendLittleEndian(value, quint64(0)); // the bucket's sequence; etcd does not use it
        add(bucket.key, value);
    }
    const quint64 rootPage = endTree();
    return boltMetaPage(0, rootPage, m_nextPage) + boltMetaPage(1, rootPage, m_nextPage);
}

void BoltWriter::addElement(QByteArrayView key, QByteArrayView value, quint64 childPage)
{
    m_elements.push_back({m_data.size(), quint32(key.size()), quint32(value.size()), childPage});
    m_data.append(key).append(value);
}

bool BoltWriter::isFullFor(qsizetype bytes) const
{
    const qsizetype size = boltHeaderSize + qsizetype(m_elements.size()) * boltElementSize + m_data.size();
    return m_elements.size() >= 2 && wholeBoltPages(size + boltElementSize + bytes) > wholeBoltPages(size);
}

void BoltWriter::writeNode()
{
    const bool isBranch = m_node == Node::Branch;
    // The distance from the element header that is being written to the keys and values after the headers.
    qsizetype toData = qsizetype(m_elements.size()) * boltElementSize;
    const qsizetype pages = wholeBoltPages(boltHeaderSize + toData + m_data.size());
    QByteArray bytes = boltPageHeader(m_nextPage, isBranch ? BoltPageKind::Branch : BoltPageKind::Leaf,
                                      m_elements.size(), pages);
    for (const Element &element : m_elements) {
        if (!isBranch)
            appendLittleEndian(bytes, quint32(m_node == Node::Buckets ? 1 : 0));
        appendLittleEndian(bytes, quint32(toData + element.offset));
        appendLittleEndian(bytes, element.keySize);
        if (isBranch)
            appendLittleEndian(bytes, element.childPage);
        else
            appendLittleEndian(bytes, element.valueSize);
        toData -= boltElementSize;
    }
    bytes.append(m_data);
    bytes.append(pages * pageSize - bytes.size(), '\0');
    m_sink(bytes);

    m_children.push_back(
        {QByteArray(m_data.constData(), m_elements.empty() ? 0 : m_elements[0].keySize), m_nextPage});
    m_nextPage += quint64(pages);
    m_elements.clear();
    m_data.resize(0);
}

quint64 BoltWriter::endTree()
{
    writeNode();
    m_node = Node::Branch;
    while (m_children.size() > 1) {
        const std::vector<Child> below = std::exchange(m_children, {});
        for (const Child &child : below) {
            // Never start a new node for the last child: bbolt can panic on a branch that has only one child.
            if (&child != &below.back() && isFullFor(child.key.size()))
                writeNode();
            addElement(child.key, {}, child.page);
        }
        writeNode();
    }
    m_node = Node::Leaf;
    return std::exchange(m_children, {}).front().page;
}

} // namespace etcdscope

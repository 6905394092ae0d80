// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QtEndian>

#include <utility>
#include <vector>

namespace etcdscope {

/// Writes a bbolt file page by page, also one that etcd would never write. Its pages are small, so that a
/// short file has many of them.
class BoltFile final
{
public:
    static constexpr qsizetype pageSize = 1024;

    struct Item
    {
        QByteArray key;
        QByteArray value;
        bool isBucket = false;
    };

    template<class T> [[nodiscard]] static QByteArray little(T number)
    {
        number = qToLittleEndian(number);
        return {reinterpret_cast<const char *>(&number), sizeof(T)};
    }

    [[nodiscard]] static QByteArray big(qint64 number) { return little(qbswap(number)); }

    /// A field of a protobuf message.
    [[nodiscard]] static QByteArray field(int tag, quint64 number) { return char(tag << 3) + varint(number); }
    [[nodiscard]] static QByteArray field(int tag, const QByteArray &bytes)
    {
        return char(tag << 3 | 2) + varint(quint64(bytes.size())) + bytes;
    }

    [[nodiscard]] static QByteArray revision(qint64 main) { return big(main) + '_' + big(0); }

    /// Items of the bucket "key".
    [[nodiscard]] static Item put(qint64 at, const QByteArray &key, const QByteArray &value,
                                  quint64 lease = 0)
    {
        return {revision(at), field(1, key) + field(2, 2) + field(3, quint64(at)) + field(4, 1) +
                                  field(5, value) + field(6, lease)};
    }
    [[nodiscard]] static Item deletion(qint64 at, const QByteArray &key)
    {
        return {revision(at) + 't', field(1, key)};
    }

    /// Items of the root.
    [[nodiscard]] static Item bucket(const QByteArray &name, quint64 rootPage)
    {
        return {name, little(rootPage) + little<quint64>(0), true};
    }
    [[nodiscard]] static Item bucket(const QByteArray &name, const std::vector<Item> &items)
    {
        return {name, QByteArray(16, '\0') + head(0, leafFlag, items.size(), 0) + leafBody(items), true};
    }

    [[nodiscard]] quint64 nextPage() const { return quint64(m_bytes.size() / pageSize); }

    /// These return the number of the new page.
    quint64 addLeaf(const std::vector<Item> &items) { return add(leafFlag, items.size(), leafBody(items)); }
    quint64 addBranch(const std::vector<quint64> &children)
    {
        QByteArray body;
        for (const quint64 child : children)
            body += little<quint64>(0) + little(child);
        return add(1, children.size(), body);
    }

    /// With the first key of each child, as bbolt writes it.
    quint64 addKeyedBranch(const std::vector<std::pair<QByteArray, quint64>> &children)
    {
        QByteArray elements;
        QByteArray keys;
        for (const auto &[key, child] : children) {
            elements += little(quint32(qsizetype(children.size()) * 16 - elements.size() + keys.size())) +
                        little(quint32(key.size())) + little(child);
            keys += key;
        }
        return add(1, children.size(), elements + keys);
    }

    /// Adds the root, and returns the whole file.
    [[nodiscard]] QByteArray finish(const std::vector<Item> &buckets)
    {
        const quint64 root = addLeaf(buckets);
        for (const quint64 page : {0, 1}) {
            const QByteArray meta = head(page, 4, 0, 0) + little<quint32>(0xED0CDAED) + little<quint32>(2) +
                                    little<quint32>(pageSize) + little<quint32>(0) + little(root) +
                                    little<quint64>(0) + little(~quint64(0)) + little(nextPage()) +
                                    little(7 - page);
            m_bytes.replace(qsizetype(page) * pageSize, meta.size(), meta);
        }
        signMetaPages(m_bytes);
        return m_bytes;
    }

    /// Gives both meta pages the checksums that fit their contents.
    static void signMetaPages(QByteArray &file)
    {
        for (const qsizetype meta : {qsizetype(16), pageSize + 16}) {
            quint64 hash = 0xcbf29ce484222325;
            for (const char byte : file.mid(meta, 56))
                hash = (hash ^ uchar(byte)) * 0x100000001b3;
            file.replace(meta + 56, 8, little(hash));
        }
    }

private:
    static constexpr quint16 leafFlag = 2;

    static QByteArray varint(quint64 number)
    {
        QByteArray bytes;
        for (; number >= 0x80; number >>= 7)
            bytes += char(number | 0x80);
        return bytes + char(number);
    }

    static QByteArray head(quint64 page, quint16 flags, size_t count, qsizetype overflow)
    {
        return little(page) + little(flags) + little(quint16(count)) + little(quint32(overflow));
    }

    static QByteArray leafBody(const std::vector<Item> &items)
    {
        QByteArray elements;
        QByteArray data;
        for (const Item &item : items) {
            elements += little(quint32(item.isBucket)) +
                        little(quint32(qsizetype(items.size()) * 16 - elements.size() + data.size())) +
                        little(quint32(item.key.size())) + little(quint32(item.value.size()));
            data += item.key + item.value;
        }
        return elements + data;
    }

    quint64 add(quint16 flags, size_t count, const QByteArray &body)
    {
        const quint64 page = nextPage();
        const qsizetype overflow = (body.size() + 15) / pageSize;
        m_bytes += (head(page, flags, count, overflow) + body).leftJustified((overflow + 1) * pageSize, '\0');
        return page;
    }

    QByteArray m_bytes = QByteArray(2 * pageSize, '\0');
};

} // namespace etcdscope

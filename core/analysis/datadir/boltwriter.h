// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <vector>

namespace etcdscope {

/// Writes a new bbolt database sequentially, with full pages and no free pages. For each bucket, call add()
/// for its items in key order and then endBucket(). Write the buckets in the order of their names.
class BoltWriter final
{
public:
    static constexpr qsizetype pageSize = 4'096;

    /// Receives all pages that follow the two meta pages, in order.
    using Sink = std::function<void(QByteArrayView)>;

    explicit BoltWriter(Sink sink);

    void add(QByteArrayView key, QByteArrayView value);
    void endBucket(const QByteArray &name);
    /// Returns the two meta pages, with which the file begins. Call it last.
    [[nodiscard]] QByteArray finish();

private:
    struct Child
    {
        QByteArray key;
        quint64 page = 0;
    };
    struct Element
    {
        qsizetype offset = 0; // of the key in m_data
        quint32 keySize = 0;
        quint32 valueSize = 0;
        quint64 childPage = 0;
    };
    enum class Node { Leaf, Branch, Buckets };

    void addElement(QByteArrayView key, QByteArrayView value, quint64 childPage);
    [[nodiscard]] bool isFullFor(qsizetype bytes) const;
    void writeNode();
    [[nodiscard]] quint64 endTree();

    const Sink m_sink;
    quint64 m_nextPage = 2;
    Node m_node = Node::Leaf;
    std::vector<Element> m_elements; // of the node that is being filled
    QByteArray m_data;
    std::vector<Child> m_children; // the finished nodes of the tree level that is being written
    std::vector<Child> m_buckets;
};

} // namespace etcdscope

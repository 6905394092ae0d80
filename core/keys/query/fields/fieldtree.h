// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

#include <QByteArray>
#include <QByteArrayView>

#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

[[nodiscard]] inline std::string_view asStdView(QByteArrayView bytes)
{
    return {bytes.data(), size_t(bytes.size())};
}

/// A decoded value as a flat array for queries: each node is followed by its items. The items of a map are a
/// name, its value, the next name, and so on. Datum::Kind::Tagged is unwrapped. The root is node 0.
///
/// The tree borrows the data that it was read from. Reading again reuses its memory.
class FieldTree final
{
public:
    struct Node
    {
        enum class Kind : quint8 { Scalar, List, Map, Alias };

        /// For a Scalar or an Alias, the text that a query compares. For a List or a Map, its JSON source
        /// after readJson(), and otherwise the extra data of its tags, such as a pickled object's class.
        std::string_view text = {};
        const Datum *datum = nullptr; ///< null after readJson()
        quint32 next = 0;             ///< the index of the first node after this node and all its items
        Kind kind = Kind::Scalar;
        bool isString = false; ///< the value is a string or bytes, even if it looks like a number

        [[nodiscard]] bool hasItems() const { return kind == Kind::List || kind == Kind::Map; }
    };

    /// With `isXml`, a path may leave out the name of the root element.
    void read(const Datum &value, bool isXml = false);
    void readText(QByteArrayView text);
    /// A fast path that builds the same nodes as decodeValue() and read(). Returns false, and leaves the tree
    /// invalid, unless decodeValue() would certainly detect a JSON object or array.
    [[nodiscard]] bool readJson(QByteArrayView bytes);

    [[nodiscard]] const Node &operator[](quint32 at) const { return m_nodes[at]; }
    [[nodiscard]] quint32 size() const { return m_nodes.empty() ? 0 : m_nodes[0].next; }
    /// Parses the string at `at` as a JSON object or array, and returns the new root node, or 0 if it is not
    /// one. The new nodes have indexes from size() on. References to nodes become invalid.
    [[nodiscard]] quint32 parseJsonInStringNode(quint32 at) const;
    /// For a node from parseJsonInStringNode(), returns the string in the main tree that contains it.
    /// Otherwise `at`.
    [[nodiscard]] quint32 stringNodeEnclosingJson(quint32 at) const;
    /// The node with the content of an XML document's root element; 0 in other formats.
    [[nodiscard]] quint32 rootElement() const { return m_rootElement; }
    /// Prints a list or a map as one line of JSON-like text. After `maxBytes` it is cut and ends with "…".
    [[nodiscard]] QByteArray notation(quint32 at, qsizetype maxBytes) const;

private:
    class JsonReader;

    void clear();
    void append(const Datum &datum);
    [[nodiscard]] std::string_view storeText(std::string text) const;
    [[nodiscard]] bool parseJsonAndAppendNodes(std::string_view json) const;

    // These are mutable because parseJsonInStringNode() adds nodes only when a path leads into a string.
    mutable std::vector<Node> m_nodes;
    mutable std::map<quint32, quint32> m_strings; // root node of nested JSON -> its outermost string
    quint32 m_rootElement = 0;
    mutable std::deque<std::string> m_texts; // node texts that are not in the source, e.g. unescaped ones
};

} // namespace etcdscope

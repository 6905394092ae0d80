// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"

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

/// A value as a query sees it, in one array: each node is followed by its items. The items of a map are a
/// name, its value, the next name, and so on. Tags are resolved. The root is node 0.
///
/// It borrows what it was read from. Reading again reuses its memory.
class FieldTree final
{
public:
    struct Node
    {
        enum class Kind : quint8 { Scalar, List, Map, Alias };

        /// Of a Scalar or an Alias, as it is compared. A List or a Map has its JSON after readJson(), and
        /// else what its tags hold besides, such as the class of a pickled object.
        std::string_view text = {};
        const Datum *datum = nullptr; ///< null after readJson()
        quint32 next = 0;             ///< the node after this one and its items
        Kind kind = Kind::Scalar;
        bool isString = false; ///< a text or bytes, even if it has only digits

        [[nodiscard]] bool hasItems() const { return kind == Kind::List || kind == Kind::Map; }
    };

    /// With `isXml`, a path may leave out the name of the root element.
    void read(const Datum &value, bool isXml = false);
    void readText(QByteArrayView text);
    /// Gives the same nodes as decoding and read(), many times faster. Returns false, and leaves the tree
    /// useless, unless the bytes are certainly an object or an array that decodeValue() takes for JSON.
    [[nodiscard]] bool readJson(QByteArrayView bytes);

    [[nodiscard]] const Node &operator[](quint32 at) const { return m_nodes[at]; }
    [[nodiscard]] quint32 size() const { return m_nodes.empty() ? 0 : m_nodes[0].next; }
    /// If the string at `at` holds an object or an array of JSON, reads that and returns its node, and
    /// otherwise 0. Such nodes lie beyond size(). References to nodes become invalid.
    [[nodiscard]] quint32 nestedJson(quint32 at) const;
    /// For a node beyond size(), the outermost string that holds it; otherwise `at`.
    [[nodiscard]] quint32 outermost(quint32 at) const;
    /// The content of an XML document's root element; 0 in other formats.
    [[nodiscard]] quint32 rootElement() const { return m_rootElement; }
    /// The notation of a list or a map in one line. After `maxBytes` it is cut and ends with "…".
    [[nodiscard]] QByteArray notation(quint32 at, qsizetype maxBytes) const;

private:
    class JsonReader;

    void clear();
    void append(const Datum &datum);
    [[nodiscard]] std::string_view keep(std::string text) const;
    [[nodiscard]] bool appendJson(std::string_view json) const;

    // Nested JSON is read only when a path leads into it.
    mutable std::vector<Node> m_nodes;
    mutable std::map<quint32, quint32> m_strings; // by the first node of the JSON that each holds
    quint32 m_rootElement = 0;
    mutable std::deque<std::string> m_texts; // those that the source does not have in one piece
};

} // namespace etcdscope

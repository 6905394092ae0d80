// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldtree.h"

#include "core/base/jsonparser.h"
#include "core/values/content/coding.h"
#include "core/values/content/fields.h"
#include "core/values/content/notation.h"

#include <QString>

#include <boost/json/basic_parser_impl.hpp>

#include <functional>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

bool isListOfItems(const Datum &datum)
{
    return datum.kind == Datum::Kind::List || datum.hasTag("documents") || datum.hasTag("tuple") ||
           datum.hasTag("set") || datum.hasTag("frozenset");
}

const Datum &insideOfTags(const Datum &datum)
{
    const bool isTag = datum.kind == Datum::Kind::Tagged && !datum.items.empty() && !isListOfItems(datum);
    return isTag && meaningOf(datum).isEmpty() ? insideOfTags(datum.items.back()) : datum;
}

std::string restOfTags(const Datum &outside, const Datum &inside)
{
    std::string text;
    for (const Datum *tag = &outside; tag != &inside; tag = &tag->items.back()) {
        for (size_t i = 0; i + 1 < tag->items.size(); ++i)
            text += notationLine(tag->items[i]).toStdString() + '\n';
    }
    return text;
}

} // namespace

void FieldTree::read(const Datum &value, bool isXml)
{
    clear();
    append(value);
    if (isXml && size() > 2)
        m_rootElement = 2; // node 0 is the document's map, and node 1 the root element's name
}

void FieldTree::readText(QByteArrayView text)
{
    clear();
    m_nodes.push_back({.text = asStdView(text), .next = 1, .isString = true});
}

QByteArray FieldTree::notation(quint32 at, qsizetype maxBytes) const
{
    const Node &node = m_nodes[at];
    if (node.datum != nullptr)
        return notationLine(*node.datum, maxBytes);
    Coding json(QByteArray(node.text.data(), qsizetype(node.text.size())));
    return notationLine(parseNotation(json), maxBytes);
}

void FieldTree::clear()
{
    m_nodes.clear();
    m_rootElement = 0;
    if (!m_texts.empty())
        m_texts.clear();
    if (!m_strings.empty())
        m_strings.clear();
}

void FieldTree::append(const Datum &datum)
{
    const size_t at = m_nodes.size();
    m_nodes.emplace_back();
    Node node{.text = datum.text, .datum = &datum};
    if (const Datum &inside = insideOfTags(datum); inside.kind == Datum::Kind::Map || isListOfItems(inside)) {
        node = {.datum = &inside,
                .kind = inside.kind == Datum::Kind::Map ? Node::Kind::Map : Node::Kind::List};
        if (&inside != &datum)
            node.text = storeText(restOfTags(datum, inside));
        for (const Datum &item : inside.items)
            append(item);
    } else if (datum.kind == Datum::Kind::Null) {
        node.text = "null";
    } else if (datum.kind == Datum::Kind::Bytes && !QByteArrayView(datum.text).isValidUtf8()) {
        node.text = storeText(datum.bytes().toHex().toStdString());
    } else if (datum.kind == Datum::Kind::Tagged) {
        const QString meaning = meaningOf(inside);
        node.text = storeText(meaning.isEmpty() ? notationLine(datum).toStdString() : meaning.toStdString());
        node.kind = datum.hasTag("alias") ? Node::Kind::Alias : Node::Kind::Scalar;
    }
    node.isString = datum.kind == Datum::Kind::Text || datum.kind == Datum::Kind::Bytes;
    node.next = quint32(m_nodes.size());
    m_nodes[at] = node;
}

std::string_view FieldTree::storeText(std::string text) const
{
    return m_texts.emplace_back(std::move(text));
}

/// Appends what Boost's parser reports to a tree. Going through JsonParser would make a query a fifth slower.
/// Valid JSON that Boost refuses, such as half a surrogate pair, goes to the normal decoder.
class FieldTree::JsonReader
{
public:
    JsonReader(const FieldTree &tree, std::string_view json)
        : m_tree(tree)
        , m_nodes(tree.m_nodes)
        , m_at(json.data())
        , m_end(json.data() + json.size())
    {
    }

    // NOLINTBEGIN(readability-identifier-naming, readability-named-parameter): Boost's interface
    using Code = boost::system::error_code &;
    using Text = boost::json::string_view;
    static constexpr size_t max_object_size = SIZE_MAX;
    static constexpr size_t max_array_size = SIZE_MAX;
    static constexpr size_t max_key_size = SIZE_MAX;
    static constexpr size_t max_string_size = SIZE_MAX;

    bool on_object_begin(Code) { return open(Node::Kind::Map, '{'); }
    bool on_array_begin(Code) { return open(Node::Kind::List, '['); }
    bool on_object_end(size_t, Code) { return close('}'); }
    bool on_array_end(size_t, Code) { return close(']'); }
    bool on_key(Text text, size_t, Code) { return addString(text); }
    bool on_string(Text text, size_t, Code) { return addString(text); }
    bool on_key_part(Text text, size_t, Code) { return addPart(text); }
    bool on_string_part(Text text, size_t, Code) { return addPart(text); }
    bool on_int64(int64_t, Text text, Code) { return addNumber(text); }
    bool on_uint64(uint64_t, Text text, Code) { return addNumber(text); }
    bool on_double(double, Text text, Code) { return addNumber(text); }
    bool on_bool(bool value, Code) { return add(value ? "true" : "false"); }
    bool on_null(Code) { return add("null"); }
    static bool on_number_part(Text, Code) { return true; }
    static bool on_document_begin(Code) { return true; }
    static bool on_document_end(Code) { return true; }
    static bool on_comment_part(Text, Code) { return true; }
    static bool on_comment(Text, Code) { return true; }
    // NOLINTEND(readability-identifier-naming, readability-named-parameter)

private:
    /// Boost does not tell places. But behind m_at, no string precedes the token that it reports.
    const char *passOver(char first)
    {
        const char *at = m_at;
        while (*at != first)
            ++at;
        m_at = at + 1;
        return at;
    }

    bool add(std::string_view text, bool isString = false)
    {
        m_nodes.push_back({.text = text, .next = ++m_count, .isString = isString});
        return true;
    }

    bool addNumber(std::string_view text)
    {
        m_at = text.data() + text.size();
        return add(text);
    }

    bool addPart(std::string_view text)
    {
        m_decoded += text;
        return true;
    }

    bool addString(std::string_view text)
    {
        if (!std::less()(m_at, text.data()) || !std::less()(text.data(), m_end)) // Boost has decoded a copy
            return addEscapedString(text);
        m_at = text.data() + text.size() + 1;
        return add(text, true);
    }

    Q_NEVER_INLINE bool addEscapedString(std::string_view lastPart)
    {
        for (passOver('"'); *m_at != '"';)
            m_at += *m_at == '\\' ? 2 : 1;
        ++m_at;
        return add(m_tree.storeText(std::exchange(m_decoded, {}).append(lastPart)), true);
    }

    bool open(Node::Kind kind, char bracket)
    {
        m_nodes.push_back(
            {.text = {passOver(bracket), 1}, .next = std::exchange(m_innermost, m_count++), .kind = kind});
        return true;
    }

    bool close(char bracket)
    {
        Node &node = m_nodes[m_innermost];
        node.text = {node.text.data(), passOver(bracket) + 1};
        m_innermost = std::exchange(node.next, m_count);
        return true;
    }

    const FieldTree &m_tree;
    std::vector<Node> &m_nodes;
    const char *m_at; // behind the last bracket, string or number
    const char *const m_end;
    quint32 m_count = quint32(m_nodes.size());
    quint32 m_innermost = 0; // the open list or map; until its end, its `next` is the one around it
    std::string m_decoded;
};

bool FieldTree::readJson(QByteArrayView bytes)
{
    clear();
    return parseJsonAndAppendNodes(asStdView(bytes));
}

bool FieldTree::parseJsonAndAppendNodes(std::string_view json) const
{
    // Each JSON item takes at least two bytes, so a text up to this size cannot exceed DecodingLimits::items.
    constexpr size_t maxBytes = 4'000'000;
    if (json.empty() || (json[0] != '{' && json[0] != '[') || json.size() > maxBytes)
        return false;
    if (json.find('\x7f') != std::string_view::npos) // many DELs make decodeValue() see binary
        return false;
    boost::json::parse_options options;
    options.max_depth = DecodingLimits::depth;
    boost::json::basic_parser<JsonReader> parser(options, *this, json);
    boost::system::error_code error;
    return parser.write_some(false, json.data(), json.size(), error) == json.size() && !error;
}

quint32 FieldTree::parseJsonInStringNode(quint32 at) const
{
    const auto first = quint32(m_nodes.size());
    std::string_view json = m_nodes[at].text;
    json.remove_prefix(std::min(json.find_first_not_of(" \t\r\n"), json.size()));
    if (!m_nodes[at].isString)
        return 0;
    if (json.find("\\u") != std::string_view::npos) { // no decoder would take over here
        if (std::string mended(json); mendSurrogateHalves(mended) != 0)
            json = storeText(std::move(mended));
    }
    if (!parseJsonAndAppendNodes(json)) {
        m_nodes.resize(first);
        return 0;
    }
    m_strings.emplace(first, stringNodeEnclosingJson(at));
    return first;
}

quint32 FieldTree::stringNodeEnclosingJson(quint32 at) const
{
    return at < size() ? at : std::prev(m_strings.upper_bound(at))->second;
}

} // namespace etcdscope

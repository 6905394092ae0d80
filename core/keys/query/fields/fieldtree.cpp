// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldtree.h"

#include "core/values/content/coding.h"
#include "core/values/content/fields.h"
#include "core/values/content/notation.h"

#include <QString>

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

} // namespace etcdscope

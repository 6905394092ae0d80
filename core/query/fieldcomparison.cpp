// SPDX-License-Identifier: Apache-2.0
#include "core/query/fieldcomparison.h"

#include "core/base/printable.h"
#include "core/query/verdictlogic.h"

#include <QByteArray>

#include <compare>

namespace etcdscope {

FieldComparison::FieldComparison(const QueryNode &node, bool matchCase, MatchBudget &budget)
    : m_kind(node.kind)
    , m_matchCase(matchCase)
    , m_number(ExactDecimal::read(node.number))
{
    const QByteArray literal =
        node.subject.kind == QuerySubject::Kind::Key ? fromPrintable(node.literal) : node.literal.toUtf8();
    m_literal = matchCase ? asStdView(literal) : caseFolded(asStdView(literal), m_buffer);
    if (m_kind == QueryNode::Kind::Matches)
        m_pattern = TextPattern::expression(node.literal, matchCase, budget);
    else if (m_kind == QueryNode::Kind::Contains || m_kind == QueryNode::Kind::Lacks)
        m_pattern = TextPattern::substring(literal, matchCase, budget);
}

QueryVerdict FieldComparison::ofText(std::string_view text)
{
    if (!m_pattern)
        return verdictIf(holdsFor(text));
    return isNegative() ? notVerdict(m_pattern->find(text)) : m_pattern->find(text);
}

QueryVerdict FieldComparison::ofField(const FieldTree &tree, quint32 at)
{
    if (m_kind == QueryNode::Kind::Has)
        return QueryVerdict::Yes;
    if (tree[at].kind == FieldTree::Node::Kind::Scalar)
        return ofText(tree[at].text);
    if (!m_pattern) {
        if (tree[at].kind == FieldTree::Node::Kind::Alias)
            return QueryVerdict::Undecodable;
        // What lies beyond the length of the literal decides nothing. Folding can shorten a text to a third.
        return ofText(asStdView(tree.notation(at, 3 * qsizetype(m_literal.size()) + 16)));
    }
    QueryVerdict found = QueryVerdict::No;
    for (quint32 inner = at; inner < tree[at].next && found != QueryVerdict::Yes; ++inner) {
        if (tree[inner].kind == FieldTree::Node::Kind::Alias)
            found = eitherVerdict(found, QueryVerdict::Undecodable);
        else if (!tree[inner].hasItems() || (tree[inner].datum != nullptr && !tree[inner].text.empty()))
            found = eitherVerdict(found, m_pattern->find(tree[inner].text));
    }
    return isNegative() ? notVerdict(found) : found;
}

bool FieldComparison::opensLists() const
{
    const bool isEquality = m_kind == QueryNode::Kind::Equal || m_kind == QueryNode::Kind::NotEqual;
    return m_kind != QueryNode::Kind::Has && !(isEquality && m_literal.starts_with('['));
}

bool FieldComparison::isNegative() const
{
    return m_kind == QueryNode::Kind::NotEqual || m_kind == QueryNode::Kind::Lacks;
}

bool FieldComparison::holdsFor(std::string_view text)
{
    using enum QueryNode::Kind;
    if (m_kind == Has)
        return true;
    const std::optional<ExactDecimal> number = ExactDecimal::read(text);
    const auto textOrder = [&] {
        return (m_matchCase ? text : caseFolded(text, m_buffer)).compare(m_literal) <=> 0;
    };
    const bool areNumbers = number && m_number;
    const std::strong_ordering order = areNumbers ? number->compare(*m_number) : textOrder();
    // In German, the text 9.000 equals the literal 9.000, although they are different numbers.
    const bool isEqual = std::is_eq(order) || (areNumbers && text == m_literal);
    const bool isOrdered = number.has_value() == m_number.has_value();
    switch (m_kind) {
    case Less:
        return isOrdered && std::is_lt(order);
    case LessOrEqual:
        return isEqual || (isOrdered && std::is_lt(order));
    case Greater:
        return isOrdered && std::is_gt(order);
    case GreaterOrEqual:
        return isEqual || (isOrdered && std::is_gt(order));
    default:
        return isEqual == (m_kind == Equal);
    }
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldcomparison.h"

#include "core/base/printable.h"
#include "core/keys/query/language/querynumber.h"
#include "core/keys/query/verdictlogic.h"

#include <QByteArray>

#include <compare>
#include <utility>

namespace etcdscope {

FieldComparison::FieldComparison(const QueryNode &node, bool matchCase, MatchBudget &budget)
    : m_node(&node)
    , m_kind(node.kind)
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
    // A field such as "5m" or "3M" is read as a Kubernetes quantity, unless the literal is a duration (where
    // "5m" would be minutes) or a word that does not start with a digit.
    if (node.subject.kind == QuerySubject::Kind::Field || node.subject.kind == QuerySubject::Kind::Value)
        m_readsQuantities =
            m_number ? !node.isTime : !literal.isEmpty() && literal[0] >= '0' && literal[0] <= '9';
}

QueryVerdict FieldComparison::compareText(std::string_view text, bool isString)
{
    if (!m_pattern)
        return verdictIf(holdsFor(text, isString));
    return isNegative() ? notVerdict(m_pattern->find(text)) : m_pattern->find(text);
}

QueryVerdict FieldComparison::compareField(const FieldTree &tree, quint32 at)
{
    if (m_kind == QueryNode::Kind::Has)
        return QueryVerdict::Yes;
    if (tree[at].kind == FieldTree::Node::Kind::Scalar) {
        QueryVerdict verdict = compareText(tree[at].text, tree[at].isString);
        if (tree[at].isString && tree[at].datum != nullptr && !m_node->isOrder()) {
            for (const Datum &name : tree[at].datum->items) // the aliases of a protobuf enum value
                verdict =
                    (isNegative() ? bothVerdicts : eitherVerdict)(verdict, compareText(name.text, true));
        }
        return verdict;
    }
    if (!m_pattern) {
        if (tree[at].kind == FieldTree::Node::Kind::Alias)
            return QueryVerdict::Undecodable;
        // Print only as much of the list or map as is compared: 3 times the literal, to allow for folding.
        return compareText(asStdView(tree.notation(at, 3 * qsizetype(m_literal.size()) + 16)));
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

bool FieldComparison::comparesListElements() const
{
    const bool isEquality = m_kind == QueryNode::Kind::Equal || m_kind == QueryNode::Kind::NotEqual;
    return m_kind != QueryNode::Kind::Has && !(isEquality && m_literal.starts_with('['));
}

bool FieldComparison::isNegative() const
{
    return m_kind == QueryNode::Kind::NotEqual || m_kind == QueryNode::Kind::Lacks;
}

void FieldComparison::moveRemarksTo(QueryTally &tally)
{
    using enum QueryRemark::Kind;
    if (std::exchange(m_metOtherType, false))
        tally.addRemark({m_number ? TextsNotCompared : NumbersNotCompared, m_node->subject, m_node->literal});
    // Warn that a field's "m" was read as 1/1000, unless the literal has "m" too or the field is about CPU.
    if (std::exchange(m_metThousandths, false) && !m_node->literal.endsWith(u'm') &&
        !m_node->subject.text().contains(u"cpu", Qt::CaseInsensitive))
        tally.addRemark({Thousandths, m_node->subject});
}

bool FieldComparison::holdsFor(std::string_view text, bool isString)
{
    using enum QueryNode::Kind;
    if (!m_node->isOrder())
        return m_kind == Has || equals(text, isString) == (m_kind == Equal);
    const std::optional<std::strong_ordering> order = orderOf(text, isString);
    if (!order)
        return false;
    if (std::is_eq(*order))
        return m_kind == LessOrEqual || m_kind == GreaterOrEqual;
    return std::is_lt(*order) == (m_kind == Less || m_kind == LessOrEqual);
}

bool FieldComparison::equals(std::string_view text, bool isString)
{
    // Compare as text first: in German, the literal 9.000 means 9000, but must still find the text "9.000".
    if (std::is_eq(textOrderOf(text)))
        return true;
    if (isString && !m_node->digits.empty())
        return text == m_node->digits;
    if (!m_number)
        return false;
    const std::optional<ExactDecimal> number = ExactDecimal::read(text);
    return number && std::is_eq(number->compare(*m_number));
}

std::optional<std::strong_ordering> FieldComparison::orderOf(std::string_view text, bool isString)
{
    std::optional<ExactDecimal> number = ExactDecimal::read(text);
    const std::optional<std::string> quantity =
        !number && m_readsQuantities ? querysyntax::numberOfQuantity(text) : std::nullopt;
    if (quantity)
        number = ExactDecimal::read(*quantity);
    if (number && m_number) {
        m_metThousandths = m_metThousandths || text.ends_with('m');
        return number->compare(*m_number);
    }
    const std::strong_ordering order = textOrderOf(text);
    if ((!number && !m_number) || std::is_eq(order))
        return order;
    // Report the type mismatch, except for null or "", which nobody expects to compare with a number.
    m_metOtherType = m_metOtherType || number || (isString && !text.empty());
    return std::nullopt;
}

std::strong_ordering FieldComparison::textOrderOf(std::string_view text)
{
    return (m_matchCase ? text : caseFolded(text, m_buffer)).compare(m_literal) <=> 0;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querycondition.h"

#include "core/base/utf8.h"
#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/queriedvalue.h"
#include "core/keys/query/verdictlogic.h"
#include "core/text/charset.h"
#include "core/values/content/configline.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

namespace etcdscope {

namespace {

QueryVerdict evaluateNumber(std::optional<qint64> number, FieldComparison &comparison)
{
    if (!number)
        return QueryVerdict::LacksFact;
    std::array<char, 24> digits = {};
    const char *const end = std::to_chars(digits.data(), digits.data() + digits.size(), *number).ptr;
    return comparison.compareText({digits.data(), size_t(end - digits.data())});
}

QueryVerdict evaluateFormat(QueriedValue &value, FieldComparison &comparison, bool namesConfigFormat)
{
    const auto join = comparison.isNegative() ? bothVerdicts : eitherVerdict;
    // An encrypted value has the format "encrypted". The formats inside it are unknown.
    if (const std::optional<QueryVerdict> obstacle = value.whyUnreadable())
        return *obstacle == QueryVerdict::Encrypted ? join(comparison.compareText("encrypted"), *obstacle)
                                                    : *obstacle;
    const Encoding &encoding = value.encoding();
    QueryVerdict verdict = join(comparison.compareText(asStdView(encoding.format)),
                                comparison.compareText(decoderOf(encoding.format).name));
    if (namesConfigFormat)
        verdict = join(verdict, comparison.compareText(asStdView(value.fieldFormat())));
    if (isEncrypted(value.bytes()))
        verdict = join(verdict, comparison.compareText("encrypted"));
    for (const QByteArray &id : encoding.wrappers) {
        verdict = join(verdict, comparison.compareText(asStdView(id)));
        for (const ValueWrapper &wrapper : valueWrappers())
            verdict = id == wrapper.id ? join(verdict, comparison.compareText(wrapper.name)) : verdict;
    }
    return verdict;
}

/// Compares two texts of each problem: the ID of its check, such as "syntax", and its summary.
QueryVerdict evaluateProblems(QueriedValue &value, FieldComparison &comparison)
{
    if (const std::optional<QueryVerdict> obstacle = value.whyNotValidated())
        return *obstacle;
    const auto join = comparison.isNegative() ? bothVerdicts : eitherVerdict;
    QueryVerdict verdict = value.hasUnreadAppDefinitionKeys() ? QueryVerdict::AppUnread : QueryVerdict::No;
    for (const Problem &problem : value.problems()) {
        verdict = eitherVerdict(verdict, join(comparison.compareText(asStdView(checkId(problem.kind))),
                                              comparison.compareText(problemSummary(problem).toStdString())));
    }
    return verdict;
}

QueryVerdict evaluateFields(const FieldTree &tree, FieldFinder &finder, FieldComparison &comparison)
{
    QueryVerdict verdict = QueryVerdict::No;
    for (const quint32 at : finder.find(tree, comparison.comparesListElements())) {
        verdict = eitherVerdict(verdict, comparison.compareField(tree, at));
        if (verdict == QueryVerdict::Yes)
            break;
    }
    return finder.metUnresolvedYamlAlias() ? eitherVerdict(verdict, QueryVerdict::Undecodable) : verdict;
}

bool dependsOnCharset(const QueryNode &node)
{
    return node.kind == QueryNode::Kind::Matches || !isAsciiText(node.literal.toUtf8());
}

} // namespace

QueryCondition::QueryCondition(const QueryNode &node, bool matchCase, MatchBudget &budget)
    : m_node(&node)
    , m_budget(&budget)
{
    if (node.kind == QueryNode::Kind::Text) {
        m_text.emplace(KeyPattern{.text = node.literal, .matchCase = matchCase}, budget);
        m_readsValue = true;
    } else if (node.children.empty()) {
        m_comparison.emplace(node, matchCase, budget);
        if (node.subject.kind == QuerySubject::Kind::Field || node.subject.kind == QuerySubject::Kind::Value)
            m_finder.emplace(node.subject.path);
        m_readsValue = node.subject.needsValue() && node.subject.kind != QuerySubject::Kind::Size;
        m_namesConfigFormat = isConfigSyntax(decoderOf(node.literal.toLower().toUtf8()).syntax);
    } else {
        m_children.reserve(node.children.size());
        for (const QueryNode &child : node.children)
            m_readsValue = m_children.emplace_back(child, matchCase, budget).m_readsValue || m_readsValue;
        std::stable_partition(m_children.begin(), m_children.end(),
                              [](const QueryCondition &one) { return !one.m_readsValue; });
    }
}

QueryVerdict QueryCondition::evaluate(QueriedValue &value)
{
    if (m_text) {
        const QueryVerdict name = m_node->literal.isEmpty() ? QueryVerdict::Yes : m_text->inName(value.key());
        return name == QueryVerdict::Yes ? name : eitherVerdict(name, m_text->inValue(value));
    }
    if (!m_comparison)
        return evaluateChildren(value);
    if (!m_finder)
        return evaluateFact(value, *m_comparison);
    const bool isWholeValue = m_node->subject.kind == QuerySubject::Kind::Value;
    return isWholeValue && value.needsCharset() ? compareBytes(value) : compareValue(value);
}

QueryVerdict QueryCondition::compareBytes(QueriedValue &value)
{
    const QByteArray &bytes = value.decoded().layers.last();
    const bool isNegative = m_comparison->isNegative();
    QueryVerdict verdict = m_comparison->compareText(asStdView(bytes), true);
    const bool isFound = verdict == QueryVerdict::Yes && !isNegative && !m_node->isOrder();
    if (!isFound && (dependsOnCharset(*m_node) || hasZerosOfUtf16(bytes)))
        verdict = QueryVerdict::Undecodable;
    if (!value.whyUnreadable() && bytes.size() <= QueriedValue::maxIdBytes) // an ID is compared as hex too
        verdict = (isNegative ? bothVerdicts : eitherVerdict)(verdict, compareValue(value));
    return verdict;
}

QueryVerdict QueryCondition::compareValue(QueriedValue &value)
{
    const bool isField = m_node->subject.kind == QuerySubject::Kind::Field;
    if (const std::optional<QueryVerdict> obstacle =
            isField ? value.whyFieldsUnreadable() : value.whyUnreadable())
        return *obstacle;
    return evaluateFields(isField ? value.fields() : value.tree(), *m_finder, *m_comparison);
}

void QueryCondition::collectReasons(QueriedValue &value, QueryVerdict wanted,
                                    std::vector<QueryCondition *> &reasons)
{
    if (evaluate(value) != wanted)
        return;
    if (m_children.empty())
        reasons.push_back(this);
    for (QueryCondition &child : m_children)
        child.collectReasons(value, m_node->kind == QueryNode::Kind::Not ? notVerdict(wanted) : wanted,
                             reasons);
}

void QueryCondition::moveRemarksTo(QueryTally &tally)
{
    if (m_comparison)
        m_comparison->moveRemarksTo(tally);
    for (QueryCondition &child : m_children)
        child.moveRemarksTo(tally);
}

QueryVerdict QueryCondition::evaluateChildren(QueriedValue &value)
{
    if (m_node->kind == QueryNode::Kind::Not)
        return notVerdict(m_children.front().evaluate(value));
    const bool isAnd = m_node->kind == QueryNode::Kind::And;
    QueryVerdict verdict = verdictIf(isAnd);
    for (QueryCondition &child : m_children) {
        if (m_budget->isCancelled())
            return QueryVerdict::TooCostly;
        verdict = isAnd ? bothVerdicts(verdict, child.evaluate(value))
                        : eitherVerdict(verdict, child.evaluate(value));
        if (verdict == verdictIf(!isAnd))
            break;
    }
    return verdict;
}

QueryVerdict QueryCondition::evaluateFact(QueriedValue &value, FieldComparison &comparison) const
{
    using enum QuerySubject::Kind;
    if (m_node->subject.isKubernetesObjectProperty()) {
        const QueryCell fact = objectFact(value, m_node->subject.kind);
        return fact.text ? comparison.compareText(asStdView(*fact.text), true)
                         : fact.obstacle.value_or(QueryVerdict::No);
    }
    const QueriedKey &key = value.key();
    switch (m_node->subject.kind) {
    case Size:
        return value.isKnown() ? evaluateNumber(value.bytes().size(), comparison) : QueryVerdict::LacksFact;
    case Version:
        return evaluateNumber(key.version, comparison);
    case Created:
        return evaluateNumber(key.created, comparison);
    case Modified:
        return evaluateNumber(key.modified, comparison);
    case Lease:
        return evaluateLease(key.lease, comparison);
    case TimeToLive:
        return key.secondsLeft == QueriedKey::never ? QueryVerdict::No
                                                    : evaluateNumber(key.secondsLeft, comparison);
    case Format:
        return evaluateFormat(value, comparison, m_namesConfigFormat);
    case Problem:
        return evaluateProblems(value, comparison);
    default:
        return comparison.compareText(asStdView(key.key), true);
    }
}

QueryVerdict QueryCondition::evaluateLease(KeyLease lease, FieldComparison &comparison) const
{
    if (!lease.isKnown())
        return QueryVerdict::LacksFact;
    const qint64 id = lease.idIfKnown();
    if (id == 0)
        return verdictIf(m_node->kind == QueryNode::Kind::Equal && m_node->number == "0");
    if (comparison.pattern() != nullptr)
        return comparison.compareText(asStdView(QByteArray::number(quint64(id), 16)));
    // Compare lease IDs as numbers, not as text: the literal 10 may mean 0x10, and must then not match ID 10.
    if (m_node->kind == QueryNode::Kind::Equal || m_node->kind == QueryNode::Kind::NotEqual) {
        const bool isEqual =
            m_node->number == std::to_string(id) || (id < 0 && m_node->number == std::to_string(quint64(id)));
        return verdictIf(isEqual == (m_node->kind == QueryNode::Kind::Equal));
    }
    return evaluateNumber(id, comparison);
}

} // namespace etcdscope

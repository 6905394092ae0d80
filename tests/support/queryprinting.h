// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/query.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

/// The tree as a query, with brackets around each `and` and `or`.
[[nodiscard]] inline QString printedQuery(const QueryNode &node)
{
    static const QStringList words =
        QStringLiteral("and or not - has = != < <= > >= ~ !~ matches").split(u' ');
    const QString word = words.at(qsizetype(node.kind)) + u' ';
    QStringList children;
    for (const QueryNode &child : node.children)
        children += printedQuery(child);
    switch (node.kind) {
    case QueryNode::Kind::And:
    case QueryNode::Kind::Or:
        return u'(' + children.join(u' ' + word) + u')';
    case QueryNode::Kind::Not:
        return word + children.first();
    case QueryNode::Kind::Text:
        return querysyntax::inQuotes(node.literal);
    case QueryNode::Kind::Has:
        return word + node.subject.text();
    default:
        return node.subject.text() + u' ' + word + queryLiteral(node.literal);
    }
}

/// With `byNumbers`, equal numbers may be written in different ways. Without it, only the literals count.
[[nodiscard]] inline bool isSameQuery(const QueryNode &one, const QueryNode &other, bool byNumbers)
{
    return one.kind == other.kind && one.subject == other.subject &&
           (!byNumbers || one.number == other.number) &&
           (one.literal == other.literal || (byNumbers && !one.number.empty())) &&
           std::ranges::equal(one.children, other.children, [byNumbers](const auto &a, const auto &b) {
               return isSameQuery(a, b, byNumbers);
           });
}

[[nodiscard]] inline bool areSpansWithin(const QueryNode &node, QuerySpan outer)
{
    return outer.begin <= node.span.begin && node.span.begin < node.span.end && node.span.end <= outer.end &&
           std::ranges::all_of(node.children,
                               [&node](const QueryNode &child) { return areSpansWithin(child, node.span); });
}

/// Checks what holds for any text. Returns what is wrong, or null.
[[nodiscard]] inline const char *brokenQueryRule(const Query &query)
{
    const qsizetype size = query.text().pattern.text.size();
    qsizetype at = 0;
    for (const QueryToken &token : query.tokens()) {
        if (token.span.begin < at || token.span.end <= token.span.begin || token.span.end > size)
            return "a token is out of place";
        at = token.span.end;
    }
    if (const auto &mistake = query.mistake();
        mistake &&
        (mistake->span.begin < 0 || mistake->span.end < mistake->span.begin || mistake->span.end > size))
        return "the mistake is out of place";
    if (const QString words = query.asSeparateWords(); !words.isEmpty() && query.kind() != Query::Kind::Plain)
        return "words are proposed for a condition";
    if (query.kind() != Query::Kind::Condition)
        return nullptr;
    if (!areSpansWithin(query.root(), {0, size}))
        return "a node is out of place";
    for (const QueryText &text : {query.inEnglish(), query.inLanguage(QLocale(QLocale::German))}) {
        if (text.pattern.text.toUtf8().size() <= Query::mostBytes &&
            !isSameQuery(Query(text).root(), query.root(), true))
            return "another language changes the tree";
    }
    return nullptr;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "ui/text/query/querysentences.h"

#include <QCoreApplication>
#include <QList>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

struct HintWords
{
    Q_DECLARE_TR_FUNCTIONS(HintWords)
};

constexpr qsizetype maxHintProposals = 3;

QString textOfToken(const Query &query, const QueryToken &token)
{
    return query.text().pattern.text.mid(token.span.begin, token.span.end - token.span.begin);
}

QString withOtherSubject(const Query &query, const QuerySubject &field, const QString &other)
{
    QString text = query.text().pattern.text;
    qsizetype shift = 0;
    for (const QueryToken &token : query.tokens()) {
        if (token.kind != QueryToken::Kind::Field || QuerySubject::read(textOfToken(query, token)) != field)
            continue;
        const qsizetype length = token.span.end - token.span.begin;
        text.replace(token.span.begin + shift, length, other);
        shift += other.size() - length;
    }
    return text;
}

/// Returns a hint with `sentence`. It also suggests `text` as a new query, if `text` is a valid condition.
QueryHint hintWithQuery(const QString &sentence, const Query &query, const QString &text)
{
    const Query proposed(QueryText{.pattern = {text}, .numbers = query.text().numbers});
    if (proposed.kind() != Query::Kind::Condition || proposed.mistake())
        return {sentence};
    return {sentence, {shownQueryText(text)}, {text}};
}

/// Maps a column title, English or translated, to its metadata field: "Size" gives @size. Empty if unknown.
QList<QuerySubject> metadataFieldsForTitle(const QString &title)
{
    using enum QuerySubject::Kind;
    static constexpr std::array<std::pair<const char *, QuerySubject::Kind>, 6> columns{
        {{QT_TRANSLATE_NOOP("HintWords", "Key"), Key},
         {QT_TRANSLATE_NOOP("HintWords", "Size"), Size},
         {QT_TRANSLATE_NOOP("HintWords", "Revision"), Modified},
         {QT_TRANSLATE_NOOP("HintWords", "Version"), Version},
         {QT_TRANSLATE_NOOP("HintWords", "Lease"), Lease},
         {QT_TRANSLATE_NOOP("HintWords", "TTL"), TimeToLive}}};
    for (const auto &[english, fact] : columns) {
        if (title.compare(QLatin1String(english), Qt::CaseInsensitive) == 0 ||
            title.compare(HintWords::tr(english), Qt::CaseInsensitive) == 0)
            return {QuerySubject{fact}};
    }
    return {};
}

QueryHint missingFieldHint(const Query &query, const QueryTally &tally, const QuerySubject &field)
{
    QList<QuerySubject> others = metadataFieldsForTitle(field.text());
    for (const FieldPath &path : tally.seen.similarPaths(field.path))
        others += QuerySubject{QuerySubject::Kind::Field, path};
    QueryHint hint{HintWords::tr("No value has the field %1.").arg(shownQueryText(field.text()))};
    for (const QuerySubject &other : others.mid(0, maxHintProposals)) {
        hint.proposals += shownQueryText(other.text());
        hint.queries += withOtherSubject(query, field, other.text());
    }
    return hint;
}

/// Suggests `@key ~ n1` (contains) for `@key = n1`, because users tend to leave out the key's prefix.
QList<QueryHint> wholeNameHints(const Query &query)
{
    const std::vector<QueryToken> &tokens = query.tokens();
    for (size_t i = 0; i + 2 < tokens.size(); ++i) {
        if (textOfToken(query, tokens[i]).toLower() != u"@key" || textOfToken(query, tokens[i + 1]) != u"=" ||
            textOfToken(query, tokens[i + 2]).contains(u'/'))
            continue;
        QString text = query.text().pattern.text;
        text[tokens[i + 1].span.begin] = u'~';
        return {hintWithQuery(HintWords::tr("@key is the whole name, with its prefix."), query, text)};
    }
    return {};
}

/// Suggests "Pod" for `@kind = pods`. Users tend to type the plural, as in kubectl and in the key names.
QList<QueryHint> unknownKindHints(const Query &query, const QueryNode &node, const FieldCatalog &seen)
{
    QList<QueryHint> hints;
    for (const QueryNode &child : node.children)
        hints += unknownKindHints(query, child, seen);
    if (node.kind != QueryNode::Kind::Equal || node.subject.kind != QuerySubject::Kind::ObjectKind)
        return hints;
    // Find the literal's own token, because the node of a one-item list also spans the closing bracket.
    QuerySpan literal;
    for (const QueryToken &token : query.tokens()) {
        if (token.kind == QueryToken::Kind::Literal && token.span.end <= node.span.end)
            literal = token.span;
    }
    QueryHint hint{HintWords::tr("No built-in kind is called “%1”.").arg(shownQueryText(node.literal))};
    for (const QString &kind : kindsNear(node.literal, query.text().pattern.matchCase, seen)) {
        hint.proposals += shownQueryText(kind);
        hint.queries += QString(query.text().pattern.text)
                            .replace(literal.begin, literal.end - literal.begin, queryLiteral(kind));
    }
    return hint.proposals.isEmpty() ? hints : hints << hint;
}

bool comparesSecretData(const QueryNode &node, const FieldCatalog &seen)
{
    if (!node.children.empty())
        return std::ranges::any_of(
            node.children, [&seen](const QueryNode &child) { return comparesSecretData(child, seen); });
    if (node.kind == QueryNode::Kind::Has || node.subject.path.value(0).toLower() != "data")
        return false;
    // `seen` records no values of masked fields. So a field that occurs, but has no contents, is Secret data.
    const FieldCatalog::Field field = seen.find(node.subject.path);
    return field.count > 0 && field.values.isEmpty() && !field.hasMoreValues && !field.hasFields;
}

/// Returns a hint if a plain-text search looks like a mistyped condition, such as `status: active`.
QList<QueryHint> plainTextHints(const Query &query)
{
    static const QRegularExpression sign(QStringLiteral(": |=|\\s[<>~]"));
    const QString &typed = query.text().pattern.text;
    if (query.text().pattern.kind != KeyPattern::Kind::Substring || query.text().isLiteral ||
        !typed.contains(sign))
        return {};
    QString compared = typed;
    if (const qsizetype colon = typed.indexOf(u": "); colon > 0)
        compared.replace(colon, 1, QStringLiteral(" ="));
    return {hintWithQuery(HintWords::tr("This is not a condition, so it was searched as text."), query,
                          compared)};
}

} // namespace

QList<QueryHint> queryHints(const Query &query, const QueryTally &tally)
{
    if (tally.searched <= tally.skipped())
        return {};
    if (query.kind() != Query::Kind::Condition)
        return query.kind() == Query::Kind::Plain && tally.matches == 0 ? plainTextHints(query)
                                                                        : QList<QueryHint>();
    QList<QueryHint> hints;
    for (const QuerySubject &field : tally.missingFields(query))
        hints += missingFieldHint(query, tally, field);
    if (tally.withoutFields >= tally.searched - tally.skipped())
        hints += QueryHint{HintWords::tr(
            "The values are plain text or bytes, which have no fields. @value is the whole value.")};
    if (tally.matches > 0)
        return hints;
    for (const JoinedValue &joined : query.literalsContainingAndOr())
        hints += hintWithQuery(HintWords::tr("“%1” was read as one value.").arg(shownQueryText(joined.value)),
                               query, joined.otherReading);
    if (comparesSecretData(query.root(), tally.seen))
        hints += QueryHint{HintWords::tr("The data of a Secret is compared in Base64.")};
    return hints + wholeNameHints(query) +
           unknownKindHints(query, query.root(), tally.seen).mid(0, maxHintProposals);
}

QString queryHintsText(const Query &query, const QueryTally &tally)
{
    QStringList sentences;
    for (const QueryHint &hint : queryHints(query, tally))
        sentences << hint.sentence << didYouMeanSentence(hint.proposals);
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "ui/text/query/querysentences.h"

#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QLocale>
#include <QString>
#include <QStringList>
#include <QStringView>

#include <algorithm>
#include <limits>
#include <string>

namespace etcdscope {

namespace {

struct QueryWords
{
    Q_DECLARE_TR_FUNCTIONS(QueryWords)
};

/// Cuts a long text, and escapes control characters, because the sentences also go to terminals.
QString shortened(const QString &text, qsizetype maxLength = 80)
{
    QString shown;
    for (const QChar c : text) {
        if (shown.size() >= maxLength && !c.isLowSurrogate())
            return shown + QChar(u'…');
        if (c.category() == QChar::Other_Control)
            shown += QStringLiteral("\\x%1").arg(int(c.unicode()), 2, 16, QLatin1Char('0'));
        else
            shown += c;
    }
    return shown;
}

QString inQuotes(const QString &text)
{
    return QueryWords::tr("“%1”", "a text in quotation marks").arg(shortened(text));
}

QString textAt(const Query &query, QuerySpan span)
{
    return query.text().pattern.text.mid(span.begin, span.end - span.begin);
}

/// Inserts the locale's thousands separators. It edits the string, because a double would lose digits.
QString groupedNumber(const std::string &number)
{
    const QLocale locale;
    QString text = QString::fromStdString(number);
    const qsizetype first = text.startsWith(u'-') ? 1 : 0;
    qsizetype end = first;
    while (end < text.size() && text[end].isDigit())
        ++end;
    text.replace(u'.', locale.decimalPoint());
    // Do not turn 3142 into the German "3.142". Next to raw stored values, that would look like a decimal.
    if (end - first <= 6 && locale.groupSeparator() == u".")
        return shortened(text);
    for (end -= 3; end > first; end -= 3)
        text.insert(end, locale.groupSeparator());
    return shortened(text);
}

QString subjectWords(const QuerySubject &subject)
{
    using enum QuerySubject::Kind;
    switch (subject.kind) {
    case Field:
        break;
    case Key:
        return QueryWords::tr("the key");
    case Size:
        return QueryWords::tr("the size");
    case Version:
        return QueryWords::tr("the key's version");
    case Created:
        return QueryWords::tr("the create revision");
    case Modified:
        return QueryWords::tr("the mod revision");
    case Lease:
        return QueryWords::tr("the lease");
    case TimeToLive:
        return QueryWords::tr("the TTL");
    case Format:
        return QueryWords::tr("the format");
    case Value:
        return QueryWords::tr("the value");
    case Problem:
        return QueryWords::tr("a problem of the value");
    case ObjectKind:
        return QueryWords::tr("the object's kind");
    case Name:
        return QueryWords::tr("the object's name");
    case Namespace:
        return QueryWords::tr("the object's namespace");
    case Manager:
        return QueryWords::tr("the object's last writer");
    }
    return shownQueryText(subject.text());
}

bool comparesNumbers(const QueryNode &node)
{
    using enum QuerySubject::Kind;
    const QuerySubject::Kind kind = node.subject.kind;
    const bool isAlwaysText =
        kind == Key || kind == Format || kind == Problem || node.subject.isKubernetesObjectProperty();
    return !node.number.empty() && !isAlwaysText;
}

QString literalWords(const QueryNode &node)
{
    if (!comparesNumbers(node))
        return inQuotes(node.literal);
    if (node.subject.kind == QuerySubject::Kind::Lease)
        return shortened(node.literal);
    const QString number = groupedNumber(node.number);
    if (node.subject.kind == QuerySubject::Kind::Size)
        return QueryWords::tr("%1 B").arg(number);
    return node.subject.kind == QuerySubject::Kind::TimeToLive ? QueryWords::tr("%1 s").arg(number) : number;
}

QString meaningOfNode(const QueryNode &node);

QString joinedMeaning(const QueryNode &node, const QString &pattern)
{
    QString all;
    for (const QueryNode &child : node.children) {
        QString one = meaningOfNode(child);
        if (child.children.size() > 1)
            one = u'(' + one + u')';
        all = all.isEmpty() ? one : pattern.arg(all, one);
    }
    return all;
}

QString meaningOfNode(const QueryNode &node)
{
    const auto compared = [&node](const QString &ofNumbers, const QString &ofTexts) {
        return (comparesNumbers(node) ? ofNumbers : ofTexts)
            .arg(subjectWords(node.subject), literalWords(node));
    };
    const auto searched = [&node](const QString &pattern) {
        return pattern.arg(subjectWords(node.subject), inQuotes(node.literal));
    };
    using enum QueryNode::Kind;
    switch (node.kind) {
    case And:
        return joinedMeaning(node, QueryWords::tr("%1 and %2", "two conditions"));
    case Or:
        return joinedMeaning(node, QueryWords::tr("%1 or %2", "two conditions"));
    case Not:
        return QueryWords::tr("not (%1)").arg(meaningOfNode(node.children.front()));
    case Text:
        return QueryWords::tr("the key or its value contains %1").arg(inQuotes(node.literal));
    case Has:
        if (node.subject.kind == QuerySubject::Kind::Lease)
            return QueryWords::tr("the key has a lease");
        if (node.subject.kind == QuerySubject::Kind::TimeToLive)
            return QueryWords::tr("the key has a TTL");
        if (node.subject.kind == QuerySubject::Kind::Problem)
            return QueryWords::tr("the value has a problem");
        return QueryWords::tr("%1 is present").arg(subjectWords(node.subject));
    case Equal:
        return QueryWords::tr("%1 is %2").arg(subjectWords(node.subject), literalWords(node));
    case NotEqual:
        return QueryWords::tr("%1 is not %2").arg(subjectWords(node.subject), literalWords(node));
    case Less:
        return compared(QueryWords::tr("%1 is below %2", "a number"), QueryWords::tr("%1 sorts before %2"));
    case LessOrEqual:
        return compared(QueryWords::tr("%1 is at most %2"), QueryWords::tr("%1 sorts no later than %2"));
    case Greater:
        return compared(QueryWords::tr("%1 is above %2", "a number"), QueryWords::tr("%1 sorts after %2"));
    case GreaterOrEqual:
        return compared(QueryWords::tr("%1 is at least %2"), QueryWords::tr("%1 sorts no earlier than %2"));
    case Contains:
        return searched(QueryWords::tr("%1 contains %2"));
    case Lacks:
        return searched(QueryWords::tr("%1 does not contain %2"));
    case Matches:
        return searched(QueryWords::tr("%1 matches the expression %2"));
    }
    return {};
}

QString meaningOfText(const QueryText &text)
{
    const QString typed = inQuotes(text.pattern.text);
    const QString place = text.inValues ? QueryWords::tr("the key or its value") : QueryWords::tr("the key");
    if (text.pattern.kind == KeyPattern::Kind::RegularExpression)
        return QueryWords::tr("%1 matches the expression %2").arg(place, typed);
    if (text.pattern.kind == KeyPattern::Kind::Substring)
        return QueryWords::tr("%1 contains %2").arg(place, typed);
    if (text.pattern.kind == KeyPattern::Kind::Wildcard)
        return QueryWords::tr("%1 matches the pattern %2").arg(place, typed);
    if (text.pattern.kind == KeyPattern::Kind::Words)
        return QueryWords::tr("%1 contains all words of %2").arg(place, typed);
    QString fuzzy = QueryWords::tr("the key has the letters %1 in this order").arg(typed);
    if (!text.inValues)
        return fuzzy;
    return QueryWords::tr("%1 or %2", "two conditions")
        .arg(fuzzy, QueryWords::tr("%1 contains %2").arg(QueryWords::tr("the value"), typed));
}

/// The last word before `position`, in quotation marks.
QString wordBefore(const Query &query, qsizetype position)
{
    QString word = query.text().pattern.text.left(position).trimmed().section(u' ', -1);
    for (const QueryToken &token : query.tokens()) {
        if (token.span.end <= position && textAt(query, {token.span.end, position}).trimmed().isEmpty())
            word = textAt(query, token.span);
    }
    return word.isEmpty() ? word : inQuotes(word);
}

int pluralCount(qint64 count)
{
    return int(std::min<qint64>(count, std::numeric_limits<int>::max()));
}

QString unknownFactsSentence(const QueryTally &tally)
{
    QString unknown;
    for (const QueryRemark &remark : tally.remarks) {
        if (remark.kind != QueryRemark::Kind::NotKnown)
            continue;
        const QString one = subjectWords(remark.subject);
        unknown = unknown.isEmpty() ? one : QueryWords::tr("%1 or %2", "two conditions").arg(unknown, one);
    }
    if (unknown.isEmpty())
        return QueryWords::tr("%Ln key(s) were skipped, because the queried metadata is not known here.",
                              nullptr, pluralCount(tally.lackingFacts));
    return QueryWords::tr("%Ln key(s) were skipped, because %1 is not known here.", nullptr,
                          pluralCount(tally.lackingFacts))
        .arg(unknown);
}

QString uncheckedSentence(const QueryTally &tally)
{
    QStringList keys;
    for (const QueryRemark &remark : tally.remarks) {
        if (remark.kind == QueryRemark::Kind::NotChecked)
            keys += shortened(remark.literal);
    }
    if (keys.size() < tally.unchecked)
        keys += QStringLiteral("…");
    return QueryWords::tr("%Ln value(s) were not checked because of their size or nesting: %1.", nullptr,
                          pluralCount(tally.unchecked))
        .arg(keys.join(QLatin1String(", ")));
}

QString remarkSentence(const QueryRemark &remark)
{
    const QString subject = shownQueryText(remark.subject.text());
    switch (remark.kind) {
    case QueryRemark::Kind::NotKnown:
    case QueryRemark::Kind::NotChecked:
        break;
    case QueryRemark::Kind::NumbersNotCompared:
        return QueryWords::tr("%1 holds numbers, which were not compared with the string %2.")
            .arg(subject, inQuotes(remark.literal));
    case QueryRemark::Kind::TextsNotCompared:
        return QueryWords::tr("%1 holds strings, which were not compared with the number %2. Quote it to "
                              "compare as a string.")
            .arg(subject, shortened(remark.literal));
    case QueryRemark::Kind::Thousandths:
        return QueryWords::tr("In %1, “m” was read as thousandths, not as minutes.").arg(subject);
    case QueryRemark::Kind::UnknownCharset:
        return QueryWords::tr(
            "Some values are not UTF-8. To search them fully, choose their character set in the "
            "format menu below the value. @format = binary lists them.");
    }
    return {};
}

} // namespace

QString shownQueryText(const QString &text)
{
    return shortened(text, 200);
}

QString queryMistakeSentence(const Query &query)
{
    const auto &mistake = query.mistake();
    if (!mistake)
        return {};
    const QString at = formatNumber(mistake->span.begin + 1);
    const QString before = wordBefore(query, mistake->span.begin);
    const QString marked = inQuotes(textAt(query, mistake->span));
    using enum QueryMistake::Kind;
    switch (mistake->kind) {
    case TooLong:
        return QueryWords::tr("The query has %1, and the limit is %2.")
            .arg(formatExactSize(query.text().pattern.text.toUtf8().size()),
                 formatExactSize(Query::mostBytes));
    case TooDeep:
        return QueryWords::tr("The query is nested more than %1 levels deep (at character %2).")
            .arg(formatNumber(Query::mostDepth), at);
    case ExpectedCondition:
        return before.isEmpty()
                   ? QueryWords::tr("Expected a condition, such as name = ann (at character %1).").arg(at)
                   : QueryWords::tr("Expected a condition after %1 (at character %2).").arg(before, at);
    case ExpectedOperator:
        return QueryWords::tr("Expected an operator, such as =, ~ or >, after %1 (at character %2).")
            .arg(before, at);
    case ExpectedValue:
        return QueryWords::tr("Expected a value after %1 (at character %2).").arg(before, at);
    case ExpectedJoin:
        return QueryWords::tr("Expected “and”, “or” or the end after %1 (at character %2).").arg(before, at);
    case ExpectedComma:
        return QueryWords::tr("Expected a comma or a closing bracket after %1 (at character %2).")
            .arg(before, at);
    case UnknownOperator:
        return QueryWords::tr("%1 is not an operator (at character %2).").arg(marked, at) + u' ' +
               didYouMeanSentence({inQuotes(mistake->detail)});
    case ConditionInValue:
        return QueryWords::tr(
                   "%1 looks like another condition (at character %2). Put “and” or “or” before it, or "
                   "put the value in quotation marks.")
            .arg(marked, at);
    case JoinInValue:
        return QueryWords::tr(
                   "%1 is not a condition (at character %2). If it belongs to the value, put the value "
                   "in quotation marks.")
                   .arg(marked, at) +
               u' ' + didYouMeanSentence({shownQueryText(mistake->detail)});
    case UnclosedQuote:
        return QueryWords::tr("Expected a closing quotation mark for the one at character %1.").arg(at);
    case UnclosedBracket:
        return QueryWords::tr("Expected a closing bracket for the one at character %1.").arg(at);
    case StrayBracket:
        return QueryWords::tr("Expected an opening bracket for the one at character %1.").arg(at) + u' ' +
               QueryWords::tr("If it belongs to a value, put the value in quotation marks.");
    case UnknownFact:
        return QueryWords::tr("%1 is not a metadata field (at character %2).").arg(marked, at) + u' ' +
               (mistake->detail.isEmpty() ? QueryWords::tr("The metadata fields are %1.")
                                                .arg(querysyntax::factNames().join(QLatin1String(", ")))
                                          : didYouMeanSentence({mistake->detail}));
    case NotANumber:
        return QueryWords::tr("Expected a number for %1, not %2 (at character %3).")
            .arg(mistake->detail, marked, at);
    case NotALease:
        return QueryWords::tr("Expected a lease ID, not %1 (at character %2).").arg(marked, at);
    case BadExpression:
        return QueryWords::tr("Not a regular expression: %1 (at character %2).").arg(mistake->detail, at);
    }
    return {};
}

bool isUnfinished(const Query &query)
{
    const auto &mistake = query.mistake();
    if (!mistake)
        return false;
    using enum QueryMistake::Kind;
    if (query.kind() == Query::Kind::Condition || mistake->kind == UnclosedQuote ||
        mistake->kind == UnclosedBracket)
        return true;
    const bool exceedsLimit = mistake->kind == TooLong || mistake->kind == TooDeep;
    const bool hasWrongToken = mistake->kind == StrayBracket || mistake->kind == UnknownOperator ||
                               mistake->kind == ConditionInValue;
    if (exceedsLimit || hasWrongToken)
        return false;
    return QStringView(query.text().pattern.text).mid(mistake->span.end).trimmed().isEmpty();
}

QString queryMeaning(const Query &query)
{
    if (query.kind() == Query::Kind::Empty || query.kind() == Query::Kind::Mistaken)
        return {};
    const QString meaning =
        query.kind() == Query::Kind::Plain ? meaningOfText(query.text()) : meaningOfNode(query.root());
    return query.text().pattern.matchCase ? QueryWords::tr("%1, matching case").arg(meaning) : meaning;
}

QString requestQueryMeaning(const Query &query)
{
    if (query.kind() != Query::Kind::Plain)
        return queryMeaning(query);
    const KeyPattern &pattern = query.text().pattern;
    const QString place = query.text().inValues ? QueryWords::tr("a key, value, user or other name")
                                                : QueryWords::tr("a key, user or other name");
    const QString meaning =
        (pattern.kind == KeyPattern::Kind::Substring ? QueryWords::tr("%1 contains %2")
         : pattern.kind == KeyPattern::Kind::RegularExpression
             ? QueryWords::tr("%1 matches the expression %2")
         : pattern.kind == KeyPattern::Kind::Wildcard ? QueryWords::tr("%1 matches the pattern %2")
         : pattern.kind == KeyPattern::Kind::Words    ? QueryWords::tr("%1 contains all words of %2")
                                                      : QueryWords::tr("%1 has the letters %2 in this order"))
            .arg(place, inQuotes(pattern.text));
    return pattern.matchCase ? QueryWords::tr("%1, matching case").arg(meaning) : meaning;
}

QString querySkippedSentence(const QueryTally &tally)
{
    QStringList sentences;
    if (tally.encrypted > 0)
        sentences += QueryWords::tr("%Ln value(s) are encrypted and were skipped.", nullptr,
                                    pluralCount(tally.encrypted));
    if (tally.undecodable > 0)
        sentences += QueryWords::tr("%Ln value(s) could not be decoded and were skipped.", nullptr,
                                    pluralCount(tally.undecodable));
    if (tally.tooCostly > 0)
        sentences += QueryWords::tr("%Ln key(s) were skipped, because the expression took too long.", nullptr,
                                    pluralCount(tally.tooCostly));
    if (tally.unchecked > 0)
        sentences += uncheckedSentence(tally);
    if (tally.templates > 0)
        sentences +=
            QueryWords::tr("%Ln template(s) were not checked.", nullptr, pluralCount(tally.templates));
    if (tally.appsUnread > 0)
        sentences +=
            QueryWords::tr("%Ln key(s) were not checked, because other keys of their app were not read.",
                           nullptr, pluralCount(tally.appsUnread));
    if (tally.lackingFacts > 0)
        sentences += unknownFactsSentence(tally);
    // Limit the remarks, because a long query could produce enough of them to fill the page.
    constexpr qsizetype maxRemarks = 3;
    QStringList remarks;
    for (const QueryRemark &remark : tally.remarks)
        remarks += remarkSentence(remark);
    remarks.removeAll(QString());
    sentences += remarks.mid(0, maxRemarks);
    return sentences.join(u' ');
}

QString didYouMeanSentence(const QStringList &names)
{
    switch (names.size()) {
    case 0:
        return {};
    case 1:
        return QueryWords::tr("Did you mean %1?").arg(names[0]);
    case 2:
        return QueryWords::tr("Did you mean %1 or %2?").arg(names[0], names[1]);
    default:
        return QueryWords::tr("Did you mean %1, %2 or %3?").arg(names[0], names[1], names[2]);
    }
}

} // namespace etcdscope

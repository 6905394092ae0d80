// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/bareliteral.h"

#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/language/querytree.h"

#include <QChar>
#include <QString>
#include <QStringView>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

namespace etcdscope::querysyntax {

namespace {

/// Whether all of `word` is a field path. It must contain a letter, so `->` and `(?=` are not conditions.
bool isWholePath(QStringView word)
{
    while (word.startsWith(u'('))
        word = word.sliced(1);
    const ScannedSubject found = subjectAt(word, 0);
    return found.state != ScannedSubject::State::Unfinished && found.end == word.size() &&
           std::ranges::any_of(word, [](QChar c) { return c.isLetter(); });
}

/// Finds a path and operator inside the literal, which runs from `begin` to the end of `text`. The literal's
/// first word is not checked, so `url = /a?b=c` is valid.
std::optional<QuerySpan> conditionInside(QStringView text, qsizetype begin)
{
    qsizetype word = begin;
    qsizetype wordBefore = begin;
    bool mayBePath = false;
    for (qsizetype at = begin + 1; at < text.size(); ++at) {
        const bool isAfterBlank = text[at - 1].isSpace();
        if ((isAfterBlank || text[at - 1] == u',') && !text[at].isSpace()) {
            wordBefore = std::exchange(word, at);
            mayBePath = true;
        }
        if (const std::optional<ScannedList> list = isAfterBlank ? listAt(text, at) : std::nullopt)
            return QuerySpan{wordBefore, list->end};
        const std::optional<ScannedOperator> found = operatorAt(text, at);
        if (!found ||
            (found->kind == QueryNode::Kind::Matches && (!isAfterBlank || found->end == text.size())))
            continue;
        if (isAfterBlank)
            return QuerySpan{wordBefore, found->end};
        if (std::exchange(mayBePath, false) && isWholePath(text.sliced(word, at - word)))
            return QuerySpan{word, found->end};
    }
    return std::nullopt;
}

QString asSearchedText(QStringView words)
{
    const qsizetype begin = isNegationAt(words, 0) ? skipBlanks(words, keywordAt(words, 0).end) : 0;
    return begin == words.size() ? inQuotes(words)
                                 : words.first(begin).toString() + inQuotes(words.sliced(begin));
}

} // namespace

BareLiteral BareLiteral::at(QStringView text, qsizetype begin, Ends ends)
{
    BareLiteral literal{.span = {begin, begin}};
    int brackets = 0;
    for (qsizetype i = begin; i < text.size(); ++i) {
        const ScannedKeyword word = i == begin || text[i - 1].isSpace() ? joinAt(text, i) : ScannedKeyword();
        if (word.isJoin()) {
            // A leading `and` or `or` is the value itself (`state = OR`), unless a condition follows it.
            if (beginsPart(text, word.end) ||
                (i > begin && (ends.atAnyJoin || isUnfinishedPart(text, word.end))))
                break;
            if (i > begin)
                literal.joins.push_back({i, word.end});
        }
        const bool isEndMark = (text[i] == u')' && ends.atBracket) || (text[i] == u',' && ends.atComma);
        if (brackets == 0 && isEndMark)
            break;
        if (text[i] == u'\\' && i + 1 < text.size() && !text[i + 1].isSpace())
            ++i; // skips an escaped character, such as \( in a regex
        else if (text[i] == u'(')
            ++brackets;
        else if (text[i] == u')' && brackets > 0)
            --brackets;
        if (!text[i].isSpace())
            literal.span.end = i + 1;
    }
    literal.condition = conditionInside(text.first(literal.span.end), begin);
    return literal;
}

QString BareLiteral::splitAtJoins(QStringView text, const QueryNode &comparison) const
{
    using enum QueryNode::Kind;
    const auto part = [text](qsizetype begin, qsizetype end) { return text.sliced(begin, end - begin); };
    const QString lead = part(comparison.span.begin, span.begin).toString();
    const bool isNegative = comparison.kind == NotEqual || comparison.kind == Lacks;
    QString split = part(comparison.span.begin, joins.front().begin).trimmed().toString();
    for (size_t i = 0; i < joins.size(); ++i) {
        const QStringView words =
            part(joins[i].end, i + 1 < joins.size() ? joins[i + 1].begin : span.end).trimmed();
        if (words.isEmpty())
            continue;
        const bool isOtherValue =
            joinAt(text, joins[i].begin).keyword == Keyword::Or && !comparison.isOrder();
        // `a != x or y` means "neither x nor y", so `or` becomes `and`.
        const QStringView join =
            isOtherValue && isNegative ? QStringView(u"and") : part(joins[i].begin, joins[i].end);
        split += u' ' + join.toString() + u' ';
        if (isOtherValue)
            split += lead + words.toString();
        else
            split += asSearchedText(words);
    }
    return split;
}

} // namespace etcdscope::querysyntax

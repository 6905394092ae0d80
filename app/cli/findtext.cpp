// SPDX-License-Identifier: Apache-2.0
#include "app/cli/findtext.h"

#include "app/cli/terminaltext.h"
#include "core/commands/quoting.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "core/keys/search/searchreading.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/textcolumns.h"

#include <QChar>
#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct FindText
{
    Q_DECLARE_TR_FUNCTIONS(FindText)
};

QString asTextAdvice()
{
    return FindText::tr("To search for the query as plain text, add --text.");
}

/// Offers the widest reading that the window would try.
QStringList readingAdvice(const KeyPattern &typed)
{
    const SearchReading widest = readingsOf(typed).back();
    const QString word = withShellQuotes(shellWord(widest.pattern.text));
    QStringList sentences;
    if (widest.kind == SearchReading::Kind::Pattern)
        sentences += FindText::tr("To use * and ? as wildcards, add --pattern and search for: %1").arg(word);
    else if (widest.kind == SearchReading::Kind::Words)
        sentences += FindText::tr("To find all words in any order, add --words.");
    else if (widest.kind == SearchReading::Kind::Trimmed)
        sentences +=
            FindText::tr("To ignore the quotes or spaces around it, add --text and search for: %1").arg(word);
    if (typed.kind == KeyPattern::Kind::Substring && resemblesExpression(typed))
        sentences += FindText::tr("To use the query as a regular expression, add --regex.");
    return sentences;
}

} // namespace

QString markedMistake(const Query &query)
{
    constexpr qsizetype maxBefore = 50; // characters shown before the error; more would wrap the line
    constexpr qsizetype maxAfter = 24;
    QString text = query.text().pattern.text;
    for (QChar &character : text) {
        if (!character.isPrint() && !character.isSurrogate())
            character = u' ';
    }
    const qsizetype place = std::clamp<qsizetype>(query.mistake()->span.begin, 0, text.size());
    QString before = text.first(place);
    QString after = text.sliced(place);
    if (before.size() > maxBefore)
        before = QChar(0x2026) + before.last(maxBefore);
    if (after.size() > maxAfter)
        after = after.first(maxAfter) + QChar(0x2026);
    const QString marked =
        QStringLiteral("%1\n  %2\n  %3^")
            .arg(queryMistakeSentence(query), before + after, QString(columnsOf(before), u' '));
    return query.couldBeText() ? marked + u'\n' + asTextAdvice() : marked;
}

QString nothingFoundSentence(const Query &query, const QueryTally &tally, Position at)
{
    if (query.kind() == Query::Kind::Empty)
        return FindText::tr("There are no such keys at revision %1.").arg(formatNumber(at.value));
    return FindText::tr("Nothing found in %Ln key(s) at revision %1. The query means: %2.", nullptr,
                        int(tally.searched))
        .arg(formatNumber(at.value), queryMeaning(query));
}

QString unreadValuesText(const QueryTally &tally)
{
    if (tally.encrypted + tally.undecodable + tally.tooCostly + tally.lackingFacts == 0)
        return {};
    return FindText::tr("What was skipped may match too. To leave it out, add a condition on @key.");
}

QStringList adviceSentences(const Query &query)
{
    QStringList sentences;
    if (query.kind() == Query::Kind::Plain && !query.text().inValues)
        sentences += FindText::tr("Only names were searched. To search the values too, add --values.");
    if (query.couldBeText())
        sentences += asTextAdvice();
    if (query.kind() == Query::Kind::Plain && !query.text().isLiteral && query.asSeparateWords().isEmpty())
        sentences += readingAdvice(query.text().pattern);
    if (!query.asSeparateWords().isEmpty())
        sentences += FindText::tr("To find each word by itself, search for: %1").arg(query.asSeparateWords());
    return sentences;
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querysyntax.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope::querysyntax {

namespace {

using State = ScannedSubject::State;

/// Returns the quotes that can close the opening quote `c`, if it is one. Curly quotes pair up either way.
QStringView closingQuotes(QChar c)
{
    switch (c.unicode()) {
    case u'"':
        return u"\"";
    case u'\'':
        return u"'";
    case u'“':
    case u'”':
    case u'„':
        return u"“”";
    case u'‘':
    case u'’':
    case u'‚':
        return u"‘’";
    default:
        return {};
    }
}

std::optional<ScannedOperator> symbolAt(QStringView text, qsizetype at)
{
    using enum QueryNode::Kind;
    static constexpr std::array<std::pair<QStringView, QueryNode::Kind>, 10> symbols{{{u"==", Equal},
                                                                                      {u"!=", NotEqual},
                                                                                      {u"<>", NotEqual},
                                                                                      {u"<=", LessOrEqual},
                                                                                      {u">=", GreaterOrEqual},
                                                                                      {u"!~", Lacks},
                                                                                      {u"=", Equal},
                                                                                      {u"<", Less},
                                                                                      {u">", Greater},
                                                                                      {u"~", Contains}}};
    for (const auto &[symbol, kind] : symbols) {
        if (text.sliced(at).startsWith(symbol))
            return ScannedOperator{kind, at + symbol.size()};
    }
    return std::nullopt;
}

/// Whether an operator comes next, after any spaces. `matches` counts only if a regex follows it.
bool followsOperator(QStringView text, qsizetype at)
{
    const std::optional<ScannedOperator> found = operatorAt(text, skipBlanks(text, at));
    if (!found || found->kind != QueryNode::Kind::Matches)
        return found.has_value();
    const qsizetype next = skipBlanks(text, found->end);
    return next < text.size() && text[next] != u')' && !symbolAt(text, next) &&
           !keywordAt(text, next).isJoin();
}

bool isWordAt(QStringView text, qsizetype at, QStringView word)
{
    if (!text.sliced(at).startsWith(word, Qt::CaseInsensitive))
        return false;
    const qsizetype end = at + word.size();
    return end == text.size() || text[end].isSpace() || text[end] == u'(' || isQuoteAt(text, end);
}

bool isJoinAt(QStringView text, qsizetype at, bool inGermanToo = false)
{
    const ScannedKeyword word = inGermanToo ? joinAt(text, at) : keywordAt(text, at);
    return word.isJoin() && !followsOperator(text, word.end);
}

qsizetype skipNameCharacters(QStringView text, qsizetype at)
{
    while (at < text.size() && isNameCharacter(text[at]))
        ++at;
    return at;
}

/// Skips a word, including apostrophes, brackets and escaped dots: `owner's`, `size(kB)` or `k8s\.io`.
qsizetype skipWord(QStringView text, qsizetype at)
{
    const qsizetype begin = at;
    for (;;) {
        at = skipNameCharacters(text, at);
        if (at > begin && text.sliced(at).startsWith(u"\\.")) {
            at += 2;
            continue;
        }
        const bool isApostrophe = at > begin && (isAt(text, at, u'\'') || isAt(text, at, u'’'));
        if (!isApostrophe && !isAt(text, at, u'('))
            return at;
        const qsizetype end = skipNameCharacters(text, at + 1);
        if (end == at + 1 || (!isApostrophe && !isAt(text, end, u')')))
            return at;
        at = isApostrophe ? end : end + 1;
    }
}

qsizetype skipBareName(QStringView text, qsizetype at, bool endsAtGermanJoin)
{
    if (at == text.size() || !isNameCharacter(text[at]))
        return at;
    const auto endsName = [&](qsizetype blank) {
        return isAt(text, blank + 1, u'@') || isJoinAt(text, blank + 1, endsAtGermanJoin) ||
               followsOperator(text, blank) || listAt(text, blank + 1);
    };
    at = skipWord(text, at);
    while (isAt(text, at, u' ') && !endsName(at)) {
        const qsizetype end = skipWord(text, at + 1);
        if (end == at + 1)
            break;
        at = end;
    }
    return at;
}

bool isListIndex(QStringView name)
{
    return !name.isEmpty() && std::ranges::all_of(name, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

/// Scans a path step in square brackets: `[0]` or `['name']`.
ScannedString bracketsAt(QStringView text, qsizetype at)
{
    ScannedString name{.end = at + 1};
    if (isQuoteAt(text, name.end)) {
        name = stringAt(text, name.end);
    } else {
        while (name.end < text.size() && isListIndex(text.sliced(name.end, 1)))
            name.text += text[name.end++];
        name.isClosed = !name.text.isEmpty();
    }
    name.isClosed = name.isClosed && isAt(text, name.end, u']');
    name.end += name.isClosed ? 1 : 0;
    return name;
}

ScannedString nameAt(QStringView text, qsizetype at, bool endsAtGermanJoin)
{
    if (isAt(text, at, u'['))
        return bracketsAt(text, at);
    if (isQuoteAt(text, at))
        return stringAt(text, at);
    const qsizetype end = skipBareName(text, at, endsAtGermanJoin);
    QString name = text.sliced(at, end - at).toString();
    name.replace(QLatin1String("\\."), QLatin1String("."));
    return {.text = name, .end = end, .isClosed = end > at};
}

/// Skips kubectl's `[*]` and jq's `[]`. They mean "every element", which is the default for a list anyway.
qsizetype skipWildcards(QStringView text, qsizetype at)
{
    while (text.sliced(at).startsWith(u"[]") || text.sliced(at).startsWith(u"[*]"))
        at += text[at + 1] == u'*' ? 3 : 2;
    return at;
}

ScannedSubject pathAt(QStringView text, qsizetype at)
{
    // The German `und` and `oder` end a field name, except the query's first: `Soll und Haben > 0` is one.
    const bool endsAtGermanJoin = at > skipBlanks(text, 0) || keywordAt(text, at).keyword == Keyword::Has;
    ScannedSubject found{.end = at};
    if (text.sliced(at).startsWith(u"./"))
        return found;
    bool isAfterWildcard = false;
    do {
        const bool isAfterDot = isAt(text, at, u'.');
        at += isAfterDot ? 1 : 0;
        if (const qsizetype end = skipWildcards(text, at); end > at) {
            at = end;
            isAfterWildcard = true;
            if (found.state == State::Whole)
                found.end = end;
            continue;
        }
        const ScannedString name = nameAt(text, at, endsAtGermanJoin);
        const bool isBadBracket = isAt(text, at, u'[') && !name.isClosed && name.end < text.size();
        const bool isNothing = name.end == at && !(isAfterDot && found.state == State::Whole);
        // Refuse an index after a wildcard: wildcards are dropped, and `a[*][0]` does not mean `a[0]`.
        if (isBadBracket || isNothing || (std::exchange(isAfterWildcard, false) && isListIndex(name.text)))
            return found;
        found.subject.path += name.text.toUtf8();
        found.state = name.isClosed ? State::Whole : State::Unfinished;
        found.lastName = at;
        found.end = name.end;
        at = name.end;
    } while (found.state != State::Unfinished && (isAt(text, at, u'.') || isAt(text, at, u'[')));
    return found;
}

/// Whether a simple condition starts here: a known fact, `has` and a subject, or a subject and an operator.
bool beginsTest(QStringView text, qsizetype at)
{
    const ScannedSubject found = subjectAt(text, at);
    if (found.state == State::Whole && found.subject.kind != QuerySubject::Kind::Field)
        return true;
    if ((found.state == State::Whole || found.state == State::UnknownFact) && isComparedAt(text, found.end))
        return true;
    const ScannedKeyword word = keywordAt(text, at);
    return word.keyword == Keyword::Has && subjectAt(text, skipBlanks(text, word.end)).state != State::None;
}

} // namespace

bool isNameCharacter(QChar c)
{
    if (c.unicode() >= 0x80)
        return !c.isSpace() && closingQuotes(c).isEmpty();
    return c.isLetterOrNumber() || QStringView(u"_-$/:@#%+*?&").contains(c);
}

bool isQuoteAt(QStringView text, qsizetype at)
{
    return at < text.size() && !closingQuotes(text[at]).isEmpty();
}

bool isAt(QStringView text, qsizetype at, char16_t c)
{
    return at < text.size() && text[at] == c;
}

qsizetype skipBlanks(QStringView text, qsizetype at)
{
    while (at < text.size() && text[at].isSpace())
        ++at;
    return at;
}

ScannedKeyword keywordAt(QStringView text, qsizetype at)
{
    using enum Keyword;
    static constexpr std::array<std::pair<QStringView, Keyword>, 7> words{{{u"and", And},
                                                                           {u"&&", And},
                                                                           {u"or", Or},
                                                                           {u"||", Or},
                                                                           {u"not", Not},
                                                                           {u"has", Has},
                                                                           {u"matches", Matches}}};
    for (const auto &[word, keyword] : words) {
        if (isWordAt(text, at, word))
            return {keyword, at + word.size()};
    }
    return {None, at};
}

ScannedKeyword joinAt(QStringView text, qsizetype at)
{
    if (isWordAt(text, at, u"und"))
        return {Keyword::And, at + 3};
    return isWordAt(text, at, u"oder") ? ScannedKeyword{Keyword::Or, at + 4} : keywordAt(text, at);
}

std::optional<ScannedOperator> operatorAt(QStringView text, qsizetype at)
{
    if (const ScannedKeyword word = keywordAt(text, at); word.keyword == Keyword::Matches)
        return ScannedOperator{QueryNode::Kind::Matches, word.end};
    return symbolAt(text, at);
}

std::optional<ScannedList> listAt(QStringView text, qsizetype at)
{
    const bool isNegated = isWordAt(text, at, u"not") || isWordAt(text, at, u"notin");
    if (isNegated)
        at = skipBlanks(text, at + 3);
    if (!isWordAt(text, at, u"in"))
        return std::nullopt;
    at = skipBlanks(text, at + 2);
    // In `size in (kB) > 5`, "in (kB)" is part of the field's name, and not a list.
    if (!isAt(text, at, u'(') || followsOperator(text, skipWord(text, at)))
        return std::nullopt;
    return ScannedList{isNegated, at + 1};
}

bool isComparedAt(QStringView text, qsizetype at)
{
    at = skipBlanks(text, at);
    return operatorAt(text, at) || listAt(text, at);
}

bool isNegationAt(QStringView text, qsizetype at)
{
    const ScannedKeyword word = keywordAt(text, at);
    return word.keyword == Keyword::Not && !followsOperator(text, word.end);
}

ScannedString stringAt(QStringView text, qsizetype at)
{
    const QStringView closing = closingQuotes(text[at]);
    ScannedString found;
    for (++at; at < text.size() && !closing.contains(text[at]); ++at) {
        if (text[at] == u'\\' && at + 1 < text.size() &&
            (text[at + 1] == u'\\' || closing.contains(text[at + 1])))
            ++at;
        found.text += text[at];
        found.places.push_back(at);
    }
    found.isClosed = at < text.size();
    found.end = found.isClosed ? at + 1 : at;
    return found;
}

ScannedSubject subjectAt(QStringView text, qsizetype at)
{
    if (isAt(text, at, u'/') || isJoinAt(text, at))
        return {.end = at};
    if (!isAt(text, at, u'@'))
        return pathAt(text, at);
    static constexpr std::array<QStringView, 5> fields{u"@type", u"@id", u"@context", u"@class",
                                                       u"@timestamp"};
    const qsizetype end = skipNameCharacters(text, at);
    const QString word = text.sliced(at, end - at).toString().toLower();
    if (std::ranges::find(fields, QStringView(word)) != fields.end())
        return pathAt(text, at);
    const qsizetype fact = factNames().indexOf(word);
    if (fact < 0)
        return {State::UnknownFact, {}, end, at};
    return {State::Whole, {QuerySubject::Kind(fact + 1)}, end, at};
}

qsizetype skipOpeners(QStringView text, qsizetype at)
{
    for (at = skipBlanks(text, at); isAt(text, at, u'(') || isNegationAt(text, at);)
        at = skipBlanks(text, text[at] == u'(' ? at + 1 : keywordAt(text, at).end);
    return at;
}

bool beginsPart(QStringView text, qsizetype at)
{
    at = skipOpeners(text, at);
    return isQuoteAt(text, at) || beginsTest(text, at);
}

bool isUnfinishedPart(QStringView text, qsizetype at)
{
    const qsizetype begin = skipOpeners(text, at);
    const ScannedSubject found = subjectAt(text, begin);
    if (skipBlanks(text, found.end) < text.size())
        return false;
    // A complete word alone is not an unfinished condition, as it may end a value: `band = rock and roll`.
    return found.state != State::Whole || keywordAt(text, begin).keyword == Keyword::Has ||
           text.sliced(at, begin - at).contains(u'(');
}

bool readsAsCondition(QStringView text)
{
    const qsizetype begin = skipOpeners(text, 0);
    if (beginsTest(text, begin))
        return true;
    if (!isQuoteAt(text, begin))
        return false;
    const ScannedString string = stringAt(text, begin);
    qsizetype at = skipBlanks(text, string.end);
    while (isAt(text, at, u')'))
        at = skipBlanks(text, at + 1);
    const ScannedKeyword word = joinAt(text, at);
    const bool isNegated = text.first(begin).contains(u"not", Qt::CaseInsensitive);
    if (word.isJoin())
        return isNegated || beginsPart(text, word.end);
    return isNegated && string.isClosed && at == text.size();
}

const QStringList &factNames()
{
    static const QStringList names =
        QStringLiteral("@key @size @version @created @modified @lease @ttl @format @value @problem "
                       "@kind @name @namespace @manager")
            .split(u' ');
    return names;
}

QString inQuotes(QStringView text)
{
    QString quoted(u'"');
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool wouldEscape = i + 1 == text.size() || text[i + 1] == u'"' || text[i + 1] == u'\\';
        if (text[i] == u'"' || (text[i] == u'\\' && wouldEscape))
            quoted += u'\\';
        quoted += text[i];
    }
    return quoted + u'"';
}

} // namespace etcdscope::querysyntax

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/queryparser.h"

#include "core/keys/query/language/bareliteral.h"
#include "core/keys/query/language/querynumber.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/search/keymatcher.h"
#include "core/text/typednumbers.h"
#include "core/values/validation/opposites.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <string>
#include <utility>

namespace etcdscope::querysyntax {

namespace {

QString factNear(const QString &typed)
{
    // Suggest @namespace for "@ns", and for typos like "@namespce", for which the loop would choose @name.
    if (typed == u"@ns" || typed.startsWith(u"@names"))
        return QuerySubject{QuerySubject::Kind::Namespace}.text();
    QString nearest;
    qsizetype fewest = typed.size() > 4 ? 3 : 2;
    for (const QString &fact : factNames()) {
        // A common prefix counts as one edit, so that etcdctl's "@mod_revision" suggests @modified.
        const qsizetype edits = typed.size() > 2 && (fact.startsWith(typed) || typed.startsWith(fact.left(4)))
                                    ? 1
                                    : typosBetween(typed.toUtf8(), fact.toUtf8(), fewest);
        if (edits < fewest) {
            fewest = edits;
            nearest = fact;
        }
    }
    return nearest;
}

/// Operators from other languages, each with the operator that we suggest instead.
constexpr std::array<std::pair<QStringView, QStringView>, 5> foreignOperators{
    {{u"=>", u">="}, {u"=<", u"<="}, {u"=~", u"matches"}, {u"===", u"="}, {u"!==", u"!="}}};

QueryNode nodeAround(QueryNode::Kind kind, std::vector<QueryNode> children, QuerySpan span)
{
    return {.kind = kind, .children = std::move(children), .span = span};
}

/// Recursive descent. Each function returns std::nullopt or false after the first mistake.
class ConditionParser
{
public:
    explicit ConditionParser(const QueryText &text)
        : m_text(text.pattern.text)
        , m_language(text.numbers)
    {
    }

    ParsedCondition parse()
    {
        m_result.root = parseJoined(Keyword::Or);
        if (!m_result.mistake && next() < m_text.size()) {
            failAtWord(m_text[next()] == u')' ? Mistake::StrayBracket : Mistake::ExpectedJoin);
            m_result.root.reset();
        }
        return std::move(m_result);
    }

private:
    using Mistake = QueryMistake::Kind;
    using Node = std::optional<QueryNode>;
    using Subject = QuerySubject::Kind;
    using Token = QueryToken::Kind;

    [[nodiscard]] qsizetype next() const { return skipBlanks(m_text, m_at); }
    [[nodiscard]] bool isEnd(qsizetype at) const { return skipBlanks(m_text, at) == m_text.size(); }
    [[nodiscard]] QString textOf(QuerySpan span) const
    {
        return m_text.sliced(span.begin, span.end - span.begin).toString();
    }

    void consumeToken(Token kind, qsizetype end)
    {
        m_result.tokens.push_back({kind, {next(), end}});
        m_at = end;
    }

    bool fail(QueryMistake mistake, bool isUnfinished = false)
    {
        m_result.mistake = std::move(mistake);
        m_isUnfinished = isUnfinished;
        return false;
    }

    bool failAtWord(Mistake kind, const QString &detail = {})
    {
        qsizetype end = std::min(next() + 1, m_text.size());
        while (end < m_text.size() && isNameCharacter(m_text[end - 1]) && isNameCharacter(m_text[end]))
            ++end;
        return fail({kind, {next(), end}, detail}, isEnd(m_at));
    }

    Node parseJoined(Keyword join)
    {
        QueryNode node{.kind = join == Keyword::Or ? QueryNode::Kind::Or : QueryNode::Kind::And,
                       .span = {next(), next()}};
        for (;;) {
            Node child = join == Keyword::Or ? parseJoined(Keyword::And) : parseOperand();
            if (!child && (!m_isUnfinished || m_depth > 0 || node.children.empty()))
                return std::nullopt;
            if (!child)
                break;
            node.span.end = m_result.mistake ? child->span.end : m_at;
            node.children.push_back(std::move(*child));
            const ScannedKeyword word = joinAt(m_text, next());
            if (m_result.mistake || word.keyword != join)
                break;
            consumeToken(Token::Keyword, word.end);
        }
        return std::move(node.children.size() == 1 ? node.children.front() : node);
    }

    Node parseOperand()
    {
        const qsizetype begin = next();
        markSubjectStart();
        const bool isBracket = isAt(m_text, begin, u'(');
        if (!isBracket && !isNegationAt(m_text, begin))
            return parseSimpleCondition();
        const qsizetype end = isBracket ? begin + 1 : keywordAt(m_text, begin).end;
        consumeToken(isBracket ? Token::Bracket : Token::Keyword, end);
        if (m_depth == Query::mostDepth) {
            fail({Mistake::TooDeep, {begin, end}});
            return std::nullopt;
        }
        ++m_depth;
        const bool wasNegated = std::exchange(m_isNegated, m_isNegated || !isBracket);
        Node node = isBracket ? parseInBrackets(begin) : parseOperand();
        m_isNegated = wasNegated;
        --m_depth;
        if (!node || isBracket)
            return node;
        QueryNode negation{.kind = QueryNode::Kind::Not, .span = {begin, m_at}};
        negation.children.push_back(std::move(*node));
        return negation;
    }

    Node parseInBrackets(qsizetype begin)
    {
        ++m_brackets;
        Node node = parseJoined(Keyword::Or);
        --m_brackets;
        if (!node)
            return node;
        if (isAt(m_text, next(), u')')) {
            consumeToken(Token::Bracket, next() + 1);
            return node;
        }
        if (isEnd(m_at))
            fail({Mistake::UnclosedBracket, {begin, begin + 1}}, true);
        else
            failAtWord(Mistake::ExpectedJoin);
        return std::nullopt;
    }

    Node parseSimpleCondition()
    {
        QueryNode node{.span = {next(), next()}};
        const ScannedSubject found = subjectAt(m_text, next());
        const ScannedKeyword word = keywordAt(m_text, next());
        const bool isCompared = isComparedAt(m_text, found.end);
        if (!isCompared && word.keyword == Keyword::Has) {
            consumeToken(Token::Keyword, word.end);
            markSubjectStart();
            if (!parseSubject(node, subjectAt(m_text, next())))
                return std::nullopt;
        } else if (!isCompared && found.state == ScannedSubject::State::Whole && isQuoteAt(m_text, next()) &&
                   found.subject.path.size() == 1) {
            node.kind = QueryNode::Kind::Text;
            node.literal = stringAt(m_text, next()).text;
            consumeToken(Token::Literal, found.end);
        } else if (!parseSubject(node, found) || !parseComparison(node)) {
            return std::nullopt;
        }
        node.span.end = m_at;
        return node;
    }

    /// Records where a field name to complete begins. Not directly after `not`, which may become `notes`.
    void markSubjectStart()
    {
        if (next() < m_text.size() || m_text.isEmpty() || m_text.back().isSpace() || m_text.back() == u'(')
            m_result.lastSubject = next();
    }

    bool parseSubject(QueryNode &node, const ScannedSubject &found)
    {
        const QuerySpan span{next(), found.end};
        switch (found.state) {
        case ScannedSubject::State::None:
            return failAtWord(Mistake::ExpectedCondition);
        case ScannedSubject::State::Unfinished:
            if (isQuoteAt(m_text, found.lastName))
                return fail({Mistake::UnclosedQuote, {found.lastName, found.end}}, true);
            return fail({Mistake::ExpectedCondition, span}, isEnd(found.end));
        case ScannedSubject::State::UnknownFact:
            consumeToken(Token::Fact, found.end);
            return fail({Mistake::UnknownFact, span, factNear(textOf(span).toLower())}, isEnd(found.end));
        case ScannedSubject::State::Whole:
            break;
        }
        node.subject = found.subject;
        consumeToken(found.subject.kind == Subject::Field ? Token::Field : Token::Fact, found.end);
        if (!m_result.subjects.contains(found.subject))
            m_result.subjects += found.subject;
        return true;
    }

    bool parseComparison(QueryNode &node)
    {
        if (const std::optional<ScannedList> opening = listAt(m_text, next()))
            return parseList(node, *opening);
        for (const auto &[foreign, ours] : foreignOperators) {
            if (m_text.sliced(next()).startsWith(foreign))
                return fail({Mistake::UnknownOperator, {next(), next() + foreign.size()}, ours.toString()});
        }
        const std::optional<ScannedOperator> relation = operatorAt(m_text, next());
        if (!relation)
            return failAtWord(Mistake::ExpectedOperator);
        node.kind = relation->kind;
        const QString symbol = textOf({next(), relation->end});
        consumeToken(Token::Operator, relation->end);
        return parseLiteral(node, symbol, false);
    }

    /// Parses `a in (x, y)` as `a = x or a = y`. The brackets become Operator tokens, because a Bracket token
    /// would rule out that the query is plain text, such as `logged in (admin)`.
    bool parseList(QueryNode &node, ScannedList opening)
    {
        using enum QueryNode::Kind;
        std::vector<QueryNode> values;
        for (qsizetype end = opening.end; values.empty() || isAt(m_text, next(), u','); end = next() + 1) {
            const QString symbol = textOf({next(), end});
            consumeToken(Token::Operator, end);
            QueryNode &value = values.emplace_back(
                QueryNode{.kind = Equal, .subject = node.subject, .span = {next(), next()}});
            if (!parseLiteral(value, symbol, true))
                return false;
            value.span.end = m_at;
        }
        if (isEnd(m_at))
            return fail({Mistake::UnclosedBracket, {opening.end - 1, opening.end}}, true);
        if (!isAt(m_text, next(), u')'))
            return failAtWord(Mistake::ExpectedComma);
        consumeToken(Token::Operator, next() + 1);
        const QuerySpan span{node.span.begin, m_at};
        const QueryNode isPresent{.kind = Has, .subject = node.subject, .span = span};
        node = values.size() == 1 ? values.front() : nodeAround(Or, values, span);
        node.span = span;
        if (opening.isNegated) // like `!=`, `not in` is false if the field is missing
            node = nodeAround(And, {isPresent, nodeAround(Not, {node}, span)}, span);
        return true;
    }

    bool parseLiteral(QueryNode &node, const QString &symbol, bool isListed)
    {
        const qsizetype begin = next();
        const bool isQuoted = isQuoteAt(m_text, begin);
        const BareLiteral bare = isQuoted ? BareLiteral() : scanBareLiteral(node, isListed);
        const ScannedString string = isQuoted ? stringAt(m_text, begin) : stringOf(bare.span);
        node.literal = string.text;
        if (!isListed && isEnd(string.end) && !(isQuoted && string.isClosed)) {
            m_result.openLiteral = node;
            m_result.openLiteral->span = {begin, m_text.size()};
        }
        if (string.end == begin)
            return failAtWord(Mistake::ExpectedValue, symbol);
        consumeToken(Token::Literal, string.end);
        if (!string.isClosed)
            return fail({Mistake::UnclosedQuote, {begin, string.end}}, true);
        if (bare.condition)
            return fail({Mistake::ConditionInValue, *bare.condition});
        if (!bare.joins.empty() && !checkJoinedValue(node, bare))
            return false;

        if (node.kind == QueryNode::Kind::Contains || node.kind == QueryNode::Kind::Lacks)
            return true;
        if (node.kind != QueryNode::Kind::Matches)
            return parseNumber(node, {begin, string.end}, isQuoted, isListed);
        std::optional<QueryMistake> mistake = expressionMistake(node.literal);
        if (!mistake)
            return true;
        mistake->span = {string.places[size_t(mistake->span.begin)],
                         string.places[size_t(mistake->span.end - 1)] + 1};
        return fail(*mistake);
    }

    BareLiteral scanBareLiteral(const QueryNode &node, bool isListed)
    {
        const Subject kind = node.subject.kind;
        const bool mayHaveJoins = kind == Subject::Field || kind == Subject::Key || kind == Subject::Value;
        // Outside of brackets, `)` does not end a regex, which may contain `[)]`. PCRE2 reports a stray one.
        BareLiteral bare =
            BareLiteral::at(m_text, next(),
                            {.atAnyJoin = isListed || !mayHaveJoins,
                             .atComma = isListed,
                             .atBracket = m_brackets > 0 || node.kind != QueryNode::Kind::Matches});
        if (!bare.joins.empty())
            m_result.lastSubject = skipOpeners(m_text, bare.joins.back().end);
        return bare;
    }

    [[nodiscard]] ScannedString stringOf(QuerySpan span) const
    {
        ScannedString string{textOf(span), std::vector<qsizetype>(size_t(span.end - span.begin)), span.end,
                             true};
        std::iota(string.places.begin(), string.places.end(), span.begin);
        return string;
    }

    /// Accepts `and` or `or` in an unquoted value only after `=`, `~` or `matches`, outside any `not`.
    /// Elsewhere, taking it as text by mistake would match too many keys, which the user might delete.
    bool checkJoinedValue(const QueryNode &node, const BareLiteral &bare)
    {
        using enum QueryNode::Kind;
        const QString before = textOf({0, node.span.begin});
        const QString after = textOf({bare.span.end, m_text.size()});
        QString split = bare.splitAtJoins(m_text, node);
        const bool hasOr = std::ranges::any_of(
            bare.joins, [this](QuerySpan join) { return joinAt(m_text, join.begin).keyword == Keyword::Or; });
        const bool standsAlone = (before.trimmed().isEmpty() && isEnd(bare.span.end)) ||
                                 (before.endsWith(u'(') && after.startsWith(u')'));
        if (!standsAlone && (hasOr || m_isNegated))
            split = u'(' + split + u')';
        const QString otherReading = before + split + after;
        if (m_isNegated || (node.kind != Equal && node.kind != Contains && node.kind != Matches))
            return fail({Mistake::JoinInValue, {bare.joins.front().begin, bare.span.end}, otherReading});
        m_result.joinedValues.push_back({node.literal, otherReading});
        return true;
    }

    bool parseNumber(QueryNode &node, QuerySpan whole, bool isQuoted, bool isListed)
    {
        const Subject kind = node.subject.kind;
        if (kind == Subject::Lease) {
            const std::optional<qint64> id = readLeaseId(node.literal);
            node.number = id ? std::to_string(*id) : std::string();
            return id || fail({Mistake::NotALease, whole});
        }
        const bool isRevision = kind == Subject::Created || kind == Subject::Modified;
        const bool needsNumber =
            isRevision || kind == Subject::Version || kind == Subject::Size || kind == Subject::TimeToLive;
        if (isQuoted && !needsNumber)
            return true;
        QuerySpan span = isQuoted ? QuerySpan{whole.begin + 1, whole.end - 1} : whole;
        // Saved queries may have a revision as "r 57", and a v2 index as "i 57".
        if (isRevision && QStringView(u"rRiI").contains(m_text[span.begin]))
            span.begin = skipBlanks(m_text.first(span.end), span.begin + 1);
        const std::optional<TypedNumber> typed =
            readTypedNumber(textOf(span), m_language, kind == Subject::TimeToLive);
        const TypedNumber::Unit unit = kind == Subject::Size         ? TypedNumber::Unit::Size
                                       : kind == Subject::TimeToLive ? TypedNumber::Unit::Time
                                                                     : TypedNumber::Unit::None;
        const bool isQuantity = typed && kind == Subject::Size && typed->unit == TypedNumber::Unit::Quantity;
        const bool fits =
            typed && (typed->unit == TypedNumber::Unit::None || typed->unit == unit || isQuantity);
        if (needsNumber && !fits)
            return fail({Mistake::NotANumber, whole, node.subject.text()});
        const bool ordersFields = node.isOrder() && (kind == Subject::Field || kind == Subject::Value);
        if (typed && typed->isQuantity() && !needsNumber && !ordersFields)
            return true;
        if (typed) {
            node.number = typed->exact;
            node.digits =
                typed->unit == TypedNumber::Unit::None ? typed->english.toStdString() : std::string();
            node.isTime = typed->unit == TypedNumber::Unit::Time;
        }
        m_result.numbers.push_back({span, isListed, kind == Subject::TimeToLive});
        return true;
    }

    QStringView m_text;
    QLocale m_language;
    qsizetype m_at = 0;
    int m_depth = 0;
    int m_brackets = 0;
    bool m_isNegated = false;    // inside any `not`
    bool m_isUnfinished = false; // the mistake is only that the query is incomplete
    ParsedCondition m_result;
};

} // namespace

ParsedCondition parseCondition(const QueryText &text)
{
    return ConditionParser(text).parse();
}

std::optional<QueryMistake> expressionMistake(const QString &pattern)
{
    const KeyMatcher matcher({pattern, KeyPattern::Kind::RegularExpression});
    if (!matcher.fault())
        return std::nullopt;
    const qsizetype at = std::min(matcher.fault()->position, pattern.size() - 1);
    return QueryMistake{QueryMistake::Kind::BadExpression, {at, at + 1}, matcher.fault()->detail};
}

} // namespace etcdscope::querysyntax

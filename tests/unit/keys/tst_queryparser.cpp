// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/completion.h"
#include "core/keys/query/query.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/queryprinting.h"
#include "tests/support/testclass.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

#include <initializer_list>
#include <utility>

using namespace etcdscope;

class TestQueryParser : public QObject
{
    Q_OBJECT

private slots:
    void plainTextStaysPlain();
    void conditions();
    void numbers();
    void mistakesAreMarkedAtTheirPlace();
    void aValueWithAJoinHasAnotherReading();
    void anUnfinishedLastPartIsIgnored();
    void limits();
    void tokensAndSubjects();
    void textIsOffered();
    void otherLanguages();
    void json();
    void completions();
    void printedTreesReadBack();
    void anyTextIsConsistent();
};

namespace {

using ParserRows = std::initializer_list<std::pair<const char *, const char *>>;

Query parsedQuery(const QString &text, const QLocale &numbers = QLocale::c())
{
    return Query(QueryText{.pattern = {text}, .numbers = numbers});
}

Query parsedQuery(const char *text, const QLocale &numbers = QLocale::c())
{
    return parsedQuery(QString::fromUtf8(text), numbers);
}

/// The text with «» around the span.
QString withSpan(QString text, QuerySpan span)
{
    return text.insert(span.end, u'»').insert(span.begin, u'«');
}

QString withoutSpan(const char *marked)
{
    return QString::fromUtf8(marked).remove(u'«').remove(u'»');
}

QString randomQueryText(QRandomGenerator &random, int pieces)
{
    static const QStringList all =
        QString::fromUtf8(
            "a|b|Zü|and|or|not|has|matches|&&| | | | | and | or | = | > |(|)|[|]|0|1.500|9,000|1,5| s|"
            ".|\"|'|“|”|\\|=|<|>|~|!|@|@size|@created|@lease|r|/|-|e|\n|🦊|,| in (| und |[*]|Ki")
            .split(u'|');
    QString text;
    for (int left = random.bounded(pieces + 1); left > 0; --left)
        text += all[random.bounded(all.size())];
    return text;
}

QueryNode randomQueryTree(QRandomGenerator &random, int depth)
{
    using enum QueryNode::Kind;
    QueryNode node{.kind = QueryNode::Kind(random.bounded(depth > 0 ? 0 : int(Text), int(Matches)))};
    if (depth == 3)
        node.kind = random.bounded(2) == 0 ? And : Or; // a string by itself is plain text
    const int children = node.kind == Not ? 1 : node.kind < Not ? 2 + random.bounded(2) : 0;
    for (int i = 0; i < children; ++i)
        node.children.push_back(randomQueryTree(random, depth - 1));
    for (int left = node.kind >= Has ? 1 + random.bounded(3) : 0; left > 0; --left)
        node.subject.path += randomQueryText(random, 2).toUtf8();
    if (children == 0 && node.kind != Has)
        node.literal = randomQueryText(random, 4);
    return node;
}

QStringList completedTexts(const char *withCursor, const FieldCatalog &catalog)
{
    QString text = QString::fromUtf8(withCursor);
    const qsizetype cursor = text.indexOf(u'|');
    text.remove(cursor, 1);
    QStringList texts;
    for (const QueryCompletion &one : completionsAt({.pattern = {text}}, cursor, catalog))
        texts += QString(text).replace(one.replaces.begin, one.replaces.end - one.replaces.begin, one.text);
    return texts;
}

} // namespace

void TestQueryParser::plainTextStaysPlain()
{
    QCOMPARE(Query().kind(), Query::Kind::Empty);
    for (const char *text : {" ",
                             "not found",
                             "rock and roll",
                             "/config/env=prod",
                             "\"name\": \"ann\"",
                             "<b>",
                             "\"ann\"",
                             "image: nginx",
                             "has",
                             "no matches",
                             "status.",
                             "@example.com",
                             "= 5",
                             "(a)",
                             "a and b = 1",
                             "\"rock\" and roll",
                             "{\"a\": 1}",
                             "not",
                             ".env",
                             "./a = 1",
                             "a[*]",
                             "[] = 1",
                             "['a']",
                             "a\\.b",
                             "a[*][0] = 1",
                             "logged in",
                             "Krieg und Frieden"}) {
        const Query query = parsedQuery(text);
        QVERIFY2(query.kind() == Query::Kind::Plain && query.tokens().empty() && !query.couldBeText(), text);
    }
    const QString text = QStringLiteral("a = 1");
    QCOMPARE(Query({.pattern = {text}, .isLiteral = true}).kind(), Query::Kind::Plain);
    QCOMPARE(Query({.pattern = {text, KeyPattern::Kind::Fuzzy}}).kind(), Query::Kind::Plain);
    QCOMPARE(Query({.pattern = {text, KeyPattern::Kind::RegularExpression}}).kind(), Query::Kind::Plain);
}

void TestQueryParser::conditions()
{
    for (const auto &[text, tree] : ParserRows{
             {"status = \"active\"", "status = active"},
             {"status = 'active'", "status = active"},
             {"status==active", "status = active"},
             {"status = “active”", "status = active"},
             {"status = „active“", "status = active"},
             {" status <> active ", "status != active"},
             {"a<=x or a>=y OR a<z || a>w", "(a <= x or a >= y or a < z or a > w)"},
             {"a ~ x && a !~ y", "(a ~ x and a !~ y)"},
             {"a = x or b = y and not c = z", "(a = x or (b = y and not c = z))"},
             {"(a = x or b = y)and(c = z)", "((a = x or b = y) and c = z)"},
             {"NOT(has a)", "not has a"},
             {"has spec and kind = Pod", "(has spec and kind = Pod)"},
             {"has @lease", "has @lease"},
             {"name matches x", "name matches x"},
             {"(name matches ^(a|b)\\)$)", "name matches \"^(a|b)\\)$\""},
             {"name matches \"\\d+\"", "name matches \\d+"},
             {"a = \"x\\\"y\\\\\"", "a = \"x\\\"y\\\\\""},
             {"a = \"\"", "a = \"\""},
             {"\"a\" and not 'b c'", "(\"a\" and not \"b c\")"},
             {"not \"a\"", "not \"a\""},
             {"a = x and \"b\"", "(a = x and \"b\")"},
             {"a[0].b.1[2] = x", "a.0.b.1.2 = x"},
             {"[0] = x", "0 = x"},
             {"labels.\"app.kubernetes.io/name\" = x", "labels.\"app.kubernetes.io/name\" = x"},
             {"@KEY ~ /a/", "@key ~ /a/"},
             {".a.b = x and .c[*].d = y and .e[].f[] = z", "(a.b = x and c.d = y and e.f = z)"},
             {"a['b.c/d'][\"e\"] = x", "a.\"b.c/d\".e = x"},
             {"a.b\\.c/d = x", "a.\"b.c/d\" = x"},
             {".[].a = x", "a = x"},
             {"k = x and a in (y, 'z,', b c)", "(k = x and (a = y or a = z, or a = b c))"},
             {"a IN(x)", "a = x"},
             {"a not in (x,y)", "(has a and not (a = x or a = y))"},
             {"a notin (x)", "(has a and not a = x)"},
             {"a = x und b > 1 oder has c und \"d\"", "((a = x and b > 1) or (has c and \"d\"))"},
             {"a = Krieg und Frieden und b = x", "(a = \"Krieg und Frieden\" and b = x)"},
             {"a matches [)] (?=x)", "a matches \"[)] (?=x)\""},
             // What the filter of a table has always taken.
             {"name = =dee", "name = \"=dee\""},
             {"status = <b>x</b>", "status = \"<b>x</b>\""},
             {"name = Cy D", "name = Cy D"},
             {"band = rock and roll and a = x", "(band = \"rock and roll\" and a = x)"},
             {"state = OR", "state = \"OR\""},
             {"state = or or state = and", "(state = \"or\" or state = \"and\")"},
             {"url = /a?b=c, d -> e", "url = /a?b=c, d -> e"},
             {"size in (kB) > 5", "\"size in (kB)\" > 5"},
             {"Soll und Haben = x", "\"Soll und Haben\" = x"},
             {"first name = ann", "\"first name\" = ann"},
             {"has children = true", "\"has children\" = true"},
             {"total matches > x", "\"total matches\" > x"},
             {"not = x and or = y", "(\"not\" = x and \"or\" = y)"},
             {"rule.not.and = x", "rule.not.and = x"},
             {"price (€) > x", "\"price (€)\" > x"},
             {"owner's ok? = x", "\"owner's ok?\" = x"},
             {"@timestamp > x", "\"@timestamp\" > x"},
             {"名称 = 订单", "名称 = 订单"},
         }) {
        const Query query = parsedQuery(text);
        QVERIFY2(query.kind() == Query::Kind::Condition && !query.mistake(), text);
        QCOMPARE(printedQuery(query.root()), QString::fromUtf8(tree));
    }
}

void TestQueryParser::numbers()
{
    const auto compare = [](const QLocale &language, ParserRows rows) {
        for (const auto &[text, number] : rows) {
            const Query query = parsedQuery(text, language);
            QVERIFY2(query.kind() == Query::Kind::Condition, text);
            QCOMPARE(QByteArray(text) + ": " + query.root().number.c_str(), QByteArray(text) + ": " + number);
        }
    };
    compare(QLocale::c(), {{"n > -5", "-5"},
                           {"n > +007.50", "7.5"},
                           {"n > -0.0", "0"},
                           {"n > .05", "0.05"},
                           {"n > 1.5e3", "1500"},
                           {"n > 25E-1000", "25e-1000"},
                           {"n > 1e999999999", "1e999999999"},
                           {"n > 9,000", "9000"},
                           {"n > 1,234,567.25", "1234567.25"},
                           {"n = 18446744073709551615", "18446744073709551615"},
                           {"n > \u2212１２", "-12"},
                           {"n > 1,5", ""},
                           {"n > 0,125", ""},
                           {"n > 1.2.3", ""},
                           {"n > 500m", "0.5"},
                           {"n > 1.5Gi", "1610612736"},
                           {"n > 2E", "2000000000000000000"},
                           {"n = 500m", ""},
                           {"n > 4gi", ""},
                           {"@size > 2Ki", "2048"},
                           {"n > 1e", ""},
                           {"n > \"5\"", ""},
                           {"n ~ 5", ""},
                           {"n > 1 s 1 min", ""},
                           {"n > 1 MiB 1 KiB", ""},
                           {"n > 1 min 5", ""},
                           {"@size > 1.5\u00a0MiB", "1572864"},
                           {"@size > '2kb'", "2000"},
                           {"@size > 1,023 bytes", "1023"},
                           {"@size > 16777216 TiB", "18446744073709551616"},
                           {"@ttl < 3 min 20 s", "200"},
                           {"@ttl < 1d1h", "90000"},
                           {"@ttl < 10m", "600"},
                           {"@ttl < 2 hours", "7200"},
                           {"@ttl < 1h30m0s", "5400"},
                           {"@ttl < 1 week 0.5 Days", "648000"},
                           {"n > -1e3 ms", "-1"},
                           {"n = 2 hours", ""},
                           {"@ttl < 1 s 250 ms", "1.25"},
                           {"@modified > r 814,206", "814206"},
                           {"@created = i57", "57"},
                           {"@lease = 694d77aa9e38260f", "7587852521871779343"},
                           {"@lease = 7587852521871779343", "7587852521871779343"},
                           {"@lease != 0x10", "16"},
                           {"@lease = 0", "0"}});
    compare(QLocale(QLocale::German), {{"n > 9.000", "9000"},
                                       {"n > 9,000", "9"},
                                       {"n > 1,5", "1.5"},
                                       {"n > 1.5", "1.5"},
                                       {"n > 0.125", "0.125"},
                                       {"n > 1.234,5", "1234.5"},
                                       {"n > 1,234,567", "1234567"},
                                       {"@size > 1,5 KiB", "1536"},
                                       {"@size = 1 Byte", "1"}});
    compare(QLocale(QLocale::Chinese), {{"@size > 1,023 字节", "1023"}});
    for (const char *name : {"fr_FR", "de_CH", "en_IN", "ar_EG"}) {
        const QLocale language(QString::fromLatin1(name));
        const QString text = QStringLiteral("n > ") + language.toString(12'345'678.5, 'f', 1);
        QVERIFY2(parsedQuery(text, language).root().number == "12345678.5", name);
    }
}

void TestQueryParser::mistakesAreMarkedAtTheirPlace()
{
    using enum QueryMistake::Kind;
    struct Row
    {
        const char *marked;
        QueryMistake::Kind kind;
        const char *detail = "";
    };
    for (const Row &row : std::initializer_list<Row>{
             {"status =«»", ExpectedValue, "="},
             {"a >= «and» b = 1", ExpectedValue, ">="},
             {"(a = «)»", ExpectedValue, "="},
             {"@size«»", ExpectedOperator},
             {"has a and b«)»", ExpectedOperator},
             {"has @ttl «=» 1", ExpectedJoin},
             {"has a and «{»", ExpectedCondition},
             {"a = \"x\" «b» = 1", ExpectedJoin},
             {"a = «\"x and b = 1»", UnclosedQuote},
             {"«(»a = 1 or b = 2", UnclosedBracket},
             {"(a = 1)«)»", StrayBracket},
             {"a != x«)»", StrayBracket},
             {"a = x «)»", StrayBracket},
             {"a «=>» 1", UnknownOperator, ">="},
             {"a«=<»1", UnknownOperator, "<="},
             {"a «=~» x", UnknownOperator, "matches"},
             {"a «!==» x", UnknownOperator, "!="},
             {"a=x «b.c=»y", ConditionInValue},
             {"a=x and b!=y,«c.d=»z", ConditionInValue},
             {"a != x adn «b =» y", ConditionInValue},
             {"a = x «b in (»y)", ConditionInValue},
             {"a = x «b matches» y", ConditionInValue},
             {"k = x and a != y «and z»", JoinInValue, "k = x and a != y and \"z\""},
             {"a !~ x «or y»", JoinInValue, "a !~ x and a !~ y"},
             {"a > 1 «&& on»", JoinInValue, "a > 1 && \"on\""},
             {"not a = x «oder y»", JoinInValue, "not (a = x oder a = y)"},
             {"not (k = x and a ~ y «and z»)", JoinInValue, "not (k = x and (a ~ y and \"z\"))"},
             {"a in (x «or» y)", ExpectedComma},
             {"a in (x,«)»", ExpectedValue, ","},
             {"a in «(»x, y", UnclosedBracket},
             {"@size > «5m»", NotANumber, "@size"},
             {"@ttl < «5k»", NotANumber, "@ttl"},
             {"«@sise» > 1", UnknownFact, "@size"},
             {"a = 1 and «@mod_revision» > 1", UnknownFact, "@modified"},
             {"«@ns» = shop", UnknownFact, "@namespace"},
             {"«@colour» = 1", UnknownFact},
             {"@size > «big»", NotANumber, "@size"},
             {"@size != «10 min»", NotANumber, "@size"},
             {"@created > «r» and has a", NotANumber, "@created"},
             {"a = 1 and @version > «1,5»", NotANumber, "@version"},
             {"@lease = «xyz»", NotALease},
             {"a matches x«(»", BadExpression, "missing closing parenthesis"},
             {"a matches \"\\\"x«)»\"", BadExpression, "unmatched closing parenthesis"},
         }) {
        const Query query = parsedQuery(withoutSpan(row.marked));
        QVERIFY2(query.kind() == Query::Kind::Mistaken, row.marked);
        QCOMPARE(withSpan(query.text().pattern.text, query.mistake()->span), QString::fromUtf8(row.marked));
        QVERIFY2(query.mistake()->kind == row.kind, row.marked);
        QCOMPARE(query.mistake()->detail, QString::fromUtf8(row.detail));
        QVERIFY(!query.needsValues());
    }
    const Query expression({.pattern = {QStringLiteral("a("), KeyPattern::Kind::RegularExpression}});
    QCOMPARE(expression.kind(), Query::Kind::Mistaken);
    QCOMPARE(expression.mistake()->kind, BadExpression);
    QVERIFY(!expression.couldBeText());
}

void TestQueryParser::aValueWithAJoinHasAnotherReading()
{
    for (const auto &[text, other] : ParserRows{
             {"kind = Pod and image: nginx", "kind = Pod and \"image: nginx\""},
             {"kind = Pod and not nginx", "kind = Pod and not \"nginx\""},
             {"s = up or down or gone", "s = up or s = down or s = gone"},
             {"not has a and s ~ up or down", "not has a and (s ~ up or s ~ down)"},
         }) {
        const Query query = parsedQuery(text);
        QVERIFY2(!query.mistake() && query.literalsContainingAndOr().size() == 1, text);
        QCOMPARE(query.literalsContainingAndOr().front().otherReading, QString::fromUtf8(other));
    }
    QVERIFY(parsedQuery("a = \"x and y\"").literalsContainingAndOr().empty());
}

void TestQueryParser::anUnfinishedLastPartIsIgnored()
{
    for (const char *tail :
         {"and", "or ", "and not", "and has", "and status.", "or a[1", "and status =", "and (", "and (sta",
          "and (b = 1 or c = 2", "and b = \"x", "or 'x", "and @si", "and @size", "and not b."}) {
        const Query query = parsedQuery(QStringLiteral("a = x or @key = y ") + QString::fromUtf8(tail));
        QVERIFY2(query.kind() == Query::Kind::Condition && query.mistake(), tail);
        QCOMPARE(printedQuery(query.root()), QStringLiteral("(a = x or @key = y)"));
        QCOMPARE(query.subjects().size(), 2);
    }
    const Query query = parsedQuery("@version > 5 and sta");
    QVERIFY(query.mistake() && !query.needsValues());
    QCOMPARE(printedQuery(query.root()), QStringLiteral("@version > 5"));
}

void TestQueryParser::limits()
{
    const auto repeated = [](const char *text, qsizetype times) {
        return QString::fromUtf8(text).repeated(times);
    };
    const auto nested = [&](qsizetype depth) {
        return parsedQuery(repeated("(", depth) + QStringLiteral("has a") + repeated(")", depth));
    };
    QCOMPARE(nested(64).kind(), Query::Kind::Condition);
    QCOMPARE(nested(65).mistake().value().kind, QueryMistake::Kind::TooDeep);
    QCOMPARE(parsedQuery(repeated("not ", 1'000) + QStringLiteral("has a")).mistake().value().kind,
             QueryMistake::Kind::TooDeep);

    const QString longest = QStringLiteral("a = ") + repeated("ü", 2'046);
    QCOMPARE(parsedQuery(longest).kind(), Query::Kind::Condition);
    const Query tooLong = parsedQuery(longest + u'x');
    QCOMPARE(tooLong.mistake().value().kind, QueryMistake::Kind::TooLong);
    QCOMPARE(tooLong.mistake()->span, (QuerySpan{longest.size(), longest.size() + 1}));

    // With quadratic time, these would not end.
    for (const char *piece : {"(", "not ", "a ", "a.", "a(", "\"", "matches ", "a and "})
        QVERIFY2(parsedQuery(repeated(piece, 200'000)).kind() != Query::Kind::Condition, piece);
}

void TestQueryParser::tokensAndSubjects()
{
    const Query query = parsedQuery("not (a.\"b c\" matches 'x' or has @ttl) and a.\"b c\" > 1 s and c.");
    QStringList tokens;
    for (const QueryToken &token : query.tokens()) {
        tokens += QStringLiteral("FAOKLB").at(qsizetype(token.kind)) +
                  query.text().pattern.text.sliced(token.span.begin, token.span.end - token.span.begin);
    }
    QCOMPARE(
        tokens.join(u'|'),
        QString::fromUtf8("Knot|B(|Fa.\"b c\"|Omatches|L'x'|Kor|Khas|A@ttl|B)|Kand|Fa.\"b c\"|O>|L1 s|Kand"));
    QCOMPARE(query.subjects(),
             (QList<QuerySubject>{{.path = {"a", "b c"}}, {.kind = QuerySubject::Kind::TimeToLive}}));
    QVERIFY(query.uses(QuerySubject::Kind::TimeToLive) && !query.uses(QuerySubject::Kind::Size));

    QVERIFY(query.needsValues());
    QVERIFY(parsedQuery("@size > 1").needsValues());
    QVERIFY(parsedQuery("@version > 1 and \"x\"").needsValues());
    QVERIFY(!parsedQuery("@key ~ a and @modified > 1").needsValues());
    QVERIFY(!parsedQuery("x").needsValues());
    QVERIFY(Query({.pattern = {QStringLiteral("x")}, .inValues = true}).needsValues());

    for (int kind = 1; kind <= int(QuerySubject::Kind::Value); ++kind) {
        const QuerySubject fact{QuerySubject::Kind(kind)};
        QCOMPARE(QuerySubject::read(fact.text()), std::optional(fact));
    }
    QCOMPARE(QuerySubject::read(QStringLiteral(" or ")).value().path, FieldPath{"or"});
    for (const char *text : {"", "a.", "a = 1", "@sise", "/a", "a[x]"})
        QVERIFY2(!QuerySubject::read(QString::fromUtf8(text)), text);
}

void TestQueryParser::textIsOffered()
{
    for (const char *text :
         {"env=prod", "env=", "YWJjZA==", "has failed", "no matches found", "@version", "logged in (admin)"})
        QVERIFY2(parsedQuery(text).couldBeText(), text);
    for (const char *text : {"@size > 1", "@size >", "@sise > 1", "(a = 1)"})
        QVERIFY2(!parsedQuery(text).couldBeText(), text);
    for (const auto &[text, proposal] : ParserRows{{"a and b", "\"a\" and \"b\""},
                                                   {"red wine OR not beer", "\"red wine\" OR not \"beer\""},
                                                   {"web and kind = Pod", "\"web\" and kind = Pod"},
                                                   {"a b", ""},
                                                   {"a and", ""},
                                                   {"a = 1 and b", ""}})
        QCOMPARE(parsedQuery(text).asSeparateWords(), QString::fromUtf8(proposal));
}

void TestQueryParser::otherLanguages()
{
    const QLocale german(QLocale::German);
    const QueryText english =
        parsedQuery("a > 9.000 and @size < '1,5 MiB' and b = 1.5 and c ~ 1,5 and @created > r 1.200", german)
            .inEnglish();
    QCOMPARE(english.pattern.text,
             QStringLiteral("a > 9000 and @size < '1.5 MiB' and b = 1.5 and c ~ 1,5 and @created > r 1200"));
    QCOMPARE(english.numbers, QLocale::c());
    QCOMPARE(parsedQuery("a > 9,000 or a = 1.125 or a = 1.5").inLanguage(german).pattern.text,
             QStringLiteral("a > 9000 or a = 1,125 or a = 1.5"));
    QCOMPARE(parsedQuery("a in (1.125,2)").inLanguage(german).pattern.text,
             QStringLiteral("a in (1.1250,2)"));
    // Text must not turn into a number either.
    QCOMPARE(parsedQuery("@ttl < 1.125 hours").inLanguage(german).pattern.text,
             QStringLiteral("@ttl < 1,125 hours"));
    QCOMPARE(parsedQuery("a = 1,5").inLanguage(german).pattern.text, QStringLiteral("a = \"1,5\""));

    for (const auto &[text, literal] : ParserRows{{"80", "80"},
                                                  {"1.5", "1.5"},
                                                  {"1.500", "\"1.500\""},
                                                  {"5 s", "\"5 s\""},
                                                  {" a", "\" a\""},
                                                  {"500m", "500m"},
                                                  {"a,b=c", "\"a,b=c\""}})
        QCOMPARE(queryLiteral(QString::fromUtf8(text)), QString::fromUtf8(literal));
}

void TestQueryParser::json()
{
    const QueryText german{.pattern = {QStringLiteral("n > 1,5")}, .numbers = QLocale(QLocale::German)};
    QCOMPARE(QJsonDocument(german.toJson()).toJson(QJsonDocument::Compact), "{\"text\":\"n > 1.5\"}");
    const QueryText all{{QStringLiteral("a"), KeyPattern::Kind::RegularExpression, true}, true, true};
    QCOMPARE(QJsonDocument(all.toJson()).toJson(QJsonDocument::Compact),
             "{\"inValues\":true,\"kind\":\"regex\",\"literal\":true,\"matchCase\":true,\"text\":\"a\"}");
    for (const QueryText &text :
         {all, QueryText{{QStringLiteral("a"), KeyPattern::Kind::Fuzzy}}, QueryText()})
        QCOMPARE(QueryText::fromJson(text.toJson()), text);
    QCOMPARE(QueryText::fromJson({}), QueryText());
}

void TestQueryParser::completions()
{
    FieldCatalog catalog;
    for (const char *phase : {"Running", "Running", "Not (yet) running"}) {
        catalog.add(decodeValue("{\"kind\": \"Pod\", \"spec\": {\"containers\": [{\"image\": \"nginx\"}]}, "
                                "\"labels\": {\"a.b\": 1}, \"status\": {\"phase\": \"" +
                                QByteArray(phase) + "\"}}")
                        .datum);
    }
    for (const auto &[text, expected] : ParserRows{
             {"sta|", "status.phase; status"},
             {"has STA|", "has status; has status.phase"},
             {"status.|", "status.phase"},
             {"kind = Pod and status.|", "kind = Pod and status.phase"},
             {"kind = Pod and not ki|", "kind = Pod and not kind"},
             {"kind != Job and ki|", "kind != Job and kind"},
             {".spec.containers[*].|", ".spec.containers[*].image"},
             {"(ki|d = Pod)", "(kind = Pod)"},
             {"ima|", "spec.containers.image"},
             {"spec.containers[0].|", "spec.containers[0].image"},
             {"labels.\"a|", "labels.\"a.b\""},
             {"@v|", "@version; @value"},
             {"status.phase = |", "status.phase = Running; status.phase = \"Not (yet) running\""},
             {"status.phase = r| and has a", "status.phase = Running and has a"},
             {"status.phase = 'n|o'", "status.phase = \"Not (yet) running\""},
             {"status.phase ~ yet|", "status.phase ~ \"Not (yet) running\""},
             {"spec.containers.0.image = |", "spec.containers.0.image = nginx"},
             {"@nam|", "@name; @namespace"},
             {"@kind = secr|", "@kind = Secret"},
             {"@format = gz|", "@format = gzip"},
             {"kind = Pod|", ""},
             {"kind = Pod |", ""},
             {"kind = Pod and|", ""},
             {"kind matches |", ""},
             {"/registry/k|", ""},
             {"rock and ki|", ""},
         })
        QCOMPARE(completedTexts(text, catalog).join(QStringLiteral("; ")), QString::fromUtf8(expected));
    const QStringList all = completedTexts("|", catalog);
    QVERIFY(all.contains(u"kind") && all.contains(u"@size"));
    QVERIFY(
        completionsAt({.pattern = {QStringLiteral("ki"), KeyPattern::Kind::Fuzzy}}, 2, catalog).isEmpty());
}

void TestQueryParser::printedTreesReadBack()
{
    QRandomGenerator random(testSeed(1));
    for (int run = 0; run < 3'000; ++run) {
        const QueryNode tree = randomQueryTree(random, 3);
        const QString text = printedQuery(tree);
        const Query query = parsedQuery(text);
        QVERIFY2(!query.mistake() && isSameQuery(query.root(), tree, false), qPrintable(text));
        for (const QuerySubject &subject : query.subjects())
            QCOMPARE(QuerySubject::read(subject.text()), std::optional(subject));
    }
}

void TestQueryParser::anyTextIsConsistent()
{
    QRandomGenerator random(testSeed(2));
    int conditions = 0;
    for (int run = 0; run < 20'000; ++run) {
        const QString text =
            (run % 2 == 0 ? QStringLiteral("a = ") : QString()) + randomQueryText(random, 12);
        const Query query = parsedQuery(text, run % 4 < 2 ? QLocale(QLocale::German) : QLocale::c());
        QVERIFY2(!brokenQueryRule(query),
                 qPrintable(QString::fromLatin1(brokenQueryRule(query)) + u' ' + text));
        conditions += query.kind() == Query::Kind::Condition ? 1 : 0;
    }
    QVERIFY(conditions > 5'000);
}

ETCDSCOPE_TEST_MAIN(TestQueryParser, QCoreApplication)
#include "tst_queryparser.moc"

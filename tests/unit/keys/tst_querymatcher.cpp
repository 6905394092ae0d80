// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/language/exactdecimal.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/querytally.h"
#include "core/keys/search/keymatcher.h"
#include "core/store/entry.h"
#include "core/values/content/coding.h"
#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/preferences/formatrules.h"
#include "tests/support/shareddata.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QObject>
#include <QRandomGenerator>
#include <QString>
#include <QStringList>
#include <QTest>

#include <compare>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace etcdscope;

/// How one key is judged by a query, and what is shown of it.
class TestQueryMatcher : public QObject
{
    Q_OBJECT

    static constexpr QueryVerdict Yes = QueryVerdict::Yes;
    static constexpr QueryVerdict No = QueryVerdict::No;
    static constexpr QueryVerdict LacksFact = QueryVerdict::LacksFact;
    static constexpr QueryVerdict Encrypted = QueryVerdict::Encrypted;
    static constexpr QueryVerdict Undecodable = QueryVerdict::Undecodable;
    static constexpr QueryVerdict TooCostly = QueryVerdict::TooCostly;

private slots:
    void judgesFields_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("holding");
        QTest::addColumn<QString>("failing");
        const auto row = [](const char *name, const QByteArray &value, const char *holding,
                            const char *failing) {
            QTest::newRow(name) << value << QString::fromUtf8(holding) << QString::fromUtf8(failing);
        };
        row("texts", json("{'s': 'Ärger Up', 'on': true, 'no': null, 'e': 'a\\u00e9\\n'}"),
            "s = ärger up; S ~ GER; s !~ down; s > ä; s matches ^ä.*p$; on = TRUE; no = null; has no; e ~ aÉ",
            "s = up; s != ärger up; s < 5; s > 5; s matches ^up; has yes; yes != 1; yes !~ 1");
        row("numbers",
            json("{'id': 18446744073709551615, 'n': 1.50, 't': '007', 'z': -0, 'big': 1e999999999}"),
            "id > 18446744073709551614; n = 1.5; n = 15e-1; n <= 1.5; t >= 7; z = 0; big > 1e400; n != x",
            "id = 18446744073709551614; n < 1.5; n > x; n < x; t = '7'; t = 7");
        row("digits in strings", json("{'v': '1.1', 'w': '1.10', 'n': '9000', 'b': '1024'}"),
            "v = 1.1; v != 1.10; w = 1.10; n = 9,000; b = 1 KiB; v in (1.0, 1.1)",
            "v = 1.10; w = 1.1; v not in (1.1); none not in (1)");
        row("quantities", json("{'s': '512Mi', 'l': '16Gi', 'c': '500m', 'n': 2, 'x': '7Ei'}"),
            "s < 4Gi; l > 4Gi; l > 1 GiB; s >= 0.5Gi; c < 1; c < 600m; n > 600m; n < 1k; x > 8E; c < a; "
            "@size < 2Ki",
            "s > 4Gi; c >= 500M; c < 10 min; c > 10 min; s > 4gi; s > '4Gi'; c = 0.5");
        row("lists", json("{'c': [{'i': 'a', 'p': [[1], 2]}, {'i': 'b'}], 'none': [], 'l': [1,2]}"),
            "c.i = b; c.i != a; c.0.i = a; c[1].i = b; c.p = 1; c.p.1 = 2; has none; l = [1, 2]; c ~ p",
            "c.0.i = b; has c.2; none != 1; l != [1, 2]; c.p.0 = 2");
        row("names", json("{'a': 1, 'a': 2, 'Bb': 3, 'bB': 4, 'x.y': {'z': 5}, 'x.y.z': 6, '\\u0071': 7}"),
            "a = 2; A = 1; bb = 3; bb = 4; x.y.z = 5; X.Y.z = 5; 'x.y.z' = 6; q = 7",
            "a = 1; Bb = 4; x.y.z = 6; has x");
        row("longer names", json("{'a': 1, 'a.b': {'c': 2}, 'A.B.d': 3, 'e': {'f': []}, 'e.f': 4}"),
            "a = 1; a.b.c = 2; a.b.d = 3; has e.f", "has a.c; has a.b.e; e.f = 4");
        row("maps", json("{'m': {'k':[1,'Two']}}"), "m ~ two; m ~ k; m !~ three; m = '{\"k\": [1, \"two\"]}'",
            "m ~ ':'; m !~ two");
        row("JSON in strings",
            json("{'c': '{\\'a\\': [1, \\'[2]\\'], \\'n\\': \\'\\\\u5317\\'}', 'x': '{a'}"),
            "c.a = 1; c.a.1.0 = 2; c.n = 北; has c.n; c ~ u5317; c.n = x or c.a = 1",
            "c.a = 2; has c.b; has x.a; c = 1");
        row("JSON that is one string", json("'{\\'a\\': 1}'"), "a = 1; @format = text", "a = 2");
        row("plain text", "17", "@value > 9; not has a; @format = text; @size = 2", "a != 1; @format = json");
        row("tags", stored("{\"t\": 1(0), \"o\": 99({\"a\": h'ff00'}), 5: h'6869'}", {"cbor"}),
            "t ~ 1970-01-01; o.a = ff00; 5 = hi; @format = cbor", "t = 0");
        row("pickle", "(dp0\nVtask\np1\ncapp\nJob\np2\n(tRp3\n(dp4\nVid\np5\nI7\nsbs.",
            "task.id = 7; task ~ Job; @format = pickle", "task ~ other");
        row("documents", "a: 1\nb: 2\n---\na: 3\n", "a = 1; a = 3; [1].a = 3", "[0].a = 3");
        row("aliases",
            "base: &b\n  x: 1\n  y: &n 2\none: *b\nn: *n\ntwo:\n  y: 3\n  <<: [*b, {x: 4, z: 5}]\n",
            "one.x = 1; n = 2; two.x = 1; two.y = 3; two.z = 5; one ~ y",
            "one.x = 2; two.x = 4; two.y = 2; has two.w");
        const char *const port = "db.port = 5432; db.port > 5000; @format = text; @value ~ 5432";
        row("TOML", "[db]\nport = 5432\nhost = \"a\"\n", port, "db.port = 1; has port; @format != toml");
        row("INI", "[db]\nport = 5432\nhost = a b\n", port, "db.host = a; @format != ini; @format = toml");
        row("XML", "<db><port>5432</port></db>", port, "db.port = 1; @value = 5432");
        row("XML root", "<app>\n<db port='5432'/>\n</app>\n", port, "app.db.port != 5432; has port");
        row("properties", "db.port=5432\ndb.host=a\n", port, "has db; db.host = b");
        row(".env", "PORT=5432\nexport HOST='a b'\n", "port = 5432; HOST = a b; @value ~ export",
            "has export");
        row("wrappers", stored("{\"a\": 1}", {"json", {"gzip"}}),
            "a = 1; @format = gzip; @format = JSON; @format != yaml", "@format != gzip; @format !~ js");
        row("character set", utf16("{\"a\": \"ü\"}"), "a = Ü", "a = u");
        row("Kubernetes CBOR",
            stored("55799({h'6b696e64': h'506f64', h'61706956657273696f6e': h'7631'})", {"cbor"}),
            "kind = Pod", "kind = Job");
    }

    void judgesFields()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const QString, holding);
        QFETCH(const QString, failing);
        for (const auto &[queries, wanted] : {std::pair(holding, Yes), std::pair(failing, No)}) {
            for (const QString &text : queries.split(QLatin1String("; "))) {
                QVERIFY2(Query(QueryText{{text}}).kind() == Query::Kind::Condition, qPrintable(text));
                QVERIFY2(verdict({{text}}, value) == wanted, qPrintable(text));
            }
        }
    }

    void comparesDecimalsExactly()
    {
        const std::vector<std::vector<std::string>> ascending{
            {"-1e999999999999999"}, {"-10", "-1e1", "-010.0"},  {"-9.99"},
            {"0", "-0", "+0.00e5"}, {"1e-999999999999999"},     {"0.05", "5e-2", "0.50e-1"},
            {"1", "1.000"},         {"1.00000000000000000001"}, {"100", "1E+2", "0.1e3"},
            {"9007199254740992"},   {"9007199254740993"}};
        for (size_t i = 0; i < ascending.size(); ++i) {
            for (size_t j = 0; j < ascending.size(); ++j) {
                for (const std::string &text : ascending[i]) {
                    const auto one = ExactDecimal::read(text);
                    const auto other = ExactDecimal::read(ascending[j].back());
                    QVERIFY2(one && other && one->compare(*other) == (i <=> j), text.c_str());
                }
            }
        }
        for (const char *const text : {"", "-", "1.", ".5", "1e", "1 ", "0x1", "+-1", "1e1234567890123456"})
            QVERIFY2(!ExactDecimal::read(text), text);
    }

    void judgesFactsWithoutTheValue()
    {
        QueriedKey key{.key = "/a/\x01", .version = 3, .created = 5, .modified = 9, .lease = 0};
        const auto of = [&key](const char *text) {
            return QueryMatcher(query(text), {}).matchUncounted(key);
        };
        QCOMPARE(of("@version = 3 and @created < 6 and @modified >= 9 and @key = /A/\\x01"), Yes);
        QCOMPARE(of("@lease = 0 and not has @lease"), Yes);
        QCOMPARE(of("a = 1 and @version = 4"), No);
        QCOMPARE(of("a = 1 or @version = 3"), Yes);
        QCOMPARE(of("not a = 1"), LacksFact);
        QCOMPARE(of("@size > 0"), LacksFact);
        QCOMPARE(of("@ttl < 1 min"), LacksFact);
        key.secondsLeft = QueriedKey::never;
        QCOMPARE(of("@ttl < 1 min"), No);
        key.secondsLeft = 59;
        key.lease = 0x694d'77aa'9e38'260f;
        QCOMPARE(of("@ttl < 1 min and @lease = 694d77aa9e38260f and @lease != 0 and @lease ~ 260f"), Yes);
        key.lease = KeyLease::unknown();
        QCOMPARE(of("has @lease"), LacksFact);

        EntryBatch batch;
        batch.appendCut("/cut", json("{'a': 1}"), {}, 3);
        QCOMPARE(QueryMatcher(query("not has a"), {}).matchUncounted(QueriedKey::of(batch, 0)), LacksFact);
    }

    void leavesOpenWhatCannotBeRead()
    {
        const QByteArray encrypted = "k8s:enc:aescbc:v1:key1:\x01\xfe";
        const QByteArray damaged = stored("{\"a\": 1}", {"json", {"gzip"}}).chopped(12);
        const QByteArray broken = "{\"kind\": \"Pod\", ";
        QCOMPARE(verdict(typed("not kind = Pod"), encrypted), Encrypted);
        QCOMPARE(verdict(typed("kind = Pod and @size < 2"), encrypted), No);
        QCOMPARE(verdict(typed("kind = Pod or @size > 2"), encrypted), Yes);
        QCOMPARE(verdict(typed("@format = encrypted"), encrypted), Yes);
        QCOMPARE(verdict(typed("@format != encrypted"), encrypted), No);
        QCOMPARE(verdict(typed("@format != json"), encrypted), Encrypted);
        QCOMPARE(verdict(typed("password"), encrypted), Encrypted);
        QCOMPARE(verdict(typed("aescbc"), encrypted), Yes);
        QCOMPARE(verdict(typed("not a = 1"), damaged), Undecodable);
        QCOMPARE(verdict(typed("not kind = Pod"), broken), Undecodable);
        QCOMPARE(verdict(typed("@value ~ pod"), broken), Yes);
        QCOMPARE(verdict(typed("job"), broken), No);
        QCOMPARE(verdict(typed("not has a"), "{{ template }}"), Yes);
        const QByteArray aliases = "one: &a\n  <<: *a\ntwo:\n  <<: *b\n"; // a cycle, and no anchor
        QCOMPARE(verdict(typed("not one.x = 1"), aliases), Undecodable);
        QCOMPARE(verdict(typed("not two.x = 1"), aliases), Undecodable);

        QueryMatcher matcher(query("kind = Pod"), {});
        for (const QByteArray &value :
             {encrypted, damaged, broken, QByteArray("text"), json("{'kind': 'Pod'}")})
            (void)matcher.match({.key = "/k", .value = value});
        (void)matcher.match({.key = "/k"});
        const QueryTally tally = matcher.takeTally();
        QCOMPARE((QList{tally.searched, tally.matches, tally.encrypted, tally.undecodable, tally.lackingFacts,
                        tally.withoutFields}),
                 (QList<qint64>{6, 1, 1, 2, 1, 1}));
        QVERIFY(tally.remarks == (QList<QueryRemark>{{.subject = {QuerySubject::Kind::Value}}}));
        QCOMPARE(matcher.takeTally().searched, 0);
    }

    void aliasesCannotGrowWithoutEnd()
    {
        QByteArray bomb = "a0: &a0 [x, x]\n";
        for (int i = 1; i < 60; ++i)
            bomb += QStringLiteral("a%1: &a%1 [*a%2, *a%2]\n").arg(i).arg(i - 1).toUtf8();
        const auto error = decodeValue(bomb, {"yaml"}, {.followsAliases = true}).error;
        QVERIFY(error && error->problem == DecodingProblem::Repetitive);
        QCOMPARE(verdict(typed("a0 = x"), bomb), Yes);
        QCOMPARE(verdict(typed("not a59 = x"), bomb), Undecodable);
        QCOMPARE(verdict(typed("b = 1"), "a: &a 1\nc: 2\n---\nb: *a\n"), Undecodable);
    }

    void aKeysExtensionGivesOneLineFields()
    {
        QueryMatcher matcher(query("db.port = 5432"), {});
        QCOMPARE(matcher.matchUncounted({.key = "/app.properties", .value = "db.port=5432"}), Yes);
        QCOMPARE(matcher.matchUncounted({.key = "/app", .value = "db.port=5432"}), No);
        QCOMPARE(verdict(typed("db.port = 5432"), "[db]\nport = 5432\n", {"text"}), No);
        QCOMPARE(lines("db.port = 5432", "[db]\nhost = 'a'\nport = 5432\n").split('|').last(),
                 "3 port = <5432>");
    }

    void findsStoredProblems()
    {
        const QByteArray twice = json("{'a':1,'a':2}");
        for (const char *const text : {"has @problem", "@problem = duplicate-key",
                                       "@problem ~ duplicate key a", "@problem != syntax"}) {
            QCOMPARE(verdict(typed(text), twice), Yes);
            QCOMPARE(verdict(typed(text), json("{'a':1}")), No);
        }
        QCOMPARE(verdict(typed("@problem != duplicate-key"), twice), No);
        QCOMPARE(verdict(typed("@problem ~ invalid json"), json("{'a':1,}")), Yes);
        QCOMPARE(lines("has @problem", twice), "3   <\"a\">: 2");
        QCOMPARE(QueryMatcher(Query(), {}).cells({.value = "db "}, subjects({"@problem"}))[0].text,
                 "whitespace: trailing whitespace in line 1");

        FormatRules rules;
        rules.setIgnored({QStringLiteral("/old/*"), "duplicate-key"}, true);
        QueryMatcher matcher(query("has @problem"), rules);
        QCOMPARE(matcher.matchUncounted({.key = "/old/a", .value = twice}), No);
        QCOMPARE(matcher.matchUncounted({.key = "/new/a", .value = twice}), Yes);
        QCOMPARE(matcher.matchUncounted({.key = "/new/a"}), LacksFact);
    }

    void namesWhatWasNotChecked()
    {
        QueryMatcher matcher(query("not has @problem"), {});
        const QByteArray deep = json("{'a':").repeated(300) + '1' + QByteArray(300, '}');
        QCOMPARE(matcher.match({.key = "/s", .value = "k8s:enc:aescbc:v1:key1:\x01\xfe"}), Encrypted);
        QCOMPARE(matcher.match({.key = "/t.json", .value = json("{'a': {{ .a }}}")}), QueryVerdict::Template);
        for (int i = 0; i < 9; ++i)
            QCOMPARE(matcher.match({.key = QByteArray::number(i), .value = deep}), QueryVerdict::NotChecked);
        const QueryTally tally = matcher.takeTally();
        QCOMPARE((QList{tally.encrypted, tally.templates, tally.unchecked, tally.skipped()}),
                 (QList<qint64>{1, 1, 9, 11}));
        QString named;
        for (const QueryRemark &remark : tally.remarks)
            named += remark.literal;
        QCOMPARE(named, QStringLiteral("01234"));
    }

    void cellsShowDifferences()
    {
        const QByteArray value = json("{'n': 30, 's': '30', 'l': ['true', true], 'w': 'a\\tb '}");
        QueryMatcher matcher(Query(), {});
        QByteArrayList shown;
        for (const QueryCell &cell : matcher.cells({.value = value}, subjects({"n", "s", "l", "w"})))
            shown += cell.text.value_or("-") + '>' + cell.shown;
        QCOMPARE(shown.join('|'), "30>|30>\"30\"|true, true>\"true\", true|a\tb >a⇥b␣");
        QVERIFY(matcher.cells({.value = "30"}, subjects({"@value"}))[0].shown.isEmpty());
    }

    void masksTheSecretsOfAnyApplication()
    {
        const QByteArray url = "postgres://" + QByteArray(180, 'u') + ":hunter2hunter2hunter2@db";
        const QByteArray object = json("{'db':{'password':'hunter2','host':'a','url':'" + url + "'}}");
        for (const QByteArray &value :
             {object, stored(object, {"cbor"}), QByteArray("[db]\npassword = hunter2\nhost = a\n")}) {
            for (const auto &[text, isRevealed] :
                 {std::pair("db.password = hunter2", false), {"hunter", false}, {"hunter", true}}) {
                FormatRules rules;
                rules.setSecrets(std::make_shared<SecretRules>(SecretPatterns(), isRevealed));
                QueryMatcher matcher(query(text), rules);
                const QueriedKey key{.key = "/app", .value = value};
                QCOMPARE(matcher.match(key), Yes);
                QByteArray shown = matcher.excerpt(key).text;
                for (const MatchingLine &line : matcher.matchingLines(key))
                    shown += marked(line);
                for (const QueryCell &cell :
                     matcher.cells(key, subjects({"db.password", "db.url", "db", "@value"})))
                    shown += cell.text.value_or("") + cell.shown;
                QVERIFY2(shown.contains("hunt") == isRevealed, shown.constData());
                QVERIFY2(shown.contains(secretMask) || isRevealed, shown.constData());
                const FieldCatalog catalog = matcher.takeTally().found;
                QVERIFY(catalog.find({"db", "password"}).values.isEmpty());
                QCOMPARE(catalog.find({"db", "host"}).values, QStringList{QStringLiteral("a")});
            }
        }
    }

    void followsTheFormatRules()
    {
        const QByteArray value = "name: ann";
        QCOMPARE(verdict(typed("name = ann"), value), No);
        QCOMPARE(verdict(typed("name = ann"), value, {"yaml"}), Yes);
        QCOMPARE(verdict(typed("name = ann"), value, {"json"}), Undecodable);
        QCOMPARE(verdict(typed("has a"), json("{'a': 1}"), {"text"}), No);
        QCOMPARE(verdict(typed("Ärger"), "\xe4rger und mehr", {{}, {"Latin-1"}}), Yes);
    }

    void findsPlainTextInEveryFormOfTheValue()
    {
        const QByteArray minified = json("{'port':80,'s':'gr\\u00fcn','p':'C:\\\\x41'}");
        for (const char *const text : {"\"port\": 80", "\"PORT\":80", "grün", "C:\\x41", "/k"})
            QVERIFY2(verdict(typed(text), minified) == Yes, text);
        QCOMPARE(verdict(typed("\"port\": 81"), minified), No);
        QCOMPARE(verdict(typed("\"port\": 80"), json("{'port':80}")), Yes);
        QCOMPARE(verdict(typed("\"port\": 80"), stored("{\"port\": 80}", {"msgpack"})), Yes);
        QCOMPARE(verdict(typed("\"port\": 80"), stored("{\"port\": 80}", {"json", {"gzip"}})), Yes);
        QCOMPARE(verdict(typed("\\x00\\xff"), QByteArray("a\0\xff", 3)), Yes);
        QCOMPARE(verdict(typed("image: nginx"), pod()), Yes);
        QCOMPARE(verdict(typed("\"image\": \"nginx"), pod()), Yes);
        QCOMPARE(verdict(typed("name: nginx"), pod()), No);
        QCOMPARE(verdict({{QStringLiteral("nginx")}}, pod()), No);
        QCOMPARE(verdict(typed("image: ng.nx:\\d", KeyPattern::Kind::RegularExpression), pod()), Yes);
        QCOMPARE(verdict(typed("ngx", KeyPattern::Kind::Fuzzy), pod()), No);
        QCOMPARE(verdict(typed("ngi", KeyPattern::Kind::Fuzzy), pod()), Yes);
        QCOMPARE(verdict(typed("/y", KeyPattern::Kind::Fuzzy), {}), Yes);
        QCOMPARE(verdict(typed("\"nginx\" and not \"envoy\""), pod()), Yes);

        QueryMatcher matcher(query("/key"), {});
        QCOMPARE(matcher.matchUncounted({.key = "/key", .value = "x", .shownName = QStringLiteral("other")}),
                 No);
        matcher.ignoreNames();
        QCOMPARE(matcher.matchUncounted({.key = "/key", .value = "x"}), No);
    }

    void findsAndShowsEscapedJsonAsText()
    {
        const QByteArray value = json("{'c':'\\u5317\\u4eac','u':'\\/a\\/b','n':'[\\'\\\\u00e9\\']'}");
        for (const QByteArray &form : {value, value.toBase64()}) {
            for (const char *const text : {"北京", "\"c\": \"北", "\"u\":\"/a/b", "u5317", "é"})
                QVERIFY2(verdict(typed(text), form) == Yes, text);
            QCOMPARE(verdict(typed("京.,.u", KeyPattern::Kind::RegularExpression), form), Yes);
        }
        QCOMPARE(verdict(typed("北"), json("'\\u5317'")), Yes);
        QCOMPARE(lines("a/b", value), json("3   'u': '/<a/b>',"));
        QCOMPARE(lines("n.0 = é", value), json("4   'n': <'[\\'\\\\u00e9\\']'>"));
        QVERIFY(
            marked(QueryMatcher(query("京"), {}).excerpt({.key = "/k", .value = value})).contains("北<京>"));
    }

    void masksSecretsInEscapedAndNestedJson()
    {
        const QByteArray value =
            json("{'c':'\\u5317','u':'?password=a\\u0026LEAK','credentials':'{\\'a\\':\\'LEAK\\'}',"
                 "'n':'{\\'token\\':\\'LEAK\\',\\'host\\':\\'db\\'}'}");
        FormatRules rules;
        rules.setSecrets(std::make_shared<SecretRules>());
        for (const char *const text : {"leak", "北", "credentials.a = leak and n.token = leak"}) {
            QueryMatcher matcher(query(text), rules);
            const QueriedKey key{.key = "/app", .value = value};
            QCOMPARE(matcher.match(key), Yes);
            QByteArray shown = matcher.excerpt(key).text;
            for (const MatchingLine &line : matcher.matchingLines(key))
                shown += line.text;
            for (const QueryCell &cell : matcher.cells(key, subjects({"credentials.a", "n.token", "n.host"})))
                shown += cell.text.value_or("-");
            QVERIFY2(!shown.contains("LEAK") && shown.endsWith(QByteArray(secretMask) + secretMask + "db"),
                     shown.constData());
        }
    }

    void noExpressionRunsWithoutEnd()
    {
        const QByteArray letters = "! " + QByteArray(300'000, 'a') + " 😀 end";
        const auto of = [](const char *text, const QByteArray &value) {
            return verdict(typed(text, KeyPattern::Kind::RegularExpression), value);
        };
        QCOMPARE(of("(a+)+$", QByteArray(60, 'a') + '!'), TooCostly);
        QCOMPARE(of("(a+)+$", letters), TooCostly);
        QVERIFY(of("a*?a*+\\d", letters) != Yes);
        QCOMPARE(of("!.*?end", letters.left(20'000) + letters.right(20)), Yes);
        QVERIFY(of("(?=[a-z]*+\\d)a", letters) != Yes);
        for (const char *const text : {"a . end$", "^! a", "(?x) e n d # comment", "\\Q end", "(*UCP)\\bend"})
            QVERIFY2(of(text, letters.left(900) + letters.right(20)) == Yes, text);
        QCOMPARE(of("a . end$", letters), Yes);
        QCOMPARE(of("^a", letters), No);

        QCOMPARE(QueryMatcher(query("@value matches end"), {}, stoppedToken())
                     .matchUncounted({.value = "the end"}),
                 TooCostly);
    }

    void allFormatsGiveTheSameVerdicts()
    {
        QRandomGenerator random(testSeed(36));
        const QList<Encoding> encodings{
            {"yaml"}, {"cbor"}, {"msgpack"}, {"json", {"gzip"}}, {"cbor", {"zstd"}}};
        int matches = 0;
        for (int round = 0; round < 300; ++round) {
            const QByteArray value = randomMap(random, 0);
            for (int i = 0; i < 6; ++i) {
                const QueryText text{{randomCondition(random, 0)}};
                QVERIFY2(!Query(text).mistake(), qPrintable(text.pattern.text));
                const QueryVerdict wanted = verdict(text, value);
                matches += int(wanted == Yes);
                for (const Encoding &encoding : encodings) {
                    QVERIFY2(verdict(text, stored(value, encoding), encoding) == wanted,
                             qPrintable(text.pattern.text + u' ' + encodingName(encoding) + u' ' +
                                        QString::fromUtf8(value)));
                }
            }
        }
        QVERIFY(matches > 200 && matches < 1'600);
    }

    void jsonInAStringMayHaveHalfACharacter()
    {
        FieldTree tree;
        QVERIFY(tree.readJson("[\"[\\\"\\\\ud83d\\\",1.50]\"]"));
        const quint32 list = tree.parseJsonInStringNode(1);
        QVERIFY(list != 0 && tree[list + 2].text == "1.50");
    }

    void theQuickWaysAgreeWithTheDecoder()
    {
        QRandomGenerator random(testSeed(37));
        const QByteArrayList pieces{"\"",          "\\",      "\\u0041", "\\ud83d", "\\ud83d\\ude00",
                                    "\\n",         "\\u00G0", ",",       ":",       "{",
                                    "}",           "[",       "]",       " ",       "\n",
                                    "0",           "-",       ".",       "e+",      "é",
                                    "\xc3",        "\x7f",    "\x01",    "null",    "\"a\":1,",
                                    "\xed\xa0\x80"};
        int accepted = 0;
        for (int round = 0; round < 6'000; ++round) {
            QByteArray value = round % 10 == 0 ? QByteArray("some words") : randomMap(random, 0);
            for (int changes = random.bounded(3); changes > 0; --changes)
                value.replace(random.bounded(value.size()), random.bounded(2), pick(random, pieces));
            const DecodedValue decoded = decodeValue(value);
            if (FieldTree quick; quick.readJson(value)) {
                ++accepted;
                QVERIFY2(decoded.encoding.isBare("json") && !decoded.error, value.constData());
                FieldTree general;
                general.read(decoded.datum);
                QCOMPARE(outline(quick), outline(general));
            }
            const QString plain = QString::fromUtf8(pick(random, {"\"a\": 1", "Aé", "up", "1,", "[\n"}));
            for (const QString &text : {randomCondition(random, 0), plain}) {
                QueryMatcher matcher(Query({.pattern = {text}, .inValues = true}), {});
                QVERIFY2(matcher.matchUncounted({.value = value}) ==
                             matcher.matchUncounted({.value = value, .decoded = &decoded}),
                         qPrintable(text + u' ' + QString::fromUtf8(value)));
            }
        }
        QVERIFY(accepted > 2'000 && accepted < 5'000);
        QVERIFY(!FieldTree().readJson(QByteArray(5'000, '[') + QByteArray(5'000, ']')));
    }

    void namesOnlyTheFieldsThatNoValueHas()
    {
        const Query asked = query("@size > 0 or a = 1 or rare = 1 or metadata.label.team = red");
        QueryMatcher matcher(asked, {});
        QVERIFY(matcher.takeTally().missingFields(asked).isEmpty());
        QueryTally tally;
        for (int i = 0; i < 20'000; ++i) {
            const QByteArray value = i == 15'555   ? json("{'a': 1, 'rare': 2}")
                                     : i == 17'777 ? json("{'metadata': {'labels': {'team': 'red'}}}")
                                                   : json(i % 4 == 0 ? "{'a': 2}" : "{'a': 1}");
            QCOMPARE(matcher.match({.key = "/k", .value = value}), Yes);
            if (i % 1'000 == 999)
                tally.merge(matcher.takeTally());
        }
        const FieldPath mistyped{"metadata", "label", "team"};
        const QList<FieldPath> meant{FieldPath{"metadata", "labels", "team"}};
        QCOMPARE(tally.missingFields(asked), (QList<QuerySubject>{{.path = mistyped}}));
        QCOMPARE(tally.seen.similarPaths(mistyped), meant);
        QCOMPARE(tally.seen.similarPaths({"team"}), meant);
        QVERIFY(tally.seen.similarPaths({"nothing"}).isEmpty());
        QVERIFY(tally.seen.sampledValueCount() < 400);
        QCOMPARE(tally.found.find({"A"}).values, (QStringList{QStringLiteral("1"), QStringLiteral("2")}));
    }

    void theOppositeOfAFieldIsNotProposed()
    {
        FieldCatalog catalog;
        catalog.add(decodeValue(json("{'maxReplicas': 1, 'disableLogging': 1}")).datum, {});
        QVERIFY(catalog.similarPaths({"minReplicas"}).isEmpty() &&
                catalog.similarPaths({"enableLogging"}).isEmpty());
        QCOMPARE(catalog.similarPaths({"maxReplcas"}).size(), 1);
    }

    void theCatalogLooksThroughListsAndStaysSmall()
    {
        FieldCatalog catalog;
        catalog.add(decodeValue(json("{'c': [{'i': 'x', 'r': {'m': 1}}, {'i': 'y'}, {'i': 'y'}]}")).datum);
        const QList<FieldCatalog::Field> fields = catalog.fieldsBelow({"C", "0"});
        QCOMPARE(fields.size(), 3);
        QCOMPARE(fields[0].path, (FieldPath{"c", "i"}));
        QCOMPARE(fields[0].count, 1);
        QCOMPARE(fields[0].values, (QStringList{QStringLiteral("y"), QStringLiteral("x")}));
        QVERIFY(fields[1].hasFields && !fields[2].hasFields);
        for (int i = 0; i < 4'000; ++i) {
            const QByteArray number = QByteArray::number(i);
            catalog.add(decodeValue(json("{'id': " + number + ", 'n" + number + "': 1}")).datum);
        }
        QVERIFY(catalog.fieldsBelow({}).size() <= 3'000);
        QVERIFY(catalog.find({"id"}).hasMoreValues);
    }

    void givesCells()
    {
        const QByteArray value = json("{'n': 5, 'c': [{'i': 'a'}, {'i': 'b'}], 'm': {'k':1}, 'long': '" +
                                      QByteArray(500, 'x') + "'}");
        const std::vector<QueryCell> all =
            QueryMatcher(Query(), {})
                .cells(
                    {.key = "/k", .value = value, .version = 2, .lease = 255},
                    subjects({"n", "c.i", "m", "lacking", "@version", "@lease", "@ttl", "@format", "long"}));
        QByteArrayList texts;
        for (const QueryCell &cell : all)
            texts += cell.text.value_or("-");
        QCOMPARE(texts.takeLast().size(), QueryCell::mostBytes);
        QCOMPARE(texts.join('|'), "5|a, b|{\"k\": 1}|-|2|ff|-|JSON");
        QVERIFY(all[0].isNumber && !all[1].isNumber && all[4].isNumber);
    }

    void showsTheLinesThatMatch()
    {
        QCOMPARE(lines("kind = Pod and spec.containers.image ~ nginx and metadata.labels.team = red", pod()),
                 "2 kind: <Pod>|3 metadata:|5   labels:|6     team: <red>|7 spec:|8   containers:|"
                 "10     image: <nginx>:1.25");
        QCOMPARE(lines("image: ng", pod()), "7 spec:|8   containers:|10     <image: ng>inx:1.25");
        const QByteArray value = json("{'a':1,'b':{'c':[2,3]}}");
        QCOMPARE(lines("b.c = 3 or a = 5", value), "3   \"b\": {|4     \"c\": [|6       <3>");
        QCOMPARE(lines("not a = 5", value), "2   \"a\": 1,");
        QCOMPARE(lines("@size > 1", "one\ntwo\n"), "1 one|2 two");
        QCOMPARE(lines("TWO", "one\r\ntwo\r\n"), "2 <two>");

        QueryMatcher matcher(query("nginx"), {});
        QCOMPARE(marked(matcher.excerpt({.value = pod()})), "10 image: <nginx>:1.25");
        const QByteArray wide = QByteArray(100, '.') + "nginx";
        QCOMPARE(marked(matcher.excerpt({.value = wide})),
                 QByteArray("1 …" + QByteArray(24, '.') + "<nginx>"));
        QVERIFY(matcher.excerpt({.key = "/nginx", .value = "x"}).text.isEmpty());
    }

    void neverShowsTheDataOfASecret()
    {
        const QByteArray secret = json(
            "{'apiVersion':'v1','kind':'Secret','metadata':{'name':'db'},'data':{'password':'aHVudGVy'}}");
        for (const QByteArray &value :
             {secret, stored(secret, {"yaml"}), stored(secret, {"cbor", {"gzip"}})}) {
            const QueriedKey key{.key = "/s", .value = value};
            for (const char *const text : {"data.password ~ aHVu", "aHVu"}) {
                QueryMatcher matcher(query(text), {});
                QCOMPARE(matcher.match(key), Yes);
                QByteArray shown = lines(text, value) + matcher.excerpt(key).text;
                for (const QueryCell &cell :
                     matcher.cells(key, subjects({"data.password", "data", "@value"})))
                    shown += cell.text.value_or("");
                QVERIFY2(shown.contains(secretMask) && !shown.contains("aHVu"), shown.constData());
                const FieldCatalog::Field field = matcher.takeTally().found.find({"data", "password"});
                QVERIFY(field.count == 1 && field.values.isEmpty());
            }
        }
    }

    void filtersTheSharedTable()
    {
        const QString path = dataPath(QStringLiteral("inputs/table/rows.jsonl"));
        const QByteArrayList rows = contentOf(path).trimmed().split('\n').mid(1);
        const auto matching = [&rows](const char *text) {
            QByteArray numbers;
            for (qsizetype i = 0; i < rows.size(); ++i) {
                const QString value = QJsonDocument::fromJson(rows[i]).object().value(u"value").toString();
                if (verdict(typed(text), value.toUtf8()) == Yes)
                    numbers += QByteArray::number(i);
            }
            return numbers;
        };
        for (const char *const text : {"status = \"active\"", "status = 'active'", "status == active",
                                       "last > 9,000", "Last > 9000", "last > 9000 and on = true"})
            QVERIFY2(matching(text) == "02", text);
        for (const char *const text : {"status != \"active\"", "status <> active"})
            QVERIFY2(matching(text) == "13", text);
    }

    void findsTheLabelsAndImagesThatKubectlShows()
    {
        const QString folder = dataPath(QStringLiteral("kubernetes/objects"));
        int labels = 0;
        int images = 0;
        for (const QFileInfo &file : QDir(folder).entryInfoList({QStringLiteral("*.bin")})) {
            const QByteArray value = contentOf(file.filePath());
            const QByteArray shown = contentOf(file.filePath().chopped(3) + QLatin1String("json"));
            if (value.startsWith("k8s:enc:"))
                continue;
            const QJsonObject object = QJsonDocument::fromJson(shown).object();
            QStringList texts;
            const QJsonObject given = object[u"metadata"][u"labels"].toObject();
            for (auto label = given.begin(); label != given.end(); ++label, ++labels)
                texts += QuerySubject{.path = {"metadata", "labels", label.key().toUtf8()}}.text() +
                         QLatin1String(" = ") + queryLiteral(label->toString());
            for (const auto &[spec, path] :
                 {std::pair(object[u"spec"], "spec"),
                  std::pair(object[u"spec"][u"template"][u"spec"], "spec.template.spec")}) {
                const QJsonArray containers = spec[u"containers"].toArray();
                for (qsizetype i = 0; i < containers.size(); ++i, ++images) {
                    const QString image = containers[i][u"image"].toString();
                    texts +=
                        QLatin1String(path) + QLatin1String(".containers.image = ") + queryLiteral(image);
                    texts += QLatin1String("image: ") + image;
                }
            }
            for (const QString &text : std::as_const(texts))
                QVERIFY2(verdict({{text}, true}, value) == Yes, qPrintable(file.fileName() + u' ' + text));
            QCOMPARE(verdict(typed("metadata.labels.team = nobody"), value), No);
        }
        QVERIFY(labels > 5 && images > 3);
    }

private:
    static QByteArray json(QByteArray text) { return text.replace('\'', '"'); }

    static QByteArray utf16(const char *text)
    {
        const QString marked = QChar(QChar::ByteOrderMark) + QString::fromUtf8(text);
        return {reinterpret_cast<const char *>(marked.utf16()), 2 * marked.size()};
    }

    static QByteArray stored(const QByteArray &notation, const Encoding &encoding)
    {
        Coding coding(notation);
        return encodeValue({encoding}, parseNotation(coding)).bytes;
    }

    /// In protobuf, as the API server stores it.
    static const QByteArray &pod()
    {
        const auto field = [](int number, const QByteArray &content) {
            return QByteArray(1, char(number << 3 | 2)).append(char(content.size())).append(content);
        };
        static const QByteArray bytes =
            QByteArray("k8s\0", 4) + field(1, field(1, "v1") + field(2, "Pod")) +
            field(2, field(1, field(1, "web") + field(11, field(1, "team") + field(2, "red"))) +
                         field(2, field(2, field(1, "main") + field(2, "nginx:1.25"))));
        return bytes;
    }

    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static QueryText typed(const char *text, KeyPattern::Kind kind = KeyPattern::Kind::Substring)
    {
        return {.pattern = {QString::fromUtf8(text), kind}, .inValues = true};
    }

    static Query query(const char *text) { return Query(typed(text)); }

    static QueryVerdict verdict(const QueryText &text, const QByteArray &value, const Encoding &encoding = {})
    {
        FormatRules rules;
        if (!encoding.isAutomatic())
            rules.set({QStringLiteral("/k*"), encoding});
        return QueryMatcher(Query(text), rules).match({.key = "/key", .value = value});
    }

    static QList<QuerySubject> subjects(const QByteArrayList &texts)
    {
        QList<QuerySubject> all;
        for (const QByteArray &text : texts)
            all += QuerySubject::read(QString::fromUtf8(text)).value_or(QuerySubject());
        return all;
    }

    static QByteArray marked(MatchingLine line)
    {
        for (auto mark = line.marks.rbegin(); mark != line.marks.rend(); ++mark)
            line.text.insert(mark->end, '>').insert(mark->begin, '<');
        return QByteArray::number(line.number) + ' ' + line.text;
    }

    static QByteArray lines(const char *text, const QByteArray &value)
    {
        QByteArrayList all;
        for (const MatchingLine &line :
             QueryMatcher(query(text), {}).matchingLines({.key = "/k", .value = value}))
            all += marked(line);
        return all.join('|');
    }

    static QByteArrayList outline(const FieldTree &tree)
    {
        QByteArrayList nodes;
        for (quint32 at = 0; at < tree.size(); ++at) {
            nodes += QByteArray::number(tree[at].next) + ' ' +
                     (tree[at].hasItems() ? tree.notation(at, 1'000)
                                          : QByteArrayView(tree[at].text).toByteArray());
        }
        return nodes;
    }

    static QByteArray pick(QRandomGenerator &random, const QByteArrayList &choices)
    {
        return choices[random.bounded(choices.size())];
    }

    static QByteArray randomValue(QRandomGenerator &random, int depth)
    {
        const int kind = depth > 2 ? 2 : random.bounded(5);
        if (kind == 0)
            return randomMap(random, depth + 1);
        if (kind > 1)
            return json(pick(random, {"1", "-7", "2.5", "9007199254740993", "true", "null", "'up'", "'UP'",
                                      "'1'", "'Grün'", "''", "'a b'", "'a\\nb'"}));
        QByteArrayList items;
        for (int count = random.bounded(4); count > 0; --count)
            items += randomValue(random, depth + 1);
        return '[' + items.join(',') + ']';
    }

    static QByteArray randomMap(QRandomGenerator &random, int depth)
    {
        QByteArrayList members;
        for (const char *const name : {"a", "A", "b", "a.b", "c"}) {
            if (random.bounded(2) == 0)
                members += '"' + QByteArray(name) + "\":" + randomValue(random, depth);
        }
        return '{' + members.join(',') + '}';
    }

    static QString randomCondition(QRandomGenerator &random, int depth)
    {
        const int kind = depth > 1 ? 3 : random.bounded(8);
        if (kind == 0)
            return QLatin1String("not ") + randomCondition(random, depth + 1);
        if (kind < 3) {
            const QString left = randomCondition(random, depth + 1);
            return u'(' + left + QLatin1String(kind == 1 ? " and " : " or ") +
                   randomCondition(random, depth + 1) + u')';
        }
        QByteArray text = pick(random, {"a", "B", "c", "a.b", "a.0", "b[1].c", "@value"});
        if (random.bounded(8) == 0)
            return QString::fromUtf8("has " + text);
        text += pick(random, {" = ", " != ", " < ", " >= ", " ~ ", " !~ ", " matches "});
        return QString::fromUtf8(text +
                                 pick(random, {"1", "2.5", "9007199254740992", "up", "grün", "true", "b"}));
    }
};

ETCDSCOPE_TEST_MAIN(TestQueryMatcher, QCoreApplication)
#include "tst_querymatcher.moc"

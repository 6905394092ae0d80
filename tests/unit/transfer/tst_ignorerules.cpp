// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ruledcomparison.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCborValue>
#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What a comparison ignores, and what a promotion writes.
class TestIgnoreRules : public QObject
{
    Q_OBJECT

    using Keys = std::map<QByteArray, QByteArray>;

    static IgnoreRules usualRules()
    {
        return IgnoreRules::read(u"cache/, */leader"_s, u"replicas, db.host, limits"_s, u"stg=prod"_s, true);
    }

    /// The word `prod` belongs to the side `to`, which is the target.
    static RuledComparison compare(const Keys &left, const Keys &right,
                                   const std::array<QByteArray, 2> &prefixes = {"/stg/", "/prod/"},
                                   size_t to = 1, bool hasAllKeys = true,
                                   const IgnoreRules &rules = usualRules())
    {
        const auto entry = [&prefixes](size_t side, const Keys::value_type &key) {
            Entry made;
            made.key = prefixes[side] + key.first;
            made.value = key.second;
            return made;
        };
        QList<SharedPair> rows;
        for (const auto &key : left) {
            KeyPair pair{.source = entry(0, key), .name = prefixes[1] + key.first};
            if (const auto other = right.find(key.first); other != right.end())
                pair.there = entry(1, *other);
            if (!pair.there || pair.there->value != key.second)
                rows += std::make_shared<const KeyPair>(pair);
        }
        for (const auto &key : right) {
            if (!left.contains(key.first))
                rows += std::make_shared<const KeyPair>(
                    KeyPair{.source = entry(1, key), .name = prefixes[0] + key.first, .isReversed = true});
        }
        return RuledComparison({rows, rules, prefixes, {}, hasAllKeys, true, to});
    }

    /// A line for each write and each refusal.
    static QByteArray promoted(const RuledComparison &comparison)
    {
        const QByteArrayList causes{"needs", "loses",      "unreadable", "word",
                                    "name",  "unverified", "has parts"};
        QByteArrayList lines;
        for (const ComparedKey &key : comparison.keys()) {
            if (key.change)
                lines += key.change->write.key + '=' + key.change->write.valueAfter().value_or("deleted");
            else if (key.promoted.refusal)
                lines += comparison.targetKey(key) + "=refused: " + causes[int(key.promoted.refusal->cause)];
        }
        return lines.isEmpty() ? "ignored" : lines.join('\n');
    }

    /// Each seed gives one aspect of the value. `word` stands in strings, and only there as a whole word.
    static QJsonObject randomConfig(const QString &word, quint32 ofIgnored, quint32 ofRest, quint32 ofShape)
    {
        QRandomGenerator ignored(ofIgnored);
        QRandomGenerator rest(ofRest);
        QRandomGenerator shape(ofShape);
        const auto text = [](QRandomGenerator &random) {
            const QStringList bits{u"a"_s, u"é"_s, u"\""_s, u"\\"_s, u"\n"_s, u"}"_s, u", "_s, u"7"_s};
            QString made = u"x"_s;
            for (int i = random.bounded(6); i > 0; --i)
                made += bits[random.bounded(bits.size())];
            return made;
        };
        const auto any = [&text](QRandomGenerator &random) {
            return std::array<QJsonValue, 5>{random.bounded(99), text(random), QJsonValue(),
                                             QJsonArray{text(random), 1},
                                             QJsonObject{{u"n"_s, text(random)}}}[random.bounded(5)];
        };
        QJsonArray users;
        for (int i = shape.bounded(4); i > 0; --i) {
            const QJsonObject user{{u"name"_s, u"u%1"_s.arg(i)}, {u"password"_s, text(ignored)}};
            users.insert(rest.bounded(users.size() + 1), user);
        }
        QJsonObject config{{u"db"_s, QJsonObject{{u"host"_s, any(ignored)}, {u"port"_s, rest.bounded(9)}}},
                           {u"url"_s, u"pg://app:p%1@db.%2/orders_%2"_s.arg(ignored.bounded(99)).arg(word)},
                           {u"note"_s, u"%1\n%2 product stgx"_s.arg(text(rest), word)},
                           {u"users"_s, users},
                           {u"other"_s, any(rest)}};
        if (shape.bounded(2) == 0 || (word == u"prod" && ignored.bounded(2) == 0))
            config[u"replicas"] = any(ignored);
        return config;
    }

private slots:
    void promotesValues_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("source");
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const char *key, const QByteArray &source,
                            const QByteArray &target, const QByteArray &expected) {
            QTest::newRow(name) << QByteArray(key) << source << target << expected;
        };
        row("JSON", "k", R"({"replicas":1, "a":"x.stg","b":2})", R"({"b":1,"replicas":3.0,"a":"x.prod"})",
            R"({"replicas":3.0, "a":"x.prod","b":2})");
        row("YAML", "k", "# stg\nlimits:\n  cpu: 1\nb: 2\npassword: a\n",
            "limits:\n  cpu: 4\n  mem: 8\nb: 1\npassword: 'x''y'\n",
            "# prod\nlimits:\n  cpu: 4\n  mem: 8\nb: 2\npassword: 'x''y'\n");
        row("TOML", "k.toml", "b = 2\n[db]\nhost = \"a\"\n[limits]\ncpu = 1\n",
            "b = 1\n[db]\nhost = 'z'\n[limits]\ncpu = 4\n", "b = 2\n[db]\nhost = 'z'\n[limits]\ncpu = 4\n");
        row("INI", "k.ini", "[db]\nhost = a\nb = 2\n[limits]\ncpu = 1\n",
            "[db]\nhost = z\nb = 1\n[limits]\ncpu = 4\n", "[db]\nhost = z\nb = 2\n[limits]\ncpu = 4\n");
        row("XML", "k.xml", "<c replicas='1'><db><host>a</host></db><b>2</b></c>",
            "<c replicas='3'><db><host>z</host></db><b>1</b></c>",
            "<c replicas='3'><db><host>z</host></db><b>2</b></c>");
        row("properties", "k.properties", "db.host=a\nb=2\n", "db.host=z\nb=1\n", "db.host=z\nb=2\n");
        row("env", "k.env", "REPLICAS=1\nDB_PASSWORD=a\nB=2\n", "REPLICAS=3\nDB_PASSWORD=\"z z\"\nB=1\n",
            "REPLICAS=3\nDB_PASSWORD=\"z z\"\nB=2\n");
        row("URL", "k", "pg://u:one@stg:2/x", "pg://u:two@prod:1/x", "pg://u:two@prod:2/x");
        const auto packed = [](const QByteArray &json) {
            return wrapValue({.encoding = {"json", {"gzip"}}, .layers = {{}, {}}}, json);
        };
        row("gzip", "k", packed(R"({"replicas":1,"b":2})"), packed(R"({"replicas":3,"b":1})"),
            packed(R"({"replicas":3,"b":2})"));
        const auto secret = [](const char *data, const char *type) {
            return QByteArray(R"({"kind":"Secret","data":{"a":"%1"},"type":"%2"})")
                .replace("%1", data)
                .replace("%2", type);
        };
        row("Kubernetes Secret", "k", secret("YQ==", "new"), secret("eg==", "old"), secret("eg==", "new"));

        row("whole secret", "db/password", "one", "two", "ignored");
        row("pattern", "cache/a", "1", "2", "ignored");
        row("pattern of the full key", "leader", "1", "2", "ignored");
        row("only words", "k", "db_stg product", "db_prod product", "ignored");
        row("only a field of one side", "k", R"({"replicas":1, "b":2})", R"({"b":2})", "ignored");
        row("only a last field of one side", "k", "a: 1\nb: 2\n", "a: 1\nb: 2\nreplicas: 1\n", "ignored");
        row("a comment counts", "k", "a: 1 # new\nreplicas: 1\n", "a: 1\nreplicas: 2\n",
            "a: 1 # new\nreplicas: 2\n");
        row("part of a word", "k", "stgx", "prodx", "stgx");
        row("crossed words", "k", "x prod", "x stg", "x prod");

        row("field of the source", "k", R"({"replicas":1,"b":2})", R"({"b":1})", "refused: needs");
        row("first field of the target", "k", R"({"b":2})", R"({"replicas":1,"b":1})",
            R"({"replicas":1,"b":2})");
        row("last field of the target", "k", "{\n  \"b\": 2\n}", "{\n  \"b\": 1,\n  \"limits\": [1]\n}",
            "{\n  \"b\": 2,\n  \"limits\": [1]\n}");
        row("only field of the target", "k", R"({"db":{},"b":2})", R"({"db":{"host":"z"},"b":1})",
            R"({"db":{"host":"z"},"b":2})");
        row("secret of the target", "k", R"({"b":2})", R"({"password":"x"})", R"({"password":"x","b":2})");
        row("only a secret of the target", "k", R"({"b":2})", R"({"b":2,"password":"x"})", "ignored");
        row("YAML of the target", "k", "a: 2 # two\r\nb: 1\r\n",
            "a: 1\r\nlimits:\r\n  cpu: 4\r\nreplicas: 3 # many\r\nb: 1\r\n",
            "a: 2 # two\r\nlimits:\r\n  cpu: 4\r\nreplicas: 3 # many\r\nb: 1\r\n");
        row("YAML item of the target", "k.yaml", "u:\n- name: a\n  b: 2\n",
            "u:\n- password: x\n  name: a\n  b: 1\n", "u:\n- password: x\n  name: a\n  b: 2\n");
        row("TOML of the target", "k.toml", "[db]\nb = 2\n", "replicas = 3\n[db]\nb = 1\nhost = 'z'\n",
            "replicas = 3\n[db]\nb = 2\nhost = 'z'\n");
        row("INI of the target", "k.ini", "[db]\n[x]\nb = 2\n", "[db]\nhost = z\n[x]\nb = 1\n",
            "[db]\nhost = z\n[x]\nb = 2\n");
        row("properties of the target", "k.properties", "b=2", "b=1\ndb.host=z", "b=2\ndb.host=z");
        row("env of the target", "k.env", "export B=2\n", "export B=1\nexport REPLICAS=3\n",
            "export B=2\nexport REPLICAS=3\n");
        row("XML of the target", "k.xml", "<c><db><b>2</b></db></c>",
            "<c replicas='3'><db><b>1</b><host>z</host></db></c>",
            "<c replicas='3'><db><b>2</b><host>z</host></db></c>");
        row("gzip of the target", "k", packed(R"({"b":2})"), packed(R"({"replicas":3,"b":1})"),
            packed(R"({"replicas":3,"b":2})"));
        row("no place for the field", "k", R"({"b":2})", R"({"db":{"host":"z"},"b":1})", "refused: loses");
        row("broken", "k", R"({"replicas":1,,"b":2})", R"({"replicas":3,"b":1})", "refused: unreadable");
        row("both words", "k", "stg from prod 2", "prod from prod 1", "refused: word");
        row("a word that both have", "k", "stg stg prod 2", "prod prod stg 1", "refused: word");
        row("alias", "k", "a: &x 1\nreplicas: *x\n", "a: &x 3\nreplicas: *x\n", "refused: unverified");
        row("nested JSON", "k", "{\"db\":\"{\\\"host\\\":1}\",\"b\":2}",
            "{\"db\":\"{\\\"host\\\":3}\",\"b\":1}", "refused: unverified");
        row("another item", "k", R"([{"u":"a","password":"x"},{"u":"b","password":"y"}])",
            R"([{"u":"c","password":"p"},{"u":"b","password":"q"}])", "refused: needs");
    }

    void promotesValues()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, source);
        QFETCH(const QByteArray, target);
        QFETCH(const QByteArray, expected);
        const QByteArray line =
            expected == "ignored" ? expected : QByteArray("/prod/" + key + '=' + expected);
        QCOMPARE(promoted(compare({{key, source}}, {{key, target}})), line);
        QCOMPARE(promoted(compare({{key, target}}, {{key, source}}, {"/prod/", "/stg/"}, 0)), line);
    }

    void wordsPairTheNamesOfKeys()
    {
        const Keys left{{"stg/db", "2"}, {"stg/same", "1"}, {"stg/new", "at stg"}};
        const Keys right{{"prod/db", "1"}, {"prod/same", "1"}, {"prod/old", "1"}};
        const RuledComparison comparison = compare(left, right, {"/", "/"});
        QCOMPARE(promoted(comparison), "/prod/db=2\n/prod/new=at prod\n/prod/old=deleted");
        QCOMPARE(promoted(compare(right, left, {"/", "/"}, 0)), promoted(comparison));
        QCOMPARE(comparison.counts().corrections, (std::array<qint64, 4>{1, -2, -2, 1}));
        // A query may have left the counterparts out.
        QCOMPARE(promoted(compare(left, right, {"/", "/"}, 1, false)),
                 "/prod/db=2\n/prod/new=refused: name\n/prod/old=refused: name");
    }

    void pairedNamesCompareExpiriesLikeOtherKeys()
    {
        const auto differ = [](qint64 seconds, qint64 otherSeconds) {
            const auto row = [](const QByteArray &key, qint64 time, bool isReversed) {
                KeyPair pair{.source = {.key = key, .value = "1"}, .name = key, .isReversed = isReversed};
                pair.source.lease = time == 0 ? 0 : 7;
                pair.seconds = time;
                return std::make_shared<const KeyPair>(pair);
            };
            const RuledComparison comparison(
                {{row("/stg/db", seconds, false), row("/prod/db", otherSeconds, true)},
                 usualRules(),
                 {"/", "/"}});
            return comparison.keys().at(0).pair->hasOtherExpiry;
        };
        QVERIFY(differ(60, 30));
        QVERIFY(differ(60, 0));
        QVERIFY(!differ(60, 60));
        // The TTL of a lease that has ended is unknown.
        QVERIFY(!differ(SourcePart::ended, 60));
        QVERIFY(!differ(60, SourcePart::ended));
    }

    void theDataDoesNotDecideTheDirection()
    {
        QCOMPARE(promoted(compare({{"url", "giftcards.stg.internal"}}, {}, {"/", "/"})),
                 "/url=giftcards.prod.internal");
        QCOMPARE(promoted(compare({{"a", "prod prod"}, {"b", "stg"}}, {{"c", "stg stg"}}, {"/", "/"})),
                 "/a=prod prod\n/b=prod\n/c=deleted");
    }

    void aKeyWithIgnoredPartsIsNotDeleted()
    {
        QCOMPARE(promoted(compare({}, {{"b", R"({"replicas":1})"}})), "/prod/b=refused: has parts");
    }

    void aMissingValueIsEmptyInTheEdit_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("source");
        QTest::addColumn<QByteArray>("edit");
        const auto row = [](const char *key, const QByteArray &source, const QByteArray &edit) {
            QTest::newRow(key) << QByteArray(key) << source << edit;
        };
        row("k.json", R"({"a":"x.stg","password":"hunter2"})", R"({"a":"x.prod","password":""})");
        row("k.yaml", "a: stg\npassword: |\n  hunter2\nb: 1\n", "a: prod\npassword: \"\"\nb: 1\n");
        row("k.toml", "password = 'hunter2'\n", "password = \"\"\n");
        row("k.env", "A=stg\nDB_PASSWORD=hunter2\n", "A=prod\nDB_PASSWORD=\n");
        row("k.xml", "<c><password>hunter2</password></c>", "<c><password></password></c>");
        row("url", "pg://u:hunter2@db.stg/x", "pg://u:@db.prod/x");
        row("db/password", "hunter2", "");
        row("inside a field", R"({"limits":{"token":"hunter2"}})", R"({"limits":""})");
    }

    void aMissingValueIsEmptyInTheEdit()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, source);
        QFETCH(const QByteArray, edit);
        const RuledComparison comparison = compare({{key, source}}, {});
        QCOMPARE(promoted(comparison), QByteArray("/prod/" + key + "=refused: needs"));
        QCOMPARE(comparison.keys()[0].promoted.value.value_or("no edit"), edit);
    }

    void notesSayWhatTheRulesDidAndNameNoSecret()
    {
        const auto notesOf = [](const RuledComparison &comparison) {
            QByteArrayList lines;
            for (const PromotionNote &note : comparison.keys()[0].promoted.notes)
                lines += QByteArray::number(note.line) + ':' + note.inSource + '>' + note.targetWord;
            return lines.join(' ');
        };
        const Keys source{{"k.yaml", "replicas: 2\nb: 2\nat: db.stg\npassword: 1234\n"}};
        const Keys target{{"k.yaml", "replicas: 6\nb: 1\nat: db.prod\npassword: 5678\n"}};
        QCOMPARE(notesOf(compare(source, target)), "0:2> 2:stg>prod 3:>");
        QCOMPARE(
            notesOf(compare(source, target, {}, 1, true, IgnoreRules::read({}, u"password"_s, {}, false))),
            "3:>");
    }

    void aFieldIsFoundBesideAShorterName()
    {
        QFile file(dataPath(u"inputs/everyday/log4j.properties"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        KeyPair pair{.source = {.key = "/log4j.properties", .value = file.readAll()},
                     .name = "/log4j.properties"};
        pair.there = pair.source;
        pair.there->value.replace("shop.log", "prod.log").replace("INFO", "WARN");
        const RuledComparison comparison({{std::make_shared<const KeyPair>(pair)},
                                          IgnoreRules::read({}, u"log4j.appender.file.File"_s, {}, false)});
        QCOMPARE(promoted(comparison),
                 "/log4j.properties=" + pair.source.value.replace("shop.log", "prod.log"));
        QCOMPARE(comparison.unmatchedRules(), QStringList());
    }

    void namesTheRulesThatMatchNothing()
    {
        QCOMPARE(compare({{"k", "1"}}, {{"k", "2"}}, {"/", "/"}).unmatchedRules().join(u' '),
                 u"*/leader cache/* replicas db.host limits stg=prod"_s);
        // One key matches both patterns, and a key of one side counts too.
        const Keys left{{"cache/leader", R"({"limits":1})"}, {"new", R"({"replicas":1})"}};
        QCOMPARE(compare(left, {}).unmatchedRules(), QStringList{u"db.host"_s});
    }

    void mistakesAreNamed()
    {
        for (const QString &words : {u"stg"_s, u"a="_s, u"a=a"_s, u"a=b=c"_s, u"prod=dev"_s})
            QCOMPARE(IgnoreRules::read({}, {}, u"stg = prod, "_s + words, false).mistake, words);
        QCOMPARE(IgnoreRules::read({}, u"a.b, @size"_s, {}, false).mistake, u"@size"_s);
    }

    /// Qt's own parsers read the result, as JSON and as CBOR.
    void randomPromotionsKeepTheIgnoredParts()
    {
        for (int seed = 0; seed < std::max(300, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed) {
            QRandomGenerator random(testSeed(seed));
            const std::array<quint32, 5> s{random(), random(), random(), random(), random()};
            const bool isCbor = seed % 3 == 0;
            const auto bytesOf = [&](const QJsonObject &config) {
                return isCbor
                           ? QCborValue(QCborKnownTags::Signature, QCborValue::fromJsonValue(config)).toCbor()
                           : QJsonDocument(config).toJson(QJsonDocument::JsonFormat(random.bounded(2)));
            };
            const Keys source{{"k", bytesOf(randomConfig(u"stg"_s, s[0], s[1], s[4]))}};
            const Keys target{{"k", bytesOf(randomConfig(u"prod"_s, s[2], s[3], s[4]))}};
            const size_t to = seed % 2;
            const QByteArray line = to == 1 ? promoted(compare(source, target))
                                            : promoted(compare(target, source, {"/prod/", "/stg/"}, 0));
            const QByteArray value = line == "ignored" ? target.at("k") : line.mid(line.indexOf('=') + 1);
            const QJsonObject written =
                isCbor ? QCborValue::fromCbor(value).taggedValue().toJsonValue().toObject()
                       : QJsonDocument::fromJson(value).object();
            QVERIFY2(written == randomConfig(u"prod"_s, s[2], s[1], s[4]),
                     QByteArray("seed " + QByteArray::number(seed) + ": " + line).constData());
            QCOMPARE(promoted(compare(source, {{"k", value}})), "ignored");
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestIgnoreRules, QCoreApplication)
#include "tst_ignorerules.moc"

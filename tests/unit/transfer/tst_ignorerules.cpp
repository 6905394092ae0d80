// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ruledcomparison.h"
#include "core/values/valuedecoder.h"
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
        return IgnoreRules::read(u"cache/, */leader"_s, u"replicas, db.host, limits"_s, u"prod=stg"_s, true);
    }

    /// The prefixes tell which word belongs to which side.
    static RuledComparison compare(const Keys &left, const Keys &right,
                                   const std::array<QByteArray, 2> &prefixes = {"/stg/", "/prod/"},
                                   bool hasAllKeys = true)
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
        return RuledComparison({rows, usualRules(), prefixes, {}, hasAllKeys});
    }

    /// A line for each write and each refusal.
    static QByteArray promoted(const RuledComparison &comparison, size_t to, bool deletes = false)
    {
        const RuledComparison::Promotion promotion = comparison.promote(comparison.rows(), to, deletes);
        const QByteArrayList causes{"field", "secret", "unreadable", "word", "name", "unverified"};
        QByteArrayList lines;
        for (const SharedChange &change : changesOfComparison(promotion.rows, to == 0, deletes))
            lines += change->write.key + '=' + change->write.valueAfter().value_or("deleted");
        for (const PromotionRefusal &refusal : promotion.refusals)
            lines += refusal.key + "=refused: " + causes[int(refusal.cause)];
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
        if (shape.bounded(2) == 0)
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

        row("field of the source", "k", R"({"replicas":1,"b":2})", R"({"b":1})", "refused: field");
        row("field of the target", "k", R"({"b":2})", R"({"replicas":1,"b":1})", "refused: field");
        row("secret of the target", "k", R"({"b":2})", R"({"password":"x"})", "refused: secret");
        row("broken", "k", R"({"replicas":1,,"b":2})", R"({"replicas":3,"b":1})", "refused: unreadable");
        row("both words", "k", "stg from prod 2", "prod from prod 1", "refused: word");
        row("a word that both have", "k", "stg stg prod 2", "prod prod stg 1", "refused: word");
        row("alias", "k", "a: &x 1\nreplicas: *x\n", "a: &x 3\nreplicas: *x\n", "refused: unverified");
        row("nested JSON", "k", "{\"db\":\"{\\\"host\\\":1}\",\"b\":2}",
            "{\"db\":\"{\\\"host\\\":3}\",\"b\":1}", "refused: unverified");
        row("another item", "k", R"([{"u":"a","password":"x"},{"u":"b","password":"y"}])",
            R"([{"u":"c","password":"p"},{"u":"b","password":"q"}])", "refused: secret");
    }

    void promotesValues()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, source);
        QFETCH(const QByteArray, target);
        QFETCH(const QByteArray, expected);
        const QByteArray line =
            expected == "ignored" ? expected : QByteArray("/prod/" + key + '=' + expected);
        const Keys stg{{key, source}, {"words", "stg stg"}};
        const Keys prod{{key, target}, {"words", "prod prod"}};
        QCOMPARE(promoted(compare(stg, prod), 1), line);
        QCOMPARE(promoted(compare(prod, stg, {"/prod/", "/stg/"}), 0), line);
    }

    void wordsPairTheNamesOfKeys()
    {
        const Keys left{{"stg/db", "2"}, {"stg/same", "1"}, {"stg/new", "at stg"}};
        const Keys right{{"prod/db", "1"}, {"prod/same", "1"}, {"prod/old", "1"}};
        const RuledComparison comparison = compare(left, right, {"/", "/"});
        QCOMPARE(promoted(comparison, 1, true), "/prod/db=2\n/prod/new=at prod\n/prod/old=deleted");
        QCOMPARE(promoted(comparison, 0), "/stg/db=1\n/stg/old=1");
        QCOMPARE(comparison.counts().hidden, 1);
        QCOMPARE(comparison.counts().different, 1);
        QCOMPARE(comparison.counts().only, (std::array<qint64, 2>{-2, -2}));
        // A query may have left the counterparts out.
        QCOMPARE(promoted(compare(left, right, {"/", "/"}, false), 1, true),
                 "/prod/db=2\n/prod/new=refused: name\n/prod/old=refused: name");
    }

    void refusesKeysOfOneSideWithIgnoredParts()
    {
        const RuledComparison comparison =
            compare({{"a", R"({"password":"x"})"}}, {{"b", R"({"replicas":1})"}});
        QCOMPARE(promoted(comparison, 1, true), "/prod/a=refused: secret\n/prod/b=refused: field");
        QCOMPARE(promoted(compare({{"a", "prod"}}, {}, {"/", "/"}), 1), "/a=refused: word");
    }

    void outlinesHideWhatIsIgnoredAndUnmaskNothing()
    {
        const RuledComparison comparison = compare({{"k", R"({"replicas":1,"a":"stg","b":2})"}},
                                                   {{"k", R"({"replicas":3,"a":"prod","b":1})"}});
        QCOMPARE(comparison.outlinesOf(*comparison.rows()[0])->at(1),
                 R"({"replicas":"‹ignored›","a":"prod↔stg","b":1})");
        KeyPair pair = *comparison.rows()[0];
        pair.source.value = R"({"b":1,"env":[{"name":"PASSWORD","value":"hunter2"}]})";
        pair.there->value = R"({"b":2,"env":[{"name":"TOKEN","value":"hunter3"}]})";
        const RuledComparison unnamed(
            {{std::make_shared<const KeyPair>(pair)}, IgnoreRules::read({}, u"env.name"_s, {}, false)});
        QVERIFY(!unnamed.outlinesOf(*unnamed.rows()[0]));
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
        QCOMPARE(promoted(comparison, 1),
                 "/log4j.properties=" + pair.source.value.replace("shop.log", "prod.log"));
        QCOMPARE(comparison.unmatchedRules(), QStringList());
    }

    void namesTheRulesThatMatchNothing()
    {
        QCOMPARE(compare({{"k", "1"}}, {{"k", "2"}}, {"/", "/"}).unmatchedRules().join(u' '),
                 u"*/leader cache/* replicas db.host limits prod=stg"_s);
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
            const QByteArray line = to == 1 ? promoted(compare(source, target), 1)
                                            : promoted(compare(target, source, {"/prod/", "/stg/"}), 0);
            const QByteArray value = line == "ignored" ? target.at("k") : line.mid(line.indexOf('=') + 1);
            const QJsonObject written =
                isCbor ? QCborValue::fromCbor(value).taggedValue().toJsonValue().toObject()
                       : QJsonDocument::fromJson(value).object();
            QVERIFY2(written == randomConfig(u"prod"_s, s[2], s[1], s[4]),
                     QByteArray("seed " + QByteArray::number(seed) + ": " + line).constData());
            QCOMPARE(promoted(compare(source, {{"k", value}}), 1), "ignored");
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestIgnoreRules, QCoreApplication)
#include "tst_ignorerules.moc"

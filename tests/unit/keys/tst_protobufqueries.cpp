// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablecontents.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/keys/query/querymatcher.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Queries and tables on protobuf with a schema. ETCDSCOPE_SEEDS=100 tries more random messages.
class TestProtobufQueries : public QObject
{
    Q_OBJECT

    static QString besideThisFile(const QString &name) { return dataPath(u"../unit/keys/"_s + name); }

    static FormatRules rulesOf(const QString &schema, const QString &message)
    {
        FormatRules rules;
        rules.set({u"*"_s, {"protobuf", {}, schema, message}});
        return rules;
    }

    static TableContents nodes(const QString &filter)
    {
        const std::vector<Entry> entries{
            {.key = "/1", .value = QByteArray::fromHex("0801120464622d611801"), .modRevision = 2},
            {.key = "/2", .value = QByteArray::fromHex("0802120464622d6218022001"), .modRevision = 3},
            {.key = "/3", .value = QByteArray::fromHex("08031802"), .modRevision = 4},
            {.key = "/4", .value = "", .modRevision = 5}};
        return TableContents{.layout = {.scope = {"/"}}}.updated(
            {.read = {{KeyRange::prefix("/"), entries}},
             .choices = {rulesOf(dataPath(u"inputs/decoded/node.proto"_s), u"shop.Node"_s)},
             .query = {.filter = {{filter}}}},
            StopToken());
    }

private slots:
    void defaultsAndAliasesMatch_data()
    {
        QTest::addColumn<QByteArray>("found");
        QTest::newRow("role = PRIMARY") << "/1"_ba;
        QTest::newRow("role = OLD_NAME") << "/1"_ba;
        QTest::newRow("role != OLD_NAME") << "/2/3/4"_ba;
        QTest::newRow("host = ''") << "/3/4"_ba;
        QTest::newRow("state = READY") << "/1/3/4"_ba;
        QTest::newRow("id < 1") << "/4"_ba;
    }

    void defaultsAndAliasesMatch()
    {
        const TableContents table = nodes(QString::fromUtf8(QTest::currentDataTag()));
        QByteArray found;
        for (const int index : table.shown)
            found += table.rows[index]->entry.key;
        QTEST(found, "found");
    }

    void cellsShowDefaultsAndAnEditAddsOnlyItsField()
    {
        const TableContents table = nodes({});
        QCOMPARE(table.layout.fields, (QList<FieldPath>{{"id"}, {"host"}, {"role"}, {"state"}}));
        QCOMPARE(table.rows[0]->cells[2].text, "PRIMARY");
        QCOMPARE(table.rows[0]->cells[3].text, "READY");
        const DecodedValue third = table.layout.decode("/3", table.rows[2]->value());
        QCOMPARE(table.layout.withCell(third, {"state"}, "DROPPING", true).bytes.toHex(), "080318022001");
        QCOMPARE(table.layout.withCell(third, {"role"}, "OLD_NAME", true).bytes.toHex(), "08031801");
    }

    void aScalarThatIsStoredTwiceHasItsLastValue()
    {
        const Encoding node{"protobuf", {}, besideThisFile(u"random.proto"_s), u"Node"_s};
        const DecodedValue twice = decodeValue(QByteArray::fromHex("08011201610802"), node);
        QCOMPARE(twice.datum.find("small")->text, "2");
        QCOMPARE(withField(twice, {"small"}, "3", false).bytes.toHex(), "0803120161");
        QCOMPARE(withField(twice, {"host"}, "b", false).bytes.toHex(), "08011201620802");
    }

    void aSchemaWithAnEditionIsReadOrNamesTheCause()
    {
        const DecodedValue value =
            decodeValue(QByteArray::fromHex("0a0178"),
                        {"protobuf", {}, dataPath(u"inputs/everyday/edition.proto"_s), u"t.M"_s});
        if (value.error) // it depends on the version of the library
            QVERIFY2(value.error->detail.contains(u"edition.proto: protobuf editions are not supported"),
                     qPrintable(value.error->detail));
        else
            QCOMPARE(value.datum.find("name")->text, "x");
    }

    void defaultsCountAgainstTheLimits()
    {
        const Encoding node{"protobuf", {}, besideThisFile(u"random.proto"_s), u"Node"_s};
        const DecodedValue emptyPeers = decodeValue(QByteArray::fromHex("820100").repeated(100), node);
        QVERIFY(expandedFields(emptyPeers, false, {})->datum.find("peers"));
        QVERIFY(expandedFields(emptyPeers, false, {.items = 1'000})->datum.hasTag("alias"));
    }

    void answersAgreeWithPython()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs Python's protobuf");
        const QString python = u"/usr/bin/python3"_s;
        if (QProcess::execute(python, {u"-c"_s, u"import google.protobuf"_s}) != 0)
            QSKIP("Python's protobuf is not installed, see ./dev");
        const FormatRules rules = rulesOf(besideThisFile(u"random.proto"_s), u"Node"_s);
        for (int seed = 1; seed <= qMax(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed) {
            QProcess judge;
            judge.setProcessChannelMode(QProcess::ForwardedErrorChannel);
            judge.start(python, {besideThisFile(u"protobufcases.py"_s), QString::number(testSeed(seed))});
            QVERIFY(judge.waitForFinished(60'000) && judge.exitCode() == 0);
            const QByteArrayList lines = judge.readAllStandardOutput().chopped(1).split('\n');
            QVERIFY(lines.size() > 1'000);
            for (const QByteArray &line : lines) {
                const QByteArrayList parts = line.split('\t');
                const QByteArray value = QByteArray::fromHex(parts[0]);
                const Query query({.pattern = {QString::fromUtf8(parts[1])}});
                QVERIFY2(query.kind() == Query::Kind::Condition, line.constData());
                QVERIFY2(QueryMatcher(query, rules).match({.key = "/k", .value = value}) ==
                             (parts[2] == "1" ? QueryVerdict::Yes : QueryVerdict::No),
                         line.constData());
            }
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestProtobufQueries, QCoreApplication)
#include "tst_protobufqueries.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/conflicts.h"
#include "core/values/content/compare/resolution.h"
#include "core/values/content/compare/valuemerge.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Merging texts that have members. In the seeded test, Python's parsers are the judge.
class TestTextMerge final : public QObject
{
    Q_OBJECT

    using Choice = Resolution::Choice;

    /// Takes `choices` in turn, as often as there are conflicts.
    static QByteArray resolved(const Conflicts &found, const QList<Choice> &choices)
    {
        Resolution result(found.merge);
        for (qsizetype i = 0; i < found.merge.conflicts; ++i)
            result.accept(i, choices[i % choices.size()]);
        return found.encodeResolvedText(result.text()).bytes;
    }

    static void addRow(const char *name, const QByteArrayList &texts) { QTest::newRow(name) << texts; }

private slots:
    void pythonAgreesWithSeededMerges_data()
    {
        QTest::addColumn<QByteArray>("format");
        QTest::addColumn<QByteArray>("key");
        for (const QByteArray format : {"json", "yaml", "toml", "ini", "env"}) {
            QTest::addRow("%s by its key", format.constData()) << format << QByteArray("/app." + format);
            QTest::addRow("%s by its content", format.constData()) << format << QByteArray("/app");
        }
    }
    void pythonAgreesWithSeededMerges()
    {
        QFETCH(const QByteArray, format);
        QFETCH(const QByteArray, key);
        if (outputOf("/usr/bin/python3 -c 'import tomllib, yaml; print(1)'").isEmpty())
            QSKIP("needs Python 3.11 and python3-yaml");
        const QByteArray script = "/usr/bin/python3 -B merges.py ";
        const QByteArray seed = QByteArray::number(testSeed(key.size()));
        const QJsonArray cases =
            QJsonDocument::fromJson(outputOf(script + "cases " + format + ' ' + seed)).array();
        QJsonArray results;
        for (const auto &one : cases) {
            QJsonObject result = one.toObject();
            const auto text = [&result](QStringView side) { return result.value(side).toString().toUtf8(); };
            const ValueMerge merge = mergeValues(text(u"base"), text(u"mine"), text(u"theirs"), {.key = key});
            const Conflicts found =
                findConflicts(text(u"base"), text(u"mine"), text(u"theirs"), {.key = key});
            QCOMPARE(found.merge.conflicts == 0, merge.isWhole);
            result[u"isWhole"] = merge.isWhole;
            result[u"merged"] = QString::fromUtf8(merge.bytes);
            result[u"resolved"] =
                QJsonArray{QString::fromUtf8(resolved(found, {Choice::Mine})),
                           QString::fromUtf8(resolved(found, {Choice::Theirs})),
                           QString::fromUtf8(resolved(found, {Choice::Theirs, Choice::Mine}))};
            results += result;
        }
        const QByteArray verdict = outputOf(script + "judge " + format, QJsonDocument(results).toJson());
        QVERIFY2(verdict == "ok\n", verdict.constData());
    }

    void aMemberThatBothSidesAddIsOneConflict()
    {
        const auto text = [](const char *members) {
            return QJsonDocument::fromJson(QByteArray(R"({"a": [3, 13], "z": 1)") + members + '}').toJson();
        };
        const QByteArray list = text(R"(, "port": [1, 11])");
        const QByteArray number = text(R"(, "port": 3)");
        for (const Conflicts &found : {findConflicts(text(""), list, number, {.key = "/app.json"}),
                                       findConflicts(text(""), number, list, {.key = "/app.json"})}) {
            QCOMPARE(found.merge.conflicts, 1);
            QCOMPARE(resolved(found, {Choice::Theirs, Choice::Mine}).count("port"), 1);
        }
    }

    void commentsAndLayoutStay_data()
    {
        QTest::addColumn<QByteArrayList>("texts"); // base, mine, theirs, merged
        addRow("neighbours in YAML",
               {"a: 1 # one\nb: 1\n", "a: 2 # one\nb: 1\n", "a: 1 # one\nb: 3\n", "a: 2 # one\nb: 3\n"});
        addRow("moved and changed", {"A=1\n# why\nB=1\nC=1\n", "A=1\n# why\nB=2\nC=1\n",
                                     "A=1\nC=1\n# why\nB=1\n", "A=1\nC=1\n# why\nB=2\n"});
        addRow("both add the same", {"A=1\nB=1\n", "N=1\nA=1\nB=1\n", "A=1\nB=1\nN=1\n", "N=1\nA=1\nB=1\n"});
        addRow("no last line end", {"A=1\r\nB=1", "A=1\r\nB=2", "A=1\r\nB=1\r\nC=3", "A=1\r\nB=2\r\nC=3"});
        addRow("a setting stays above a new section",
               {"a = 1\nb = 1\n", "a = 1\nb = 1\nc = 2\n", "a = 1\nb = 1\n[t]\nx = 3\n",
                "a = 1\nb = 1\nc = 2\n[t]\nx = 3\n"});
        addRow("a new header does not take over their new setting",
               {"[a]\nx = 1\ny = 1\n", "[a]\nx = 1\n[b]\ny = 1\n", "[a]\nx = 1\ny = 1\nn = 1\n",
                "[a]\nx = 1\nn = 1\n[b]\ny = 1\n"});
        addRow("dotted names in TOML", {"[a.b]\nx.y = 1\nx.z = 1\n", "[a.b]\nx.y = 2\nx.z = 1\n",
                                        "[a.b]\nx.y = 1\nx.z = 3\n", "[a.b]\nx.y = 2\nx.z = 3\n"});
        addRow("names that are repeated on purpose",
               {"[Service]\nEnv=a\nEnv=b\nUser=u\n", "[Service]\nEnv=a\nEnv=b\nEnv=c\nUser=u\n",
                "[Service]\nEnv=a\nEnv=b\nUser=v\n", "[Service]\nEnv=a\nEnv=b\nEnv=c\nUser=v\n"});
        addRow("an item is added beside an edited one",
               {"l:\n- n: a\n  v: 1\n  w: 1\n", "l:\n- n: a\n  v: 2\n  w: 1\n",
                "l:\n- n: a\n  v: 1\n  w: 1\n- n: b\n", "l:\n- n: a\n  v: 2\n  w: 1\n- n: b\n"});
        addRow("JSON with comments", {"{\n\"a\":1,\n// b\n\"b\":1\n}", "{\n\"a\":2,\n// b\n\"b\":1\n}",
                                      "{\n\"a\":1,\n// b\n\"b\":3\n}", "{\n\"a\":2,\n// b\n\"b\":3\n}"});
    }
    void commentsAndLayoutStay()
    {
        QFETCH(const QByteArrayList, texts);
        for (const Encoding &encoding : {Encoding{"text"}, {"text", {"gzip"}}}) {
            const auto stored = [&](int i) { return wrapValue({encoding}, texts[i]); };
            const ValueMerge merge = mergeValues(stored(0), stored(1), stored(2));
            QCOMPARE(decodeValue(merge.bytes).layers.last(), texts[3]);
            QVERIFY(merge.isWhole);
        }
    }

    void linesThatMergeCanStillCollide_data()
    {
        QTest::addColumn<QByteArrayList>("texts"); // base, mine, theirs
        addRow("both add a setting", {"A=1\nB=1\n", "T=5\nA=1\nB=1\n", "A=1\nB=1\nT=9\n"});
        addRow("the base is too short to show its format", {"a: 1\n", "t: 5\na: 1\n", "a: 1\nt: 9\n"});
        addRow("both add a field to an item",
               {"l:\n- a: 1\n  b: 1\n", "l:\n- a: 1\n  t: 5\n  b: 1\n", "l:\n- a: 1\n  b: 1\n  t: 9\n"});
        addRow("both change a string",
               {"s: |\n  a\n  b\n  c\nz: 1\n", "s: |\n  A\n  b\n  c\nz: 1\n", "s: |\n  a\n  b\n  C\nz: 1\n"});
        addRow("an alias loses its anchor",
               {"a: &x 1\nb: 1\nc: 1\n", "b: 1\nc: 1\n", "a: &x 1\nb: 1\nc: *x\n"});
        addRow("JSON with comments",
               {"{\n// c\n\"a\":1,\n\"b\":1\n}", "{\n\"t\":5,\n// c\n\"a\":1,\n\"b\":1\n}",
                "{\n// c\n\"a\":1,\n\"t\":9,\n\"b\":1\n}"});
        addRow("an attribute in XML", {"<r\n a='1'\n b='1'\n/>", "<r\n t='5'\n a='1'\n b='1'\n/>",
                                       "<r\n a='1'\n b='1'\n t='9'\n/>"});
    }
    void linesThatMergeCanStillCollide()
    {
        QFETCH(const QByteArrayList, texts);
        QCOMPARE(mergeOf(texts[0], texts[1], texts[2]).conflicts, 0);
        const ValueMerge merge = mergeValues(texts[0], texts[1], texts[2]);
        QVERIFY(!merge.isWhole);
        QCOMPARE(merge.bytes, texts[1]);
        const Conflicts found = findConflicts(texts[0], texts[1], texts[2]);
        QVERIFY(!found.isOpaque);
        QCOMPARE(resolved(found, {Choice::Mine}), texts[1]);
        // A member that both have added stands in one place.
        const auto sortedLines = [](const QByteArray &text) {
            QByteArrayList lines = text.split('\n');
            std::ranges::sort(lines);
            return lines;
        };
        QCOMPARE(sortedLines(resolved(found, {Choice::Theirs})), sortedLines(texts[2]));
    }
};

ETCDSCOPE_TEST_MAIN(TestTextMerge, QCoreApplication)
#include "tst_textmerge.moc"

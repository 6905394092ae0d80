// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changeline.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valueline.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QObject>
#include <QString>
#include <QTest>

#include <optional>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The lines of values and changes in lists, and the masks of Secrets.
class TestValueLines : public QObject
{
    Q_OBJECT

private slots:
    void aValueIsDecodedBeforeItIsCut()
    {
        QCOMPARE(valueLine("{\n \"a\": 1.50\n}\n").text, uR"({ "a": 1.50 })"_s);
        QCOMPARE(valueLine(QByteArray::fromHex("a1616101")).text, uR"({"a": 1})"_s);
        const QByteArray large = packed("{\"a\":\"" + QByteArray(1'000'000, 'x') + "\"}");
        QVERIFY(!quickValueLine(large, large.size()));
        QCOMPARE(valueLine(large).text, QString(u"{\"a\":\""_s + QString(250, u'x') + u'…'));
        QVERIFY(valueLine("\xfd\xfe\xff\x01").kind == ValueLine::Kind::Binary);
    }

    void theChosenFormatIsUsed()
    {
        const QByteArray number = QByteArray::fromHex("000000000000012c");
        QCOMPARE(valueLine(number, {"oid"}).text, u"300"_s);
        QVERIFY(valueLine(number, {"cbor"}) == (ValueLine{ValueLine::Kind::Misfit, u"CBOR"_s, 8}));
        QCOMPARE(said(changeLine(number, QByteArray::fromHex("000000000000012d"), {"oid"})), "|300|301|0");
    }

    void aBeginningIsOnlyEnoughForPlainText()
    {
        QCOMPARE(quickValueLine("some words.", 5'000).value_or(ValueLine()).text, u"some words…"_s);
        QVERIFY(!quickValueLine(packed("some words").left(12), 5'000));
        QVERIFY(!quickValueLine(jsonSecret("hunter2").left(55), 5'000));
    }

    void aChangeIsNamedByItsField()
    {
        const auto change = [](const QByteArray &before, const QByteArray &after) {
            return said(changeLine(before, after));
        };
        QCOMPARE(change(R"({"a":1,"port":8080})", R"({"a":1,"port":8081})"), "port|8080|8081|0");
        QCOMPARE(change(R"({"a":{"b":[1,2]},"c":1,"d":1})", R"({"a":{"b":[1,3]},"c":2})"), "a.b[1]|2|3|2");
        QCOMPARE(change(R"({"a":[1,2,3]})", R"({"a":[0,1,2,3]})"), "a[0]|none|0|0");
        QCOMPARE(change(R"({"a":1})", R"({"a":"1"})"), R"(a|1|"1"|0)");
        QCOMPARE(change("a: 1\nb: old\n", "a: 1\nb: new\n"), "b|old|new|0");
        QCOMPARE(change(packed(R"({"n":1})"), packed(R"({"n":2})")), "n|1|2|0");
        QCOMPARE(change(R"({"apiVersion":"v1","metadata":{"generation":1},"n":1})",
                        R"({"apiVersion":"v1","metadata":{"generation":2},"n":2})"),
                 "n|1|2|0");
        QCOMPARE(change("the same for a while, then one", "the same for a while, then two"),
                 "|…e, then one|…e, then two|0");
        QCOMPARE(said(changeLine(std::nullopt, QByteArray("1"))), "|none|1|0");
    }

    void aSecretIsCovered_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const QByteArray one = "hunter2";
        const QByteArray other = "hunter2, but much longer";
        QTest::newRow("protobuf") << protobufSecret(one) << protobufSecret(other);
        QTest::newRow("JSON") << jsonSecret(one) << jsonSecret(other);
        QTest::newRow("YAML") << yamlSecret(one) << yamlSecret(other);
        QTest::newRow("CBOR") << cborSecret(one) << cborSecret(other);
        QTest::newRow("gzip") << packed(jsonSecret(one)) << packed(jsonSecret(other));
    }

    void aSecretIsCovered()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QCOMPARE(valueLine(after).text, u"Secret · password: ••••••••, user: ••••••••"_s);
        QVERIFY(said(changeLine(before, after)).endsWith("ata.password|••••••••|••••••••|0"));
        const Difference difference = maskedValueDifference(before, after).value_or(Difference());
        QCOMPARE(difference.left, QByteArray(difference.right).replace(changedSecretMark, ""));
        QByteArray added;
        for (const DifferenceHunk &hunk : hunksOf(difference, 0)) {
            for (const DifferenceLine &line : hunk.lines)
                added += line.kind == DifferenceKind::Added ? lineBytes(difference, line) : QByteArrayView();
        }
        QVERIFY2(added.contains("  password: ••••••••‹changed›\n") && !added.contains("user"),
                 added.constData());
        for (const char *const format : {"", "text", "binary", "protobuf", "kubernetes-fields"})
            QVERIFY2(!revealsPassword(allShown(before, after, {format}), "hunter2"), format);
    }

    void aSecretThatIsCutShortOrDamagedIsCovered_data() { aSecretIsCovered_data(); }

    void aSecretThatIsCutShortOrDamagedIsCovered()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        for (qsizetype at = 0; at < after.size(); ++at) {
            const QByteArray cut = allShown(after.left(at), after.left(at + 1));
            QVERIFY2(!revealsPassword(cut, "hunter2"), cut.constData());
            QByteArray damaged = after;
            damaged[at] = '\xff';
            const QByteArray shown = allShown(before, damaged);
            QVERIFY2(!revealsPassword(shown, "hunter2"), shown.constData());
        }
    }

    /// Otherwise every view would wait for a worker, and flicker.
    void plainValuesAreToldFromSecretsAtOnce()
    {
        QVERIFY(!mayBeSecret("three") && !mayBeSecret(R"({"port":8080})"));
        const QByteArray snappy = wrapValue({.encoding = {"text", {"snappy"}}}, jsonSecret("hunter2"));
        QVERIFY(maskedSecret(snappy).has_value());
    }

    void secretsInAListAreCovered()
    {
        const QByteArray list = R"({"kind":"List","items":[)" + jsonSecret("hunter2") + "]}";
        QVERIFY(valueLine(list).text.contains(u"••••••••"));
        QVERIFY(!revealsPassword(allShown(list, list + ' '), "hunter2"));
    }

    void ofRealObjectsOnlyTheSecretIsCovered()
    {
        const QString folder = dataPath(u"kubernetes/objects"_s);
        for (const QString &name : QDir(folder).entryList(QDir::Files)) {
            QFile file(QDir(folder).filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray value = file.readAll();
            QVERIFY2(maskedSecret(value).has_value() == name.startsWith(u"Secret."), qPrintable(name));
            QVERIFY2(valueLine(value).kind == ValueLine::Kind::Text, qPrintable(name));
            if (name.startsWith(u"Secret."))
                QVERIFY(!revealsPassword(allShown(value, {}), "made-up-old-shop-db"));
        }
    }

private:
    static QByteArray packed(const QByteArray &content)
    {
        return wrapValue({.encoding = {"text", {"gzip"}}}, content);
    }

    static QByteArray said(const ChangeLine &line)
    {
        const ValueLine none{.text = u"none"_s};
        return u"%1|%2|%3|%4"_s
            .arg(line.field, line.before.value_or(none).text, line.after.value_or(none).text,
                 QString::number(line.more))
            .toUtf8();
    }

    /// The line of the change, and the difference as a view would show it.
    static QByteArray allShown(const QByteArray &before, const QByteArray &after,
                               const Encoding &encoding = {})
    {
        const Difference difference =
            maskedValueDifference(before, after, encoding).value_or(differenceOf(before, after));
        return valueLine(before, encoding).text.toUtf8() + said(changeLine(before, after, encoding)) +
               maskedSearchText(before, encoding) + difference.left + difference.right;
    }
};

ETCDSCOPE_TEST_MAIN(TestValueLines, QCoreApplication)
#include "tst_valuelines.moc"

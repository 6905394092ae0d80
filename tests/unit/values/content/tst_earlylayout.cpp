// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

/// A value of over 1 MiB is laid out while it is decoded. The result has to equal that of its whole tree.
class TestEarlyLayout : public QObject
{
    Q_OBJECT

    /// Some of these fit on a line, and some do not. Protobuf has no list inside a list.
    static QByteArray someItem(QRandomGenerator &random, int depth, bool mayBeList)
    {
        const int kind = random.bounded(depth == 0 ? 2 : mayBeList ? 4 : 3);
        if (kind == 0)
            return QByteArray::number(random.bounded(100'000));
        if (kind == 1)
            return "\"a" + QByteArray(random.bounded(60), 'x') + "\\nb\"";
        QByteArrayList items;
        for (int left = random.bounded(2, 6); left > 0; --left) {
            const QByteArray name = kind == 2 ? QByteArray::number(items.size() + 1) + ": " : QByteArray();
            items += name + someItem(random, depth - 1, kind == 2);
        }
        return kind == 2 ? QByteArray('{' + items.join(',') + '}') : QByteArray('[' + items.join(',') + ']');
    }

private slots:
    void theTextIsThatOfTheWholeTree_data()
    {
        QTest::addColumn<QByteArray>("format");
        for (const char *const format : {"cbor", "msgpack", "protobuf"})
            QTest::newRow(format) << QByteArray(format);
    }

    void theTextIsThatOfTheWholeTree()
    {
        QFETCH(const QByteArray, format);
        QRandomGenerator random(testSeed(65));
        QByteArray text = "{1: [7";
        while (text.size() < 1'600'000)
            text += ',' + someItem(random, 4, false);
        const Datum whole = datumOf(text + "], 2: 1234567}");
        const QByteArray value = encodeValue({{format}}, whole).bytes;
        QVERIFY(value.size() > qsizetype(1024) * 1024);

        const DecodedValue decoded = decodeValue(value, {format});
        QVERIFY(decoded.datum == whole);
        QVERIFY(decodeValue(value, {format}, {.isOnlyForNotation = true}).datum != whole);
        QVERIFY(textOfValue(value, {format}).text == notationOf(whole));

        Datum edited = whole;
        edited.items.back().text = "7654321";
        QVERIFY(retyped(value, "1234567", "7654321", {format}).bytes == encodeValue(decoded, edited).bytes);
    }
};

ETCDSCOPE_TEST_MAIN(TestEarlyLayout, QCoreApplication)
#include "tst_earlylayout.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valuedecoder.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

/// The quick looks at a value must never rule out what its decoder would read.
class TestRecognition : public QObject
{
    Q_OBJECT

    /// Small numbers are frequent, so that lengths and counts often fit.
    static QByteArray someBytes(QRandomGenerator &random, int size)
    {
        QByteArray bytes;
        while (bytes.size() < size)
            bytes += char(random.bounded(random.bounded(2) == 0 ? 3 : 256));
        return bytes;
    }

    /// What may follow the first byte of an item: a count of 1, 2, 4 or 8 bytes with small numbers after it,
    /// or any bytes.
    static QByteArrayList someTails(QRandomGenerator &random)
    {
        QByteArrayList tails;
        for (int size = 0; size < 50; ++size) {
            tails += QByteArray(size, '\1');
            for (const int zeros : {0, 1, 3, 7})
                tails += QByteArray(zeros, '\0') + '\2' + QByteArray(size, '\1');
            for (int round = 0; round < 8; ++round)
                tails += someBytes(random, size);
        }
        return tails;
    }

    static bool isPlainText(const QByteArray &value) { return decodeValue(value).encoding.isBare("text"); }

private slots:
    void everyListThatDecodesIsRecognised_data()
    {
        QTest::addColumn<QByteArray>("format");
        QTest::addColumn<QByteArray>("listOfTwo");
        QTest::addColumn<int>("validHeads");
        // Of CBOR's heads, 28 of each type have a definite length.
        QTest::newRow("cbor") << QByteArray("cbor") << QByteArray("\x82\x01") << 8 * 28;
        QTest::newRow("msgpack") << QByteArray("msgpack") << QByteArray("\x92\x01") << 255;
    }

    void everyListThatDecodesIsRecognised()
    {
        QFETCH(const QByteArray, format);
        QFETCH(const QByteArray, listOfTwo);
        QFETCH(const int, validHeads);
        QRandomGenerator random(testSeed(65));
        int heads = 0;
        int ruledOut = 0;
        for (int head = 0; head < 256; ++head) {
            bool hasDecoded = false;
            for (const QByteArray &tail : someTails(random)) {
                const QByteArray value = listOfTwo + char(head) + tail;
                const bool decodes = !decodeValue(value, {format}).error;
                const bool isRuledOut = decoderOf(format).recognises(value, false) == ValueDecoder::Guess::No;
                QVERIFY2(!decodes || !isRuledOut, value.toHex().constData());
                hasDecoded |= decodes;
                ruledOut += isRuledOut ? 1 : 0;
            }
            heads += hasDecoded ? 1 : 0;
        }
        QVERIFY2(heads >= validHeads, qPrintable(QString::number(heads)));
        QVERIFY(ruledOut > 256 * 500);
    }

    void eightBytesAreANumber()
    {
        QRandomGenerator random(testSeed(80));
        int detected = 0;
        for (int round = 0; round < 10'000; ++round) {
            const quint64 nanoseconds =
                1'700'000'000'000'000'000 + random.generate64() % 100'000'000'000'000'000;
            for (const QByteArray &number :
                 {bigEndian(nanoseconds, 8), littleEndian(nanoseconds, 8), littleEndian(round, 8)})
                detected += decodeValue(number).encoding.format == "protobuf" ? 1 : 0;
        }
        QVERIFY2(detected < 3, qPrintable(QString::number(detected)));
        for (const char *const message : {"0801120464622d61", "12066f7264657273", "08ac0210ac021801"})
            QCOMPARE(decodeValue(QByteArray::fromHex(message)).encoding.format, "protobuf");
    }

    void base64OfAFormatIsNoChance()
    {
        const Datum datum = datumOf(R"({"name": "ada", "sizes": [1, 2, 300, 70000, 1.5], "paid": true})");
        for (const char *const format : {"json", "cbor", "msgpack", "pickle", "yaml"}) {
            for (const char *const wrapper : {"", "gzip", "zlib", "zstd", "lz4", "snappy", "base64"}) {
                const QByteArrayList wrappers = *wrapper == 0 ? QByteArrayList() : QByteArrayList{wrapper};
                const QByteArray line = encodeValue({{format, wrappers}}, datum).bytes.toBase64();
                QVERIFY2(!line.isEmpty() && !isPlainText(line), line.constData());
                QVERIFY2(!isBase64ByChance(line), line.constData());
            }
        }
        QVERIFY(!isBase64ByChance(encodeValue({flatOrder()}, datumOf(flatOrderText)).bytes.toBase64()));
        QVERIFY(!isBase64ByChance(QByteArray::fromHex("fffe6800650079002100").toBase64())); // UTF-16
    }

    void aHashThatIsValidSnappyIsText()
    {
        QVERIFY(isPlainText("4dff0202440101024d07844f7b0102e11e01e7000002634602283f0e"));
    }

    void mostTokensAreChanceAndThoseAreText()
    {
        QRandomGenerator random(testSeed(66));
        constexpr int rounds = 30'000;
        int chances = 0;
        for (int round = 0; round < rounds; ++round) {
            const QByteArray bytes = someBytes(random, 9 + round % 40);
            const QByteArray line = round % 3 == 0   ? bytes.toHex()
                                    : round % 3 == 1 ? bytes.toBase64()
                                                     : bytes.toBase64(QByteArray::Base64UrlEncoding);
            if (isBase64ByChance(line)) {
                const Encoding found = decodeValue(line).encoding;
                QVERIFY2(found.isBare("text"),
                         QByteArray(line + ": " + found.wrappers.join(' ') + ' ' + found.format).constData());
                ++chances;
            }
        }
        QVERIFY2(chances > rounds * 9 / 10, qPrintable(QString::number(chances)));
    }
};

ETCDSCOPE_TEST_MAIN(TestRecognition, QCoreApplication)
#include "tst_recognition.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;

/// What iconv and the code pages of Windows must agree on.
class TestCharset : public QObject
{
    Q_OBJECT

private slots:
    void decodingStopsAtTheFirstFault_data()
    {
        using enum Charset;
        QTest::addColumn<Charset>("charset");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("failedAt");
        QTest::addColumn<bool>("isCutOff");
        const auto row = [](Charset charset, const char *hex, const char *text, int failedAt = -1,
                            bool isCutOff = false) {
            QTest::addRow("%s %s", qPrintable(charsetName(charset)), hex)
                << charset << QByteArray::fromHex(hex) << QByteArray(text) << failedAt << isCutOff;
        };
        row(Windows1252, "80e4", "€ä");
        row(Windows1252, "6181", "a", 1);
        row(Windows1250, "b383", "ł", 1);
        row(Windows1251, "e698", "ж", 1);
        row(Latin1, "81ff", "\xc2\x81ÿ");
        row(Gbk, "80d6d0", "€中");
        row(Gbk, "d6d0d6", "中", 2, true);
        row(Gbk, "61d620", "a", 1);
        row(Gbk, "61ff", "a", 1);
        row(Gb18030, "61813084", "a", 1, true);
        row(ShiftJis, "5cb1955c", "\\ｱ表");
        row(ShiftJis, "f040", "\xee\x80\x80");
        row(ShiftJis, "6180", "a", 1);
        row(ShiftJis, "61a0", "a", 1);
        row(ShiftJis, "6195", "a", 1, true);
        row(Big5, "a4a4a420", "中", 2);
        row(EucKr, "c7d1c920", "한", 2);
        row(Utf16Le, "fffe3dd800de", "\xef\xbb\xbf😀");
        row(Utf16Le, "61003dd8", "a", 2, true);
        row(Utf16Be, "006100", "a", 2, true);
        row(Utf16Be, "0061de000061", "a", 2);
    }

    void decodingStopsAtTheFirstFault()
    {
        QFETCH(const Charset, charset);
        QFETCH(const QByteArray, bytes);
        const Recoded decoded = recodeToUtf8(bytes, charset);
        QTEST(decoded.bytes, "text");
        QTEST(int(decoded.failedAt), "failedAt");
        QTEST(decoded.isCutOff, "isCutOff");
        QCOMPARE(recodeFromUtf8(decoded.bytes, charset).bytes,
                 decoded.ok() ? bytes : bytes.left(decoded.failedAt));
    }

    /// glibc refuses these codes, and GNU libiconv reads them as characters for private use.
    void userDefinedCodesAreRefusedOrKept()
    {
        using enum Charset;
        for (const auto &[charset, hex] : {std::pair(Gbk, "aaa1"), {Big5, "fa40"}, {EucKr, "c9a1"}}) {
            const QByteArray bytes = QByteArray::fromHex(hex);
            const Recoded decoded = recodeToUtf8(bytes, charset);
            if (decoded.ok()) {
                QCOMPARE(QString::fromUtf8(decoded.bytes).front().category(), QChar::Other_PrivateUse);
                QCOMPARE(recodeFromUtf8(decoded.bytes, charset).bytes, bytes);
            } else {
                QCOMPARE(decoded.failedAt, 0);
            }
        }
    }

    void encodingTakesNoLookAlike()
    {
        QCOMPARE(recodeFromUtf8("aĀ", Charset::Windows1252).failedAt, 1);
        QCOMPARE(recodeFromUtf8("a\xc2\x81", Charset::Windows1252).failedAt, 1);
        QCOMPARE(recodeFromUtf8("a\xff", Charset::Utf16Le).failedAt, 1);
        const Recoded cut = recodeFromUtf8("a\xe4\xb8", Charset::Gbk);
        QVERIFY(cut.bytes == "a" && cut.failedAt == 1 && cut.isCutOff);
    }
};

ETCDSCOPE_TEST_MAIN(TestCharset, QCoreApplication)
#include "tst_charset.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"
#include "core/values/content/charsetedit.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/decodingerror.h"
#include "core/values/content/encoding.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valueline.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QObject>
#include <QRandomGenerator>
#include <QString>
#include <QTemporaryDir>
#include <QTest>
#include <QtGlobal>

#include <optional>

using namespace etcdscope;

/// Values in other character sets than UTF-8: how they are found, read, edited and merged.
class TestCharsetValues final : public QObject
{
    Q_OBJECT

private slots:
    void textIsReadOnceItsSetIsChosen_data()
    {
        QTest::addColumn<Charset>("charset");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("name");
        QTest::newRow("GBK") << Charset::Gbk << QByteArray(R"({"name":"支付网关","port":7})")
                             << QStringLiteral("GBK > JSON");
        QTest::newRow("Shift-JIS") << Charset::ShiftJis << QByteArray("名前=在庫サービス\nポート=7\n")
                                   << QStringLiteral("Shift-JIS > Text");
        QTest::newRow("Western") << Charset::Windows1252 << QByteArray("city: Köln\nprice: 7 €\n")
                                 << QStringLiteral("Windows-1252 > YAML");
        QTest::newRow("UTF-16 without a mark")
            << Charset::Utf16Be << QByteArray(R"(["Genève", 7])") << QStringLiteral("UTF-16BE > JSON");
    }
    void textIsReadOnceItsSetIsChosen()
    {
        QFETCH(const Charset, charset);
        QFETCH(const QByteArray, text);
        QFETCH(const QString, name);
        const QByteArray value = stored(text, charset);
        QCOMPARE(valueLine(value).kind, ValueLine::Kind::Binary);
        QVERIFY(needsCharset(decodeValue(value), {}));
        const Encoding chosen = withCharset({}, charset);
        const DecodedValue read = decodeValue(value, chosen);
        QVERIFY(!needsCharset(read, chosen));
        QCOMPARE(encodingName(read.encoding), name);
        QCOMPARE(read.layers.last(), text);
        QCOMPARE(valueLine(value, chosen).text, QString::fromUtf8(text.simplified()));

        const QByteArray packed = wrapValue({{"binary", {"gzip"}}}, value);
        QVERIFY(needsCharset(decodeValue(packed), {}));
        const Encoding inside = withCharset({.wrappers = {"gzip"}}, charset);
        QCOMPARE(encodingName(decodeValue(packed, inside).encoding), QStringLiteral("gzip > ") + name);
    }

    void binaryValuesAreNotTakenForText()
    {
        const Encoding western = withCharset({}, Charset::Latin1);
        for (const char *const hex :
             {"0a0374656110c801", "a2616e182964776f7264636162e9", "82a16e29a177a3616263",
              "89504e470d0a1a0a0000000d4948445200000280000001e0",
              "6b3873000a090a0276311203506f64120d0a0b0a037765621a0473686f70"}) {
            const QByteArray value = QByteArray::fromHex(hex);
            QVERIFY2(!needsCharset(decodeValue(value), {}), hex);
            if (decodeValue(value).encoding.format != "binary" || value.contains("PNG"))
                QVERIFY2(decodeValue(value, western).encoding == decodeValue(value).encoding, hex);
        }
    }

    void anXmlDeclarationNeedsNoChoice()
    {
        for (const Charset charset : {Charset::Latin1, Charset::Gbk, Charset::Utf16Le, Charset::Utf16Be}) {
            const QByteArray text =
                "<?xml version='1.0' encoding='" + charsetName(charset).toLatin1() + "'?><a>ü 7</a>";
            const QByteArray value = stored(text, charset);
            const ValueText shown = textOfValue(value, {});
            QCOMPARE(charsetOf(shown.value.encoding), charset);
            QCOMPARE(shown.text, text);
            QCOMPARE(valueOfText(shown, QByteArray(text).replace('7', '9')).bytes,
                     QByteArray(value).replace('7', '9'));
        }
    }

    void aByteOrderMarkNeedsNoChoiceAndStays()
    {
        for (const Charset charset : {Charset::Utf16Le, Charset::Utf16Be}) {
            const QByteArray value = stored("\ufeff{\"city\":\"Köln\", \"port\":7}\r\n", charset);
            for (const Encoding &chosen : {Encoding(), withCharset({}, Charset::Gbk)}) {
                const ValueText shown = textOfValue(value, chosen);
                QCOMPARE(shown.value.encoding, withCharset({"json"}, charset));
                QCOMPARE(valueOfText(shown, QByteArray(shown.text).replace('7', '8')).bytes,
                         QByteArray(value).replace('7', '8'));
                QCOMPARE(valueOfText(shown, {}).bytes, value.first(2));
            }
            QVERIFY(damageOf(value, QByteArray(value).replace('7', 'x')));
        }
        QCOMPARE(decodeValue(QByteArray("\xff\xfe\0\0a\0\0\0", 8)).encoding, Encoding{"binary"}); // UTF-32
    }

    void aSecretStaysCovered()
    {
        const QByteArray text = "\ufeff"
                                R"({"apiVersion":"v1","kind":"Secret","stringData":{"a":"hunter2"}})";
        const QByteArray secret = stored(text, Charset::Utf16Le);
        QVERIFY(!valueLine(secret).text.contains(QLatin1String("hunter2")));
        QVERIFY(maskedValueDifference({}, secret, {}));
    }

    void aValueOutsideItsSetIsAnError()
    {
        const Encoding chosen = withCharset({}, Charset::ShiftJis);
        const ValueText shown = textOfValue("ab\x81\x20z", chosen);
        QVERIFY(!shown.isEditable);
        QCOMPARE(shown.value.error.value_or(DecodingError()).offset, 2);
        QCOMPARE(valueLine("ab\x81\x20z", chosen).kind, ValueLine::Kind::Misfit);
    }

    void brokenJsonIsEditedAsItIsStored()
    {
        const ValueText shown = textOfValue("[ \xe4\",\r\n7]", withCharset({"json"}, Charset::Latin1));
        QVERIFY(shown.value.error && shown.isEditable);
        QCOMPARE(valueOfText(shown, "[ ä\",\r\n  8]").bytes, QByteArray("[ \xe4\",\r\n  8]"));
    }

    void aCharacterOutsideTheSetIsNamedWithItsPlace()
    {
        const ValueText shown = textOfValue(R"({"a":"x"})", withCharset({}, Charset::ShiftJis));
        for (const QString &name : {QStringLiteral("ü (U+00FC)"), QStringLiteral("¥ (U+00A5)")}) {
            const EncodedValue edited =
                valueOfText(shown, QByteArray(shown.text).replace("x", "名" + name.first(1).toUtf8()));
            const DecodingError error = edited.error.value_or(DecodingError());
            QCOMPARE(error.problem, DecodingProblem::CannotStore);
            QCOMPARE(error.detail, name);
            QCOMPARE(error.line, 2);
            QCOMPARE(error.column, 10);
        }
    }

    /// A list of codes is the oracle. Edits remove no character that has two codes, and insert only such
    /// that the text does not have, so that one result alone is right.
    void editsChangeOnlyTheirOwnBytes_data()
    {
        QTest::addColumn<Charset>("charset");
        QTest::addColumn<QByteArray>("twins"); // in hex
        QTest::addColumn<QString>("others");
        const QString han = QStringLiteral("中文字");
        QTest::newRow("Shift-JIS") << Charset::ShiftJis << QByteArray("8790 81e0 ed40 fa5c 8754 fa4a") << han;
        QTest::newRow("Big5") << Charset::Big5 << QByteArray("a2cc a451 a2ce a4ca") << han;
        QTest::newRow("GBK") << Charset::Gbk << QByteArray("80") << han;
        QTest::newRow("GB 18030") << Charset::Gb18030 << QByteArray("a2e3") << QStringLiteral("中😀");
        QTest::newRow("EUC-KR") << Charset::EucKr << QByteArray("b0a1") << QStringLiteral("한글");
        QTest::newRow("Latin-1") << Charset::Latin1 << QByteArray("81") << QStringLiteral("äÃ¼");
        QTest::newRow("Windows-1252") << Charset::Windows1252 << QByteArray("80") << QStringLiteral("ä“");
        QTest::newRow("Windows-1250") << Charset::Windows1250 << QByteArray("80") << QStringLiteral("łč");
        QTest::newRow("Windows-1251") << Charset::Windows1251 << QByteArray("88") << QStringLiteral("жя");
        QTest::newRow("UTF-16LE") << Charset::Utf16Le << QByteArray("0a4e") << QStringLiteral("ä😀");
        QTest::newRow("UTF-16BE") << Charset::Utf16Be << QByteArray("4e0a") << QStringLiteral("ä😀");
    }
    void editsChangeOnlyTheirOwnBytes()
    {
        QFETCH(const Charset, charset);
        QFETCH(const QByteArray, twins);
        QFETCH(const QString, others);
#ifdef Q_OS_WIN
        if (charset == Charset::Gb18030 && !recodeToUtf8("\xd6\xd0", charset).ok())
            QSKIP("this system lacks the code page of GB 18030");
#endif
        QByteArrayList kept;
        for (const QByteArray &hex : twins.split(' '))
            kept += QByteArray::fromHex(hex);
        QByteArrayList all = kept;
        for (const char32_t character : QString(others + QStringLiteral("ab\\\r\n")).toUcs4())
            all += stored(QString::fromUcs4(&character, 1).toUtf8(), charset);
        QRandomGenerator random(testSeed(35));
        for (int run = 0; run < 150; ++run) {
            const QByteArray mark = run % 2 == 0 && all.last().size() == 2 ? stored("\ufeff", charset) : "";
            const bool isBeyondComparison = run == 0;
            QByteArrayList codes(isBeyondComparison ? 6'000 : random.bounded(1, 200));
            for (QByteArray &code : codes)
                code = all[random.bounded(all.size())];
            const ValueText shown = textOfValue(mark + codes.join(), withCharset({"text"}, charset));
            QVERIFY(shown.isEditable);
            for (int edits = isBeyondComparison ? 2'000 : random.bounded(1, 9); edits > 0; --edits) {
                const qsizetype at = random.bounded(codes.size() + 1);
                if (at < codes.size() && !kept.contains(codes[at]) && random.bounded(2) == 0)
                    codes.removeAt(at);
                if (random.bounded(2) == 0)
                    codes.insert(at, stored(QByteArray::number(random.bounded(10)), charset));
            }
            QCOMPARE(valueOfText(shown, recodeToUtf8(codes.join(), charset).bytes).bytes.toHex(),
                     QByteArray(mark + codes.join()).toHex());
        }
    }

    void charactersWithTwoCodesKeepTheirs()
    {
        const QByteArray nec = "\x87\x90";
        const QByteArray jis = "\x81\xe0";
        const auto edited = [](const QByteArray &former, const char *text) {
            return recodeEdit(former, text, Charset::ShiftJis).bytes;
        };
        QCOMPARE(edited("x" + nec + "yy" + jis + "z", "xyy≒z"), "xyy" + jis + "z");
        QCOMPARE(edited("x" + jis + "yy" + nec + "z", "xyy≒z"), "xyy" + nec + "z");
        QCOMPARE(edited("x" + nec + "yyy", "xyyy≒≒"), "xyyy" + nec + nec); // moved, and typed once more
        QCOMPARE(recodeEdit(nec, "≒ü", Charset::ShiftJis).failedAt, 3);
    }

    void differencesAndMergesFollowTheChoice()
    {
        const Encoding chosen = withCharset({}, Charset::Latin1);
        const QByteArray base = "a=\xe4\r\nb=1\nc=2\r\nd=3\n";
        const QByteArray mine = QByteArray(base).replace('1', '\xfc');
        const QByteArray theirs = QByteArray(base).replace('3', '4');
        const Difference difference = readableDifference(base, mine, chosen);
        QCOMPARE(difference.right, QByteArray("a=ä\r\nb=ü\nc=2\r\nd=3\n"));
        QCOMPARE(difference.added, 1);
        QVERIFY(changeLine(base, mine, chosen).after.value_or(ValueLine()).text.contains(u'ü'));
        const ValueMerge merge = mergeValues(base, mine, theirs, chosen);
        QVERIFY(merge.isWhole);
        QCOMPARE(merge.bytes, QByteArray(mine).replace('3', '4'));
        QCOMPARE(mergeValues("[\"\xe4\",1,2]", "[\"\xe4\",7,2]", "[\"\xe4\",1,8]", chosen).bytes,
                 QByteArray("[\"\xe4\",7,8]"));
    }

    void theChoiceIsKeptInThePreferences()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("preferences.ini"));
        const Encoding chosen = withCharset({}, Charset::Gb18030);
        {
            Preferences preferences;
            preferences.keepIn(path, false);
            preferences.setRule({QStringLiteral("/cn/*"), chosen});
        }
        Preferences preferences;
        preferences.keepIn(path, false);
        QTRY_COMPARE(preferences.rules().ruleOf("/cn/a").encoding, chosen);
    }

private:
    static QByteArray stored(const QByteArray &text, Charset charset)
    {
        return recodeFromUtf8(text, charset).bytes;
    }
};

ETCDSCOPE_TEST_MAIN(TestCharsetValues, QCoreApplication)
#include "tst_charsetvalues.moc"

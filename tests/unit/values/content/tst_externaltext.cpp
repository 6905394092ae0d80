// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/externaltext.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;

class TestExternalText : public QObject
{
    Q_OBJECT

private slots:
    void everyWayOfSavingChangesOnlyTheEditedCharacter()
    {
        const QByteArray mark("\xEF\xBB\xBF");
        for (const QByteArray &value : QByteArrayList{"1", "ü\n1", "ü\n1\n", "a\r\n1\r\n", "a\r\n1", "a\r1\r",
                                                      "1\nb\r\nc\n", mark + "a\n1\n\n"}) {
            const ValueText given = externalText(value, {});
            QVERIFY(given.isEditable);
            const QByteArray edited = QByteArray(given.text).replace('1', '2');
            const QByteArray lf =
                QByteArray(edited).replace(mark, "").replace("\r\n", "\n").replace('\r', '\n');
            const QByteArray ended = lf.endsWith('\n') ? lf : QByteArray(lf + '\n');
            const QByteArray windows = mark + QByteArray(ended).replace("\n", "\r\n");
            for (const QByteArray &saved :
                 {edited, lf, ended, windows, recodeFromUtf8(windows, Charset::Utf16Le).bytes,
                  recodeFromUtf8(windows, Charset::Utf16Be).bytes}) {
                QCOMPARE(valueOfText(given, restoreTextStyle(given.text, saved).value_or("refused")).bytes,
                         QByteArray(value).replace('1', '2'));
            }
        }
    }

    void aFinalNewlineCanBeAddedAndRemoved()
    {
        QCOMPARE(restoreTextStyle("a", "a\n\n").value(), "a\n");
        QCOMPARE(restoreTextStyle("a\n", "a").value(), "a");
    }

    void otherCharacterSetsAreNotGuessed()
    {
        QVERIFY(!restoreTextStyle("ü", "\xFC"));
        QVERIFY(!restoreTextStyle("a", QByteArray("a\0", 2)));
    }

    void formattedJsonKeepsTheLayoutOfTheEditor()
    {
        const ValueText given = externalText("{\n\t\"a\": 1\n}", {});
        QCOMPARE(given.text, "{\n\t\"a\": 1\n}");
        QCOMPARE(valueOfText(given, "{ \"a\" : 1 }").bytes, "{ \"a\" : 1 }");
        QVERIFY(externalText({}, {}).isEditable);
    }
};

ETCDSCOPE_TEST_MAIN(TestExternalText, QCoreApplication)
#include "tst_externaltext.moc"

// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/edit/values/valuenote.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/valueviewer.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QCoreApplication>
#include <QTest>
#include <QTextBlock>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The decoded text of a value in its editor.
class TestValueReader : public QObject
{
    Q_OBJECT

private slots:
    void anotherValueCancelsTheDecoding()
    {
        ValueReader reader;
        reader.decode('[' + QByteArray("1,").repeated(100'000) + "1]", {});
        QVERIFY(reader.isDecoding());
        reader.decode("[]", {});
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(reader.bytes(), "[]");
        QVERIFY(!reader.isDecoding());
    }

    void aValueThatCannotBeDecodedSaysWhere()
    {
        ValueReader reader;
        CodeEditor text;
        MessageBar bar;
        ValueNote note(bar, text, reader, nullptr);
        reader.setMayEdit(true);
        reader.decode("\x93\x01\xc1", {"msgpack"});
        QTRY_VERIFY(reader.error());
        QVERIFY(reader.isReadOnly());
        note.update(viewerOf(decodedViewer), false, {}, {});
        QCOMPARE(bar.text(), u"Not valid MessagePack (byte 2: unknown type)."_s);
        reader.decode("[1,", {"json"});
        QTRY_COMPARE(reader.bytes(), "[1,");
    }

    void foldingHidesLinesAndChangesNoByte()
    {
        const QByteArray value = "{\"a\":[\"]\",2],\"b\":3}";
        ValueReader reader;
        reader.setMayEdit(true);
        reader.decode(value, {});
        reader.show();
        QTRY_VERIFY(reader.hasFocus());
        reader.goTo(2, 8);
        QCOMPARE(reader.extraSelections().size(), 2);
        QCOMPARE(reader.extraSelections()[1].cursor.blockNumber(), 4);
        const QTextBlock inner = reader.document()->findBlockByNumber(2);
        QTest::keyClick(&reader, Qt::Key_BracketLeft, Qt::ControlModifier);
        QVERIFY(!inner.isVisible());
        QTest::keyClick(&reader, Qt::Key_Down);
        QCOMPARE(reader.textCursor().blockNumber(), 4);
        QCOMPARE(reader.encoder()().bytes, value);
        reader.goTo(3, 1);
        QVERIFY(inner.isVisible());
    }
};

ETCDSCOPE_TEST_MAIN(TestValueReader, QApplication)
#include "tst_valuereader.moc"

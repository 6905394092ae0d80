// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/editor/spacedtextedit.h"

#include <QApplication>
#include <QByteArray>
#include <QImage>
#include <QObject>
#include <QPlainTextEdit>
#include <QRect>
#include <QTest>
#include <QTextCursor>

using namespace etcdscope;

/// The lines of editors and differences are further apart than Qt sets them, and behave as if they were not.
class TestSpacedTextEdit : public QObject
{
    Q_OBJECT

private slots:
    void editorAndDifferenceHaveHigherLines()
    {
        CodeEditor editor;
        editor.setBytes("abc\ndef\n");
        RowTextView rows;
        rows.setRows({{QStringLiteral("abc"), {}}, {QStringLiteral("def"), {}}});
        for (QPlainTextEdit *const view : QList<QPlainTextEdit *>{&editor, &rows}) {
            view->show();
            const int height = cursorAt(*view, 4).top() - cursorAt(*view, 0).top();
            QCOMPARE(height, textLineHeight(view->fontMetrics()));
            QVERIFY(height >= view->fontMetrics().height() + 2);
        }
    }

    void aClickBetweenTwoLinesKeepsItsColumn()
    {
        CodeEditor editor;
        editor.setBytes("abcdef\nabcdef\nabcdef\n");
        editor.show();
        const QRect first = cursorAt(editor, 3);
        for (int y = first.top(); y < cursorAt(editor, 17).bottom(); ++y) {
            QTest::mouseClick(editor.viewport(), Qt::LeftButton, {}, {first.left() + 1, y});
            QCOMPARE(editor.textCursor().positionInBlock(), 3);
        }
        QCOMPARE(editor.textCursor().blockNumber(), 2);
    }

    void aSelectionHasNoStripes()
    {
        CodeEditor editor;
        editor.setBytes("a   b\na   b\na   b");
        editor.show();
        editor.selectAll();
        const QImage image = editor.viewport()->grab().toImage();
        const QRect first = cursorAt(editor, 2);
        QVERIFY(image.pixelColor(first.center()) != editor.palette().base().color());
        for (int y = first.top(); y < cursorAt(editor, 14).center().y(); ++y)
            QCOMPARE(image.pixelColor(first.left(), y), image.pixelColor(first.center()));
    }

private:
    static QRect cursorAt(const QPlainTextEdit &view, int position)
    {
        QTextCursor cursor(view.document());
        cursor.setPosition(position);
        return view.cursorRect(cursor);
    }
};

ETCDSCOPE_TEST_MAIN(TestSpacedTextEdit, QApplication)
#include "tst_spacedtextedit.moc"

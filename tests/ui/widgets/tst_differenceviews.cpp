// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/editor/diffrows.h"
#include "ui/widgets/editor/linerow.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QApplication>
#include <QClipboard>
#include <QTest>

using namespace etcdscope;

namespace {

QStringList texts(const QList<TextRow> &rows)
{
    QStringList result;
    for (const TextRow &row : rows)
        result << row.text;
    return result;
}

QByteArray numberedLines(int count)
{
    QByteArray lines;
    for (int i = 1; i <= count; ++i)
        lines += "line " + QByteArray::number(i) + '\n';
    return lines;
}

} // namespace

class TestDifferenceViews final : public QObject
{
    Q_OBJECT

private slots:
    void linesCarryTheirSign()
    {
        const QList<TextRow> rows = unifiedRows(differenceOf("a\nb\nc\n", "a\nB\nc\nd\n"), 1);
        QCOMPARE(texts(rows),
                 (QStringList{QStringLiteral("  a"), QStringLiteral("- b"), QStringLiteral("+ B"),
                              QStringLiteral("  c"), QStringLiteral("+ d")}));
        QCOMPARE(rows[1].kind, RowKind::Removed);
        QCOMPARE(rows[2].kind, RowKind::Added);
        QCOMPARE(rows[1].gutter, QStringLiteral("2"));
        QCOMPARE(rows[4].gutter, QStringLiteral("4"));
        const TextRow moved = unifiedRows(differenceOf("a\n", "new\na\n")).last();
        QCOMPARE(moved.oldGutter, QStringLiteral("1"));
        QCOMPARE(moved.gutter, QStringLiteral("2"));
    }

    void theChangedPartOfALineIsMarked()
    {
        const QList<TextRow> rows = unifiedRows(differenceOf("\"limit\": 10é,\n", "\"limit\": 10è5,\n"));
        QCOMPARE(rows[0].text.mid(rows[0].emphasisStart, rows[0].emphasisLength), QStringLiteral("10é"));
        QCOMPARE(rows[1].text.mid(rows[1].emphasisStart, rows[1].emphasisLength), QStringLiteral("10è5"));
        const QList<TextRow> unlike = unifiedRows(differenceOf("abcdefgh\n", "12345678\n"));
        QCOMPARE(unlike[0].emphasisLength, 0);
    }

    void whatCannotBeSeenIsSaid()
    {
        QCOMPARE(visibleLine("a\r\n"), QStringLiteral("a‹CR›"));
        QCOMPARE(visibleLine("a\tb\x01\x7f"), QStringLiteral("a\tb‹01›‹7f›"));
        QCOMPARE(visibleLine("a\xe2\x80\xa9"
                             "b"),
                 QStringLiteral("a‹2029›b"));
        const QList<TextRow> rows = unifiedRows(differenceOf("a", "a\n"));
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows[1].kind, RowKind::Heading); // the line before it has no ending
    }

    void aVeryLongLineIsCutAroundTheChange()
    {
        QByteArray left(100'000, 'x');
        QByteArray right = left;
        right.replace(50'000, 3, "HERE");
        const QList<TextRow> rows = unifiedRows(differenceOf(left, right));
        for (const TextRow &row : rows)
            QVERIFY(row.text.size() < 3000);
        QCOMPARE(rows[1].text.mid(rows[1].emphasisStart, rows[1].emphasisLength), QStringLiteral("HERE"));
    }

    void aLongDifferenceSaysThatItGoesOn()
    {
        const QList<TextRow> rows = unifiedRows(differenceOf({}, numberedLines(6000)));
        QCOMPARE(rows.size(), 5001);
        QCOMPARE(rows.last().kind, RowKind::Heading);
    }

    void binaryValuesAreShownAsHex()
    {
        const QStringList rows =
            texts(unifiedRows(differenceOf(QByteArray("\0\1\2\3", 4), QByteArray("\0\1X\3", 4))));
        QVERIFY(rows.filter(QStringLiteral("- 0002  02")).size() == 1);
        QVERIFY(rows.filter(QStringLiteral("+ 0002  58")).size() == 1);
    }

    void unchangedLinesAreFolded()
    {
        const Difference difference =
            differenceOf(numberedLines(300), numberedLines(300).replace("line 3\n", "three\n"));
        const QList<TextRow> rows = unifiedRows(difference, 1);
        QCOMPARE(texts(rows).join(u'|'),
                 QStringLiteral("  line 1|  line 2|- line 3|+ three|  line 4|296 unchanged line(s)"));
        const ShownLines shown{.unfolded = {4}};
        const TextRow rest = unifiedRows(difference, 1, 5000, &shown).last();
        QCOMPARE(rest.text, QStringLiteral("196 unchanged line(s)"));
        QCOMPARE(rest.foldedLine, 104);
    }

    void copyGivesTheLinesWithTheirSigns()
    {
        RowTextView view;
        view.setRows(unifiedRows(differenceOf("a\n", "b\xc2\xa0\n")));
        view.selectAll();
        QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QApplication::clipboard()->text().endsWith(QStringLiteral("- a\n+ b\u00a0")));
        QTest::keyClick(&view, Qt::Key_X);
        QVERIFY(view.toPlainText().contains(QStringLiteral("- a")));
    }

    void aMaskAloneCopiesItsSecret()
    {
        RowTextView view;
        view.setRows({{.text = QStringLiteral("host: a"), .gutter = {}},
                      {.text = QStringLiteral("password: ••••••••"), .gutter = {}, .hidden = {"first"}},
                      {.text = QStringLiteral("token: ••••••••"), .gutter = {}, .hidden = {"second"}}});
        QApplication::clipboard()->setText(QStringLiteral("before"));
        view.selectAll();
        QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("before"));

        view.moveCursor(QTextCursor::Start);
        for (const char *const word : {"first", "second"}) {
            QVERIFY(view.find(QStringLiteral("••••••••")));
            QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
            QCOMPARE(QApplication::clipboard()->text(), QLatin1String(word));
            QVERIFY(!view.toPlainText().contains(QLatin1String(word)));
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestDifferenceViews, QApplication)
#include "tst_differenceviews.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/secretfinder.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/edit/values/diff/diffview.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QPlainTextEdit>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What a review says about a change, in the save sheet and on the Changes page.
class TestReviewing : public QObject, ChangesFixture
{
    Q_OBJECT

    static QByteArray numberedLines(int count)
    {
        QByteArray lines;
        for (int i = 1; i <= count; ++i)
            lines += "line " + QByteArray::number(i) + '\n';
        return lines;
    }

    /// The title, and the rows above the diff.
    static QString summaryOf(const QByteArray &before, const QByteArray &after)
    {
        const ReviewRows rows =
            ReviewRows::of({.before = before,
                            .after = after,
                            .encoding = {.secrets = std::make_shared<const SecretRules>()}});
        DiffView view(u"diff"_s, DiffView::Height::Available, nullptr);
        view.setRows({}, rows);
        return QString(rows.summary.title + u'\n' + view.findChild<QLabel *>(u"diffChangedFields"_s)->text())
            .trimmed();
    }

private slots:
    void cleanup() { end(); }

    void theSummaryNamesEveryChange()
    {
        QCOMPARE(summaryOf("a: 1\nb: 1\n", "a: 2\nc: 1\n"),
                 u"3 field(s) changed\na: 1 → 2\nc: 1 (added)\nb: 1 (removed)"_s);
        QVERIFY(summaryOf("[1,1,1,1,1,1,1,1]", "[2,2,2,2,2,2,2,2]").endsWith(u"[5]: 1 → 2\n2 more"));
        QCOMPARE(summaryOf("one\ntwo\n", "one\nthree\n"), u"1 line(s) changed"_s);
        QCOMPARE(
            summaryOf("a: 1\nb: 1\n", "a: 2 # x\r\nb: 1"),
            u"1 field(s) changed\na: 1 → 2\nAlso changed: line endings (LF → CRLF), comments, final newline"_s);
        QCOMPARE(summaryOf(R"({"a":1,"b":1})", R"({"b":1,"a":1})"),
                 u"No fields changed\nChanged: field order"_s);
    }

    void aSecretIsNamedOnce()
    {
        QCOMPARE(summaryOf("a: 1\npassword: hunter2\n", "a: 1\npassword: hunter3\n"),
                 u"1 field(s) changed\npassword: •••••••• → •••••••• (secret changed)"_s);
        QCOMPARE(summaryOf(R"({"password":"hunter2"})", R"({"password":""})"),
                 u"1 field(s) changed\npassword: •••••••• → \"\" (secret deleted)"_s);
        QCOMPARE(summaryOf("run db://a:hunter2@x now", "run db://a@x now"),
                 u"1 line(s) changed\n1 secret(s) deleted"_s);
        QVERIFY(summaryOf(R"({"n":[1,1,1,1,1,1],"password":"hunter2"})", R"({"n":[2,2,2,2,2,2]})")
                    .endsWith(u"1 more\n1 secret(s) deleted"));
        QVERIFY(summaryOf("password: hunter2\n", "password: ••••••••\n").contains(u"dots of a mask"));
    }

    void aSecretStaysMaskedWhenItsFieldIsRenamed()
    {
        for (const QByteArray text : {R"({"a":1,"password":"hunter2"})", R"({"password":12345,"a":1})",
                                      "a: 1\ndb:\n  password: hunter2\n", "[db]\npassword = hunter2\n",
                                      "<a><password>hunter2</password></a>", "run --password hunter2 now"}) {
            const QByteArray renamed = QByteArray(text).replace("password", "pword");
            const Encoding encoding{.secrets = std::make_shared<const SecretRules>(
                                        SecretPatterns(), false, std::make_shared<KeptMasks>())};
            const SecretSpan secret = SecretFinder{encoding}.find(text).at(0);
            const qsizetype begin = renamed.indexOf(text.sliced(secret.begin, secret.end - secret.begin));
            SecretFinder{encoding}.keepMasks({renamed, {{begin, begin + secret.end - secret.begin}}},
                                             TextSyntax::Plain);
            for (const auto &[before, after] : {std::pair(text, renamed), std::pair(renamed, text)}) {
                const ReviewRows rows =
                    ReviewRows::of({.before = before, .after = after, .encoding = encoding});
                QString shown = rows.summary.remarks.join(u' ');
                QCOMPARE(shown.contains(u"no longer recognized as a secret"), after == renamed);
                for (const FieldChange &change : rows.summary.fields)
                    shown +=
                        change.before.value_or(ValueLine()).text + change.after.value_or(ValueLine()).text;
                for (const TextRow &row : rows.left)
                    shown += row.text;
                QVERIFY2(shown.contains(u"pword") && !shown.contains(u"hunter2") && !shown.contains(u"12345"),
                         qPrintable(shown));
            }
        }
    }

    void keysMoveBetweenChangesAndUnfold()
    {
        const ReviewRows::Source source{
            .before = numberedLines(100),
            .after = numberedLines(100).replace("line 20\n", "twenty\n").replace("line 80\n", "eighty\n")};
        DiffView view(u"diff"_s, DiffView::Height::Available, nullptr);
        view.setRows(source, ReviewRows::of(source));
        view.show();
        RowTextView *const rows = view.unifiedOrLeftView();
        const auto current = [rows] { return rows->rows()[rows->currentRow()].text; };
        QCOMPARE(current(), u"16 unchanged line(s)"_s);
        QTest::keyClick(rows, Qt::Key_Space);
        QTRY_COMPARE(current(), u"  line 1"_s);
        for (const auto &[key, text] : {std::pair{Qt::Key_Down, "- line 20"},
                                        {Qt::Key_Down, "- line 80"},
                                        {Qt::Key_Down, "- line 80"},
                                        {Qt::Key_Up, "- line 20"}}) {
            QTest::keyClick(rows, key, Qt::AltModifier);
            QCOMPARE(current(), QLatin1String(text));
        }
        QVERIFY(!rows->toPlainText().contains(u"line 50") && rows->find(u"53 unchanged"_s));
        QTest::mouseClick(rows->viewport(), Qt::LeftButton, {}, rows->cursorRect().center());
        QTRY_VERIFY(rows->toPlainText().contains(u"line 50"));
    }

    void aLineWithANoteIsShownAndSpoken()
    {
        ReviewPage page(nullptr);
        page.setItems(1, [](qsizetype) {
            return ReviewItem{.key = "/a",
                              .before = numberedLines(40),
                              .after = numberedLines(41),
                              .lineNotes = {{9, u"kept"_s}}};
        });
        page.show();
        QTRY_VERIFY(page.isFilled());
        const auto *const rows = page.findChild<RowTextView *>(u"reviewRows"_s);
        QVERIFY(rows->toPlainText().contains(u"line 10\n") && !rows->toPlainText().contains(u"line 20\n"));
        QCOMPARE(rows->accessibleDescription(), u"Line 10: kept"_s);

        const ReviewRows formatted =
            ReviewRows::of({.before = "{\"a\":1,\"b\":\"" + QByteArray(80, 'x') + "\"}",
                            .after = "{\"a\":2,\"b\":\"" + QByteArray(80, 'x') + "\"}",
                            .lines = {.notes = {{0, u"kept"_s}}}});
        QCOMPARE(formatted.summary.remarks, QStringList{u"kept"_s});
    }

    void escapeReturnsToTheCursorAndEnterSaves()
    {
        begin();
        server->etcdctl({"put", "/a"}, "port: 1\nhost: a\n");
        open();
        QVERIFY(goTo("/a"));
        auto *const editor = w->part<QPlainTextEdit>("valueText");
        editor->moveCursor(QTextCursor::Start);
        editor->moveCursor(QTextCursor::EndOfLine);
        QTest::keyClick(editor, Qt::Key_Backspace);
        QTest::keyClick(editor, Qt::Key_2);
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->says("saveTitle", "1 field") && w->says("diffChangedFields", "port: 1 → 2"));
        QCOMPARE(textOf("diffRows"), "- port: 1\n+ port: 2\n  host: a");
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
        QCOMPARE(w->window.focusWidget(), editor);
        QCOMPARE(editor->textCursor().position(), 7);

        QVERIFY(w->trigger("keys.save") && w->click("saveSideBySide"));
        ETCDSCOPE_SOON(w->says("saveTitle", "1 field") && textOf("diffRows") == "- port: 1\n  host: a");
        QGuiApplication::clipboard()->clear();
        w->part("saveCopyDiff")->setFocus(Qt::TabFocusReason);
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().contains(u"+port: 2"));
        QCOMPARE(all(), "/a port: 1 host: a");
        QVERIFY(w->click("saveCancel") && w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->says("saveTitle", "1 field"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        ETCDSCOPE_SOON(all() == "/a port: 2 host: a");
    }

    void copyDiffTakesTheKeysOfAllPagesMasked()
    {
        begin();
        fill(60);
        open();
        std::vector<Write> writes;
        writes.reserve(60);
        for (int i = 0; i < 60; ++i)
            writes.push_back(
                Write::save(entry("/many/" + QByteArray::number(1'000 + i)), "password: hunter2\n"));
        putOnStage(keys(), writes);
        QGuiApplication::clipboard()->clear();
        QVERIFY(w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->says("reviewChangedFields", "1 secret"));
        QVERIFY(w->click("reviewCopyDiff"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().count(u"+password: ••••••••"_s) == 60);
        QVERIFY(w->says("status.note", "60 key"));
    }
};

ETCDSCOPE_TEST_MAIN(TestReviewing, QApplication)
#include "tst_reviewing.moc"

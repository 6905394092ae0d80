// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changedlines.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/workspace/problemlist.h"

#include <QApplication>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The editor's commands, its error row and its footer on the page of a key.
class TestValueEditing final : public QObject
{
    Q_OBJECT

    void open(const QByteArray &value, const QByteArray &key = "/key")
    {
        f = std::make_unique<KeysFixture>();
        f->store->put(key, value);
        f->show();
        f->select(key);
        editor().focusViewer();
        QTRY_VERIFY(!editor().textEditor()->isReadOnly());
    }
    [[nodiscard]] ValueEditor &editor() const { return *f->find<ValueEditor>("valueEditor"); }
    [[nodiscard]] QString status() const { return f->find<QLabel>("keyTextStatus")->text(); }

    std::unique_ptr<KeysFixture> f;

private slots:
    void cleanup() { f.reset(); }

    void tabStaysAndEscapeLeaves()
    {
        open("a {\n\tb;\n}\n");
        f->type(u"x\t \t\t\t y"_s);
        QCOMPARE(editor().value(), "x\t \t\t\t ya {\n\tb;\n}\n");
        editor().chooseViewer(hexViewer);
        f->press(Qt::Key_Tab);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"valueHex"_s);
        f->press(Qt::Key_Escape);
        QVERIFY(f->tree()->hasFocus() && f->keys->drafts().contains("/key"));
    }

    void footerFollowsCursorAndChanges()
    {
        open("first\r\n" + QByteArray("    some text\r\n").repeated(999) + "last");
        f->type(u"x"_s);
        f->press(Qt::Key_G, Qt::ControlModifier);
        f->type(u"219:7\r"_s);
        QTRY_COMPARE(status(), u"Ln 219, Col 7"_s);
        f->type(u"y"_s);
        QTRY_VERIFY(f->footer().startsWith(u"2 line"));
        f->press(Qt::Key_G, Qt::ControlModifier);
        f->type(u"5000\r"_s);
        QTRY_COMPARE(status(), u"Ln 1001, Col 1"_s);
    }

    void changedLinesAreCountedOnce()
    {
        QCOMPARE(countChangedLines("a\nb\nc\n", "x\na\nb\nc\n"), 1);
        QCOMPARE(countChangedLines("a\nb\nc\n", "b\nC\n"), 2);
        QCOMPARE(countChangedLines("a\r\nb", "a\r\nb\r\nc"), 1);
        QCOMPARE(countChangedLines("a\rb\rc", "A\rb\rC"), 2);
        QCOMPARE(countChangedLines("a", "a\n"), 1);
    }

    void errorIsOneStepAway_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("typed");
        QTest::newRow("typed JSON") << "/k"_ba
                                    << "{\n\"a\": 1\n}"_ba << u"x"_s;
        QTest::newRow("typed YAML") << "/k"_ba
                                    << "a: 1\nb: 2\nc: 3"_ba << u": 4"_s;
        QTest::newRow("typed TOML") << "/k"_ba
                                    << "[a]\nb = 1\nc = 3"_ba << u" x"_s;
        QTest::newRow("stored XML") << "/k.xml"_ba
                                    << "<a>\n<b>\n</a>"_ba << QString();
        QTest::newRow("stored JSON") << "/k"_ba
                                     << "{\n\"a\": 1,\n}"_ba << QString();
        QTest::newRow("stored YAML") << "/k.yaml"_ba
                                     << "a: 1\nb: 2\nc: 3: 4"_ba << QString();
    }

    void errorIsOneStepAway()
    {
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, value);
        QFETCH(QString, typed);
        open(value, key);
        f->press(Qt::Key_End, Qt::ControlModifier);
        f->type(typed);
        QTRY_VERIFY(editor().problems().isCurrent() &&
                    editor().findChild<ProblemList *>()->text().contains(u"line 3"));
        auto *const row = f->find<QLabel>("valueProblem");
        QTRY_VERIFY(row->isVisible());
        QVERIFY(!f->footer().contains(u"valid"));
        f->press(Qt::Key_Home, Qt::ControlModifier);
        f->press(Qt::Key_F8);
        QCOMPARE(f->text()->textCursor().blockNumber(), 2);
        f->press(Qt::Key_Home, Qt::ControlModifier);
        f->press(Qt::Key_Escape);
        QTest::mouseClick(row, Qt::LeftButton);
        QVERIFY(f->text()->hasFocus());
        QCOMPARE(f->text()->textCursor().blockNumber(), 2);

        QTest::mouseClick(f->find<QWidget>("keyTextStatus"), Qt::LeftButton);
        QVERIFY(qobject_cast<QLineEdit *>(editor().window()->focusWidget())); // Go to Line
        f->press(Qt::Key_Escape);

        const QByteArray invalid = editor().value();
        editor().run(EditorCommand::FormatJson);
        QCOMPARE(editor().value(), invalid);
    }

    void formatKeepsTokensAndCanBeUndone_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("formatted");
        QTest::addColumn<QByteArray>("minified");
        QTest::newRow("tokens") << "[1.10, \"\\u00e9  \"]"_ba
                                << "[\n  1.10,\n  \"\\u00e9  \"\n]"_ba
                                << "[1.10,\"\\u00e9  \"]"_ba;
        QTest::newRow("own style") << "\xef\xbb\xbf[\r\n\t1,2]\r\n"_ba
                                   << "\xef\xbb\xbf[\r\n\t1,\r\n\t2\r\n]\r\n"_ba
                                   << "\xef\xbb\xbf[1,2]"_ba;
        for (const int length : {100, 200'000}) {
            const QByteArray token = '"' + QByteArray(length, 'x') + '"';
            const QByteArray minified = '[' + token + ']';
            QTest::addRow("formatted view, %d", length)
                << minified << QByteArray("[\n  " + token + "\n]") << minified;
        }
    }

    void formatKeepsTokensAndCanBeUndone()
    {
        QFETCH(QByteArray, stored);
        QFETCH(QByteArray, formatted);
        QFETCH(QByteArray, minified);
        open(stored);
        f->press(Qt::Key_F, Qt::ShiftModifier | Qt::AltModifier);
        QTRY_COMPARE(editor().value(), formatted);
        QTRY_VERIFY(f->text()->hasFocus() && !f->text()->isLoading());
        editor().run(EditorCommand::MinifyJson);
        QTRY_COMPARE(editor().value(), minified);
        f->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor().value(), formatted);
        f->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor().value(), stored);
    }

    void typingCancelsAPendingFormat()
    {
        const QByteArray stored = "[\n" + QByteArray("\"some text in a list\",\n").repeated(7'000) + "1]";
        open(stored);
        editor().run(EditorCommand::MinifyJson);
        editor().textEditor()->insertPlainText(u" "_s);
        QTRY_VERIFY(f->footer().startsWith(u"1 line"));
        QCOMPARE(editor().value(), ' ' + stored);
    }
};

ETCDSCOPE_TEST_MAIN(TestValueEditing, QApplication)
#include "tst_valueediting.moc"

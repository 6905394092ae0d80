// SPDX-License-Identifier: Apache-2.0
#include "tests/support/window/changesfixture.h"

#include <QPlainTextEdit>
#include <QTextBlock>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Jumping to a key from the palette, and to a line from a value search.
class TestJumpWindow : public QObject, ChangesFixture
{
    Q_OBJECT

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }

    bool selectsHostIn(const QString &line) const
    {
        const auto *const editor = qobject_cast<QPlainTextEdit *>(w->window.focusWidget());
        return editor && editor->textCursor().selectedText() == u"db.old" &&
               editor->textCursor().block().text().contains(line) &&
               editor->viewport()->rect().contains(editor->cursorRect().center());
    }

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void thePaletteFindsAKeyByItsWords()
    {
        for (const char *key : {"/app/services/svc07/db", "/app/services/svc08/db", "/svc07/db/host"})
            server->etcdctl({"put", key, key});
        open();
        ETCDSCOPE_SOON(keys().feed().isComplete() && w->window.isActiveWindow());
        press(Qt::Key_P, Qt::ControlModifier);
        QVERIFY(w->type("palette.field", "svc07 db"));
        ETCDSCOPE_SOON(w->part("palette.list") != nullptr);
        press(Qt::Key_Return);
        ETCDSCOPE_SOON(textOf("valueText") == "/app/services/svc07/db");
    }

    void aValueHitOpensAtItsLine_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("text") << QByteArray("text(300)");
        QTest::newRow("large") << QByteArray("text(40000)");
        QTest::newRow("compressed") << QByteArray("gzip.compress(text(300))");
        QTest::newRow("JSON") << QByteArray("json.dumps(text(300).decode().splitlines())");
    }

    void aValueHitOpensAtItsLine()
    {
        QFETCH(QByteArray, value);
        QVERIFY(python("text = lambda n: b'filler\\n' * n + b'first db.old\\nfiller\\nsecond db.old\\n'\n"
                       "etcd.put('/b', 'other db.old')\netcd.put('/a', " +
                       value + ')'));
        open();
        QVERIFY(w->type("keyFilter", "DB.old") && w->trigger("keys.searchValues"));
        ETCDSCOPE_SOON(w->lists("searchResults", "/a"));
        press(Qt::Key_Return);
        ETCDSCOPE_SOON(selectsHostIn(u"first"_s));
        press(Qt::Key_F3);
        ETCDSCOPE_SOON(selectsHostIn(u"second"_s));

        QVERIFY(w->select("searchResults", "/b"));
        QTest::keyClick(w->part("searchResults"), Qt::Key_Return);
        ETCDSCOPE_SOON(selectsHostIn(u"other"_s));
        QVERIFY(w->has("searchResults") && w->has("valueFindText") && goTo("/a"));
        ETCDSCOPE_SOON(!w->part("valueFindText"));
    }
};

ETCDSCOPE_TEST_MAIN(TestJumpWindow, QApplication)
#include "tst_jumpwindow.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/fields/charsetbox.h"

#include <QApplication>
#include <QByteArray>
#include <QClipboard>
#include <QFile>
#include <QIODevice>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QObject>
#include <QString>
#include <QTest>
#include <QTextCursor>

using namespace etcdscope;

/// Values in other character sets and with mixed line endings are read and edited as text.
class TestCharsetsWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void oneCharacterChangesOneByte()
    {
        open();
        changesOneByte("/v/gbk", "{\"name\":\"\xd6\xa7\xb8\xb6\xcd\xf8\xb9\xd8\",\"port\":7}", "GBK",
                       "支付网关");
        changesOneByte("/v/sjis", japanese(), "Shift-JIS", "名前=在庫サービス\n");
        changesOneByte("/v/latin", "city=K\xf6ln\nport=7\n", "Windows-1252", "city=Köln\n");
        changesOneByte("/v/wide", QByteArray::fromHex("feff005b002200e40022002c0037005d000d000a"), {},
                       "[\"ä\",7]\n");
        changesOneByte("/v/mixed", "x=7\ny=2\r\nz=3\r", {}, "x=7\ny=2\nz=3\n");
        QVERIFY(w->says("valueNote", "mixes line endings"));
    }

    void valuesAsPeopleBringThem()
    {
        const auto changes = [this](const QByteArray &name, const QByteArray &charset,
                                    const QByteArray &text) {
            QFile file(dataPath(QString::fromLatin1("inputs/values/" + name)));
            QVERIFY(file.open(QIODevice::ReadOnly));
            changesOneByte("/v/" + name, file.readAll(), charset, text);
        };
        open();
        changes("gbk-json", "GBK", "{\"name\":\"订单服务\",\"port\":7}");
        changes("sjis", "Shift-JIS", "名前=注文サービス\nポート=7\n");
        changes("latin1", "Windows-1252", "city=Zürich\nport=7\n");
        changes("utf16", {}, "{\"city\":\"Zürich\",\"port\":7}\n");
        changes("mixed-eol", {}, "a: 7\nb: 2\nc: 3\n");
    }

    void theChoiceHoldsForAPattern()
    {
        server->etcdctl({"put", "/jp/text"}, japanese());
        const QByteArray json = "{\"a\":\"\x87\x90\x81\xe0\",\"port\":7}"; // one character in its two codes
        server->etcdctl({"put", "/jp/json"}, json);
        open();
        QVERIFY(goTo("/jp/text") && w->click("noteCharsets") && w->pick("Shift-JIS (Japanese)"));
        QVERIFY(w->click("valueFormat") && w->pick("Schema and Key Pattern…") && w->click("ruleKeep"));
        QVERIFY(goTo("/jp/json"));
        ETCDSCOPE_SOON(w->says("valueFormat", "Read as Shift-JIS > JSON"));
        KeyTreeModel &tree = w->view->findChild<KeyTreeView *>()->keys();
        ETCDSCOPE_SOON(
            KeyTreeDelegate::cellText(tree.indexOf("/jp/json").siblingAtColumn(KeyTreeModel::ValueColumn))
                .contains(u'≒'));
        QVERIFY(retype("7", "7x"));
        ETCDSCOPE_SOON(w->says("valueProblem", "Not valid JSON"));
        QVERIFY(retype("7x", "8") && w->click("valueAsDecoded"));
        ETCDSCOPE_SOON(textOf("valueReader").contains("\"port\": 8"));
        QVERIFY(retype("8", "9") && w->click("valueAsText"));
        QCOMPARE(textOf("valueReader"), QByteArray("{\"a\":\"≒≒\",\"port\":9}"));
        QVERIFY(saved());
        QCOMPARE(entry("/jp/json").value, QByteArray(json).replace('7', '9'));
    }

    void aCharacterOutsideTheSetIsRefused()
    {
        server->etcdctl({"put", "/jp"}, japanese());
        open();
        QVERIFY(goTo("/jp") && w->click("noteCharsets") && w->pick("Shift-JIS (Japanese)") &&
                retype("7", "8"));
        QKeyEvent typed(QEvent::KeyPress, Qt::Key_Udiaeresis, {}, QStringLiteral("ü"));
        QApplication::sendEvent(editor(), &typed);
        QVERIFY(w->says("valueNote", "line 2, column 6: Shift-JIS does not have the character ü (U+00FC)"));
        QInputMethodEvent composed;
        composed.setCommitString(QStringLiteral("名한"));
        QApplication::sendEvent(editor(), &composed);
        QVERIFY(w->says("valueNote", "line 2, column 7") && w->says("valueNote", "U+D55C"));
        QApplication::clipboard()->setText(QStringLiteral("a\nb€"));
        editor()->paste();
        QVERIFY(w->says("valueNote", "line 3, column 2") && w->says("valueNote", "U+20AC"));
        QVERIFY(goTo("/other") && goTo("/jp") && saved());
        QCOMPARE(entry("/jp").value, japanese().replace('7', '8'));
    }

    void aLargeValueIsReadOnAWorker()
    {
        const QByteArray line = QByteArray::fromHex("e4003d0031000d000a00");
        open();
        changesOneByte("/large", QByteArray::fromHex("fffe37000a00") + line.repeated(20'000), {}, "7\nä=1\n");
    }

private:
    static QByteArray japanese()
    {
        return QByteArray::fromHex("96bc914f3d8ddd8cc98354815b837283580a837c815b83673d370a");
    }

    [[nodiscard]] CodeEditor *editor() const
    {
        return w->part<CodeEditor>(w->part("valueReader") != nullptr ? "valueReader" : "valueText");
    }

    /// `charset` is the one that has to be chosen; empty if the value needs no choice.
    void changesOneByte(const QByteArray &key, const QByteArray &value, const QByteArray &charset,
                        const QByteArray &text) const
    {
        server->etcdctl({"put", key}, value);
        QVERIFY(goTo(key));
        if (!charset.isEmpty()) {
            ETCDSCOPE_SOON(
                w->says("valueNote", "This value is not UTF-8. If it is text, choose its character set."));
            QVERIFY(w->has("valueHex") && w->click("noteCharsets") &&
                    w->pick(CharsetBox::label(charsetNamed(QString::fromLatin1(charset)).value())
                                .toUtf8()
                                .constData()));
        }
        ETCDSCOPE_SOON(editor() && editor()->toPlainText().toUtf8().contains(text));
        QVERIFY(w->part("valueAsText")->property("checked").toBool());
        QVERIFY(retype("7", "8") && saved());
        QCOMPARE(entry(key).value, QByteArray(value).replace('7', '8'));
    }

    [[nodiscard]] bool retype(const char *from, const char *to) const
    {
        if (!QTest::qWaitFor([this] { return editor() != nullptr && !editor()->isReadOnly(); }, 30'000))
            return false;
        editor()->moveCursor(QTextCursor::Start);
        const bool isFound = editor()->find(QLatin1String(from));
        QTest::keyClicks(editor(), QLatin1String(to));
        return isFound;
    }

    [[nodiscard]] bool saved() const
    {
        return w->trigger("keys.save") && w->confirm("save") &&
               QTest::qWaitFor([this] { return keys().drafts().size() == 0; }, 30'000);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCharsetsWindow, QApplication)
#include "tst_charsetswindow.moc"

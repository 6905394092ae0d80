// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"
#include "core/models/keytreemodel.h"
#include "tests/ui/window/changesfixture.h"
#include "ui/keytree/keytreeview.h"
#include "ui/widgets/codeeditor.h"

#include <QClipboard>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QThreadPool>
#include <QToolTip>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// An edit beside a password reaches a real etcd with that password, which is never on the screen.
class TestMaskedSaving : public QObject, ChangesFixture
{
    Q_OBJECT

    static QByteArray config(const QByteArray &timeout, const QByteArray &password = "hunter\\u00e9")
    {
        return "{\n  \"timeout\": " + timeout + ",\n  \"a\": 1,\n  \"password\": \"" + password + "\"\n}\n";
    }
    void put(const QByteArray &value) const { server->etcdctl({"put", "/k"}, value); }
    [[nodiscard]] QByteArray stored() const { return ctl("get /k --print-value-only").chopped(1); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }
    [[nodiscard]] bool showsPassword() const
    {
        return std::ranges::any_of(w->window.findChildren<QWidget *>(), [](const QWidget *part) {
            return part->isVisible() &&
                   (part->property("plainText").toString() + part->property("text").toString())
                       .contains(u"hunter");
        });
    }
    [[nodiscard]] CodeEditor *editor() const
    {
        return w->part("valueText") ? w->part<CodeEditor>("valueText") : w->part<CodeEditor>("valueReader");
    }
    void doubleClickTimeout()
    {
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        QTextCursor number(editor()->document()->findBlockByNumber(1));
        number.movePosition(QTextCursor::Right, QTextCursor::MoveAnchor, 15);
        editor()->setFocus(Qt::MouseFocusReason);
        QTest::mouseDClick(editor()->viewport(), Qt::LeftButton, {}, editor()->cursorRect(number).center());
    }
    void openKept(const QString &folder)
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        new WorkShelf(*w->view, folder);
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept());
    }

private slots:
    void init()
    {
        begin();
        put(config("4500"));
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void aNumberBesideAPasswordTakesFiveSteps()
    {
        open();
        auto *const tree = w->part<KeyTreeView>("keyTree");
        ETCDSCOPE_SOON(keys().feed().isComplete() && tree->keys().indexOf("/k").isValid());
        const QList<std::function<void()>> steps{
            [tree] {
                QTest::mouseClick(tree->viewport(), Qt::LeftButton, {},
                                  tree->visualRect(tree->keys().indexOf("/k")).center());
            },
            [this] { doubleClickTimeout(); },
            [this] { QTest::keyClicks(w->window.focusWidget(), u"5000"_s); },
            [this] {
                press(Qt::Key_S, Qt::ControlModifier);
                ETCDSCOPE_SOON(w->part("saveConfirm") && w->part("saveConfirm")->isEnabled());
            },
            [this] { press(Qt::Key_Return); }};
        for (const auto &step : steps) {
            step();
            QVERIFY(!showsPassword());
        }
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("5000"));
    }

    void stagingMasksATypedSecret()
    {
        put(config("4500", ""));
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        editor()->goTo(4, 16);
        QTest::keyClicks(editor(), u"hunter2"_s);
        QVERIFY(showsPassword() && w->trigger("keys.stage"));
        ETCDSCOPE_SOON(keys().stage().find("/k") && !showsPassword());
        QCOMPARE(keys().stage().find("/k")->write.value, config("4500", "hunter2"));
    }

    void aRestartKeepsTheSecret()
    {
        const QTemporaryDir folder;
        settings.keepSecrets = true;
        openKept(folder.path());
        QVERIFY(goTo("/k"));
        doubleClickTimeout();
        QTest::keyClicks(editor(), u"5000"_s);
        openKept(folder.path());
        ETCDSCOPE_SOON(keys().drafts().contains("/k"));
        QVERIFY(goTo("/k") && editor()->toPlainText().contains(u"5000") && !showsPassword());
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("5000"));
        w.reset();
    }

    void aConflictMarksASecretThatTheyHaveChanged()
    {
        put("PASSWORD=hunter2\nN=1\n");
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(editor() && !editor()->isReadOnly());
        editor()->goTo(2, 4);
        QTest::keyClicks(editor(), u"3"_s);
        put("PASSWORD=hunter3\nN=2\n");
        QVERIFY(w->click("resolveButton"));
        ETCDSCOPE_SOON(textOf("resolveTheirRows").contains("‹changed›"));
        QVERIFY(!textOf("resolveMineRows").contains("‹changed›") && !showsPassword());

        QGuiApplication::clipboard()->setText(u"PASSWORD=••••••••"_s);
        w->part<CodeEditor>("resolveResult")->paste();
        QVERIFY(QToolTip::text().contains(u"Nothing was pasted"));
    }

    void aMergeKeepsTheirNewSecret()
    {
        open();
        QVERIFY(goTo("/k"));
        doubleClickTimeout();
        QTest::keyClicks(editor(), u"5000"_s);
        put(config("6000", "hunter3"));
        QVERIFY(w->click("resolveButton"));
        ETCDSCOPE_SOON(textOf("resolveTheirRows").contains("6000"));
        QVERIFY(!showsPassword() && w->click("resolveMine"));
        auto *const result = w->part<CodeEditor>("resolveResult");
        result->goTo(2, 18);
        QTest::keyClicks(result, u"0"_s);
        QVERIFY(!showsPassword() && w->click("resolveSave") && w->click("saveConfirm"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), config("50000", "hunter3"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMaskedSaving, QApplication)
#include "tst_maskedsaving.moc"

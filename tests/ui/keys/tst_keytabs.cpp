// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valuefiles.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QApplication>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTextBlock>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestKeyTabs : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_f = std::make_unique<KeysFixture>();
        for (const char *key : {"/a/db", "/b/db", "/b/c&d"})
            m_f->store->put(key, "one");
        m_f->store->put("/long", "[\n" + QByteArray("  {\n    \"n\": 1\n  },\n").repeated(100) + "  2\n]\n");
        m_f->show();
    }
    void cleanup() { m_f.reset(); }

    void browsingReusesThePreviewTab()
    {
        m_f->select("/a/db");
        m_f->select("/b/db");
        QCOMPARE(bar().keys().join(' '), "/b/db");
        m_f->press(Qt::Key_Return);
        edit("/a/db", u"two"_s);
        m_f->select("/long");
        m_f->select("/b/c&d");
        QCOMPARE(bar().keys().join(' '), "/b/db /a/db /b/c&d");
        QCOMPARE(bar().tabText(0) + u' ' + bar().tabText(1) + u' ' + bar().tabText(2), u"b/db a/db c&&d"_s);
        QCOMPARE(bar().accessibleTabName(1), u"/a/db, unsaved"_s);
        QCOMPARE(bar().previewKey(), "/b/c&d");
    }

    void twoKeysNeverReadTheSame()
    {
        const QByteArray side(30, 'x');
        const QByteArrayList keys{"/db",
                                  "db",
                                  "/a/db",
                                  "a/db",
                                  "/port",
                                  "/p\u043ert",
                                  side + "-blue-" + side,
                                  side + "-green-" + side,
                                  side + side,
                                  side + side + 'x'};
        QStringList titles;
        for (const QByteArray &key : keys)
            bar().pin(key);
        for (const QByteArray &key : keys)
            titles += bar().tabText(int(bar().tabs().indexOf(KeyTab(key))));
        QCOMPARE(titles.first(6).join(u' '), u"/db db /a/db a/db port p‹\u043e U+043E›rt"_s);
        QVERIFY(titles[6].contains(u"blue") && titles[7].contains(u"gree") && titles[7].size() < 50);
        QCOMPARE(titles.removeDuplicates(), 0);
    }

    void aFolderHasATabOfItsOwn()
    {
        edit("/a/db", u"two"_s);
        m_f->select("/b/");
        QVERIFY(bar().isActive());
        QCOMPARE(bar().accessibleTabName(bar().currentIndex()), u"Folder /b/, preview"_s);
        bar().pin(bar().current());
        m_f->select("/b/db");
        QCOMPARE(bar().count(), 3);
        QCOMPARE(pinnedKeys().join(' '), "/a/db");
        QTest::mouseClick(&bar(), Qt::LeftButton, {}, bar().tabRect(1).topLeft() + QPoint(8, 8));
        QVERIFY(m_f->find<QWidget>("folderPage")->isVisible());
        QTest::mouseClick(&bar(), Qt::MiddleButton, {}, bar().tabRect(1).center());
        QCOMPARE(bar().count(), 2);
        QVERIFY(!m_f->find<QWidget>("folderPage")->isVisible());
    }

    void aTabKeepsCursorScrollPositionFoldsAndUndo()
    {
        m_f->select("/long");
        m_f->press(Qt::Key_Return);
        m_f->text()->goTo(3, 5);
        m_f->press(Qt::Key_BracketLeft, Qt::ControlModifier);
        m_f->text()->goTo(201, 10);
        m_f->type(u"7"_s);
        const QByteArray first = m_f->text()->bytes();
        m_f->text()->goTo(204, 10);
        m_f->type(u"8"_s);
        const int cursor = m_f->text()->textCursor().position();
        const int scrolled = m_f->text()->verticalScrollBar()->value();
        QVERIFY(scrolled > 0);
        edit("/a/db", u"two"_s);
        m_f->store->holdReads(true); // a switch does not wait for the server
        m_f->press(Qt::Key_PageUp, Qt::ControlModifier);
        QCOMPARE(m_f->currentKey(), "/long");
        QVERIFY(m_f->text()->hasFocus());
        QCOMPARE(m_f->text()->textCursor().position(), cursor);
        QCOMPARE(m_f->text()->verticalScrollBar()->value(), scrolled);
        QVERIFY(!m_f->text()->document()->findBlockByNumber(2).isVisible());
        m_f->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_f->keys->drafts().find("/long")->value, first);
        QCOMPARE(m_f->keys->drafts().find("/a/db")->value, "two");
    }

    void aTabInTheBackgroundShowsNoOldValue()
    {
        m_f->select("/a/db");
        m_f->press(Qt::Key_Return);
        edit("/b/db", u"two"_s);
        const qint64 revision = m_f->store->put("/a/db", "theirs");
        QTRY_COMPARE(m_f->keys->feed().position().value, revision);
        m_f->press(Qt::Key_PageDown, Qt::ControlModifier);
        QVERIFY(!m_f->isShown("valueText"));
        QTRY_VERIFY(m_f->text()->hasFocus());
        QCOMPARE(m_f->text()->bytes(), "theirs");
    }

    void switchingTabsLeavesASecretMasked()
    {
        m_f->store->put("/secret",
                        "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"db\"},"
                        "\"data\":{\"password\":\"aHVudGVyMg==\"}}");
        edit("/a/db", u"two"_s);
        QTRY_VERIFY(m_f->indexOf("/secret").isValid());
        m_f->select("/secret");
        m_f->press(Qt::Key_PageDown, Qt::ControlModifier);
        QVERIFY(m_f->text()->hasFocus());
        m_f->press(Qt::Key_PageDown, Qt::ControlModifier);
        const QString shown = m_f->find<ValueEditor>("valueEditor")->textEditor()->toPlainText();
        QVERIFY(shown.contains(u"password") && !shown.contains(u"aHVudGVy"));
    }

    void aFormerPreviewCanBeEdited_data()
    {
        QTest::addColumn<bool>("getsDraft");
        QTest::newRow("its edit from last time arrives") << true;
        QTest::newRow("it is closed and reopened") << false;
    }

    void aFormerPreviewCanBeEdited()
    {
        QFETCH(bool, getsDraft);
        m_f->keys->preferences().useSecretRules(false);
        edit("/a/db", u"{\"password\":\"hunter3\"}"_s);
        Draft draft = *m_f->keys->drafts().find("/a/db");
        m_f->store->put("/db.json", "{\"password\":\"hunter2\"}");
        QTRY_VERIFY(m_f->indexOf("/db.json").isValid());
        m_f->select("/db.json");
        const auto *const status = m_f->find<QLabel>("keyTextStatus");
        if (getsDraft) {
            draft.key = "/db.json";
            QVERIFY(m_f->keys->pending().beginEdit(draft));
        } else {
            m_f->action("keys.closeTab")->trigger();
            m_f->action("keys.reopenTab")->trigger();
        }
        QVERIFY(bar().previewKey().isEmpty());
        QTRY_VERIFY(m_f->isShown("valueText") && !m_f->text()->isReadOnly());
        QVERIFY(!m_f->text()->toPlainText().contains(u"hunter"));
        QTRY_VERIFY(status->text().startsWith(u"Ln 1, "));
    }

    void closingATabKeepsItsEdit()
    {
        edit("/a/db", u"two"_s);
        edit("/b/db", u"three"_s);
        m_f->action("keys.closeTab")->trigger();
        QCOMPARE(m_f->text()->bytes(), "two");
        m_f->action("keys.closeTab")->trigger();
        QVERIFY(!bar().isVisible() && m_f->isShown("panelEmpty"));
        m_f->select("/a/db");
        QCOMPARE(m_f->text()->bytes(), "two");
        m_f->action("keys.reopenTab")->trigger();
        m_f->action("keys.reopenTab")->trigger();
        QCOMPARE(m_f->text()->bytes(), "three");
    }

    void discardIsUndoneAfterOtherKeys()
    {
        for (const char *key : {"/a/db", "/b/db"}) {
            edit(key, QString::fromLatin1(key));
            m_f->click("revertButton");
        }
        m_f->select("/a/db");
        m_f->click("bringBackButton");
        QCOMPARE(m_f->text()->bytes(), "/a/db");
        m_f->action("keys.undoDiscard")->trigger();
        QCOMPARE(m_f->currentKey(), "/b/db");
        QCOMPARE(m_f->text()->bytes(), "/b/db");
        QVERIFY(!m_f->action("keys.undoDiscard")->isEnabled());
    }

    void undoingTooOftenLosesNothing()
    {
        edit("/a/db", u"two"_s);
        m_f->click("revertButton");
        m_f->press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_f->text()->bytes(), "two");
        m_f->press(Qt::Key_End);
        m_f->type(u" more"_s);
        for (const Qt::Key key : {Qt::Key_Z, Qt::Key_Y, Qt::Key_Z}) {
            for (int i = 0; i < 6; ++i)
                m_f->press(key, Qt::ControlModifier);
            QCOMPARE(m_f->text()->bytes(), key == Qt::Key_Z ? "one" : "two more");
        }
        m_f->action("keys.closeTab")->trigger();
        m_f->action("keys.undoDiscard")->trigger();
        QCOMPARE(m_f->text()->bytes(), "two more");
    }

    void typingOnAfterCtrlSWritesNothing()
    {
        edit("/a/db", u"two"_s);
        m_f->press(Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(m_f->find<QWidget>("saveConfirm")->hasFocus());
        for (const QChar letter : u"  and more"_s)
            m_f->type(letter);
        QCOMPARE(m_f->text()->bytes(), "two  and more");
        QVERIFY(!m_f->workspace->current().isWriting() && m_f->store->commits().empty());
    }

    void tabAndBackspaceAfterCtrlSReachTheEditor()
    {
        edit("/a/db", u"two"_s);
        for (const Qt::Key key : {Qt::Key_Backspace, Qt::Key_Tab}) {
            m_f->press(Qt::Key_S, Qt::ControlModifier);
            QTRY_VERIFY(m_f->find<QWidget>("saveConfirm")->hasFocus());
            m_f->press(key);
            m_f->type(u"x"_s);
        }
        QCOMPARE(m_f->text()->bytes().simplified(), "twx x");
    }

    void typingDuringASaveBecomesTheNextEdit()
    {
        edit("/a/db", u"two"_s);
        m_f->press(Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(m_f->find<QWidget>("saveConfirm")->hasFocus());
        m_f->press(Qt::Key_Return);
        const OpenKey &key = m_f->workspace->current();
        QVERIFY(key.isWriting());
        m_f->type(u"!"_s);
        QTRY_VERIFY(!key.isWriting());
        QCOMPARE(m_f->store->entry("/a/db")->value, "two");
        QCOMPARE(m_f->text()->bytes(), "two!");
        QVERIFY(key.draft() && !key.isOvertaken());
    }

    void stagingADeletionKeepsTheStagedText()
    {
        edit("/a/db", u"two"_s);
        m_f->action("keys.stage")->trigger();
        QVERIFY(!m_f->keys->drafts().contains("/a/db"));
        m_f->action("keys.delete")->trigger();
        QTRY_VERIFY(m_f->find<QWidget>("bulkDeleteStage")->isEnabled());
        m_f->click("bulkDeleteStage");
        QCOMPARE(m_f->keys->stage().counts().deletions, 1);
        QVERIFY(m_f->keys->drafts().contains("/a/db"));
        QCOMPARE(m_f->keys->drafts().find("/a/db")->value, "two");
    }

    void escapeRightAfterTypingStillSelectsTheMatch()
    {
        m_f->select("/a/db");
        m_f->press(Qt::Key_Return);
        m_f->press(Qt::Key_F, Qt::ControlModifier);
        m_f->type(u"ne"_s);
        m_f->press(Qt::Key_Escape);
        QCOMPARE(m_f->text()->textCursor().selectedText(), u"ne"_s);
    }

    void aTabFollowsItsRenamedKey()
    {
        edit("/a/db", u"two"_s);
        edit("/b/db", u"three"_s);
        m_f->select("/a/db");
        m_f->press(Qt::Key_F2);
        m_f->press(Qt::Key_A, Qt::ControlModifier);
        m_f->type(u"/a/new"_s);
        QTRY_VERIFY(m_f->find<QWidget>("renameConfirm")->isEnabled());
        m_f->press(Qt::Key_Return);
        QTRY_COMPARE(pinnedKeys().join(' '), "/a/new /b/db");
        QCOMPARE(m_f->keys->drafts().find("/a/new")->value, "two");
    }

    void aRenameDoesNotMixTheWorkOfTwoKeys()
    {
        edit("/b/db", u"two"_s);
        m_f->store->remove("/b/db");
        edit("/a/db", u"three"_s);
        PendingChanges &pending = m_f->keys->pending();
        pending.drafts().collect("/a/db");
        pending.stageEdits({"/a/db"});
        bool isFollowed = false;
        const QObject context;
        connect(&pending, &PendingChanges::renamed, &context, [&isFollowed] { isFollowed = true; });
        m_f->select("/a/db");
        m_f->press(Qt::Key_F2);
        m_f->press(Qt::Key_A, Qt::ControlModifier);
        m_f->type(u"/b/db"_s);
        QTRY_VERIFY(m_f->find<QWidget>("renameConfirm")->isEnabled());
        m_f->press(Qt::Key_Return);
        QTRY_VERIFY(isFollowed);
        pending.stageEdits({"/b/db"});
        QVERIFY(pending.stage().find("/a/db") && pending.stage().find("/b/db"));
        QCOMPARE(pending.stage().find("/a/db")->write.value, "three");
        QCOMPARE(pending.stage().find("/b/db")->write.value, "two");
    }

    void newKeyStartsInTheSelectedFolder()
    {
        m_f->select("/b/db");
        m_f->press(Qt::Key_N, Qt::ControlModifier);
        QCOMPARE(m_f->find<QLineEdit>("newKeyName")->text(), u"/b/"_s);
        QVERIFY(m_f->keys->drafts().newKey().isEmpty());
        m_f->type(u"/other//path"_s);
        QCOMPARE(m_f->keys->drafts().newKey().name, u"/other//path"_s);
    }

    void aLoadedFileIsCalledUnsavedOnlyWhileItIs()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"db"_s));
        const auto load = [&](const QByteArray &value) {
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(value) > 0);
            file.close();
            m_f->find<ValueFiles>("valueFiles")->load(file.fileName());
            QTRY_COMPARE(m_f->text()->bytes(), value);
        };
        m_f->select("/a/db");
        load("saved");
        QVERIFY(m_f->isShown("fileMessage"));
        m_f->saveByKeyboard();
        QTRY_COMPARE(m_f->keys->drafts().size(), 0);
        QTRY_VERIFY(!m_f->isShown("fileMessage"));

        load("other");
        load("saved"); // which the cluster has
        QVERIFY(!m_f->isShown("fileMessage"));

        for (const char *const command : {"keys.revert", "keys.stage"}) {
            load("other");
            QVERIFY(m_f->isShown("fileMessage"));
            m_f->action(command)->trigger();
            QTRY_VERIFY2(!m_f->isShown("fileMessage"), command);
        }
    }

    void aFileStaysTiedToItsRevision()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"db"_s));
        auto *const files = m_f->find<ValueFiles>("valueFiles");
        const auto load = [&](const QByteArray &value) {
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(value) > 0);
            file.close();
            files->load(file.fileName());
            QTRY_COMPARE(m_f->text()->bytes(), value);
        };
        m_f->select("/a/db");
        files->save(file.fileName());
        QTRY_VERIFY(m_f->isShown("fileMessage"));
        for (const char *value : {"two", "three"}) { // my own saves are no conflict
            load(value);
            QVERIFY(!m_f->workspace->current().isOvertaken());
            m_f->saveByKeyboard();
            QTRY_COMPARE(m_f->keys->drafts().size(), 0);
        }
        m_f->store->put("/a/db", "theirs");
        QTRY_COMPARE(m_f->text()->bytes(), "theirs");
        load("four");
        QVERIFY(m_f->workspace->current().isOvertaken());
        QCOMPARE(m_f->workspace->current().base().value, "three");
    }

private:
    [[nodiscard]] KeyTabBar &bar() const { return *m_f->find<KeyTabBar>("keyTabs"); }
    [[nodiscard]] QByteArrayList pinnedKeys() const
    {
        QByteArrayList pinned = bar().keys();
        pinned.removeOne(bar().previewKey());
        return pinned;
    }
    void edit(const QByteArray &key, const QString &text)
    {
        m_f->select(key);
        m_f->replaceText(text);
    }

    std::unique_ptr<KeysFixture> m_f;
};

ETCDSCOPE_TEST_MAIN(TestKeyTabs, QApplication)
#include "tst_keytabs.moc"

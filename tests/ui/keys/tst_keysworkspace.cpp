// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/finder.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace etcdscope;

/// Browsing and editing as a person does it, over a store in memory.
class TestKeysWorkspace : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();

    void selectingAKeyShowsItsValueAndFacts();
    void theOnlyDirectoryIsOpenFromTheStart();
    void theTreeShowsValuesAsTheyChange();
    void holdingDownReadsFirstAndLast();
    void enterGoesToTheValueAndEscapeComesBack();
    void enterWaitsForAValueThatIsStillRead();
    void savingShowsTheDifferenceAndComparesTheRevision();
    void anEditThatKeepsTheLengthIsSaved();
    void escapeInTheDifferenceKeepsTheEdit();
    void saveIsOffUntilSomethingChanged();
    void revertCanBeTakenBack();
    void aDraftSurvivesASelectionChangeAndIsMarked();
    void aDraftSurvivesAWatchEvent();
    void aDraftSurvivesAReconnect();
    void withoutADraftTheNewValueIsShown();
    void aDeletedKeySaysSoAndKeepsTheDraft();
    void aSaveThatEndsElsewhereClearsItsDraft();
    void aFailedSaveSaysWhyAndKeepsTheEdit();
    void aFailedSaveHidesNoChangeOfOthers();
    void anUnansweredSaveIsNotCalledDone();
    void aFailedReadCanBeTriedAgain();
    void thePaletteFindsLoadedKeys();

private:
    std::unique_ptr<KeysFixture> f;
};

void TestKeysWorkspace::init()
{
    f = std::make_unique<KeysFixture>();
    f->store->put("/app/a", "alpha");
    f->store->put("/app/b", "beta", 0x1234abcd);
    f->store->put("/app/c.json", R"({"id":12345678901234567890,"id":1,"text":"é"})");
    f->store->put("/app/sub/d", QByteArray("\x00\xff\x01", 3));
    for (int i = 0; i < 60; ++i)
        f->store->put("/app/many/" + QByteArray::number(1000 + i), "x");
    f->show();
}

void TestKeysWorkspace::cleanup()
{
    f.reset();
}

void TestKeysWorkspace::selectingAKeyShowsItsValueAndFacts()
{
    f->select("/app/b");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("beta"));
    QVERIFY(f->text()->isVisible());
    QCOMPARE(f->facts(), QStringLiteral("version 1 · revision 3 · 4 B"));
    for (const char *fact : {"Created at", "Lease 000000001234abcd", "Key: 6"})
        QVERIFY2(f->find<QLabel>("keyFacts")->toolTip().contains(QLatin1String(fact)), fact);
}

void TestKeysWorkspace::theOnlyDirectoryIsOpenFromTheStart()
{
    const QModelIndex app = f->tree()->model()->index(0, 0);
    QCOMPARE(app.data(KeyTreeModel::KeyBytesRole).toByteArray(), QByteArray("/app/"));
    QVERIFY(f->tree()->isExpanded(app));
}

void TestKeysWorkspace::theTreeShowsValuesAsTheyChange()
{
    const auto value = [this] {
        return KeyTreeDelegate::cellText(f->indexOf("/app/a").siblingAtColumn(KeyTreeModel::ValueColumn));
    };
    QTRY_COMPARE(value(), QStringLiteral("alpha"));
    f->store->put("/app/a", "changed");
    QTRY_COMPARE(value(), QStringLiteral("changed"));
    f->action("keys.values")->trigger();
    QCOMPARE(value(), QString());
    f->action("keys.values")->trigger();
    QTRY_COMPARE(value(), QStringLiteral("changed"));
}

void TestKeysWorkspace::holdingDownReadsFirstAndLast()
{
    f->select("/app/many/1000");
    QElapsedTimer since;
    since.start();
    QTRY_VERIFY(since.hasExpired(150)); // the choice has come to rest
    f->store->forgetRequests();
    for (int i = 0; i < 30; ++i)
        f->press(Qt::Key_Down);
    QTRY_COMPARE(f->workspace->current().state(), OpenKey::State::Present);
    QCOMPARE(f->workspace->current().key(), QByteArray("/app/many/1030"));
    QCOMPARE(f->store->gets(), QList<QByteArray>({"/app/many/1001", "/app/many/1030"}));
}

void TestKeysWorkspace::enterGoesToTheValueAndEscapeComesBack()
{
    f->select("/app/a");
    QCOMPARE(QApplication::focusWidget(), f->tree());
    f->press(Qt::Key_Return);
    QCOMPARE(QApplication::focusWidget(), f->text());
    f->press(Qt::Key_Escape);
    QCOMPARE(QApplication::focusWidget(), f->tree());
}

void TestKeysWorkspace::enterWaitsForAValueThatIsStillRead()
{
    f->select("/app/a");
    f->store->holdReads(true);
    f->press(Qt::Key_Down);
    f->press(Qt::Key_Return);
    QCOMPARE(f->workspace->current().state(), OpenKey::State::Reading);
    QVERIFY(f->isShown("keyNotice"));
    f->store->holdReads(false);
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("beta"));
    QCOMPARE(QApplication::focusWidget(), f->text());
}

void TestKeysWorkspace::savingShowsTheDifferenceAndComparesTheRevision()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("alpine"));
    QVERIFY(f->footer().startsWith(u"1 line"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    QVERIFY(f->isShown("saveSheet"));
    QCOMPARE(f->find<QPushButton>("saveConfirm")->text(), QStringLiteral("Save to playground"));
    QVERIFY(f->store->commits().empty());
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->store->entry("/app/a")->value, QByteArray("alpine"));
    QTRY_VERIFY(!f->keys->drafts().contains("/app/a"));
    QCOMPARE(f->store->commits().size(), size_t(1));
    const Condition condition = f->store->commits().front().conditions.front();
    QCOMPARE(condition.target, Condition::Target::ModRevision);
    QCOMPARE(condition.number, 2);
    QTRY_VERIFY(f->facts().startsWith(QLatin1String("version 2 ")));
    QVERIFY(f->messages.last().startsWith(QLatin1String("Saved at revision ")));
    QCOMPARE(f->footer(), QString()); // it is said once
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("alpine"));
    QVERIFY(!f->message()->isVisible());
}

void TestKeysWorkspace::anEditThatKeepsTheLengthIsSaved()
{
    const auto changeLast = [this](const QString &digit) {
        f->text()->setFocus();
        f->press(Qt::Key_End);
        f->press(Qt::Key_Left, Qt::ShiftModifier);
        f->type(digit);
    };
    f->store->put("/app/port", "8080");
    QTRY_VERIFY(f->keys->index().find("/app/port"));
    f->select("/app/port");
    changeLast(QStringLiteral("1"));
    QVERIFY(f->action("keys.save")->isEnabled());
    f->select("/app/a"); // the edit is there when one comes back, and can go on
    f->select("/app/port");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("8081"));
    changeLast(QStringLiteral("9"));
    f->saveByKeyboard();
    QTRY_COMPARE(f->store->entry("/app/port")->value, QByteArray("8089"));
    QTRY_VERIFY(!f->keys->drafts().contains("/app/port"));
}

void TestKeysWorkspace::escapeInTheDifferenceKeepsTheEdit()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("changed"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    f->press(Qt::Key_Escape);
    QVERIFY(f->text()->isVisible());
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("changed"));
    QCOMPARE(QApplication::focusWidget(), f->text());
    QVERIFY(f->store->commits().empty());
    QCOMPARE(f->keys->drafts().find("/app/a")->value, QByteArray("changed"));
}

void TestKeysWorkspace::saveIsOffUntilSomethingChanged()
{
    f->select("/app/c.json");
    for (const char *view :
         {"keys.viewText", "keys.viewDecoded", "keys.viewHex", "keys.viewDecoded", "keys.viewText"}) {
        f->action(view)->trigger();
        QCoreApplication::processEvents();
        QVERIFY(!f->action("keys.save")->isEnabled());
        QVERIFY(!f->find<QPushButton>("saveButton")->isEnabled());
    }
    QVERIFY(!f->keys->drafts().contains("/app/c.json"));
    f->action("keys.viewHex")->trigger();
    f->hex()->setFocus();
    f->type(QStringLiteral("7"));
    QVERIFY(!f->action("keys.save")->isEnabled()); // the byte was 7b: the first digit is what it was
    f->type(QStringLiteral("d"));
    QVERIFY(f->action("keys.save")->isEnabled());
    QCOMPARE(f->keys->drafts().find("/app/c.json")->value.front(), '}');
    f->press(Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(!f->action("keys.save")->isEnabled());
}

void TestKeysWorkspace::revertCanBeTakenBack()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->click("revertButton");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("alpha"));
    QVERIFY(!f->keys->drafts().contains("/app/a"));
    f->click("bringBackButton");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QVERIFY(f->keys->drafts().contains("/app/a"));
}

void TestKeysWorkspace::aDraftSurvivesASelectionChangeAndIsMarked()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->select("/app/b");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("beta"));
    QVERIFY(f->indexOf("/app/a").data(KeyTreeModel::DraftRole).toBool());
    QCOMPARE(f->workspace->unsavedCount(), 1);
    f->select("/app/a");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QVERIFY(f->footer().endsWith(u" changed"));
}

void TestKeysWorkspace::aDraftSurvivesAWatchEvent()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    const qint64 theirs = f->store->put("/app/a", "theirs");
    QTRY_VERIFY(f->message()->isVisible());
    QVERIFY(f->message()->text().contains(QStringLiteral("changed this key at revision %1").arg(theirs)));
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    f->click("resolveButton");
    QTRY_VERIFY(f->isShown("resolveDiscard"));
    f->press(Qt::Key_Escape);
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
}

void TestKeysWorkspace::aDraftSurvivesAReconnect()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->store->setOnline(false);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Reconnecting);
    f->store->put("/app/b", "changed while away");
    f->store->setOnline(true);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
    QTRY_COMPARE(f->indexOf("/app/b").data(KeyTreeModel::VersionRole).toInt(), 2);
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QCOMPARE(f->keys->drafts().find("/app/a")->value, QByteArray("mine"));
    QVERIFY(f->action("keys.save")->isEnabled());
}

void TestKeysWorkspace::withoutADraftTheNewValueIsShown()
{
    f->select("/app/a");
    const qint64 revision = f->store->put("/app/a", "newer");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("newer"));
    QVERIFY(f->footer().contains(QString::number(revision)));
    QVERIFY(!f->message()->isVisible());
}

void TestKeysWorkspace::aDeletedKeySaysSoAndKeepsTheDraft()
{
    f->select("/app/a");
    f->store->remove("/app/a");
    QTRY_VERIFY(f->isShown("keyNotice"));
    QCOMPARE(f->find<EmptyView>("keyNotice")->title(), QStringLiteral("Key deleted"));
    QTRY_VERIFY(!f->indexOf("/app/a").isValid());
    QCOMPARE(f->workspace->current().key(), QByteArray("/app/a")); // not another one
    QVERIFY(!f->tree()->selectionModel()->hasSelection());

    f->select("/app/b");
    f->replaceText(QStringLiteral("mine"));
    f->store->remove("/app/b");
    QTRY_VERIFY(f->message()->isVisible());
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    f->click("createAgainButton");
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    f->click("saveConfirm");
    QTRY_VERIFY(f->store->entry("/app/b").has_value());
    QCOMPARE(f->store->entry("/app/b")->value, QByteArray("mine"));
    QTRY_VERIFY(!f->keys->drafts().contains("/app/b"));
    QVERIFY(!f->message()->isVisible());
    QTRY_VERIFY(f->facts().startsWith(QLatin1String("version 1 ")));
}

void TestKeysWorkspace::aSaveThatEndsElsewhereClearsItsDraft()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    f->press(Qt::Key_Return);
    f->select("/app/b");
    QTRY_VERIFY(!f->keys->drafts().contains("/app/a"));
    QCOMPARE(f->store->entry("/app/a")->value, QByteArray("mine"));
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("beta"));
}

void TestKeysWorkspace::aFailedSaveSaysWhyAndKeepsTheEdit()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->store->failNextCommit({.kind = ErrorKind::NoSpace, .fate = RequestFate::Answered}, false);
    f->saveByKeyboard();
    QTRY_VERIFY(f->message()->isVisible());
    QCOMPARE(f->message()->severity(), Severity::Critical);
    QVERIFY(f->message()->text().startsWith(QLatin1String("Nothing was written.")));
    QVERIFY(f->message()->text().contains(QLatin1String("NOSPACE")));
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    f->click("saveAgainButton");
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->store->entry("/app/a")->value, QByteArray("mine"));
    QTRY_VERIFY(!f->message()->isVisible());
}

void TestKeysWorkspace::aFailedSaveHidesNoChangeOfOthers()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->store->failNextCommit({.kind = ErrorKind::NoSpace, .fate = RequestFate::Answered}, false);
    f->saveByKeyboard();
    QTRY_VERIFY(f->message()->isVisible());
    const qint64 theirs = f->store->put("/app/a", "theirs");
    const QString news = QStringLiteral("changed this key at revision %1").arg(theirs);
    QTRY_VERIFY(f->message()->text().contains(news));
    f->click("resolveButton"); // there the old failure has no place
    QTRY_VERIFY(f->isShown("resolveDiscard"));
    QVERIFY(!f->message()->isVisible());
    f->press(Qt::Key_Escape);
    QTRY_VERIFY(f->message()->isVisible());
    QVERIFY(f->message()->text().contains(news));
    auto *const close = f->message()->findChild<QToolButton *>(QStringLiteral("messageClose"));
    QTest::mouseClick(close, Qt::LeftButton);
    QVERIFY(f->message()->isVisible());
    QVERIFY(f->message()->text().contains(QLatin1String("NOSPACE")));
    QTest::mouseClick(close, Qt::LeftButton);
    QVERIFY(!f->message()->isVisible());
}

void TestKeysWorkspace::anUnansweredSaveIsNotCalledDone()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("mine"));
    f->store->failNextCommit({.kind = ErrorKind::Network, .fate = RequestFate::MaybeSent}, false);
    f->saveByKeyboard();
    QTRY_VERIFY(f->message()->isVisible());
    QVERIFY(f->message()->text().contains(QLatin1String("did not answer")));
    QVERIFY(f->message()->text().contains(QLatin1String("has not changed so far")));
    QVERIFY(f->keys->drafts().contains("/app/a"));

    // It arrives late: the watch tells, and nobody is asked about it.
    f->store->put("/app/a", "mine");
    QTRY_VERIFY(!f->keys->drafts().contains("/app/a"));
    QVERIFY(!f->message()->isVisible());
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QVERIFY(f->messages.last().startsWith(QLatin1String("Saved at revision ")));
    QCOMPARE(f->footer(), QString()); // it is said once

    // The same with a write that did happen: found by reading.
    f->replaceText(QStringLiteral("mine again"));
    f->store->failNextCommit({.kind = ErrorKind::Network, .fate = RequestFate::MaybeSent}, true);
    f->saveByKeyboard();
    QTRY_VERIFY(!f->keys->drafts().contains("/app/a"));
    QVERIFY(f->messages.last().startsWith(QLatin1String("Saved at revision ")));
    QCOMPARE(f->footer(), QString()); // it is said once
}

void TestKeysWorkspace::aFailedReadCanBeTriedAgain()
{
    f->store->setOnline(false);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Reconnecting);
    f->select("/app/a");
    QVERIFY(f->isShown("keyNotice"));
    QCOMPARE(f->find<EmptyView>("keyNotice")->title(), QStringLiteral("The value could not be loaded"));
    f->store->setOnline(true);
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("alpha")); // by itself, once it is live again
}

void TestKeysWorkspace::thePaletteFindsLoadedKeys()
{
    f->store->put("/1002/first", "by its folder");
    QTRY_VERIFY(f->keys->index().find("/1002/first"));
    Finder *finder = f->workspace->finder();
    QVERIFY(finder);
    finder->search(QStringLiteral("1002"));
    QTRY_COMPARE(finder->found().size(), 2);
    QCOMPARE(finder->found().first().name, QStringLiteral("/app/many/1002")); // its name is the text
    finder->found().first().open();
    QTRY_COMPARE(f->workspace->current().key(), QByteArray("/app/many/1002"));
    QTRY_COMPARE(QApplication::focusWidget(), f->text());
    finder->search(QStringLiteral("nowhere"));
    QTRY_VERIFY(finder->found().isEmpty());
}

ETCDSCOPE_TEST_MAIN(TestKeysWorkspace, QApplication)
#include "tst_keysworkspace.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "tests/support/journalentries.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace etcdscope;

/// Keys that come, go and are gone to.
class TestKeyCreation : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();

    void aNewKeyIsMadeAndOpened();
    void theKeyboardStaysAfterANewKeyIsStaged();
    void aNewKeyNeverWritesOverAnother();
    void whoMayOnlyWriteIsAsked();
    void whatCannotBeAKeyIsSaid_data();
    void whatCannotBeAKeyIsSaid();
    void anyBytesCanBeAKey();
    void aKeyIsMadeAsItIsTyped();
    void aNewKeyCanHaveALease();
    void whatWasTypedStaysWhileAnotherKeyIsLookedAt();
    void escapeKeepsANewKeyAndSaysSo();
    void aKeptNewKeyOffersTheNameThatWasAskedFor();
    void cancelAsksBeforeANewKeyIsLost();
    void tabFollowsTheLayout();
    void controlSCreatesANewKey();
    void newKeyHereBeginsWithTheDirectory();
    void deletingAsksWithTheSafeButtonAndCompares();
    void deletingDoesNothingWhenTheKeyWasChangedMeanwhile();
    void aDirectoryIsNotDeletedByTheQuestionForAKey();
    void goToOpensOneKeyWithOneRead();
    void goToAMissingKeyOffersToMakeIt();

private:
    void create(const QString &key, const QString &value);

    std::unique_ptr<KeysFixture> f;
};

void TestKeyCreation::init()
{
    f = std::make_unique<KeysFixture>();
    f->store->put("/app/a", "alpha");
    f->store->put("/app/b", "beta");
    f->store->put(QByteArray("/odd/\xff\x00z", 8), "odd");
    f->show();
}

void TestKeyCreation::cleanup()
{
    f.reset();
}

void TestKeyCreation::create(const QString &key, const QString &value)
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), f->find<QLineEdit>("newKeyName"));
    f->find<QLineEdit>("newKeyName")->clear(); // it has the selected folder
    f->type(key);
    f->press(Qt::Key_Return);
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("newKeyValueText"));
    f->type(value);
    f->click("newKeyCreate");
}

void TestKeyCreation::aNewKeyIsMadeAndOpened()
{
    create(QStringLiteral("/app/new"), QStringLiteral("fresh"));
    QTRY_VERIFY(f->store->entry("/app/new"));
    QCOMPARE(f->store->entry("/app/new")->value, QByteArray("fresh"));
    QCOMPARE(f->store->commits().front().conditions.front().target, Condition::Target::Existence);
    QTRY_COMPARE(f->currentKey(), QByteArray("/app/new")); // shown in the tree as soon as it is there
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("fresh"));
    QCOMPARE(f->workspace->unsavedCount(), 0);
}

void TestKeyCreation::theKeyboardStaysAfterANewKeyIsStaged()
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/app/new"));
    f->find<QWidget>("newKeyStage")->setFocus();
    f->click("newKeyStage");
    QTRY_COMPARE(f->currentKey(), QByteArray("/app/new"));
    QVERIFY(QApplication::focusWidget());
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), f->find<QLineEdit>("newKeyName"));
}

void TestKeyCreation::aNewKeyNeverWritesOverAnother()
{
    create(QStringLiteral("/app/a"), QStringLiteral("mine"));
    auto *const message = f->find<MessageBar>("newKeyMessage");
    QTRY_VERIFY(message->isVisible());
    QVERIFY(message->text().contains(QLatin1String("already exists")));
    QCOMPARE(f->store->entry("/app/a")->value, QByteArray("alpha"));
    QCOMPARE(f->find<CodeEditor>("newKeyValueText")->toPlainText(), QStringLiteral("mine"));
    f->click("openExistingButton");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("alpha"));
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(f->find<CodeEditor>("newKeyValueText")->toPlainText(), QStringLiteral("mine"));
}

void TestKeyCreation::whoMayOnlyWriteIsAsked()
{
    f->store->failNextCommit({.kind = ErrorKind::PermissionDenied, .fate = RequestFate::Answered}, false);
    create(QStringLiteral("/app/a"), QStringLiteral("mine"));
    QTRY_VERIFY(f->isShown("writeUnreadButton"));
    QVERIFY(f->find<MessageBar>("newKeyMessage")->text().contains(QLatin1String("without checking")));
    QCOMPARE(f->store->entry("/app/a")->value, QByteArray("alpha"));
    f->click("writeUnreadButton");
    QTRY_COMPARE(f->store->entry("/app/a")->value, QByteArray("mine"));
    QVERIFY(f->store->commits().back().conditions.empty());
    QVERIFY(entriesOf(f->keys->journal()).empty()); // what was there is not known
}

void TestKeyCreation::whatCannotBeAKeyIsSaid_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("lease");
    QTest::addColumn<QString>("said");
    QTest::newRow("empty") << QString() << QStringLiteral("1") << QStringLiteral("Enter a key");
    QTest::newRow("lease") << QStringLiteral("/a") << QStringLiteral("zz") << QStringLiteral("zz");
}

void TestKeyCreation::whatCannotBeAKeyIsSaid()
{
    QFETCH(const QString, key);
    QFETCH(const QString, lease);
    QFETCH(const QString, said);
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->find<QLineEdit>("newKeyName")->clear();
    f->type(key);
    f->find<QLineEdit>("newKeyLease")->setFocus();
    f->type(lease);
    QVERIFY(!f->find<QPushButton>("newKeyCreate")->isEnabled());
    QVERIFY(f->isShown("newKeyProblem"));
    QVERIFY2(f->find<QLabel>("newKeyProblem")->text().contains(said), qPrintable(said));
}

void TestKeyCreation::anyBytesCanBeAKey()
{
    create(QStringLiteral("\\x00\\xff//a\\b\\x0a\\x20"), QStringLiteral("v"));
    const QByteArray key("\x00\xff//a\\b\n ", 9);
    QTRY_VERIFY(f->store->entry(key));
    QTRY_COMPARE(f->workspace->current().key(), key);
}

void TestKeyCreation::aKeyIsMadeAsItIsTyped()
{
    create(QStringLiteral("C:\\temp\\new"), QStringLiteral("v"));
    QTRY_VERIFY(f->store->entry("C:\\temp\\new"));
    QTRY_COMPARE(f->workspace->current().key(), QByteArray("C:\\temp\\new"));
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("C:\\x41"));
    QVERIFY(f->isShown("newKeyProblem"));
    QVERIFY(f->find<QLabel>("newKeyProblem")->text().contains(QLatin1String("C:A")));
    QTRY_VERIFY(f->find<QPushButton>("newKeyCreate")->isEnabled());
}

void TestKeyCreation::aNewKeyCanHaveALease()
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/leased"));
    f->find<QLineEdit>("newKeyLease")->setFocus();
    f->type(QStringLiteral("694d7f8a2b3c4d5e"));
    f->click("newKeyCreate");
    QTRY_VERIFY(f->store->entry("/leased"));
    QCOMPARE(f->store->entry("/leased")->lease, 0x694d7f8a2b3c4d5e);
}

void TestKeyCreation::whatWasTypedStaysWhileAnotherKeyIsLookedAt()
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/half"));
    QCOMPARE(f->workspace->unsavedCount(), 1);
    f->select("/app/a");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("alpha"));
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/half"));
}

void TestKeyCreation::escapeKeepsANewKeyAndSaysSo()
{
    f->select("/app/a");
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/half"));
    f->press(Qt::Key_Escape);
    QVERIFY(!f->isShown("newKeyPage"));
    QVERIFY(f->isShown("keptNote"));
    QVERIFY(f->find<MessageBar>("keptNote")->text().contains(QLatin1String("/half")));
    f->click("keptContinue");
    QVERIFY(f->isShown("newKeyPage"));
    QVERIFY(!f->isShown("keptNote"));
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/half"));
}

void TestKeyCreation::aKeptNewKeyOffersTheNameThatWasAskedFor()
{
    f->action("keys.new")->trigger();
    f->type(QStringLiteral("/begun"));
    const auto *const name = qobject_cast<QLineEdit *>(QApplication::focusWidget());
    f->press(Qt::Key_Escape);
    f->select("/app/a");
    f->action("keys.newHere")->trigger();
    QCOMPARE(name->text(), QStringLiteral("/begun"));
    f->click("useNameButton");
    QCOMPARE(name->text(), QStringLiteral("/app/"));
}

void TestKeyCreation::cancelAsksBeforeANewKeyIsLost()
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/half"));
    f->click("newKeyCancel");
    QVERIFY(f->isShown("newKeyPage"));
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("keepEditing"));
    f->click("keepEditing");
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/half"));
    f->click("newKeyCancel");
    f->click("discardTyped");
    QVERIFY(!f->isShown("newKeyPage"));
    QCOMPARE(f->workspace->unsavedCount(), 0);
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/app/"));
    f->click("newKeyCancel"); // nothing to lose
    QVERIFY(!f->isShown("newKeyPage"));
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->click("newKeyUndoDiscard");
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/half"));
}

void TestKeyCreation::tabFollowsTheLayout()
{
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/tab"));
    f->press(Qt::Key_Tab);
    f->type(QStringLiteral("10m"));
    QCOMPARE(f->find<QWidget>("newKeyTimeToLive")->property("currentText").toString(), QStringLiteral("10m"));
    f->press(Qt::Key_Tab);
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("newKeyLease"));
}

void TestKeyCreation::controlSCreatesANewKey()
{
    f->select("/app/a");
    f->replaceText(QStringLiteral("unsaved"));
    f->press(Qt::Key_N, Qt::ControlModifier);
    f->type(QStringLiteral("/saved"));
    f->press(Qt::Key_S, Qt::ControlModifier); // and not the edit of the other key
    QTRY_VERIFY(f->store->entry("/saved"));
    QVERIFY(!f->isShown("saveSheet"));
    QCOMPARE(f->store->entry("/app/a")->value, QByteArray("alpha"));
}

void TestKeyCreation::newKeyHereBeginsWithTheDirectory()
{
    f->select("/app/");
    f->action("keys.newHere")->trigger();
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/app/"));
    f->press(Qt::Key_Escape);
    f->select("/app/a");
    f->action("keys.newHere")->trigger();
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/app/"));
}

void TestKeyCreation::deletingAsksWithTheSafeButtonAndCompares()
{
    f->select("/app/a");
    f->press(Qt::Key_Delete);
    auto *const question = f->find<QLabel>("bulkDeleteTitle");
    QTRY_VERIFY(question && question->isVisible());
    QVERIFY(question->text().contains(QLatin1String("/app/a")));
    QVERIFY(question->text().contains(QLatin1String("playground")));
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("bulkDeleteCancel"));
    f->press(Qt::Key_Return);
    QTRY_VERIFY(!f->isShown("deleteQuestion"));
    QVERIFY(f->store->entry("/app/a"));
    QTRY_COMPARE(QApplication::focusWidget(), f->tree());

    f->press(Qt::Key_Delete);
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(!f->store->entry("/app/a"));
    const Condition condition = f->store->commits().back().conditions.front();
    QCOMPARE(condition.target, Condition::Target::ModRevision);
    QCOMPARE(condition.number, 2);
    QTRY_VERIFY(
        f->messages.contains(QStringLiteral("Deleted at revision %1: /app/a").arg(f->store->revision())));
    QVERIFY(f->workspace->current().key() != "/app/a");
}

void TestKeyCreation::deletingDoesNothingWhenTheKeyWasChangedMeanwhile()
{
    f->select("/app/a");
    f->press(Qt::Key_Delete);
    f->store->beforeNextCommit([this] { f->store->put("/app/a", "theirs"); });
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(f->message()->isVisible());
    QVERIFY(f->message()->text().startsWith(QLatin1String("Nothing was deleted")));
    QCOMPARE(f->store->entry("/app/a")->value, QByteArray("theirs"));
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("theirs"));
}

void TestKeyCreation::aDirectoryIsNotDeletedByTheQuestionForAKey()
{
    f->select("/app/");
    QVERIFY(f->action("keys.delete")->isEnabled());
    f->press(Qt::Key_Delete);
    QVERIFY(!f->find<QWidget>("deleteQuestion"));
    QVERIFY(f->isShown("deleteSheet"));
}

void TestKeyCreation::goToOpensOneKeyWithOneRead()
{
    f->action("keys.values")->setChecked(false); // so the tree reads nothing
    f->store->forgetRequests();
    f->press(Qt::Key_L, Qt::ControlModifier);
    f->type(QStringLiteral("/odd/\\xff\\x00z"));
    f->press(Qt::Key_Return);
    const QByteArray key("/odd/\xff\x00z", 8);
    QTRY_COMPARE(f->workspace->current().state(), OpenKey::State::Present);
    QCOMPARE(f->workspace->current().key(), key);
    QCOMPARE(f->store->gets(), QList<QByteArray>{key});
    QCOMPARE(f->store->lists(), 0);
    QCOMPARE(f->currentKey(), key); // shown in the tree
}

void TestKeyCreation::goToAMissingKeyOffersToMakeIt()
{
    f->press(Qt::Key_L, Qt::ControlModifier);
    f->type(QStringLiteral("/not/there"));
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->workspace->current().state(), OpenKey::State::Absent);
    QCOMPARE(f->find<EmptyView>("keyNotice")->title(), QStringLiteral("Key does not exist"));
    QTest::mouseClick(f->find<EmptyView>("keyNotice")->findChild<QPushButton *>(), Qt::LeftButton);
    QCOMPARE(f->find<QLineEdit>("newKeyName")->text(), QStringLiteral("/not/there"));
    f->click("newKeyCreate");
    QTRY_VERIFY(f->store->entry("/not/there"));
}

ETCDSCOPE_TEST_MAIN(TestKeyCreation, QApplication)
#include "tst_keycreation.moc"

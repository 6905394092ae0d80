// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;

/// Somebody else writes the key while it is edited: nothing of either side is lost without a word.
class TestKeyConflicts : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();

    void aSaveLeadsToResolveConflictsAndEscapeKeepsTheEdit();
    void takeTheirsCanBeTakenBack();
    void aResolvedEditComparesWithTheirs();
    void bothSidesStayInSightUntilTheyAreMerged();
    void theSameValueWrittenAgainIsNoConflict();
    void theFocusIsTakenOnce();
    void changesInDifferentLinesCanBothBeTaken();
    void overwritingIsReviewed();
    void typingOnOverwritesNothing();
    void undoAndRedoKeepTheConflict();
    void anotherChangeWhileDecidingIsShownBeforeItIsOverwritten();
    void theSameValueWrittenAgainWhileDecidingChangesNothing();
    void aKeyDeletedMeanwhileCanBeCreatedAgain();
    void aKeyDeletedMeanwhileCanStayDeleted();
    void aConflictOfAKeyThatIsNotOpenIsShownWhenItIs();
    void anotherHistoryIsReadAgain();
    void anEditFromAnotherHistoryIsAConflict();

private:
    /// Edits /k, and somebody else writes it before the save arrives.
    void meetConflict(const QByteArray &theirs = "base\ntheirs\n");

    /// While nobody can reach the store a backup is restored, and /k is written at the same revision again.
    void restoreBackup(const QByteArray &value);

    /// Opens the review of an overwrite, and waits for its diff.
    void startOverwrite()
    {
        f->click("resolveOverwrite");
        QTRY_VERIFY(f->isShown("saveCause") && f->find<QPushButton>("saveConfirm")->isEnabled());
    }
    [[nodiscard]] bool causeNames(qint64 revision) const
    {
        return f->find<MessageBar>("saveCause")->text().contains(QString::number(revision));
    }

    std::unique_ptr<KeysFixture> f;
};

void TestKeyConflicts::init()
{
    f = std::make_unique<KeysFixture>();
    f->store->put("/k", "base\n");
    f->store->put("/other", "other");
    f->show();
}

void TestKeyConflicts::cleanup()
{
    f.reset();
}

void TestKeyConflicts::meetConflict(const QByteArray &theirs)
{
    f->select("/k");
    f->replaceText(QStringLiteral("mine"));
    f->store->beforeNextCommit([this, theirs] { f->store->put("/k", theirs); });
    f->saveByKeyboard();
    QTRY_VERIFY(f->isShown("resolveResult"));
    QCOMPARE(f->store->entry("/k")->value, theirs);
    QVERIFY(f->keys->drafts().contains("/k"));
}

void TestKeyConflicts::restoreBackup(const QByteArray &value)
{
    const qint64 revision = f->store->entry("/k")->modRevision;
    f->store->setOnline(false);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Reconnecting);
    f->store->restore(revision - 1);
    QCOMPARE(f->store->put("/k", value), revision);
    f->store->setOnline(true);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
}

void TestKeyConflicts::aSaveLeadsToResolveConflictsAndEscapeKeepsTheEdit()
{
    meetConflict();
    QVERIFY(f->find<QLabel>("resolveCause")->text().startsWith(u"Another client changed this key"));
    QVERIFY(f->find<QPlainTextEdit>("resolveTheirRows")->toPlainText().contains(u"theirs"));
    f->press(Qt::Key_Escape);
    QVERIFY(f->text()->isVisible());
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QVERIFY(f->message()->isVisible()); // it is still overtaken
    QCOMPARE(f->store->entry("/k")->value, QByteArray("base\ntheirs\n"));
}

void TestKeyConflicts::takeTheirsCanBeTakenBack()
{
    meetConflict();
    f->click("resolveDiscard");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("base\ntheirs\n"));
    QVERIFY(!f->keys->drafts().contains("/k"));
    QVERIFY(!f->action("keys.save")->isEnabled());
    f->click("bringBackButton");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QVERIFY(f->keys->drafts().contains("/k"));
    QVERIFY(f->message()->isVisible()); // based on what is not there any more
}

void TestKeyConflicts::aResolvedEditComparesWithTheirs()
{
    meetConflict();
    const qint64 theirs = f->store->entry("/k")->modRevision;
    f->click("resolveMine");
    QVERIFY(f->keys->drafts().find("/k")->base.modRevision < theirs);
    f->click("resolveSave");
    f->click("saveCancel");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QCOMPARE(f->keys->drafts().find("/k")->base.modRevision, theirs);
    QVERIFY(!f->message()->isVisible());
    f->replaceText(QStringLiteral("both"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    // The difference is to theirs: its two lines go.
    QCOMPARE(f->find<RowTextView>("diffRows")->toPlainText().count(QLatin1String("- ")), 2);
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("both"));
    QCOMPARE(f->store->commits().back().conditions.front().number, theirs);
}

void TestKeyConflicts::bothSidesStayInSightUntilTheyAreMerged()
{
    f->store->put("/k", "one\ntwo\nthree\nfour\n");
    f->select("/k");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("one\ntwo\nthree\nfour\n"));
    f->text()->setFocus();
    f->press(Qt::Key_Home, Qt::ControlModifier);
    f->type(QStringLiteral("my "));
    f->store->beforeNextCommit([this] { f->store->put("/k", "their one\ntwo\nthree\nfour, theirs\n"); });
    f->saveByKeyboard();
    // The base where both changed, theirs where they alone did.
    QTRY_VERIFY(f->isShown("resolveResult"));
    QCOMPARE(f->find<QPlainTextEdit>("resolveResult")->toPlainText(),
             QStringLiteral("one\ntwo\nthree\nfour, theirs\n"));
    f->click("resolveMine");
    f->select("/other");
    QVERIFY(!f->isShown("resolvePage"));
    f->select("/k");
    QTRY_VERIFY(f->isShown("resolveButton"));
    f->click("resolveButton");
    QVERIFY(f->find<QPlainTextEdit>("resolveTheirRows")->toPlainText().contains(QLatin1String("their one")));
    f->saveByKeyboard();
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("my one\ntwo\nthree\nfour, theirs\n"));
    QVERIFY(!f->isShown("resolvePage"));
}

/// As services do that renew a lease or a time to live.
void TestKeyConflicts::theSameValueWrittenAgainIsNoConflict()
{
    f->select("/k");
    f->replaceText(QStringLiteral("mine"));
    const qint64 renewed = f->store->put("/k", "base\n");
    QTRY_COMPARE(f->keys->drafts().find("/k")->base.modRevision, renewed);
    QVERIFY(!f->message()->isVisible());
    f->store->beforeNextCommit([this] { f->store->put("/k", "base\n"); });
    f->saveByKeyboard();
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("mine"));
    QTRY_VERIFY(!f->keys->drafts().contains("/k"));
}

void TestKeyConflicts::theFocusIsTakenOnce()
{
    meetConflict();
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("resolveBack"));
    auto *const theirs = f->find<QPlainTextEdit>("resolveTheirRows");
    for (QWidget *const field : {static_cast<QWidget *>(theirs), f->find<QWidget>("resolveNext")}) {
        field->setFocus();
        const QByteArray newer = "newer " + field->objectName().toLatin1();
        f->store->put("/k", newer);
        QTRY_VERIFY(theirs->toPlainText().contains(QString::fromLatin1(newer)));
        QCOMPARE(QApplication::focusWidget(), field);
    }
}

void TestKeyConflicts::changesInDifferentLinesCanBothBeTaken()
{
    f->store->put("/k", "one\ntwo\nthree\nfour\n");
    f->select("/k");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("one\ntwo\nthree\nfour\n"));
    f->text()->setFocus();
    f->press(Qt::Key_Home, Qt::ControlModifier);
    f->type(QStringLiteral("number "));
    f->store->beforeNextCommit([this] { f->store->put("/k", "one\ntwo\nthree\nfour, theirs\n"); });
    f->saveByKeyboard();
    QTRY_VERIFY(f->isShown("resolveResult"));
    QCOMPARE(f->find<QPlainTextEdit>("resolveResult")->toPlainText(),
             QStringLiteral("number one\ntwo\nthree\nfour, theirs\n"));
    f->saveByKeyboard();
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("number one\ntwo\nthree\nfour, theirs\n"));
}

void TestKeyConflicts::typingOnOverwritesNothing()
{
    meetConflict();
    const size_t commits = f->store->commits().size();
    for (const QChar letter : QStringLiteral("  a b c"))
        f->type(letter);
    QCOMPARE(f->text()->bytes().simplified(), "mine a b c");
    QVERIFY(!f->workspace->current().isWriting() && f->store->commits().size() == commits);
}

void TestKeyConflicts::undoAndRedoKeepTheConflict()
{
    // As after a restart, the editor does not know the steps of this edit.
    f->keys->pending().updateEdit({.key = "/k", .base = *f->store->entry("/k"), .value = "mine"});
    f->store->put("/k", "theirs");
    f->select("/k");
    const OpenKey &key = f->workspace->current();
    QTRY_VERIFY(key.isOvertaken());
    f->text()->setFocus();
    f->press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(key.value(), "theirs");
    f->press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(key.value(), "mine");
    QVERIFY(key.isOvertaken());
}

void TestKeyConflicts::overwritingIsReviewed()
{
    meetConflict();
    const qint64 theirs = f->store->entry("/k")->modRevision;
    startOverwrite();
    QVERIFY(causeNames(theirs) && f->find<QWidget>("saveCancel")->hasFocus());
    f->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f->isShown("saveSheet") && f->keys->drafts().find("/k")->base.modRevision < theirs);
    f->click("saveConfirm");
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("mine"));
    // Also this compares: with what was shown as theirs.
    QCOMPARE(f->store->commits().back().conditions.front().number, theirs);
    QTRY_VERIFY(!f->keys->drafts().contains("/k"));
}

/// Some keys change every second: who wants to overwrite one must be able to.
void TestKeyConflicts::anotherChangeWhileDecidingIsShownBeforeItIsOverwritten()
{
    meetConflict();
    startOverwrite();
    const qint64 newer = f->store->put("/k", "newer");
    QTRY_VERIFY(causeNames(newer));
    QCOMPARE(f->workspace->current().current()->modRevision, newer);
    QVERIFY(f->isShown("saveSheet"));
    const size_t commits = f->store->commits().size();
    f->click("saveConfirm"); // it was meant for the revision before
    QVERIFY(f->isShown("saveSheet"));
    QCOMPARE(f->store->commits().size(), commits);

    const auto isOverwritten = [this] {
        if (f->isShown("saveSheet"))
            f->click("saveConfirm");
        return f->store->entry("/k")->value == "mine";
    };
    QVERIFY(QTest::qWaitFor(isOverwritten));
    QCOMPARE(f->store->commits().size(), commits + 1);
    QCOMPARE(f->store->commits().back().conditions.front().number, newer);
}

void TestKeyConflicts::theSameValueWrittenAgainWhileDecidingChangesNothing()
{
    meetConflict();
    startOverwrite();
    const qint64 newer = f->store->put("/k", "base\ntheirs\n");
    QTRY_VERIFY(causeNames(newer));
    f->click("saveConfirm");
    QTRY_COMPARE(f->store->entry("/k")->value, QByteArray("mine"));
    QCOMPARE(f->store->commits().back().conditions.front().number, newer);
}

void TestKeyConflicts::aKeyDeletedMeanwhileCanBeCreatedAgain()
{
    f->select("/k");
    f->replaceText(QStringLiteral("mine"));
    f->store->beforeNextCommit([this] { f->store->remove("/k"); });
    f->saveByKeyboard();
    QTRY_VERIFY(f->isShown("saveCause") && f->find<QPushButton>("saveConfirm")->isEnabled());
    f->click("saveConfirm");
    QTRY_VERIFY(f->store->entry("/k"));
    QCOMPARE(f->store->entry("/k")->value, QByteArray("mine"));
    QCOMPARE(f->store->commits().back().conditions.front().target, Condition::Target::Existence);
    QTRY_VERIFY(!f->keys->drafts().contains("/k"));
}

void TestKeyConflicts::aKeyDeletedMeanwhileCanStayDeleted()
{
    f->select("/k");
    f->replaceText(QStringLiteral("mine"));
    f->store->beforeNextCommit([this] { f->store->remove("/k"); });
    f->saveByKeyboard();
    QTRY_VERIFY(f->isShown("saveCause"));
    f->click("saveCancel");
    f->click("putAsideButton");
    QVERIFY(f->isShown("keyNotice"));
    QVERIFY(!f->keys->drafts().contains("/k"));
    QVERIFY(f->isShown("bringBackButton"));
}

void TestKeyConflicts::aConflictOfAKeyThatIsNotOpenIsShownWhenItIs()
{
    f->select("/k");
    f->replaceText(QStringLiteral("mine"));
    f->store->beforeNextCommit([this] { f->store->put("/k", "theirs"); });
    f->saveByKeyboard();
    f->select("/other");
    QTRY_VERIFY(!f->messages.isEmpty());
    QVERIFY(f->messages.back().contains(QLatin1String("/k")));
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("other"));
    f->select("/k");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));
    QTRY_VERIFY(f->message()->isVisible());
    f->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f->isShown("resolvePage"));
}

void TestKeyConflicts::anotherHistoryIsReadAgain()
{
    f->store->put("/k", "former");
    f->select("/k");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("former"));
    QSignalSpy replaced(&f->keys->feed(), &LiveFeed::historyReplaced);
    restoreBackup("restored");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("restored"));
    QCOMPARE(replaced.size(), 1);
}

void TestKeyConflicts::anEditFromAnotherHistoryIsAConflict()
{
    f->store->put("/k", "former");
    f->select("/k");
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("former"));
    f->replaceText(QStringLiteral("mine"));
    restoreBackup("restored");
    QTRY_VERIFY(f->message()->isVisible()); // the edit started from what is not there any more
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("mine"));

    // Also where nobody noticed: the value is compared, not the revision alone.
    const Entry former = f->keys->drafts().find("/k")->base;
    QSignalSpy finished(&f->keys->writer(), &KeyWriter::finished);
    f->keys->writer().start(Write::save(former, "mine"));
    QTRY_COMPARE(finished.size(), 1);
    QCOMPARE(f->store->entry("/k")->value, QByteArray("restored"));
}

ETCDSCOPE_TEST_MAIN(TestKeyConflicts, QApplication)
#include "tst_keyconflicts.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/author.h"
#include "core/edit/writes/bulk/bulkrun.h"
#include "core/edit/writes/openkey.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "tests/support/journalentries.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;

/// Deleting, renaming and duplicating directories and selections, by keyboard and mouse.
class TestBulkOperations : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();

    void aDirectoryIsDeletedAfterItsPreview();
    void theSafeButtonIsTheDefault();
    void manyKeysNeedTheNameOrTheNumber();
    void shiftAndControlSelectRows();
    void keysChangedMeanwhileAreNamed();
    void anErrorIsSaidAndTriedAgain();
    void anotherRowLeavesTheSheet();
    void f2RenamesAKey();
    void anEarlyEnterIsCarriedOutAfterTheCheck_data();
    void anEarlyEnterIsCarriedOutAfterTheCheck();
    void anEarlyEnterIsDropped_data();
    void anEarlyEnterIsDropped();
    void anEarlyEnterSavesOnlyAValueWithoutProblems();
    void anEarlyEnterAnswersNoQuestionThatComesLater();
    void writingIsAllowedAgainAfterARename();
    void unsavedEditsGoAlongWithARenamedKey();
    void unsavedEditsGoAlongWithARenamedDirectory();
    void aRenameDoesNotClaimTheChangeOfAnotherClient();
    void aNewTimeToLiveDoesNotClaimTheChangeOfAnotherClient();
    void aRenameSavesTheMovedWorkAtOnce();
    void aRunWithNoKeysLeftOffersANewPreview_data();
    void aRunWithNoKeysLeftOffersANewPreview();
    void aRunWithKeysLeftOffersToContinue();
    void aDirectoryKeepsItsSeparator();
    void aRenamedDirectoryStaysSelected();
    void escapeKeepsTheNewName();
    void existingNamesAreListedAndLeftOut();
    void severalStepsWantConsent();
    void aDuplicateSuggestsAName();
    void rowsGoIntoADirectory();
    void aFailureIsKeptInSightAndGoesOn();
    void whatWasPlannedBeforeABackupIsNotGoneOnWith();
    void whatTheSessionDoesNotShowIsLeftAlone_data();
    void whatTheSessionDoesNotShowIsLeftAlone();

private:
    void previewRename(const QByteArray &row, const QString &name);
    void clickRow(const QByteArray &key, Qt::KeyboardModifiers modifiers);
    [[nodiscard]] QString label(const char *name) const { return f->find<QLabel>(name)->text(); }
    [[nodiscard]] bool ready(const char *button) const
    {
        auto *const widget = f->find<QPushButton>(button);
        return widget && widget->isVisible() && widget->isEnabled();
    }
    [[nodiscard]] QStringList rowsOf(const char *name) const
    {
        return f->find<RowTextView>(name)->toPlainText().split(QLatin1Char('\n'));
    }

    std::unique_ptr<KeysFixture> f;
};

void TestBulkOperations::init()
{
    f = std::make_unique<KeysFixture>();
    for (int i = 0; i < 30; ++i)
        f->store->put("/app/" + QByteArray::number(10 + i), "value " + QByteArray::number(i));
    f->store->put("/app", "a key");
    f->store->put("/apple", "another");
    f->store->put("/zoo/lion", "roars");
    f->show();
}

void TestBulkOperations::cleanup()
{
    f.reset();
}

void TestBulkOperations::previewRename(const QByteArray &row, const QString &name)
{
    f->select(row);
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(name);
    QTRY_VERIFY(ready("renameConfirm"));
}

void TestBulkOperations::clickRow(const QByteArray &key, Qt::KeyboardModifiers modifiers)
{
    const QModelIndex index = f->indexOf(key);
    QVERIFY2(index.isValid(), key.constData());
    f->tree()->scrollTo(index);
    QTest::mouseClick(f->tree()->viewport(), Qt::LeftButton, modifiers,
                      f->tree()->visualRect(index).center());
}

void TestBulkOperations::aDirectoryIsDeletedAfterItsPreview()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    QVERIFY(label("bulkDeleteTitle").contains(QLatin1String("30")));
    QVERIFY(label("bulkDeleteTitle").contains(QLatin1String("playground")));
    QVERIFY(label("bulkDeleteBoundary").contains(QLatin1String("/app-2")));
    const QStringList sample = rowsOf("bulkDeleteSample");
    QCOMPARE(sample.size(), 21); // twenty and how many more
    QCOMPARE(sample.first(), QStringLiteral("/app/10"));
    QVERIFY(!f->isShown("bulkDeleteTyped"));
    // The window cannot bring them back, so the sheet does not speak of a journal.
    QVERIFY(label("bulkDeleteFacts").contains(QLatin1String("You can undo this")));
    QVERIFY(!label("bulkDeleteFacts").contains(QLatin1String("journal")));
    QVERIFY(f->store->commits().empty());
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(!f->store->entry("/app/10"));
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    QVERIFY(label("bulkRunTitle").contains(QLatin1String("Deleted 30")));
    QVERIFY(f->store->entry("/app"));
    QVERIFY(f->store->entry("/apple"));
    QCOMPARE(entriesOf(f->keys->journal()).size(), size_t(30));
    QVERIFY(f->messages.isEmpty()); // the page has said it
    f->click("bulkRunClose");
    QVERIFY(!f->isShown("bulkRunView"));
    QVERIFY(!f->isShown("bulkNote"));
    QCOMPARE(QApplication::focusWidget(), f->tree());
}

void TestBulkOperations::theSafeButtonIsTheDefault()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    QCOMPARE(QApplication::focusWidget(), f->find<QPushButton>("bulkDeleteCancel"));
    f->press(Qt::Key_Return);
    QVERIFY(!f->isShown("deleteSheet"));
    QVERIFY(f->store->commits().empty());
    QCOMPARE(QApplication::focusWidget(), f->tree());
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    f->press(Qt::Key_Escape);
    QVERIFY(!f->isShown("deleteSheet"));
    QVERIFY(f->store->commits().empty());
}

void TestBulkOperations::manyKeysNeedTheNameOrTheNumber()
{
    for (int i = 0; i < 1'200; ++i)
        f->store->put("/many/" + QByteArray::number(i), "v");
    QTRY_COMPARE(f->keys->index().keyCount(), 1'233);
    f->select("/many/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(f->isShown("bulkDeleteTyped"));
    auto *const confirm = f->find<QPushButton>("bulkDeleteConfirm");
    auto *const typed = f->find<QLineEdit>("bulkDeleteTyped");
    QCOMPARE(QApplication::focusWidget(), typed);
    for (const auto &[text, accepted] : {std::pair{"120", false},
                                         {"1200", true},
                                         {"1,200", true},
                                         {"/man", false},
                                         {"/many/", true},
                                         {"/many", true},
                                         {"x1200", false}}) {
        typed->clear();
        f->type(QString::fromLatin1(text));
        QVERIFY2(confirm->isEnabled() == accepted, text);
    }
    typed->clear();
    f->type(QStringLiteral("1200"));
    f->press(Qt::Key_Return);
    QTRY_VERIFY(!f->store->entry("/many/0"));
    QVERIFY(f->store->entry("/zoo/lion"));
}

void TestBulkOperations::shiftAndControlSelectRows()
{
    f->select("/app/12");
    clickRow("/app/15", Qt::ShiftModifier);
    QTRY_COMPARE(f->workspace->current().key(), QByteArray("/app/15")); // the right side follows
    clickRow("/app/20", Qt::ControlModifier);
    clickRow("/app/13", Qt::ControlModifier); // out again
    f->tree()->setFocus();
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    QCOMPARE(rowsOf("bulkDeleteSample"), QStringList({QStringLiteral("/app/12"), QStringLiteral("/app/14"),
                                                      QStringLiteral("/app/15"), QStringLiteral("/app/20")}));
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(!f->store->entry("/app/20"));
    QVERIFY(f->store->entry("/app/13"));
    QVERIFY(f->store->entry("/app/16"));
}

void TestBulkOperations::keysChangedMeanwhileAreNamed()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    f->store->put("/app/17", "theirs");
    f->store->put("/app/zzz", "new");
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    QTRY_VERIFY(f->find<MessageBar>("bulkRunMessage")->text().startsWith(u"Nothing was written yet"));
    QVERIFY(f->store->entry("/app/16"));
    f->click("bulkRunAction");
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    QTRY_VERIFY(f->isShown("bulkRunMessage"));
    const QString text = f->find<MessageBar>("bulkRunMessage")->text();
    QVERIFY2(text.contains(QLatin1String("29")), qPrintable(text));
    const QStringList left = rowsOf("bulkRunExceptions");
    QVERIFY(left.filter(QStringLiteral("/app/17")).size() == 1);
    QVERIFY(left.filter(QStringLiteral("/app/zzz")).size() == 1);
    QCOMPARE(f->store->entry("/app/17")->value, QByteArray("theirs"));
    QVERIFY(f->store->entry("/app/zzz"));
    QVERIFY(!f->isShown("bulkRunAction")); // there is nothing to go on with
}

void TestBulkOperations::anErrorIsSaidAndTriedAgain()
{
    f->select("/app/");
    f->store->setOnline(false);
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(f->isShown("bulkDeleteMessage"));
    QVERIFY(!f->find<QPushButton>("bulkDeleteConfirm")->isEnabled());
    f->store->setOnline(true);
    f->click("bulkDeleteRetry");
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    QVERIFY(!f->isShown("bulkDeleteMessage"));
}

void TestBulkOperations::anotherRowLeavesTheSheet()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    f->select("/apple");
    QVERIFY(!f->isShown("deleteSheet"));
    QVERIFY(f->store->commits().empty());
}

void TestBulkOperations::f2RenamesAKey()
{
    f->store->put("/zoo/lion", "roars", 77);
    f->select("/zoo/lion");
    f->press(Qt::Key_F2);
    auto *const name = f->find<QLineEdit>("renameName");
    QTRY_VERIFY(name && name->hasFocus());
    QCOMPARE(name->selectedText(), QStringLiteral("lion"));
    QVERIFY(!f->find<QPushButton>("renameConfirm")->isEnabled()); // the name it has
    f->type(QStringLiteral("tiger\\x00"));
    QTRY_VERIFY(ready("renameConfirm"));
    QCOMPARE(rowsOf("renameSample").last(), QStringLiteral("  → /zoo/tiger\\x00"));
    f->press(Qt::Key_Return);
    const QByteArray renamed("/zoo/tiger\0", 11);
    QTRY_VERIFY(f->store->entry(renamed));
    QCOMPARE(f->store->entry(renamed)->value, QByteArray("roars"));
    QCOMPARE(f->store->entry(renamed)->lease, 77);
    QVERIFY(!f->store->entry("/zoo/lion"));
    const auto &commits = f->store->commits();
    QCOMPARE(std::ranges::count_if(commits, &Transaction::mutates), 1);
}

void TestBulkOperations::anEarlyEnterIsCarriedOutAfterTheCheck_data()
{
    QTest::addColumn<QByteArray>("command");
    QTest::newRow("rename") << QByteArray("keys.rename");
    QTest::newRow("duplicate") << QByteArray("keys.duplicate");
}

void TestBulkOperations::anEarlyEnterIsCarriedOutAfterTheCheck()
{
    QFETCH(const QByteArray, command);
    f->select("/zoo/lion");
    f->action(command.constData())->trigger();
    f->type(QStringLiteral("tiger"));
    QVERIFY(!ready("renameConfirm"));
    f->press(Qt::Key_Return);
    f->press(Qt::Key_Return);
    QTRY_VERIFY(f->store->entry("/zoo/tiger"));
    QCOMPARE(f->store->entry("/zoo/lion").has_value(), command == "keys.duplicate");
    QCOMPARE(std::ranges::count_if(f->store->commits(), &Transaction::mutates), 1);
}

void TestBulkOperations::anEarlyEnterIsDropped_data()
{
    QTest::addColumn<QByteArray>("reason");
    for (const char *const reason : {"typing", "Escape", "read-only", "a taken name"})
        QTest::newRow(reason) << QByteArray(reason);
}

void TestBulkOperations::anEarlyEnterIsDropped()
{
    QFETCH(const QByteArray, reason);
    if (reason == "a taken name")
        f->store->put("/new/10", "taken");
    f->select("/app/");
    f->press(Qt::Key_F2);
    f->type(QStringLiteral("new"));
    f->press(Qt::Key_Return);
    if (reason == "typing") {
        f->type(QStringLiteral("er"));
    } else if (reason == "Escape") {
        f->press(Qt::Key_Escape);
        f->press(Qt::Key_F2);
    } else if (reason == "read-only") {
        f->session->setReadOnly(true);
        QCoreApplication::sendPostedEvents();
        f->session->setReadOnly(false);
    } else {
        QTRY_VERIFY(f->isShown("renameSkip"));
        QCoreApplication::sendPostedEvents();
        f->find<QCheckBox>("renameSkip")->setChecked(true);
    }
    QTRY_VERIFY(ready("renameConfirm"));
    QCoreApplication::sendPostedEvents();
    QVERIFY(ready("renameConfirm"));
    QCOMPARE(std::ranges::count_if(f->store->commits(), &Transaction::mutates), 0);
}

void TestBulkOperations::anEarlyEnterSavesOnlyAValueWithoutProblems()
{
    const auto saveAtOnce = [this](const char *text) {
        QTRY_VERIFY(f->text()->isVisible() && !f->text()->isReadOnly());
        QTRY_COMPARE(f->text()->toPlainText().toUtf8(), f->store->entry("/a.json")->value);
        f->replaceText(QLatin1String(text));
        f->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(f->isShown("saveSheet"));
        f->press(Qt::Key_Return);
    };
    f->store->put("/a.json", "1");
    QTRY_VERIFY(f->keys->index().find("/a.json"));
    f->select("/a.json");
    saveAtOnce("2");
    QTRY_COMPARE(f->store->entry("/a.json")->value, "2");
    QTRY_VERIFY(!f->isShown("saveSheet"));
    QTRY_VERIFY(!f->keys->drafts().contains("/a.json")); // the answer has arrived
    saveAtOnce("2 x");
    QTRY_VERIFY(f->isShown("saveProblems"));
    QCoreApplication::sendPostedEvents();
    QVERIFY(ready("saveConfirm"));
    QCOMPARE(f->store->entry("/a.json")->value, "2");
}

void TestBulkOperations::anEarlyEnterAnswersNoQuestionThatComesLater()
{
    const auto confirmations = [this](const EffectSheet::Effect &afterCheck) {
        WriteTarget target(*f->session, nullptr);
        EffectSheet sheet(target, QStringLiteral("early"), Sheet::Kind::Form);
        const QSignalSpy confirmed(&sheet, &EffectSheet::confirmed);
        EffectSheet::Effect effect;
        sheet.expectProblems();
        sheet.showEffect([&effect] { return effect; });
        sheet.show();
        QTest::keyClick(&sheet, Qt::Key_Return);
        effect = afterCheck;
        sheet.setProblems({}, {});
        QCoreApplication::sendPostedEvents();
        return confirmed.size();
    };
    QCOMPARE(confirmations({}), 1);
    QCOMPARE(confirmations({.problem = QStringLiteral("Refused.")}), 0);
    QCOMPARE(confirmations({.danger = QStringLiteral("Needs the cluster's name.")}), 0);
    QCOMPARE(confirmations({.warning = QStringLiteral("Overwrites a key.")}), 0);
}

void TestBulkOperations::writingIsAllowedAgainAfterARename()
{
    f2RenamesAKey();
    f->session->setReadOnly(true);
    f->session->setReadOnly(false); // every sheet checks its button, also the hidden ones
    QVERIFY(!f->find<QPushButton>("renameConfirm")->isEnabled());
}

void TestBulkOperations::unsavedEditsGoAlongWithARenamedKey()
{
    f->select("/zoo/lion");
    f->replaceText(QStringLiteral("purrs"));
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/zoo/tiger"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->currentKey(), QByteArray("/zoo/tiger"));
    QTRY_COMPARE(f->workspace->current().state(), OpenKey::State::Present);
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("purrs"));
    QVERIFY(!f->message()->isVisible()); // nobody else has changed anything
    QVERIFY(!f->keys->drafts().contains("/zoo/lion"));
    f->text()->setFocus();
    f->saveByKeyboard();
    QTRY_COMPARE(f->store->entry("/zoo/tiger")->value, QByteArray("purrs"));
    QVERIFY(!f->store->entry("/zoo/lion"));
    QTRY_COMPARE(f->keys->drafts().size(), 0);
}

void TestBulkOperations::unsavedEditsGoAlongWithARenamedDirectory()
{
    for (const char *const key : {"/app/12", "/app/13", "/zoo/lion"}) {
        f->select(key);
        f->replaceText(QStringLiteral("edited"));
    }
    f->select("/app/");
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/moved/"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->keys->drafts().contains("/moved/12"));
    QList<QByteArray> edited = f->keys->drafts().keys();
    std::ranges::sort(edited);
    QCOMPARE(edited, (QList<QByteArray>{"/moved/12", "/moved/13", "/zoo/lion"}));
    QTRY_VERIFY(f->keys->index().find("/moved/12"));
    f->select("/moved/12");
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("edited"));
    QVERIFY(!f->message()->isVisible());
}

void TestBulkOperations::aRenameDoesNotClaimTheChangeOfAnotherClient()
{
    QCOMPARE(putOnStage(*f->keys, {Write::save(*f->store->entry("/zoo/lion"), "purrs")}), 0);
    f->store->put("/zoo/lion", "theirs");
    previewRename("/zoo/", QStringLiteral("/park/"));
    f->click("renameConfirm");
    const Stage &stage = f->keys->stage();
    QTRY_VERIFY(stage.find("/park/lion") && stage.find("/park/lion")->isOvertaken);
    const SharedChange change = stage.find("/park/lion");
    QCOMPARE(change->theirs->value, QByteArray("theirs"));
    QCOMPARE(authorOf(*f->keys, *change->write.expected, change->theirs), Author::Unknown);
}

void TestBulkOperations::aNewTimeToLiveDoesNotClaimTheChangeOfAnotherClient()
{
    const Entry staged = *f->store->entry("/zoo/lion");
    f->store->put("/zoo/lion", "theirs", 77);
    const Entry theirs = *f->store->entry("/zoo/lion");
    f->keys->writer().start(Write::setLease(theirs, LeaseChoice::of(0)));
    QTRY_COMPARE(f->keys->journal().runs().size(), size_t(1));
    const Entry permanent = *f->store->entry("/zoo/lion");
    QCOMPARE(authorOf(*f->keys, staged, permanent), Author::Unknown);
    QCOMPARE(authorOf(*f->keys, theirs, permanent), Author::You);

    f->keys->writer().start(Write::save(permanent, "mine"));
    QTRY_COMPARE(f->keys->journal().runs().size(), size_t(2));
    QCOMPARE(authorOf(*f->keys, staged, f->store->entry("/zoo/lion")), Author::You);
}

void TestBulkOperations::aRenameSavesTheMovedWorkAtOnce()
{
    const QTemporaryDir folder;
    WorkKeeper &keeper = f->keys->keepWork(folder.filePath(QStringLiteral("a.work")));
    keeper.setPause(600'000);
    keeper.start();
    QTRY_VERIFY(f->keys->drafts().isKept());
    QCOMPARE(putOnStage(*f->keys, {Write::save(*f->store->entry("/zoo/lion"), "purrs")}), 0);
    previewRename("/zoo/", QStringLiteral("/park/"));
    f->click("renameConfirm");
    QFile file(keeper.path());
    QTRY_VERIFY(file.exists() && !QFile::exists(keeper.path() + QStringLiteral(".wal")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const Result<SavedWork> work = SavedWork::fromBytes(file.readAll());
    file.close();
    QVERIFY(work && work->openIntents.isEmpty() && work->staged.size() == 1);
    QCOMPARE(work->staged.first()->write.key, QByteArray("/park/lion"));
    f.reset();
    QThreadPool::globalInstance()->waitForDone();
}

void TestBulkOperations::aRunWithNoKeysLeftOffersANewPreview_data()
{
    QTest::addColumn<QByteArray>("action");
    QTest::newRow("rename") << QByteArray("keys.rename");
    QTest::newRow("duplicate") << QByteArray("keys.duplicate");
}

void TestBulkOperations::aRunWithNoKeysLeftOffersANewPreview()
{
    QFETCH(const QByteArray, action);
    f->select("/zoo/lion");
    f->action(action.constData())->trigger();
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/zoo/tiger"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->store->put("/zoo/lion", "theirs");
    f->click("renameConfirm");
    QTRY_VERIFY(f->isShown("bulkRunMessage"));
    const QString text = f->find<MessageBar>("bulkRunMessage")->text();
    QVERIFY2(text.startsWith(u"Nothing was written. 1 key"), qPrintable(text));
    QVERIFY2(text.endsWith(u"skipped (changed since the preview)."), qPrintable(text));
    QVERIFY(!f->keys->bulk().current()->canResume());
    QCOMPARE(f->find<QPushButton>("bulkRunAction")->text(), QStringLiteral("Preview Again"));

    f->click("bulkRunAction");
    QTRY_VERIFY(ready("renameConfirm"));
    QVERIFY(!f->isShown("renameMessage") && !f->isShown("bulkRunView"));
    QVERIFY(!f->store->entry("/zoo/tiger"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/zoo/tiger"));
    QCOMPARE(f->store->entry("/zoo/tiger")->value, QByteArray("theirs"));
    QCOMPARE(f->store->entry("/zoo/lion").has_value(), action == "keys.duplicate");
}

void TestBulkOperations::aRunWithKeysLeftOffersToContinue()
{
    previewRename("/app/", QStringLiteral("/new/"));
    f->store->put("/app/12", "theirs");
    f->click("renameConfirm");
    QTRY_VERIFY(f->isShown("bulkRunMessage"));
    QVERIFY(f->find<MessageBar>("bulkRunMessage")->text().endsWith(u"Continue to write the other keys."));
    f->click("bulkRunAction");
    QTRY_VERIFY(f->store->entry("/new/39"));
    QVERIFY(!f->store->entry("/new/12"));
}

void TestBulkOperations::aDirectoryKeepsItsSeparator()
{
    f->select("/app/");
    f->press(Qt::Key_F2);
    auto *const name = f->find<QLineEdit>("renameName");
    name->setText(QStringLiteral("/new"));
    QTRY_VERIFY(ready("renameConfirm"));
    QCOMPARE(rowsOf("renameSample").at(1), QStringLiteral("  → /new/10"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/new/39"));
    QVERIFY(!f->store->entry("/app/39"));
    QVERIFY(f->store->entry("/app"));
}

void TestBulkOperations::aRenamedDirectoryStaysSelected()
{
    f->select("/app/");
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/moved/"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(!f->store->entry("/app/39"));
    QTRY_COMPARE(f->currentKey(), QByteArray("/moved/"));
}

void TestBulkOperations::escapeKeepsTheNewName()
{
    f->select("/zoo/lion");
    f->press(Qt::Key_F2);
    QTRY_VERIFY(f->find<QLineEdit>("renameName")->hasFocus());
    f->press(Qt::Key_Escape); // nothing was typed
    QVERIFY(!f->isShown("keptNote"));
    f->press(Qt::Key_F2);
    f->type(QStringLiteral("tiger"));
    f->press(Qt::Key_Escape);
    QVERIFY(!f->isShown("renameSheet"));
    QVERIFY(f->find<MessageBar>("keptNote")->text().contains(QLatin1String("/zoo/tiger")));
    f->click("keptContinue");
    QCOMPARE(f->find<QLineEdit>("renameName")->text(), QStringLiteral("/zoo/tiger"));
    f->press(Qt::Key_Escape);
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    QCOMPARE(f->find<QLineEdit>("renameName")->text(), QStringLiteral("/zoo/tiger"));
    f->click("renameCancel");
    QVERIFY(f->isShown("renameSheet"));
    f->click("discardTyped");
    QVERIFY(!f->isShown("renameSheet"));
    QVERIFY(f->store->entry("/zoo/lion"));
}

void TestBulkOperations::existingNamesAreListedAndLeftOut()
{
    f->store->put("/new/12", "theirs");
    f->select("/app/");
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/new/"));
    QTRY_VERIFY(f->isShown("renameSkip"));
    QVERIFY(!f->find<QPushButton>("renameConfirm")->isEnabled());
    QCOMPARE(rowsOf("renameSample").at(2), QStringLiteral("  → /new/12"));
    QTest::mouseClick(f->find<QCheckBox>("renameSkip"), Qt::LeftButton, {}, QPoint(8, 8));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/new/39"));
    QCOMPARE(f->store->entry("/new/12")->value, QByteArray("theirs"));
    QVERIFY(f->store->entry("/app/12"));
    QTRY_VERIFY(f->isShown("bulkRunMessage")); // one was left alone
    QCOMPARE(rowsOf("bulkRunExceptions").at(1), QStringLiteral("/app/12"));
}

void TestBulkOperations::severalStepsWantConsent()
{
    for (int i = 0; i < 200; ++i)
        f->store->put("/many/" + QByteArray::number(i), "v");
    QTRY_COMPARE(f->keys->index().keyCount(), 233);
    f->select("/many/");
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/moved/"));
    QTRY_VERIFY(f->isShown("renameConsent"));
    QVERIFY(f->find<QCheckBox>("renameConsent")->text().contains(QLatin1Char('4'))); // 64 keys each
    QVERIFY(!f->find<QPushButton>("renameConfirm")->isEnabled());
    QTest::mouseClick(f->find<QCheckBox>("renameConsent"), Qt::LeftButton, {}, QPoint(8, 8));
    QVERIFY(!f->find<QPushButton>("renameConfirm")->isEnabled()); // above a hundred keys
    QTest::keyClicks(f->find<QLineEdit>("renameTyped"), QStringLiteral("200"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/moved/199"));
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    QVERIFY(!f->store->entry("/many/0"));
}

void TestBulkOperations::aDuplicateSuggestsAName()
{
    f->select("/app/");
    f->action("keys.duplicate")->trigger();
    QCOMPARE(f->find<QLineEdit>("renameName")->text(), QStringLiteral("/app-copy/"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/app-copy/39"));
    QVERIFY(f->store->entry("/app/39"));
}

void TestBulkOperations::rowsGoIntoADirectory()
{
    f->select("/app/12");
    clickRow("/zoo/", Qt::ControlModifier);
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/t"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/t/12"));
    QVERIFY(f->store->entry("/t/zoo/lion"));
    QVERIFY(!f->store->entry("/zoo/lion"));
}

void TestBulkOperations::aFailureIsKeptInSightAndGoesOn()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    f->store->failNextCommit(Error{.kind = ErrorKind::NoSpace, .fate = RequestFate::Answered}, false);
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(f->isShown("bulkRunMessage"));
    QVERIFY(f->find<MessageBar>("bulkRunMessage")->severity() == Severity::Critical);
    QVERIFY(f->store->entry("/app/10"));
    f->select("/apple"); // looks elsewhere: it stays said
    QVERIFY(f->isShown("bulkNote"));
    f->select("/zoo/");
    f->press(Qt::Key_Delete); // another one says that this one would be let go
    QTRY_VERIFY(f->isShown("bulkDeleteMessage"));
    f->press(Qt::Key_Escape);
    f->click("bulkNoteShow");
    QVERIFY(f->isShown("bulkRunView"));
    QVERIFY(!f->isShown("bulkNote"));
    f->click("bulkRunAction");
    QTRY_VERIFY(!f->store->entry("/app/10"));
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    QVERIFY(!f->isShown("bulkRunMessage"));
}

void TestBulkOperations::whatWasPlannedBeforeABackupIsNotGoneOnWith()
{
    f->select("/app/");
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    f->store->failNextCommit(Error{.kind = ErrorKind::NoSpace, .fate = RequestFate::Answered}, false);
    f->click("bulkDeleteConfirm");
    QTRY_COMPARE(f->keys->bulk().current()->state(), BulkRun::State::Failed);
    QVERIFY(f->isShown("bulkRunAction"));
    f->keys->feed().replaceHistory();
    QVERIFY(!f->isShown("bulkRunAction"));
    const QString text = f->find<MessageBar>("bulkRunMessage")->text();
    QVERIFY2(text.contains(QLatin1String("backup")), qPrintable(text));
    QVERIFY(f->store->entry("/app/10"));
}

void TestBulkOperations::whatTheSessionDoesNotShowIsLeftAlone_data()
{
    QTest::addColumn<QByteArray>("first");
    QTest::addColumn<QByteArray>("last");
    QTest::newRow("a directory above") << QByteArray("/prod/") << QByteArray("/prod/");
    QTest::newRow("between two rows") << QByteArray("/prod/team-a/") << QByteArray("/prod/team-c/");
}

void TestBulkOperations::whatTheSessionDoesNotShowIsLeftAlone()
{
    QFETCH(const QByteArray, first);
    QFETCH(const QByteArray, last);
    const QByteArrayList inside{"/prod/team-a/1", "/prod/team-a/2", "/prod/team-c/1"};
    const QByteArrayList outside{"/prod/other", "/prod/team-b/1", "/prod/team-b/2", "/prod/team-d/1"};
    f = std::make_unique<KeysFixture>();
    for (const QByteArray &key : inside + outside)
        f->store->put(key, "v");
    f->open();
    f->keys->feed().start(KeyRanges::prefixes({"/prod/team-a/", "/prod/team-c/"}));
    QTRY_COMPARE(f->keys->index().keyCount(), inside.size());

    clickRow(first, Qt::NoModifier);
    clickRow(last, Qt::ShiftModifier);
    f->action("keys.duplicate")->trigger();
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/copied/"));
    QTRY_VERIFY(ready("renameConfirm"));
    f->click("renameConfirm");
    QTRY_VERIFY(f->store->entry("/copied/team-a/1") && !f->keys->bulk().isBusy());
    QVERIFY(!f->store->entry("/copied/team-b/1"));

    clickRow(first, Qt::NoModifier);
    clickRow(last, Qt::ShiftModifier);
    f->tree()->setFocus();
    f->press(Qt::Key_F2);
    QTRY_VERIFY(f->isShown("renameName"));
    f->find<QLineEdit>("renameName")->setText(QStringLiteral("/moved/"));
    QTRY_VERIFY(ready("renameConfirm"));
    QVERIFY(label("renameFacts").contains(QLatin1String("/prod/team-a/")));
    f->click("renameConfirm");
    QTRY_VERIFY(!f->store->entry(inside.first()));
    QTRY_VERIFY(!f->keys->bulk().isBusy());
    for (const QByteArray &key : outside)
        QVERIFY2(f->store->entry(key), key.constData());
    QVERIFY(!f->store->entry("/moved/team-b/1"));
    for (const QByteArray &key : inside) // as before
        f->store->put(key, "v");
    QTRY_COMPARE(f->keys->index().keyCount(), inside.size());

    clickRow(first, Qt::NoModifier);
    clickRow(last, Qt::ShiftModifier);
    f->tree()->setFocus();
    f->press(Qt::Key_Delete);
    QTRY_VERIFY(ready("bulkDeleteConfirm"));
    QCOMPARE(rowsOf("bulkDeleteSample").size(), inside.size());
    QVERIFY(label("bulkDeleteBoundary").contains(QLatin1String("/prod/team-a/")));
    f->click("bulkDeleteConfirm");
    QTRY_VERIFY(!f->store->entry(inside.last()));
    for (const QByteArray &key : outside)
        QVERIFY2(f->store->entry(key), key.constData());
}

ETCDSCOPE_TEST_MAIN(TestBulkOperations, QApplication)
#include "tst_bulkoperations.moc"

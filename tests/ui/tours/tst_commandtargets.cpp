// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseboard.h"
#include "tests/support/window/targetfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/widgets/lists/groupedlist.h"

#include <QHeaderView>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Examples of commands that could mean another item than the one in front of the user, and of Back.
class TestCommandTargets : public QObject, TargetFixture
{
    Q_OBJECT

    [[nodiscard]] QByteArray stored(const QByteArray &key) const
    {
        return server.etcdctl({"get", key, "--print-value-only"}).trimmed();
    }
    [[nodiscard]] qint64 leaseOf(const QByteArray &key) const { return fieldOfKey(server, key, "Lease"); }
    [[nodiscard]] QByteArray page() const { return tab().currentWorkspace(); }
    [[nodiscard]] bool openKey(const QByteArray &key) const
    {
        view().goToKey(key);
        view().navigator().focusList();
        return soon([&] { return view().current().key() == key && part("valueText"); });
    }
    [[nodiscard]] bool selectKeyOfLease() const
    {
        showPage("leases");
        return click("leasesList", "/leased/") && click("leaseKeys", "/leased/two");
    }
    [[nodiscard]] bool selectEvent(const QByteArray &key)
    {
        Workspace::lead(&view(), ToWatch{.item = "/t/", .isFolder = true});
        const auto hasEvent = [&] {
            server.etcdctl({"put", key, "again"}); // the watch may not have begun
            return part("eventTable") != nullptr;
        };
        return soon(hasEvent) && click("eventTable", key.constData());
    }

    qint64 m_lease = 0;

private slots:
    void initTestCase() { QVERIFY(server.start()); }

    void init()
    {
        server.etcdctl({"del", "--prefix", "/"});
        if (m_lease != 0)
            server.etcdctl({"lease", "revoke", QByteArray::number(m_lease, 16)});
        for (const char *const key : {"/first", "/t/alpha", "/t/bravo", "/t/carol", "/u/alpha"})
            server.etcdctl({"put", key, "host"});
        m_lease = leaseWithKeys(server, 3'600, {"/leased/one", "/leased/two"});
        QVERIFY(openWindow());
        QVERIFY(openKey("/first"));
    }

    void cleanup() { closeWindow(); }

    void aClickedResultTakesTheEditAfterTheSearchIsCleared()
    {
        press(QKeySequence::Find);
        type(u"bravo"_s);
        QVERIFY(click("searchResults", "bravo"));
        view().browser().search().clear();
        waitForIdle();
        QCOMPARE(paintedRows("keyTree").size(), 1);
        QVERIFY(paintedRows("keyTree").first().contains(u"bravo"));
        ETCDSCOPE_SOON(part("valueText"));
        part("valueText")->setFocus();
        press(QKeySequence::SelectAll);
        type(u"edited"_s);
        press(QKeySequence::Save);
        QVERIFY(confirm("saveConfirm"));
        ETCDSCOPE_SOON(stored("/t/bravo") == "edited");
        QCOMPARE(stored("/first"), "host");
    }

    void theRowThatStaysSelectedIsMeantAfterAnotherClientsDeletion()
    {
        QVERIFY(openKey("/t/alpha"));
        QVERIFY(click("keyTree", "carol", Qt::ControlModifier));
        server.etcdctl({"del", "/t/carol"});
        ETCDSCOPE_SOON(view().current().key() == "/t/alpha");
        action("keys.copyKey")->trigger();
        QCOMPARE(clipboard(), u"/t/alpha"_s);
    }

    void backRestoresTheSelectedRows_data()
    {
        QTest::addColumn<QByteArray>("list");
        for (const char *const list : {"keyTree", "searchResults", "tableRows"})
            QTest::newRow(list) << QByteArray(list);
    }

    void backRestoresTheSelectedRows()
    {
        QFETCH(const QByteArray, list);
        if (list == "searchResults")
            view().showQuery({.pattern = {u"t/"_s}});
        else
            view().navigator().goToFolder("/t/");
        QVERIFY(click(list.constData(), "alpha"));
        QVERIFY(click(list.constData(), "carol", Qt::ControlModifier));
        waitForIdle();
        QVERIFY(openKey("/u/alpha"));
        action("go.back")->trigger();
        ETCDSCOPE_SOON(paintedRows(list.constData()).size() == 2);
        waitForIdle();
        action("keys.copyKey")->trigger();
        QCOMPARE(clipboard().trimmed(), u"/t/alpha\n/t/carol"_s);
    }

    void forwardWorksAfterBackToRowsThatArePartlyDeleted()
    {
        QVERIFY(openKey("/t/alpha"));
        QVERIFY(click("keyTree", "carol", Qt::ControlModifier));
        waitForIdle();
        QVERIFY(openKey("/u/alpha"));
        server.etcdctl({"del", "/t/carol"});
        ETCDSCOPE_SOON(!keys().index().find("/t/carol"));
        action("go.back")->trigger();
        waitForIdle();
        action("go.forward")->trigger();
        QCOMPARE(view().current().key(), "/u/alpha");
    }

    void aRowOfATableStaysSelectedThroughASearch()
    {
        view().navigator().goToFolder("/t/");
        QVERIFY(click("tableRows", "bravo"));
        view().browser().focusFilter();
        type(u"zzz"_s);
        press(Qt::Key_Escape);
        ETCDSCOPE_SOON(part("keyTree"));
        action("keys.copyKey")->trigger();
        QCOMPARE(clipboard(), u"/t/bravo"_s);
    }

    void backFirstLeavesASheetOrAFormAndKeepsItsText_data()
    {
        QTest::addColumn<QByteArray>("command");
        for (const char *const command : {"keys.rename", "keys.new"})
            QTest::newRow(command) << QByteArray(command);
    }

    void backFirstLeavesASheetOrAFormAndKeepsItsText()
    {
        QFETCH(const QByteArray, command);
        QVERIFY(openKey("/t/alpha"));
        action(command.constData())->trigger();
        type(u"typed"_s);
        action("go.back")->trigger();
        ETCDSCOPE_SOON(part("keptContinue"));
        QCOMPARE(view().current().key(), "/t/alpha");
        action("go.back")->trigger();
        QCOMPARE(view().current().key(), "/first");
    }

    void backFromATransactionReturnsToWhereItWasOpened()
    {
        showPage("changes");
        waitForIdle();
        action("changes.transaction")->trigger();
        waitForIdle();
        action("go.back")->trigger();
        QCOMPARE(page(), "changes");
        ETCDSCOPE_SOON(part("stageTitle"));

        showPage("keys");
        action("changes.transaction")->trigger();
        waitForIdle();
        action("go.back")->trigger();
        QCOMPARE(page(), "keys");
    }

    void anOpenSheetGetsTheFocusWhenItsTabReturns()
    {
        action("keys.rename")->trigger();
        window().menuBar()->setFocus();
        tab().focusFirst();
        QVERIFY(part("renameName")->hasFocus());
    }

    void noUnrelatedKeyIsBehindTheDeletionOfAllResults()
    {
        view().showQuery({.pattern = {u"@key ~ /t/"_s}});
        ETCDSCOPE_SOON(view().browser().isWide() && view().browser().allResults().count == 3);
        action("keys.delete")->trigger();
        ETCDSCOPE_SOON(part("bulkDeleteConfirm"));
        QVERIFY(!part("valueText"));
    }

    void setTtlOnLeasesTakesTheSelectedKey()
    {
        QVERIFY(selectKeyOfLease());
        QVERIFY(chooseInMenu(action("keys.setTimeToLive")));
        QVERIFY(confirm("timeToLiveSet"));
        ETCDSCOPE_SOON(leaseOf("/leased/two") != m_lease);
        QCOMPARE(leaseOf("/leased/one"), m_lease);
        QCOMPARE(leaseOf("/first"), 0);
    }

    void deleteAmongTheKeysOfALeaseMeansTheKey()
    {
        QVERIFY(selectKeyOfLease());
        press(Qt::Key_Delete);
        QVERIFY(confirm("bulkDeleteConfirm"));
        ETCDSCOPE_SOON(leaseOf("/leased/two") == -1);
        QCOMPARE(leaseOf("/leased/one"), m_lease);
        press(Qt::ALT | Qt::Key_Left);
        QCOMPARE(page(), "leases");
    }

    void deleteInThePaletteMeansTheSelectedLeaseOrUser()
    {
        server.etcdctl({"user", "add", "delta:secret"});
        showPage("leases");
        QVERIFY(click("leasesList", "/leased/"));
        waitForIdle();
        chooseInPalette(u"delete"_s);
        ETCDSCOPE_SOON(part("revokeConfirm"));
        showPage("access");
        QVERIFY(click("accessList", "delta"));
        chooseInPalette(u"delete"_s);
        QVERIFY(confirm("accountConfirm"));
        ETCDSCOPE_SOON(!server.etcdctl({"user", "list"}).contains("delta"));
        QCOMPARE(stored("/first"), "host");
    }

    void revokeAndKeepAliveOnKeysMeanTheLeaseOfTheOpenKey()
    {
        const qint64 other = leaseWithKeys(server, 3'600, {"/other"});
        showPage("leases");
        QVERIFY(click("leasesList", "/leased/"));
        showPage("keys");
        QVERIFY(openKey("/other"));
        chooseInPalette(u"keep alive"_s);
        QVERIFY(view().link().leaseBoard()->isHeld(other));
        QVERIFY(!view().link().leaseBoard()->isHeld(m_lease));
        press(Qt::ALT | Qt::Key_Left);
        chooseInPalette(u"revoke"_s);
        QVERIFY(confirm("revokeConfirm"));
        ETCDSCOPE_SOON(leaseOf("/other") == -1);
        QCOMPARE(leaseOf("/leased/one"), m_lease);
    }

    void severalLeasesAreCopiedButNotRevoked()
    {
        const qint64 other = leaseWithKeys(server, 3'600, {"/other"});
        showPage("leases");
        QVERIFY(click("leasesList", "/leased/"));
        QVERIFY(click("leasesList", "/other", Qt::ControlModifier));
        ETCDSCOPE_SOON(ActionRegistry::reasonOf(action("leases.revoke")) == u"Select one lease.");
        action("leases.copy")->trigger();
        QVERIFY(clipboard().contains(QString::number(m_lease, 16)));
        QVERIFY(clipboard().contains(QString::number(other, 16)));
        server.etcdctl({"lease", "revoke", QByteArray::number(other, 16)});
    }

    void copyKeyOnWatchTakesTheEventAndStaysThere()
    {
        QVERIFY(selectEvent("/t/carol"));
        QVERIFY(chooseInMenu(action("keys.copyKey")));
        QCOMPARE(clipboard(), u"/t/carol"_s);
        QCOMPARE(page(), "watch");
    }

    void pasteWithNothingToPasteStaysOnThePage()
    {
        showPage("leases");
        QGuiApplication::clipboard()->clear();
        action("keys.paste")->trigger();
        QCOMPARE(page(), "leases");
    }

    void theEditOfAHiddenKeyIsOutOfReach()
    {
        part("valueText")->setFocus();
        type(u"x"_s);
        showPage("changes");
        QCOMPARE(ActionRegistry::reasonOf(action("keys.revert")), u"Open the key on the Keys page first."_s);
        press(QKeySequence::Save);
        QCOMPARE(textOf("status.note"), u"Open the key on the Keys page first."_s);
        showPage("keys");
        ETCDSCOPE_SOON(action("keys.revert")->isEnabled());
        QCOMPARE(ActionRegistry::reasonOf(action("leases.revoke")), u"Go to the Leases page first."_s);
    }

    void theNewKeyFormTakesSetTtlAndSave()
    {
        press(QKeySequence::New);
        type(u"made"_s);
        QVERIFY(chooseInMenu(action("keys.setTimeToLive")));
        QVERIFY(part("newKeyTimeToLive")->hasFocus());
        type(u"1 h"_s);
        QVERIFY(chooseInMenu(action("keys.save")));
        ETCDSCOPE_SOON(leaseOf("/made") > 0);
        QCOMPARE(leaseOf("/first"), 0);
    }

    void aRowOfATableWinsOverItsFolderUntilTheTreeIsClicked()
    {
        view().navigator().goToFolder("/t/");
        QVERIFY(click("tableRows", "bravo"));
        chooseInPalette(u"Copy Key"_s);
        QCOMPARE(clipboard(), u"/t/bravo"_s);
        QGuiApplication::clipboard()->clear();
        press(QKeySequence::Cut);
        QCOMPARE(clipboard(), u"/t/bravo"_s);
        QVERIFY(click("keyTree", "t/"));
        QCOMPARE(paintedRows("tableRows"), QStringList());
        chooseInPalette(u"Copy Key"_s);
        QCOMPARE(clipboard(), u"/t/"_s);
    }

    void replaceInKeysKeepsTheSearchAfterAClickOnAResult()
    {
        press(QKeySequence::Find);
        type(u"alpha"_s);
        QVERIFY(click("searchResults", "/u/"));
        waitForIdle();
        QVERIFY(chooseInMenu(action("keys.replaceInKeys")));
        ETCDSCOPE_SOON(part("replaceText"));
        part<QLineEdit>("replaceWith")->setText(u"other"_s);
        type(u"host"_s);
        press(Qt::Key_Return);
        QVERIFY(confirm("replaceStage"));
        ETCDSCOPE_SOON(keys().stage().counts().changes > 0);
        QCOMPARE(keys().stage().counts().changes, 2);
        QVERIFY(keys().stage().find("/t/alpha"));
        QVERIFY(keys().stage().find("/u/alpha"));
    }

    void setTtlAndWatchTakeSeveralKeys()
    {
        QVERIFY(openKey("/t/alpha"));
        QVERIFY(click("keyTree", "carol", Qt::ControlModifier));
        action("keys.setTimeToLive")->trigger();
        QVERIFY(
            !part("severalTtlConfirm")->isEnabled()); // the keys are being read, so this Enter has to wait
        press(Qt::Key_Return);
        ETCDSCOPE_SOON(leaseOf("/t/alpha") > 0);
        QCOMPARE(leaseOf("/t/carol"), leaseOf("/t/alpha"));
        QCOMPARE(leaseOf("/t/bravo"), 0);

        QVERIFY(chooseInMenu(action("keys.watch")));
        const auto showsAll = [this] {
            for (const char *const key : {"/t/bravo", "/t/alpha", "/t/carol"})
                server.etcdctl({"put", key, "again"}); // the watches may not have begun
            auto *const events = part<QAbstractItemView>("eventTable");
            QString text;
            for (const QModelIndex &row : events ? linesOf(*events) : QModelIndexList())
                text += textOf(row);
            return text.contains(u"alpha") && text.contains(u"carol") && !text.contains(u"bravo");
        };
        QVERIFY(soon(showsAll));
    }

    void aHeaderOfTheTreeKeepsTheKeySelected()
    {
        QVERIFY(openKey("/t/carol"));
        action("table.sortBySize")->trigger();
        ETCDSCOPE_SOON(paintedRows("tableRows").size() == 1);
        QVERIFY(paintedRows("tableRows").first().contains(u"carol"));
        QCOMPARE(view().currentTarget().bytes, "/t/carol");
    }

    void backReturnsToWhereAJumpBegan()
    {
        QVERIFY(selectKeyOfLease());
        press(Qt::Key_Return);
        QCOMPARE(page(), "keys");
        QCOMPARE(view().current().key(), "/leased/two");
        QVERIFY(chooseInMenu(action("keys.watch")));
        QCOMPARE(page(), "watch");
        press(Qt::ALT | Qt::Key_Left);
        QCOMPARE(page(), "keys");
        QCOMPARE(view().current().key(), "/leased/two");
        press(Qt::ALT | Qt::Key_Left);
        QCOMPARE(page(), "leases");
        QCOMPARE(part<GroupedList>("leasesList")->current(), QByteArray::number(m_lease));
        press(Qt::ALT | Qt::Key_Left);
        QCOMPARE(page(), "keys");
        QCOMPARE(view().current().key(), "/first");
        for (const char *const next : {"leases", "keys", "watch"}) {
            QTest::mouseClick(part("status"), Qt::ForwardButton);
            QCOMPARE(page(), next);
        }
    }

    void backLeavesAViewOfTheKeysPage_data()
    {
        QTest::addColumn<QByteArray>("command");
        for (const char *const id : {"keys.history", "keys.travel", "keys.allHistory", "keys.compare",
                                     "keys.replaceInKeys", "keys.export"})
            QTest::newRow(id) << QByteArray(id);
    }

    void backLeavesAViewOfTheKeysPage()
    {
        QFETCH(const QByteArray, command);
        QVERIFY(openKey("/t/bravo"));
        QVERIFY(chooseInMenu(action(command.constData())));
        QVERIFY(!part("keyPage"));
        waitForIdle();
        press(Qt::ALT | Qt::Key_Left);
        QVERIFY(part("keyPage"));
        QCOMPARE(view().current().key(), "/t/bravo");
        press(Qt::ALT | Qt::Key_Right);
        QVERIFY(!part("keyPage"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCommandTargets, QApplication)
#include "tst_commandtargets.moc"

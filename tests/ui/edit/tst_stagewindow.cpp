// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/savedwork.h"
#include "core/models/keytreemodel.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"

#include <QApplication>
#include <QSignalSpy>
#include <QTest>

#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Collecting changes, and applying them.
class TestStageWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void anEmptyStageIsSaidOnce()
    {
        open();
        QVERIFY(w->trigger("view.changes"));
        const auto saysEmpty = [](const QLabel *label) {
            return label->isVisible() && label->text().contains(u"No staged changes");
        };
        QCOMPARE(std::ranges::count_if(w->window.findChildren<QLabel *>(), saysEmpty), 1);
    }

    void thePageOpensOnWhatIsStaged()
    {
        ctl("put /a 1");
        open();
        QVERIFY(save("/a", "2") && w->trigger("view.changes") && w->select("journalList", "Saved"));
        w->part("journalList")->setFocus();
        QVERIFY(w->has("changes.undoButton") && edit("/a", "3") && w->trigger("keys.stage"));
        for (int visit = 0; visit < 2; ++visit) {
            QVERIFY(w->trigger("view.changes") && w->has("changes.applyButton") &&
                    !w->has("changes.undoButton"));
            w->part("journalList")->setFocus();
            QVERIFY(w->select("journalList", "Saved") && w->has("changes.undoButton") &&
                    w->trigger("view.keys"));
        }

        // A stage that is restored from disk arrives while the page is open.
        SavedWork stored;
        stored.staged = keys().stage().changes();
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.discard"));
        ETCDSCOPE_SOON(!w->part("stageList"));
        QVERIFY(w->select("journalList", "Saved") && w->has("changes.undoButton"));
        keys().pending().restoreUnwritten(stored);
        ETCDSCOPE_SOON(w->part("changes.applyButton") && !w->part("changes.undoButton"));
    }

    void changesSinceSaysWhenItMayIncludeOlderChanges()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /c 1"})
            ctl(words);
        open();
        RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(!clock.marks().empty());
        const auto minutesAgo = [now = clock.now()](int minutes) { return now - minutes * 60'000; };
        clock.addEarlierMarks({{1, minutesAgo(60), minutesAgo(50)},
                               {2, minutesAgo(30), minutesAgo(11)},
                               {4, minutesAgo(8), minutesAgo(7)}});
        const auto since = [this](const char *text) {
            QVERIFY(w->type("sinceRevision", text));
            QTest::keyClick(w->part("sinceRevision"), Qt::Key_Return);
        };
        QVERIFY(w->trigger("view.changes") && w->click("changesSinceButton") && w->click("historySummary"));
        since("10 min");
        ETCDSCOPE_SOON(w->says("sinceUnknown", "between revision 2 and revision 4") &&
                       w->says("sinceUnknown", "may include older changes"));
        since("40 min");
        ETCDSCOPE_SOON(w->says("sinceUnknown", "no record of that time") &&
                       w->says("sinceUnknown", "may include older changes"));
        since("20 min");
        ETCDSCOPE_SOON(w->part("restoreRows") && w->says("historyFacts", "revision 2"));
        QVERIFY(!w->has("sinceUnknown"));
    }

    void aRollbackIsReachedFromChangesAndLeavesNoEdit()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /gone 1", "put /a 2", "put /b 2", "del /gone"})
            ctl(words);
        open();
        const auto since = [this](const char *text) {
            QVERIFY(w->type("sinceRevision", text));
            QTest::keyClick(w->part("sinceRevision"), Qt::Key_Return);
        };
        ETCDSCOPE_SOON(!keys().feed().clock().marks().empty());
        QVERIFY(w->trigger("view.changes") && w->click("changesSinceButton") && w->click("historySummary"));
        since("yesterday");
        ETCDSCOPE_SOON(w->says("sinceUnknown", "Earlier changes are not listed") &&
                       w->says("historyFacts", "revision 7"));
        since("4");
        ETCDSCOPE_SOON(w->says("sinceMissingTimes", "not connected yet") &&
                       w->says("sinceMissingTimes", "Deletions have no time") && !w->part("sinceUnknown"));
        QVERIFY(w->click("restoreKeys") && w->click("restoreStage") && w->select("stageList", "/a") &&
                w->trigger("changes.drop"));
        QCOMPARE(keys().drafts().size(), 0);
        QVERIFY(apply());
        QCOMPARE(all(), "/a 2 /b 1 /gone 1");
    }

    void aDeletionOfAKeyThatIsGoneIsDone()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /c 1", "put /d 1"})
            ctl(words);
        open();
        putOnStage(keys(),
                   {Write::remove(entry("/a")), Write::remove(entry("/b")), Write::save(entry("/c"), "2")});
        QVERIFY(w->trigger("view.changes"));
        ctl("del /a");
        ETCDSCOPE_SOON(w->says("changesMessage", "1 key(s) staged for deletion had already been deleted"));
        QVERIFY(keys().stage().counts().changes == 2 && keys().stage().counts().conflicts == 0);

        const auto applyAfter = [this](const char *words) {
            ctl(words); // the window has not seen it when Apply begins
            keys().apply().start(StageApply::Manner::AtOnce);
            ETCDSCOPE_SOON(!keys().apply().isActive());
            QVERIFY(keys().stage().changes().isEmpty() && w->says("changesMessage", "already been deleted"));
        };
        applyAfter("del /b");
        QVERIFY(w->says("changesMessage", "Applied 1 change"));
        putOnStage(keys(), {Write::remove(entry("/d"))});
        applyAfter("del /d");
        QVERIFY(!w->says("changesMessage", "Applied"));
        QCOMPARE(all(), "/c 2");
    }

    void duplicateSaysWhichValueItTakes()
    {
        ctl("put /a saved");
        open();
        QVERIFY(edit("/a", "staged") && w->trigger("keys.stage") && edit("/a", "edited") &&
                w->trigger("keys.duplicate"));
        QVERIFY(w->says("renameFacts", "The copy gets the saved value. Your unsaved edits are not included. "
                                       "Your staged changes are not included."));
        QVERIFY(w->confirm("rename"));
        ETCDSCOPE_SOON(all() == "/a saved /a-copy saved");
    }

    void theSwitchChoosesWhoseChangesAreApplied()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        open();
        ETCDSCOPE_SOON(w->view->session().links().size() == 2);
        putOnStage(w->view->session().links().back()->keys(), {Write::create("/old", "2")});
        putOnStage(keys(), {Write::create("/new", "3")});
        QVERIFY(w->trigger("view.changes") && w->click("changesSpacesV2") && w->select("stageList", "/old"));
        QVERIFY(w->says("changesSpacesV2", "(1)") && !w->lists("stageList", "/new"));
        QVERIFY(w->trigger("view.keys") && w->part<QAbstractButton>("keysApiV2")->isChecked());
        QVERIFY(w->click("keysApiV3") && w->trigger("view.changes") && w->select("stageList", "/new"));

        // What is staged for v3 must not hide the history of v2.
        KeySpace &old = w->view->session().links().back()->keys();
        QVERIFY(w->trigger("view.keys") && w->click("keysApiV2"));
        old.writer().start(Write::create("/brief", "1", LeaseChoice::detach(), TimeToLive::of(600)));
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "Created /brief"));
    }

    void everyKindOfChangeIsOneTransaction_data() { bothTransports(); }
    void everyKindOfChangeIsOneTransaction()
    {
        QFETCH(const Transport, transport);
        for (const QByteArray key : {"/edit", "/d/gone", "/ttl", "/same"})
            ctl("put " + key + " 1");
        const qint64 lease = leaseWithKeys(*server, 600, {"/old"});
        const QByteArray before = all();
        settings.transport = transport;
        open();
        QVERIFY(edit("/edit", "2") && w->trigger("keys.stage") && edit("/same", "2") &&
                w->trigger("keys.stage") && edit("/same", "1") && w->trigger("keys.stage") && goTo("/edit"));
        QCOMPARE(textOf("valueText"), "2");
        QVERIFY(w->says("keyChange", "staged value") && edit("/edit", "3") && w->trigger("keys.stage"));
        QVERIFY(goTo("/d/gone") && w->trigger("keys.delete") && w->click("bulkDeleteStage"));
        QVERIFY(edit("/old", "moved") && w->trigger("keys.stage") && w->trigger("keys.rename") &&
                w->type("renameName", "/renamed") && w->click("renameStage"));
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/new") && w->click("newKeyStage") &&
                edit("/new", "n") && w->trigger("keys.stage"));
        QVERIFY(goTo("/ttl") && w->click("timeToLiveOpen") && w->click("timeToLiveStage") &&
                w->type("timeToLiveField", "1 h") && w->click("timeToLiveSet"));
        ETCDSCOPE_SOON(keys().stage().find("/renamed"));
        auto *const model = w->view->findChild<KeyTreeModel *>();
        QCOMPARE(model->indexOf("/d/gone").data(KeyTreeModel::StagedRole).toInt(),
                 KeyTreeModel::StagedDeletion);
        QCOMPARE(model->indexOfDirectory("/d/").data(KeyTreeModel::StagedRole).toInt(),
                 KeyTreeModel::StagedWrite);
        QCOMPARE(w->part("session.rail.changes")->accessibleDescription(), u"5"_s);

        relay->dropConnections();
        QVERIFY(w->trigger("session.refresh") && w->trigger("view.changes") &&
                w->select("stageList", "/old → renamed") && w->trigger("changes.drop"));
        QVERIFY(!keys().stage().find("/renamed") && w->trigger("changes.undoLast"));
        ETCDSCOPE_SOON(keys().feed().state() == LiveFeed::State::Live);
        QCOMPARE(all(), before);
        const qint64 revision = field("/", "Revision");
        QVERIFY(apply());
        QCOMPARE(all(), "/edit 3 /new n /renamed moved /same 1 /ttl 1");
        QCOMPARE(field("/", "Revision"), revision + 1);
        QCOMPARE(field("/renamed", "Lease"), lease);
        QVERIFY(leaseReport(*server, field("/ttl", "Lease")).contains("TTL(3600s)"));
        QVERIFY(w->click("applyUndo") && apply());
        QCOMPARE(all(), before);
        QCOMPARE(field("/ttl", "Lease"), 0);
    }

    void oneForeignChangeStopsAHundred()
    {
        stageMany(100);
        // After the check and before the transaction leaves, so that its comparison has to catch it.
        connect(&keys().apply().check(), &StageCheck::finished, this, [this, isFirst = true]() mutable {
            if (keys().apply().isActive() && std::exchange(isFirst, false))
                server->etcdctl({"put", "/many/1042", "a\nb\ntheirs\n"});
        });
        QVERIFY(apply("/many/1042 was modified"));
        QCOMPARE(all().count("mine"), 0);
        QCOMPARE(keys().stage().counts().changes, 100);
        const qint64 revision = field("/", "Revision");
        QVERIFY(w->click("reviewTakeBoth") && apply());
        QCOMPARE(all().count("mine"), 100);
        QCOMPARE(entry("/many/1042").value, "mine\nb\ntheirs\n");
        QCOMPARE(field("/", "Revision"), revision + 1);
    }

    void conflictsShowByThemselvesAndRenewalsAreNone()
    {
        stageMany(3);
        QVERIFY(goTo("/many/1002") && w->trigger("keys.rename") && w->type("renameName", "/taken") &&
                w->click("renameStage") && w->trigger("view.changes"));
        server->etcdctl({"put", "/many/1000", "a\nb\nc\n"});
        ctl("del /many/1001");
        ctl("put /taken theirs");
        ETCDSCOPE_SOON(w->says("applyText", "Resolve 2 conflict"));
        QVERIFY(w->click("applyLeaveOut") && apply());
        QCOMPARE(all(), "/many/1000 mine b c /many/1002 a b c /taken theirs");
    }

    void aLostAnswerIsSettledByReading()
    {
        stageMany(5);
        relay->loseAnswersTo("mine");
        QVERIFY(apply("verified by reading"));
        QCOMPARE(field("/many/1004", "Version"), 2);
        QVERIFY(keys().stage().changes().isEmpty());
    }

    void aLostAnswerAndAForeignChangeAreNotCalledUnwritten()
    {
        stageMany(5);
        relay->loseAnswersTo("mine");
        relay->setListening(false);
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.apply"));
        ETCDSCOPE_SOON(all().contains("mine"));
        ctl("put /many/1001 theirs");
        relay->setListening(true);
        ETCDSCOPE_SOON(w->says("changesMessage", "4 change(s) had been written"));
        QCOMPARE(keys().apply().report().kind, StageApply::Report::Kind::Unknown);
        QCOMPARE(keys().stage().counts().conflicts, 1);
    }

    void aLargeStageIsSplitOnlyWithConsent()
    {
        stageMany(212);
        const qint64 revision = field("/", "Revision");
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.apply") &&
                w->says("applyDanger", "2 batch"));
        QVERIFY(w->click("applyTryOne") && w->confirm("apply"));
        ETCDSCOPE_SOON(w->says("changesMessage", "too large"));
        QCOMPARE(all().count("mine"), 0);
        QVERIFY(apply());
        QCOMPARE(all().count("mine"), 212);
        QCOMPARE(field("/", "Revision"), revision + 2);
    }

    void lowerLimitsAreLearned()
    {
        begin({u"--max-txn-ops=10"_s, u"--max-request-bytes=100000"_s});
        open();
        for (const int size : {1, 30'000}) {
            for (int i = 0; i < (size == 1 ? 12 : 4); ++i)
                putOnStage(keys(),
                           {Write::create("/" + QByteArray::number(size + i), QByteArray(size, 'x'))});
            QVERIFY(apply("too large") && apply());
        }
        QCOMPARE(all().count('/'), 16);
    }

    void aUserWithRightsOnAPrefix()
    {
        for (const char *words :
             {"put /app/a 1", "put /other 1", "user add root:r", "user grant-role root root",
              "user add app:p", "role add app", "role grant-permission app --prefix readwrite /app/",
              "role grant-permission app read /other", "user grant-role app app", "auth enable"})
            ctl(words);
        settings.login = {.user = u"app"_s, .password = u"p"_s};
        open();
        QVERIFY(edit("/app/a", "2") && w->trigger("keys.stage") && edit("/other", "2") &&
                w->trigger("keys.stage") && apply("Nothing was written"));
        QVERIFY(w->select("stageList", "/other|permission denied") && w->trigger("changes.drop") && apply());
        QCOMPARE(entry("/app/a").value, "2");
        QVERIFY(w->click("applyUndo"));
        ETCDSCOPE_SOON(entry("/app/a").value == "1");
    }

    void nothingUnseenIsAppliedOrLost()
    {
        stageMany(2);
        QVERIFY(save("/many/1001", "saved") && w->trigger("view.changes") &&
                w->select("journalList", "Saved") && w->trigger("changes.apply"));
        QVERIFY(!keys().apply().isActive());
        QVERIFY(goTo("/many/1000") && w->trigger("keys.rename") && w->type("renameName", "/taken") &&
                w->click("renameStage"));
        ETCDSCOPE_SOON(keys().stage().find("/taken"));
        ctl("put /taken theirs");
        QCOMPARE(putOnStage(keys(), {Write::remove(entry("/taken")),
                                     Write::setTimeToLive(entry("/many/1000"), TimeToLive::of(5))}),
                 2);
    }

    void stagingIsUndoneRedoneAndResolved()
    {
        open();
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/a") && w->type("newKeyValueText", "one"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(keys().stage().find("/a") && w->trigger("changes.undoWrite") && !keys().stage().find("/a") &&
                w->trigger("changes.redoWrite"));
        ctl("put /a two");
        QVERIFY(w->trigger("view.changes") && w->click("reviewResolve"));
        ETCDSCOPE_SOON(textOf("resolveMineRows").contains("one") &&
                       textOf("resolveTheirRows").contains("two"));
        QVERIFY(w->type("resolveResult", "both") && w->click("resolveStage") && w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->part("changes.applyButton") && w->part("changes.applyButton")->isEnabled());
        QVERIFY(w->trigger("view.keys") && w->trigger("view.changes"));
        QTest::mouseClick(w->part("changes.applyButton"), Qt::LeftButton); // it has only just appeared
        QVERIFY(!keys().apply().isActive());
        QVERIFY(apply());
        QCOMPARE(all(), "/a both");
    }

    void savingAStagedKeyTakesItOffTheStage()
    {
        stageMany(1);
        QVERIFY(save("/many/1000", "saved"));
        QVERIFY(keys().stage().changes().isEmpty());
        QCOMPARE(textOf("valueText"), "saved");
    }

private:
    void stageMany(int count)
    {
        fill(count);
        open();
        std::vector<Write> writes;
        const auto read = awaited(keys().store().commit({{}, {ReadStep{KeyRange::all()}}, {}}));
        for (const Entry &one : read->steps.front().entries)
            writes.push_back(Write::save(one, "mine\nb\nc\n"));
        putOnStage(keys(), writes);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestStageWindow, QApplication)
#include "tst_stagewindow.moc"

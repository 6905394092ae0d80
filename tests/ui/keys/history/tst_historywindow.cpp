// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/history/revisions/keyhistory.h"
#include "core/history/revisions/pastcomparison.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/history/pasttree.h"

#include <QAction>
#include <QApplication>
#include <QByteArrayView>
#include <QList>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>
#include <QVariant>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The history of a key, and time travel, beside `etcdctl get --rev`.
class TestHistoryWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void everyVersionOfEveryLifeIsFoundWithoutAWatch()
    {
        begin({u"--max-txn-ops=50"_s});
        open();
        QRandomGenerator random(testSeed(7));
        QList<qint64> expected;
        for (int i = 0; i < 120; ++i) {
            writeOthers(random.bounded(12) == 0 ? 60 : 0);
            const Step step = i % 40 == 39 ? Step(RemoveStep{KeyRange::single("/k")})
                                           : Step(PutStep{"/k", "v", LeaseChoice::detach()});
            expected += awaited(keys().store().commit({{}, {step}, {}}))->position.value;
        }
        writeOthers(50);
        QSignalSpy sent(&w->view->session().network(), &NetworkAccess::operationStarted);
        KeyHistory history(keys().store(), "/k");
        for (const int compacted : {0, 50}) {
            if (compacted > 0)
                ctl("compact " + QByteArray::number(expected[compacted]));
            history.start();
            QVERIFY(QSignalSpy(&history, &KeyHistory::finished).wait(30'000));
            QList<qint64> found;
            for (const Entry &version : history.versions())
                found += version.modRevision;
            QCOMPARE(found, expected.mid(compacted));
            QCOMPARE(history.span().oldest, compacted > 0 ? expected[compacted] : 1);
            QVERIFY(!history.mayMissLives());
        }
        for (const QList<QVariant> &one : sent)
            QVERIFY(!one.first().value<Operation>().method.contains("Watch"));
    }

    void versionsAreComparedAndRestored_data() { bothTransports(); }
    void versionsAreComparedAndRestored()
    {
        QFETCH(const Transport, transport);
        settings.transport = transport;
        ctl("put /k one");
        ctl("put /k two");
        open();
        QVERIFY(save("/k", "three"));
        for (const char *words : {"put /k four", "put /k five", "compact 4"})
            ctl(words);
        QVERIFY(w->trigger("keys.history"));
        QVERIFY(w->says("historyFacts", "3 in the cluster · 1 stored locally · 1 unavailable"));
        QVERIFY(w->says("historyNote", "before revision 4 was compacted"));
        ETCDSCOPE_SOON(textOf("historyRows").contains("- four\n+ five"));
        QVERIFY(w->select("historyTable", "~ Changed|two → three · by you"));
        QVERIFY(w->trigger("historyCompare"));
        ETCDSCOPE_SOON(textOf("historyRows").contains("- three\n+ five"));
        QVERIFY(w->select("historyTable", "two · local copy"));
        QVERIFY(w->click("historyRestore") && w->confirm("restore"));
        ETCDSCOPE_SOON(all() == "/k two");
    }

    void eachVersionSaysWhatHasChanged()
    {
        for (const char *words :
             {R"(put /k {"a":1,"b":1})", R"(put /k {"a":2,"b":2})", R"(put /k {"a":2,"b":2})"})
            ctl(words);
        open();
        QVERIFY(goTo("/k") && w->trigger("keys.history"));
        QVERIFY(w->lists("historyTable", "4|", "= Written again|same value"));
        QVERIFY(w->lists("historyTable", "~ Changed|a: 1 → 2 · also b"));
        server->etcdctl({"txn"}, "\ndel /k\nput /other 1\n\n\n");
        QVERIFY(w->select("historyTable", "− Deleted"));
        QVERIFY(w->trigger("historyOthers"));
        QVERIFY(w->lists("historyTable", "5|", "2 key(s) at once"));
        QVERIFY(w->lists("historyTable", "/other|+ Created"));
    }

    void anUnchangedValueIsWrittenAgainWithItsLease()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/k"});
        const QByteArray before = all();
        open();
        QVERIFY(goTo("/k"));
        w->window.activateWindow();
        ETCDSCOPE_SOON(w->window.isActiveWindow() && w->part("valueText"));
        QTest::keyClick(w->part("valueText"), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(w->says("explainRemedy", "Write Again"));
        QCOMPARE(field("/k", "Version"), 1);
        QVERIFY(w->click("explainRemedy"));
        ETCDSCOPE_SOON(field("/k", "Version") == 2);
        QCOMPARE(field("/k", "Lease"), lease);
        QCOMPARE(all(), before);
    }

    void writingAgainOverwritesNoOtherChange()
    {
        ctl("put /k old");
        open();
        QVERIFY(goTo("/k"));
        waitUntilIdle();
        ctl("put /k new"); // the window does not get to see it before the command
        w->view->findChild<QAction *>(u"keys.writeAgain"_s)->trigger();
        QVERIFY(w->says("keyPage", "Nothing was written."));
        QCOMPARE(all(), "/k new");
    }

    void aKeyThatOthersDeletedComesBack()
    {
        ctl("put /k mine");
        ctl("del /k");
        ctl("put /other 1");
        open();
        QVERIFY(goTo("/k") && w->trigger("keys.history") && w->click("historyRevert") &&
                w->click("restoreStage") && apply());
        QCOMPARE(all(), "/k mine /other 1");
    }

    void aFolderIsRestored_data()
    {
        QTest::addColumn<int>("distance");
        QTest::addColumn<bool>("onDemand");
        QTest::newRow("near") << 0 << false;
        QTest::newRow("far") << int(PastComparison::mostWatched) << false;
        QTest::newRow("far, on demand") << int(PastComparison::mostWatched) << true;
    }
    void aFolderIsRestored()
    {
        QFETCH(const int, distance);
        QFETCH(const bool, onDemand);
        fill(1'200);
        for (const char *words :
             {"put /many/1001 changed", "del /many/2100", "put /many/new 1", "put /many/brief 1",
              "del /many/brief", "put /many/1002 a\nb\nc\n", "put /outside 1"})
            ctl(words);
        settings.loadMode = onDemand ? LoadMode::OnDemand : LoadMode::Everything;
        open();
        writeOthers(distance);
        Workspace::lead(w->view->workspace("keys"),
                        ToPast{.item = "/many/", .revision = 13, .isFolder = true});
        ETCDSCOPE_SOON(past() && past()->keys().feed().isComplete());
        QByteArray listed;
        past()->keys().index().visit({}, [&listed](QByteArrayView key, const KeyIndex::Row &) {
            listed += key.toByteArray() + "\n\n";
            return true;
        });
        QCOMPARE(listed, ctl("get --prefix /many/ --keys-only --rev=13"));
        QVERIFY(w->click("travelRestore"));
        QVERIFY(w->compares("1 1 1", "restore"));
        QVERIFY(w->says("restoreKeys", "2 Key") && w->click("restoreAll") && w->click("restoreKeys") &&
                w->confirm("restore"));
        QTRY_COMPARE(ctl("get --prefix /many/"), ctl("get --prefix /many/ --rev=13"));
        QCOMPARE(entry("/outside").value, "1");
    }

    void thePastIsReadOnlyAndMayBeCompactedMeanwhile()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /a 2", "put /b 2", "put /a 3"})
            ctl(words);
        open();
        QVERIFY(goTo("/b") && w->trigger("keys.travel"));
        ETCDSCOPE_SOON(w->says("travelTitle", "revision 5") && textOf("pastText") == "2");
        QVERIFY(!w->view->isInFront(
            *qobject_cast<QWidget *>(w->view->findChild<QAction *>(u"keys.delete"_s)->parent())));
        QCOMPARE(awaited(past()->keys().store().commit({{}, {PutStep{"/a"}}, {}})).error().kind,
                 ErrorKind::ReadOnly);
        QVERIFY(w->type("travelRevision", "3"));
        QTest::keyClick(w->part("travelRevision"), Qt::Key_Return);
        ETCDSCOPE_SOON(textOf("pastRows").contains("- 1\n+ 2"));
        const QSignalSpy undone(w->view->findChild<QAction *>(u"changes.undoWrite"_s), &QAction::triggered);
        w->part("revisionSlider")->setFocus();
        QTest::keyClick(w->part("revisionSlider"), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(undone.isEmpty());
        ctl("compact 4");
        ETCDSCOPE_SOON(w->says("travelMessage", "3 has been compacted") &&
                       w->says("travelTitle", "revision 4"));
        QTest::keyClick(w->part("revisionSlider"), Qt::Key_End);
        ETCDSCOPE_SOON(w->says("travelTitle", "revision 6") && w->says("pastTitle", "same value as now"));
        QVERIFY(w->click("travelBack") && w->has("valueText"));
    }

private:
    PastTree *past() { return w->view->findChild<PastTree *>(); }
    void writeOthers(int revisions)
    {
        QVERIFY(awaited(forEachCall(size_t(revisions), 32, this, [this](size_t) {
            return withoutValue(
                keys().store().commit({{}, {PutStep{"other", {}, LeaseChoice::detach()}}, {}}));
        })));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestHistoryWindow, QApplication)
#include "tst_historywindow.moc"

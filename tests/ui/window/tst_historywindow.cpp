// SPDX-License-Identifier: Apache-2.0
#include "core/base/foreachcall.h"
#include "core/history/keyhistory.h"
#include "core/history/pastcomparison.h"
#include "core/models/keytreemodel.h"
#include "tests/support/testclass.h"
#include "tests/ui/window/changesfixture.h"
#include "ui/keyhistory/pasttree.h"
#include "ui/keylist/keybrowser.h"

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
        ETCDSCOPE_SOON(
            w->says("historyFacts",
                    "3 in the cluster · 1 stored locally · 1 unavailable · compacted before revision 4") &&
            textOf("historyRows").contains("- four\n+ five"));
        QVERIFY(w->choose("historyOther", "Compare with version 3"));
        ETCDSCOPE_SOON(textOf("historyRows").contains("- three\n+ four"));
        QTest::keyClick(w->part("versionSlider"), Qt::Key_Left);
        ETCDSCOPE_SOON(w->says("historyTitle", "by you"));
        QCOMPARE(textOf("historyText") + '\n', ctl("get /k --rev=4 --print-value-only"));
        QTest::keyClick(w->part("versionSlider"), Qt::Key_Left);
        QVERIFY(w->click("historyRestore") && w->confirm("save"));
        ETCDSCOPE_SOON(all() == "/k two");
    }

    void aKeyThatOthersDeletedComesBack()
    {
        ctl("put /k mine");
        ctl("del /k");
        ctl("put /other 1");
        open();
        QVERIFY(goTo("/k") && w->trigger("keys.history") && w->click("historyStage") && apply());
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
        ETCDSCOPE_SOON(w->says("restoreTitle", "of 3 changed key") && past() &&
                       past()->keys().feed().isComplete());
        QByteArray listed;
        past()->keys().index().visit({}, [&listed](QByteArrayView key, const KeyIndex::Row &) {
            listed += key.toByteArray() + "\n\n";
            return true;
        });
        QCOMPARE(listed, ctl("get --prefix /many/ --keys-only --rev=13"));
        QCOMPARE(past()
                     ->findChild<KeyTreeModel *>()
                     ->indexOf("/many/2100")
                     .data(KeyTreeModel::MarkRole)
                     .toString(),
                 u"+ would be restored"_s);
        QVERIFY(w->says("restoreStage", "2 Key") && w->click("restoreAll") && w->click("restoreStage") &&
                apply());
        QCOMPARE(ctl("get --prefix /many/"), ctl("get --prefix /many/ --rev=13"));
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
        ETCDSCOPE_SOON(w->says("restoreStage", "2 Key") && textOf("pastRows").contains("- 2\n+ 1"));
        QVERIFY(w->click("restoreSelected") && w->says("restoreStage", "1 Key"));
        const QSignalSpy undone(w->view->findChild<QAction *>(u"changes.undoWrite"_s), &QAction::triggered);
        w->part("restoreTable")->setFocus();
        QTest::keyClick(w->part("restoreTable"), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(undone.isEmpty());
        ctl("compact 4");
        ETCDSCOPE_SOON(w->says("travelMessage", "3 has been compacted") &&
                       w->says("travelTitle", "revision 4") &&
                       w->says("restoreTitle", "1 of 2 changed key") && w->says("restoreStage", "1 Key"));
        QTest::keyClick(w->part("revisionSlider"), Qt::Key_End);
        ETCDSCOPE_SOON(w->says("restoreTitle", "No changes since"));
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

// SPDX-License-Identifier: Apache-2.0
#include "tests/support/window/transferfixture.h"

using namespace etcdscope;

/// Taking changes across in Compare, and the width and direction of diffs. etcdctl is the judge.
class TestTakingAcross : public QObject, TransferFixture
{
    Q_OBJECT

    void compareFolders()
    {
        for (const char *command : {"put /a/both [1,0,1]", "put /a/new 1"})
            ctl(command);
        other->etcdctl({"put", "/a/both", "[2,0,2]"});
        other->etcdctl({"put", "/a/old", "1"});
        openTransfer();
        openOther();
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->choose("leftPlace", "source") &&
                w->choose("rightPlace", "destination") && w->click("differencesStart") &&
                w->select("differencesRows", "both|"));
    }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void singleChangesAddUpInTheStage()
    {
        ctl("put /a [1,7,2,8,3]");
        const qint64 lease = leaseWithKeys(*server, 600, {"/b"});
        ctl("put /b [4,7,5,8,6] --ignore-lease");
        open();
        QVERIFY(goTo("/a") && w->trigger("keys.compare") && w->type("compareRightKey", "/b") &&
                w->says("comparePosition", "1 of 3"));
        QVERIFY(!w->has("keyTree"));
        QVERIFY(w->click("compareToRight") && w->says("comparePosition", "1 of 2"));
        QVERIFY(w->click("compareNext") && w->click("compareToRight") &&
                w->says("comparePosition", "1 of 1"));
        QCOMPARE(entry("/b").value, "[4,7,5,8,6]");
        QVERIFY(w->click("compareReview") && w->has("stageList") && apply());
        QCOMPARE(all(), "/a [1,7,2,8,3] /b [1,7,5,8,3]");
        QCOMPARE(field("/b", "Lease"), lease);
    }

    void aKeyOnOneSideIsDeletedUnlessItHasAnEdit()
    {
        ctl("put /a 1");
        open();
        QVERIFY(edit("/a", "2") && w->trigger("keys.compare") && w->type("compareRightKey", "/b"));
        ETCDSCOPE_SOON(w->part("compareToLeft")->toolTip().contains(u"discard"));
        QVERIFY(!w->part("compareToLeft")->isEnabled() && w->click("compareClose") && goTo("/a") &&
                w->trigger("keys.revert"));
        QVERIFY(w->trigger("keys.compare") && w->type("compareRightKey", "/b") &&
                w->says("compareToLeft", "Deletion") && w->click("compareToLeft") && apply());
        QCOMPARE(all(), "");
    }

    void aFolderIsPromotedWithItsDeletions()
    {
        compareFolders();
        QVERIFY(w->says("differencesStage", "Stage 2 Key(s) in destination"));
        QVERIFY(w->click("differencesAll") && w->click("differencesStage") && apply());
        QVERIFY(contentsOf(*other) == contentsOf(*server));
    }

    void oneChangeOfAFolderIsTakenAcross()
    {
        compareFolders();
        QVERIFY(w->click("differencesSideBySide") && w->click("compareToRight") &&
                w->says("comparePosition", "1 of 1"));
        QVERIFY(w->click("compareClose") && w->has("differencesRows") && apply());
        QVERIFY(contentsOf(*other) == (Contents{{"/a/both", "[1,0,2]"}, {"/a/old", "1"}}));
    }

    void diffsTakeTheFullWidthAndOldIsRed()
    {
        ctl("put /a old");
        ctl("put /a new");
        open();
        QVERIFY(goTo("/a") && w->trigger("keys.history"));
        ETCDSCOPE_SOON(textOf("historyRows").contains("- old\n+ new"));
        QVERIFY(w->select("historyTable", "+ Created") && w->trigger("historyCompare"));
        ETCDSCOPE_SOON(textOf("historyRows").contains("- old\n+ new"));
        QVERIFY(w->trigger("keys.sidebar") && !w->has("keyTree") && w->trigger("keys.sidebar") &&
                w->has("keyTree"));
        QVERIFY(edit("/a", "newer") && w->trigger("keys.save") && w->trigger("keys.sidebar") &&
                !w->has("keyTree"));
        ETCDSCOPE_SOON(textOf("diffRows").contains("- new\n+ newer"));
        QVERIFY(w->click("saveStage") && w->trigger("view.changes"));
        ETCDSCOPE_SOON(textOf("reviewRows").contains("- new\n+ newer"));
    }
};

ETCDSCOPE_TEST_MAIN(TestTakingAcross, QApplication)
#include "tst_takingacross.moc"

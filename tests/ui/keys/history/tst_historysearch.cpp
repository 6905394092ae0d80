// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/transfer/transferworkspace.h"

#include <QApplication>
#include <QClipboard>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Finding a past version, and the commands on it.
class TestHistorySearch : public QObject, ChangesFixture
{
    Q_OBJECT

    [[nodiscard]] bool showHistoryAfter(std::initializer_list<const char *> commands, const QByteArray &name)
    {
        for (const char *const words : commands)
            ctl(words);
        open();
        return goTo(name) && w->trigger("keys.history");
    }
    [[nodiscard]] static bool isCopied(const QString &text)
    {
        const bool isThere = soon([&] { return QGuiApplication::clipboard()->text() == text; });
        QGuiApplication::clipboard()->clear();
        return isThere;
    }

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void theChangeThatRemovedAValueIsFound()
    {
        QVERIFY(showHistoryAfter({R"(put /f/pool {"hosts":["10.0.8.5"]})",
                                  R"(put /f/pool {"hosts":["10.0.8.5","10.0.8.6"]})", "put /f/other 1",
                                  R"(put /f/pool {"hosts":["10.0.8.5"]})",
                                  R"(put /f/pool {"hosts":["10.0.8.7"]})"},
                                 "/f/"));
        w->window.activateWindow();
        ETCDSCOPE_SOON(w->part("historyTable") && w->part("historyTable")->hasFocus());
        QTest::keyClick(w->part("historyTable"), Qt::Key_F, Qt::ControlModifier);
        QVERIFY(w->part("sinceFilter")->hasFocus());
        QTest::keyClicks(w->part("sinceFilter"), u"10.0.8.6"_s);
        QVERIFY(w->says("historyQueryLine", "Searched 5 change(s), back to revision 2."));
        QVERIFY(w->says("historyFacts", "2 change"));
        QVERIFY(w->lists("historyTable", "5|", "match removed") &&
                w->lists("historyTable", "match added", "3|"));
        ctl("put /f/new 10.0.8.6");
        QVERIFY(w->lists("historyTable", "new|+ Created"));
    }

    void aConditionFindsVersionsOfAKeyWithTheirOwnDiffs()
    {
        QVERIFY(showHistoryAfter(
            {R"(put /k {"n":1})", R"(put /k {"n":2})", R"(put /k {"n":3})", R"(put /k {"n":9})"}, "/k"));
        QVERIFY(w->type("sinceFilter", "n > 5") && w->says("historyFacts", "1 change"));
        QVERIFY(w->lists("historyTable", "n: 3 → 9")); // although the version before it is not listed
    }

    void copyCommandsMeanTheSelectedVersion()
    {
        QVERIFY(showHistoryAfter({"put /f/k one", "put /f/k two", "del /f/k", "put /f/stays 1"}, "/f/k"));
        QVERIFY(w->select("historyTable", "+ Created"));
        QVERIFY(w->trigger("keys.copyValue") && isCopied(u"one"_s));
        QVERIFY(w->click("historyCopy") && isCopied(u"one"_s));
        w->window.activateWindow();
        w->part("historyTable")->setFocus();
        ETCDSCOPE_SOON(w->part("historyTable")->hasFocus());
        QTest::keyClick(w->part("historyTable"), Qt::Key_C, Qt::ControlModifier);
        QVERIFY(isCopied(u"one"_s));
        QVERIFY(w->trigger("keys.copyBase64") && isCopied(u"b25l"_s));
        QVERIFY(goTo("/f/") && w->trigger("keys.history") && w->select("historyTable", "k|~ Changed"));
        QVERIFY(w->trigger("keys.copyValue") && isCopied(u"two"_s));
    }

    void backReturnsToTheSameVersion()
    {
        QVERIFY(showHistoryAfter({"put /k one", "put /k two", "put /k three"}, "/k"));
        QVERIFY(w->select("historyTable", "one → two") && w->trigger("historyOthers") &&
                w->says("historyFacts", "All keys"));
        QVERIFY(w->trigger("go.back") && w->says("historyFacts", "Versions: 3") &&
                w->says("historyTitle", "revision 3"));
    }

    void aLivingLeaseProvesThatAClientDeletedTheKey()
    {
        leaseWithKeys(*server, 600, {"/f/deleted"});
        ctl("lease revoke " + QByteArray::number(leaseWithKeys(*server, 600, {"/f/revoked"}), 16));
        QVERIFY(showHistoryAfter({"del /f/deleted", "put /f/last 1"}, "/f/"));
        QVERIFY(w->lists("historyTable", "deleted|− Deleted|had a lease"));
        QVERIFY(w->select("historyTable", "revoked|− Deleted") && w->says("historyCause", "does not record"));
        QVERIFY(w->select("historyTable", "deleted|− Deleted") &&
                w->says("historyCause", "A client deleted the key"));
        QVERIFY(w->select("historyTable", "revoked|− Deleted") && w->says("historyCause", "does not record"));
    }

    void twoKeysAreComparedAtTheirOwnRevisions()
    {
        QVERIFY(showHistoryAfter({"put /k one", "put /k two", "put /k three"}, "/k"));
        QVERIFY(w->select("historyTable", "+ Created") && w->trigger("keys.compare"));
        ETCDSCOPE_SOON(textOf("compareLeftRows").contains("one") &&
                       textOf("compareRightRows").contains("three"));
        ETCDSCOPE_SOON(w->part("compareToRight")->isEnabled() && !w->part("compareToLeft")->isEnabled());
        QVERIFY(w->type("compareRightRevision", "3"));
        ETCDSCOPE_SOON(textOf("compareRightRows").contains("two") && !w->part("compareToRight")->isEnabled());
    }

    void anExportIsOfTheSelectedRevision()
    {
        for (const char *words : {"put /f/a 1", "put /f/a 2", "put /f/a 3"})
            ctl(words);
        open({transferWorkspace()});
        QVERIFY(goTo("/f/") && w->trigger("keys.history") && w->type("untilRevision", "3\r"));
        QVERIFY(w->says("historyTitle", "revision 3") && w->trigger("keys.export") &&
                w->says("exportRevision", "3"));
        QVERIFY(w->trigger("view.keys") && w->select("historyTable", "+ Created") &&
                w->click("historyTravel"));
        QVERIFY(w->says("travelTitle", "revision 2") && w->trigger("travelExport") &&
                w->says("exportRevision", "2"));
    }

    void twoPastStatesOfAFolderAreCompared()
    {
        for (const char *words : {"put /f/a 1", "put /f/old 1", "put /f/a 2", "del /f/old", "put /f/brief 1",
                                  "del /f/brief", "put /f/a 1", "put /f/late 1"})
            ctl(words);
        open({transferWorkspace()});
        QVERIFY(goTo("/f/") && w->trigger("keys.differences"));
        QVERIFY(w->type("leftRevision", "3") && w->type("rightRevision", "6") &&
                w->click("differencesStart"));
        QVERIFY(w->compares("1 1 1 0") && w->lists("differencesRows", "brief|"));
        QVERIFY(!w->part("differencesStage"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestHistorySearch, QApplication)
#include "tst_historysearch.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appcompletion.h"
#include "core/apps/definitions/apps.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "tests/support/putonstage.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/transferfixture.h"
#include "ui/coordination/leases/revokesheet.h"
#include "ui/coordination/ttl/leasepanel.h"
#include "ui/edit/changes/undoer.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/writetarget.h"

#include <QPlainTextEdit>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// App problems on every path that writes, the links of a key, and completions, with a real etcd.
class TestAppWrites : public QObject, TransferFixture
{
    Q_OBJECT

private slots:
    void initTestCase()
    {
        begin();
        files.emplace();
        settings.name = u"source"_s;
        openTransfer();
        for (const char *dump : {"traefik", "patroni-healthy", "coredns", "invented-apisix"}) {
            QFile file(dataPath(u"apps/%1.json"_s.arg(QLatin1String(dump))));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QJsonArray entries = QJsonDocument::fromJson(file.readAll())[u"kvs"].toArray();
            std::vector<SampleKey> samples;
            for (const QJsonValue one : entries)
                samples.push_back({QByteArray::fromBase64(one[u"key"].toString().toLatin1()),
                                   QByteArray::fromBase64(one[u"value"].toString().toLatin1())});
            put(samples);
        }
        put({{"/plain/a", "1"}, {"/plain/priority", "high"}});
        ctl("put " + m_leader + " pg1 --lease=" + ctl("lease grant 3600").split(' ').value(1));
    }

    void init()
    {
        openTransfer();
        ETCDSCOPE_SOON(keys().feed().isComplete() && Apps::of(keys()).at(m_leader) &&
                       Apps::of(keys()).at("traefik/") && Apps::of(keys()).at("/skydns/") &&
                       Apps::of(keys()).at("/apisix/"));
    }

    void cleanupTestCase() { end(); }

    void theEditorAndTheSaveSheetSayTheEffect()
    {
        QVERIFY(edit(m_routers + "shop/service", "shop-sv"));
        QVERIFY(lists("valueProblems",
                      "Service “shop-sv” does not exist. Did you mean “shop-svc”? Traefik answers 404"));
        QVERIFY(w->trigger("keys.save") && lists("saveProblems", "Service “shop-sv” does not exist"));
        QVERIFY(w->says("saveConfirm", "Save Anyway") && w->click("saveCancel"));

        QVERIFY(goTo(m_leader) && w->says("appTarget0", "pg1") && w->type("valueText", "pg9"));
        QVERIFY(lists("valueProblems", "Member “pg9” does not exist"));
        QVERIFY(problems("valueProblems").startsWith(m_failover));
        QVERIFY(w->trigger("keys.save") && lists("saveProblems", "Member “pg9” does not exist"));
        QVERIFY(problems("saveProblems").startsWith(m_failover));
    }

    void aStoredProblemFollowsTheOtherKeys()
    {
        QVERIFY(goTo("/apisix/routes/3") && lists("valueProblems", "Upstream “9” does not exist"));
        put({{"/apisix/upstreams/9", "{\"nodes\":{}}"}});
        ETCDSCOPE_SOON(!w->part("valueProblems") && w->says("appTarget0", "9"));
        ctl("del /apisix/upstreams/9");
    }

    void aNewKeyNamesTheKeyThatItHides()
    {
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/skydns/test/shop/db/replica") &&
                w->type("newKeyValueText", "{\"host\":\"192.0.2.21\"}"));
        QVERIFY(lists("newKeyValueProblems", "/skydns/test/shop/db: Keys below this record hide it."));
        QVERIFY(w->says("newKeyCreate", "Create Anyway"));
    }

    void theStageIsJudgedAsAWhole()
    {
        const auto stageProblems = [this](const QByteArray &prefix) {
            const StagedChanges changes = keys().stage().changes();
            return awaited(validateChanges(keys(), changes, AppCheck::of(changes).run(keys()), prefix))
                ->problemKeys;
        };
        putOnStage(keys(), {Write::create(m_routers + "blog/rule", "Host(`blog.test`)"),
                            Write::create(m_routers + "blog/service", "blog")});
        QVERIFY(w->trigger("view.changes") && lists("stageProblems", "Service “blog” does not exist"));
        QCOMPARE(stageProblems(m_routers), 1);
        QCOMPARE(stageProblems("/plain/"), 0);

        const QByteArray url = m_services + "blog/loadBalancer/servers/0/url";
        putOnStage(keys(), {Write::create(url, "http://blog.test")});
        QCOMPARE(stageProblems(m_routers), 0);
        QVERIFY(w->trigger("changes.apply") && w->says("changesMessage", "Applied"));

        // The router begins to use the service only after the review has found nothing.
        ctl("put " + m_routers + "blog/service shop-svc");
        ETCDSCOPE_SOON(keys().feed().position().value >= field("/", "Revision"));
        putOnStage(keys(), {Write::remove(entry(url))});
        QCOMPARE(stageProblems({}), 0);
        ctl("put " + m_routers + "blog/service blog");
        ETCDSCOPE_SOON(keys().feed().position().value >= field("/", "Revision"));
        QVERIFY(w->trigger("changes.apply") &&
                lists("applyValueProblems", "Service “blog” is used by http/routers/blog/"));
        QVERIFY(w->says("applyConfirm", "Apply Anyway"));
        ctl("del --prefix " + m_routers + "blog/");
        ctl("del " + url);
    }

    void anUndoThatBreaksARouterIsStaged()
    {
        const QByteArray key = m_routers + "api/priority";
        put({{key, "high"}});
        ETCDSCOPE_SOON(keys().feed().position().value >= field("/", "Revision"));
        QVERIFY(save(key, "10"));
        Undoer &undoer = *w->view->findChild<Undoer *>();
        ETCDSCOPE_SOON(undoer.objection(undoer.last()).isEmpty() && undoer.isQuick(undoer.last()));
        undoer.undo(undoer.last());
        QVERIFY(lists("stageProblems", "“priority” must be an integer"));
        QCOMPARE(entry(key).value, "10");
    }

    void deletingNamesWhatWouldBreak()
    {
        QVERIFY(goTo(m_leader) && w->trigger("keys.delete") && lists("bulkDeleteProblems", "failover"));
        QCOMPARE(problems("bulkDeleteProblems"), "This is the leader key. Deleting it can cause a failover.");
        QVERIFY(w->says("bulkDeleteConfirm", "Delete Anyway") && w->click("bulkDeleteCancel"));

        QVERIFY(goTo("/plain/a") && w->trigger("keys.delete"));
        QVERIFY(w->part("bulkDeleteConfirm")->isEnabled() && !w->has("bulkDeleteProblems") &&
                w->click("bulkDeleteCancel"));

        QVERIFY(select("traefik/http/middlewares/staff/") && w->trigger("keys.delete"));
        QVERIFY(lists("bulkDeleteProblems", "Middleware “staff” is used by http/routers/admin/"));
        QVERIFY(w->says("bulkDeleteConfirm", "Delete Anyway") && w->click("bulkDeleteCancel"));

        SelectedKeys traefik;
        traefik.parts = {BulkPart::directory("traefik/", '/')};
        view().panel().forms().openDelete(traefik, QueryText{{u"middlewares/token"_s}});
        QVERIFY(lists("bulkDeleteProblems", "Middleware “token” is used by http/routers/api/"));
        QVERIFY(!problems("bulkDeleteProblems").contains("staff"));
    }

    void renamingDuplicatingAndPastingAreJudged()
    {
        QVERIFY(select(m_services + "shop-svc/") && w->trigger("keys.rename") &&
                w->type("renameName", m_services + "store/"));
        QVERIFY(lists("renameAppProblems", "Service “shop-svc” is used by http/routers/shop/"));
        QVERIFY(w->says("renameConfirm", "Rename Anyway"));
        QTest::keyClick(w->part("renameName"), Qt::Key_Escape);

        QVERIFY(select(m_routers + "shop/") && w->trigger("keys.duplicate") &&
                w->type("renameName", m_routers + "twin/"));
        ETCDSCOPE_SOON(w->part("renameConfirm")->isEnabled());
        QVERIFY(!w->has("renameAppProblems"));
        QVERIFY(w->type("renameName", "traefik/http/router/twin/") &&
                lists("renameAppProblems", "Traefik rejects the whole configuration"));
        QTest::keyClick(w->part("renameName"), Qt::Key_Escape);

        QVERIFY(select("/plain/priority"));
        QTest::keyClick(&view().tree(), Qt::Key_C, Qt::ControlModifier);
        QVERIFY(select(m_services + "api-svc/") && w->trigger("keys.paste"));
        QVERIFY(lists("renameAppProblems", "Unknown field “priority”"));
    }

    void replacingIsJudged()
    {
        QVERIFY(w->trigger("keys.replaceInKeys") && w->type("replacePrefix", m_routers) &&
                w->type("replaceWith", "api-v2") && w->type("replaceText", "api-svc"));
        QTest::keyClick(w->part("replaceText"), Qt::Key_Return);
        QVERIFY(lists("replaceValueProblems", "Service “api-v2” does not exist"));
    }

    void aTransactionThatOnlyDeletesAsks()
    {
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.transaction") && w->click("txnAsText"));
        w->part("txnText")->setProperty(
            "plainText", QString::fromUtf8(QByteArray("\nput /plain/a 2\n\ndel " + m_leader + '\n')));
        QVERIFY(w->click("txnRun") && lists("txnAskValueProblems", "can cause a failover") &&
                w->click("txnAskCancel"));
        w->part("txnText")->setProperty("plainText",
                                        QString::fromUtf8(QByteArray("\ndel " + m_leader + '\n')));
        QVERIFY(w->click("txnRun") && lists("txnAskValueProblems", "can cause a failover"));
        QCOMPARE(entry(m_leader).value, "pg1");
    }

    void anImportIsJudgedAsAWhole()
    {
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") && w->choose("fromPlace", "Folder") &&
                w->type("fromFolder", QFile::encodeName(dataPath(u"apps/git-folder"_s))) &&
                w->type("toPrefix", "/") && w->choose("copyExisting", "Overwrite always") &&
                w->click("copyPreview"));
        QVERIFY(lists("copyProblems", "CoreDNS answers SERVFAIL") &&
                lists("copyProblems", "/config/shop.yaml: Not valid YAML"));
        QCOMPARE(problems("copyProblems").count("/www/x1: "), 1);
        QVERIFY(w->choose("copyExisting", "Skip") && !problems("copyProblems").contains("/x1"));

        // The service is in a later batch than its router.
        QByteArray rows = "key,value\n" + m_routers + "a/rule,Host(`a`)\n" + m_routers + "a/service,late\n" +
                          m_routers + "a/middlewares/0,none\n";
        for (int i = 0; i < 1'500; ++i)
            rows += "/rows/" + QByteArray::number(i) + ',' + QByteArray(2'000, 'x') + '\n';
        rows += m_services + "late/loadBalancer/servers/0/url,http://a.test\n";
        QFile file(path("rows.csv"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(rows) == rows.size() && file.flush());
        openTransfer();
        ETCDSCOPE_SOON(Apps::of(keys()).at("traefik/"));
        QVERIFY(previewImport("rows.csv") && lists("copyProblems", "Middleware “none” does not exist"));
        QVERIFY(!problems("copyProblems").contains("late"));
    }

    void tooManyChangesAreNotChecked()
    {
        const auto reportOf = [this](const QByteArray &prefix) {
            const AppCheck change{KeyRange::prefix(prefix), {}, AppCheck::maxCount + 1};
            return *awaited(validateWrites(keys(), {}, change.run(keys())));
        };
        QCOMPARE(reportOf("traefik/").uncheckedKeys, 1);
        QVERIFY(!reportOf("traefik/").interrupts());
        QVERIFY(reportOf("/plain/").rows.isEmpty());
    }

    void aTtlChangeIsReviewedAfterLeavingItsKey()
    {
        const qint64 lease = field(m_leader, "Lease");
        QVERIFY(goTo(m_leader) && w->trigger("keys.setTimeToLive"));
        qobject_cast<QAbstractButton *>(w->part("timeToLiveRemove"))->click();
        for (LeasePanel *const panel : w->view->findChildren<LeasePanel *>())
            panel->setEntry("/another", std::nullopt); // before the event loop can finish the check
        QVERIFY(w->says("writeQuestion", m_failover) && w->click("writeCancel"));
        QCOMPARE(field(m_leader, "Lease"), lease);
        QVERIFY(goTo("/apisix/upstreams/1"));
    }

    void theLeadersLeaseWarns()
    {
        const qint64 lease = field(m_leader, "Lease");
        QVERIFY(goTo(m_leader) && w->trigger("keys.setTimeToLive") && w->click("timeToLiveRemove"));
        QVERIFY(w->says("writeQuestion", m_failover));
        QCOMPARE(field(m_leader, "Lease"), lease);

        WriteTarget target(w->view->session());
        RevokeSheet sheet(target, *w->view->session().firstLink(), lease);
        ETCDSCOPE_SOON(sheet.findChild<ProblemList *>()->text().contains(u"can cause a failover"));
        QCOMPARE(sheet.findChild<QAbstractButton *>(u"revokeConfirm"_s)->text(), u"Revoke Anyway"_s);

        QVERIFY(w->click("writeConfirm"));
        ETCDSCOPE_SOON(field(m_leader, "Lease") == 0);
    }

    void linksLeadToUsersAndTargets()
    {
        QVERIFY(goTo("/apisix/upstreams/1") && w->says("appLinks", "Used by") && w->says("appUser1", "2"));
        QTest::keyClick(w->part("appUser1"), Qt::Key_Space);
        ETCDSCOPE_SOON(view().current().key() == "/apisix/routes/2");
        QVERIFY(w->says("appTarget0", "1") && !w->has("appUser0") && w->click("appTarget0"));
        ETCDSCOPE_SOON(view().current().key() == "/apisix/upstreams/1");

        QVERIFY(goTo(m_routers + "shop/service") && w->says("appTarget0", "shop-svc") &&
                w->click("appTarget0"));
        ETCDSCOPE_SOON(w->part("folderPage"));
        QVERIFY(w->says("appUser0", "shop"));
        QVERIFY(goTo("/plain/a") && !w->has("appLinks"));
    }

    void completionsAreChosenByKeyboard()
    {
        const auto complete = [this](const char *field, Qt::Key key) {
            QTest::keyClick(w->part(field), Qt::Key_Space, Qt::ControlModifier);
            QVERIFY(QTest::qWaitFor([] { return QApplication::activePopupWidget() != nullptr; }, 30'000));
            if (key == Qt::Key_Tab)
                QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_P);
            QTest::keyClick(QApplication::activePopupWidget(), key);
            QVERIFY(!QApplication::activePopupWidget());
        };
        QVERIFY(edit(m_routers + "shop/service", "a"));
        complete("valueText", Qt::Key_Tab);
        QCOMPARE(textOf("valueText"), "api-svc");
        QTest::keyClick(w->part("valueText"), Qt::Key_Return);
        QCOMPARE(textOf("valueText"), "api-svc\n");

        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", m_routers + "x/pri"));
        complete("newKeyName", Qt::Key_Escape);
        complete("newKeyName", Qt::Key_Return);
        QCOMPARE(w->part<QLineEdit>("newKeyName")->text().toUtf8(), m_routers + "x/priority");
    }

    void completionsFollowTheField()
    {
        const auto analysisOf = [this](const QByteArray &key) {
            Apps &apps = Apps::of(keys());
            return *awaited(apps.reader(*apps.at(key)).requestCurrentAnalysis(30'000));
        };
        const auto choices = [&](const QByteArray &key, const QByteArray &text) {
            return AppCompletions::ofValue(*analysisOf(key), key, text).choices.join(' ');
        };
        QCOMPARE(choices("/apisix/routes/4", "{\"name\":\"a\\\"{\",\"upstream_"), "upstream_id");
        QCOMPARE(choices("/apisix/routes/4", "{\"uris\":[\"/\"], prio"), "\"priority\"");
        QCOMPARE(choices("/apisix/routes/4", "{\"upstream_id\": "), "\"1\"");
        QCOMPARE(choices("/apisix/routes/4", "{\"status\":"), "0 1");
        QCOMPARE(choices("/apisix/routes/4", "{\"name\":\"u"), "");
        QCOMPARE(choices("/service/orders/config", "{\"postgresql\":{\"use_s"), "use_slots");
        QCOMPARE(choices("/service/orders/failsafe", "{\""), "pg1 pg2");
        QCOMPARE(choices("/service/orders/sync", "lea"), "leader");
        QCOMPARE(choices("/service/orders/sync", "a: 1\nleader: p"), "pg1 pg2");
        QCOMPARE(choices(m_leader, ""), "pg1 pg2");
        QCOMPARE(choices("/skydns/test/a", "{\"host\":\"db"), "db.shop.test");
        QCOMPARE(choices(m_routers + "x/middlewares/0", "token,s"), "staff");
        QCOMPARE(choices(m_services + "x/loadBalancer/passHostHeader", ""), "true false");
        QCOMPARE(AppCompletions::ofKey(*analysisOf(m_services), m_services + "x/load").choices.join(' '),
                 "loadBalancer/");
        QVERIFY(AppCompletions::ofKey(*analysisOf(m_services), m_services + "x").choices.isEmpty());
    }

    /// This comes last, because it turns authentication on.
    void whatTheUserMayNotReadIsNotChecked()
    {
        w.reset();
        for (const char *command :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "role add routes",
              "role grant-permission routes --prefix readwrite traefik/http/routers/",
              "user grant-role ada routes", "auth enable"})
            ctl(command);
        settings.login = {.user = u"ada"_s, .password = u"pw"_s};
        openTransfer();
        ETCDSCOPE_SOON(Apps::of(keys()).at("traefik/"));
        QVERIFY(edit(m_routers + "shop/service", "other") &&
                lists("valueProblems", "Not checked: Service “other”"));
        QVERIFY(w->says("appLinks", "Used by") && w->says("appUnchecked", "not checked"));
        QVERIFY(w->trigger("keys.save") && lists("saveProblems", "Not checked: Service “other”"));
        QVERIFY(!problems("saveProblems").contains("does not exist") && !w->says("saveConfirm", "Anyway"));
    }

private:
    [[nodiscard]] KeySpaceView &view() const { return *w->view->findChild<KeySpaceView *>(); }

    [[nodiscard]] bool select(const QByteArray &key) const
    {
        view().tree().setFocus();
        return view().tree().reveal(key, key.endsWith('/'));
    }

    [[nodiscard]] QByteArray problems(const char *list) const
    {
        const auto *const found = w->part<ProblemList>(list);
        return found ? found->text().toUtf8() : QByteArray();
    }

    [[nodiscard]] bool lists(const char *list, const QByteArray &text) const
    {
        return QTest::qWaitFor([&] { return problems(list).contains(text); }, 30'000);
    }

    const QByteArray m_routers = "traefik/http/routers/";
    const QByteArray m_services = "traefik/http/services/";
    const QByteArray m_leader = "/service/orders/leader";
    const QByteArray m_failover = "This is the leader key. Changing it can cause a failover";
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAppWrites, QApplication)
#include "tst_appwrites.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/history/pasttree.h"
#include "ui/keys/tables/rowmodel.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The tables of apps, on a real etcd with the dumps of real programs.
class TestAppTableWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void initTestCase() { begin(EtcdServer::hasV2() ? v2Options().arguments : QStringList()); }
    void init() { settings.api = Profile::ApiChoice::V3; }
    void cleanup() { w.reset(); }
    void cleanupTestCase() { end(); }

    void routersAreLinkedEditedAndFixed()
    {
        QVERIFY(openWith(u"traefik-broken"_s, "traefik/http/routers/"));
        ETCDSCOPE_SOON(w->says("appFacts", "Routers: 3 · 14 keys · 2 problems"));
        QCOMPARE(lineOf("traefik/"), u"24 · Traefik"_s);
        QCOMPARE(lineOf("traefik/http/"), u"22"_s);
        QVERIFY(w->says("folderApp", "Traefik Routers"));
        QVERIFY(has("admin|Host(`admin.test`)|admin-svc|web|staff|10|") && has("|api-svc␣|") && has("|20↵|"));
        QVERIFY(model().linkAndProblemSpansAt(model().index(1, 2))[0].isFault());
        QVERIFY(model().linkAndProblemSpansAt(model().index(1, 3)).empty());

        QVERIFY(w->click("appProblemStage"));
        ETCDSCOPE_SOON(has("|api-svc|") && w->says("appFacts", "1 problem") &&
                       w->says("appStaged", "1 change"));
        QVERIFY(model().index(1, 2).data(Qt::FontRole).value<QFont>().bold());
        QVERIFY(!model().index(1, 1).data(Qt::FontRole).value<QFont>().bold());
        QVERIFY(editCell(2, 5, "25"));
        ETCDSCOPE_SOON(has("|25|") && w->says("appFacts", "0 problems"));
        QVERIFY(editCell(0, 4, "stuff"));
        ETCDSCOPE_SOON(w->says("appStagedProblems", "stuff") && w->says("appFacts", "1 problem"));
        QVERIFY(QTest::qWaitForWindowActive(&w->window));
        rows()->setFocus();
        QTest::keyClick(rows(), Qt::Key_Z, Qt::ControlModifier);
        ETCDSCOPE_SOON(has("|staff|"));
        QVERIFY(apply());
        QCOMPARE(entry("traefik/http/routers/api/service").value, "api-svc");
        QCOMPARE(entry("traefik/http/routers/shop/priority").value, "25");

        QVERIFY(goTo("traefik/http/routers/") && w->select("appTable", "admin|"));
        const QRect link = rows()->visualRect(model().index(0, 2));
        QTest::mouseClick(rows()->viewport(), Qt::LeftButton, {}, {link.left() + 15, link.center().y()});
        ETCDSCOPE_SOON(current() == "traefik/http/services/" &&
                       rows()->currentIndex().siblingAtColumn(0).data() == u"admin-svc"_s);
        QVERIFY(goTo("traefik/http/routers/") && w->select("appTable", "admin|"));
        rows()->setCurrentIndex(model().index(0, 4));
        QTest::keyClick(rows(), Qt::Key_Return, Qt::ControlModifier);
        ETCDSCOPE_SOON(current() == "traefik/http/middlewares/" &&
                       rows()->currentIndex().siblingAtColumn(0).data() == u"staff"_s);
    }

    void anOpenCellIsNotLost()
    {
        QVERIFY(openWith(u"traefik"_s, "traefik/http/services/") && w->select("appTable", "api-svc|"));
        QVERIFY(goTo("traefik/http/routers/") && w->select("appTable", "shop|"));
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(5));
        const QTemporaryDir folder;
        const std::optional<Draft> &backup = keys().keepWork(folder.filePath(u"work"_s)).cellBackup();
        QTest::keyClick(rows(), Qt::Key_F2);
        QVERIFY(w->type("tableCell", "77") && !w->window.close());
        QVERIFY(w->says("unsavedText", "1 unsaved edit") && w->click("unsaved.keep"));
        ETCDSCOPE_SOON(backup && backup->value == "77");
        QVERIFY(w->says("tableCell", "77") && w->trigger("go.back"));
        const QByteArray key = "traefik/http/routers/shop/priority";
        ETCDSCOPE_SOON(keys().stage().find(key));
        QCOMPARE(keys().stage().find(key)->write.value, "77");
        QVERIFY(!backup);
    }

    void refusedTextReturnsToItsCell()
    {
        QVERIFY(openWith(u"coredns"_s, "/skydns/") && w->type("appFilter", "www.shop.test."));
        ETCDSCOPE_SOON(names() == "x1.www.shop.test x2.www.shop.test");
        QVERIFY(editCell(0, 4, "90"));
        const QByteArray key = "/skydns/test/shop/www/x1";
        ETCDSCOPE_SOON(keys().stage().find(key) && has("|90|"));
        rows()->setFocus();
        QTest::keyClick(rows(), Qt::Key_F2);
        QVERIFY(w->type("tableCell", "1,5"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(w->says("appMessage", "Nothing was staged") && w->says("tableCell", "1,5"));
        QVERIFY(w->part("tableCell")->hasFocus() && w->type("tableCell", "15"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(keys().stage().find(key)->write.value.endsWith("\"ttl\":15}"));
    }

    void rowsAreFilteredSortedAndCopied()
    {
        QVERIFY(openWith(u"traefik"_s, "traefik/http/routers/") && w->select("appTable", "shop|"));
        ctl("put traefik/http/routers/a/rule Host(`a`)");
        ctl("put traefik/http/routers/a/priority 9");
        ctl("put traefik/http/routers/a/middlewares staff,token");
        ETCDSCOPE_SOON(names() == "a admin api shop" && has("|staff,token|9|"));
        QCOMPARE(rows()->currentIndex().data().toString(), u"shop"_s);
        QCOMPARE(model().linkAndProblemSpansAt(model().index(0, 4)).size(), 2U);
        emit rows()->horizontalHeader()->sectionClicked(5);
        emit rows()->horizontalHeader()->sectionClicked(5);
        ETCDSCOPE_SOON(names().endsWith(" a"));
        QVERIFY(w->type("appFilter", "priority < 10"));
        ETCDSCOPE_SOON(names() == "a" && w->says("appFacts", "Routers: 1 of 4"));
        QVERIFY(w->type("appFilter", "ADMIN.test"));
        ETCDSCOPE_SOON(names() == "admin");
        QVERIFY(w->trigger("table.copy"));
        ETCDSCOPE_SOON(QApplication::clipboard()->text().startsWith(u"admin\tHost(`admin.test`)\tadmin-svc"));

        ctl("put traefik/http/services/api-svc/loadBalancer/servers/0/url http://ann:hunter22@api.test");
        QVERIFY(goTo("traefik/") && w->click("appTables") && w->pick("Services"));
        ETCDSCOPE_SOON(has("api-svc|http://ann:••••••••@api.test|1|"));
        QVERIFY(w->says("appProblems", "http/routers/a/") && w->click("appProblemOpen"));
        QVERIFY(current().startsWith("traefik/http/routers/a/"));
    }

    void plainKeysAndTheOffSwitchesAreRemembered()
    {
        QVERIFY(openWith(u"traefik"_s, "traefik/http/routers/") && w->click("folderKeys"));
        QVERIFY(w->select("tableRows", "admin/|") && !rows());
        QVERIFY(goTo("traefik/http/services/") && w->select("appTable", "api-svc|"));
        QVERIFY(goTo("traefik/http/routers/") && w->select("tableRows", "admin/|") && w->click("folderApp"));
        for (const char *const id : {"keys.recognizeFolder", "keys.recognizeApps"}) {
            QVERIFY(w->select("appTable", "admin|") && w->trigger(id));
            QVERIFY(w->select("tableRows", "admin/|") && !w->has("folderApp"));
            QCOMPARE(lineOf("traefik/"), u"24"_s);
            QVERIFY(w->trigger(id));
        }
        QVERIFY(w->select("appTable", "admin|"));
    }

    void membersHaveTheirLagNowAndInThePast()
    {
        QVERIFY(openWith(u"patroni-healthy"_s, "/service/orders/"));
        ETCDSCOPE_SOON(has("pg2|replica|false|running|1|0||") && has(" min"));
        ctl("put /service/orders/status {\"optime\":50331940}");
        const qint64 revision = field("/service/orders/status", "ModRevision");
        ctl("put /service/orders/status {\"optime\":50332040}");
        ETCDSCOPE_SOON(has("pg2|replica|false|running|1|200|"));
        QVERIFY(!model().index(1, 5).flags().testFlag(Qt::ItemIsEditable));

        Workspace::lead(w->view->workspace("keys"), ToPast{.revision = revision});
        const auto past = [this] { return w->window.findChild<PastTree *>(); };
        ETCDSCOPE_SOON(past() && past()->keys().feed().isComplete());
        QVERIFY(past()->browser().openFolder("/service/orders/members/"));
        ETCDSCOPE_SOON(has("pg2|replica|false|running|1|100||not known|"));
        QVERIFY(!model().index(1, 1).flags().testFlag(Qt::ItemIsEditable));
    }

    void clustersAreJudgedAndListed()
    {
        QVERIFY(openWith(u"patroni-healthy"_s, "/service/orders/members/"));
        ETCDSCOPE_SOON(w->says("appFacts", "0 problems"));
        ctl("del /service/orders/leader");
        ETCDSCOPE_SOON(w->says("appFacts", "1 problem") &&
                       w->says("appProblems", "The cluster has no leader."));

        ctl("put /service/mill/initialize 7234567890123456789");
        ctl("put /service/mill/config {\"loop_wait\":10}");
        ETCDSCOPE_SOON(keys().index().find("/service/mill/config"));
        QVERIFY(goTo("/service/"));
        auto *const list = w->window.findChild<QTreeWidget *>(u"appInstances"_s);
        const auto stateOf = [list](int row) {
            return row < list->topLevelItemCount() ? list->topLevelItem(row)->text(2) : QString();
        };
        ETCDSCOPE_SOON(list->isVisible() && stateOf(0) == u"The cluster has no members." &&
                       stateOf(1) == u"The cluster has no leader.");
        ctl("put /service/orders/leader pg1");
        ETCDSCOPE_SOON(stateOf(1) == u"No problems");
        list->setCurrentItem(list->topLevelItem(0));
        QTest::keyClick(list, Qt::Key_Return);
        ETCDSCOPE_SOON(current() == "/service/mill/" && w->says("appProblems", "no members"));
    }

    void aDnsNameFindsItsRecords()
    {
        QVERIFY(openWith(u"coredns"_s, "/skydns/") && w->type("appFilter", "www.shop.test."));
        ETCDSCOPE_SOON(names() == "x1.www.shop.test x2.www.shop.test" && has("|A|192.0.2.10|"));
        QVERIFY(editCell(0, 4, "90"));
        ETCDSCOPE_SOON(keys().stage().find("/skydns/test/shop/www/x1"));
        QCOMPARE(keys().stage().changes().first()->write.value, "{\"host\":\"192.0.2.10\",\"ttl\":90}");
        for (const auto &[name, key] : {std::pair{"WWW.shop.test", "/skydns/test/shop/www/x1"},
                                        {"db.shop.test.", "/skydns/test/shop/db"}}) {
            QVERIFY(w->type("keyFilter", name));
            QTest::keyClick(w->part("keyFilter"), Qt::Key_Return);
            QVERIFY(QTest::qWaitFor([this, wanted = key] { return current() == wanted; }, 30'000));
        }
    }

    void instancesCountDown()
    {
        QVERIFY(openWith(u"invented-kratos"_s, "/microservices/cart/"));
        ETCDSCOPE_SOON(has("cart|c3|grpc://192.0.2.3:9000|v1||3|") && w->lists("appTable", "|c1|", " min"));
        QCOMPARE(lineOf("/microservices/"), u"3 · Kratos"_s);
        QVERIFY(editCell(0, 2, "grpc://192.0.2.9:9000"));
        ETCDSCOPE_SOON(keys().stage().find("/microservices/cart/c1"));
        QVERIFY(keys().stage().changes().first()->write.value.endsWith("[\"grpc://192.0.2.9:9000\"]}"));
    }

    void membersAreShownOnV2()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        settings.api = Profile::ApiChoice::V2;
        open();
        for (const Entry &one : dump(u"patroni-healthy"_s)) {
            PutStep put{one.key, one.value};
            put.timeToLive = one.lease != 0 ? TimeToLive::of(900) : TimeToLive::none();
            QVERIFY(awaited(keys().store().commit({{}, {put}, {}})));
        }
        ETCDSCOPE_SOON(keys().index().find("/service/orders/sync"));
        QVERIFY(goTo("/service/orders/members/"));
        ETCDSCOPE_SOON(has("pg2|replica|false|running|1|0||") && has(" min") &&
                       w->says("appFacts", "0 problems"));
        QVERIFY(w->click("folderKeys") && w->select("tableRows", "pg2|"));
    }

private:
    [[nodiscard]] static std::vector<Entry> dump(const QString &name)
    {
        QFile file(dataPath(u"apps/%1.json"_s.arg(name)));
        const QJsonArray pairs =
            QJsonDocument::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray())[u"kvs"]
                .toArray();
        std::vector<Entry> entries;
        for (const auto &pair : pairs)
            entries.push_back({.key = QByteArray::fromBase64(pair[u"key"].toString().toLatin1()),
                               .value = QByteArray::fromBase64(pair[u"value"].toString().toLatin1()),
                               .lease = pair[u"lease"].isUndefined() ? 0 : 1});
        return entries;
    }

    /// Replaces all keys with a dump, and opens the app's table of a folder.
    [[nodiscard]] bool openWith(const QString &name, const QByteArray &folder)
    {
        server->etcdctl({"del", "--from-key", "!"});
        const QByteArray lease = ctl("lease grant 900").split(' ').value(1);
        QByteArray puts;
        for (const Entry &one : dump(name))
            puts += "put " + (one.lease != 0 ? QByteArray("--lease=" + lease + ' ') : QByteArray()) +
                    one.key + " -- \"" + "\\x" + one.value.toHex(' ').replace(" ", "\\x") + "\"\n";
        server->etcdctl({"txn"}, '\n' + puts + "\n\n");
        open();
        return QTest::qWaitFor([&] { return keys().index().findDirectory(folder).has_value(); }, 30'000) &&
               goTo(folder) && QTest::qWaitFor([this] { return rows() != nullptr; }, 30'000);
    }

    [[nodiscard]] QTableView *rows() const { return w->part<QTableView>("appTable"); }
    [[nodiscard]] RowModel &model() const { return *static_cast<RowModel *>(rows()->model()); }
    [[nodiscard]] bool has(const QByteArray &text) const { return w->lists("appTable", text); }
    [[nodiscard]] KeyBrowser &browser() const { return *w->part<KeyBrowser>("keyBrowser"); }
    [[nodiscard]] QByteArray current() const { return browser().currentTarget().bytes; }

    /// What the tree says behind the line that shows this folder.
    [[nodiscard]] QString lineOf(const QByteArray &folder) const
    {
        KeyTreeView &tree = browser().tree();
        QModelIndex row = tree.keys().indexOfDirectory(folder);
        if (const QModelIndex inner = tree.keys().index(0, 0, row); tree.outermostOnLine(inner) != inner)
            row = inner;
        return KeyTreeDelegate::textBehindName(row);
    }

    [[nodiscard]] QByteArray names() const
    {
        QByteArrayList all;
        for (int row = 0; row < model().rowCount(); ++row)
            all += model().index(row, 0).data().toByteArray();
        return all.join(' ');
    }

    [[nodiscard]] bool editCell(int row, int column, const QByteArray &text) const
    {
        rows()->setCurrentIndex(model().index(row, column));
        QTest::keyClick(rows(), Qt::Key_F2);
        if (!w->type("tableCell", text))
            return false;
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        return QTest::qWaitFor([this] { return !w->part("tableCell"); }, 30'000);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAppTableWindow, QApplication)
#include "tst_apptablewindow.moc"

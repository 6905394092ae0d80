// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "core/store/change.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/keys/page/keysworkspace.h"

#include <QApplication>
#include <QTest>

#include <memory>
#include <vector>

using namespace etcdscope;

/// Locks with the keys that Patroni writes, on real servers.
class TestLeaderKeys : public QObject
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aLeaderKeyOnALeaseIsFollowedAndRemoved()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const qint64 id = leaseWithKeys(server, 600, {"/service/shop/members/pg-1"});
        const QByteArray lease = "--lease=" + QByteArray::number(id, 16);
        server.etcdctl({"put", lease, "/service/shop/leader", "pg-1"});
        server.etcdctl({"put", lease, "/service/shop/members/leader", R"({"role":"replica"})"});
        server.etcdctl({"put", "/service/shop/optime/leader", "67108864"});
        open(server, Profile::ApiChoice::V3);
        QVERIFY(w->select("locksList", "/service/shop/leader"));
        const QByteArray row = w->row("locksList", "/service/shop/leader");
        QVERIFY2(row.contains("leader key with a lease") && row.contains("pg-1"), row.constData());
        QCOMPARE(w->row("locksList", "optime") + w->row("locksList", "members"), QByteArray());
        ETCDSCOPE_SOON(w->says("lockAdvice", "does not record which application"));
        QVERIFY(!w->has("locks.joinButton"));

        server.etcdctl({"del", "/service/shop/leader"});
        server.etcdctl({"put", lease, "/service/shop/leader", "pg-2"});
        ETCDSCOPE_SOON(w->says("lockFacts", "Led by pg-2") && w->lists("lockQueue", "pg-1", "leader until"));
        QVERIFY(w->select("lockQueue", "pg-2") && w->trigger("locks.break"));
        QVERIFY(w->says("breakTitle", "pg-2") && w->says("breakFacts", "failover"));
        QVERIFY(!w->says("breakFacts", "Nobody is waiting") && w->confirm("break"));
        ETCDSCOPE_SOON(w->lists("locksList", "/service/shop/leader", "last: pg-2"));
        QCOMPARE(fieldOfKey(server, "/service/shop/leader", "Lease"), -1);
        QCOMPARE(fieldOfKey(server, "/service/shop/members/pg-1", "Lease"), id);
    }

    void aLeaderKeyWithATtlIsRemovedOnlyWhileItNamesTheSameLeader()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        EtcdServer server{v2Options()};
        QVERIFY(server.start());
        open(server, Profile::ApiChoice::V2);
        KeyStore &store = w->view->session().firstLink()->keys().store();
        const auto put = [&store](const QByteArray &key, const QByteArray &value, const TimeToLive &time) {
            PutStep step{.key = key, .value = value};
            step.timeToLive = time;
            return awaited(store.commit({.conditions = {}, .success = {step}, .failure = {}})).ok();
        };
        const QByteArray key = "/service/shop/leader";
        QVERIFY(put("/service/shop/optime/leader", "67108864", TimeToLive::none()));
        QVERIFY(put(key, "pg-1", TimeToLive::of(600)) && w->select("locksList", key));
        QVERIFY(w->lists("locksList", key, "leader key with a TTL"));
        QCOMPARE(w->row("locksList", "optime"), QByteArray());

        QVERIFY(w->trigger("locks.break") && put(key, "pg-2", TimeToLive::of(600)) && w->confirm("break"));
        ETCDSCOPE_SOON(w->says("locksMessage", "Nothing was deleted") && w->says("lockFacts", "Led by pg-2"));
        QVERIFY(w->select("lockQueue", "pg-2") && w->trigger("locks.break"));
        QVERIFY(put(key, "pg-2", TimeToLive::of(600)) && w->confirm("break")); // a renewal is no obstacle
        ETCDSCOPE_SOON(w->lists("locksList", key, "last: pg-2"));
        QVERIFY(!awaited(store.get(key))->entry);

        QVERIFY(put(key, "pg-3", TimeToLive::of(600)));
        ETCDSCOPE_SOON(w->says("lockFacts", "Led by pg-3"));
        QVERIFY(put(key, "pg-3", TimeToLive::of(1)));
        ETCDSCOPE_SOON(w->says("lockFacts", "No leader"));
    }

private:
    void open(const EtcdServer &server, Profile::ApiChoice api)
    {
        SessionSettings settings = settingsAt(server.port());
        settings.api = api;
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), locksWorkspace()}, settings);
        QVERIFY(w->trigger("view.locks"));
    }

    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLeaderKeys, QApplication)
#include "tst_leaderkeys.moc"

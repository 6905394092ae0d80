// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/window/changesfixture.h"
#include "ui/watch/watchworkspace.h"
#include "ui/window/requests/operationtext.h"

#include <QApplication>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What is on the screen follows the cluster, also where no watch tells. What is not on the screen costs
/// nothing.
class TestStayingCurrent : public QObject, ChangesFixture
{
    Q_OBJECT

    /// From now on, collects the finished operations with this method.
    void listenFor(const QByteArray &method)
    {
        m_operations.clear();
        connect(&w->view->session().network(), &NetworkAccess::operationFinished, w->view,
                [this, method](const Operation &operation) {
                    if (operation.method.endsWith(method))
                        m_operations += operation;
                });
    }

    /// The user may read /app/a and /app/c/, but not /app/b.
    void openAsLimitedUser()
    {
        begin();
        EtcdAccounts accounts(*server);
        for (const QByteArray key : {"/app/a", "/app/b", "/app/c/1"})
            ctl("put " + key + " 1");
        QVERIFY(accounts.addRole("app", "/app/c/") &&
                accounts.run({"role", "grant-permission", "app", "read", "/app/a"}) &&
                accounts.add("ann", "pw", "app") && accounts.enable());
        settings.login = {u"ann"_s, u"pw"_s};
        open({watchWorkspace()});
        ETCDSCOPE_SOON(isLive(w->view->session()) && keys().index().keyCount() == 2);
    }

    QList<Operation> m_operations;

private slots:
    void cleanup() { end(); }

    void aHiddenPageReadsNothingAndCatchesUp()
    {
        begin();
        ctl("put /hot 0");
        open();
        QVERIFY(goTo("/hot") && w->trigger("view.changes"));
        QTest::qWait(300); // the tree may still ask for the first preview
        listenFor({});
        for (int value = 1; value <= 5; ++value) {
            ctl("put /hot " + QByteArray::number(value));
            ETCDSCOPE_SOON(keys().feed().position().value == 2 + value);
            QTest::qWait(200); // longer than the pause between two reads
        }
        m_operations.removeIf([](const Operation &operation) { return operation.key != "/hot"; });
        QCOMPARE(m_operations.size(), 0);
        QVERIFY(w->trigger("view.keys"));
        ETCDSCOPE_SOON(textOf("valueText") == "5");
    }

    void aV2RowHasItsNewTimeAfterARefresh()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        open();
        const KeyIndex &index = keys().index();
        const auto secondsLeft = [&index](RowRef row) {
            return (index.row(row).expires - steadyNow()) / 1'000;
        };
        Write key = Write::create("/a", "1");
        key.timeToLive = TimeToLive::of(100);
        QVERIFY(awaited(keys().writer().outcomeOf(keys().writer().start(key))));
        ETCDSCOPE_SOON(index.find("/a").has_value());
        QVERIFY(goTo("/a") && w->click("timeToLiveOpen") && w->type("timeToLiveField", "1 h") &&
                w->click("timeToLiveRefresh"));
        ETCDSCOPE_SOON(secondsLeft(*index.find("/a")) > 3'000);

        Write directory = Write::makeDirectory("/d/");
        directory.timeToLive = TimeToLive::of(100);
        QVERIFY(awaited(keys().writer().outcomeOf(keys().writer().start(directory))));
        ETCDSCOPE_SOON(keys().index().findDirectory("/d/"));
        const RowRef row = index.rowOf(*index.findDirectory("/d/"));
        const auto refreshed = awaited(keys().writer().outcomeOf(
            keys().writer().start(Write::setTimeToLive(entry("/d/"), TimeToLive::of(3'600), true))));
        QVERIFY(refreshed);
        if (refreshed->error) { // etcd 3.5 cannot change the TTL of a directory
            QVERIFY(server->etcdctl({"endpoint", "status"}).contains(", 3.5."));
            QCOMPARE(refreshed->error->kind, ErrorKind::Unsupported);
            QVERIFY(secondsLeft(row) <= 101);
            return;
        }
        ETCDSCOPE_SOON(secondsLeft(row) > 3'000);
    }

    void aGoodRenewalIsOkInTheLog_data() { bothTransports(); }
    void aGoodRenewalIsOkInTheLog()
    {
        QFETCH(const Transport, transport);
        begin();
        settings.transport = transport;
        const qint64 lease = leaseWithKeys(*server, 600, {"/a"});
        open();
        listenFor("/LeaseKeepAlive");
        QVERIFY(awaited(keys().leases()->renew(lease)));
        ETCDSCOPE_SOON(m_operations.size() == 1);
        QCOMPARE(resultText(m_operations.first()), u"OK"_s);
    }

    void rightsWidenWhenAuthenticationIsTurnedOff()
    {
        openAsLimitedUser();
        ctl("--user=root:rootpw auth disable");
        ETCDSCOPE_SOON(keys().index().keyCount() == 3);
        QVERIFY(w->view->session().firstLink()->rights().rights()->mayWrite("/app/a"));
    }

    void aNewWatchLeavesOutDeniedKeys()
    {
        openAsLimitedUser();
        QVERIFY(w->trigger("view.watch") && w->trigger("watch.new") && w->type("watchKey", "/app/"));
        ETCDSCOPE_SOON(w->says("messageText", "only some of these keys"));
        QVERIFY(w->type("watchFrom", "2") && w->confirm("newWatch"));
        QVERIFY(w->select("watchList", "All watches"));
        ETCDSCOPE_SOON(w->says("eventCount", "2 event")); // the creation of /app/a and of /app/c/1
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestStayingCurrent, QApplication)
#include "tst_stayingcurrent.moc"

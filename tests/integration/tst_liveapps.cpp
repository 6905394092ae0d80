// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apps.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"
#include "tests/unit/apps/appdumps.h"

#include <QPointer>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Apps on a real server that has Traefik's and Patroni's keys.
class TestLiveApps : public QObject
{
    Q_OBJECT

    [[nodiscard]] KeySpace &keys() const { return m_session->firstLink()->keys(); }

    [[nodiscard]] bool put(const std::vector<Entry> &entries, qint64 lease = 0) const
    {
        for (size_t at = 0; at < entries.size();) {
            Transaction puts;
            for (; at < entries.size() && puts.success.size() < 100; ++at)
                puts.success.emplace_back(
                    PutStep{entries[at].key, entries[at].value,
                            lease == 0 ? LeaseChoice::detach() : LeaseChoice::attach(lease)});
            if (!awaited(keys().store().commit(puts)))
                return false;
        }
        return true;
    }

    /// Waits until the index has the key, and the search that follows has ended.
    [[nodiscard]] Apps &searchedWith(const QByteArray &key) const
    {
        const bool hasKey = QTest::qWaitFor([&] { return keys().index().find(key).has_value(); }, 30'000);
        Apps &apps = Apps::of(keys());
        QTest::qVerify(hasKey && QTest::qWaitFor([&apps] { return !apps.isSearching(); }, 30'000), "searched",
                       "", __FILE__, __LINE__);
        return apps;
    }

    [[nodiscard]] QString checked(const AppChanges &changes) const
    {
        const Result<AppProblems> problems = awaited(Apps::of(keys()).checkAgainstAppRules(changes));
        return problems ? appdumps::textOf(*problems, {}) : u"no answer"_s;
    }

    static QString appAt(const Apps &apps, const QByteArray &key)
    {
        const std::optional<AppInstallation> found = apps.at(key);
        return found ? found->definition->name : QString();
    }

    EtcdServer m_server;
    std::unique_ptr<Session> m_session;
    const AppChanges m_leaderRemoved{.removed = KeyRange::single("/service/orders/leader")};

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }

    void init()
    {
        m_server.etcdctl({"del", "", "--from-key"});
        m_session = std::make_unique<Session>(settingsFor({m_server.url()}));
        m_session->open();
        ETCDSCOPE_SOON(isLive(*m_session));
        QVERIFY(put(appdumps::dump("patroni-healthy")) && put(appdumps::dump("traefik")));
        ETCDSCOPE_SOON(keys().index().find("traefik/tls/certificates/0/keyFile"));
    }

    void cleanup() { m_session.reset(); }

    void followsAppsThatComeAndGo()
    {
        Apps &apps = searchedWith("/service/orders/config");
        QCOMPARE(apps.installations().size(), 2);
        QCOMPARE(appAt(apps, "traefik/http/"), u"Traefik"_s);
        QCOMPARE(appAt(apps, "/service/orders/leader"), u"Patroni"_s);
        QCOMPARE(apps.sampledValueCount(), 0);

        for (int round = 0; round < 2; ++round) {
            QVERIFY(put(appdumps::dump("coredns")));
            ETCDSCOPE_SOON(appAt(apps, "/skydns/") == u"CoreDNS");
            const QPointer<AppReader> reader = &apps.reader(apps.at("/skydns/").value_or(AppInstallation()));
            m_server.etcdctl({"del", "/skydns/", "--prefix"});
            ETCDSCOPE_SOON(!apps.at("/skydns/"));
            QVERIFY(!reader);
        }
    }

    void readsFewValuesAndTheRestOnDemand()
    {
        std::vector<Entry> instances;
        for (int i = 100; i < 400; ++i)
            instances.push_back({"svc" + QByteArray::number(i) + "/1", "192.0.2.1:9000"});
        QVERIFY(put(instances, leaseWithKeys(m_server, 600, {})));
        Apps &apps = searchedWith("svc399/1");
        QCOMPARE(apps.sampledValueCount(), Apps::maxValues);
        QCOMPARE(appAt(apps, "svc100/"), u"go-zero"_s);
        QCOMPARE(appAt(apps, "svc399/"), QString());
        QVERIFY(awaited(apps.recognizeAppsOnPath("svc399/")));
        QCOMPARE(appAt(apps, "svc399/"), u"go-zero"_s);
        QCOMPARE(checked({.removed = KeyRange::single("svc398/1")}), u"svc398/1 Warning"_s);
    }

    void looksAtAFolderAfterItsParent()
    {
        QVERIFY(put(appdumps::dump("invented-endpoints")));
        Apps &apps = searchedWith("grpc/pay/192.0.2.3:9000");
        QVERIFY(awaited(apps.recognizeAppsOnPath("grpc/")));
        QCOMPARE(appAt(apps, "grpc/pay/"), QString());
        QVERIFY(awaited(apps.recognizeAppsOnPath("grpc/pay/")));
        QCOMPARE(appAt(apps, "grpc/pay/"), u"etcd naming"_s);
    }

    void checkSeesTheWriteBeforeIt()
    {
        const QByteArray key = "traefik/http/routers/api/service";
        QCOMPARE(checked({.written = {{key, "cart"}}}),
                 u"traefik/http/routers/api/service MissingTarget cart"_s);
        for (const QByteArray name : {"cart", "basket", "till"}) {
            const QByteArray url = "traefik/http/services/" + name + "/loadBalancer/servers/0/url";
            QVERIFY(put({{url, "http://127.0.0.1:1"}}));
            ETCDSCOPE_SOON(keys().index().find(url));
            QCOMPARE(checked({.written = {{key, name}}}), QString());
        }
    }

    void checksAnAppThatTheWriteCreates()
    {
        QVERIFY(put({{"edge/http/services/shop/loadBalancer/servers/0/url", "http://127.0.0.1:1"}}));
        QCOMPARE(appAt(searchedWith("edge/http/services/shop/loadBalancer/servers/0/url"), "edge/"),
                 QString());
        const auto router = [](const QByteArray &root) {
            return AppChanges{.written = {{root + "http/routers/a/rule", "Host(`a`)"},
                                          {root + "http/routers/a/service", "shop"}}};
        };
        QCOMPARE(checked(router("edge/")), QString());
        QCOMPARE(checked(router("empty/")), u"empty/http/routers/a/service MissingTarget shop"_s);
    }

    void ignoredAppsAreNotChecked()
    {
        Apps &apps = searchedWith("/service/orders/leader");
        const QSignalSpy changed(&apps, &Apps::installationsChanged);
        for (const QByteArray root : {"/service/orders/", ""}) {
            apps.setIgnored(root, true);
            QCOMPARE(apps.installations().size(), root.isEmpty() ? 0 : 1);
            QCOMPARE(apps.recognized().size(), 2);
            QCOMPARE(checked(m_leaderRemoved), QString());
            apps.setIgnored(root, false);
            QCOMPARE(checked(m_leaderRemoved), u"/service/orders/leader Warning"_s);
        }
        QCOMPARE(changed.size(), 4);
    }

    void keySpaceMayCloseDuringACheck()
    {
        const QPointer<Apps> apps = &searchedWith("/service/orders/leader");
        m_server.freeze();
        bool isAnswered = false;
        Call<AppProblems> check = apps->checkAgainstAppRules(m_leaderRemoved);
        check.then(this, [&isAnswered](const Result<AppProblems> &) { isAnswered = true; });
        const QPointer<AppReader> reader =
            &apps->reader(apps->at("/service/orders/").value_or(AppInstallation()));
        const Result<SharedAnalysis> unread = awaited(reader->requestCurrentAnalysis(100));
        m_session.reset();
        m_server.thaw();
        QVERIFY(unread && !(*unread)->keys.unread.isEmpty());
        const bool wasAnswered = isAnswered; // only after the check's timeout
        QVERIFY(!apps && !reader);
        QCoreApplication::processEvents();
        QCOMPARE(isAnswered, wasAnswered);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLiveApps, QCoreApplication)
#include "tst_liveapps.moc"

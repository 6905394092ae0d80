// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/base/error.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/keyspace.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/prefixscan.h"
#include "core/store/keystore.h"
#include "tests/support/etcdserver.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/otherclient.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/window/changesfixture.h"

#include <QApplication>
#include <QByteArray>
#include <QByteArrayList>
#include <QCborMap>
#include <QCborValue>
#include <QFile>
#include <QObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <memory>
#include <utility>

using namespace etcdscope;

/// Finding where API servers keep their objects.
class TestApiServerPrefixes : public QObject, ChangesFixture
{
    Q_OBJECT

    /// Passes on to another store, and counts the listings.
    class CountingStore final : public KeyStore
    {
    public:
        explicit CountingStore(KeyStore &real)
            : m_real(real)
        {
        }

        [[nodiscard]] Api api() const override { return m_real.api(); }
        [[nodiscard]] StoreFeatures features() const override { return m_real.features(); }
        [[nodiscard]] int pageLimit() const override { return m_real.pageLimit(); }
        Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
        {
            return m_real.get(key, options);
        }
        std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override { return m_real.watch(query); }
        Call<TransactionResult> commit(const Transaction &transaction) override
        {
            return m_real.commit(transaction);
        }
        std::unique_ptr<Listing> list(const ListQuery &query) override
        {
            ++listings;
            return m_real.list(query);
        }

        int listings = 0;

    private:
        KeyStore &m_real;
    };

    void put(const std::map<QByteArray, QByteArray> &values)
    {
        Transaction puts;
        for (auto one = values.begin(); one != values.end();) {
            puts.success.emplace_back(
                PutStep{.key = one->first, .value = one->second, .lease = LeaseChoice::detach()});
            if (++one == values.end() || puts.success.size() == 128)
                QVERIFY(awaited(keys().store().commit(std::exchange(puts, {}))));
        }
    }

    /// 6,000 keys, side by side and in folders, before and between the prefixes.
    void putOthers()
    {
        std::map<QByteArray, QByteArray> values;
        for (int i = 1'000; i < 3'000; ++i) {
            for (const char *start : {"/c0", "/app/users/", "/clusters/0/"})
                values[start + QByteArray::number(i) + (start[1] == 'a' ? "/name" : "")] = "x";
        }
        put(values);
    }

    static QByteArray joined(const Result<QByteArrayList> &prefixes)
    {
        return prefixes ? prefixes->join(' ') : QByteArray("error");
    }

    const QByteArray m_namespace = testing::protobufObject("Namespace", "", "shop");
    const QByteArray m_encrypted = "k8s:enc:aescbc:v1:key1:0123456789abcdef";

private slots:
    void init()
    {
        begin();
        open();
    }
    void cleanup() { end(); }

    void everyClusterIsFoundAmongOtherKeys()
    {
        putOthers();
        put({{"/app/jobs/mail/7", "{}"},
             {"/clusters/a/registry/example.com/widgets/shop/a", testing::storedWidget("a")},
             {"/clusters/b/registry/namespaces/shop", m_encrypted},
             {"/events-only/events/shop/e", testing::protobufObject("Event", "shop", "e")},
             {"/kubernetes.io/namespaces/shop", m_namespace},
             {"/openshift.io/oauth/accesstokens/t", m_encrypted},
             {"/registry/a/secrets/shop/db", m_encrypted},
             {"/registry/namespaces/shop", m_namespace},
             {"/tenant-a/secrets/shop/db", m_encrypted}});
        const QByteArray all = "/clusters/a/registry/ /clusters/b/registry/ /events-only/ /kubernetes.io/ "
                               "/openshift.io/ /registry/ /tenant-a/";
        CountingStore store(keys().store());
        QCOMPARE(joined(awaited(findApiServerPrefixes(store))), all);
        QVERIFY2(store.listings < 80, QByteArray::number(store.listings).constData());
        ETCDSCOPE_SOON(keys().index().find("/tenant-a/secrets/shop/db") && keys().feed().isComplete());
        QCOMPARE(joined(awaited(scanForPrefixes(keys().store(), &keys().index(), KeyRange::all()))), all);
        QCOMPARE(joined(awaited(findApiServerPrefixes(store, KeyRange::prefix("/tenant-a/secrets/")))),
                 "/tenant-a/");

        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("a.db"));
        server->etcdctl({"snapshot", "save", QFile::encodeName(path)});
        SnapshotOpening opening(path);
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());
        SessionView *const view =
            w->window.addSession(std::make_unique<Session>(SessionSettings(), opening.services()));
        ETCDSCOPE_SOON(view->session().firstLink());
        KeySpace &ofFile = view->session().firstLink()->keys();
        QCOMPARE(joined(awaited(findApiServerPrefixes(ofFile.store()))), all);
        ETCDSCOPE_SOON(view->observers().apiServerPrefixes(ofFile).prefixes().join(' ') == all);
    }

    void clustersThatStoreCborOrJsonAreFound()
    {
        using namespace Qt::StringLiterals;
        const auto cbor = [](const QCborMap &metadata) {
            const QCborMap object{
                {"apiVersion"_ba, "v1"_ba}, {"kind"_ba, "Namespace"_ba}, {"metadata"_ba, metadata}};
            return QCborValue(QCborKnownTags::Signature, object).toCbor();
        };
        const QByteArray json = R"({"kind":"Namespace","apiVersion":"v1","metadata":{"name":"t","uid":"1"}})";
        put({{"/registry/namespaces/shop", m_namespace},
             {"/ten/a/namespaces/t", cbor({{"name"_ba, "t"_ba}, {"uid"_ba, "1"_ba}})},
             {"/ten/b/namespaces/t", cbor({{"name"_ba, "t"_ba}})},
             {"/ten/c/namespaces/t", json + '\n'},
             {"/ten/d/namespaces/other", cbor({{"name"_ba, "t"_ba}})}});
        QCOMPARE(joined(awaited(findApiServerPrefixes(keys().store()))),
                 "/registry/ /ten/a/ /ten/b/ /ten/c/");
    }

    void otherClustersAreNotAskedUntilObjectsArrive()
    {
        putOthers();
        for (const LoadMode mode : {LoadMode::OnDemand, LoadMode::Everything}) {
            auto owned = std::make_unique<CountingStore>(keys().store());
            const CountingStore &store = *owned;
            KeySpace space(std::move(owned), '/');
            space.feed().start(KeyRange::all(), mode);
            ETCDSCOPE_SOON(space.feed().state() == LiveFeed::State::Live && !space.feed().isReading());
            const int loading = store.listings;
            const ApiServerPrefixes found(space);
            ETCDSCOPE_SOON(found.hasScanSucceeded());
            QVERIFY(found.prefixes().isEmpty());
            QCOMPARE(store.listings, loading);

            put({{"/registry/namespaces/shop", m_namespace}});
            ETCDSCOPE_SOON(found.prefixes() == QByteArrayList{"/registry/"});
            ctl("del /registry/namespaces/shop");
        }
    }

    void theGuardKnowsAFoundPrefix()
    {
        const ApiServerPrefixes &found = w->view->observers().apiServerPrefixes(keys());
        put({{"/clusters/a/namespaces/shop", m_namespace}});
        ETCDSCOPE_SOON(!found.prefixes().isEmpty());
        WriteExaminer examiner(keys().guard());
        examiner.add({.key = "/clusters/b/pods/shop/web", .value = "text"});
        QVERIFY(!examiner.hasFindings());
        examiner.add({.key = "/clusters/a/pods/shop/web", .value = "text"});
        QVERIFY(examiner.hasEffects());
    }

    void aFailedReadIsAnError()
    {
        for (const ErrorKind kind : {ErrorKind::PermissionDenied, ErrorKind::TooLarge}) {
            ScriptedKeyStore store;
            Call<QByteArrayList> finding = findApiServerPrefixes(store);
            for (size_t i = 0; i < store.listings.size(); ++i)
                store.listings[i]->fail(kind);
            const Result<QByteArrayList> found = awaited(std::move(finding));
            QVERIFY(!found && found.error().kind == kind);
        }
        ScriptedKeyStore store;
        findApiServerPrefixes(store).cancel();
        QCOMPARE(store.openListings(), 0);
        store.can.pages = false;
        QCOMPARE(joined(awaited(findApiServerPrefixes(store))), "");
        QCOMPARE(store.listings.size(), 1U);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestApiServerPrefixes, QApplication)
#include "tst_apiserverprefixes.moc"

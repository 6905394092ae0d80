// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/objectcheck.h"
#include "core/values/kubernetes/resourcepath.h"
#include "tests/support/etcdserver.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/otherclient.h"
#include "tests/support/plantedobjects.h"
#include "tests/support/shareddata.h"

#include <QCborMap>
#include <QCborValue>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;

class TestObjectCheck : public QObject
{
    Q_OBJECT

    [[nodiscard]] std::unique_ptr<Session> opened(const QByteArrayList &prefixes = {}) const
    {
        SessionSettings settings;
        settings.endpoints = std::move(EndpointSet::parse({m_server.url().toString()})).value();
        auto session = std::make_unique<Session>(settings);
        session->open();
        if (!QTest::qWaitFor([&] { return session->firstLink() && keysOf(*session).feed().isComplete(); },
                             30'000))
            qFatal("the session has not opened");
        if (!prefixes.isEmpty())
            keysOf(*session).feed().start(KeyRanges::prefixes(prefixes));
        return session;
    }

    static KeySpace &keysOf(const Session &session) { return session.firstLink()->keys(); }

    static ObjectReport reportOf(const Session &session, ObjectCheck::Options options = {})
    {
        if (options.prefixes.isEmpty())
            options.prefixes = {"/registry/"};
        const ObjectCheck check(keysOf(session), options);
        if (!QTest::qWaitFor([&check] { return !check.isActive(); }, 30'000) || check.failure())
            qWarning("the check has not finished");
        return check.report();
    }

    /// Checks a cluster that has exactly these keys.
    ObjectReport checked(const PlantedKeys &keys, const ObjectCheck::Options &options = {})
    {
        m_server.etcdctl({"del", "--prefix", ""});
        return plant(m_server, keys) ? reportOf(*m_session, options) : ObjectReport();
    }

    /// A line for each finding, such as "stuck namespaces/legacy".
    static QByteArray faultsOf(const ObjectReport &report)
    {
        constexpr std::array names{"undecodable", "kind",     "quantity", "undecryptable",
                                   "version",     "misnamed", "stuck",    "gone"};
        QByteArrayList lines;
        for (const CappedList<ObjectFinding> &list : report.faults) {
            for (const ObjectFinding &one : list.listed)
                lines +=
                    QByteArray(names.at(size_t(one.fault))) + ' ' + one.key.mid(one.key.indexOf('/', 1) + 1);
        }
        return report.at.isValid() ? lines.join('\n') : QByteArray("no report");
    }

    /// A line for each row, such as "secrets key2 3 current".
    static QByteArray encryptionOf(const ObjectReport &report)
    {
        constexpr std::array names{"unknown", "current", "outdated", "missing"};
        QByteArrayList lines;
        for (const EncryptionUse &use : report.encryption)
            lines += QByteArrayList{use.resource, use.by ? use.by->keyName : QByteArray("clear"),
                                    QByteArray::number(use.keys.count), names.at(size_t(use.status))}
                         .join(' ');
        for (const EncryptedBy &key : report.unusedKeys)
            lines += "unused " + key.keyName;
        return lines.join('\n');
    }

    static PlantedKeys::value_type secret(const QByteArray &name, const QByteArray &provider = {})
    {
        const QByteArray key = "/registry/secrets/shop/" + name;
        const QByteArray clear = PlantedObject{"Secret", "shop", name}.bytes();
        return {key, provider.isEmpty() ? clear : encrypted(clear, key, provider)};
    }

    static PlantedKeys shopWith(const PlantedKeys &more)
    {
        PlantedKeys keys = more;
        keys.merge(healthyShop());
        return keys;
    }

    static QByteArray widgetDefinition()
    {
        return R"({"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1",)"
               R"("metadata":{"name":"widgets.example.com","uid":"1"}})"
               "\n";
    }

    EtcdServer m_server;
    std::unique_ptr<Session> m_session;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_session = opened();
    }

    void cleanupTestCase() { m_session.reset(); }

    void eachFaultIsFoundLiveAndInASnapshot()
    {
        const ObjectReport live = checked(brokenShop());
        QCOMPARE(faultsOf(live),
                 "undecodable pods/shop/cut\nkind pods/shop/settings\nquantity pods/shop/large\n"
                 "misnamed pods/shop/web-copy\nstuck namespaces/legacy\n"
                 "stuck configmaps/legacy/held\ngone namespaces/lost");
        QVERIFY(live.isComplete && live.checked == 9 && live.notChecked.count() == 0 &&
                !live.lacksNamespaces);
        const ObjectFinding &quantity = live.findings(ObjectFault::InvalidQuantity).listed.first();
        QCOMPARE(quantity.head.defect->field, "spec.containers[0].resources.limits.memory");
        QCOMPARE(quantity.head.defect->text, "2GB");
        const QList<ObjectFinding> &stuck = live.findings(ObjectFault::Stuck).listed;
        QCOMPARE(stuck[0].head.finalizers, QByteArrayList{"kubernetes"});
        QCOMPARE(stuck[0].contents.listed, QByteArrayList{"/registry/configmaps/legacy/held"});
        QCOMPARE(stuck[1].head.finalizers, QByteArrayList{"example.com/never"});
        QCOMPARE(live.findings(ObjectFault::NamespaceGone).listed.first().contents.listed,
                 QByteArrayList{"/registry/configmaps/lost/left"});

        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("a.db"));
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(path)});
        const SnapshotOpening opening(path);
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());
        Session snapshot(SessionSettings(), opening.services());
        snapshot.open();
        ETCDSCOPE_SOON(keysOf(snapshot).feed().isComplete());
        const ObjectReport saved = reportOf(snapshot);
        QCOMPARE(faultsOf(saved), faultsOf(live));
        QCOMPARE(saved.at, live.at);
    }

    void whatARealApiServerStoredIsWell()
    {
        const QString path = dataPath(QStringLiteral("kubernetes/objects"));
        const auto contents = [&path](const QString &name) {
            QFile file(path + u'/' + name);
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        PlantedKeys keys;
        for (const QString &name : QDir(path).entryList({QStringLiteral("*.bin")})) {
            const QJsonObject object =
                QJsonDocument::fromJson(contents(name.chopped(3) + QLatin1String("json"))).object();
            const BuiltInResource *const kind = BuiltInResource::ofKind(object[u"kind"].toString().toUtf8());
            const QByteArray nameSpace = object[u"metadata"][u"namespace"].toString().toUtf8();
            QByteArray key =
                "/registry/" + (kind ? kind->folder.toByteArray() : QByteArray("example.com/widgets")) + '/';
            if (!nameSpace.isEmpty()) {
                key += nameSpace + '/';
                keys.insert(
                    {"/registry/namespaces/" + nameSpace, PlantedObject{"Namespace", "", nameSpace}.bytes()});
            }
            keys[key + object[u"metadata"][u"name"].toString().toUtf8()] = contents(name);
        }
        // The Namespace among them was being deleted.
        const ObjectReport report = checked(keys, {.now = longAgo});
        QCOMPARE(faultsOf(report), "");
        QVERIFY(keys.size() > 50);
        QCOMPARE(report.checked + report.notChecked.withoutKeys, qint64(keys.size()));
    }

    void aRemovedVersionIsFound()
    {
        const auto withVersions = [this](const QByteArray &versions) {
            return faultsOf(checked(shopWith(
                {{"/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
                  widgetDefinition().chopped(2) + R"(,"spec":{"group":"example.com",)" + versions + "}}\n"},
                 {"/registry/example.com/widgets/shop/a", storedWidget("a")}})));
        };
        QCOMPARE(withVersions(R"("versions":[{"name":"v2"}])"), "version example.com/widgets/shop/a");
        QCOMPARE(withVersions(R"("version":"v2")"), "version example.com/widgets/shop/a");
        QCOMPARE(withVersions(R"("versions":[{"name":"v2"},{"name":"v1","served":false}])"), "");

        const auto alpha = [](const char *kind) {
            return PlantedObject{.kind = kind, .name = "a", .apiVersion = "resource.k8s.io/v1alpha3"}.bytes();
        };
        QCOMPARE(faultsOf(checked(shopWith({{"/registry/deviceclasses/a", alpha("DeviceClass")},
                                            {"/registry/devicetaintrules/a", alpha("DeviceTaintRule")}}))),
                 "version deviceclasses/a");
    }

    void whatElseAHealthyClusterHasIsWell()
    {
        const ObjectReport report = checked(shopWith({
            {"compact_rev_key", "17"},
            {"/registry/health", R"({"health":"true"})"},
            {"/registry/masterleases/10.0.0.1", PlantedObject{"Endpoints"}.bytes()},
            {"/registry/ranges/serviceips", PlantedObject{"RangeAllocation"}.bytes()},
            {"/registry/gadgets/shop/a",
             PlantedObject{.kind = "Gadget", .nameSpace = "shop", .name = "a"}.bytes()},
            {"/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
             widgetDefinition()},
            {"/registry/example.com/widgets/shop/a", storedWidget("a")},
            {"/registry/secrets/shop/db", jsonSecret("x")},
            {"/registry/notes/mine/1", "of another program"},
            {"/registry/events/lost/a.1", PlantedObject{"Event", "lost", "a.1"}.bytes()},
        }));
        QCOMPARE(faultsOf(report), "");
        QCOMPARE(report.checked, 9);
    }

    void cborIsRead()
    {
        const auto word = [](const char *text) { return QCborValue(QByteArray(text)); };
        const QCborMap object{
            {word("kind"), word("Widget")},
            {word("metadata"), QCborMap{{word("name"), word("a")}, {word("namespace"), word("shop")}}},
            {word("apiVersion"), word("example.com/v1")}};
        const QByteArray value = QCborValue(QCborKnownTags::Signature, object).toCbor();
        QCOMPARE(faultsOf(checked(shopWith({{"/registry/example.com/widgets/shop/a", value},
                                            {"/registry/example.com/widgets/shop/b", value},
                                            {"/registry/example.com/widgets/shop/c", value.chopped(2)}}))),
                 "undecodable example.com/widgets/shop/c\nmisnamed example.com/widgets/shop/b");
    }

    void openShiftSharesItsNamespacesButNotItsKeys()
    {
        const QByteArray route = "/openshift.io/routes/shop/web";
        const ObjectReport report =
            checked({{"/kubernetes.io/namespaces/shop", PlantedObject{"Namespace", "", "shop"}.bytes()},
                     {route, "k8s:enc:aescbc:v1:1:0123456789abcdef0123456789abcdef"},
                     {"/openshift.io/imagestreams/shop/a", PlantedObject{"ImageStream", "shop", "a"}.bytes()},
                     {"/openshift.io/imagestreams/lost/a", PlantedObject{"ImageStream", "lost", "a"}.bytes()},
                     {"/openshift.io/authorization/cluster/policies/default",
                      PlantedObject{"ClusterPolicy", "", "default"}.bytes()}},
                    {.prefixes = {"/kubernetes.io/", "/openshift.io/"}, .encryptionKeys = encryptionKeys()});
        QCOMPARE(faultsOf(report), "gone namespaces/lost");
        QCOMPARE(report.notChecked.withoutKeys, 1);
    }

    void aStrangerIsAFaultOnlyWhereAnApiServerReads()
    {
        const ObjectReport report = checked(shopWith({
            {"/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
             widgetDefinition()},
            {"/registry/example.com/widgets/shop/a", "text"},
            {"/registry/example.com/widgets/shop/b", storedWidget("b").replace("example.com", "other.org")},
            {"/registry/example.com/others/shop/a", "text"},
            {"/registry/gadgets/a", PlantedObject{"Gadget", "", "a"}.bytes()},
            {"/registry/gadgets/b", R"({"size":3})"},
            {"/registry/jobs/empty", ""},
        }));
        QCOMPARE(faultsOf(report), "undecodable example.com/widgets/shop/a\nundecodable gadgets/b\n"
                                   "undecodable jobs/empty\nkind example.com/widgets/shop/b");
        QVERIFY(report.findings(ObjectFault::Undecodable).listed.first().isNoObject);
    }

    void aDeletionIsStuckOnlyWhenItIsOverdue()
    {
        const PlantedKeys keys =
            shopWith({{"/registry/pods/shop/old", PlantedObject{"Pod", "shop", "old", longAgo}.bytes()}});
        for (const qint64 now : {longAgo - 30, longAgo + ObjectCheck::stuckAfterSeconds - 1}) {
            const ObjectReport report = checked(keys, {.now = now});
            QCOMPARE(faultsOf(report), "");
            QCOMPARE(report.deleting.count, 1);
        }
        QCOMPARE(faultsOf(checked(keys, {.now = longAgo + ObjectCheck::stuckAfterSeconds})),
                 "stuck pods/shop/old");
    }

    void withoutNamespacesNoneIsGone()
    {
        const ObjectReport report =
            checked({{"/registry/leases/shop/a", PlantedObject{"Lease", "shop", "a"}.bytes()},
                     {"/registry/events/shop/a", PlantedObject{"Event", "shop", "a"}.bytes()}});
        QCOMPARE(faultsOf(report), "");
        QVERIFY(report.lacksNamespaces);
    }

    void whatASessionDoesNotShowIsNotCalledWell()
    {
        PlantedKeys keys = brokenShop();
        keys.insert(secret("a", "aesgcm"));
        QVERIFY(checked(keys).isComplete);
        const auto session = opened({"/registry/configmaps/", "/registry/namespaces/legacy"});
        const ObjectReport report = reportOf(*session, {.encryptionKeys = encryptionKeys()});
        QCOMPARE(faultsOf(report), "stuck namespaces/legacy\nstuck configmaps/legacy/held");
        QVERIFY(!report.isComplete && report.unread.contains("/registry/pods/shop/web") &&
                report.lacksNamespaces);
        QCOMPARE(encryptionOf(report), "");
    }

    void aRotationIsCountedWithAndWithoutTheFile()
    {
        const ObjectReport without =
            checked(shopWith({secret("a"),
                              secret("b", "aescbc"),
                              secret("c", "aesgcm"),
                              secret("d", "aesgcm"),
                              {"/registry/deployments/shop/a", "k8s:enc:kms:v2:vault:sealed"}}));
        QCOMPARE(faultsOf(without), "");
        QCOMPARE(encryptionOf(without), "deployments.apps vault 1 unknown\nsecrets clear 1 unknown\n"
                                        "secrets key1 1 unknown\nsecrets key2 2 unknown");
        QVERIFY(without.checked == 3 && without.notChecked.withoutKeys == 3 && without.notChecked.kms == 1);

        const ObjectReport with = reportOf(*m_session, {.encryptionKeys = encryptionKeys()});
        QCOMPARE(faultsOf(with), "");
        QCOMPARE(encryptionOf(with), "deployments.apps vault 1 missing\nsecrets clear 1 outdated\n"
                                     "secrets key1 1 outdated\nsecrets key2 2 current\nunused key3");
        QVERIFY(with.checked == 6 && with.notChecked.count() == 1);
        QCOMPARE(with.encryption.at(2).keys.listed, QByteArrayList{"/registry/secrets/shop/b"});
    }

    void theKeyThatIsWrittenIsNeverCalledUnused()
    {
        QCOMPARE(encryptionOf(checked(healthyShop(), {.encryptionKeys = encryptionKeys()})),
                 "unused key3\nunused key1");
    }

    void whatTheFileCannotReadIsAFault()
    {
        const QByteArray misplaced = "/registry/configmaps/shop/a";
        const PlantedKeys keys =
            shopWith({secret("clear"),
                      secret("cbc", "aescbc"),
                      secret("box", "secretbox"),
                      secret("gcm", "aesgcm"),
                      {"/registry/secrets/shop/gcm-copy", secret("gcm", "aesgcm").second},
                      {misplaced, encrypted(PlantedObject{"ConfigMap", "shop", "a"}.bytes(), misplaced)}});
        const QByteArray file =
            encryptionConfiguration()
                .replace("  - identity: {}\n", "")
                .replace("key1", "key4")
                .replace(encryptionSecret("secretbox").toBase64(), QByteArray(32, 'x').toBase64());
        const ObjectReport report = checked(keys, {.encryptionKeys = EncryptionKeys::parse(file).keys});
        QByteArrayList causes;
        for (const ObjectFinding &one : report.findings(ObjectFault::NotDecryptable).listed)
            causes += one.name + (one.problem == DecryptionProblem::MissingKey ? " missing"
                                  : one.isKeyProven                            ? " damaged"
                                                                               : " rejected");
        QCOMPARE(causes.join(", "), "a missing, box rejected, cbc missing, clear missing, gcm-copy damaged");
        QCOMPARE(report.findingCount(), 5);
        QCOMPARE(encryptionOf(report),
                 "configmaps key2 1 missing\nsecrets clear 1 missing\nsecrets key1 1 missing\n"
                 "secrets key2 2 current\nsecrets key3 1 missing\nunused key4");
    }

    void anObjectBeyondOurLimitsIsNotChecked()
    {
        const QByteArray deep =
            storedWidget("a").replace("3}", QByteArray(300, '[') + QByteArray(300, ']') + '}');
        const ObjectReport report = checked(shopWith({{"/registry/example.com/widgets/shop/a", deep}}));
        QCOMPARE(faultsOf(report), "");
        QCOMPARE(report.checked + report.notChecked.tooLarge, 3);
    }

    void manyFindingsAreCountedButNotAllListed()
    {
        PlantedKeys keys = healthyShop();
        for (int i = 1'000; i < 1'700; ++i) {
            const QByteArray name = QByteArray::number(i);
            keys["/registry/pods/shop/" + name] = PlantedObject{"Pod", "shop", name, 0, {}, "2GB"}.bytes();
        }
        const ObjectReport report = checked(keys);
        const CappedList<ObjectFinding> &found = report.findings(ObjectFault::InvalidQuantity);
        QVERIFY(found.count == 700 && found.listed.size() == 500 && report.checked == 702);
        QVERIFY(found.listed.first().name == "1000" && found.listed.last().name == "1499");
    }

    void aCheckThatEndsEarlyIsNotComplete()
    {
        auto session = opened();
        const ObjectCheck::Options options{.prefixes = {"/registry/"}};
        ObjectCheck stopped(keysOf(*session), options);
        const QSignalSpy finished(&stopped, &Job::finished);
        stopped.stop();
        QVERIFY(stopped.state() == Job::State::Stopped && !stopped.report().isComplete);

        auto destroyed = std::make_unique<ObjectCheck>(keysOf(*session), options);
        ETCDSCOPE_SOON(destroyed->progress() > 0);
        destroyed.reset();

        const ObjectCheck closed(keysOf(*session), options);
        session.reset();
        QVERIFY(closed.state() == Job::State::Failed && !closed.report().isComplete);
        QCOMPARE(closed.failure()->cause, TransferFailure::Cause::Closed);
        QCOMPARE(finished.size(), 1);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestObjectCheck, QCoreApplication)
#include "tst_objectcheck.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/writeobserver.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/lostnamespaces.h"
#include "core/kubernetes/manifest.h"
#include "core/kubernetes/objectcheck.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuetext.h"
#include "tests/integration/kubernetes/apiserver.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"
#include "tests/support/plantedobjects.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QDateTime>
#include <QDirIterator>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Adds a line such as `.spec.ports.0.port=80` for each value. A null counts as absent.
void addLeaves(const QJsonValue &value, const QString &path, QSet<QString> &leaves)
{
    const QJsonObject members = value.toObject();
    const QJsonArray items = value.toArray();
    for (auto member = members.begin(); member != members.end(); ++member)
        addLeaves(member.value(), path + u'.' + member.key(), leaves);
    for (qsizetype i = 0; i < items.size(); ++i)
        addLeaves(items[i], path + u'.' + QString::number(i), leaves);
    if (members.isEmpty() && items.isEmpty() && !value.isNull())
        leaves +=
            path + u'=' + QString::fromUtf8(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact));
}

QString nameOf(const QJsonValue &object)
{
    return object[u"kind"].toString() + u' ' + object[u"metadata"][u"namespace"].toString() + u'/' +
           object[u"metadata"][u"name"].toString();
}

/// The API server checks the addresses of Services by itself, and reports one that it finds half created.
bool isEventOfAddressCheck(const QJsonValue &object)
{
    return object[u"kind"] == "Event"_L1 &&
           object[u"reportingComponent"].toString().endsWith(u"-repair-controller");
}

/// What only one of two objects has, without the lines that match `ignored`.
QStringList differencesOf(const QJsonValue &got, const QJsonValue &expected,
                          const QRegularExpression &ignored)
{
    QSet<QString> ours;
    QSet<QString> theirs;
    addLeaves(got, {}, ours);
    addLeaves(expected, {}, theirs);
    QStringList lines;
    for (const QString &leaf : (ours - theirs) + (theirs - ours)) {
        if (!ignored.match(leaf).hasMatch())
            lines += nameOf(expected) + (ours.contains(leaf) ? u" has "_s : u" lacks "_s) + leaf;
    }
    return lines;
}

QJsonObject jsonOf(const Datum &datum)
{
    return QJsonDocument::fromJson(notationLine(asJson(datum))).object();
}

std::map<QString, QJsonValue> byName(const QJsonArray &objects)
{
    std::map<QString, QJsonValue> named;
    for (const QJsonValue object : objects)
        named[nameOf(object)] = object;
    return named;
}

/// A CRD without a status subresource, whose objects have string `fields`. The last version is the stored
/// one.
QByteArray payoutDefinition(const QByteArrayList &versions, const QByteArrayList &fields = {"status", "iban"})
{
    QByteArray yaml = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\n"
                      "metadata: {name: payouts.example.org}\nspec:\n  group: example.org\n"
                      "  scope: Namespaced\n  names: {plural: payouts, kind: Payout}\n  versions:\n";
    for (const QByteArray &version : versions)
        yaml += "  - {name: " + version +
                ", served: true, storage: " + (version == versions.last() ? "true" : "false") +
                ", schema: {openAPIV3Schema: {type: object, properties: {" +
                fields.join(": {type: string}, ") + ": {type: string}}}}}\n";
    return yaml;
}

QByteArray wholeFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

/// The API server is the judge. The functions share one cluster, which the last one breaks.
class TestApiServer : public QObject
{
    Q_OBJECT

    EtcdServer m_etcd;
    ApiServer m_api;
    std::shared_ptr<const EncryptionKeys> m_keys;

    [[nodiscard]] bool kubectl(const QString &words, const QByteArray &input = {}) const
    {
        const Printed printed = m_api.kubectl(words.split(u' '), input);
        if (!printed.ok)
            qInfo().noquote() << words << printed.errors;
        return printed.ok;
    }
    [[nodiscard]] QByteArray printedBy(const QString &words) const
    {
        return m_api.kubectl(words.split(u' ')).output;
    }
    /// The Deployment has two Pods; the StatefulSet, the DaemonSet and the Job have one each; one has no
    /// owner.
    [[nodiscard]] bool hasAllPods() const
    {
        return QTest::qWaitFor(
            [this] {
                QTest::qWait(500);
                return printedBy(u"get pods -n shop -o name"_s).count('\n') == 6;
            },
            120'000);
    }
    [[nodiscard]] std::map<QByteArray, QByteArray> stored() const
    {
        std::map<QByteArray, QByteArray> values;
        const QJsonArray all =
            QJsonDocument::fromJson(m_etcd.etcdctl({"get", "--prefix", "/registry/", "-w", "json"}))[u"kvs"]
                .toArray();
        for (const QJsonValue one : all) {
            values[QByteArray::fromBase64(one[u"key"].toString().toLatin1())] =
                QByteArray::fromBase64(one[u"value"].toString().toLatin1());
        }
        return values;
    }
    [[nodiscard]] bool put(const QByteArray &key, const QByteArray &value) const
    {
        return m_etcd.etcdctl({"put", key}, value).startsWith("OK");
    }
    [[nodiscard]] Encoding encodingFor(const QByteArray &key) const
    {
        return {.encryptionKeys = m_keys, .key = key};
    }
    /// Checks as if an hour had passed, so that a deletion that has just begun is overdue.
    [[nodiscard]] ObjectReport checked(const std::shared_ptr<const EncryptionKeys> &otherKeys = {}) const
    {
        Session session(settingsFor({m_etcd.url()}));
        session.open();
        if (!QTest::qWaitFor([&] { return isLive(session); }, 60'000))
            return {};
        KeySpace &keys = session.firstLink()->keys();
        const Result<QByteArrayList> prefixes = awaited(findApiServerPrefixes(keys.store()));
        const ObjectCheck check(keys, {.prefixes = prefixes ? *prefixes : QByteArrayList(),
                                       .encryptionKeys = otherKeys ? otherKeys : m_keys,
                                       .now = QDateTime::currentSecsSinceEpoch() + 3'600});
        return QTest::qWaitFor([&] { return !check.isActive(); }, 60'000) ? check.report() : ObjectReport();
    }
    [[nodiscard]] Printed manifestsOf(const QTemporaryDir &home, const QStringList &options) const
    {
        QProcessEnvironment environment;
        environment.insert(u"HOME"_s, home.path());
        environment.insert(u"TMPDIR"_s, home.path());
        environment.insert(u"LANG"_s, u"C.UTF-8"_s);
        return runToEnd(QStringLiteral(ETCDSCOPE_PROGRAM),
                        QStringList{u"manifests"_s, u"--encryption-config"_s, m_api.encryptionFile()} +
                            options,
                        {}, environment);
    }
    /// Repeats a command until its output or its error has `text`.
    [[nodiscard]] bool soonPrints(const QString &words, const QByteArray &text,
                                  const QByteArray &input = {}) const
    {
        Printed printed;
        for (const QDeadlineTimer patience(90'000); !patience.hasExpired(); QTest::qWait(500)) {
            printed = m_api.kubectl(words.split(u' '), input);
            if (printed.output.contains(text) || printed.errors.contains(text))
                return true;
        }
        qInfo().noquote() << words << printed.output << printed.errors;
        return false;
    }
    [[nodiscard]] bool restartsWith(const QByteArray &encryption)
    {
        m_api.stop();
        QFile file(m_api.encryptionFile());
        return file.open(QIODevice::WriteOnly) && file.write(encryption) > 0 && file.flush() &&
               m_api.start(m_etcd);
    }

private slots:
    void initTestCase()
    {
        if (!ApiServer::isInstalled())
            QSKIP("needs kube-apiserver, kube-controller-manager and kubectl");
        QVERIFY(m_etcd.start());
        QVERIFY(m_api.start(m_etcd));
        m_keys = EncryptionKeys::read(m_api.encryptionFile()).keys;
        QVERIFY(m_keys);
        QVERIFY(
            m_api.kubectl({u"create"_s, u"--validate=false"_s, u"-f"_s, QStringLiteral(ETCDSCOPE_OBJECTS)})
                .ok);
        QVERIFY(kubectl(u"wait --for=condition=established crd/gadgets.example.org"_s));
        QVERIFY(kubectl(
            u"apply -f -"_s,
            "{apiVersion: example.org/v1, kind: Gadget, metadata: {name: cog, namespace: shop},\n"
            " spec: {teeth: 12, tags: ['1e3', 'null'], rest: {ratio: 0.5, list: [], map: {}}}}\n"_ba.prepend(
                "---\n")));
        const Printed request = runToEnd(u"openssl"_s, {u"req"_s, u"-new"_s, u"-subj"_s, u"/CN=test"_s,
                                                        u"-key"_s, m_api.path("accounts.key")});
        QVERIFY(kubectl(
            u"create -f -"_s,
            "apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {name: one}\n"
            "spec: {signerName: example.org/test, usages: [client auth], request: " +
                request.output.toBase64() + "}\n"));
        m_api.startControllers();
        QVERIFY(hasAllPods());
        m_api.stopControllers();
    }

    void everyKindIsWhatKubectlShows()
    {
        std::map<QString, QJsonObject> ours;
        QSet<QByteArray> providers;
        const std::map<QByteArray, QByteArray> before = stored();
        const QJsonArray theirs = m_api.objects();
        const std::map<QByteArray, QByteArray> after = stored();
        QSet<QString> renewed; // the API server renews its own lease, and may add an Event at any time
        for (const auto &[key, value] : after) {
            if (!before.contains(key))
                renewed += nameOf(jsonOf(decodeValue(value, encodingFor(key)).datum));
        }
        for (const auto &[key, value] : before) {
            const QJsonObject object = jsonOf(decodeValue(value, encodingFor(key)).datum);
            ours[nameOf(object)] = object;
            providers += encryptedBy(value).value_or(EncryptedBy()).provider;
            if (!after.contains(key) || after.at(key) != value)
                renewed += nameOf(object);
        }
        QCOMPARE(providers, (QSet<QByteArray>{"", "aescbc", "aesgcm", "secretbox"}));

        static const QRegularExpression ignored(uR"(^\.(metadata\.resourceVersion|apiVersion)=)"_s);
        QStringList differences;
        QSet<QString> kinds;
        for (const QJsonValue expected : theirs) {
            if (renewed.contains(nameOf(expected)))
                continue;
            kinds += expected[u"kind"].toString();
            QJsonObject got = ours[nameOf(expected)];
            if (expected[u"kind"] == "CustomResourceDefinition"_L1) { // the stored version has another spec
                const QByteArray key =
                    "/registry/apiextensions.k8s.io/customresourcedefinitions/gadgets.example.org";
                got[u"spec"] = jsonOf(manifestOf(apiObject(before.at(key)).datum).datum)[u"spec"];
            }
            differences += differencesOf(got, expected, ignored);
        }
        QVERIFY2(differences.isEmpty(), qPrintable(differences.join(u'\n')));
        qInfo() << theirs.size() << "objects of" << kinds.size() << "kinds";
        QVERIFY2(kinds.size() == m_api.resources().size(), "objects.yaml lacks a kind of this release");
    }

    void columnsAreWhatKubectlPrints()
    {
        static const QRegularExpression heading(uR"(\S+( \S+)*)"_s);
        std::map<QByteArray, QStringList> tables; // by kind
        QStringList differences;
        qsizetype compared = 0;
        for (const auto &[key, value] : stored()) {
            const Datum object = decodeValue(value, encodingFor(key)).datum;
            const QList<FieldPath> columns = kubectlColumns(object);
            const ObjectHead head = headOfObject(clearValue(value, key, m_keys.get()).bytes);
            if (columns.isEmpty() || head.kind == "Event" ||
                !key.endsWith('/' + head.name)) // Events have no names there
                continue;
            QStringList &lines = tables[head.kind];
            if (lines.isEmpty())
                lines = QString::fromUtf8(printedBy(u"get -A -o wide "_s + QString::fromUtf8(head.kind)))
                            .split(u'\n');
            const QString start =
                QString::fromUtf8(QByteArray(head.nameSpace + ' ' + head.name).trimmed()) + u' ';
            const auto line = std::ranges::find_if(
                lines, [&](const QString &one) { return one.simplified().startsWith(start); });
            QList<QRegularExpressionMatch> heads;
            for (const QRegularExpressionMatch &match : heading.globalMatch(lines.first()))
                heads += match;
            for (qsizetype i = 0; i < heads.size() && line != lines.end(); ++i) {
                const auto column = std::ranges::find_if(columns, [&](const FieldPath &one) {
                    return QString::fromUtf8(kubectlHeading(one)).toUpper() == heads[i].captured();
                });
                const qsizetype end = i + 1 < heads.size() ? heads[i + 1].capturedStart() : line->size();
                const QString theirs = line->left(end).mid(heads[i].capturedStart()).trimmed();
                const QByteArray ours =
                    column == columns.end() ? QByteArray() : kubectlCell(object, *column).value_or("?");
                if (column == columns.end() || kubectlText(*column, ours, 0) != ours) // a time moves on
                    continue;
                ++compared;
                if (QString::fromUtf8(ours) != theirs)
                    differences += u"%1 %2: %3, not %4"_s.arg(QString::fromUtf8(key), heads[i].captured(),
                                                              QString::fromUtf8(ours), theirs);
            }
        }
        QCOMPARE(differences.join(u'\n'), QString());
        QVERIFY2(tables.size() >= 20 && compared > 100, QByteArray::number(compared).constData());
    }

    void anEditedObjectIsReadByTheApiServer()
    {
        const std::map<QByteArray, QByteArray> values = stored();
        const auto edited = [&](const QByteArray &key, const char *before, const char *after) {
            const ValueText shown = textOfValue(values.at(key), encodingFor(key));
            return valueOfText(shown, QByteArray(shown.text).replace(before, after));
        };
        const QByteArray pod = "/registry/podtemplates/shop/plain";
        QVERIFY(edited(pod, "memory: 1Gi", "memory: 2GB").error);
        QVERIFY(put(pod, edited(pod, "memory: 1Gi", "memory: 1536Mi").bytes));
        QTRY_COMPARE(printedBy(u"get podtemplate plain -n shop -o jsonpath={..limits.memory}"_s), "1536Mi");

        for (const char *key : {"/registry/secrets/shop/login", "/registry/configmaps/shop/settings",
                                "/registry/example.org/gadgets/shop/cog"}) {
            const QByteArray value =
                edited(key, "\n  namespace: shop", "\n  namespace: shop\n  labels: {by: hand}").bytes;
            QVERIFY(encryptedBy(value) && encryptedBy(value) == encryptedBy(values.at(key)));
            QVERIFY(put(key, value));
        }
        QTRY_COMPARE(printedBy(u"get secrets,configmaps,gadgets -n shop -l by=hand -o name"_s),
                     "secret/login\nconfigmap/settings\ngadget.example.org/cog\n");
    }

    void aDeletedNamespaceComesBack()
    {
        std::map<QString, QJsonValue> before = byName(m_api.objects(u"shop"_s));
        const QByteArray definition = printedBy(u"get crd gadgets.example.org -o jsonpath={.spec}"_s);
        bool isSaved = false;
        m_etcd.etcdctl({"snapshot", "save", QFile::encodeName(m_api.path("backup.db"))}, {}, &isSaved);
        QVERIFY(isSaved);
        m_api.startControllers();
        QVERIFY(kubectl(u"delete namespace shop --timeout=150s"_s));
        QVERIFY(kubectl(u"delete crd gadgets.example.org"_s));
        m_api.stopControllers();
        QVERIFY(m_api.objects(u"shop"_s).isEmpty());
        const std::map<QString, QJsonValue> others = byName(m_api.objects());

        const QTemporaryDir home;
        const Printed manifests = manifestsOf(
            home, {u"--snapshot"_s, m_api.path("backup.db"), u"--namespace"_s, u"shop"_s, u"--crds"_s});
        QVERIFY2(manifests.ok, manifests.errors.constData());
        const QByteArray password = QByteArray("invented-for-the-test").toBase64();
        QVERIFY(manifests.output.contains(password) && !manifests.errors.contains(password));
        QVERIFY(
            !QDirIterator(home.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories).hasNext());

        m_api.kubectl({u"apply"_s, u"-f"_s, u"-"_s}, manifests.output); // it does not know gadgets yet
        QVERIFY(kubectl(u"wait --for=condition=established crd/gadgets.example.org"_s));
        QVERIFY(kubectl(u"apply -f -"_s, manifests.output));
        QCOMPARE(printedBy(u"get crd gadgets.example.org -o jsonpath={.spec}"_s), definition);

        static const QRegularExpression leftOut(
            uR"(^(Event |ServiceAccount shop/default$|ConfigMap shop/kube-root-ca\.crt$|Endpoints shop/(web|db)$))"_s);
        std::erase_if(before, [](const auto &one) {
            const bool isClaim = one.second[u"kind"] == "PersistentVolumeClaim"_L1;
            return leftOut.match(one.first).hasMatch() ||
                   (!isClaim && one.second[u"metadata"][u"ownerReferences"].isArray());
        });
        static const QRegularExpression assigned(
            uR"(^\.(status[.=]|metadata\.(uid|resourceVersion|generation|creationTimestamp|managedFields)\b)"
            uR"(|metadata\.annotations\.(kubectl\.kubernetes\.io/last-applied|deployment\.kubernetes\.io/revision))"
            uR"(|spec\.clusterIPs?(\.0)?=\[.10\.)|controller-uid=|kube-api-access-)"_s);
        const std::map<QString, QJsonValue> after = byName(m_api.objects(u"shop"_s));
        QStringList differences;
        for (const auto &[name, object] : before)
            differences +=
                after.contains(name) ? differencesOf(after.at(name), object, assigned) : QStringList{name};
        // Apart from the namespace, only its definition and the addresses of its Services are new.
        for (const auto &[name, object] : byName(m_api.objects())) {
            if (isEventOfAddressCheck(object))
                continue;
            if (!before.contains(name) && !others.contains(name) && !name.startsWith(u"IPAddress ") &&
                !name.endsWith(u"example.org"))
                differences += name + u" is new"_s;
        }
        QVERIFY2(differences.isEmpty(), qPrintable(differences.join(u'\n')));
        QVERIFY(before.size() > 20);

        m_api.startControllers();
        QVERIFY(hasAllPods());
        m_api.stopControllers();
    }

    void aNamespaceComesBackIntoARunningCluster()
    {
        const QByteArray objects = wholeFile(dataPath(u"kubernetes/billing.yaml"_s));
        const QString asHelm = u"apply --server-side --field-manager=helm"_s;
        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v1"}, {"status"})));
        QVERIFY(soonPrints(u"api-resources"_s, "payouts"));
        QVERIFY(kubectl(asHelm + u" -f -"_s, objects));
        m_api.startControllers();
        const QString image = u"get pod db-0 -n billing -o jsonpath={..image}"_s;
        const QString webPods = u"get pods -n billing -l app=web -o name"_s;
        QVERIFY(soonPrints(image, "db:15") && soonPrints(webPods, "pod/web-"));
        QVERIFY(kubectl(u"rollout pause deployment/web -n billing"_s));
        QVERIFY(kubectl(u"set image statefulset/db main=db:16 -n billing"_s));
        QVERIFY(kubectl(u"wait statefulset/db -n billing --for=jsonpath={.status.observedGeneration}=2"_s));
        QCOMPARE(printedBy(image), "db:15");
        const QByteArray port = printedBy(u"get service door -n billing -o jsonpath={..nodePort}"_s);
        const QString selectors =
            u"get pod keys -n billing -o jsonpath={.spec.affinity..labelSelector}{.spec.topologySpreadConstraints..labelSelector}"_s;
        const QByteArray merged = printedBy(selectors);
        QVERIFY(merged.contains("NotIn"));

        Timeline timeline;
        Session session(settingsFor({m_etcd.url()}));
        session.open();
        ETCDSCOPE_SOON(isLive(session));
        const auto observer = observeWrites(session, timeline, nullptr);
        QVERIFY(kubectl(u"delete namespace billing --wait=false"_s));
        const auto deletion = [&timeline] {
            return std::ranges::find(timeline.events(), TimelineEvent::Kind::NamespaceDeleted,
                                     &TimelineEvent::kind);
        };
        QTRY_VERIFY_WITH_TIMEOUT(deletion() != timeline.events().end(), 150'000);
        QCOMPARE(deletion()->key, "/registry/namespaces/billing");
        const qint64 gone = deletion()->firstRevision;
        const Result<Position> whole = awaited(
            findRevisionBeforeDeletion(session.firstLink()->keys().store(),
                                       {.prefixes = {"/registry/"}, .at = {gone - 1}}, "billing", {1, gone}));
        QVERIFY(whole);

        // Meanwhile the CRD gains a field, which another namespace uses.
        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v1"})));
        QVERIFY(soonPrints(u"create -n other -f -"_s, "june created",
                           "apiVersion: example.org/v1\nkind: Payout\nmetadata: {name: june}\niban: XX00\n"));

        const Printed manifests =
            manifestsOf(QTemporaryDir(), {u"--endpoint"_s, m_etcd.url().toString(), u"--rev"_s,
                                          QString::number(whole->value), u"-n"_s, u"billing"_s});
        QVERIFY2(manifests.ok, manifests.errors.constData());
        for (const QByteArray &remark :
             QByteArrayList{"StatefulSet db: Its rollout was unfinished", "Deployment web: It is paused",
                            "Service door: It gets new node ports instead of " + port + '.', asHelm.toUtf8()})
            QVERIFY2(manifests.errors.contains(remark), manifests.errors.constData());
        for (int run = 0; run < 2; ++run)
            QVERIFY(kubectl(asHelm + u" -f -"_s, manifests.output));
        QCOMPARE(printedBy(u"get payout may -n billing -o jsonpath={.status}"_s), "paid");
        QCOMPARE(printedBy(u"get payout june -n other -o jsonpath={.iban}"_s), "XX00");
        QCOMPARE(printedBy(selectors), merged);

        // Helm 4 upgrades with a server-side apply, which conflicts with any other field manager.
        const QByteArray upgrade =
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: chart}\ndata: {release: second}\n";
        QVERIFY(soonPrints(u"apply --server-side -n billing -f -"_s, "conflict with \"helm\"", upgrade));
        QVERIFY(kubectl(asHelm + u" -n billing -f -"_s, upgrade));

        // The remarks are true.
        QVERIFY(soonPrints(image, "db:16"));
        QVERIFY(soonPrints(u"get deployment web -n billing -o jsonpath={..reason}"_s, "DeploymentPaused"));
        QCOMPARE(printedBy(webPods), "");
        QVERIFY(kubectl(u"rollout resume deployment/web -n billing"_s) && soonPrints(webPods, "pod/web-"));
        m_api.stopControllers();
    }

    void aVersionThatItsCrdDroppedIsFoundAndFixed()
    {
        const QString read = u"get --raw /apis/example.org/v2/namespaces/billing/payouts/may"_s;
        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v1", "v2"})));
        QVERIFY(kubectl(
            uR"(patch crd payouts.example.org --subresource=status --type=merge -p {"status":{"storedVersions":["v2"]}})"_s));
        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v2"})));
        QVERIFY(soonPrints(read, "invalid group/version"));
        QCOMPARE(checked().findings(ObjectFault::RemovedVersion).count, 2);

        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v1", "v2"})) && soonPrints(read, "paid"));
        QVERIFY(kubectl(u"replace -f -"_s, printedBy(u"get payouts.example.org -A -o json"_s)));
        QVERIFY(kubectl(u"apply -f -"_s, payoutDefinition({"v2"})) && soonPrints(read, "paid"));
        const ObjectReport fixed = checked();
        QVERIFY(fixed.isComplete && fixed.findingCount() == 0);
    }

    void onlyVersionsThatKubernetesCannotReadAreFound()
    {
        struct Stored
        {
            QByteArray resource;
            QByteArray kind;
            QByteArray apiVersion;
            QByteArray nameSpace = {};
        };
        const std::vector<Stored> all{
            {"cronjobs", "CronJob", "batch/v2alpha1", "other"},
            {"deployments", "Deployment", "apps/v1beta1", "other"},
            {"deviceclasses", "DeviceClass", "resource.k8s.io/v1alpha3"},
            {"endpointslices", "EndpointSlice", "discovery.k8s.io/v1alpha1", "other"},
            {"flowschemas", "FlowSchema", "flowcontrol.apiserver.k8s.io/v1alpha1"},
            {"ipaddresses", "IPAddress", "networking.k8s.io/v1alpha1"},
            {"replicasets", "ReplicaSet", "extensions/v1beta1", "other"},
            {"resourceslices", "ResourceSlice", "resource.k8s.io/v1alpha2"},
            {"roles", "Role", "rbac.authorization.k8s.io/v1alpha1", "other"}};
        QByteArrayList planted;
        QByteArrayList unreadable;
        for (const Stored &one : all) {
            planted += "/registry/" + one.resource + (one.nameSpace.isEmpty() ? "/old" : "/other/old");
            const testing::PlantedObject object{
                .kind = one.kind, .nameSpace = one.nameSpace, .name = "old", .apiVersion = one.apiVersion};
            QVERIFY(put(planted.last(), object.bytes()));
            if (!kubectl(u"get %1 old -n other -o name"_s.arg(QString::fromUtf8(one.resource))))
                unreadable += planted.last();
        }
        const ObjectReport report = checked();
        for (const QByteArray &key : std::as_const(planted))
            m_etcd.etcdctl({"del", key});
        QByteArrayList found;
        for (const ObjectFinding &finding : report.findings(ObjectFault::RemovedVersion).listed)
            found += finding.key;
        QCOMPARE(found, unreadable);
        QCOMPARE(found.size(), 6);
    }

    /// Afterwards the API server cannot read Gadgets.
    void encryptionFilesThatBreakTheApiServerAreFound()
    {
        const QByteArray right = wholeFile(m_api.encryptionFile());
        const QByteArray masked = right + "- {resources: ['*.'], providers: [identity: {}]}\n"
                                          "- {resources: [pods], providers: [identity: {}]}\n";
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"is masked by earlier rule"_s));
        QVERIFY(!restartsWith(masked));
        const ObjectReport refused = checked(EncryptionKeys::parse(masked).keys);
        QVERIFY(refused.findingCount() == 1 && refused.fileFlaw);
        QCOMPARE(refused.fileFlaw->line, masked.count('\n'));

        // Gadgets lose their key to another resource. Secrets get a wrong key too, but keep the right one, as
        // the advice says.
        const auto wrongKey = [](const QByteArray &resource, const QByteArray &provider) -> QByteArray {
            return "- {resources: [" + resource + "], providers: [" + provider +
                   ": {keys: [{name: " + provider + "-key, secret: " + QByteArray(32, 'x').toBase64() +
                   "}]}]}\n";
        };
        QByteArray swapped = QByteArray(right).replace("[gadgets.", "[spares.");
        swapped.insert(
            swapped.indexOf("- resources"),
            QByteArray(wrongKey("gadgets.example.org", "secretbox") + wrongKey("secrets", "aesgcm")));
        QVERIFY(restartsWith(swapped));
        QVERIFY(soonPrints(u"get gadget cog -n shop"_s, "Internal error"));
        QVERIFY(kubectl(u"get secret login -n shop"_s));
        const ObjectReport report = checked(EncryptionKeys::parse(swapped).keys);
        QCOMPARE(report.findingCount(), 1);
        const ObjectFinding finding = report.findings(ObjectFault::NotDecryptable).listed.value(0);
        QVERIFY(finding.name == "cog" && finding.isKeyMisplaced);
    }

    void eachPlantedFaultIsFound()
    {
        const ObjectReport healthy = checked();
        QVERIFY(healthy.isComplete && healthy.checked > 250);
        QCOMPARE(healthy.findingCount() + healthy.notChecked.count(), 0);

        QVERIFY(kubectl(u"delete configmap held -n other --wait=false"_s));
        QVERIFY(kubectl(u"create namespace lost"_s));
        QVERIFY(kubectl(u"create serviceaccount orphan -n lost"_s));
        const std::map<QByteArray, QByteArray> values = stored();
        QVERIFY(!m_etcd.etcdctl({"del", "/registry/namespaces/lost"}).isEmpty());
        struct Planted
        {
            ObjectFault fault;
            QByteArray key;
            QByteArray value = {};
            QString brokenList = {};
        };
        const std::vector<Planted> all{
            {ObjectFault::Undecodable, "/registry/deployments/shop/web",
             values.at("/registry/deployments/shop/web") + '\n', u"deployments"_s},
            {ObjectFault::WrongKind, "/registry/cronjobs/shop/web", values.at("/registry/ingress/shop/web"),
             u"cronjobs"_s},
            {ObjectFault::InvalidQuantity, "/registry/pods/shop/alone",
             QByteArray(values.at("/registry/pods/shop/alone")).replace("1Gi", "2GB"), u"pods"_s},
            {ObjectFault::NotDecryptable, "/registry/secrets/shop/copy",
             values.at("/registry/secrets/shop/login"), u"secrets"_s},
            {ObjectFault::Misnamed, "/registry/roles/shop/copy", values.at("/registry/roles/shop/look")},
            {ObjectFault::Stuck, "/registry/configmaps/other/held"},
            {ObjectFault::NamespaceGone, "/registry/namespaces/lost"}};
        for (const Planted &planted : all)
            QVERIFY(planted.value.isEmpty() || put(planted.key, planted.value));

        const ObjectReport report = checked();
        QCOMPARE(report.findingCount(), qint64(all.size()));
        for (const Planted &planted : all) {
            QCOMPARE(report.findings(planted.fault).listed.value(0).key, planted.key);
            if (!planted.brokenList.isEmpty())
                QTRY_VERIFY2(!m_api.kubectl({u"get"_s, planted.brokenList, u"-A"_s}).ok,
                             planted.key.constData());
        }
        QCOMPARE(report.findings(ObjectFault::Stuck).listed[0].head.finalizers, {"example.org/keep"});
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestApiServer, QCoreApplication)
#include "tst_apiserver.moc"

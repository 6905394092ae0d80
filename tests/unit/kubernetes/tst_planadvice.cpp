// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/namespaceplan.h"
#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/planentry.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/kubernetes/resourcepath.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <algorithm>
#include <utility>
#include <vector>

using namespace etcdscope;

/// The plan of the namespace "shop", without a store.
class TestPlanAdvice : public QObject
{
    Q_OBJECT
    using Advice = PlannedObject::Advice;
    using Remark = PlannedObject::Remark;

    /// Stores an object as JSON. `rest` and `metadata` are members in YAML. Its uid is "Kind/name".
    void add(const QByteArray &kind, const QByteArray &name, const QByteArray &rest = {},
             const QByteArray &metadata = {})
    {
        const BuiltInResource custom{"Widget", "example.com", "widgets", "example.com/widgets", true};
        const BuiltInResource &type = kind == "Widget" ? custom : *BuiltInResource::ofKind(kind);
        const QByteArray version = type.group.isEmpty() ? "v1" : QByteArray(type.group.toByteArray() + "/v1");
        const QByteArray yaml =
            "{apiVersion: " + version + ", kind: " + kind + ", metadata: {name: " + name + ", uid: " + kind +
            '/' + name + (type.isNamespaced ? ", namespace: shop, " : ", ") + metadata + "}, " + rest + '}';
        const DecodedValue object = decodeValue(yaml, {"yaml"});
        QVERIFY2(!object.error, yaml.constData());
        m_stored.push_back(
            {"/registry/" + type.folder.toByteArray() + (type.isNamespaced ? "/shop/" : "/") + name,
             notationLine(object.datum)});
    }

    static QByteArray ownedBy(const QByteArray &kind, const QByteArray &name)
    {
        return "ownerReferences: [{controller: true, kind: " + kind + ", name: " + name + ", uid: " + kind +
               '/' + name + "}]";
    }

    void plan(std::shared_ptr<const EncryptionKeys> keys = {})
    {
        std::vector<PlanEntry> entries;
        entries.reserve(m_stored.size());
        for (const Entry &entry : m_stored)
            entries.push_back(readPlanEntry(entry, {.prefixes = {"/registry/"}, .encryptionKeys = keys}));
        m_plan = {.objects = advisedObjects(std::move(entries), keys.get()),
                  .encryptionKeys = std::move(keys)};
    }

    [[nodiscard]] QByteArray with(Advice advice) const
    {
        QByteArrayList names;
        for (const PlannedObject &object : m_plan.objects) {
            if (object.advice == advice)
                names += object.kind + '/' + object.name;
        }
        return names.join(' ');
    }

    [[nodiscard]] const PlannedObject &named(const QByteArray &name) const
    {
        static const PlannedObject none{.remark = Remark::Undecodable};
        const auto found = std::ranges::find(m_plan.objects, name, &PlannedObject::name);
        return found == m_plan.objects.end() ? none : *found;
    }

    std::vector<Entry> m_stored;
    NamespacePlan m_plan;

private slots:
    void init() { m_stored.clear(); }

    void orderApplies()
    {
        for (const char *kind :
             {"ResourceQuota", "Widget", "Ingress", "Deployment", "LimitRange", "Pod", "Service",
              "PersistentVolumeClaim", "Secret", "RoleBinding", "Role", "ServiceAccount", "Namespace"})
            add(kind, "b");
        add("Secret", "a");
        add("CustomResourceDefinition", "widgets.example.com");
        plan();
        QCOMPARE(
            with(Advice::Restore),
            "CustomResourceDefinition/widgets.example.com Namespace/b ServiceAccount/b Role/b RoleBinding/b "
            "Secret/a "
            "Secret/b PersistentVolumeClaim/b Service/b Pod/b LimitRange/b Deployment/b Ingress/b Widget/b "
            "ResourceQuota/b");
    }

    void ownedIsNotNeededOnlyIfItsOwnerComesBack()
    {
        add("Deployment", "web");
        add("ReplicaSet", "web-1", {}, ownedBy("Deployment", "web"));
        add("Pod", "web-1-a", {}, ownedBy("ReplicaSet", "web-1"));
        add("ReplicaSet", "orphan", {}, ownedBy("Deployment", "gone"));
        add("Pod", "orphan-a", {}, ownedBy("ReplicaSet", "orphan"));
        add("Job", "broken");
        m_stored.back().value.chop(1);
        add("Pod", "broken-a", {}, ownedBy("Job", "broken"));
        add("Pod", "alone", "status: {phase: Succeeded}");
        add("ConfigMap", "hen", {}, ownedBy("ConfigMap", "egg"));
        add("ConfigMap", "egg", {}, ownedBy("ConfigMap", "hen"));
        add("ConfigMap", "attached", {}, "ownerReferences: [{kind: Deployment, uid: Deployment/web}]");
        plan();
        QCOMPARE(with(Advice::Restore), "ConfigMap/attached ConfigMap/egg ConfigMap/hen Pod/alone "
                                        "Pod/broken-a ReplicaSet/orphan Deployment/web");
        QCOMPARE(with(Advice::NotNeeded), "Pod/orphan-a Pod/web-1-a ReplicaSet/web-1");
        QCOMPARE(with(Advice::Impossible), "Job/broken");
        QVERIFY(named("orphan").remark == Remark::OwnerGone && named("orphan").detail == "Deployment");
        QVERIFY(named("web-1-a").remark == Remark::Owned && named("web-1-a").detail == "ReplicaSet");
        QCOMPARE(named("alone").remark, Remark::RunsAgain);
        QCOMPARE(manifestFile(m_plan, m_plan.preselectedObjects(true), SecretValues::Shown).objects, 6);
        QCOMPARE(manifestFile(m_plan, QBitArray(11, true), SecretValues::Shown).objects, 10);
    }

    void kubernetesMakesSomeItself()
    {
        add("ServiceAccount", "default", "secrets: [{name: default-token-x7k2p}]");
        add("Secret", "default-token-x7k2p", "type: kubernetes.io/service-account-token",
            "annotations: {kubernetes.io/service-account.name: default}");
        add("Secret", "ci", "type: kubernetes.io/service-account-token");
        add("ConfigMap", "kube-root-ca.crt");
        add("Lease", "leader");
        add("Event", "e");
        add("Pod", "mirror", {}, ownedBy("Node", "one"));
        add("Service", "web", "spec: {selector: {app: web}}");
        add("Endpoints", "web");
        add("EndpointSlice", "web-1", {}, ownedBy("Service", "web"));
        add("Service", "outside");
        add("Endpoints", "outside");
        add("EndpointSlice", "outside-1", {}, ownedBy("Endpoints", "outside"));
        plan();
        QCOMPARE(with(Advice::Restore), "Secret/ci Service/outside Service/web Endpoints/outside");
        QCOMPARE(with(Advice::Impossible), "");
        QCOMPARE(named("ci").remark, Remark::NewToken);

        m_stored.clear();
        add("ServiceAccount", "default", "imagePullSecrets: [{name: registry}]");
        add("Namespace", "shop", {}, "deletionTimestamp: '2026-01-31T10:00:00Z'");
        plan();
        QCOMPARE(with(Advice::Restore), "Namespace/shop ServiceAccount/default");
        QCOMPARE(named("shop").remark, Remark::WasTerminating);
    }

    void claimWaitsOnlyForAVolumeThatIsRetained()
    {
        const QByteArray bound = "annotations: {pv.kubernetes.io/bound-by-controller: x}, ";
        add("StatefulSet", "db");
        add("Pod", "db-0", {}, ownedBy("StatefulSet", "db"));
        add("PersistentVolumeClaim", "kept", "spec: {volumeName: one}", bound + ownedBy("StatefulSet", "db"));
        add("PersistentVolumeClaim", "lost", "spec: {volumeName: two}", bound);
        add("PersistentVolumeClaim", "scratch", {}, ownedBy("Pod", "db-0"));
        add("PersistentVolume", "one", "spec: {persistentVolumeReclaimPolicy: Retain}");
        add("PersistentVolume", "two", "spec: {persistentVolumeReclaimPolicy: Delete}");
        plan();
        QCOMPARE(with(Advice::Restore),
                 "PersistentVolumeClaim/kept PersistentVolumeClaim/lost StatefulSet/db");
        QVERIFY(named("kept").remark == Remark::VolumeRetained && named("kept").detail == "one");
        QVERIFY(manifestText(named("kept").manifest).contains("volumeName: one"));
        QVERIFY(named("lost").remark == Remark::ClaimOnly && named("lost").detail == "two");
        QVERIFY(!manifestText(named("lost").manifest).contains("volumeName"));
    }

    void definitionFollowsItsObjects()
    {
        add("CustomResourceDefinition", "widgets.example.com",
            "spec: {names: {kind: Widget}, versions: [{name: v1, served: false}, {name: v2, served: true}]}");
        add("Deployment", "web");
        add("Widget", "made", {}, ownedBy("Deployment", "web"));
        add("Widget", "sealed");
        m_stored.back().value = testing::encrypted(m_stored.back().value, m_stored.back().key);
        plan();
        QCOMPARE(with(Advice::Restore), "Deployment/web");
        QCOMPARE(with(Advice::Impossible), "Widget/sealed");
        plan(testing::encryptionKeys());
        QCOMPARE(with(Advice::Restore),
                 "CustomResourceDefinition/widgets.example.com Deployment/web Widget/sealed");
        QCOMPARE(memberAt(named("sealed").manifest.datum, {"apiVersion"}).bytes(), "example.com/v2");
        QVERIFY(manifestFile(m_plan, m_plan.preselectedObjects(true), SecretValues::Shown).hasDefinitions);
    }

    void statusStaysUnlessItsVersionHasTheSubresource()
    {
        for (const bool hasSubresource : {false, true}) {
            m_stored.clear();
            add("Widget", "a", "status: {paid: true}");
            add("CustomResourceDefinition", "widgets.example.com",
                hasSubresource ? "spec: {versions: [{name: v1, subresources: {status: {}}}, {name: v2}]}"
                               : "spec: {versions: [{name: v1}, {name: v2, subresources: {status: {}}}]}");
            plan();
            QCOMPARE(manifestText(named("a").manifest).contains("paid: true"), !hasSubresource);
        }
    }

    void workloadsThatComeBackDifferentlyGetARemark()
    {
        add("StatefulSet", "held",
            "spec: {updateStrategy: {rollingUpdate: {partition: 2}}}, status: {currentRevision: a, "
            "updateRevision: b}");
        add("StatefulSet", "on-delete", "status: {replicas: 2}");
        add("StatefulSet", "done",
            "status: {replicas: 2, updatedReplicas: 2, currentRevision: a, updateRevision: b}");
        add("DaemonSet", "agent", "status: {currentNumberScheduled: 2, updatedNumberScheduled: 1}");
        add("Deployment", "stuck", "status: {replicas: 3, updatedReplicas: 1}");
        add("Deployment", "paused", "spec: {paused: true}");
        plan();
        for (const char *name : {"held", "on-delete", "agent", "stuck"})
            QVERIFY2(named(name).remark == Remark::PartialRollout, name);
        QCOMPARE(named("done").remark, Remark::None);
        QCOMPARE(named("paused").remark, Remark::Paused);
    }

    void lostNodePortsAreNamed()
    {
        const QByteArray spec = "spec: {healthCheckNodePort: 30002, ports: [{nodePort: 30001}, {port: 1}]}";
        add("Service", "assigned", spec, "managedFields: [{fieldsV1: {}}]");
        add("Service", "kept", spec);
        plan();
        QCOMPARE(named("assigned").remark, Remark::NewNodePorts);
        QCOMPARE(named("assigned").detail, "30001, 30002");
        QCOMPARE(named("kept").remark, Remark::None);
    }

    void whatHasNoManifestSaysWhy()
    {
        const QByteArray key = "/registry/secrets/shop/db";
        m_stored = {{key, testing::encrypted(testing::protobufSecret("swordfish"), key)},
                    {"/registry/secrets/shop/copy", testing::protobufSecret("swordfish")},
                    {"/registry/secrets/shop/vault", "k8s:enc:kms:v2:plugin:bytes"},
                    {"/registry/pods/shop/text", "hello"},
                    {"/registry/gizmos/shop/new", testing::protobufObject("Gizmo", "shop", "new")}};
        plan();
        QCOMPARE(with(Advice::Impossible), "Secret/copy Secret/db Secret/vault Pod/text Gizmo/new");
        QVERIFY(named("db").remark == Remark::Encrypted && named("db").problem == DecryptionProblem::NoKeys);
        QVERIFY(named("copy").remark == Remark::Misplaced && named("copy").detail == "Secret shop/db");
        QCOMPARE(named("text").remark, Remark::Undecodable);
        QCOMPARE(named("new").remark, Remark::UnknownKind);
        plan(testing::encryptionKeys());
        QCOMPARE(with(Advice::Restore), "Secret/db");
        QCOMPARE(named("db").encryptedBy->keyName, "key2");
        QVERIFY(named("vault").problem == DecryptionProblem::Kms);
    }

    void fileKnowsItsLinesAndCoversSecrets()
    {
        add("Secret", "a", "data: {password: Zmlyc3Q=}");
        add("Secret", "b", "data: {password: c2Vjb25k}");
        add("Lease", "left-out");
        plan();
        const ManifestFile file =
            manifestFile(m_plan, m_plan.preselectedObjects(true), SecretValues::Covered, 1);
        QVERIFY(!file.text.contains("Zmlyc3Q") && file.text.contains("c2Vjb25k"));
        QCOMPARE(file.firstLines, (std::vector<qsizetype>{0, 8, -1}));
        QCOMPARE(file.lineCounts, (std::vector<qsizetype>{7, 7, 0}));
        QCOMPARE(file.text.split('\n').value(7), "---");
        QVERIFY(file.secrets == 2 && !file.hasDefinitions && !file.needsServerSide);
    }

    void prefixesAreGroupedByCluster()
    {
        QCOMPARE(clustersOf({"/a/kubernetes.io/", "/a/registry/", "/kubernetes.io/", "/openshift.io/",
                             "/registry/"}),
                 (QList<QByteArrayList>{{"/a/kubernetes.io/"},
                                        {"/a/registry/"},
                                        {"/kubernetes.io/", "/openshift.io/"},
                                        {"/registry/"}}));
    }
};

ETCDSCOPE_TEST_MAIN(TestPlanAdvice, QCoreApplication)
#include "tst_planadvice.moc"

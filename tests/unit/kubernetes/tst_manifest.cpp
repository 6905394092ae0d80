// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/manifest.h"
#include "core/kubernetes/objectmembers.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

#include <utility>

using namespace etcdscope;

class TestManifest : public QObject
{
    Q_OBJECT

    /// The rows are YAML in flow style, which needs fewer quotes than JSON.
    static Datum parsed(const QByteArray &yaml)
    {
        const DecodedValue value = decodeValue(yaml, {"yaml"});
        return value.error ? Datum::ofText("unreadable: " + value.error->detail.toUtf8()) : value.datum;
    }

    /// With sorted members.
    static QByteArray sorted(const Datum &datum)
    {
        return QJsonDocument::fromJson('[' + notationLine(datum) + ']').toJson(QJsonDocument::Compact);
    }

    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static Datum randomTree(QRandomGenerator &random, int depth)
    {
        static const QByteArrayList parts{
            "a",  "no", "1",  "e3", "0x",     "_",      "-",      ": ",     ":",   " #", " ", "\n",   "\n",
            "\t", "\r", "\"", "\\", "\u0085", "\u2028", "\ufeff", "\u65e5", "---", "|",  "'", "\x1b", "Gi"};
        const auto text = [&random] {
            QByteArray made;
            for (int i = random.bounded(6); i > 0; --i)
                made += parts[random.bounded(int(parts.size()))];
            return Datum::ofText(made);
        };
        const int choice = depth == 0 ? 7 : random.bounded(depth < 4 ? 8 : 6);
        if (choice < 4)
            return text();
        if (choice < 6)
            return choice == 4 ? Datum::ofUnsigned(random.bounded(9U)) : Datum();
        Datum tree{choice == 6 ? Datum::Kind::List : Datum::Kind::Map};
        for (int i = random.bounded(4); i > 0; --i) {
            if (tree.kind == Datum::Kind::Map)
                tree.items.push_back(text());
            tree.items.push_back(randomTree(random, depth + 1));
        }
        return tree;
    }

private slots:
    void losesWhatTheClusterAssigns_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("wanted");
        const auto row = [](const char *name, const char *type, const char *stored,
                            const char *wanted = nullptr) {
            QTest::newRow(name) << QByteArray(type) << QByteArray(stored)
                                << QByteArray(wanted ? wanted : stored);
        };
        row("any kind", "example.com/v1, kind: Widget",
            "metadata: {name: a, uid: u, generation: 2, creationTimestamp: t, deletionTimestamp: t, "
            "selfLink: l,"
            " deletionGracePeriodSeconds: 0, finalizers: [f], ownerReferences: [{uid: o}], labels: {a: b},"
            " annotations: {kubectl.kubernetes.io/last-applied-configuration: x}, managedFields: [{manager: "
            "m, subresource: status}]},"
            " spec: {status: mine, none: null, empty: {}}, status: {ready: true}",
            "metadata: {name: a, labels: {a: b}}, spec: {status: mine, none: null, empty: {}}");
        row("status that may be data", "example.com/v1, kind: Pod", "status: {paid: true}");
        row("built-in status", "networking.k8s.io/v1, kind: Ingress", "spec: {}, status: {a: b}", "spec: {}");
        row("merged label keys", "v1, kind: Pod",
            "spec: {affinity: {podAffinity: {terms: [{matchLabelKeys: [a, b], mismatchLabelKeys: [c], "
            "labelSelector: {matchExpressions: [{key: a, operator: In}, {key: c, operator: NotIn}]}}]}}}",
            "spec: {affinity: {podAffinity: {terms: [{matchLabelKeys: [b], labelSelector: {matchExpressions: "
            "[{key: a, operator: In}, {key: c, operator: NotIn}]}}]}}}");
        row("label keys that were not merged", "v1, kind: Pod",
            "spec: {topologySpreadConstraints: [{matchLabelKeys: [a], labelSelector: {}}]}");
        row("custom kind with a built-in name", "example.com/v1, kind: Service",
            "spec: {clusterIP: 10.0.0.1}");
        row("terminating namespace", "v1, kind: Namespace",
            "metadata: {name: a, deletionTimestamp: t, labels: {kubernetes.io/metadata.name: a}},"
            " spec: {finalizers: [kubernetes]}, status: {phase: Terminating}",
            "metadata: {name: a}");
        row("headless service", "v1, kind: Service", "spec: {clusterIP: None, clusterIPs: [None]}");
        row("one chosen port", "v1, kind: Service",
            R"(metadata: {name: a, managedFields: [{fieldsV1: {"f:spec": {"f:ports": {)"
            R"('k:{"port":53,"protocol":"TCP"}': {"f:port": {}}, 'k:{"port":53,"protocol":"UDP"}': {"f:nodePort": {}}}}}}]},)"
            " spec: {clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1], ipFamilies: [IPv4], healthCheckNodePort: "
            "30003,"
            " ports: [{port: 53, protocol: TCP, nodePort: 30001}, {port: 53, protocol: UDP, nodePort: "
            "30002}]}",
            "metadata: {name: a}, spec: {ports: [{port: 53, protocol: TCP}, {port: 53, protocol: UDP, "
            "nodePort: 30002}]}");
        row("chosen address", "v1, kind: Service",
            R"(metadata: {name: a, managedFields: [{fieldsV1: {"f:spec": {"f:clusterIP": {}, "f:healthCheckNodePort": {}}}}]},)"
            " spec: {clusterIP: 10.0.0.10, clusterIPs: [10.0.0.10], healthCheckNodePort: 30003}",
            "metadata: {name: a}, spec: {clusterIP: 10.0.0.10, healthCheckNodePort: 30003}");
        row("ports of unknown origin", "v1, kind: Service",
            "spec: {clusterIP: 10.0.0.1, healthCheckNodePort: 30003, ports: [{port: 80, nodePort: 30001}]}",
            "spec: {healthCheckNodePort: 30003, ports: [{port: 80, nodePort: 30001}]}");
        row("job", "batch/v1, kind: Job",
            "metadata: {name: a, labels: {controller-uid: u}}, spec: {selector: {matchLabels: "
            "{controller-uid: u}},"
            " template: {metadata: {labels: {app: a, controller-uid: u, batch.kubernetes.io/controller-uid: "
            "u}}}}",
            "metadata: {name: a}, spec: {template: {metadata: {labels: {app: a}}}}");
        row("job with its own selector", "batch/v1, kind: Job",
            "spec: {manualSelector: true, selector: {matchLabels: {controller-uid: u}},"
            " template: {metadata: {labels: {controller-uid: u}}}}");
        row("scheduled pod", "v1, kind: Pod",
            "spec: {nodeName: one, priority: 5, preemptionPolicy: Never, priorityClassName: p, "
            "serviceAccountName: s,"
            " ephemeralContainers: [{name: d}], initContainers: [{name: i, volumeMounts: [{name: "
            "s-token-b2c4d}]}],"
            " containers: [{name: c, volumeMounts: [{name: kube-api-access-x7k2p}, {name: s-token-admin}]}],"
            " volumes: [{name: kube-api-access-x7k2p}, {name: s-token-b2c4d}, {name: s-token-admin}]}",
            "spec: {priorityClassName: p, serviceAccountName: s, initContainers: [{name: i}],"
            " containers: [{name: c, volumeMounts: [{name: s-token-admin}]}], volumes: [{name: "
            "s-token-admin}]}");
        row("pinned pod", "v1, kind: Pod",
            R"(metadata: {name: a, managedFields: [{fieldsV1: {"f:spec": {"f:nodeName": {}}}}]}, spec: {nodeName: one})",
            "metadata: {name: a}, spec: {nodeName: one}");
        row("bound claim", "v1, kind: PersistentVolumeClaim",
            "metadata: {name: a, annotations: {pv.kubernetes.io/bind-completed: x, "
            "pv.kubernetes.io/bound-by-controller: x}},"
            " spec: {volumeName: v, volumeMode: Block}",
            "metadata: {name: a}, spec: {volumeMode: Block}");
        row("claim that names its volume", "v1, kind: PersistentVolumeClaim",
            "metadata: {name: a, annotations: {pv.kubernetes.io/bind-completed: x}}, spec: {volumeName: v}",
            "metadata: {name: a}, spec: {volumeName: v}");
        row("volume", "v1, kind: PersistentVolume", "spec: {claimRef: {name: c, uid: u, resourceVersion: r}}",
            "spec: {claimRef: {name: c}}");
        row("deployment", "apps/v1, kind: Deployment",
            "metadata: {annotations: {deployment.kubernetes.io/revision: r, mine: m}}",
            "metadata: {annotations: {mine: m}}");
        row("account", "v1, kind: ServiceAccount",
            "metadata: {name: a}, secrets: [{name: a-token-x7k2p}, {name: mine}]",
            "metadata: {name: a}, secrets: [{name: mine}]");
        row("token", "v1, kind: Secret",
            "metadata: {annotations: {kubernetes.io/service-account.name: a, "
            "kubernetes.io/service-account.uid: u}},"
            " type: kubernetes.io/service-account-token, data: {token: t, ca.crt: c, namespace: s}",
            "metadata: {annotations: {kubernetes.io/service-account.name: a}}, type: "
            "kubernetes.io/service-account-token");
        row("other secret", "v1, kind: Secret", "type: Opaque, data: {token: t, ca.crt: c}");
        row("version that differs from v1", "policy/v1beta1, kind: PodDisruptionBudget",
            "spec: {selector: {}}");
    }

    void losesWhatTheClusterAssigns()
    {
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, stored);
        QFETCH(QByteArray, wanted);
        const auto object = [&type](const QByteArray &rest) {
            return parsed("{apiVersion: " + type + ", " + rest + '}');
        };
        QCOMPARE(object(stored).kind, Datum::Kind::Map);
        const Manifest manifest = manifestOf(object(stored));
        QCOMPARE(sorted(manifest.datum), sorted(object(wanted)));
        QCOMPARE(manifest.dropped.isEmpty(), stored == wanted);
        QVERIFY(manifest.lost.isEmpty());
    }

    void namesWhatItDrops()
    {
        const Manifest manifest = manifestOf(parsed(
            "{status: {a: b}, spec: {clusterIP: a, type: ClusterIP}, kind: Service, apiVersion: v1,"
            " metadata: {uid: u, namespace: s, name: a, creationTimestamp: null, managedFields: [{}]}}"));
        QCOMPARE(manifest.dropped.join(' '), "uid status spec.clusterIP managedFields");
        QCOMPARE(manifestText(manifest), "apiVersion: v1\nkind: Service\nmetadata:\n  name: a\n  namespace: "
                                         "s\nspec:\n  type: ClusterIP\n");
    }

    void definitionBecomesVersionOne()
    {
        const QByteArray type = "{kind: CustomResourceDefinition, apiVersion: apiextensions.k8s.io/";
        const auto converted = [&type](const QByteArray &spec) {
            return sorted(manifestOf(parsed(type + "v1beta1, spec: {" + spec + "}}")).datum);
        };
        const auto stable = [&type](const QByteArray &spec) {
            return sorted(parsed(type + "v1, spec: {" + spec + "}}"));
        };
        const QByteArray common =
            "schema: {openAPIV3Schema: {type: object}}, subresources: {status: {}},"
            " additionalPrinterColumns: [{jsonPath: .a}], selectableFields: [{jsonPath: .b}]";
        QCOMPARE(converted("version: a, versions: [{name: a}, {name: b}], preserveUnknownFields: false,"
                           " validation: {openAPIV3Schema: {type: object}}, subresources: {status: {}},"
                           " additionalPrinterColumns: [{JSONPath: .a}], selectableFields: [{jsonPath: .b}],"
                           " conversion: {strategy: Webhook, webhookClientConfig: {url: u}, "
                           "conversionReviewVersions: [v1]}"),
                 stable("versions: [{name: a, " + common + "}, {name: b, " + common +
                        "}], conversion: {strategy: Webhook, webhook: {clientConfig: {url: u}, "
                        "conversionReviewVersions: [v1]}}"));
        QCOMPARE(converted("preserveUnknownFields: false, versions: [{name: a, additionalPrinterColumns: "
                           "[{JSONPath: .a}],"
                           " schema: {openAPIV3Schema: {type: object}}}]"),
                 stable("versions: [{name: a, additionalPrinterColumns: [{jsonPath: .a}],"
                        " schema: {openAPIV3Schema: {type: object}}}]"));
        const QByteArray open = "type: object, x-kubernetes-preserve-unknown-fields: true";
        QCOMPARE(converted("version: a, preserveUnknownFields: true, validation: {openAPIV3Schema:"
                           " {properties: {metadata: {type: object}, spec: {type: object}}}}"),
                 stable("versions: [{name: a, served: true, storage: true, schema: {openAPIV3Schema: {" +
                        open + ", properties: {metadata: {type: object}, spec: {" + open + "}}}}}]"));
    }

    void storedObjectsKeepWhatKubectlShows()
    {
        const QString folder = dataPath(QStringLiteral("kubernetes/objects"));
        QStringList names = QDir(folder).entryList({QStringLiteral("*.bin")});
        names.removeOne(QStringLiteral("Lease.bin")); // it was renewed between the two reads
        QVERIFY(names.size() > 50);
        for (const QString &name : std::as_const(names)) {
            const QString path = folder + u'/' + name.chopped(3);
            const Manifest manifest = manifestOf(apiObject(contentsOf(path + QLatin1String("bin"))).datum);
            const Datum shown = manifestOf(apiObject(contentsOf(path + QLatin1String("json"))).datum).datum;
            const Datum written = parsed(manifestText(manifest));
            QVERIFY2(written == manifest.datum && manifest.lost.isEmpty(), qPrintable(name));
            QCOMPARE(sorted(withoutNulls(written)), sorted(withoutNulls(shown)));
        }
    }

    void reportsWhatCannotBeWritten()
    {
        Datum pod = parsed("{apiVersion: v1, kind: Pod, spec: {43: 1, containers: [{7: a, name: c}, {7: b}]},"
                           " status: {17: 0}}");
        setMember(*writableMember(pod, "spec"), "hostname", Datum::ofBytes("a\xff"));
        const Manifest manifest = manifestOf(pod);
        QCOMPARE(manifest.lost.join(' '), "spec.43 spec.containers.7 spec.hostname");
        QVERIFY(manifestText(manifest).endsWith(
            "spec:\n  containers:\n  - name: c\n  - {}\n  hostname: \"a\ufffd\"\n"));

        Datum configMap = parsed("{apiVersion: v1, kind: ConfigMap, data: {'123': a}}");
        setMember(*writableMember(configMap, "data"), "raw", Datum::ofBytes("\xff"));
        QVERIFY(
            manifestText(manifestOf(configMap)).endsWith("data:\n  \"123\": a\nbinaryData:\n  raw: /w==\n"));
        QVERIFY(manifestOf(configMap).lost.isEmpty());
    }

    void quotesWhatAReaderCouldMistake()
    {
        const auto written = [](const QByteArray &text) {
            Datum map;
            setMember(map, "a", Datum::ofText(text));
            return manifestText({map}).mid(3).chopped(1);
        };
        for (const char *text : {"",    "y",     "N",   "oN",   "Null",  "~",    "014",        "0x1F",
                                 "1e3", "1_000", "-_1", "0_x1", "12:30", ".inf", "2001-01-01", "=",
                                 "<<",  "a: b",  "a:",  "a #b", " a",    "a ",   "---",        "*a"})
            QCOMPARE(written(text), '"' + QByteArray(text) + '"');
        for (const char *text : {"nginx:1.25", "/etc/app", "100m", "1Gi", "two words", "YQ=="})
            QCOMPARE(written(text), text);
        QCOMPARE(written("a\n\n\tb\n"), "|\n  a\n\n  \tb");
        QCOMPARE(written("a\n---"), "|-\n  a\n  ---");
        QCOMPARE(written("\ta\n\tb"), R"("\ta\n\tb")");
        QCOMPARE(written("a\n\n"), R"("a\n\n")");
        QCOMPARE(written("\x1b[0m\u0085\n"), "\"\\u001b[0m\\u0085\\n\"");
    }

    void anyTreeIsReadBackTheSame()
    {
        QRandomGenerator random(testSeed(7));
        for (int run = 0; run < 3'000; ++run) {
            Datum tree = randomTree(random, 0);
            if (run % 100 == 0)
                tree.add(Datum::ofText(QByteArray(2'000, 'k')), randomTree(random, 1));
            const QByteArray text = manifestText({tree});
            QVERIFY2(parsed(text) == tree, text.constData());
        }
    }

    void nothingIsCut()
    {
        Datum object = parsed("{apiVersion: v1, kind: ConfigMap}");
        setMember(object, "data", Datum::ofText(QByteArray(200'000, 'x')));
        QVERIFY(!manifestOf(object).needsServerSide);
        setMember(object, "data", Datum::ofText(QByteArray(50'000, '<'))); // kubectl escapes each
        QVERIFY(manifestOf(object).needsServerSide);
        setMember(object, "data", Datum::ofText(QByteArray(33 * 1024 * 1024, '#')));
        setMember(object, "last", Datum::ofText("member"));
        QVERIFY(manifestText({object}).endsWith("##\"\nlast: member\n"));
    }

    void secretsAreCoveredOnlyForTheScreen()
    {
        const QByteArray password = "swordfish";
        for (const QByteArray &stored : {testing::protobufSecret(password), testing::jsonSecret(password),
                                         testing::cborSecret(password)}) {
            const Manifest manifest = manifestOf(apiObject(stored).datum);
            QVERIFY(manifest.isSecret);
            QCOMPARE(manifestText(manifest).count(password.toBase64()), 1);
            const QByteArray covered = coveredManifestText(manifest);
            QVERIFY(!testing::revealsPassword(covered, password));
            QVERIFY2(covered.contains(QByteArray("\n  password: ") + secretMask + '\n') &&
                         covered.contains("name: db"),
                     covered.constData());
        }
        const Manifest holder =
            manifestOf(parsed("{kind: Template, objects: [{kind: Secret, stringData: {a: swordfish}}]}"));
        QVERIFY(holder.isSecret && !testing::revealsPassword(coveredManifestText(holder), password));
    }

private:
    /// kubectl shows some absent fields as null.
    static Datum withoutNulls(const Datum &datum)
    {
        Datum rest{datum.kind, datum.text};
        for (size_t i = 0; i < datum.items.size(); ++i) {
            if (datum.kind == Datum::Kind::Map && i % 2 == 0 && datum.items[i + 1].kind == Datum::Kind::Null)
                ++i;
            else
                rest.items.push_back(withoutNulls(datum.items[i]));
        }
        return rest;
    }
};

ETCDSCOPE_TEST_MAIN(TestManifest, QCoreApplication)
#include "tst_manifest.moc"

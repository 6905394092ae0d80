// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QDateTime>
#include <QFile>
#include <QObject>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The states that a cluster without nodes does not reach. tst_apiserver compares the rest with kubectl.
class TestKubectlColumns : public QObject
{
    Q_OBJECT

private slots:
    void cellsAreThoseOfKubectl_data()
    {
        QTest::addColumn<QByteArray>("kind");
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<QByteArray>("cells");
        const auto row = [](const char *name, const QByteArray &kind, const QByteArray &members,
                            const QByteArray &cells) { QTest::newRow(name) << kind << members << cells; };
        const QByteArray two = "spec: {containers: [{name: a}, {name: b}]}\n";
        const QByteArray runs = "{ready: true, state: {running: {}}}";
        const QByteArray done = "{state: {terminated: {exitCode: 0, reason: Completed}}}";
        row("crashing", "Pod",
            two + "status: {phase: Running, containerStatuses: [" + runs +
                ", {restartCount: 14, state: {waiting: {reason: CrashLoopBackOff}},"
                " lastState: {terminated: {finishedAt: '2026-01-01T11:56:40Z'}}}]}",
            "1/2|CrashLoopBackOff|14 (3m20s ago)|12h||<none>");
        row("half done", "Pod",
            two + "status: {phase: Running, containerStatuses: [" + done + ", " + runs + "]}",
            "1/2|NotReady|0|12h||<none>");
        row("killed", "Pod",
            two + "status: {phase: Failed, containerStatuses: [" + done +
                ", {state: {terminated: {exitCode: 3}}}]}",
            "0/2|ExitCode:3|0|12h||<none>");
        row("evicted", "Pod", two + "status: {phase: Failed, reason: Evicted}", "0/2|Evicted|0|12h||<none>");
        const QByteArray init = "spec: {nodeName: n1, containers: [{name: a}], initContainers: [{name: i}, "
                                "{name: s, restartPolicy: Always}]}\n";
        row("initialising", "Pod",
            init + "status: {phase: Pending, initContainerStatuses: [{name: i, restartCount: 2, state: "
                   "{terminated: {exitCode: 0}}}, {name: s, state: {waiting: {reason: PodInitializing}}}]}",
            "0/2|Init:1/2|2|12h||n1");
        row("sidecar", "Pod",
            init +
                "status: {phase: Running, initContainerStatuses: [{name: i, restartCount: 2, state: "
                "{terminated: {exitCode: 0}}}, {name: s, started: true, ready: true, restartCount: 1}], "
                "containerStatuses: [" +
                runs + "]}",
            "2/2|Running|1|12h||n1");
        row("finished job", "Job",
            "spec: {parallelism: 4}\nstatus: {succeeded: 2, startTime: '2026-01-01T00:00:00Z', "
            "completionTime: "
            "'2026-01-01T03:05:00Z', conditions: [{type: Complete, status: 'True'}]}",
            "Complete|2/1 of 4|3h5m|12h");
        row("balancer", "Service",
            "spec: {type: LoadBalancer, clusterIP: 10.0.0.1, ports: [{port: 80, nodePort: 30080, protocol: "
            "TCP}]}",
            "LoadBalancer|10.0.0.1|<pending>|80:30080/TCP|12h");
        row("many endpoints", "Endpoints",
            "subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 'fd00::2'}], ports: [{port: 80}, {port: 81}]}]",
            "10.0.0.1:80,[fd00::2]:80,10.0.0.1:81 + 1 more...|12h");
        row("cordoned", "Node",
            "spec: {unschedulable: true}\nstatus: {conditions: [{type: Ready, status: Unknown}]}",
            "NotReady,SchedulingDisabled|<none>|12h|");
        row("other types", "Pod", "spec: 7\nstatus: {containerStatuses: {a: [[]]}, conditions: x}",
            "0/0||0|12h||<none>");
    }
    void cellsAreThoseOfKubectl()
    {
        QFETCH(const QByteArray, kind);
        QFETCH(const QByteArray, members);
        QFETCH(const QByteArray, cells);
        QCOMPARE(cellsOf(object(kind, members)), cells);
    }

    void storedObjectsHaveTheirColumns()
    {
        const QString folder = dataPath(u"kubernetes/objects"_s);
        const auto stored = [&folder](const QString &kind) {
            QFile file(folder + u'/' + kind + u".bin"_s);
            return cellsOf(decodeValue(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).datum);
        };
        QVERIFY(stored(u"Service"_s).startsWith("ClusterIP|10.110.90.250|<none>|80/TCP,81/TCP|"));
        QVERIFY(stored(u"HorizontalPodAutoscaler"_s).startsWith("Deployment/web|1|9|0|"));
        QVERIFY(stored(u"Event"_s).contains("|Normal|SuccessfulCreate|replicaset/web-c4d6898d8|Created pod"));
    }

    void agesGetCoarser()
    {
        QByteArrayList texts;
        for (const qint64 seconds :
             {-5, 0, 119, 120, 599, 600, 10'799, 10'860, 28'860, 176'400, 694'800, 63'158'400, 300'000'000})
            texts += kubectlText({"@kubectl", "Age"}, "-1000", 1'000 + seconds);
        QCOMPARE(texts.join(' '), "<invalid> 0s 119s 2m 9m59s 10m 179m 3h1m 8h 2d1h 8d 2y1d 9y");
        QCOMPARE(kubectlText({"spec", "Age"}, "-1000", 2'000), "-1000");
    }

    void onlyBuiltInStoredKindsHaveColumns()
    {
        QVERIFY(kubectlColumns(object("Service", {}, "serving.knative.dev/v1")).isEmpty());
        QVERIFY(kubectlColumns(yaml("apiVersion: v1\nkind: Pod\nmetadata: {name: manifest}")).isEmpty());
        FieldCatalog sample;
        sample.add(object("Lease", {}, "coordination.k8s.io/v1"));
        QCOMPARE(kubectlHeading(kubectlColumns(sample).value(0)), "Holder");
        sample.add(object("Pod", {}));
        QCOMPARE(kubectlColumns(sample), (QList<FieldPath>{FieldPath{"@kubectl", "Age"}}));
        QVERIFY(!kubectlCell(object("Lease", {}), {"@kubectl", "Ready"}));
    }

private:
    static Datum yaml(const QByteArray &text) { return decodeValue(text, {"yaml"}).datum; }
    static Datum object(const QByteArray &kind, const QByteArray &members, const QByteArray &version = "v1")
    {
        return yaml("apiVersion: " + version + "\nkind: " + kind +
                    "\nmetadata: {uid: u, creationTimestamp: '2026-01-01T00:00:00Z'}\n" + members);
    }
    static QByteArray cellsOf(const Datum &stored)
    {
        const qint64 now = QDateTime::fromString(u"2026-01-01T12:00:00Z"_s, Qt::ISODate).toSecsSinceEpoch();
        QByteArrayList cells;
        for (const FieldPath &column : kubectlColumns(stored))
            cells += kubectlText(column, kubectlCell(stored, column).value_or("?"), now);
        return cells.join('|');
    }
};

ETCDSCOPE_TEST_MAIN(TestKubectlColumns, QCoreApplication)
#include "tst_kubectlcolumns.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/kubernetesobject.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/support/timing.h"
#include "tests/unit/values/content/kubernetessamples.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QIODevice>
#include <QObject>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What an object says about itself, and whether an API server can read it.
class TestKubernetesObject : public QObject
{
    Q_OBJECT

    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static QByteArray podWith(const char *from, const char *to)
    {
        return QByteArray(samplePodJson).replace(from, to);
    }

private slots:
    void everyStorageReadsAlike_data() { addStorageRows(samplePodJson); }

    void everyStorageReadsAlike()
    {
        QFETCH(const QByteArray, stored);
        QCOMPARE(decodeValue(stored).encoding.format, "kubernetes");
        QCOMPARE(leavesOf(apiObject(stored).datum), leavesOf(datumOf(samplePodJson)));
        for (const ObjectHead &head : {examineObject(stored), headOfObject(stored)}) {
            QVERIFY(!head.defect);
            QCOMPARE(
                (QByteArrayList{head.apiVersion, head.kind, head.nameSpace, head.name, head.uid}).join(' '),
                "v1 Pod shop web 7");
            QCOMPARE(head.deletedAt, 1'769'904'000);
            QCOMPARE(head.finalizers, QByteArrayList{"example.com/never"});
            QCOMPARE(head.owners.size(), 1);
            const OwnerReference &owner = head.owners.front();
            QCOMPARE((QByteArrayList{owner.apiVersion, owner.kind, owner.name, owner.uid}).join(' '),
                     "apps/v1 ReplicaSet web-1 6");
            QVERIFY(owner.isController);
        }
    }

    void aNamespaceHasTheFinalizersOfItsSpec_data()
    {
        addStorageRows(R"({"apiVersion":"v1","kind":"Namespace","metadata":{"finalizers":["a"]},)"
                       R"("spec":{"finalizers":["kubernetes"]}})");
    }

    void aNamespaceHasTheFinalizersOfItsSpec()
    {
        QFETCH(const QByteArray, stored);
        QCOMPARE(examineObject(stored).finalizers, (QByteArrayList{"a", "kubernetes"}));
    }

    void anInvalidQuantityIsFound_data() { addStorageRows(samplePodJson); }

    void anInvalidQuantityIsFound()
    {
        QFETCH(QByteArray, stored);
        const ObjectHead head = examineObject(stored.replace("1Gi", "2GB"));
        QVERIFY(head.defect && head.defect->kind == ObjectDefect::Kind::InvalidQuantity);
        QCOMPARE(head.defect->field, "spec.containers[0].resources.limits.memory");
        QCOMPARE(head.defect->text, "2GB");
        QCOMPARE(head.name, "web");
        QVERIFY(!headOfObject(stored).defect);
    }

    void quantitiesAreJudgedAsByAnApiServer()
    {
        for (const char *text :
             {"0",  "7",  "007", "+1",  "-1",   "1.5G", ".5",   "1.", "1.G", "500m", "1n", "1u",
              "1k", "1E", "1Ki", "1Ei", "12e6", "1E+3", "1e-3", "Gi", "m",   ".",    "+",  "e3"})
            QVERIFY2(isKubernetesQuantity(text), text);
        for (const char *text :
             {"",   "2GB", "2 Gi",  " 2",    "2K",   "2ki", "2mi",  "2gi", "1,5",  "1.2.3",
              "1e", "1e+", "1e+-3", "1e1.5", "1Gi5", "--1", "0x10", "Pi",  "e-10", "1e99999999999999999999",
              "1i"})
            QVERIFY2(!isKubernetesQuantity(text), text);
    }

    void damageIsNamed_data()
    {
        using enum DecodingProblem;
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<int>("problem");
        QTest::addColumn<QByteArray>("field");
        QTest::addColumn<QByteArray>("name");
        const auto row = [](const char *title, const QByteArray &stored, DecodingProblem problem,
                            const QByteArray &field, const QByteArray &name = "web") {
            QTest::newRow(title) << stored << int(problem) << field << name;
        };
        const QByteArray pod = asStoredProtobuf(samplePodJson);
        row("line feed", pod + '\n', TrailingContent, "");
        row("line end of Windows", pod + "\r\n", TrailingContent, "");
        row("cut", pod.chopped(30), UnexpectedEnd, "");
        row("cut in the name", pod.first(pod.indexOf("web") + 2), UnexpectedEnd, "", "");
        row("wire type", objectByNumbers("v1", "Pod", R"({1: {1: "web"}, 2: {2: [{1: "a"}, {2: 5}]}})"),
            WrongType, "spec.containers[1].image");
        row("length", QByteArray(pod).replace("\x0anginx", "\x7fnginx"), InvalidLength,
            "spec.containers[0].image");
        row("managedFields", QByteArray(pod).replace("\"f:spec\":", "\"f:spec\";"), ExpectedColon,
            "metadata.managedFields[0].fieldsV1");
        row("managedFields, not UTF-8", QByteArray(pod).replace("\"f:spec\":", "\"f:spe\xff\";"),
            ExpectedColon, "metadata.managedFields[0].fieldsV1");
        row("no kind", objectByNumbers("v1", "", R"({1: {1: "web"}})"), MissingKind, "");
        row("cut JSON", QByteArray(samplePodJson).chopped(30), UnexpectedEnd, "");
        row("JSON without kind", podWith("\"kind\":\"Pod\",", ""), MissingKind, "");
        row("text for a number", podWith("8080", "\"8080\""), NotAnInteger,
            "spec.containers[0].ports[0].containerPort");
        row("number for a text", podWith("\"shop\"}", "1}"), ExpectedText, "metadata.labels.app");
        row("time", podWith("2026-01-31T", "2026-02-31T"), InvalidTime, "metadata.creationTimestamp");
        row("cut CBOR", asStoredCbor(samplePodJson).chopped(2), UnexpectedEnd, "");
        row("CBOR with a line feed", asStoredCbor(samplePodJson) + '\n', TrailingContent, "");
        row("a word", "hello", UnknownType, "", "");
        row("nothing", "", UnknownType, "", "");
    }

    void damageIsNamed()
    {
        QFETCH(const QByteArray, stored);
        const ObjectHead head = examineObject(stored);
        QVERIFY(head.defect && head.defect->kind == ObjectDefect::Kind::Undecodable);
        QTEST(int(head.defect->error.problem), "problem");
        QTEST(head.defect->field, "field");
        QTEST(head.name, "name");
    }

    void theHeadNamesOnlyADefectThatIsInItsWay()
    {
        const QByteArray pod = asStoredProtobuf(samplePodJson);
        QVERIFY(!headOfObject(pod + '\n').defect && !headOfObject(pod.chopped(30)).defect);
        QVERIFY(headOfObject(pod.first(40)).defect);
    }

    void whatIsOnlyUnknownIsNoDefect()
    {
        for (const QByteArray &stored :
             {objectByNumbers("v1", "Pod", R"({1: {1: "a"}, 2: {99: "new", 14: {4: h'0102'}}})"),
              objectByNumbers("route.openshift.io/v1", "Route",
                              R"({1: {1: "a"}, 2: {1: "host", 4: {1: "2GB"}}})"),
              objectByNumbers("v1", "RangeAllocation", R"({1: {}, 2: "10.96.0.0/12", 3: h'ff00'})"),
              podWith("\"hostNetwork\"", "\"newer\":[1],\"nodeName\":null,\"hostNetwork\""),
              podWith("\"100m\"", "0.5"), podWith("1Gi", " 1Gi "), podWith("fast", "f\xffst"),
              QByteArray(sampleWidgetJson).replace("\"name\"", "\"labels\":1,\"name\""),
              "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"_ba})
            QVERIFY2(!examineObject(stored).defect, stored.toPercentEncoding().constData());
    }

    void unknownFieldsAreListed()
    {
        const QByteArray pod = objectByNumbers(
            "v1", "Pod", R"({1: {11: {1: "5", 2: "a"}}, 2: {2: {1: "a", 98: 0}, 99: {1: 1}}})");
        const QByteArrayList expected{"spec.containers[0].98", "spec.99"};
        QCOMPARE(apiObject(pod).unknownFields, expected);
        QCOMPARE(textOfValue(pod).unknownFields, expected);
        QVERIFY(!apiObject(pod).isKindUnknown && !apiObject(asStoredJson(sampleWidgetJson)).isKindUnknown);
        const QByteArray route =
            objectByNumbers("route.openshift.io/v1", "Route", R"({1: {1: "a"}, 2: {1: "host"}})");
        QVERIFY(apiObject(route).isKindUnknown && textOfValue(route).isKindUnknown);
    }

    void customResourcesAreRecognised()
    {
        for (const QByteArray &stored : {asStoredJson(sampleWidgetJson), asStoredCbor(sampleWidgetJson)})
            QCOMPARE(textOfValue(stored).subject, u"Widget a"_s);
        QCOMPARE(decodeValue(sampleWidgetJson).encoding.format,
                 "json"); // no API server leaves out the line feed
        QCOMPARE(decodeValue(R"({"a":{"apiVersion":"v1","kind":"Pod","uid":"1"}})"
                             "\n")
                     .encoding.format,
                 "json");
        QCOMPARE(decodeValue(QByteArray::fromHex("d9d9f7 a1 646b696e64 01")).encoding.format, "cbor");
        QVERIFY(textOfValue(testing::cborSecret("abc")).text.contains("password: YWJj\n"));
    }

    void cutCborShowsOnlyWhatTheWholeObjectHas()
    {
        const QByteArray stored = asStoredCbor(samplePodJson);
        const QByteArrayList whole = leavesOf(datumOf(samplePodJson));
        for (qsizetype size = 60; size < stored.size(); ++size) {
            const ValueText cut = textOfValue(stored.first(size));
            QVERIFY(cut.value.error && !cut.isEditable && cut.subject.startsWith(u"Pod "));
            for (const QByteArray &leaf : leavesOf(decodeValue(cut.text, {"yaml"}).datum))
                QVERIFY2(whole.contains(leaf) || leaf.endsWith("={}") || leaf.endsWith("=[]"),
                         leaf.constData());
        }
    }

    void theNewestReleaseIsThatOfTheTable()
    {
        QVERIFY(contentsOf(valuesFolder() + u"../../../../core/values/content/formats/kubernetesfields.inc"_s)
                    .contains(" to "_ba + newestKubernetes() + ". Do not edit."));
    }

    void realObjectsAreSound()
    {
        const QDir objects(dataPath(u"kubernetes/objects"_s));
        for (const QString &name : objects.entryList({u"*.bin"_s})) {
            const QByteArray stored = contentsOf(objects.filePath(name));
            // What kubectl prints is also how an API server without protobuf stores it.
            const ObjectHead head = examineObject(stored);
            const ObjectHead printed =
                examineObject(contentsOf(objects.filePath(name.chopped(3) + u"json"_s)));
            QVERIFY2(!head.defect && !printed.defect && !head.uid.isEmpty(), qPrintable(name));
            QCOMPARE(head.kind + head.nameSpace + head.name + head.uid,
                     printed.kind + printed.nameSpace + printed.name + printed.uid);
            QCOMPARE(head.owners.size(), printed.owners.size());
            QCOMPARE(head.finalizers, printed.finalizers);
            QCOMPARE(apiObject(stored).unknownFields, QByteArrayList());
        }
        const QByteArray pod = contentsOf(objects.filePath(u"Pod-running.bin"_s));
        QElapsedTimer clock;
        clock.start();
        for (int i = 0; i < 10'000; ++i)
            QVERIFY(!examineObject(pod).defect);
        reportTime("examining 10,000 Pods", clock.elapsed(), 150);
    }
};

ETCDSCOPE_TEST_MAIN(TestKubernetesObject, QCoreApplication)
#include "tst_kubernetesobject.moc"

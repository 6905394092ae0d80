// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/fields.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/kubernetes/valuemarks.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/kubernetessamples.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QIODevice>
#include <QObject>
#include <QRandomGenerator>
#include <QTest>

#include <optional>
#include <string>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Editing the YAML of a stored Kubernetes object.
class TestKubernetesEdits : public QObject
{
    Q_OBJECT

    static std::optional<DecodingProblem> problemOf(const std::optional<DecodingError> &error)
    {
        return error ? std::optional(error->problem) : std::nullopt;
    }

    /// The scalars that an edit has added or changed.
    static QByteArray gained(const QByteArray &stored, const QByteArray &from, const QByteArray &to)
    {
        const EncodedValue edited = retyped(stored, from, to);
        if (edited.error)
            return "problem " + QByteArray::number(int(edited.error->problem));
        const QByteArrayList before = leavesOf(apiObject(stored).datum);
        QByteArrayList after = leavesOf(apiObject(edited.bytes).datum);
        after.removeIf([&before](const QByteArray &leaf) { return before.contains(leaf); });
        return examineObject(edited.bytes).defect ? "unreadable" : after.join(' ');
    }

    static void collectScalars(Datum &datum, std::vector<Datum *> &found)
    {
        const bool isMap = datum.kind == Datum::Kind::Map;
        for (size_t i = isMap ? 1 : 0; i < datum.items.size(); i += isMap ? 2 : 1) {
            if (!datum.items[i].isScalar())
                collectScalars(datum.items[i], found);
            else if (!isMap || (datum.items[i - 1].text != "kind" && datum.items[i - 1].text != "apiVersion"))
                found.push_back(&datum.items[i]);
        }
    }

    /// Gives another value that fits any field that the former one fits, and is not zero.
    static void change(Datum &scalar)
    {
        if (scalar.kind == Datum::Kind::Boolean)
            scalar.text = "true";
        else if (scalar.kind == Datum::Kind::Integer)
            scalar.text = "300";
        else if (parseKubernetesTime(scalar.text))
            scalar.text.replace(0, 4, "1999");
        else if (scalar.kind == Datum::Kind::Text)
            scalar.text = "1234"; // also a quantity, and Base64
    }

private slots:
    void onlyTheEditedBytesChange_data() { addStorageRows(samplePodJson); }

    void onlyTheEditedBytesChange()
    {
        QFETCH(const QByteArray, stored);
        const ValueText shown = textOfValue(stored);
        QVERIFY(shown.isEditable && shown.syntax == TextSyntax::Yaml);
        QCOMPARE(valueOfText(shown, "# a comment\n" + shown.text).bytes, stored);
        QCOMPARE(retyped(stored, "1Gi", "2Gi").bytes, QByteArray(stored).replace("1Gi", "2Gi"));
        QCOMPARE(retyped(stored, "f:spec", "f:spex").bytes, QByteArray(stored).replace("f:spec", "f:spex"));
    }

    void valuesGetTheTypesOfTheirFields_data() { addStorageRows(samplePodJson); }

    void valuesGetTheTypesOfTheirFields()
    {
        QFETCH(const QByteArray, stored);
        const QByteArray app = ".spec.containers.0.";
        for (const QByteArray text : {"1", "0.5", ".5", "1e3"})
            QCOMPARE(gained(stored, "100m", text), app + "resources.limits.cpu=\"" + text + '"');
        for (const QByteArray text : {"yes", "1.10", "true", "010", "8080"})
            QCOMPARE(gained(stored, "fast", text), app + "env.0.value=\"" + text + '"');
        QCOMPARE(gained(stored, "port: http", "port: 80"), app + "livenessProbe.tcpSocket.port=80");
        QCOMPARE(gained(stored, "port: http", "port: \"80\""), app + "livenessProbe.tcpSocket.port=\"80\"");
        QCOMPARE(gained(stored, "420", "0600"), ".spec.volumes.0.configMap.defaultMode=384");
        QCOMPARE(gained(stored, "12:00:00Z", "12:00:00-01:30"),
                 ".metadata.creationTimestamp=\"2026-01-31T13:30:00Z\"");
        QCOMPARE(gained(stored, "app: shop", "app: shop\n    5: on"), ".metadata.labels.5=\"on\"");
        QCOMPARE(gained(stored, "image: busybox",
                        "image: busybox\n  - {name: new, resources: {requests: {cpu: 2}}}"),
                 ".spec.containers.2.name=\"new\" .spec.containers.2.resources.requests.cpu=\"2\"");
        QCOMPARE(gained(stored, "  volumes:\n", "  volumes:\n  - {name: conf, emptyDir: {}}\n"),
                 ".spec.volumes.0.emptyDir={} .spec.volumes.1.configMap.defaultMode=420 "
                 ".spec.volumes.1.configMap.name=\"settings\" .spec.volumes.1.name=\"conf\"");
        const EncodedValue released = retyped(stored, "  finalizers:\n  - example.com/never\n", "");
        QVERIFY(!released.error && examineObject(released.bytes).name == "web");
        QCOMPARE(examineObject(released.bytes).finalizers, QByteArrayList());
    }

    void mistakesAreRefusedWithTheirPlace_data() { addStorageRows(samplePodJson); }

    void mistakesAreRefusedWithTheirPlace()
    {
        using enum DecodingProblem;
        QFETCH(const QByteArray, stored);
        const QByteArray text = textOfValue(stored).text;
        struct Mistake
        {
            QByteArray from;
            QByteArray to;
            DecodingProblem problem;
            qsizetype linesBelow = 0;
        };
        for (const auto &[from, to, problem, linesBelow] :
             std::vector<Mistake>{{"1Gi", "2GB", InvalidQuantity},
                                  {"1Gi", "", InvalidQuantity},
                                  {"image: busybox", "imag: busybox", UnknownField},
                                  {"image: busybox", "image: [busybox]", ExpectedText},
                                  {"image: busybox", "image: a\n    image: b", DuplicateField, 1},
                                  {"image: busybox", "args: busybox", ExpectedList},
                                  {"image: busybox", "resources: 1", ExpectedMap},
                                  {"image: busybox", "image: *other", CannotStore},
                                  {"image: busybox", "image: a: b", Malformed},
                                  {"app: shop", "app:", ExpectedText},
                                  {"8080", "http", NotAnInteger},
                                  {"8080", "4294967296", CannotStore},
                                  {"hostNetwork: true", "hostNetwork: yes", NotABoolean},
                                  {"2026-01-31T12:00:00Z", "tomorrow", InvalidTime},
                                  {"kind: Pod", "kind: Job", ChangedKind},
                                  {"apiVersion: v1", "apiVersion: v2", ChangedKind}}) {
            const std::optional<DecodingError> error = retyped(stored, from, to).error;
            QVERIFY2(problemOf(error) == problem, to.constData());
            QCOMPARE(error->line, 1 + text.first(text.indexOf(from)).count('\n') + linesBelow);
        }
        QCOMPARE(problemOf(valueOfText(textOfValue(stored), "").error), ExpectedMap);
    }

    void bytesAreBase64()
    {
        const auto withData = [](const QByteArray &stored, const QByteArray &data) {
            return retyped(stored, "user: YXBw", data);
        };
        const QByteArray cbor = testing::cborSecret("abc");
        for (const QByteArray &stored : {testing::protobufSecret("abc"), testing::jsonSecret("abc"), cbor}) {
            QCOMPARE(gained(stored, "user: YXBw", "user: AP8=\n  more: eA=="),
                     ".data.more=\"eA==\" .data.user=\"AP8=\"");
            for (const char *data : {"user: hunter2", "user: YXB", "user: Y=Bw", "user: ••••••••"})
                QCOMPARE(problemOf(withData(stored, data).error), DecodingProblem::InvalidBase64);
            QVERIFY(!maskedValueText(stored).value_or(ValueText{.isEditable = true}).isEditable);
        }
        QVERIFY(withData(cbor, "more: eA==").bytes.contains("Dmore\xd6\x41x"));
    }

    void aCustomResourceKeepsTheMeaningOfItsValues()
    {
        for (const QByteArray &stored : {asStoredJson(sampleWidgetJson), asStoredCbor(sampleWidgetJson)}) {
            QCOMPARE(retyped(stored, "latest", "stable").bytes,
                     QByteArray(stored).replace("latest", "stable"));
            QCOMPARE(gained(stored, "latest", "\"1.10\"\n  more: [1, true, 0.1]"),
                     ".spec.more.0=1 .spec.more.1=true .spec.more.2=0.1 .spec.tag=\"1.10\"");
            QCOMPARE(gained(stored, "25%", "2"), ".spec.surge=2");
            QCOMPARE(gained(stored, "1.5", "0.3"), ".spec.ratio=0.3");
            for (const char *text : {"1.10", "2", "true", "yes", "0x10", "a\n  new: 1.10", "a\n  new: off"})
                QVERIFY2(problemOf(retyped(stored, "latest", text).error) == DecodingProblem::NeedsQuotes,
                         text);
            QCOMPARE(problemOf(retyped(stored, "name: a", "nam: a").error), DecodingProblem::UnknownField);
        }
    }

    void zerosAndUnknownFieldsKeepTheirBytes()
    {
        const QByteArray first = R"({1: "a", 2: "old", 5: "", 98: {1: h'ff', 2: fixed32(1)}})";
        const QByteArray second = R"({1: "b", 16: 0})";
        const auto pod = [](const QByteArray &containers) {
            return objectByNumbers("v1", "Pod",
                                   R"({1: {1: "p", 2: "", 8: {}}, 2: {1: {1: "v", 2: {97: "x"}}, 2: [)" +
                                       containers + R"(], 11: 0, 99: 0}})");
        };
        const QByteArray stored = pod(first + ',' + second);
        QCOMPARE(retyped(stored, "old", "newer").bytes,
                 pod(QByteArray(first).replace("old", "newer") + ',' + second));
        QCOMPARE(retyped(stored, "name: v", "name: w").bytes,
                 QByteArray(stored).replace("\x01v\x12", "\x01w\x12"));
        const ValueText shown = textOfValue(stored);
        const QByteArray moved = QByteArray(shown.text)
                                     .replace("  - name: b\n", "")
                                     .replace("  - name: a\n", "  - name: b\n  - name: a\n");
        QCOMPARE(valueOfText(shown, QByteArray(moved).replace("old", "new")).bytes,
                 pod(second + ',' + QByteArray(first).replace("old", "new")));
        QCOMPARE(problemOf(retyped(stored, "\"99\": 0", "\"99\": 1").error), DecodingProblem::NumberedField);
        QCOMPARE(apiObject(retyped(stored, "  \"99\": 0\n", "").bytes).unknownFields.size(), 2);
    }

    void aBrokenObjectIsMendedStepByStep_data() { addStorageRows(samplePodJson); }

    void aBrokenObjectIsMendedStepByStep()
    {
        QFETCH(const QByteArray, stored);
        const QByteArray broken = QByteArray(stored).replace("1Gi", "1GB").replace("100m", "100x");
        const QByteArray half = retyped(broken, "1GB", "1Gi").bytes;
        QCOMPARE(retyped(half, "100x", "100m").bytes, stored);
        QCOMPARE(problemOf(retyped(broken, "1GB", "2GB").error), DecodingProblem::InvalidQuantity);
        QVERIFY(!objectDamageOf(broken, half));
    }

    void damageIsFoundInEveryView_data() { addStorageRows(samplePodJson); }

    void damageIsFoundInEveryView()
    {
        using enum DecodingProblem;
        QFETCH(const QByteArray, stored);
        const QByteArray broken = QByteArray(stored).replace("1Gi", "2GB");
        for (const char *format : {"", "binary", "text", "json", "kubernetes-fields"}) {
            QCOMPARE(problemOf(damageOf(stored, broken, {format})), InvalidQuantity);
            QVERIFY(objectDamageOf(stored, stored.chopped(9), {format}) &&
                    objectDamageOf(stored, {}, {format}));
            QCOMPARE(problemOf(objectDamageOf(stored, QByteArray(stored).replace("Pod", "Pot"), {format})),
                     ChangedKind);
            QVERIFY(!objectDamageOf(stored, QByteArray(stored).replace("1Gi", "2Gi"), {format}));
        }
        QVERIFY(!objectDamageOf(stored, asStoredJson(samplePodJson)));
    }

    void aManifestIsNoStoredObject()
    {
        const QByteArray manifest = asStoredJson(samplePodJson).replace("\"uid\":\"7\",", "");
        QVERIFY(!objectDamageOf(manifest, QByteArray(manifest).replace("1Gi", "2GB")));
    }

    void anEncryptedObjectIsJudgedByItsClearText()
    {
        const QByteArray key = "/registry/pods/shop/web";
        const Encoding encoding = testing::decrypting(key);
        const QByteArray pod = asStoredProtobuf(samplePodJson);
        const QByteArray stored = testing::encrypted(pod, key);
        const EncodedValue edited = retyped(stored, "1Gi", "2Gi", encoding);
        QVERIFY(isEncrypted(edited.bytes) && !objectDamageOf(stored, edited.bytes, encoding));
        QCOMPARE(clearValue(edited.bytes, key, encoding.encryptionKeys.get()).bytes,
                 QByteArray(pod).replace("1Gi", "2Gi"));
        QCOMPARE(problemOf(objectDamageOf(
                     stored, testing::encrypted(QByteArray(pod).replace("1Gi", "2GB"), key), encoding)),
                 DecodingProblem::InvalidQuantity);
        QCOMPARE(problemOf(objectDamageOf(stored, stored + '\n', encoding)), DecodingProblem::Encrypted);
        QVERIFY(!objectDamageOf(stored, stored + '\n')); // without keys, nothing is known
        QVERIFY(!textOfValue(testing::encrypted(pod + '\n', key), encoding).isEditable);
    }

    void cellsAndMergesAreCheckedToo_data() { addStorageRows(samplePodJson); }

    void cellsAndMergesAreCheckedToo()
    {
        QFETCH(const QByteArray, stored);
        const DecodedValue value = decodeValue(stored);
        QCOMPARE(withField(value, {"metadata", "labels", "app"}, "cart", false).bytes,
                 retyped(stored, "app: shop", "app: cart").bytes);
        QCOMPARE(problemOf(withField(value, {"spec", "nodName"}, "a", true).error),
                 DecodingProblem::UnknownField);
        const QByteArray mine = QByteArray(stored).replace("1Gi", "2Gi");
        const ValueMerge merge = mergeValues(stored, mine, QByteArray(stored).replace("fast", "slow"), {});
        QVERIFY(merge.isWhole);
        QCOMPARE(merge.bytes, QByteArray(mine).replace("fast", "slow"));
    }

    void realObjectsDecodeToWhatWasTyped()
    {
        QRandomGenerator random(testSeed(1));
        for (const QFileInfo &entry : QDir(dataPath(u"kubernetes/objects"_s)).entryInfoList({u"*.bin"_s})) {
            QFile file(entry.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray stored = file.readAll();
            const ValueText shown = textOfValue(stored);
            const Datum object = apiObject(stored).datum;
            QVERIFY2(shown.isEditable && valueOfText(shown, "# the same\n" + shown.text).bytes == stored,
                     qPrintable(entry.fileName()));
            QByteArrayList set = leavesOf(object);
            QByteArrayList anew = leavesOf(apiObject(encodeValue({{"kubernetes"}}, object).bytes).datum);
            for (QByteArrayList *const leaves : {&set, &anew}) // a new object does not store a null
                leaves->removeIf([](const QByteArray &leaf) { return leaf.endsWith("=null"); });
            QCOMPARE(anew, set);
            for (int run = 0; run < 12; ++run) {
                Datum wanted = object;
                std::vector<Datum *> scalars;
                collectScalars(wanted, scalars);
                change(*scalars[random.bounded(quint32(scalars.size()))]);
                const EncodedValue edited = valueOfText(shown, yamlOf(wanted));
                QVERIFY2(!edited.error && !examineObject(edited.bytes).defect, qPrintable(entry.fileName()));
                QVERIFY2(apiObject(edited.bytes).datum == wanted, qPrintable(entry.fileName()));
                // All other bytes were kept if the way back ends where it began.
                QVERIFY2(valueOfText(textOfValue(edited.bytes), shown.text).bytes == stored,
                         qPrintable(entry.fileName()));
            }
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestKubernetesEdits, QCoreApplication)
#include "tst_kubernetesedits.moc"

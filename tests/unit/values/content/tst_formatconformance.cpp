// SPDX-License-Identifier: Apache-2.0
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/kubernetessamples.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QIODevice>
#include <QTest>

#include <algorithm>
#include <string>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The decoders against data that others wrote.
class TestFormatConformance : public QObject
{
    Q_OBJECT

    const QDir m_folder{sharedPath(u"conformance"_s)};

    QByteArray read(const QString &name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private slots:
    void init()
    {
        const QByteArrayList withOwnData{"storedObjectsAreWhatKubectlShows",
                                         "aCutObjectShowsOnlyWhatTheWholeOneHas"};
        if (sharedPath(u"conformance"_s).isEmpty() && !withOwnData.contains(QTest::currentTestFunction()))
            QSKIP(noSharedData);
    }

    void cbor()
    {
        const Datum examples = datumOf(read(u"cbor/appendix_a.json"_s));
        QVERIFY(examples.items.size() > 80);
        for (const Datum &example : examples.items) {
            const QByteArray hex = example.find("hex")->bytes();
            const DecodedValue value = decodeValue(QByteArray::fromHex(hex), {"cbor"});
            QVERIFY2(value.error.has_value() == (hex == "f818"),
                     hex.constData()); // RFC 8949 has withdrawn that one
            const bool isSpelledOtherwise = value.error || value.datum.hasTag("2") ||
                                            value.datum.hasTag("3") || hex == "f7" || hex.startsWith("5f");
            const Datum expected = example.find("decoded") ? *example.find("decoded")
                                                           : datumOf(example.find("diagnostic")->bytes());
            // A float32 is shown with the fewest digits that give it again.
            const bool isSameFloat32 =
                hex.startsWith("fa") && value.datum.toFloatBits(4) == expected.toFloatBits(4);
            QVERIFY2(isSpelledOtherwise || isSameFloat32 || value.datum == expected, hex.constData());
            const EncodedValue again = encodeValue({{"cbor"}}, datumOf(notationOf(value.datum)));
            QVERIFY2(!again.error, hex.constData());
            if (!value.error && example.find("roundtrip")->text == "true" &&
                value.datum.kind != Datum::Kind::Float)
                QCOMPARE(again.bytes.toHex(), hex);
        }
    }

    void messagePack()
    {
        int count = 0;
        for (const Datum &group : datumOf(read(u"msgpack/msgpack-test-suite.json"_s)).items) {
            for (const Datum &example : group.items) {
                const std::string &type = example.items[0].text;
                const Datum &expected = example.items[1];
                QByteArrayList spellings;
                for (const Datum &hex : example.find("msgpack")->items)
                    spellings += QByteArray::fromHex(hex.bytes());
                for (const QByteArray &bytes : std::as_const(spellings)) {
                    const Datum got = decodeValue(bytes, {"msgpack"}).datum;
                    QVERIFY2(type == "number"   ? got.toDouble() == expected.toDouble()
                             : type == "bignum" ? got.text == expected.text
                             : type == "binary" ? got.bytes() == QByteArray::fromHex(expected.bytes())
                             : type == "ext" || type == "timestamp" ? got.hasTag("ext")
                                                                    : got == expected,
                             bytes.toHex().constData());
                    QVERIFY2(spellings.contains(encodeValue({{"msgpack"}}, got).bytes),
                             bytes.toHex().constData());
                    ++count;
                }
            }
        }
        QVERIFY(count > 200);
    }

    void json()
    {
        int count = 0;
        for (QDirIterator files(m_folder.filePath(u"json"_s), {u"*.json"_s}, QDir::Files,
                                QDirIterator::Subdirectories);
             files.hasNext(); ++count) {
            const QByteArray bytes = read(files.next());
            QVERIFY2(!files.fileName().startsWith(decodeValue(bytes, {"json"}).error ? u"y_" : u"n_"),
                     qPrintable(files.fileName()));
            if (const ValueText shown = textOfValue(bytes, {"json"}); shown.isEditable)
                QCOMPARE(valueOfText(shown, shown.text + ' ').bytes, bytes);
        }
        QVERIFY(count >= 318);
    }

    void kubernetes()
    {
        for (const QString &kind : {u"pod"_s, u"job"_s}) {
            QByteArray stored = read(u"kubernetes/storage/%1.bin"_s.arg(kind));
            if (stored.endsWith('\n')) { // etcdctl has printed it
                const ValueText damaged = textOfValue(stored);
                stored.chop(1);
                QVERIFY(damaged.value.error &&
                        damaged.value.error->problem == DecodingProblem::TrailingContent);
                QCOMPARE(damaged.text, textOfValue(stored).text);
            }
            const ValueText shown = textOfValue(stored);
            QVERIFY(shown.isEditable);
            QVERIFY2(shown.subject.contains(u" default/pi"), qPrintable(shown.subject));
            const QByteArrayList got = leavesOf(decodeValue(shown.text, {"yaml"}).datum);
            const QByteArrayList expected = leavesOf(datumOf(read(u"kubernetes/json/%1.json"_s.arg(kind))));
            for (const QByteArray &leaf : got + expected)
                QVERIFY2(got.contains(leaf) && expected.contains(leaf), leaf.constData());
            QCOMPARE(retyped(stored, "Never", "Later", {"kubernetes-fields"}).bytes,
                     QByteArray(stored).replace("Never", "Later"));
        }
        // k8s.io/api has an object of each kind with all fields in its folder testdata.
        for (QDirIterator files(m_folder.filePath(u"kubernetes/testdata"_s), {u"*.pb"_s}); files.hasNext();) {
            const QByteArrayList got = leavesOf(decodeValue(read(files.next())).datum);
            for (const QByteArray &leaf : leavesOf(datumOf(read(files.filePath().chopped(2) + u"json"_s))))
                QVERIFY2(got.contains(leaf) || leaf.endsWith("=null"),
                         qPrintable(files.fileName() + QString::fromUtf8(leaf)));
        }
    }

    void storedObjectsAreWhatKubectlShows()
    {
        const QDir objects(dataPath(u"kubernetes/objects"_s));
        QStringList names = objects.entryList({u"*.bin"_s});
        names.removeOne(u"CustomResourceDefinition.bin"_s); // stored as v1beta1, which has another shape
        QVERIFY(names.size() > 50);
        // The stored version may be another, and null counts as absent.
        const auto compared = [](const Datum &object) {
            QByteArrayList all = leavesOf(object);
            all.removeIf([](const QByteArray &leaf) {
                return leaf.startsWith(".metadata.resourceVersion=") || leaf.startsWith(".apiVersion=") ||
                       leaf.endsWith("=null");
            });
            return all;
        };
        QByteArrayList differences;
        for (const QString &name : names) {
            const QByteArrayList got = compared(decodeValue(read(objects.filePath(name))).datum);
            const QByteArrayList expected =
                compared(datumOf(read(objects.filePath(name.chopped(3) + u"json"_s))));
            for (const QByteArray &leaf : got + expected) {
                if (!got.contains(leaf) || !expected.contains(leaf))
                    differences += name.toUtf8() + (got.contains(leaf) ? " has " : " lacks ") + leaf;
            }
        }
        QVERIFY2(differences.isEmpty(), differences.join('\n').constData());
    }

    void aCutObjectShowsOnlyWhatTheWholeOneHas()
    {
        const QByteArray pod = read(dataPath(u"kubernetes/objects/Pod.bin"_s));
        const QByteArrayList whole = leavesOf(decodeValue(pod).datum);
        for (qsizetype size = 100; size < pod.size() - 4; size += 7) {
            const ValueText cut = textOfValue(pod.first(size));
            QVERIFY(cut.value.error && cut.value.error->problem == DecodingProblem::UnexpectedEnd);
            QVERIFY(!cut.isEditable && cut.subject.startsWith(u"Pod "));
            for (const QByteArray &leaf : leavesOf(decodeValue(cut.text, {"yaml"}).datum))
                QVERIFY2(whole.contains(leaf) || leaf.endsWith("={}"), leaf.constData());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestFormatConformance, QCoreApplication)
#include "tst_formatconformance.moc"

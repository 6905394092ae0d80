// SPDX-License-Identifier: Apache-2.0
#include "core/base/wire.h"
#include "core/values/content/kubernetesobject.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/kubernetessamples.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QObject>
#include <QTest>

#include <algorithm>
#include <optional>

using namespace etcdscope;

/// Mutations of stored Kubernetes objects, and of their YAML.
class TestMutatedObjects : public QObject
{
    Q_OBJECT

    /// Whether one of the fields that follow the field at `offset` has the same number.
    static bool isInRepeatedField(const QByteArray &bytes, qsizetype offset)
    {
        std::optional<quint32> number;
        wire::Head field;
        for (const char *at = bytes.cbegin() + offset;
             wire::readHead(at, bytes.cend(), field) == wire::Outcome::Ok;) {
            if (number == field.field)
                return true;
            number = number.value_or(field.field);
            if (field.type == wire::Type::Length)
                at += std::min<quint64>(field.value, bytes.cend() - at);
        }
        return false;
    }

    static void compareWithTheDecoder(const QByteArray &bytes, const ObjectHead &head)
    {
        const ValueText shown = textOfValue(bytes, {"kubernetes"});
        (void)headOfObject(bytes);
        if (!bytes.startsWith("k8s")) {
            // An API server also reads YAML, and JSON that is not UTF-8.
            QVERIFY(head.defect || !shown.value.error ||
                    shown.value.error->problem == DecodingProblem::InvalidUtf8 ||
                    shown.value.error->problem == DecodingProblem::UnknownType);
            return;
        }
        QVERIFY(head.defect || !shown.value.error);
        if (head.defect && !shown.value.error) {
            // The decoder does not look into values, and it cuts a tag or a number that has too many bits.
            // Of a field that a message has twice, it reads only the last.
            const DecodingProblem problem = head.defect->error.problem;
            if (problem == DecodingProblem::WrongType && isInRepeatedField(bytes, head.defect->error.offset))
                return;
            QVERIFY(problem == DecodingProblem::InvalidQuantity || problem == DecodingProblem::MissingKind ||
                    problem == DecodingProblem::Malformed || head.defect->field.endsWith("fieldsV1"));
        }
    }

private slots:
    void examiningAgreesWithDecoding_data() { addStorageRows(samplePodJson); }

    void examiningAgreesWithDecoding()
    {
        QFETCH(const QByteArray, stored);
        parseMutations(stored, [](const QByteArray &bytes) {
            const ObjectHead head = examineObject(bytes);
            compareWithTheDecoder(bytes, head);
            return !head.defect;
        });
    }

    /// An API server refuses a field of the wrong type, even if the field comes again with the right one.
    void aWrongTypeIsADefectAlthoughTheFieldComesAgain()
    {
        const QByteArray envelope = QByteArray::fromHex("6b3873000a090a0276311203506f6412070a050a03776562");
        QVERIFY(!examineObject(envelope + QByteArray::fromHex("2200")).defect);
        const QByteArray bytes = envelope + QByteArray::fromHex("20012200");
        const ObjectHead head = examineObject(bytes);
        QVERIFY(head.defect && head.defect->error.problem == DecodingProblem::WrongType);
        compareWithTheDecoder(bytes, head);
    }

    void anAcceptedEditIsReadable_data() { addStorageRows(samplePodJson); }

    void anAcceptedEditIsReadable()
    {
        QFETCH(const QByteArray, stored);
        const ValueText shown = textOfValue(stored);
        parseMutations(shown.text, [&shown](const QByteArray &text) {
            const EncodedValue edited = valueOfText(shown, text);
            if (edited.error ? edited.error->line == 0 : examineObject(edited.bytes).defect.has_value())
                QTest::qFail("an error has no place, or an unreadable object was written", __FILE__,
                             __LINE__);
            return !edited.error;
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedObjects, QCoreApplication)
#include "tst_mutatedobjects.moc"

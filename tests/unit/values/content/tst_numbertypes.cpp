// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/fields.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;

/// An edit changes the value of a number or a boolean, and its type only where the user says so.
class TestNumberTypes : public QObject
{
    Q_OBJECT

    static QByteArray refusal(DecodingProblem problem)
    {
        return "problem " + QByteArray::number(int(problem));
    }

private slots:
    void widthsStay_data()
    {
        QTest::addColumn<QByteArrayList>("texts"); // format, stored, shown, typed, result
        const auto row = [](const QByteArrayList &texts) {
            QTest::newRow(texts.first(4).join(' ').simplified().constData()) << texts;
        };
        const QByteArray tooPrecise = refusal(DecodingProblem::TooPrecise);
        row({"msgpack", "91ca3fc00000", "1.5", "0.1", "91ca3dcccccd"});
        row({"msgpack", "91ca3dcccccd", "0.1\n", "0.2\n", "91ca3e4ccccd"});
        row({"msgpack", "91ca3fc00000", "1.5", "0.10000000149011612", "91ca3dcccccd"});
        row({"msgpack", "91ca3fc00000", "1.5", "0.123456789", tooPrecise});
        row({"msgpack", "91ca3fc00000", "1.5", "1e300", tooPrecise});
        row({"msgpack", "91ca3fc00000", "1.5", "float64(0.1)", "91cb3fb999999999999a"});
        row({"msgpack", "91cb3ff8000000000000", "1.5", "2.5", "91cb4004000000000000"});
        row({"msgpack", "91d200000005", "5", "6", "91d200000006"});
        row({"msgpack", "91d005", "5", "200", "91d100c8"});
        row({"msgpack", "91cf0000000000000005", "5", "6", "91cf0000000000000006"});
        row({"msgpack", "91cc05", "5", "-1", "91ff"});
        row({"cbor", "81fa3fc00000", "1.5", "0.1", "81fa3dcccccd"});
        row({"cbor", "81fa3fc00000", "1.5", "Infinity", "81fa7f800000"});
        row({"cbor", "81fa3fc00000", "1.5", "0.123456789", tooPrecise});
        row({"cbor", "81f93e00", "1.5", "2.5", "81f94100"});
        row({"cbor", "81f93e00", "1.5", "0.1", tooPrecise});
        row({"cbor", "81f93e00", "1.5", "float64(0.1)", "81fb3fb999999999999a"});
        row({"cbor", "81f97e00", "NaN", "0.1", "81fb3fb999999999999a"});
        row({"protobuf", "0d05000000", "5", "6", "0d06000000"});
    }

    void widthsStay()
    {
        QFETCH(const QByteArrayList, texts);
        const EncodedValue edited = retyped(QByteArray::fromHex(texts[1]), texts[2], texts[3], {texts[0]});
        QCOMPARE(edited.error ? refusal(edited.error->problem) : edited.bytes.toHex(), texts[4]);
    }

    void cellsKeepTheirType_data()
    {
        QTest::addColumn<QByteArrayList>("texts"); // format, stored, typed, result
        const auto row = [](const QByteArrayList &texts) {
            QTest::addRow("%s %s %s", texts[0].constData(), texts[1].toPercentEncoding().constData(),
                          texts[2].constData())
                << texts;
        };
        const QByteArray noBoolean = refusal(DecodingProblem::NotABoolean);
        row({"json", R"({"x":true})", "90", noBoolean});
        row({"json", R"({"x":true})", "yes", noBoolean});
        row({"json", R"({"x":true})", "false", R"({"x":false})"});
        row({"json", R"({"x":true})", R"("90")", R"({"x":"90"})"});
        row({"json", R"({"x":1})", "true", refusal(DecodingProblem::NotANumber)});
        row({"json", R"({"x":1})", "1.5", R"({"x":1.5})"});
        row({"yaml", "x: yes\n", "90", noBoolean});
        row({"yaml", "x: yes\n", "no", "x: no\n"});
        row({"msgpack", "\x81\xa1x\xc3", "90", noBoolean});
        row({"msgpack", "\x81\xa1x\x01", "1.5", refusal(DecodingProblem::NotAnInteger)});
        row({"msgpack", "\x81\xa1x\xca\x3e\x4c\xcc\xcd", "0.1", "\x81\xa1x\xca\x3d\xcc\xcc\xcd"});
    }

    void cellsKeepTheirType()
    {
        QFETCH(const QByteArrayList, texts);
        const EncodedValue edited = withField(decodeValue(texts[1], {texts[0]}), {"x"}, texts[2], false);
        QCOMPARE(edited.error ? refusal(edited.error->problem) : edited.bytes, texts[3]);
    }
};

ETCDSCOPE_TEST_MAIN(TestNumberTypes, QCoreApplication)
#include "tst_numbertypes.moc"

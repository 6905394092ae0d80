// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"
#include "tests/support/mutatedbytes.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Values that are made to do harm, and random mutations. $ETCDSCOPE_FUZZ_RUNS says how many each decoder
/// gets. tests/fuzz runs this class with sanitizers.
class TestHostileValues : public QObject
{
    Q_OBJECT

private slots:
    void areRefused()
    {
        using enum DecodingProblem;
        const auto problem = [](const QByteArray &bytes, const Encoding &encoding) {
            const auto error = decodeValue(bytes, encoding, {.bytes = 1'000'000, .items = 100'000}).error;
            return error ? std::optional(error->problem) : std::nullopt;
        };
        for (const auto &[format, byte] :
             {std::pair{"cbor", '\x81'}, {"cbor", '\xc6'}, {"msgpack", '\x91'}, {"json", '['}, {"yaml", '['}})
            QCOMPARE(problem(QByteArray(1'000'000, byte), {format}), TooDeep);
        QCOMPARE(problem('N' + QByteArray(50'000, '\x85') + '.', {"pickle"}), TooDeep);
        QCOMPARE(problem('N' + QByteArray("2\x86").repeated(100) + '.', {"pickle"}), Repetitive);
        for (const auto &[format, hex] : {std::pair{"cbor", "5b7fffffffffffffff"},
                                          {"cbor", "9affffff00"},
                                          {"msgpack", "ddffffffff"},
                                          {"protobuf", "0affffffff0f"},
                                          {"pickle", "8effffffffffffffff"}})
            QVERIFY2(problem(QByteArray::fromHex(hex), {format}), hex);
        for (const char *wrapper : {"gzip", "zlib", "zstd", "lz4", "snappy"})
            QCOMPARE(problem(wrapValue({{"binary", {wrapper}}}, QByteArray(2'000'000, '\0')), {}), TooLarge);
        QCOMPARE(decodeValue("k8s:enc:aescbc:v1:key1:\xff\xfe").error.value_or(DecodingError()).detail,
                 u"aescbc:key1"_s);
    }

    void mutationsDoNoHarm_data()
    {
        QTest::addColumn<Encoding>("encoding");
        QTest::addColumn<QByteArray>("seed");
        const auto row = [](const char *name, const Encoding &encoding, const QByteArray &text) {
            const QByteArray seed = encodeValue({encoding}, datumOf(text)).bytes;
            QTest::newRow(name) << encoding << seed;
            return seed;
        };
        const QByteArray map = R"({"a": [1, -300, 1.5, null, true], "ü": {"a": "text"}, "c": )";
        row("json", {"json"}, map + "\"\\n\"}");
        row("cbor", {"cbor"}, map + "[1(5), h'00', simple(3)]}");
        row("msgpack", {"msgpack"}, map + "ext(1, h'00')}");
        row("pickle", {"pickle"}, map + "object(\"m:C\", tuple(h'ff', 99999999999), items([1]), {})}");
        QTest::newRow("pickle 0") << Encoding{"pickle"}
                                  << "(dp0\nVa\\u00fc\np1\n(lp2\nI1\naF1.5\nag1\naS'x'\naL5L\nas."_ba;
        QTest::newRow("pickle 4")
            << Encoding{"pickle"}
            << QByteArray::fromHex(
                   "80049519000000000000005d94288c016d948c014393298194 8f284b0190 6801 4b05 652e");
        QTest::newRow("yaml") << Encoding{"yaml"}
                              << "# ü\na: &x [1, {b: 'c'}]\nd: *x\ne: |\n  f\ng:\n- !t \"h\"\n"_ba;
        const QByteArray message = row(
            "protobuf", protobufOrder(),
            R"({"customer": "a", "sizes": [1, 2], "lines": [{"price": 1}], "stock": {"k": 1}, "voucher": 2})");
        QTest::newRow("protobuf by number") << Encoding{"protobuf"} << message;
        const QByteArray buffer = row("flatbuffers", flatOrder(), flatOrderText);
        QTest::newRow("flatbuffers by number") << Encoding{"flatbuffers"} << buffer;
        const QByteArray pod =
            QByteArray("k8s\0", 4) +
            encodeValue(
                {{"protobuf"}},
                datumOf(
                    R"({1: {1: "v1", 2: "Pod"}, 2: {1: {1: "a", 8: {1: 5}, 11: {1: "k", 2: "v"}, 17: {7: {1: "{}"}}}, 2: {1: {2: {1: {1: "/"}}}}}})"))
                .bytes;
        for (const char *format : {"kubernetes", "kubernetes-fields"})
            QTest::newRow(format) << Encoding{format} << pod;
        for (const char *format :
             {"text", "binary", "oid", "uuid", "timestamp", "oid-set", "uuid-set", "string-set"})
            QTest::newRow(format) << Encoding{format} << QByteArray(format[0] == 'u' ? 16 : 8, '\0');
        for (const ValueWrapper &wrapper : valueWrappers())
            row(wrapper.id, {"cbor", {wrapper.id}}, map + map + "1}}");
        QTest::newRow("Shift-JIS") << Encoding{"json", {"Shift-JIS"}}
                                   << QByteArray("[\"\x87\x90\x81\xe0\xed\x40\x83\x5c\",\r\n1]");
        QTest::newRow("GB 18030") << Encoding{"", {"GB 18030"}} << QByteArray("k=\xb6\xa9\x94\x39\xfc\x36\n");
        QTest::newRow("UTF-16") << Encoding() << QByteArray::fromHex("fffe5b0022003dd800de22005d00");
        QTest::newRow("snappy frames")
            << Encoding{"text", {"snappy"}}
            << QByteArray::fromHex("ff060000734e61507059 010d0000 e5b08ac7 313233343536373839");
    }

    void mutationsDoNoHarm()
    {
        QFETCH(Encoding, encoding);
        QFETCH(QByteArray, seed);
#ifdef Q_OS_WIN
        if (QTest::currentDataTag() == "GB 18030"_ba && !recodeToUtf8("\xd6\xd0", Charset::Gb18030).ok())
            QSKIP("this system lacks the code page of GB 18030");
#endif
        QVERIFY(!seed.isEmpty() && !decodeValue(seed, encoding).error);
        QRandomGenerator random(testSeed(1));
        QByteArrayList valid(64, seed);
        const DecodingLimits limits{.bytes = 100'000, .items = 5'000};
        for (int run = std::max(3'000, qEnvironmentVariableIntValue("ETCDSCOPE_FUZZ_RUNS")); run > 0; --run) {
            const QByteArray bytes =
                mutatedBytes(random.bounded(4) == 0 ? seed : valid[random.bounded(64)], random);
            const ValueText shown = textOfValue(bytes, encoding, limits);
            if (run % 16 == 0)
                (void)textOfValue(bytes, {}, limits);
            if (!shown.value.error && bytes.size() < 2 * seed.size())
                valid[random.bounded(64)] = bytes;
            if (!shown.isEditable || run % 4 != 0)
                continue;
            if (shown.syntax == TextSyntax::Notation ||
                (shown.syntax == TextSyntax::Json && !shown.value.error))
                QVERIFY2(valueOfText(shown, shown.text + ' ').bytes == bytes, bytes.toHex().constData());
            const EncodedValue edited = valueOfText(shown, mutatedBytes(shown.text, random));
            QVERIFY2(edited.error || shown.syntax != TextSyntax::Notation ||
                         !decodeValue(edited.bytes, encoding).error,
                     bytes.toHex().constData());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestHostileValues, QCoreApplication)
#include "tst_hostilevalues.moc"

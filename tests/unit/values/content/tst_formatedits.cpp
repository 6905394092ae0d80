// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// One token is changed. The result has to equal what the format's own library writes, byte for byte.
class TestFormatEdits : public QObject
{
    Q_OBJECT

    static constexpr const char *noWriters = "needs Python, protoc, flatc, zstd and lz4";

    /// The bytes of a Python expression.
    static QByteArray python(const QByteArray &expression)
    {
        return outputOf("/usr/bin/python3 -",
                        "import base64, cbor2, gzip, json, msgpack, pickle, snappy, struct, sys, uuid, zlib\n"
                        "class User:\n def __init__(s, **k): s.__dict__.update(k)\n"
                        "v = {'name': 'ada ü', 'age': 41, 'low': -70000, 'rate': 1.5, 'tags': ['tea', None, "
                        "True], 'in': {'age': 2}}\n"
                        "sys.stdout.buffer.write(" +
                            expression + ")");
    }

private slots:
    void initTestCase()
    {
#ifndef Q_OS_WIN
        if (python("b'1'").isEmpty() || outputOf("which flatc protoc zstd lz4").isEmpty())
            QSKIP("the other writers are not installed, see ./dev");
#endif
    }

    void jsonKeepsItsStyle_data()
    {
        QTest::addColumn<QByteArrayList>("texts"); // stored, from, to, result
        const auto row = [](const char *name, const QByteArrayList &texts) { QTest::newRow(name) << texts; };
        row("a digit", {"{ \"a\" :1.10 ,\t\"\\u0062\":[ 80 ] }\r\n", "80", "81",
                        "{ \"a\" :1.10 ,\t\"\\u0062\":[ 81 ] }\r\n"});
        row("minified", {"{\"a\":1}", "1", "1,\n  \"b\": [2, 3]", "{\"a\":1,\"b\":[2,3]}"});
        row("spaced", {"{\"a\": 1}", "1", "1,\"b\":2", "{\"a\": 1, \"b\": 2}"});
        row("tabs", {"{\r\n\t\"a\": 1\r\n}", "1", "1,\"b\":{\"c\":2}",
                     "{\r\n\t\"a\": 1,\r\n\t\"b\": {\r\n\t\t\"c\": 2\r\n\t}\r\n}"});
        row("a list in a line", {"{\n \"a\": [1]\n}", "1", "1,\n2", "{\n \"a\": [1, 2]\n}"});
        row("removed", {"[\n    1,\n    2\n]", ",\n  2", "", "[\n    1\n]"});
        row("only white space", {"[1,2]", "1", "\n\n1 ", "[1,2]"});
        row("no comma", {"[1,2]", ",", "", "[1 2]"});
        row("an open string", {"[\"a\",2]", "a\"", "a", "[\"a,\n2]"});
        row("a byte order mark", {"\xef\xbb\xbf[1]", "1", "2", "\xef\xbb\xbf[2]"});
    }

    void jsonKeepsItsStyle()
    {
        QFETCH(QByteArrayList, texts);
        QCOMPARE(retyped(texts[0], texts[1], texts[2]).bytes, texts[3]);
    }

    void minifiedJsonDiffersByMember()
    {
        const QByteArray rest = ",\"text\":\"" + QByteArray(100, 'x') + "\"}";
        for (const QByteArray start : {"{\"a\":2", "{\"a\":2x"}) {
            const Difference difference = readableDifference("{\"a\":1" + rest, start + rest);
            QCOMPARE(difference.leftLines.size(), 4);
            QCOMPARE(difference.added, 1);
        }
        QVERIFY(!readableDifference("{\"a\":1" + rest, "{\"a\": 1" + rest).isEmpty());
    }

    void asPythonWrites_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::newRow("cbor2.dumps(V)") << "CBOR"_ba;
        QTest::newRow("msgpack.packb(V)") << "MessagePack"_ba;
        for (int protocol = 0; protocol <= 5; ++protocol)
            QTest::addRow("pickle.dumps(User(**V), %d)", protocol) << "Pickle"_ba;
        QTest::newRow("gzip.compress(json.dumps(V).encode(), mtime=7)") << "gzip > JSON"_ba;
        QTest::newRow("zlib.compress(cbor2.dumps(V))") << "zlib > CBOR"_ba;
        QTest::newRow("snappy.compress(pickle.dumps(V, 2))") << "Snappy > Pickle"_ba;
        QTest::newRow("base64.encodebytes(zlib.compress(msgpack.packb(V), 9))")
            << "Base64 > zlib > MessagePack"_ba;
    }

    void asPythonWrites()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        QFETCH(QByteArray, name);
        const QByteArray writer = QTest::currentDataTag();
        const auto written = [&writer](const QByteArray &changes) {
            return python(QByteArray(writer).replace('V', "dict(v, " + changes + ')'));
        };
        const QByteArray value = written("");
        QCOMPARE(encodingName(decodeValue(value).encoding).toUtf8(), name);
        QCOMPARE(retyped(value, "41", "-5000000000").bytes, written("age=-5000000000"));
        QCOMPARE(retyped(value, "ada", "grace").bytes, written("name='grace ü'"));
        QCOMPARE(retyped(value, "1.5", "0.10").bytes,
                 name.endsWith("JSON")
                     ? python("gzip.compress(json.dumps(v).replace('1.5', '0.10').encode(), mtime=7)")
                     : written("rate=0.1"));
        const EncodedValue grown = retyped(value, "true", "true, [300]");
        if (writer.endsWith(", 0)") || writer.endsWith(", 1)"))
            QCOMPARE(grown.error.value_or(DecodingError()).problem, DecodingProblem::OnlyScalars);
        else
            QCOMPARE(grown.bytes, written("tags=['tea', None, True, [300]]"));
    }

    void otherCompressorsReadWhatWasWritten()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        for (const QByteArray program : {"zstd", "lz4", "gzip"}) {
            const QByteArray twoFrames = outputOf(program + " -c", "[41,") + outputOf(program + " -c", " 2]");
            QCOMPARE(outputOf(program + " -dc", retyped(twoFrames, "41", "42").bytes), "[42, 2]");
            QVERIFY(decodeValue(twoFrames.chopped(3)).error);
        }
        // The checksum is CRC-32C's check value e3069283, masked.
        const QByteArray framed = QByteArray::fromHex("ff060000734e61507059 010d0000 e5b08ac7") + "123456789";
        QCOMPARE(textOfValue(retyped(framed, "9", "0").bytes).text, "123456780");
    }

    void oddEncodingsStay()
    {
        QCOMPARE(encodeValue(decodeValue(QByteArray::fromHex("83 f93c00 1802 07")), datumOf("[0, 1.0, 2, 8]"))
                     .bytes.toHex(),
                 "8400f93c00180208");
        QCOMPARE(
            retyped(QByteArray::fromHex("bf 7f6161ff 190001 6162 9802 f93c00 07 ff"), "7", "8").bytes.toHex(),
            "bf7f6161ff19000161629802f93c0008ff");
        QCOMPARE(retyped(QByteArray::fromHex("dc0003 d10001 ca3fc00000 07"), "7", "8").bytes.toHex(),
                 "dc0003d10001ca3fc0000008");
        QCOMPARE(retyped(QByteArray::fromHex("2807 0a0161 188100 0a0162"), "7", "8").bytes.toHex(),
                 "28080a01611881000a0162");
    }

    void aPickleIsOnlyData()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        QCOMPARE(notationLine(decodeValue("cos\nsystem\n(S'exit'\ntR.", {"pickle"}).datum),
                 "call(\"os:system\", tuple(\"exit\"))");
        for (const QByteArray protocol : {"2", "4"}) {
            const auto written = [&](const QByteArray &more) {
                return python("pickle.dumps([b'\\xff\\0a', {5}, (1, 2), uuid.UUID(int=2**127), -2**70, 41" +
                              more + "], " + protocol + ')');
            };
            QCOMPARE(retyped(written(""), " 41", " 41, 2").bytes, written(", 2"));
        }
        const QByteArray shared = python("pickle.dumps([v, v, 99], 4)");
        const DecodingError parted = retyped(shared, "41", "42").error.value_or(DecodingError());
        QCOMPARE(parted.problem, DecodingProblem::SharedPart);
        QCOMPARE(parted.line, 4);
        QCOMPARE(retyped(shared, "99", "98").bytes, python("pickle.dumps([v, v, 98], 4)"));
    }

    void yamlKeepsItsComments()
    {
        const QByteArray text =
            "# grüße 🦊\r\nname: 'ada' # who\r\nport:   80\r\nland: de\r\nsafe: yes\r\n";
        QCOMPARE(
            encodeValue(decodeValue(text),
                        datumOf("{\"name\": \"it's\", \"port\": 81, \"land\": \"no\", \"safe\": \"no\"}"))
                .bytes,
            "# grüße 🦊\r\nname: 'it''s' # who\r\nport:   81\r\nland: \"no\"\r\nsafe: no\r\n");
        QCOMPARE(damageOf(text, "a: 1\nb: c: d\n").value_or(DecodingError()).line, 2);
    }

    void aSchemaImportsTheWellKnownTypes()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"all.proto"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("syntax = 'proto3';\n");
        for (const char *name : {"any", "api", "descriptor", "duration", "empty", "field_mask",
                                 "source_context", "struct", "timestamp", "type", "wrappers"})
            file.write("import 'google/protobuf/"_ba + name + ".proto';\n");
        file.write("message All { google.protobuf.Int32Value count = 1; }");
        file.close();
        const Datum all =
            decodeValue(QByteArray::fromHex("0a020807"), {"protobuf", {}, file.fileName(), u"All"_s}).datum;
        QVERIFY(all.find("count") && all.find("count")->find("value"));
    }

    void aSchemaThatWindowsHasSaved()
    {
        const QTemporaryDir folder;
        const auto save = [&folder](const char *name, QStringView text) {
            QFile file(folder.filePath(QLatin1String(name)));
            const QString marked = QChar::ByteOrderMark + text.toString();
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(reinterpret_cast<const char *>(marked.utf16()), 2 * marked.size());
        };
        save("part.proto", u"syntax = 'proto3'; // größer\rmessage Part { string name = 1; }\r");
        save("whole.proto",
             u"syntax = 'proto3';\r\nimport 'part.proto';\r\nmessage Whole { Part part = 1; }");
        const Encoding schema{
            "protobuf", {}, folder.filePath(QStringLiteral("whole.proto")), QStringLiteral("Whole")};
        const Datum whole = decodeValue(QByteArray::fromHex("0a030a0178"), schema).datum;
        QVERIFY(whole.find("part") && whole.find("part")->find("name"));
    }

    void asProtocWrites()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        const QByteArray text = "customer: 'ada' delta: -41 sizes: [1, 300] lines { sku: 'tea' price: 4.2 } "
                                "stock { key: 'k' value: 77 } state: PAID placed { seconds: 5 } card: 'x'";
        const QByteArray unknown = QByteArray::fromHex("a00609");
        const auto written = [&](const QByteArray &from, const QByteArray &to) {
            return outputOf("protoc --encode=shop.Order order.proto", QByteArray(text).replace(from, to)) +
                   unknown;
        };
        const QByteArray value = written("ada", "ada");
        for (const auto &[from, to] : {std::pair{"ada", "grace"},
                                       {"-41", "9000"},
                                       {"300", "300, -2"},
                                       {"4.2", "0.1"},
                                       {"77", "-1"},
                                       {"PAID", "SENT"}})
            QCOMPARE(retyped(value, from, to, protobufOrder()).bytes, written(from, to));
        QCOMPARE(retyped(value, "tea", "coffee").bytes, written("tea", "coffee")); // by number
        for (const auto &[from, to] : {std::pair{"-41", "3000000000"},
                                       {"PAID", "LOST"},
                                       {"delta", "other"},
                                       {"\"delta\": -41", "\"voucher\": 1"}})
            QVERIFY2(retyped(value, from, to, protobufOrder()).error, to);

        const QTemporaryDir folder;
        Encoding compiled = protobufOrder();
        compiled.schemaFile = folder.filePath(u"set.pb"_s);
        (void)outputOf("protoc order.proto -o " + compiled.schemaFile.toUtf8());
        QCOMPARE(textOfValue(value, compiled).text, textOfValue(value, protobufOrder()).text);
        compiled.schemaFile += u'x';
        QCOMPARE(decodeValue(value, compiled).error.value_or(DecodingError()).problem,
                 DecodingProblem::NoSchema);
    }

    void asFlatcWrites()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        const QTemporaryDir folder;
        const auto written = [&](const QByteArray &from, const QByteArray &to) {
            return outputOf("cp order.fbs " + folder.path().toUtf8() + " && cd " + folder.path().toUtf8() +
                                " && cat >v.json && flatc -b --schema order.fbs && flatc -b order.fbs v.json "
                                "&& cat v.bin",
                            QByteArray(flatOrderText).replace(from, to));
        };
        const QByteArray value = written("ada", "ada");
        QVERIFY(notationLine(decodeValue(value).datum).startsWith("{0: \"ada\", 1: 41"));
        Encoding compiled = flatOrder();
        compiled.schemaFile = folder.filePath(u"order.bfbs"_s);
        for (const Encoding &encoding : {flatOrder(), compiled}) {
            QCOMPARE(notationLine(decodeValue(value, encoding).datum), flatOrderText);
            for (const auto &[from, to] : {std::pair{"41", "-7"}, {"ada", "grace"}, {"Paid", "Sent"}})
                QCOMPARE(retyped(value, from, to, encoding).bytes, written(from, to));
            QVERIFY(retyped(value, "-2", "40000", encoding).error);
        }
    }

    void simpleValuesOfTypedTables()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noWriters);
        for (const auto &[format, text, expression] :
             {std::tuple{"oid", "7", "struct.pack('>Q', 7)"},
              {"oid-set", "[1, 2]", "struct.pack('>QQ', 1, 2)"},
              {"timestamp", "\"1969-12-31T23:59:59.999999999Z\"", "struct.pack('>q', -1)"},
              {"string-set", "[\"a\", \"b\"]", "b'a\\0b'"},
              {"uuid-set", "[\"00000000-0000-0000-0000-00000000002a\"]", "uuid.UUID(int=42).bytes"},
              {"pickle", "{\"ab\": [1]}", "pickle.dumps({'ab': [1]}, 2)"}}) {
            QCOMPARE(notationLine(decodeValue(python(expression), {format}).datum), text);
            QCOMPARE(encodeValue({{format}}, datumOf(text)).bytes, python(expression));
        }
    }

    void aQuantityThatKubernetesCannotReadIsRefused()
    {
        const Encoding fields{"kubernetes-fields"};
        const QByteArray pod =
            QByteArray("k8s\0", 4) +
            encodeValue(
                {{"protobuf"}},
                datumOf(
                    "{1: {1: \"v1\", 2: \"Pod\"}, 2: {2: {2: {8: {1: {1: \"memory\", 2: {1: \"1Gi\"}}}}}}}"))
                .bytes;
        for (const char *text : {"2Gi", "1.5G", "500m", "12e6", "7"})
            QVERIFY2(decodeValue(retyped(pod, "1Gi", text, fields).bytes).datum.find("spec"), text);
        for (const char *text : {"2GB", "2 Gi", "2K", "1,5Gi", ""}) {
            const EncodedValue edited = retyped(pod, "1Gi", text, fields);
            QVERIFY2(edited.error && edited.error->problem == DecodingProblem::InvalidQuantity, text);
            QVERIFY(edited.error->line > 1);
        }
        QCOMPARE(retyped(QByteArray(pod).replace("1Gi", "2GB"), "2GB", "1Gi", fields).bytes, pod);
    }

    void ordinaryTextsAreNotDecoded()
    {
        for (const char *text : {"", "42", "administrator", "(none).", "Note: this\nis prose.",
                                 "0123456789abcdef", "[section]", "x^2 + y^2 = 1"})
            QVERIFY2(decodeValue(text).encoding.isBare("text"), text);
    }
};

ETCDSCOPE_TEST_MAIN(TestFormatEdits, QCoreApplication)
#include "tst_formatedits.moc"

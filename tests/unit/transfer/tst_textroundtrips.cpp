// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportformat.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/unit/transfer/textimport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <functional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Seeded keys and values are written in each text format, and have to come back with the same bytes.
class TestTextRoundTrips : public QObject
{
    Q_OBJECT

    using Cause = ImportFault::Cause;
    using Keys = std::vector<ImportedKey>;

    /// Of pieces that mean something in one of the formats.
    static QByteArray randomText(QRandomGenerator &random)
    {
        static const QByteArrayList pieces =
            QByteArray(
                "a§b c§ §  §\n§\n\n§\r\n§\r§\t§,§;§|§\"§'§''§=§+§-§@§#§: §:§- §\\§\\x41§\\n§$X§!§*§&§yes§010§"
                "1e3§null§~§<<§---§...§{§}§[§]§ü§订§😀§\u2028§\xc2\x85§h'00'§key§```")
                .replace("§", "\x01")
                .split('\x01');
        QByteArray text;
        for (int left = random.bounded(7); left > 0; --left)
            text += pieces[random.bounded(pieces.size())];
        return text;
    }

    static QByteArray randomBytes(QRandomGenerator &random)
    {
        QByteArray bytes;
        for (int left = random.bounded(12); left > 0; --left)
            bytes += char(random.bounded(256));
        return bytes;
    }

    static QByteArray randomJson(QRandomGenerator &random)
    {
        const QString text = QString::fromUtf8(randomText(random));
        const QJsonObject object{{text, QJsonArray{text, 1.5, -7, true, QJsonValue(), QJsonObject()}},
                                 {u"n"_s, QJsonObject{{u"1"_s, text}}}};
        const QByteArray compact = QJsonDocument(object).toJson(QJsonDocument::Compact);
        const QByteArrayList forms{compact,
                                   compact + '\n',
                                   QJsonDocument(object).toJson(),
                                   ' ' + compact,
                                   "{\"a\": [1.0, 1E5, -0], \"a\": 12345678901234567890123}",
                                   "[\n  \"\\u00fc\\/\",\n  []\n]"};
        return forms[random.bounded(forms.size())];
    }

    static QByteArray randomStoredValue(QRandomGenerator &random)
    {
        static const QByteArrayList samples{"[db]\nport = 5432\n",
                                            "<a b='1'>x</a>",
                                            "a.b=1\r\nc: 2",
                                            "A=\"1\"\n",
                                            "a: 1\nb: [x]\n",
                                            "{\"a\": 1, // why\n}",
                                            "{\"a\":\"\\ud83d\"}",
                                            "city=Z\xfcrich",
                                            "\xef\xbb\xbf{}",
                                            "\xef\xbb\xbftext",
                                            "\x1b[0m\x1a\x7f",
                                            "\xef\xbf\xbe",
                                            QByteArray("a\0b\0c\0", 6),
                                            QByteArray(300, '\0'),
                                            "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
                                            wrapValue({{"text", {"gzip"}}}, "hello")};
        switch (random.bounded(6)) {
        case 0:
            return randomBytes(random);
        case 1:
            return randomJson(random);
        case 2:
            return randomText(random).repeated(random.bounded(20) == 0 ? 20'000 : 1);
        case 3:
            return randomText(random);
        default:
            return samples[random.bounded(samples.size())];
        }
    }

    static QByteArray randomFormat(QRandomGenerator &random)
    {
        static const QByteArrayList formats{"text", "json",       "yaml", "toml",   "xml",
                                            "ini",  "properties", "env",  "binary", "cbor"};
        return formats[random.bounded(formats.size())];
    }

    /// The files are larger than a piece of TextInput, so that its cuts fall everywhere.
    static Keys randomKeys(quint32 seed, QByteArray (*name)(QRandomGenerator &),
                           QByteArray (*value)(QRandomGenerator &))
    {
        QRandomGenerator random(testSeed(seed));
        Keys keys(5'000);
        for (size_t i = 0; i < keys.size(); ++i) {
            keys[i].key = name(random) + '_' + QByteArray::number(qint64(i)) + '_';
            keys[i].key += name(random);
            keys[i].value = value(random);
        }
        return keys;
    }

    static QByteArray exported(ExportFormat &format, const Keys &keys)
    {
        SourcePart part;
        QByteArray text = format.head({}, {.keys = qint64(keys.size())});
        for (const ImportedKey &key : keys) {
            part.keys.append(key.key, key.value,
                             {.kind = key.isDirectory ? Entry::Kind::Directory : Entry::Kind::Value});
            part.seconds.push_back(key.seconds);
            format.append(text, part, part.keys.size() - 1);
        }
        return text;
    }

    static void compare(const TextImport &read, const Keys &keys)
    {
        for (size_t i = 0; i < std::min(keys.size(), read.keys.size()); ++i) {
            QCOMPARE(read.keys[i].key, keys[i].key);
            QCOMPARE(read.keys[i].value, keys[i].value);
            QCOMPARE(read.keys[i].seconds, keys[i].seconds);
            QCOMPARE(read.keys[i].isDirectory, keys[i].isDirectory);
        }
        QVERIFY2(!read.fault, read.text().constData());
        QCOMPARE(read.keys.size(), keys.size());
    }

    static void compareWritten(const Keys &keys, const char *name, QByteArray text,
                               const std::function<QByteArray(const ImportedKey &)> &write)
    {
        for (const ImportedKey &key : keys)
            text += write(key);
        compare(TextImport(text, name), keys);
    }

    static void addExports()
    {
        QTest::addColumn<bool>("isYaml");
        QTest::newRow("CSV") << false;
        QTest::newRow("YAML") << true;
    }

private slots:
    void ourExports_data() { addExports(); }

    void ourExports()
    {
        QFETCH(const bool, isYaml);
        const auto name = [](QRandomGenerator &random) {
            return random.bounded(4) == 0 ? randomBytes(random)
                                          : randomText(random).repeated(random.bounded(9));
        };
        Keys keys = randomKeys(1, name, [](QRandomGenerator &random) {
            const int kind = random.bounded(8);
            // No format begins with this byte.
            return kind == 0  ? '\xff' + ('\xff' + randomBytes(random))
                   : kind < 3 ? randomJson(random)
                              : randomText(random);
        });
        keys[1].seconds = 60;
        keys[2].seconds = SourcePart::ended;
        keys.push_back({.key = "/empty/", .isDirectory = true, .seconds = 5});
        keys.push_back({.key = "/settings", .value = "a: 1 # one\nb: [x]\n"});
        // A few texts are protobuf by chance, and would be shown decoded.
        std::erase_if(keys, [](const ImportedKey &key) {
            const Encoding found = decodeValue(key.value).encoding;
            return !found.wrappers.isEmpty() || (!decoderOf(found.format).isText && found.format != "binary");
        });
        QVERIFY(keys.size() > 4'900);
        const QByteArray text = exported(*(isYaml ? yamlFormat : csvFormat)({}), keys);
        compare(TextImport(text, "export"), keys);
    }

    void everyExportComesBackOrWarns_data()
    {
        QTest::addColumn<QByteArray>("ending");
        for (const char *ending : {"jsonl", "csv", "yaml"})
            QTest::newRow(ending) << QByteArray(ending);
    }

    /// Many small files, because the format and the character set are recognised from a file's start.
    void everyExportComesBackOrWarns()
    {
        QFETCH(const QByteArray, ending);
        int warnings = 0;
        const int files = 400 * std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
        for (int seed = 0; seed < files; ++seed) {
            QRandomGenerator random(testSeed(seed));
            FormatRules rules;
            Keys keys(1 + random.bounded(3));
            for (size_t i = 0; i < keys.size(); ++i) {
                keys[i].key =
                    (random.bounded(3) == 0 ? randomBytes(random) : randomText(random)) + char('a' + i);
                keys[i].value = randomStoredValue(random);
                if (random.bounded(3) == 0)
                    rules.set({keyPattern(keys[i].key), {randomFormat(random)}});
            }
            const auto format = ending == "csv"    ? csvFormat(rules)
                                : ending == "yaml" ? yamlFormat(rules)
                                                   : jsonLinesFormat();
            const QByteArray text = exported(*format, keys);
            const TextImport read(text, QByteArray("export." + ending).constData());
            if (format->decodedExports().count == 0) {
                compare(read, keys);
            } else {
                ++warnings;
                QVERIFY2(read.fault && read.fault->cause == Cause::DecodedValue, text.left(500).constData());
                QCOMPARE(read.fault->detail, format->decodedExports().firstFormat);
                QCOMPARE(keys.at(read.keys.size()).key, format->decodedExports().firstKey);
            }
            QVERIFY2(!QTest::currentTestFailed(),
                     ("seed " + QByteArray::number(seed) + ": " + text.left(500)).constData());
        }
        QCOMPARE(warnings > 0, ending != "jsonl");
        QVERIFY(warnings < files / 3);
    }

    void theApostrophesOfOurCsvExportAreRemoved()
    {
        QFile file(dataPath(u"inputs/everyday/own-export.csv"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        QCOMPARE(TextImport(text, "own-export.csv").text(),
                 "/cs/ca=-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n|/cs/cron=@daily|"
                 "/cs/doc=---\na: 1\n|/cs/jvm=-Xmx2g|/cs/list=- a\n- b\n|/cs/n=-5|/cs/phone=+49 30 "
                 "1234|/cs/x=plain");
        QCOMPARE(TextImport(text, "own-export.csv", {.removesGuards = false}).keys.at(1).value, "'@daily");
    }

    void decodedValuesAreRefused_data() { addExports(); }

    void decodedValuesAreRefused()
    {
        QFETCH(const bool, isYaml);
        const Keys keys{{"/a", "1"}, {"/b", wrapValue({{"text", {"gzip"}}}, "hello")}};
        const TextImport read(exported(*(isYaml ? yamlFormat : csvFormat)({}), keys), "export");
        QCOMPARE(read.text(), TextImport::refusal(Cause::DecodedValue, isYaml ? 5 : 3));
        QCOMPARE(read.fault->detail, u"gzip > Text");
    }

    void editedJsonOfAYamlExportCounts()
    {
        const Keys keys{{"/a", "{\n  \"max\": 7\n}\n"}, {"/b", "{\"max\" : 7}"}};
        QByteArray text = exported(*yamlFormat({}), keys);
        QCOMPARE(TextImport(text.replace("max: 7", "max: 8"), "export").text(),
                 "/a={\n  \"max\": 8\n}\n|/b={\"max\":8}");
    }

    void notesCountWhereverTheHeadIs()
    {
        const QByteArray text = exported(*yamlFormat({}), {{"/a", "{\"max\":7}"}});
        for (const QByteArray &edited : {QByteArray("---\n" + text), text.mid(text.lastIndexOf('#'))})
            QCOMPARE(TextImport(edited, "export").text(), "/a={\"max\":7}");
    }

    void exportsOfEarlierReleases()
    {
        const TextImport table("key,value,format,revision,ttl\r\n/a\\x00,'=1,Text,2,60\r\n"
                               "/b,\"{\"\"max\"\": 7}\",JSON,3,\r\n/c,h'ff',Binary,4,\r\n",
                               "old");
        compare(table, {{.key = QByteArray("/a\0", 3), .value = "=1", .seconds = 60},
                        {"/b", "{\"max\": 7}"},
                        {"/c", "\xff"}});

        const auto yaml = [](const QByteArray &bytes) {
            return "# {\"format\":\"etcdscope-export\",\"version\":1,\"prefix\":\"/\",\"keys\":2,\"bytes\":" +
                   bytes + "}   \n/a: green\n/b:\n  max: 7\n";
        };
        QCOMPARE(TextImport(yaml("14"), "old").text(), "/a=green|/b={\"max\":7}");
        QCOMPARE(TextImport(yaml("11"), "old").text(), TextImport::refusal(Cause::OldYamlExport));
    }

    void tables()
    {
        const Keys keys = randomKeys(2, randomText, randomText);
        for (const char separator : {',', ';', '\t', '|'}) {
            const auto cell = [separator](QByteArray text) -> QByteArray {
                const bool isPlain = !text.contains(separator) && !text.contains('"') &&
                                     !text.contains('\n') && !text.contains('\r');
                return isPlain ? text : '"' + text.replace('"', "\"\"") + '"';
            };
            compareWritten(
                keys, "t", QByteArray("key") + separator + "value\r\n",
                [&](const ImportedKey &key) { return cell(key.key) + separator + cell(key.value) + "\r\n"; });
        }
    }

    void env()
    {
        Keys keys = randomKeys(
            3, [](QRandomGenerator &) { return QByteArray("A"); }, randomText);
        keys.front().value =
            "a"; // a first value of many lines would hide the format of a file without an extension
        compareWritten(keys, "e", {}, [](ImportedKey key) {
            return key.key + "=\"" +
                   key.value.replace('\\', "\\\\").replace('"', "\\\"").replace('\r', "\\r") + "\"\n";
        });
    }

    void properties()
    {
        const auto escaped = [](const QByteArray &text) {
            QByteArray written;
            for (const QChar c : QString::fromUtf8(text)) {
                if (c.unicode() < ' ' || c.unicode() > '~')
                    written += "\\u" + QByteArray::number(c.unicode(), 16).rightJustified(4, '0');
                else
                    written += QByteArray(u" \\=:#!"_s.contains(c) ? "\\" : "") + c.toLatin1();
            }
            return written;
        };
        compareWritten(
            randomKeys(4, randomText, randomText), "p.properties", "# settings\n",
            [&](const ImportedKey &key) { return escaped(key.key) + '=' + escaped(key.value) + '\n'; });
    }

    void tablesWithTtls()
    {
        Keys keys = randomKeys(6, randomText, randomText);
        QRandomGenerator random(testSeed(6));
        QByteArray text = "ttl,key,value\n";
        for (ImportedKey &key : keys) {
            key.seconds = random.bounded(2) == 0 ? 0 : random.bounded(ImportedKey::maxTtl);
            text += key.seconds == 0 ? QByteArray() : QByteArray::number(key.seconds);
            for (QByteArray cell : {key.key, key.value})
                text += ",\"" + cell.replace('"', "\"\"") + '"';
            text += '\n';
        }
        compare(TextImport(text, "t", {.takesTtl = true}), keys);
    }

    void toml()
    {
        Keys keys = randomKeys(7, randomText, randomText);
        QByteArray text;
        for (size_t i = 0; i < keys.size(); ++i) {
            const QByteArray table = 't' + QByteArray::number(qint64(i / 10));
            if (i % 10 == 0)
                text += '[' + table + "]\n";
            text += jsonQuoted(keys[i].key) + " = " + jsonQuoted(keys[i].value) + '\n';
            keys[i].key.prepend(table + '/');
        }
        compare(TextImport(text, "t.toml"), keys);
    }

    /// INI has no escapes, so a value has no line break and no double quote.
    void ini()
    {
        const auto value = [](QRandomGenerator &random) {
            return randomText(random).replace('"', "").replace('\n', "").replace('\r', "").append('.');
        };
        const Keys keys = randomKeys(
            8, [](QRandomGenerator &) { return QByteArray("a"); }, value);
        compareWritten(keys, "s.ini", "; settings\n", [](const ImportedKey &key) -> QByteArray {
            return key.key + " = \"" + key.value + "\"\n";
        });
    }

    void workbench()
    {
        compareWritten(randomKeys(5, randomBytes, randomBytes), "w.ewkv", {}, [](const ImportedKey &key) {
            return key.key.toHex().toUpper() + '\n' + key.value.toHex().toUpper() + '\n';
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestTextRoundTrips, QCoreApplication)
#include "tst_textroundtrips.moc"

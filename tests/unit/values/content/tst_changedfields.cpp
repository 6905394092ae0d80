// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changedfields.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/compare/otherchanges.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QMap>
#include <QRandomGenerator>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The fields that differ between two values, and the changes that no field shows.
class TestChangedFields : public QObject
{
    Q_OBJECT

    /// A configuration with one level of sections, and how it is laid out.
    struct Document
    {
        QMap<QByteArray, QMap<QByteArray, QByteArray>> sections;
        QByteArray comment = "first";
        bool hasCrLf = false;
        bool hasFinalNewline = true;
        bool isWide = false; ///< one more space before each value
        bool isReversed = false;

        [[nodiscard]] QByteArray text(const QByteArray &format) const
        {
            const bool isJson = format == "json";
            QByteArrayList parts;
            for (const auto &[section, fields] : sections.toStdMap()) {
                QByteArrayList lines;
                for (const auto &[name, value] : fields.toStdMap())
                    lines += line(format, section, name, value);
                const QByteArray body = lines.join(isJson ? ",\n" : "\n");
                parts.insert(isReversed ? 0 : parts.size(),
                             isJson                   ? QByteArray('"' + section + "\": {\n" + body + "\n}")
                             : format == "yaml"       ? QByteArray(section + ":\n" + body)
                             : format == "properties" ? body
                                                      : QByteArray('[' + section + "]\n" + body));
            }
            QByteArray whole = isJson ? QByteArray("{\n" + parts.join(",\n") + "\n}")
                                      : QByteArray("# " + comment + '\n' + parts.join('\n'));
            whole += hasFinalNewline ? "\n" : "";
            return hasCrLf ? whole.replace('\n', "\r\n") : whole;
        }

        [[nodiscard]] QByteArray line(const QByteArray &format, const QByteArray &section,
                                      const QByteArray &name, const QByteArray &value) const
        {
            const bool needsQuotes = (format == "json" || format == "toml") && value.startsWith('w');
            const QByteArray rest =
                (isWide ? "  " : " ") + (needsQuotes ? QByteArray('"' + value + '"') : value);
            if (format == "json")
                return "  \"" + name + "\":" + rest;
            if (format == "yaml")
                return "  " + name + ':' + rest;
            return (format == "properties" ? QByteArray(section + '.' + name) : name) + " =" + rest;
        }
    };

    static QByteArray randomValue(QRandomGenerator &random)
    {
        return QByteArray(random.bounded(2) ? "w#" : "") + QByteArray::number(random.bounded(1, 5));
    }

    /// Adds, changes and removes fields at random. Returns the changes as listed() writes them.
    static QByteArrayList editFields(Document &document, QRandomGenerator &random)
    {
        QByteArrayList changes;
        for (const QByteArray &section : document.sections.keys()) {
            QMap<QByteArray, QByteArray> &fields = document.sections[section];
            for (const QByteArray name : {"b", "c", "d", "e", "f"}) {
                if (random.bounded(3) > 0)
                    continue;
                const QByteArray before = fields.take(name);
                const QByteArray after = random.bounded(3) > 0 ? randomValue(random) : QByteArray();
                if (!after.isEmpty())
                    fields[name] = after;
                if (before != after)
                    changes += section + '.' + name + '|' + before + '|' + after;
            }
        }
        std::ranges::sort(changes);
        return changes;
    }

    static QByteArrayList listed(const ChangedFields &fields)
    {
        QByteArrayList changes;
        for (const FieldChange &change : fields.first) {
            changes += QStringList{change.field, change.before.value_or(ValueLine()).text,
                                   change.after.value_or(ValueLine()).text}
                           .join(u'|')
                           .toUtf8();
        }
        std::ranges::sort(changes);
        return changes;
    }

    static ChangedFields compared(const QByteArray &key, const QByteArray &before, const QByteArray &after)
    {
        return changedFields(before, after, {.key = key, .secrets = std::make_shared<const SecretRules>()},
                             100);
    }

private slots:
    void randomEditsAreListedExactly_data()
    {
        QTest::addColumn<QByteArray>("format");
        for (const char *const format : {"json", "yaml", "toml", "ini", "properties"})
            QTest::newRow(format) << QByteArray(format);
    }

    void randomEditsAreListedExactly()
    {
        QFETCH(const QByteArray, format);
        for (int seed = 0; seed < 200 * std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
             ++seed) {
            QRandomGenerator random(testSeed(seed));
            const auto chance = [&random] { return random.bounded(4) == 0; };
            Document before;
            for (const char *const section : {"db", "http", "log"})
                before.sections[section]["a"] = randomValue(random);
            editFields(before, random);
            Document after{before.sections, chance() ? "second" : "first", chance(), !chance(), chance(),
                           chance()};
            const QByteArrayList expected = chance() ? QByteArrayList() : editFields(after, random);
            const QByteArray key = "/app." + format;
            const QByteArray left = before.text(format);
            const QByteArray right = after.text(format);
            const QByteArray both = left + "\n-----\n" + right;

            const ChangedFields fields = compared(key, left, right);
            QVERIFY2(fields.hasFields && listed(fields) == expected, both.constData());
            QCOMPARE(fields.count, expected.size());
            const OtherChanges others = otherChanges(fields);
            QVERIFY2(others.comments == (after.comment != before.comment && format != "json"),
                     both.constData());
            QVERIFY2(others.lineEnds[1] == (after.hasCrLf ? "CRLF" : ""), both.constData());
            QVERIFY2(others.finalNewline != after.hasFinalNewline, both.constData());
            QVERIFY2(others.whitespace == after.isWide, both.constData());
            QVERIFY2(fields.isReordered == after.isReversed, both.constData());
            QVERIFY2(!others.spelling && !others.byteOrderMark && others.encodings[0].isEmpty(),
                     both.constData());

            const ChangeLine line = changeLine(left, right, {.key = key});
            QCOMPARE(line.field, fields.first.value(0).field);
            QCOMPARE(line.more, std::max(0, fields.count - 1));
        }
    }

    void whatNoFieldShowsIsFound()
    {
        QVERIFY(otherChanges(compared("/a", "a: x\nb: 1\n", "a: 'x'\nb: 2\n")).spelling);
        QVERIFY(otherChanges(compared("/a", R"({"a":1,"b":2})", R"({"a":2, "b":2})")).whitespace);
        QVERIFY(
            otherChanges(compared("/a", "<a><!-- x --><b>1</b></a>", "<a><!-- y --><b>2</b></a>")).comments);
        QVERIFY(otherChanges(compared("/a", "some words", "some  words")).whitespace);
        QVERIFY(otherChanges(compared("/a", "some words", "\xef\xbb\xbfsome words")).byteOrderMark);
        const QByteArray packed = wrapValue({.encoding = {"text", {"gzip"}}}, R"({"a":2})");
        QCOMPARE(otherChanges(compared("/a", R"({"a":1})", packed)).encodings[1], u"gzip > JSON");
        const OtherChanges added =
            otherChanges(compared("/a", "a: 1 # x\nb: 1\n", "a: 1 # x\n  # y\nb: 1\n"));
        QVERIFY(added.comments && !added.whitespace);
    }

    void plainTextHasNoFields()
    {
        QVERIFY(!compared("/a", "one\ntwo\n", "one\nthree\n").hasFields);
        QVERIFY(!compared("/a", "1", "2").hasFields);
        QVERIFY(!compared("/a", R"({"a":1})", "{\"a\":").hasFields);
    }

    void repeatedNamesAndAnotherGuessedFormatChangeNothing()
    {
        QCOMPARE(listed(compared("/a.ini", "[s]\nx=1\nx=2\ny=1\n", "[s]\nx=1\nx=2\ny=2\n")),
                 QByteArrayList{"s.y|1|2"});
        QCOMPARE(listed(compared("/a", "a.b = 1\na.c = 2\n", "a.b = 1\na.c = two\n")),
                 QByteArrayList{"a.c|2|two"});
    }

    void secretsAreMaskedAndNamed()
    {
        const auto kindOf = [](const QByteArray &before, const QByteArray &after) {
            return compared("/a", before, after).first.value(0).secret;
        };
        QCOMPARE(kindOf(R"({"password":"hunter2"})", R"({"password":"hunter3"})"), SecretChange::Changed);
        QCOMPARE(kindOf(R"({"password":"hunter2"})", R"({"password":""})"), SecretChange::Deleted);
        QCOMPARE(kindOf(R"({"a":1,"db":{"password":"hunter2"}})", R"({"a":1})"), SecretChange::Deleted);
        QCOMPARE(kindOf(R"({"a":1})", R"({"a":1,"password":"hunter2"})"), SecretChange::Added);
        QCOMPARE(kindOf("a: 1\nurl: db://a:hunter2@x", "a: 1\nurl: db://a:hunter2@y"), SecretChange::None);
        QCOMPARE(kindOf(protobufSecret("hunter2"), protobufSecret("hunter3")), SecretChange::Changed);

        const std::pair<const char *, QByteArray> texts[] = {
            {"/a.toml", "[db]\npassword = \"hunter2\"\n"},
            {"/a.ini", "[db]\npassword = hunter2\n"},
            {"/a.env", "DB_PASSWORD=hunter2\n"},
            {"/a.properties", "postgres://app:hunter2@db\n"},
            {"/a.xml", "<a><entry key=\"password\">hunter2</entry></a>"},
            {"/a.xml", "<a><property name=\"password\" value=\"hunter2\"/></a>"},
            {"/a.properties", "key=-----BEGIN PRIVATE KEY-----\nhunter2AAAA=\n-----END PRIVATE KEY-----\n"},
            {"/db/password", "hunter2=1\nb=2\n"}};
        for (const auto &[key, text] : texts) {
            QVERIFY2(SecretRules().holdsSecret(key, text), text.constData());
            const QByteArray shown = listed(compared(key, text, QByteArray(text).replace("r2", "r3"))).join();
            QVERIFY2(!shown.contains("hunter"), shown.constData());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestChangedFields, QCoreApplication)
#include "tst_changedfields.moc"

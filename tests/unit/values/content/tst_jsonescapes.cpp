// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/fields.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valueline.h"
#include "core/values/content/valuetext.h"
#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;

/// How JSON with escapes is shown and edited.
class TestJsonEscapes : public QObject
{
    Q_OBJECT

    /// Takes ' for a quotation mark, and % for a backslash.
    static QByteArray json(QByteArray text) { return text.replace('\'', '"').replace('%', '\\'); }

    static QByteArray edited(const QByteArray &stored, const QByteArray &before, const QByteArray &after)
    {
        const ValueText shown = formattedText(json(stored));
        return valueOfText(shown, QByteArray(shown.text).replace(json(before), json(after))).bytes;
    }

private slots:
    void listsAndTheFormattedViewShowCharacters()
    {
        const QByteArray value = json("{'%u00E9': '%u5317%u4eac%/%ud83d%ude00'}");
        QCOMPARE(valueLine(value).text.toUtf8(), json("{'é': '北京/😀'}"));
        QCOMPARE(formattedText(value).text, json("{\n  'é': '北京/😀'\n}"));
        QCOMPARE(valueLine(json("'%u5317'")).text.toUtf8(), json("'北'"));
        QCOMPARE(valueLine(value, {"text"}).text.toUtf8(), value);
        QCOMPARE(valueLine(json("C:%u5317")).text.toUtf8(), json("C:%u5317"));
        QVERIFY(textOfValue(value).text.contains(json("%u5317"))); // as `get` prints it

        const QByteArray large = json("['" + QByteArray("%u5317").repeated(3'000) + "']");
        QVERIFY(!quickValueLine(large.left(1'000), large.size()));
        QCOMPARE(valueLine(large).text.toUtf8(), json("['" + QByteArray("北").repeated(84) + "…"));
    }

    void invisibleCharactersStayEscaped()
    {
        for (const char *const escape :
             {"%u0000", "%u000a", "%n",     "%u0022", "%u005c", "%%u5317", "%u007f",       "%u0085",
              "%u00a0", "%u00ad", "%u061c", "%u200b", "%u2028", "%u202e",  "%u2066",       "%u2800",
              "%u3164", "%ue000", "%ufe0f", "%ufeff", "%ud83d", "%ude00",  "%udb40%udc41", "%uffff"}) {
            const QByteArray value = json("['a" + QByteArray(escape) + "b']");
            QCOMPARE(valueLine(value).text.toUtf8(), value);
            QVERIFY2(formattedText(value).text.contains(json(escape)), escape);
        }
    }

    void anEditKeepsTheStyle()
    {
        QCOMPARE(edited("{'c': '%u5317%u4eac'}", "北京", "上海/😀"),
                 json("{'c': '%u4e0a%u6d77/%ud83d%ude00'}"));
        QCOMPARE(edited("['%u00E9']", "é'", "é', 'ü'"), json("['%u00E9','%u00FC']"));
        QCOMPARE(edited("['%/a']", "a", "é/b"), json("['%/é%/b']"));
        QCOMPARE(edited("['%u003c%u2028', 'é']", "é", "&ü"), json("['%u003c%u2028', '%u0026ü']"));
        QCOMPARE(edited("['é%ud83d%ude00']", "é", "ü𝄞"), json("['ü%ud834%udd1e%ud83d%ude00']"));
        QCOMPARE(edited("['x/%/%u002Fx']", "x", "y"), json("['y/%/%u002Fy']"));
        QCOMPARE(edited("['%u00e9x']", "x", "%u00FC"), json("['%u00e9%u00FC']"));
        QCOMPARE(edited("['%u00e9x']", "x", "%ü"), json("['%u00e9%ü']")); // a mistake stays one
        QCOMPARE(edited("['a']", "a", "é/"), json("['é/']"));
    }

    void anEditedCellKeepsTheStyle()
    {
        const DecodedValue value = decodeValue(json("{'a': '%/%u00E9%u001F%u2028', 'n': 1.50}"));
        QCOMPARE(withField(value, {"a"}, "/é\x1f\u2028ü/", false).bytes,
                 json("{'a': '%/%u00E9%u001F%u2028%u00FC%/', 'n': 1.50}"));
    }

    void randomEditsKeepAllOtherBytes()
    {
        const QByteArrayList pieces{
            "a",  "%u0061", "/",      "%/", "%u002F",       "é",      "%u00e9", "%u00E9",
            "%%", "%'",     "%u0022", "%n", "%ud83d%uDE00", "%u202e", "😀",      "%ud83d"};
        QRandomGenerator random(testSeed(1));
        for (int run = 0; run < 1'000 * std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++run) {
            QByteArray pattern = "[ 1.50";
            for (int string = 0; string < 3; ++string) {
                pattern += ",'" + QByteArray::number(string + 7);
                for (int i = random.bounded(12); i > 0; --i)
                    pattern += random.bounded(5) == 0 ? "Q" : pieces[random.bounded(pieces.size())];
                pattern += '\'';
            }
            pattern += "]\r\n";
            const ValueText shown = formattedText(json(pattern));
            QCOMPARE(decodeValue(shown.text).datum, decodeValue(json(pattern)).datum);
            QCOMPARE(valueOfText(shown, shown.text + ' ').bytes, json(pattern));
            QCOMPARE(edited(pattern, "Q", "ZZ"), json(pattern).replace("Q", "ZZ"));
        }
    }

    void secretsStayMasked()
    {
        const Encoding masking{.secrets = std::make_shared<SecretRules>()};
        for (const char *const member :
             {"'password':'%u004cEAK'", "'pass%u0077ord':'LEAK'", "'u':'redis:%/%/a:LE%/LEAK@h'",
              "'u':'https:%/%/hooks.example.com%/LEAK'", "'u':'?password=a%u0026LEAK'",
              "'x':'%u003cpassword%u003eLEAK%u003c%/password%u003e'"}) {
            const QByteArray value = json("{'c':'%u5317'," + QByteArray(member) + '}');
            for (const QByteArray &shown : {valueLine(value, masking).text.toUtf8(),
                                            maskedValueText(value, masking).value_or(ValueText()).text})
                QVERIFY2(shown.contains("北") && shown.contains(secretMask) && !shown.contains("EAK"),
                         shown.constData());
        }
    }

    void jsonInStringsIsExpanded()
    {
        const QByteArray value = json("{'a':'{%'b%':%'[1]%',%'c%':%'%%u5317%u202e%'}','d':'[x'}");
        const ValueText shown = formattedText(value, {}, {}, NestedJson::Expanded);
        QCOMPARE(shown.text,
                 json("{\n  'a': json({\n    'b': json([\n      1\n    ]),\n    'c': '北%u202e'\n  }),\n"
                      "  'd': '[x'\n}"));
        QVERIFY(shown.isExpanded && !shown.isEditable);
        QVERIFY(formattedText(json("['[x']"), {}, {}, NestedJson::Expanded).isEditable);
    }
};

ETCDSCOPE_TEST_MAIN(TestJsonEscapes, QCoreApplication)
#include "tst_jsonescapes.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changedfields.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/fieldvalues.h"
#include "core/values/content/secrets/secretfinder.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace etcdscope;

/// What is copied from a field, and what a summary says about a secret.
class TestFieldValues : public QObject
{
    Q_OBJECT

    static Encoding withRules() { return {.secrets = std::make_shared<const SecretRules>()}; }

private slots:
    void copiesAgreeWithPython_data()
    {
        QTest::addColumn<int>("syntax");
        QTest::addColumn<QByteArray>("writer"); // of the text with the password `p`
        QTest::addColumn<QByteArray>("reader"); // of the password in the text `t`
        const auto add = [](const char *name, TextSyntax syntax, const char *writer, const char *reader) {
            QTest::newRow(name) << int(syntax) << QByteArray(writer) << QByteArray(reader);
        };
        add("json", TextSyntax::Json, "json.dumps({'a': 1, 'password': p})", "json.loads(t)['password']");
        add("yaml", TextSyntax::Yaml,
            "yaml.dump({'a': 1, 'password': p}, default_style=r.choice([None, '\"', \"'\", '|']), width=999)",
            "yaml.safe_load(t)['password']");
        add("toml", TextSyntax::Toml, "'a = 1\\npassword = ' + json.dumps(p, ensure_ascii=False) + '\\n'",
            "tomllib.loads(t)['password']");
        add("xml", TextSyntax::Xml, "'<db><a>1</a><password>' + html.escape(p) + '</password></db>'",
            "ElementTree.fromstring(t).find('password').text");
        // Python has no reader of properties, but their escapes are those of its own strings.
        add("properties", TextSyntax::Properties,
            "'db.a=1\\ndb.password=' + json.dumps(p)[1:-1].replace('\\\\\"', '\"') + '\\n'",
            "t.split('=', 2)[2][:-1].encode().decode('unicode_escape')");
    }
    void copiesAgreeWithPython()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs Python");
        QFETCH(const int, syntax);
        QFETCH(const QByteArray, writer);
        QFETCH(const QByteArray, reader);
        const QByteArray script =
            "import html, json, random, tomllib, yaml\nfrom xml.etree import ElementTree\n"
            "r = random.Random(" +
            QByteArray::number(testSeed(syntax)) +
            ")\ncases = []\n"
            "for _ in range(200):\n"
            " p = 'pw' + ''.join(r.choices('ab1 \\\\\"\\'&<>/\\né', k=r.randrange(12))) + 'z'\n"
            " t = " +
            writer + "\n cases.append([t, " + reader + "])\nprint(json.dumps(cases))";
        const QJsonArray cases = QJsonDocument::fromJson(outputOf("/usr/bin/python3 -", script)).array();
        QCOMPARE(cases.size(), 200);
        for (const QJsonValue one : cases) {
            const QByteArray text = one[0].toString().toUtf8();
            const QByteArray password = one[1].toString().toUtf8();
            const auto check = [&](SecretSpan place) {
                const QByteArray copied = fieldValuesAt(text, TextSyntax(syntax), {place}).first();
                QVERIFY2(copied == password,
                         qPrintable(QDebug::toString(QByteArrayList{text, copied, password})));
            };
            check({text.indexOf("password") + 2, text.indexOf("password") + 2});
            check({text.indexOf("pw") + 1, text.indexOf("pw") + 1});
            const std::vector<SecretSpan> secrets = SecretFinder{withRules()}.find(text);
            QVERIFY2(secrets.size() == 1, text.constData());
            check(secrets[0]);
            if (QTest::currentTestFailed())
                return;
        }
    }

    void aPartOfAFieldIsUnescaped()
    {
        const QByteArray text = "{\"url\": \"postgres://app:a\\u0026b@db\", \"n\": 12}";
        QCOMPARE(fieldValuesAt(text, TextSyntax::Json, SecretFinder{withRules()}.find(text)), {"a&b"});
        QCOMPARE(fieldValuesAt(text, TextSyntax::Json, {{text.size() - 2, text.size() - 2}}), {"12"});
        QVERIFY(fieldValuesAt(text.chopped(1), TextSyntax::Json, {{3, 3}}).first().isNull());
    }

    void aSecretReadsTheSameBesideOneWithEscapes()
    {
        const QByteArray fields =
            "{\"password\": \"grün 1\", \"secret\": 1234.50, \"url\": \"pg://app:pw@db\"";
        const auto valuesIn = [](const QByteArray &text) {
            return fieldValuesAt(text, TextSyntax::Json, SecretFinder{withRules()}.find(text));
        };
        const QByteArrayList plain{"grün 1", "1234.50", "pw"};
        QCOMPARE(valuesIn(fields + '}'), plain);
        QCOMPARE(valuesIn(fields + ", \"token\": \"a\\tb\"}"), plain + QByteArrayList{"a\tb"});
    }

    void aPemKeyHasItsLines()
    {
        const QByteArray pem = "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkq\n-----END PRIVATE KEY-----\n";
        for (const auto &[syntax, text] :
             {std::pair(TextSyntax::Json, QByteArray("{\"pem\": " + jsonQuoted(pem) + "}")),
              std::pair(
                  TextSyntax::Yaml,
                  QByteArray("pem: |\n  " + QByteArray(pem).replace("\n", "\n  ").chopped(2) + "a: 1\n"))})
            QCOMPARE(fieldValuesAt(text, syntax, SecretFinder{withRules()}.find(text)), {pem});
    }

    void aSummaryNamesAChangedSecret()
    {
        const auto changed = [](const QByteArray &before, const QByteArray &after) {
            return changeLine(before, after, withRules()).changedSecret.value_or(QStringLiteral("none"));
        };
        QCOMPARE(changed(R"({"a":1,"password":"one"})", R"({"a":2,"password":"two"})"), u"password");
        QCOMPARE(changed(R"({"a":1,"password":"one"})", R"({"a":2,"password":"one"})"), u"none");
        QCOMPARE(changed("{\"u\":\"pg://a:one@x\"}", "{\"u\":\"pg://a:two@y\"}"), u"u");
        QCOMPARE(changed("{\"u\":\"pg://a:one@x\"}", "{\"u\":\"pg://a:one@y\"}"), u"none");
        QCOMPARE(changed("run --password one now", "run --password two now"), QString());
    }

    void aSecretThatIsCommentedOutIsNotDeleted()
    {
        const QByteArray before = "a: 1\nb: 2\npassword: hunter2\n";
        QCOMPARE(changedFields(before, "a: 1\nb: 2\n# password: hunter2\n", withRules(), 1).first[0].secret,
                 SecretChange::None);
        QCOMPARE(changedFields(before, "a: 1\nb: 2\n", withRules(), 1).first[0].secret,
                 SecretChange::Deleted);
    }

    void aDiffHighlightsWholeWords()
    {
        const auto highlighted = [](const QByteArray &left, const QByteArray &right) {
            const CommonEnds common = commonWordsOf(left, right);
            return right.sliced(common.start).chopped(common.tail);
        };
        QCOMPARE(highlighted("t: 4500,", "t: 4600,"), "4600");
        QCOMPARE(highlighted("••db ", "••xy "), "xy");
        QCOMPARE(highlighted("t: 45,", "t: 450,"), "450");
        QCOMPARE(highlighted("r = 1.50 s", "r = 1.70 s"), "1.70");
        QCOMPARE(highlighted("db-größe.x", "db-grüße.x"), "grüße");
        QCOMPARE(highlighted(QByteArray(99, 'a') + "ö ", QByteArray(99, 'a') + "ü "), "ü");
    }
};

ETCDSCOPE_TEST_MAIN(TestFieldValues, QCoreApplication)
#include "tst_fieldvalues.moc"

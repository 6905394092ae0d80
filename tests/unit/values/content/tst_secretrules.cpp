// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changeline.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/secrets/valueexit.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/content/visibletext.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/seeds.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The secrets of any application, and the marks that make differences visible.
class TestSecretRules : public QObject
{
    Q_OBJECT

private slots:
    /// Each text has `§` where a secret stands.
    void onlyTheSecretPartIsMasked_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("text");
        const auto add = [](const char *name, const char *text, const char *key = "/config") {
            QTest::newRow(name) << QByteArray(key) << QByteArray(text);
        };
        add("key name", "§\n", "/config/db/password");
        add("key in a folder", "§", "/app/secrets/db");
        add("header key", "Bearer §", "traefik/http/middlewares/a/headers/request/Authorization");
        add("login key", "ann:§", "traefik/http/middlewares/a/basicAuth/users/0");
        add("JSON", "{\"host\":\"h\",\"dbPassword\":\"§\",\"pool\":10}");
        add("broken JSON", "{\"host\":\"h,\"password\":\"§\",\"pool\":10");
        add("half typed", "{\"password\": \"§");
        add("JSON list", "{\"api_keys\": [\"§\", \"§\"], \"n\": 1}");
        add("JSON in JSON", "{\"c\":\"{\\\"token\\\":\\\"§\\\",\\\"n\\\":1}\"}");
        add("YAML in JSON", "{\"c\":\"a: 1\\npassword: §\\nb: 2\"}");
        add("parent", "{\"plugins\":{\"key-auth\":{\"key\":\"§\"}},\"key\":\"region\"}");
        add("APISIX certificate", "{\"id\":\"1\",\"key\":\"§\"}", "/apisix/ssls/1");
        add("name and value", "- name: DB_PASSWORD\n  value: §\n- name: HOST\n  value: h\n");
        add("YAML", "db:\n  password: §\n  pool: 10\n");
        add("YAML comment", "db:\n  password: §  # rotated in May\n  pool: 10\n");
        add("YAML block with a comment", "secret: | # two lines\n  §\nnext: 1\n");
        add("YAML block", "secret: |\n  §\nnext: 1\n");
        add("YAML next line", "token:\n  §\nnext: 1\n");
        add("YAML flow", "db: {password: §, pool: 10}");
        add("TOML", "[db]\npassword = '§'\nclient_secret = \"\"\"§\"\"\"\npool = 10\n");
        add("INI", "[api]\nkey = §\n[cache]\nkey = region\n");
        add("properties", "db.password=§\ndb.token §\ndb.pool=10\n");
        add(".env", "export DB_PASS=§\nAWS_SECRET_ACCESS_KEY=\"§\"\nPWD=/srv\n");
        add("XML", "<db><password>§</password><user pwd=\"§\"/><entry key=\"token\">§</entry><n>1</n></db>");
        add("XML data", "<w:Password type='text'><![CDATA[§]]></w:Password>");
        add("command", "PGPASSWORD=§ /bin/true %p");
        add("command in JSON", "{\"archive_command\":\"PGPASSWORD=§ /bin/true %p\"}");
        add("option", "run --password § --token=§ --host h");
        add("connection string", "Server=h;Password=§;Pooling=true");
        add("URL", "postgres://app:§@db:5432/shop?sslpassword=§&x=1");
        add("MySQL", "app:§@tcp(db:3306)/shop");
        add("header", "Accept: text\nAuthorization: Basic §\n");
        add("password file", "§\n", "/db/password.txt");
        add("PagerDuty", "- routing_key: §\n  severity: page\n");
        add("Docker", "{\"auths\":{\"registry.test\":{\"auth\":\"§\"}}}");
        add(".pgpass", "db:5432:shop:app:§\n", "/home/.pgpass");
        add("APISIX CSRF", "{\"plugins\":{\"csrf\":{\"key\":\"§\",\"expires\":60}}}");
        add("payment",
            "Till:\n  APIv3Key: §\n  AppKey: §\n  EncodingAESKey: §\n  sortKey: a\n  publicKey: b\n");
        add("kinds of keys", "aes_key=§\nadmin_key=§\nHMAC_KEY=§\nkey=a\n");
        add("APISIX admin", "admin_key:\n  - name: ann\n    key: §\n    role: admin\n");
        add("other languages", "Kennwort: §\n数据库密码: §\n用户: ann\n");
        add("PEM", "a\n-----BEGIN EC PRIVATE KEY-----\n§\n-----END EC PRIVATE KEY-----\n");
    }

    void onlyTheSecretPartIsMasked()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, text);
        const QByteArray expected = with(text, secretMask);
        const QByteArrayView alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_+!*%";
        QRandomGenerator random(testSeed(7));
        for (int run = 0; run < 50; ++run) {
            QByteArray secret = "Zq";
            for (int length = random.bounded(4, 400); length > 0; --length)
                secret += alphabet[random.bounded(int(alphabet.size()))];
            const QByteArray value = with(text, secret);
            QCOMPARE(SecretRules().maskedField(key, {}, value), expected);
            QVERIFY(SecretRules({}, true).holdsSecret(key, value));
            if (run < 5) {
                verifyMaskedEverywhere(value, with(text, secret + "2"), rulesOf(key));
                verifyMaskedEverywhere(packed(value), packed(with(text, secret + "2")), rulesOf(key));
            }
        }
    }

    void aTokenIsKnownByItsPrefix()
    {
        const QByteArray rest = QByteArray("Zq7").repeated(12);
        for (const QByteArray prefix :
             {"sk_live_", "ghp_", "github_pat_", "glpat-", "xoxb-", "hvs.", "AIza", "sk-", "npm_"}) {
            for (const char *const text : {"§", "{\"pay\":\"§\",\"n\":1}", "run § now", "https://§@host/x"})
                QCOMPARE(SecretRules().maskedField("/config", {}, with(text, prefix + rest)),
                         with(text, secretMask));
        }
        for (const char *const text :
             {"npm_config_registry_of_the_second_build=a", "pk_live_0123456789abcdef", "task_live_0123456789",
              "sk-SK", "app:\n  key: region\n"})
            QVERIFY2(!mayHaveSecret("/app/key", text, nullptr), text);
    }

    void whatIsNotScannedToItsEndMayHaveASecret()
    {
        const auto zipped = [](const QByteArray &bytes) {
            return wrapValue({.encoding = {"binary", {"gzip"}}}, bytes);
        };
        const QByteArray small = zipped(QByteArray("port: 1\n").repeated(100));
        QVERIFY(!mayHaveSecret("/k", small, nullptr) && !mayHaveSecret("/k", zipped(zipped(small)), nullptr));
        QVERIFY(mayHaveSecret("/k", small.chopped(12), nullptr));
        QVERIFY(mayHaveSecret("/k", zipped(zipped(zipped(small))), nullptr));
        QVERIFY(mayHaveSecret("/k", zipped(QByteArray(qsizetype(17) * 1024 * 1024, ' ')), nullptr));
    }

    void aHashThatMayBelongToThePasswordIsMasked()
    {
        for (const QByteArray name : {"password=", "password = ", "password:"})
            QCOMPARE(SecretRules().maskedField("/config", {}, name + "a # b"), QByteArray(name + secretMask));
        QCOMPARE(SecretRules().maskedField("/config", {}, "token: a #b"),
                 QByteArray("token: "_ba + secretMask));
    }

    void harmlessValuesAreShown()
    {
        for (const char *const text :
             {"key: region", "token_ttl: 60", "password_file: /path", "password: ${DB_PASSWORD}",
              "password: \"{{ .Values.pw }}\"", "{\"password\":\"\",\"use_token\":true}",
              "secret:\n  secretName: db\n", "tls:\n  key: /etc/tls.key\n", "proxy_pass http://backend;",
              "{\"prompt\":\"Enter password:\",\"n\":1}", "http://host:8080/a@b", "image: shop/token:1.2",
              "max_tokens = 5", "the token expired", "bypass: all", "$1$2", "ssh://git@host:22/x",
              "postgres://app:${DB_PASSWORD}@db/shop", "# AUTH <PASSWORD>\nmaxclients 100\n"})
            QVERIFY2(!SecretRules().holdsSecret("/config", text), text);
        QVERIFY(!SecretRules().holdsSecret("/registry/pods/shop/my-secret", "{}"));
        QVERIFY(!SecretRules().holdsSecret("/auth/token/ttl", "60"));
    }

    void oneMaskerServesMixedFiles()
    {
        const QDir folder(dataPath(u"inputs/masks"_s));
        int files = 0;
        for (QDirIterator all(folder.path(), QDir::Files, QDirIterator::Subdirectories); all.hasNext();
             ++files) {
            QFile file(all.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray value = file.readAll();
            const Encoding encoding = rulesOf("/x/" + folder.relativeFilePath(file.fileName()).toUtf8());
            const std::optional<ValueText> text = maskedValueText(value, encoding);
            QCOMPARE(text.has_value(), value.contains("LEAK"));
            if (!text)
                continue;
            for (const QByteArray &shown : {text->text, maskedValueDifference({}, value, encoding)->right}) {
                QVERIFY2(!shown.contains("LEAK"), shown.constData());
                QCOMPARE(shown.count('\n'), value.count('\n'));
            }
            QVERIFY(!valueLine(value, encoding).text.contains(u"LEAK"));
            QCOMPARE(text->hidden.join().count("LEAK"), value.count("LEAK"));
        }
        QCOMPARE(files, 5);
    }

    void aSecretThatChangesBesideOtherTextIsMarked()
    {
        const Encoding encoding = rulesOf("/url");
        const QByteArray before = "postgres://app:production@db/shop?pool=5";
        const Difference other =
            *maskedValueDifference(before, "postgres://app:staging@db/shop?pool=9", encoding);
        QCOMPARE(other.right, "postgres://app:••••••••‹changed›@db/shop?pool=9");
        QCOMPARE(other.changedSecrets, 1);
        const Difference same =
            *maskedValueDifference(before, "postgres://app:production@db/shop?pool=9", encoding);
        QCOMPARE(same.right, "postgres://app:••••••••@db/shop?pool=9");
        QCOMPARE(same.changedSecrets, 0);
    }

    void textForReadingIsMaskedAndDataIsCounted()
    {
        const QByteArray value = "{\"password\":\"hunter2\"}";
        for (const auto purpose : {ValueExit::Purpose::Data, ValueExit::Purpose::Reading}) {
            ValueExit exit(purpose);
            DecodedValue decoded = decodeValue(value, {});
            exit.maskOrCountSecrets(decoded, value, rulesOf("/a"));
            exit.countIfSecret("{\"port\":1}", rulesOf("/b"));
            const bool isData = purpose == ValueExit::Purpose::Data;
            QCOMPARE(decoded.datum == decodeValue(value, {}).datum, isData);
            QCOMPARE(exit.exposedSecretValueCount(), isData ? 1 : 0);
            QCOMPARE(exit.maskedCount(), isData ? 0 : 1);
        }
    }

    void someSecretsAreKnownByTheirForm()
    {
        QCOMPARE(SecretRules().maskedField("/k", {}, "ann:$apr1$invented$OlOeJvDbK19HqldFFADVo/\n"),
                 "ann:••••••••\n");
        QCOMPARE(SecretRules().maskedField("/k", {}, "db://a:p@s/s@h"), "db://a:••••••••@s/s@h");
        QCOMPARE(SecretRules().maskedField("/k", "a", "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0.c2lnbmF0dXJl"),
                 "••••••••");
        QVERIFY(SecretRules().holdsSecret("/k", "postgres://app:half"));
    }

    void ofRealApplicationsThePlantedSecretsAreMasked()
    {
        QByteArrayList masked;
        const QDir folder(dataPath(u"apps"_s));
        for (const QString &name : folder.entryList({u"*.json"_s})) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QJsonArray entries = QJsonDocument::fromJson(file.readAll())[u"kvs"].toArray();
            for (const auto &entry : entries) {
                const auto bytes = [&entry](QStringView member) {
                    return QByteArray::fromBase64(entry.toObject().value(member).toString().toLatin1());
                };
                const QByteArray shown = maskedText(bytes(u"value"), rulesOf(bytes(u"key")));
                QVERIFY2(!shown.contains("INVENTED") && !shown.contains("$apr1$"), shown.constData());
                if (shown != bytes(u"value") && !masked.contains(bytes(u"key")))
                    masked += bytes(u"key");
            }
        }
        QVERIFY2(masked.size() == 10, masked.join(' ').constData());
    }

    void binaryFormatsAreDecodedFirst()
    {
        const auto cbor = [](const char *secret) -> QByteArray { return "\xa1\x68password\x64"_ba + secret; };
        QCOMPARE(valueLine(cbor("Zqa1"), rulesOf("/k")).text, u"{\"password\": \"••••••••\"}"_s);
        verifyMaskedEverywhere(cbor("Zqa1"), cbor("Zqa2"), rulesOf("/k"));
        verifyMaskedEverywhere("\xfd\xfeZqa1", "\xfd\xfeZqa2", rulesOf("/password"));
        const QByteArray cut = "see db://app:Zq" + QByteArray(300, 'a');
        QVERIFY(!quickValueLine(cut, 5'000, rulesOf("/k")));
    }

    void aMergeHasTheRealSecrets()
    {
        const QByteArray base = "password: Zq1\na: 1\nb: 1\n";
        const QByteArray mine = "password: Zq2\na: 1\nb: 1\n";
        const QByteArray theirs = "password: Zq1\na: 1\nb: 2\n";
        QCOMPARE(mergeValues(base, mine, theirs, rulesOf("/k")).bytes, "password: Zq2\na: 1\nb: 2\n");
        const ValuePair pair{{mine, base}, {rulesOf("/k"), rulesOf("/k")}};
        QCOMPARE(pair.copyChangesTo(1, {0, 1}).value_or(EncodedValue()).bytes, mine);
    }

    void withoutRulesOrRevealedNothingIsMasked()
    {
        QCOMPARE(valueLine("password=x", {.key = "/password"}).text, u"password=x"_s);
        const Encoding revealed{.secrets = std::make_shared<const SecretRules>(SecretPatterns(), true)};
        QCOMPARE(valueLine("password=x", revealed).text, u"password=x"_s);
        QVERIFY(!maskedValueDifference("password=x", "password=y", revealed));
        QVERIFY(!maskedValueText(yamlSecret("hunter2"), revealed) && hasSecretParts("password=x", revealed));
    }

    void patternsAreSavedAndTheSwitchIsNot()
    {
        const QTemporaryDir folder;
        const SecretPatterns patterns{
            {u"/Vault/*"_s}, {u"db.pin"_s}, {u"/demo/*"_s}, {u"*_token"_s, u"url"_s}};
        {
            Preferences saved;
            saved.keepIn(folder.filePath(u"p.ini"_s), false);
            saved.useSecretRules(true);
            saved.setSecretPatterns(patterns);
        }
        Preferences read;
        read.readOnly(folder.filePath(u"p.ini"_s));
        QVERIFY(!read.rules().secrets());
        read.useSecretRules(false);
        const SecretRules &rules = *read.rules().secrets();
        QVERIFY(rules.patterns() == patterns);
        QVERIFY(rules.holdsSecret("/vault/a", "true") && !rules.holdsSecret("/demo/password", "x"));
        QCOMPARE(rules.maskedField("/k", {}, "db:\n  pin: 1\npin: 2\nnext_token: 3\nurl: a://b:c@d\n"),
                 "db:\n  pin: ••••••••\npin: 2\nnext_token: 3\nurl: a://b:c@d\n");
        QCOMPARE(rules.maskedField("/k", "app.db.pin[0]", "1"), "••••••••");
    }

    void patternsMatchAsRegularExpressionsDo()
    {
        QRandomGenerator random(testSeed(1));
        const auto word = [&random](QStringView letters) {
            QString text;
            for (int left = random.bounded(7); left > 0; --left)
                text += letters[random.bounded(letters.size())];
            return text;
        };
        for (int round = 0; round < 5'000; ++round) {
            const QString pattern = word(u"aB**");
            const QString key = word(u"Ab");
            const QRegularExpression judge(u"(?i)^%1$"_s.arg(QString(pattern).replace(u'*', u".*"_s)));
            QVERIFY2(SecretRules({.exemptKeys = {pattern}}).isExempt(key.toUtf8()) == key.contains(judge),
                     qPrintable(pattern + u' ' + key));
        }
    }

    /// A scan that looked back or ahead from each piece would not end within the test's time limit.
    void repetitiveTextIsScannedOnce()
    {
        for (const char *const piece : {"a://b:c", ":\\/\\/a:b", "\\nA_PASSWORD=x /", "token: #\\n", "<a>",
                                        "{\"a\":", "a:@tcp(", "name=", "eyJ", "\\"}) {
            const QByteArray text = QByteArray(piece).repeated(100'000) + "\n-----BEGIN PRIVATE KEY-----\nx";
            QVERIFY2(SecretRules().holdsSecret("/k", text), piece);
        }
    }

    void differencesAreVisible()
    {
        const ChangeLine typed = changeLine(QByteArray("{\"ttl\":60}"), QByteArray("{\"ttl\":\"30\"}"));
        QVERIFY(typed == (ChangeLine{u"ttl"_s, ValueLine{.text = u"60"_s}, ValueLine{.text = u"\"30\""_s}}));
        QCOMPARE(changeLine(QByteArray("api"), QByteArray("api ")).after.value_or(ValueLine()).text,
                 u"api␣"_s);
        QCOMPARE(valueLine("10\n").text, u"10↵"_s);
        QCOMPARE(valueLine("\x62\x33\x30", {"cbor"}).text, u"\"30\""_s);
        QCOMPARE(markedText(u" a\tb\u200b\r\n"), u"␣a⇥b‹U+200B›↵"_s);
        QCOMPARE(markedText(u"a\n\tb\n"), u"a b"_s);
        for (const QString &text : {u"true"_s, u"null"_s, u"-1.5e3"_s, QString()})
            QCOMPARE(visibleString(text), u"\"%1\""_s.arg(text));
        QCOMPARE(visibleString(u"1.2.3"), u"1.2.3"_s);
    }

private:
    static QByteArray with(QByteArray text, const QByteArray &secret) { return text.replace("§", secret); }

    static QByteArray packed(const QByteArray &content)
    {
        return wrapValue({.encoding = {"text", {"gzip"}}}, content);
    }

    static Encoding rulesOf(const QByteArray &key)
    {
        return {.key = key, .secrets = std::make_shared<const SecretRules>()};
    }

    /// The secrets begin with "Zq", and are all that differs.
    static void verifyMaskedEverywhere(const QByteArray &before, const QByteArray &after,
                                       const Encoding &encoding)
    {
        QVERIFY(mayBeSecret(after, encoding) && hasSecretParts(after, encoding));
        QVERIFY(mayHaveSecret(encoding.key, after, nullptr));
        const ChangeLine change = changeLine(before, after, encoding);
        const Difference difference = maskedValueDifference(before, after, encoding).value_or(Difference());
        const QByteArray text = maskedValueText(after, encoding).value_or(ValueText()).text;
        QVERIFY(!difference.isEmpty() && text.contains(secretMask));
        QVERIFY(difference.changedSecrets > 0 && difference.right.contains(changedSecretMark));
        QCOMPARE(difference.left, QByteArray(difference.right).replace(changedSecretMark, ""));
        QCOMPARE(difference.blocks.last().right.end(), difference.rightLines.size());
        const QByteArray shown = valueLine(after, encoding).text.toUtf8() +
                                 change.before.value_or(ValueLine()).text.toUtf8() +
                                 change.after.value_or(ValueLine()).text.toUtf8() + difference.right + text;
        QVERIFY2(!shown.contains("Zq"), shown.constData());
    }
};

ETCDSCOPE_TEST_MAIN(TestSecretRules, QCoreApplication)
#include "tst_secretrules.moc"

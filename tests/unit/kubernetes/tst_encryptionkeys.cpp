// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/fields.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QObject>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;

/// The three providers, and the file that has their keys.
class TestEncryptionKeys : public QObject
{
    Q_OBJECT

private slots:
    /// kube-apiserver 1.34.3 has stored these invented Secrets, with keys that were made for that.
    void readsWhatAnApiServerWrote_data()
    {
        for (const char *const column : {"configuration", "key", "password", "value"})
            QTest::addColumn<QByteArray>(column);
        const auto row = [](const char *name, const char *keyName, const char *secret, const char *key,
                            const char *password, const char *base64) {
            QTest::newRow(name) << file(entry("secrets", provider(name, keyName, secret))) << QByteArray(key)
                                << QByteArray(password) << QByteArray::fromBase64(base64);
        };
        row("aescbc", "key1",
            "ZwCfktZlxSkm4KR0vmL5piZ1KV6XmKjw29Y3Dz2BpxQ=", "/registry/secrets/payments/cbc-api",
            "made-up-cbc-payments-api",
            "azhzOmVuYzphZXNjYmM6djE6a2V5MTohsG/7g5+PD9WUe09fqmOADdJRFhvqjfKosQTo74DwokQhmp1fZzthHoVmhrHT"
            "lY4HilKUNvkUVjnaFuOyXhpD0Heqqs5eGpKMSJzMT1Yd1ps+OInSqOp4oT5ogcS/l5XkPVgJL4JdNYuViMfAy1Rk4cbi"
            "iMRn4G7RJa5MDdTs1W2EpjRrC/XMC2yKd0nPyMMQPQoyh98+97i1JAmOIX1k6AIFkCoNLWJtbB60Ze5rLMsWpJEgqJBZ"
            "meZkgVwGoIpwhqM1wiXRQo/mW/HB/Pqo00LH/mLjVnxzqcDPAgsJ2NpFX2Fq4qc4+8i6nukqCd3j3VFGXQcN/xaHIl+X"
            "Vn50bBxArJpviROIkUugAy90tjcBUeBwLAIpm7yfbaltC2mRQEKkkDVieJS7Apz7pO/x");
        row("aesgcm", "key2", "b2XRANmV9VegVaEHFJcgcuJCOC9tdSXHkhbO+AlZYjc=", "/registry/secrets/shop/gcm-db",
            "made-up-gcm-shop-db",
            "azhzOmVuYzphZXNnY206djE6a2V5MjoQQC4P0lofPU+hT1ur8fuGuUbz/Vsi2P1msyZWVA+/p1Xkzu4A6Qr0fzKubx7I"
            "yLP/hTYlFDTzwO5BWAFjOfClgujqs7gjqWKwZKVC7kPxVvyy5EBFk9OVquYa8/9WEM6gef+XM31nVIeOFdQ5wfKIyYeL"
            "Yt0nB8DPaQwfBAHZXYyrh2QMoVgYH2Ua2UzkW/+JNbDldLApP/IsG3y+yhTeiVXjbJDh/0XYpTuP4c1eEJEHUOPKq5MP"
            "Ly/f4H7EZNNGfHluQfsetz973fxwbqguPNQJzr7Cq0dvf6CRIjEoBF9HcGKBa2mygrtvoKcGv6oJKGVGeMHuGYGeLndi"
            "usGg1AUxAgCzUXJUd3m77eHpOHBskYzoB6e0WEMa2Ot97io8r+UrJrENykhoDfuW8Ntp");
        row("secretbox", "key3",
            "+6r6jICJMAcijMh7B02icDMckzWIF8pxZqVlLiZB6vk=", "/registry/secrets/staging/staging-db",
            "made-up-staging",
            "azhzOmVuYzpzZWNyZXRib3g6djE6a2V5Mzpl3syrveT77QBXExCnYL20jzfKTx8Fcwkpt9aT0+pMhKKHDS2z4AQBiXOn"
            "gXDyhg21XKzsDXamonPEApVzBiPfjcORGKwWyr1DCANUXjVfx645vged8xSl4stjiMKi5NoDhIl4A7nqr4fRZiLm0WPM"
            "6Y699aD/2JVoVKLyixcvrPO7OT1OQKTBmmLzfO6FBcmgpj7sLZrMvUpsHPV8MNJ/UbvcI2B2/Zjb+TpqKPTtQnMQ399L"
            "lbi+gmQ29pQxbHLD31I9xnnLcDxQOFfSiBSl1Q/sxpAEcVx9JlrfHx7XaJ7txYiS1xNtiGznAtLPcpKRKxIePolMcn2O"
            "mDjc2J0lphtCvWW3BiCS/l1F+YQ0fuFD1apx9tgRkQbE5ecH");
    }
    void readsWhatAnApiServerWrote()
    {
        QFETCH(const QByteArray, configuration);
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, password);
        QFETCH(const QByteArray, value);
        const auto keys = EncryptionKeys::parse(configuration).keys;
        QVERIFY(keys);
        const DecodedValue decoded = decodeValue(value, {.encryptionKeys = keys, .key = key});
        QVERIFY(decoded.isDecrypted() && !decoded.error && decoded.encryptedBy == keys->names().first());
        QCOMPARE(findField(decoded.datum, {"data", "password"})->bytes(), password.toBase64());
        QCOMPARE(keys->encryptLike(value, decoded.layers.last(), key).value_or("").size(), value.size());
        QCOMPARE(keys->decrypt(value, key + '2').problem.has_value(),
                 decoded.encryptedBy->provider == "aesgcm");
        QVERIFY(encryptionKeys()->decrypt(value, key).problem == DecryptionProblem::Rejected);
    }

    void everyLengthComesBackAndDamageIsNoticed()
    {
        QRandomGenerator random(testSeed(1));
        for (const auto &[name, bytes] : {std::pair{"aescbc", 16},
                                          {"aescbc", 24},
                                          {"aescbc", 32},
                                          {"aesgcm", 16},
                                          {"aesgcm", 24},
                                          {"aesgcm", 32},
                                          {"secretbox", 32}}) {
            const auto keys =
                keysOf(entry("secrets", provider(name, "a", QByteArray(bytes, 'k').toBase64())));
            QVERIFY(keys);
            for (QByteArray clear("k8s\0", 4); clear.size() < 70; clear += char(random.bounded(256))) {
                QByteArray value = keys->encrypt(clear, "/a", {name, "a"}).value_or("");
                QCOMPARE(keys->decrypt(value, "/a").bytes, clear);
                QVERIFY(keys->encrypt(clear, "/a", {name, "a"}) != value);
                const qsizetype prefix = value.indexOf(":a:") + 3;
                QVERIFY(keys->decrypt(value.chopped(1), "/a").problem == DecryptionProblem::Rejected);
                QVERIFY(keys->decrypt(value.first(prefix + (clear.size() % 16)), "/a").problem);
                value[prefix] = char(value[prefix] ^ 1);
                QVERIFY(keys->decrypt(value, "/a").problem == DecryptionProblem::Rejected);
            }
        }
    }

    void aPaddingThatFitsByChanceIsNoDecryption()
    {
        const auto wrong = keysOf(entry("secrets", provider("aescbc", "key1", otherSecret)));
        QRandomGenerator random(testSeed(1));
        for (int i = 0; i < 5'000; ++i) { // about 20 of them have a padding
            QByteArray value = "k8s:enc:aescbc:v1:key1:";
            for (int byte = 0; byte < 48; ++byte)
                value += char(random.bounded(256));
            QVERIFY(wrong->decrypt(value, {}).problem == DecryptionProblem::Rejected);
        }
        for (const QByteArray &clear : {protobufSecret("a"), jsonSecret("a"), cborSecret("a")})
            QCOMPARE(encryptionKeys()->decrypt(encrypted(clear, "/a", "aescbc"), {}).bytes, clear);
    }

    void keysWithOneNameAreAllTried()
    {
        const auto both =
            keysOf(entry("configmaps", provider("aesgcm", "key2", otherSecret)) +
                   entry("secrets", provider("aesgcm", "key2", encryptionSecret("aesgcm").toBase64())));
        const QByteArray value = encrypted("old", "/a");
        QCOMPARE(both->names().size(), 1);
        QCOMPARE(both->decrypt(value, "/a").bytes, "old");
        QCOMPARE(encryptionKeys()->decrypt(both->encryptLike(value, "new", "/a").value_or(""), "/a").bytes,
                 "new");
    }

    void problemsAreToldApart()
    {
        using enum DecryptionProblem;
        const EncryptionKeys *const keys = encryptionKeys().get();
        QCOMPARE(clearValue("plain", {}, keys).bytes, "plain");
        QVERIFY(clearValue(encrypted("a", "/a"), "/a", nullptr).problem == NoKeys);
        QVERIFY(clearValue("k8s:enc:aesgcm:v1:key1:x", {}, keys).problem == MissingKey);
        QVERIFY(clearValue("k8s:enc:kms:v2:vault:x", {}, keys).problem == Kms);
        QVERIFY(clearValue("k8s:enc:kms:v1:vault:x", {}, nullptr).problem == Kms);
        QVERIFY((encryptedBy("k8s:enc:kms:v2:vault:x:y") == EncryptedBy{"kms", "vault"}));
        QVERIFY((encryptedBy("k8s:enc:aesgcm:v1:ke") == EncryptedBy{"aesgcm", ""}));
        QVERIFY(encryptedBy("k8s:enc:") == EncryptedBy() && !encryptedBy("k8s:en"));
    }

    void aNameMayHaveColons()
    {
        for (const char *const name :
             {"aescbckey-2026-01-31T12:00:07Z", "aescbckey-2026-01-31T12:00:07+01:00", "a:b"}) {
            const auto keys = keysOf(entry("secrets", provider("aescbc", name, otherSecret)));
            const EncryptedBy by = keys->names().first();
            QCOMPARE(by.keyName, QByteArray(name).replace("a:b", "a"));
            const QByteArray value = keys->encrypt(jsonSecret("a"), {}, by).value_or("");
            QVERIFY(value.startsWith("k8s:enc:aescbc:v1:" + QByteArray(name) + ':') &&
                    encryptedBy(value) == by);
            QCOMPARE(keys->decrypt(value, {}).bytes, jsonSecret("a"));
        }
    }

    void theNarrowestNameOfAResourceCounts()
    {
        const auto with = [](const char *name) { return provider("aesgcm", name, otherSecret); };
        const auto keys =
            keysOf(entry("events", "{identity: {}}") + entry("secrets", with("a") + ", " + with("b")) +
                   entry("secrets", with("c")) + entry("'*.apps'", with("apps")) +
                   entry("'*.'", with("core") + ", {identity: {}}") +
                   entry("'*.*'", "{kms: {apiVersion: v2, name: vault, endpoint: 'unix:///a'}}"));
        const auto writer = [&keys](const char *resource) {
            return keys->keyForWriting(resource).value_or(EncryptedBy{"", "-"}).keyName + ' ';
        };
        QCOMPARE(writer("events") + writer("secrets") + writer("deployments.apps") + writer("pods") +
                     writer("widgets.example.com"),
                 "- a apps core vault ");
        QVERIFY(keys->canRead("secrets", EncryptedBy{"aesgcm", "c"}) && !keys->canRead("secrets", {}));
        QVERIFY(keys->canRead("pods", {}) && !keys->canRead("pods", EncryptedBy{"aesgcm", "a"}));
        QVERIFY(keys->isUsedForWriting({"aesgcm", "a"}) && !keys->isUsedForWriting({"aesgcm", "b"}));
        QVERIFY(encryptionKeys()->canRead("pods", {}) && !encryptionKeys()->keyForWriting("pods"));
    }

    void aFileThatAnApiServerRefusesHasAFlaw()
    {
        using enum EncryptionFileFlaw::Cause;
        const auto flawOf = [](const QByteArray &file) {
            const std::optional<EncryptionFileFlaw> flaw = EncryptionKeys::parse(file).keys->flaw();
            return flaw ? std::optional(flaw->cause) : std::nullopt;
        };
        const auto withEntries = [&](const QByteArray &lists) {
            QByteArray file = encryptionConfiguration();
            for (const QByteArray &list : lists.split(';'))
                file += "- {resources: [" + list + "], providers: [identity: {}]}\n";
            return flawOf(file);
        };
        QVERIFY(!withEntries("secrets; pods, '*.apps'; '*.'; jobs.batch; '*.*'"));
        for (const char *lists : {"'*.'; pods", "'*.*'; jobs.batch", "'*.apps'; '*.apps'", "pods, pods.",
                                  "pods, '*.'", "'*.', '*.*'"})
            QVERIFY2(withEntries(lists) == Overlap, lists);
        for (const char *name :
             {"Pods", "'*'", "pods.*", "events.events.k8s.io", "ingresses.extensions", "apiserveripinfo"})
            QVERIFY2(withEntries(name) == ResourceName, name);
        QVERIFY(withEntries("") == EmptyList);
        QVERIFY(flawOf(encryptionConfiguration().replace("- identity", "  identity")) == ProviderCount);
        QVERIFY(flawOf(encryptionConfiguration().replace("k8s.io/v1", "k8s.io/v2")) == ApiVersion);
    }

    void filesAsPeopleHaveThem_data()
    {
        QTest::addColumn<QByteArray>("contents");
        const auto row = [](const char *name, QByteArray contents) {
            QTest::newRow(name) << contents.replace("SECRET", encryptionSecret("aescbc").toBase64());
        };
        const QByteArray usual = encryptionConfiguration();
        row("Notepad", "\xef\xbb\xbf" + QByteArray(usual).replace("\n", "\r\n"));
        row("PowerShell", recodeFromUtf8("\xef\xbb\xbf" + usual, Charset::Utf16Le).bytes);
        row("comments and documents", "# Schlüssel\n---\n---\nkind: Policy\n---\n" + usual + "...\n");
        row("before 1.13", QByteArray(usual).replace("EncryptionConfiguration", "EncryptionConfig"));
        row("k3s",
            R"({"kind":"EncryptionConfiguration","apiVersion":"apiserver.config.k8s.io/v1","resources":)"
            R"([{"resources":["secrets"],"providers":[{"aescbc":{"keys":[{"name":"key1","secret":)"
            R"("SECRET"}]},"aesgcm":null},{"identity":{}}]}]})");
        row("JSON with tabs",
            "{\n\t\"kind\": \"EncryptionConfiguration\",\n\t\"resources\": [{\"resources\": [],\n"
            "\t\t\"providers\": [{\"aescbc\": {\"keys\": [{\"name\": \"key1\", \"secret\": "
            "\"SECRET\"}]}}]}]\n}\n");
        row("anchors",
            "key: &key {name: other, secret: SECRET}\nall: &all\n- aescbc:\n    keys:\n    - <<: *key\n"
            "      name: key1\n" +
                file("- resources: [pods]\n  providers: *all\n"));
        row("block scalar", file("- resources: [secrets]\n  providers:\n  - aescbc:\n      keys:\n"
                                 "      - name: key1\n        secret: |\n          SECRET\n"));
    }
    void filesAsPeopleHaveThem()
    {
        QFETCH(const QByteArray, contents);
        const QTemporaryDir folder;
        const auto keys = EncryptionKeys::read(writeEncryptionConfiguration(folder.path(), contents)).keys;
        QVERIFY(keys);
        QCOMPARE(keys->decrypt(encrypted(jsonSecret("a"), "/a", "aescbc"), "/a").bytes, jsonSecret("a"));
    }

    void errorsNameThePlaceAndNoKey_data()
    {
        using enum EncryptionFileError::Cause;
        QTest::addColumn<QByteArray>("contents");
        QTest::addColumn<int>("cause");
        QTest::addColumn<QString>("place");
        const auto row = [](const char *name, const QByteArray &contents, EncryptionFileError::Cause cause,
                            const char *place) {
            QTest::newRow(name) << contents << int(cause) << QString::fromLatin1(place);
        };
        const auto only = [](const QByteArray &providers) { return file(entry("secrets", providers)); };
        row("empty", "", OtherKind, "0 ");
        row("a bare key", otherSecret, OtherKind, "0 ");
        row("a key as the kind", "kind: " + QByteArray(otherSecret), OtherKind, "0 ");
        row("a Pod", "kind: Pod", OtherKind, "0 Pod");
        row("binary", "\xff\xfe\xfd", Unreadable, "0 ");
        row("large", QByteArray(EncryptionKeys::maxFileBytes + 1, '#'), TooLarge, "0 ");
        row("deep", QByteArray(500'000, '['), Malformed, "1 nested too deeply");
        row("quote", "a: 1\nb: \"" + QByteArray(otherSecret), Malformed, "2 found unexpected end of stream");
        row("own alias", "a: &a [*a]", Malformed, "1 found undefined alias");
        row("alias of another document", "a: &a 1\n---\nb: *a", Malformed, "3 found undefined alias");
        row("no resources", "kind: EncryptionConfiguration", Misshapen, "1 resources");
        row("unknown provider", only("{aesxts: {}}"), Misshapen, "3 providers");
        row("no name", only(provider("aesgcm", "", otherSecret)), Misshapen, "3 name");
        row("placeholder", only(provider("aesgcm", "a", "<BASE 64 ENCODED SECRET>")), InvalidKey, "3 aesgcm");
        row("short", only(provider("secretbox", "a", QByteArray(16, 'k').toBase64())), InvalidKey,
            "3 secretbox");
        row("identity", only("{identity: {}}"), NoKeys, "0 ");
        const auto thousand = [](const char *alias) {
            return '[' + QByteArray(alias).repeated(1'000) + "]\n";
        };
        row("a billion keys by aliases",
            "k: &k {name: a, secret: " + QByteArray(otherSecret) + "}\np: &p\n  aescbc:\n    keys: " +
                thousand("*k,") + "e: &e\n  resources: [a]\n  providers: " + thousand("*p,") +
                "kind: EncryptionConfig\nresources: " + thousand("*e,"),
            TooLarge, "0 ");
    }
    void errorsNameThePlaceAndNoKey()
    {
        QFETCH(const QByteArray, contents);
        const EncryptionKeys::Reading reading = EncryptionKeys::parse(contents);
        QVERIFY(!reading.keys && reading.error);
        QTEST(int(reading.error->cause), "cause");
        QTEST(QString::number(reading.error->line) + u' ' + reading.error->detail, "place");
    }

private:
    static constexpr char otherSecret[] = "b3RoZXIta2V5LW9ubHktZm9yLXRlc3RzLi4uLi4uLi4=";

    static QByteArray provider(const QByteArray &name, const QByteArray &keyName, const QByteArray &secret)
    {
        return '{' + name + ": {keys: [{name: '" + keyName + "', secret: '" + secret + "'}]}}";
    }
    static QByteArray entry(const QByteArray &resource, const QByteArray &providers)
    {
        return "- {resources: [" + resource + "], providers: [" + providers + "]}\n";
    }
    static QByteArray file(const QByteArray &entries)
    {
        return "kind: EncryptionConfiguration\nresources:\n" + entries;
    }
    static std::shared_ptr<const EncryptionKeys> keysOf(const QByteArray &entries)
    {
        return EncryptionKeys::parse(file(entries)).keys;
    }
};

ETCDSCOPE_TEST_MAIN(TestEncryptionKeys, QCoreApplication)
#include "tst_encryptionkeys.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/transfer/exportformat.h"
#include "core/transfer/keysource.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/compare/conflicts.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/fields.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/valuemarks.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QFile>
#include <QObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// Encryption as a layer of values, and the choice of its keys.
class TestEncryptedValues : public QObject
{
    Q_OBJECT

private slots:
    void anEditIsEncryptedInEveryFormat_data()
    {
        QTest::addColumn<QByteArray>("provider");
        QTest::addColumn<QByteArray>("format");
        QTest::addColumn<QByteArray>("clear");
        for (const char *const provider : {"aescbc", "aesgcm", "secretbox"}) {
            for (const char *const format : {"", "kubernetes-fields"})
                QTest::addRow("%s %s", provider, format)
                    << QByteArray(provider) << QByteArray(format) << protobufSecret("hunter2");
        }
        for (const char *const format : {"", "json", "text", "yaml"})
            QTest::addRow("JSON as %s", format) << "aesgcm"_ba << QByteArray(format) << widget("shop", 1);
    }
    void anEditIsEncryptedInEveryFormat()
    {
        QFETCH(const QByteArray, provider);
        QFETCH(const QByteArray, format);
        QFETCH(const QByteArray, clear);
        const QByteArray value = encrypted(clear, key, provider);
        const Encoding encoding = Encoding{format}.withKeysOf(decrypting(key));
        const ValueText shown = textOfValue(value, encoding);
        QVERIFY(shown.isEditable && shown.value.isDecrypted() && shown.value.isUnwrapped());
        QCOMPARE(shown.text, textOfValue(clear, {format}).text);
        QCOMPARE(valueOfText(shown, shown.text).bytes, value);
        QCOMPARE(wrapValue(shown.value, clear), value);

        const QByteArray text = QByteArray(shown.text).replace("shop", "mall");
        const QByteArray edited = valueOfText(shown, text).bytes;
        QVERIFY(encryptedBy(edited) == encryptedBy(value) && !edited.contains("mall"));
        QVERIFY(edited != valueOfText(shown, text).bytes);
        QCOMPARE(clearOf(edited), QByteArray(clear).replace("shop", "mall"));
    }

    void aCellAndAWrapperKeepTheEncryption()
    {
        const DecodedValue packed{.encoding = {"json", {"gzip"}}};
        const DecodedValue value =
            decodeValue(encrypted(wrapValue(packed, "{\"a\":1}"), key), decrypting(key));
        QCOMPARE(layersName(value), u"aesgcm > gzip > JSON");
        const DecodedValue edited = decodeValue(withField(value, {"a"}, "2", false).bytes, decrypting(key));
        QCOMPARE(layersName(edited), u"aesgcm > gzip > JSON");
        QCOMPARE(edited.layers.last(), "{\"a\":2}");

        DecodedValue withoutKeys = value;
        withoutKeys.encoding = value.encoding.withoutKeys();
        const EncodedValue refused = valueOfContent(withoutKeys, "{}");
        QVERIFY(refused.error && refused.bytes.isEmpty());
    }

    void whatCannotBeDecryptedSaysWhy()
    {
        const QByteArray value = encrypted(widget("shop", 1), key);
        for (const char *const format : {"", "json"}) {
            const ValueText shown = textOfValue(value, Encoding{format}.withKeysOf(decrypting("/other")));
            QVERIFY(!shown.isEditable && shown.value.decryptionProblem == DecryptionProblem::Rejected);
            QVERIFY(shown.value.error->problem == DecodingProblem::Encrypted &&
                    shown.value.error->decryption == DecryptionProblem::Rejected);
        }
        QCOMPARE(decodeValue(value, {"binary"}).datum.bytes(), value);
    }

    void versionsAreComparedInTheClear()
    {
        const QByteArray after = encrypted(widget("shop", 2), key, "secretbox");
        for (const QByteArray &before : {widget("shop", 1), encrypted(widget("shop", 1), key)}) {
            QCOMPARE(changeLine(before, after, decrypting(key)).field, u"spec.size");
            QVERIFY(readableDifference(before, after, decrypting(key)).right.contains("size: 2"));
        }
    }

    void aMergeIsEncryptedWithTheirKey()
    {
        const QByteArray base = encrypted(widget("shop", 1), key, "aescbc");
        const QByteArray mine = encrypted(widget("shop", 2), key, "aescbc");
        const auto merged = [&](const QByteArray &theirs, const Encoding &encoding = decrypting(key)) {
            const ValueMerge merge = mergeValues(base, mine, theirs, encoding);
            const Conflicts found = findConflicts(base, mine, theirs, encoding);
            const QByteArray resolved = found.encodeResolvedText(mergedOverTheirs(found.merge)).bytes;
            return QByteArray(
                (merge.isWhole ? "whole " : "conflict ") +
                encryptedBy(merge.bytes).value_or(EncryptedBy()).keyName +
                (isEncrypted(resolved) && clearOf(resolved) == clearOf(merge.bytes) ? " " : " wrong ") +
                clearOf(merge.bytes));
        };
        QCOMPARE(merged(encrypted(widget("mall", 1), key)), "whole key2 " + widget("mall", 2));
        QCOMPARE(merged(encrypted(widget("shop", 1), key)), "whole key2 " + widget("shop", 2));
        QCOMPARE(merged(widget("mall", 1)), "whole key1 " + widget("mall", 2));
        QCOMPARE(merged(encrypted(widget("shop", 3), key)), "conflict key2 " + widget("shop", 2));
        QCOMPARE(merged(encrypted(widget("shop", 3), key), Encoding{"text"}.withKeysOf(decrypting(key))),
                 "conflict key2 " + widget("shop", 2));
        QCOMPARE(merged(encrypted(widget("mall", 1), key), {"text"}), "conflict key1 " + widget("shop", 2));
    }

    void aQueryReadsEachValueWithItsOwnKey()
    {
        QueryMatcher matcher(
            Query(QueryText{.pattern = {.text = u"spec.size = 1 and @format = encrypted"_s}}), rules());
        for (const QByteArray &name : {"/a"_ba, "/b"_ba}) {
            const QByteArray value = encrypted(widget("shop", 1), name);
            QCOMPARE(matcher.matchUncounted({.key = name, .value = QByteArrayView(value)}),
                     QueryVerdict::Yes);
            QCOMPARE(matcher.matchUncounted({.key = "/c", .value = QByteArrayView(value)}),
                     QueryVerdict::Encrypted);
        }
    }

    void onlyDecodedExportsHaveTheClearText()
    {
        SourcePart part{.keys = {}, .seconds = {0}};
        part.keys.append(key, encrypted("{\"a\":\"hunter2\"}", key), {});
        const auto exported = [&part](const std::unique_ptr<ExportFormat> &format) {
            QByteArray text;
            format->append(text, part, 0);
            return text;
        };
        QVERIFY(!revealsPassword(exported(jsonLinesFormat()), "hunter2"));
        for (const QByteArray &text : {exported(yamlFormat(rules())), exported(csvFormat(rules()))})
            QVERIFY2(text.contains("hunter2") && text.contains("aesgcm > JSON"), text.constData());
    }

    void onlyThePathIsRemembered()
    {
        const QTemporaryDir folder;
        const QString path = writeEncryptionConfiguration(folder.path());
        QFile saved(folder.filePath(u"preferences.ini"_s));
        const auto start = [&saved] {
            auto preferences = std::make_unique<Preferences>();
            preferences->keepIn(saved.fileName(), false);
            return QSignalSpy(preferences.get(), &Preferences::changed).wait() ? std::move(preferences)
                                                                               : nullptr;
        };
        std::unique_ptr<Preferences> preferences = start();
        preferences->chooseEncryptionFile(path);
        QTRY_VERIFY(preferences->rules().encryptionKeys());
        const std::weak_ptr<const EncryptionKeys> keys = preferences->rules().encryptionKeys();
        preferences->choose(key, {keyPattern(key), preferences->rules().ruleOf(key).encoding});
        QVERIFY(preferences->rules().all().isEmpty());
        preferences->chooseEncryptionFile(saved.fileName());
        QTRY_VERIFY(preferences->encryptionFile().error);
        QVERIFY(preferences->encryptionFile().path == path && !keys.expired());
        preferences.reset();
        QTRY_VERIFY(keys.expired());
        QVERIFY(saved.open(QIODevice::ReadOnly));
#ifdef Q_OS_WIN
        saved.setTextModeEnabled(true); // QSettings ends its lines as the system does
#endif
        QCOMPARE(saved.readAll().trimmed(), "[encryptionFile]\nk=" + path.toUtf8());

        preferences = start();
        QTRY_VERIFY(preferences->rules().ruleOf(key).encoding.encryptionKeys);
        QVERIFY(QFile::remove(path));
        preferences = start();
        QTRY_VERIFY(preferences->encryptionFile().error);
        QVERIFY(preferences->encryptionFile().error->fault.cause == TextFault::Cause::Missing);
        preferences->chooseEncryptionFile({});
        preferences.reset();
        QVERIFY(start()->encryptionFile().path.isEmpty());
    }

private:
    static constexpr char key[] = "/registry/example.com/widgets/shop/a";

    static QByteArray widget(const QByteArray &site, int size)
    {
        return R"({"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a","uid":"7"},)"
               "\"spec\":{\"site\":\"" +
               site + "\",\"size\":" + QByteArray::number(size) + "}}\n";
    }
    static QByteArray clearOf(const QByteArray &value)
    {
        return clearValue(value, key, encryptionKeys().get()).bytes;
    }
    static FormatRules rules()
    {
        FormatRules rules;
        rules.setEncryptionKeys(encryptionKeys());
        return rules;
    }
};

ETCDSCOPE_TEST_MAIN(TestEncryptedValues, QCoreApplication)
#include "core/values/content/compare/conflicts.h"
#include "tst_encryptedvalues.moc"

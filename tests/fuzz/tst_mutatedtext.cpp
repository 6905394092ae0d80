// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/txnparser.h"
#include "core/text/textinput.h"
#include "core/text/typednumbers.h"
#include "core/values/content/configline.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/externaltext.h"
#include "core/values/content/syntaxdetection.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/testclass.h"
#include "ui/workspace/fields/typedtext.h"

#include <QTest>

using namespace etcdscope;

class TestMutatedText : public QObject
{
    Q_OBJECT

private slots:
    void files()
    {
        const QByteArray text = "```env\r\nname=Zürich 订单\r\n\r\nport=7\r```\n";
        const QByteArrayList seeds{
            text, recodeFromUtf8("\xef\xbb\xbf" + text, Charset::Utf16Be).bytes,
            QByteArray::fromHex("1f8b08000000000002034bb435e44ab235e202005383788508000000"),
            QByteArray::fromHex("28b52ffd2008410000613d310a623d320a")};
        for (const QByteArray &seed : seeds) {
            parseMutations(seed, [](const QByteArray &bytes) {
                const WholeText whole = wholeTextOf(bytes, {.limit = 1'000'000});
                TextInput input(bytes, {.limit = 1'000'000, .keepsLineEnds = true});
                QByteArray joined;
                for (QByteArray line; input.readLine(line, 1'000'000);)
                    joined += line + '\n';
                [&] {
                    QCOMPARE(input.fault().has_value(), whole.fault.has_value());
                    QVERIFY(whole.utf8.isValidUtf8());
                    QVERIFY(whole.fault || joined == whole.utf8 || joined == whole.utf8 + '\n');
                }();
                return !whole.fault;
            });
        }
    }

    void encryptionConfigurations()
    {
        const QByteArray value = testing::encrypted("{\"kind\":1}", "/a", "aescbc");
        const QByteArray anchored = "a: &a {name: n}\nb: {<<: [*a]}\n";
        parseMutations(anchored + testing::encryptionConfiguration(), [&value](const QByteArray &bytes) {
            const EncryptionKeys::Reading reading = EncryptionKeys::parse(bytes);
            [&] {
                QCOMPARE(reading.error.has_value(), !reading.keys);
                QVERIFY(reading.keys || !reading.error->detail.contains(u"LWtleS1v")); // "-key-o"
            }();
            return reading.keys && !reading.keys->decrypt(value, "/a").problem;
        });
    }

    void encryptedValues()
    {
        for (const char *const provider : {"aescbc", "aesgcm", "secretbox"}) {
            // A value counts as accepted if it reaches the cipher.
            parseMutations(testing::encrypted("{\"kind\":1}", "/a", provider), [](const QByteArray &bytes) {
                const Decrypted clear = clearValue(bytes, "/a", testing::encryptionKeys().get());
                return encryptedBy(bytes) && clear.problem != DecryptionProblem::MissingKey;
            });
        }
    }

    void numbers()
    {
        parseMutations("-1,234,567", [](const QByteArray &bytes) {
            const QString text = QString::fromUtf8(bytes);
            return readWholeNumber(text) || readLeaseId(text);
        });
    }

    void pastTimes()
    {
        const QDateTime now(QDate(2026, 12, 27), QTime(15, 0));
        for (const char *seed :
             {"14:00:30", "yesterday 14:00", "2026-12-27T13:00:05.25+01:00", "1 h 30 min ago"}) {
            parseMutations(seed, [&now](const QByteArray &bytes) {
                const QString text = QString::fromUtf8(bytes);
                const bool isTime = readPastTime(text, now).has_value();
                [&] { QVERIFY(!isTime || readPosition(text) == 0); }();
                return isTime;
            });
        }
    }

    void configurationTexts()
    {
        for (const char *seed :
             {"[a.\"b\"]\r\nc = [1, {d = 'e'}] # f\ng = \"\"\"\nh\\\"\"\"\"\n",
              "<?xml?>\n<a b='c'><!--\n-->&lt;<![CDATA[\r\n]]></a>", "export A=\"b\nc\"\nD=e\\\nF=1"}) {
            parseMutations(seed, [seed](const QByteArray &bytes) {
                for (const TextSyntax syntax : {TextSyntax::Toml, TextSyntax::Xml, TextSyntax::Ini,
                                                TextSyntax::Properties, TextSyntax::Env}) {
                    ConfigState state;
                    for (const QString &line : QString::fromUtf8(bytes).split(u'\n'))
                        state = scanConfigLine(line, syntax, state).after;
                }
                return restoreTextStyle(seed, bytes) && detectSyntax({}, bytes) != TextSyntax::Plain;
            });
        }
    }

    void transactionCommands()
    {
        for (const char *seed : {"$ etcdctl \\\n txn <<E\nver(a) = 1\n\nput a \\$b # c\n\n\nE\nSUCCESS",
                                 "printf 'ver(a) = 1\\n\\nput a 5%%\\n\\n' | etcdctl txn",
                                 "```\netcdctl txn <<<$'\\nput a '\"b\"'\n\n'\n```"}) {
            parseMutations(seed, [](const QByteArray &bytes) {
                return parseTxn(QString::fromUtf8(bytes)).problem == ParsedTxn::Problem::None;
            });
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedText, QCoreApplication)
#include "tst_mutatedtext.moc"

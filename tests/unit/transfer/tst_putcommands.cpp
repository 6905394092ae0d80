// SPDX-License-Identifier: Apache-2.0
#include "core/commands/shellcommand.h"
#include "core/transfer/copyjob.h"
#include "tests/support/etcdserver.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/unit/transfer/textimport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QTest>

#include <map>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Importing `etcdctl put` commands. bash and etcdctl say what they mean.
class TestPutCommands : public QObject
{
    Q_OBJECT

    QByteArray pick(const QByteArrayList &choices) { return choices[m_random.bounded(choices.size())]; }

    /// Quoted and unquoted pieces. Some are refused, and some quotes close in another piece.
    QByteArray randomWord()
    {
        const QByteArrayList pieces = QByteArray("a b 7 / . - = : # % ! , ] } + @ ^ é — \xc2\xa0 \\ \\\\ "
                                                 "\\\n \\\" \\' \\$ \\n \\x41 \\101 \n $ ~ * { “ ' \" ` ;")
                                          .split(' ') +
                                      QByteArrayList{" ", "\\ ", "\t"};
        QByteArray word;
        for (int parts = m_random.bounded(1, 4); parts > 0; --parts) {
            const QByteArray quote = pick({"", "'", "'", "\"", "\"", "$'"});
            word += quote;
            for (int count = m_random.bounded(4); count > 0; --count)
                word += pick(pieces);
            word += quote.right(1);
        }
        return word;
    }

    QRandomGenerator m_random;

private slots:
    void bashAndEtcdctlWriteTheSameKeys()
    {
        EtcdServer server;
        QVERIFY(server.start());
        m_random.seed(testSeed(95));
        QByteArray script = "export ETCDCTL_ENDPOINTS=" + server.url().toEncoded() + '\n';
        constexpr size_t count = 200;
        for (size_t accepted = 0; accepted < count;) {
            QByteArray line = pick({"", "  ", "ETCDCTL_API=3 ", "env -u ETCDCTL_USER "}) + "etcdctl ";
            line += pick({"", "-w json ", "-wjson ", "--command-timeout 30s ", "--hex \\\n  "}) + "put ";
            line += pick({"", "-- ", "--prev-kv ", "--lease=0 "}) + '/' +
                    QByteArray::number(qint64(accepted)) + '/';
            line += randomWord();
            line += pick({" ", "\t", " \\\n "});
            line += randomWord();
            line += pick({"\n", " # it's $(a) comment\n", ";\n", "\n\n"});
            // With a second command, a line that runs into the next one is noticed.
            const TextImport read(line + "etcdctl put end end\n", "a.sh");
            if (!read.fault && read.keys.size() == 2 && read.keys.back().key == "end") {
                script += line;
                ++accepted;
            }
        }
        const QTemporaryDir empty;
        QProcess bash;
        bash.setWorkingDirectory(empty.path());
        bash.start(u"bash"_s, {u"-ec"_s, QString::fromUtf8(script)});
        QVERIFY2(bash.waitForFinished(120'000) && bash.exitCode() == 0,
                 bash.readAllStandardError().constData());

        std::map<QByteArray, QByteArray> written;
        const QJsonArray all =
            QJsonDocument::fromJson(server.etcdctl({"get", "--prefix", "", "-w", "json"}))[u"kvs"].toArray();
        for (const QJsonValue one : all)
            written[QByteArray::fromBase64(one[u"key"].toString().toLatin1())] =
                QByteArray::fromBase64(one[u"value"].toString().toLatin1());
        QCOMPARE(written.size(), count);
        for (const QByteArray &text : {script, QByteArray(script).replace("\n", "\r\n")}) {
            const TextImport read(text, "(pasted text)");
            QCOMPARE(read.keys.size(), count);
            for (const ImportedKey &key : read.keys) {
                QVERIFY2(written.contains(key.key), key.key.constData());
                QCOMPARE(key.value, written[key.key]);
            }
        }
    }

    void whatCopyAsWritesIsReadBack()
    {
        const QByteArrayList values{"plain", "-1", "it's $HOME `id` a\\b", "5 € — “ü” 😀 $x `",
                                    QByteArray(2'000, 'x')};
        for (const Shell shell : {Shell::Posix, Shell::PowerShell}) {
            for (const QString &user : {QString(), u"ann"_s}) {
                const EtcdctlAccess access{.endpoint = u"http://127.0.0.1:2379"_s,
                                           .user = user,
                                           .needsApiVariable = true,
                                           .shell = shell};
                QStringList commands;
                QByteArrayList expected;
                for (const QByteArray &value : values) {
                    commands += etcdctlPut("/a b", value, 0, access).value();
                    expected += "/a b=" + value;
                }
                QCOMPARE(TextImport(etcdctlCommands(commands, access).toUtf8(), "a").text(),
                         expected.join('|'));
            }
        }
    }

    void aTranscriptIsRead()
    {
        for (const QByteArray prompt : {"$ ", "ann@node:~/app$ ", "[root@node ~]# ", "PS C:\\app> "}) {
            const QByteArray text = prompt + "etcdctl put a '1 2'\nOK\n" + prompt + "etcdctl put b \"\"\nOK";
            QCOMPARE(TextImport(text, "a.txt").text(), "a=1 2|b=");
        }
        const TextImport leased("etcdctl put a 1 --lease 1f && etcdctl put b 2", "a");
        QVERIFY(leased.keys.size() == 2 && leased.keys[0].lease == 0x1f && leased.facts.unknownTtls == 1);
    }

    void whatOnlyAShellKnowsIsRefused()
    {
        using enum ImportFault::Cause;
        const std::pair<const char *, ImportFault::Cause> rows[] = {
            {"etcdctl put a \"$(id)\"", ShellSubstitution},
            {"etcdctl put a `id`", ShellSubstitution},
            {"etcdctl put a \"x${B}\"", ShellVariable},
            {"etcdctl --endpoints=$E put a b", ShellVariable},
            {"etcdctl put a $?", ShellVariable},
            {"cat a.json | etcdctl put a", ShellPipe},
            {"etcdctl put a < a.json", ShellRedirection},
            {"etcdctl put a b >/dev/null", ShellRedirection},
            {"etcdctl put a {\"b\":1}", ShellSpecial},
            {"etcdctl put a ~/b", ShellSpecial},
            {"etcdctl put a C:\\app", ShellSpecial},
            {"etcdctl put a “b”", ShellSpecial},
            {"etcdctl put a b &", ShellSpecial},
            {"etcdctl put a 'b", OpenQuote},
            {"etcdctl del a", OtherCommand},
            {"cd app", OtherCommand},
            {"etcdctl put a", PutArguments},
            {"etcdctl put a b c", PutArguments},
            {"etcdctl put '' b", PutArguments},
            {"etcdctl put a -1", PutOption},
            {"etcdctl put a b --lease=x", PutOption},
            {"etcdctl put a --ignore-value", PutOption}};
        for (const auto &[line, cause] : rows)
            QCOMPARE(TextImport("etcdctl put x 'y\nz'\n"_ba + line, "a").text(),
                     TextImport::refusal(cause, 3));
        QCOMPARE(TextImport("cat a.json | etcdctl put a", "a").text(), TextImport::refusal(ShellPipe, 1));
        QCOMPARE(TextImport("$ etcdctl put a 'b\n> c'", "a").text(),
                 TextImport::refusal(ShellRedirection, 2));
    }

    void aCommandInAValueIsAValue()
    {
        QCOMPARE(TextImport("RUN=\"x etcdctl put a b\"\n", "a").text(), "RUN=x etcdctl put a b");
        QCOMPARE(TextImport("run: |-\n  etcdctl put a b\n", "a").text(), "run=etcdctl put a b");
    }

    void otherCommandsAreNoKeys() { QVERIFY(!formatOfPastedKeys("etcdctl --endpoints a:2379 get b\n")); }

    void pastedTextIsNotStoredWithACopy()
    {
        CopyJob job;
        job.source.import = {.format = ImportFormat::EtcdctlPuts, .pasted = "etcdctl put a hunter2"};
        QVERIFY(!job.toBytes().contains("hunter2"));
        QVERIFY(CopyJob::fromBytes(job.toBytes()).value().source.import.format == ImportFormat::EtcdctlPuts);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPutCommands, QCoreApplication)
#include "tst_putcommands.moc"

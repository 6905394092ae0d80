// SPDX-License-Identifier: Apache-2.0
#include "core/commands/shellcommand.h"
#include "core/text/exactshell.h"
#include "core/transfer/copyjob.h"
#include "tests/support/etcdserver.h"
#include "tests/support/seeds.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/unit/transfer/textimport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryFile>
#include <QTest>

#include <algorithm>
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

    QByteArray randomBytes(bool mayHaveNul)
    {
        QByteArray bytes;
        for (int count = m_random.bounded(5); count > 0; --count) {
            bytes += pick({"\n", "\n", "\r\n", ".", "-", "%s", "\\", "'", "\"", ")", "}", "$(a)", "é", " ",
                           "OK", "7", QByteArray(900, 'x'), QByteArray(1, char(m_random.bounded(1, 256))),
                           QByteArray(1, mayHaveNul ? '\0' : '\1')});
        }
        return bytes;
    }

    /// What the calls of `show` print: the number of arguments, each of them, and the input. Empty if
    /// refused.
    static QByteArray shownBy(const QByteArray &script)
    {
        ExactShell::Variables variables;
        ExactShell shell(script, variables);
        QByteArray shown;
        while (const std::optional<ExactShell::Command> command = shell.next()) {
            const QList<ExactShell::Word> words =
                command->words.mid(command->words.value(0).text == "A=1" ? 1 : 0);
            const bool isSilent = command->isAssignment || command->isPiped;
            if (command->fault || (!isSilent && words.value(0).text != "show") ||
                std::ranges::any_of(words, [](const auto &word) { return word.wildcard != 0; }))
                return {};
            if (isSilent)
                continue;
            shown += QByteArray::number(words.size() - 1) + '\0';
            for (const ExactShell::Word &word : words.mid(1))
                shown += word.text + '\0';
            shown += command->input ? command->input->text : QByteArray();
        }
        return shown;
    }

    /// Runs the script on an empty server. An import must find the `count` keys that it has written.
    static void compareWithBash(EtcdServer &server, const QByteArray &script, size_t count)
    {
        const QTemporaryDir empty;
        QTemporaryFile file;
        QVERIFY(file.open() && file.write(script) == script.size() && file.flush());
        QProcess bash;
        bash.setWorkingDirectory(empty.path());
        bash.start(u"bash"_s, {u"-e"_s, file.fileName()});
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
        compareWithBash(server, script, count);
    }

    /// Variables, subshells and here documents. `sh` has no `$'…'`, arrays or here strings.
    void scriptsGiveTheSameWordsAsInTheShell()
    {
        m_random.seed(testSeed(111));
        for (const QString &program : {u"sh"_s, u"bash"_s}) {
            const auto piece = [&] {
                return pick({"$A", "\"$A\"", "${B}", "\"${B:-x}\"", "${A%.}", "$A$B", "''", "x.", "' '",
                             "\"$(echo \"$A\")\"", randomWord(), randomWord()});
            };
            QByteArray script = "show() { printf '%s\\0' \"$#\" \"$@\"; cat; }\n";
            QByteArray expected;
            for (int accepted = 0; accepted < 400;) {
                QByteArray text =
                    "A=" + randomWord() + pick({"; ", "\nexport ", " && ", " "}) + "B=" + piece();
                text += '\n' + pick({"", "(A=1)\n", "A=1 show\n", "B=$B$A\n", "echo a | A=2\n",
                                     "A=(a 'b c'); show \"${A[@]}\" ${A[*]} \"${A[*]}\"\n"});
                text += "show " + piece() + piece() + ' ' + piece();
                text += pick({"", "", " <<<" + piece(), " <<E\n" + piece() + "\nE",
                              " <<'E'\n" + piece() + "\nE", " <<-E # c\n\t" + piece() + "\n\tE"}) +
                        "\nshow end\n";
                if (program == u"sh" && (text.contains("$'") || text.contains("=(") || text.contains("<<<")))
                    continue;
                if (const QByteArray shown = shownBy(text); shown.endsWith("1\0end\0"_ba)) {
                    script += text;
                    expected += shown;
                    ++accepted;
                }
            }
            const QTemporaryDir empty;
            QTemporaryFile file;
            QVERIFY(file.open() && file.write(script) == script.size() && file.flush());
            QProcess shell;
            shell.setWorkingDirectory(empty.path());
            shell.setStandardInputFile(QProcess::nullDevice());
            shell.start(program, {file.fileName()});
            QVERIFY(shell.waitForFinished(120'000));
            QCOMPARE(shell.readAllStandardError(), "");
            QCOMPARE(shell.readAllStandardOutput().split('\0'), expected.split('\0'));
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

    void anyBytesThatCopyAsWritesAreReadBack()
    {
        EtcdServer server;
        QVERIFY(server.start());
        m_random.seed(testSeed(96));
        const QString endpoint = server.url().toString();
        const EtcdctlAccess accesses[] = {{.endpoint = endpoint},
                                          {.endpoint = endpoint, .user = u"ann"_s},
                                          {.endpoint = endpoint, .isTunnelled = true, .usesToken = true}};
        QByteArray script = "export ETCDCTL_PASSWORD=unused\n";
        size_t count = 0;
        for (int round = 0; round < 300; ++round) {
            EtcdctlAccess access = accesses[round % 3];
            if (access.isTunnelled) {
                access.tls.authorityFile = access.tls.certificateFile = u"/pki/a.pem"_s;
                access.tls.isOnSshHost = true;
            }
            QStringList commands;
            QByteArrayList expected;
            for (int i = m_random.bounded(1, 3); i > 0; --i) {
                const QByteArray key =
                    pick({"/", "-"}) + QByteArray::number(round * 10 + i) + '/' + randomBytes(false);
                // The first values are longer than the part of a text by which its format is recognised.
                const QByteArray value = round < 3 ? QByteArray(110'000, 'x') : randomBytes(true);
                commands += etcdctlPut(key, value, 0, access).value();
                expected += key + '=' + value;
            }
            const QByteArray text = etcdctlCommands(commands, access).toUtf8();
            QVERIFY2(formatOfPastedKeys(text) == ImportFormat::EtcdctlPuts, text.left(300).constData());
            QVERIFY2(TextImport(text, "a").text() == expected.join('|'), text.constData());
            if (round < 60 && !access.isTunnelled) {
                script += text + '\n';
                count += size_t(commands.size());
            }
        }
        compareWithBash(server, script, count);
    }

    void pipesGiveTheSameValuesAsInBash()
    {
        EtcdServer server;
        QVERIFY(server.start());
        m_random.seed(testSeed(97));
        const QByteArrayList usual{"echo 'text'",
                                   "echo -n a  'b c' 5%",
                                   "echo '-a: 1\nb: 2'",
                                   "echo",
                                   "echo -e 'a\\tb\\x41'",
                                   "printf '%s\\n' a b",
                                   "printf 'a\\0\\xff%%%s'",
                                   "echo AP8K | base64 -d",
                                   "printf %s \"$(echo YQoK | base64 --decode)\"",
                                   "echo " + QByteArray(2'000, 'A') + " |\n  base64 -d"};
        QByteArray script = "export ETCDCTL_ENDPOINTS=" + server.url().toEncoded() + '\n';
        constexpr qsizetype count = 80;
        for (qsizetype accepted = 0; accepted < count;) {
            const bool isUsual = accepted < usual.size();
            QByteArray line =
                isUsual ? usual[accepted]
                        : pick({"echo ", "echo -n ", "echo -e ", "printf ", "printf '%s-' "}) + randomWord();
            const QByteArray put = "etcdctl put /" + QByteArray::number(accepted);
            line = isUsual || accepted % 2 == 0 ? QByteArray(line + " | " + put + '\n')
                                                : QByteArray(put + " -- \"$(" + line + ")\"\n");
            const TextImport read(line + "etcdctl put end end\n", "a");
            if (!read.fault && read.keys.size() == 2 && read.keys.back().key == "end") {
                QVERIFY2(!isUsual || formatOfPastedKeys(line) == ImportFormat::EtcdctlPuts, line.constData());
                script += line;
                ++accepted;
            } else {
                QVERIFY2(!isUsual, line.constData());
            }
        }
        compareWithBash(server, script, count);
    }

    void aTranscriptIsRead()
    {
        for (const QByteArray prompt : {"$ ", "ann@node:~/app$ ", "[root@node ~]# ", "/ # ", "# ", "node:~# ",
                                        "I have no name!@etcd-0:/opt$ ", "PS C:\\app> "}) {
            const QByteArray text = prompt + "etcdctl put a '1 2'\nOK\n" + prompt + "etcdctl put b \"\"\nOK";
            QCOMPARE(TextImport(text, "a.txt").text(), "a=1 2|b=");
        }
        const TextImport leased("etcdctl put a 1 --lease 1f && etcdctl put b 2", "a");
        QVERIFY(leased.keys.size() == 2 && leased.keys[0].lease == 0x1f && leased.facts.unknownTtls == 1);
    }

    void seedScriptsWriteTheSameKeysAsInBash()
    {
        EtcdServer server;
        QVERIFY(server.start());
        m_random.seed(testSeed(132));
        QByteArray script = "set -euo pipefail\nexport ETCDCTL_ENDPOINTS=" + server.url().toEncoded() + '\n';
        constexpr size_t count = 25;
        for (size_t number = 0; number < count; ++number) {
            script += pick({"", "sleep 0\n", "echo \"Key $PWD\" >&2\n", "etcdctl get / --prefix | wc -l\n",
                            "until etcdctl endpoint health &>/dev/null; do sleep 1; done\n",
                            "if etcdctl get a >/dev/null 2>&1; then\n  echo Done\nfi\n", "true && "});
            script +=
                "etcdctl put /" + QByteArray::number(qint64(number)) + ' ' + pick({"1", "2", "'a b'", "x"});
            script += pick({"", " >/dev/null", " > /dev/null 2>&1", " 1>/dev/null", " &>/dev/null", " 2>&1"});
            script += pick({"\n", " || true\n", " || exit 1\n", " || echo failed\n", " && echo done\n"});
        }
        compareWithBash(server, script + "exit 0\n", count);
    }

    void skippedAndRefusedLinesAreNamed()
    {
        const TextImport skipping("echo a\netcdctl put a 1 || true\nsleep 1\netcdctl get a\n", "a.sh");
        QCOMPARE(skipping.text(), "a=1");
        QCOMPARE(skipping.facts.skippedLines.first, QList<qint64>({1, 3, 4}));
        const TextImport refused(
            "etcdctl put a 1\nrender\netcdctl put b 2\netcdctl del a\netcdctl put c $C\n", "a.sh");
        QCOMPARE(refused.text(), TextImport::refusal(ImportFault::Cause::OtherCommand, 2));
        QCOMPARE(refused.fault->laterLines.first, QList<qint64>({4, 5}));
    }

    void aHashIsAPromptIfAReplyFollows()
    {
        QCOMPARE(TextImport("$ etcdctl put a 1\nOK\n# etcdctl put b 2\nOK\n", "a").text(), "a=1|b=2");
        const TextImport unclear("$ etcdctl put a 1\nOK\n# etcdctl put b 2\n", "a");
        QVERIFY(unclear.text() == "a=1" && unclear.facts.doubtfulLine == 3);
        const TextImport script("etcdctl put a 1\n# etcdctl put b 2\n", "a");
        QVERIFY(script.text() == "a=1" && script.facts.doubtfulLine == 0);
        QCOMPARE(TextImport("$ etcdctl get a\na\nit's\n$ etcdctl put b 2\nOK\n", "a").text(), "b=2");
    }

    void exportLinesGiveTheSameValuesAsInBash()
    {
        m_random.seed(testSeed(133));
        QByteArray text = "export V0=first\n";
        constexpr int count = 60;
        for (int number = 1; number < count; ++number) {
            text += text.endsWith("\\\n") ? "  "_ba : pick({"export ", "export \\\n  "});
            text += 'V' + QByteArray::number(number) + '=' +
                    pick({"12", "'a b'", "\"a b\"", "a\\ b", "a\\\nb", "$V0/x", "\"${V0}x\"", "\\$a", "'$a'",
                          ""});
            text += number + 1 < count ? pick({"\n", " \\\n"}) : "\n"_ba;
        }
        QProcess bash;
        bash.start(u"bash"_s, {u"-c"_s, QString::fromLatin1(
                                            text + "for n in {0..59}; do v=V$n; echo \"$v=${!v}\"; done")});
        QVERIFY(bash.waitForFinished());
        QCOMPARE(TextImport(text, "a.env").text(),
                 bash.readAllStandardOutput().chopped(1).replace('\n', '|'));
    }

    void whatWouldGrowQuadraticallyIsRefused()
    {
        using enum ImportFault::Cause;
        QCOMPARE(TextImport("etcdctl put a 1\nA=()\n" + "A+=(y)\n"_ba.repeated(100'000), "a.sh").text(),
                 TextImport::refusal(LongArray, 1'003));
        const QByteArray name(1'000, 'n');
        QByteArray json = '{' + ('"' + name + "\":{");
        QByteArray yaml = name + ":\n";
        QByteArray ini = '[' + name + "]\n";
        for (int leaf = 0; leaf < 20'000; ++leaf) {
            json += "\"k" + QByteArray::number(leaf) + "\":1,";
            yaml += " k" + QByteArray::number(leaf) + ": 1\n";
            ini += 'k' + QByteArray::number(leaf) + "=1\n";
        }
        for (const auto &[text, file] : {std::pair<QByteArray, const char *>(json + "\"z\":1}}", "a.json"),
                                         {yaml, "a.yaml"},
                                         {ini, "a.ini"},
                                         {ini, "a.toml"}}) {
            const TextImport read(text, file);
            QVERIFY2(read.fault && read.fault->cause == RepeatedNames, file);
        }
    }

    void pastedTextIsReadAsItsShellReadsIt_data()
    {
        using enum ImportFault::Cause;
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("expected");
        const auto file = [](const char *name, const QByteArray &expected) {
            QFile input(dataPath(u"inputs/pasted/"_s + QLatin1String(name)));
            QVERIFY(input.open(QIODevice::ReadOnly));
            QTest::newRow(name) << input.readAll() << expected;
        };
        file("two-exports.env", "COLOUR=green|PORT=8080");
        file("semicolon.env", "COLOUR=green|PORT=8080");
        file("lone-cr.env", "COLOUR=green|MOTD=one\rtwo");
        file("lone-cr.txt", "/shop/colour=green|/shop/motd=one\rtwo");
        file("powershell5.txt", TextImport::refusal(PowerShellQuote, 1));
        file("docker-exec.txt", "/shop/colour=green|/shop/port=8080");
        file("kubectl-exec.txt", "/shop/colour=green|/shop/port=8080");
        const auto row = [](const char *name, const QByteArray &text, const QByteArray &expected) {
            QTest::newRow(name) << text << expected;
        };
        row("export-quoted.env", "export OPTS=-Dname='shop eu=1'\n", "OPTS=-Dname=shop eu=1");
        row("export-semicolon.env", "export A=1; B=2\nC=$A\n", "A=1|B=2|C=$A");
        row("unknown.env", "A=1\nexport B=$X C=2\n", TextImport::refusal(ShellVariable, 2));
        row("command.env", "export A='1\n2' B=3\nexport C=1; ls\n", TextImport::refusal(NoAssignment, 3));
        row("seed.sh", "#!/bin/sh\necho \"filling $PWD\"\nexport ROOT=/bakery\netcdctl put $ROOT/heat 220\n",
            "/bakery/heat=220");
        row("document.sh", "N=7\netcdctl put a <<E\nn: $N\nE\netcdctl put b <<<x\n", "a=n: 7\n|b=x\n");
        row("quoted.env", "export A='x y' B=\"z\" C= D=4;\nexport E=5 && export F=6\n",
            "A=x y|B=z|C=|D=4|E=5|F=6");
        row("no-export.env", "OPTS=-a b=1\nDSN=host=a;port=1;\n", "OPTS=-a b=1|DSN=host=a;port=1;");
        row("words.env", "export OPTS=-a -b=1 # c=2\n", "OPTS=-a -b=1");
        row("only-cr.env", "A=1\rB=2\r", "A=1|B=2");
        row("crlf.txt", "etcdctl put a 'b\r\nc'\r\n", "a=b\nc");
        row("named.txt", "sudo docker exec etcdctl etcdctl put a etcdctl\n", "a=etcdctl");
        row("piped.txt", "echo b | kubectl exec -i etcd-0 -- etcdctl put a\n", "a=b\n");
        row("unpiped.txt", "echo b | kubectl exec etcd-0 -- etcdctl put a\n",
            TextImport::refusal(OtherCommand, 1));
        row("ssh.txt", "docker exec box ssh node etcdctl put a 'b c'\n",
            TextImport::refusal(OtherCommand, 1));
    }
    void pastedTextIsReadAsItsShellReadsIt()
    {
        QFETCH(const QByteArray, text);
        QTEST(TextImport(text, QTest::currentDataTag()).text(), "expected");
        QVERIFY(formatOfPastedKeys(text));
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
            {"(A=1); etcdctl put a $A", ShellVariable},
            {"A='b c'; etcdctl put a $A", PutArguments},
            {"A='*'; etcdctl put a $A", ShellSpecial},
            {"IFS=/", ShellSpecial},
            {"echo $A $(etcdctl del a)", ShellSubstitution},
            {"echo a > b", ShellRedirection},
            {"etcdctl put a <<E\nb", OpenDocument},
            {"cat a.json | etcdctl put a", ShellPipe},
            {"echo 'a\\nb' | etcdctl put a", ShellPipe},
            {"echo * | etcdctl put a", ShellPipe},
            {"echo -E a | etcdctl put a", ShellPipe},
            {"printf %d 1 | etcdctl put a", ShellPipe},
            {"printf '\\u20ac' | etcdctl put a", ShellPipe},
            {"echo YQ | base64 -d | etcdctl put a", ShellPipe},
            {"echo a || etcdctl put a b", ShellCondition},
            {"echo a || echo b | etcdctl put a", ShellCondition},
            {"etcdctl get a | grep -q b && etcdctl put a b", ShellCondition},
            {"if etcdctl get a; then etcdctl put a b; fi", ShellCondition},
            {"exit 0; etcdctl put a b", ShellCondition},
            {"true || A=1", ShellCondition},
            {"etcdctl del a | cat", ShellPipe},
            {"etcdctl get a | xargs etcdctl del", ShellPipe},
            {"etcdctl get a | grep \"$(etcdctl del a)\"", ShellPipe},
            {"echo b >/dev/null | etcdctl put a", ShellPipe},
            {"etcdctl put a b || etcdctl del a", ShellCondition},
            {"etcdctl watch a -- reload", OtherCommand},
            {"echo a |", ShellPipe},
            {"{ echo a; id; } | etcdctl put a", ShellPipe},
            {"etcdctl put a b | cat", ShellPipe},
            {"PS> echo a | etcdctl put a", ShellPipe},
            {"echo \"$A\" | etcdctl put a", ShellVariable},
            {"etcdctl put a \"${a%.}\"", ShellVariable},
            {"etcdctl put a $(echo b c)", ShellSubstitution},
            {"etcdctl put a \"$(printf 'b\\0')\"", ShellSubstitution},
            {"etcdctl put a \"$(echo b", ShellSubstitution},
            {"etcdctl put -- a --key=\"${B:?}\"", ShellSpecial},
            {"echo -n | etcdctl put a", PutArguments},
            {"echo b | etcdctl put a c", PutArguments},
            {"etcdctl put a < a.json", ShellRedirection},
            {"etcdctl put a b >log", ShellRedirection},
            {"etcdctl put a {\"b\":1}", ShellSpecial},
            {"etcdctl put a ~/b", ShellSpecial},
            {"etcdctl put a C:\\app", ShellSpecial},
            {"etcdctl put a “b”", ShellSpecial},
            {"etcdctl put a b &", ShellSpecial},
            {"etcdctl put a 'b", OpenQuote},
            {"etcdctl del a", OtherCommand},
            {"render app", OtherCommand},
            {"etcdctl put a", PutArguments},
            {"etcdctl put a b c", PutArguments},
            {"etcdctl put '' b", PutArguments},
            {"etcdctl put a -1", PutOption},
            {"etcdctl put a b --lease=x", PutOption},
            {"etcdctl put a --ignore-value", PutOption}};
        for (const auto &[line, cause] : rows)
            QCOMPARE(TextImport("etcdctl put x 'y\nz'\n"_ba + line, "a").text(),
                     TextImport::refusal(cause, 3));
        QCOMPARE(TextImport("etcdctl put a " + "\"$(echo "_ba.repeated(100'000), "a").text(),
                 TextImport::refusal(ShellSubstitution, 1));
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

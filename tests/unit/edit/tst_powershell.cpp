// SPDX-License-Identifier: Apache-2.0
#include "core/commands/powershell.h"
#include "core/commands/putsource.h"
#include "core/commands/scriptformat.h"
#include "core/commands/shellcommand.h"
#include "core/edit/transactions/txnparser.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <optional>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Commands for PowerShell, as texts and against a model of how PowerShell and Windows read them.
class TestPowerShell : public QObject
{
    Q_OBJECT

    static EtcdctlAccess access() { return {.endpoint = u"http://a:1"_s, .shell = Shell::PowerShell}; }

    /// A command without the two lines above it and the one below it that handle the variables.
    static QString inner(const std::optional<QString> &block)
    {
        return unwrapped(block->section(u'\n', 2, -2));
    }

    /// A pipe without the lines that choose its encoding. It fails the comparison if it lacks them.
    static QString unwrapped(const QString &command)
    {
        const QString before = u"& { try { "_s + powerShellPipeSetup() + u'\n';
        const QString after = u"\n} finally { $global:OutputEncoding = $encoding } }"_s;
        if (command.startsWith(before) && command.endsWith(after))
            return command.sliced(before.size()).chopped(after.size());
        return command.startsWith(u"etcdctl") ? command : QString();
    }

    /// The strings that PowerShell reads in a line. A sign that it would act on ends the list with "?".
    static QStringList wordsOf(const QString &line)
    {
        static const QRegularExpression word(
            uR"(\G(?:'((?:[^'\x{2018}-\x{201b}]|'')*+)'|\x22((?:[^\x22`$\x{201c}-\x{201e}]|`[`$]|\$\(\[char\]0x\w+\))*+)\x22)"
            uR"(|([A-Za-z/][\w/.-]*|--[a-z-]+|\|))(?:,? |\z))"_s);
        static const QRegularExpression part(uR"(`(.)|\$\(\[char\]0x(\w+)\)|(.))"_s);
        QStringList words;
        qsizetype end = 0;
        for (const QRegularExpressionMatch &match : word.globalMatch(line)) {
            QString text = match.captured(1).replace(u"''"_s, u"'"_s) + match.captured(3);
            const QString expandable = match.captured(2);
            for (const QRegularExpressionMatch &one : part.globalMatch(expandable)) {
                text += one.captured(1) + one.captured(3);
                if (one.capturedLength(2) > 0)
                    text += QChar(one.captured(2).toUShort(nullptr, 16));
            }
            words += text;
            end = match.capturedEnd();
        }
        return end == line.size() ? words : words << u"?"_s;
    }

    /// What a program of Windows gets from PowerShell 5.1, which escapes nothing.
    static QStringList passedByLegacy(const QStringList &words)
    {
        QString line;
        for (const QString &word : words) {
            const bool hasBlank = std::ranges::any_of(word, [](QChar c) { return c.isSpace(); });
            if (word != u"--%")
                line += (hasBlank ? QString(u'"' + word + u'"') : word) + u' ';
        }
        QStringList arguments;
        QString argument;
        bool isQuoted = false;
        qsizetype backslashes = 0;
        for (const QChar c : std::as_const(line)) {
            if (c == u'"') {
                argument.chop((backslashes + 1) / 2);
                if (backslashes % 2 == 1)
                    argument += c;
                else
                    isQuoted = !isQuoted;
            } else if (c != u' ' || isQuoted) {
                argument += c;
            } else if (!argument.isEmpty()) {
                arguments += std::exchange(argument, {});
            }
            backslashes = c == u'\\' ? backslashes + 1 : 0;
        }
        return arguments;
    }

private slots:
    void quotesWords_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("word");
        QTest::newRow("bare") << "/app/a.b"
                              << "/app/a.b";
        QTest::newRow("number") << "1e3"
                                << "'1e3'";
        QTest::newRow("dot after a dash") << "-a.b"
                                          << "'-a.b'";
        QTest::newRow("signs") << "@a $b `c it's"
                               << "'@a $b `c it''s'";
        QTest::newRow("path") << u"C:\\Jürgen\\配置.pem"_s << u"'C:\\Jürgen\\配置.pem'"_s;
        QTest::newRow("curly quote") << u"$a\u2019"_s << "\"`$a$([char]0x2019)\"";
    }
    void quotesWords()
    {
        QFETCH(QString, text);
        QTEST(powerShellWord(text), "word");
    }

    void stopsForWhatNoArgumentHolds()
    {
        for (const QString &text :
             {QString(), u"a\"b"_s, u"a b\\"_s, u"--%"_s, u"a\n"_s, QString(9'000, u'a')})
            QVERIFY2(powerShellWord(text).startsWith(u"$(throw 'PowerShell cannot"), qPrintable(text));
    }

    void putsTheVariablesBack()
    {
        QCOMPARE(
            *etcdctlGet("/a", access()),
            u"& { $kept = @(Get-Item Env:ETCDCTL_*); try {\n"
            "$kept | Where-Object Name -match "
            "'^ETCDCTL_(API|ENDPOINTS|DISCOVERY_SRV|USER|AUTH_JWT_TOKEN|CERT|KEY|CACERT)$' | Remove-Item\n"
            "etcdctl --endpoints 'http://a:1' get /a\n"
            "} finally { Remove-Item Env:ETCDCTL_*; "
            "$kept | ForEach-Object { Set-Item Env:$($_.Name) $_.Value } } }"_s);
    }

    void usesATransactionWhereArgumentsFail()
    {
        QCOMPARE(inner(etcdctlPut("-k", "a b", 255, access())),
                 u"etcdctl --endpoints 'http://a:1' put '--lease=ff' '--' '-k' 'a b'"_s);
        QCOMPARE(
            inner(etcdctlPut("/k", "\"\xc3\xa4\n", 255, access())),
            u"'', 'put --lease=ff \"/k\" \"\\\"\\xc3\\xa4\\n\"', '', '' | etcdctl --endpoints 'http://a:1' txn"_s);
        QCOMPARE(inner(etcdctlRemove("a\"", access())),
                 u"'', 'del \"a\\\"\"', '', '' | etcdctl --endpoints 'http://a:1' txn"_s);
    }

    void asksOnceForThePasswordAndStopsAtAFailure()
    {
        EtcdctlAccess login = access();
        login.user = u"root"_s;
        login.isTunnelled = true;
        const QString text = etcdctlSequence(
            {etcdctlCommand("compact 7", login), etcdctlCommand("alarm disarm", login)}, login);
        QCOMPARE(text.count(u"Read-Host"), 1);
        QCOMPARE(text.count(u"finally"), 1);
        QCOMPARE(text.count(u"throw 'Set $env:TUNNEL_TO_A_1"), 2);
        QVERIFY(text.contains(u" --user root compact '7'\nif ($LASTEXITCODE) { return }\netcdctl "));
    }

    void givesCurlItsBodyInAPipe()
    {
        QCOMPARE(unwrapped(curlPut({.key = "/k", .value = "a\""}, Api::V2, u"http://a:1/v2"_s, access())),
                 u"'&value=a%22' | "_s + powerShellCurl() +
                     u" -X PUT --url 'http://a:1/v2/keys/k' -d '@-'"_s);
    }

    void writesAScriptInAscii()
    {
        SourcePart part;
        part.keys.append("/\xc3\xa4", "it's\r\n", {});
        part.seconds = {60};
        const auto format = scriptFormat(Shell::PowerShell);
        QByteArray text;
        format->append(text, part, 0);
        QCOMPARE(text, "$lease1 = grant 60\n$lease = \"$lease1\"\nput '\"/\\xc3\\xa4\" \"it''s\\r\\n\"'\n");
    }

    void anyBytesArriveInEveryVersion()
    {
        const QByteArrayList pieces{"a",      "7",
                                    "e",      ".",
                                    "-",      "--",
                                    "%",      " ",
                                    "\\",     "\"",
                                    "'",      "$",
                                    "`",      "@",
                                    "|",      ",",
                                    ";",      "#",
                                    "(",      "{",
                                    "*",      "~",
                                    "\n",     "\r",
                                    "\xff",   QByteArray(1, '\0'),
                                    "ä",      "配",
                                    "\u2018", "\u201d",
                                    "\u2013", "\u00a0",
                                    "\ufeff", "\U0001f600"};
        QRandomGenerator random(testSeed(41));
        const auto some = [&](int least) {
            QByteArray bytes;
            for (int left = random.bounded(least, 5); left > 0; --left)
                bytes += pieces[random.bounded(int(pieces.size()))];
            return bytes;
        };
        int piped = 0;
        for (int round = 0; round < 3'000; ++round) {
            const QByteArray key = some(1);
            const QByteArray value = some(0);
            const QString line = inner(etcdctlPut(key, value, 0, access()));
            const QStringList words = wordsOf(line);
            if (line.startsWith(u"etcdctl")) {
                QStringList expected{u"etcdctl"_s, u"--endpoints"_s, u"http://a:1"_s, u"put"_s};
                if (key.startsWith('-') || value.startsWith('-'))
                    expected += u"--"_s;
                expected << QString::fromUtf8(key) << QString::fromUtf8(value);
                QCOMPARE(words, expected);
                QCOMPARE(passedByLegacy(words), expected);
                continue;
            }
            ++piped;
            QVERIFY2(std::ranges::all_of(line, [](QChar c) { return c >= u' ' && c <= u'~'; }),
                     qPrintable(line));
            QCOMPARE(words.mid(4).join(u' '), u"| etcdctl --endpoints http://a:1 txn"_s);
            const ParsedTxn parsed = parseTxn(words.first(4).join(u"\r\n"));
            QVERIFY2(parsed.transaction.success.size() == 1, qPrintable(line));
            QCOMPARE(std::get<PutStep>(parsed.transaction.success.front()).key, key);
            QCOMPARE(std::get<PutStep>(parsed.transaction.success.front()).value, value);
        }
        QVERIFY(piped > 500 && piped < 2'500);
    }
};

ETCDSCOPE_TEST_MAIN(TestPowerShell, QCoreApplication)
#include "tst_powershell.moc"

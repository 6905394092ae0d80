// SPDX-License-Identifier: Apache-2.0
#include "core/commands/txnsource.h"
#include "core/edit/transactions/txnparser.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QRandomGenerator>
#include <QTest>

#include <array>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The text of `etcdctl txn` as people bring it. No operation may end up in a branch that was not meant.
class TestTxnParser : public QObject
{
    Q_OBJECT

    using enum ParsedTxn::Problem;

    /// The three lists with "|" between them, or the problem and its line.
    static QString outcomeOf(const QString &text)
    {
        const ParsedTxn parsed = parseTxn(text);
        if (parsed.problem != None)
            return refusal(parsed.problem, parsed.line);
        const Transaction &whole = parsed.transaction;
        const auto line = [](const Transaction &part) { return txnText(part).simplified().remove(u'"'); };
        return line({whole.conditions, {}, {}}) + u'|' + line({{}, whole.success, {}}) + u'|' +
               line({{}, whole.failure, {}});
    }
    static QString refusal(ParsedTxn::Problem problem, int line)
    {
        return u"problem %1 in line %2"_s.arg(int(problem)).arg(line);
    }

    QByteArray randomBytes()
    {
        static const QByteArrayList pieces{"a",
                                           "/",
                                           " ",
                                           "\n",
                                           "\"",
                                           "'",
                                           "\\",
                                           "#",
                                           "--prefix",
                                           "“",
                                           "—",
                                           "\xff",
                                           "\0"_ba,
                                           ")",
                                           ",",
                                           "}",
                                           "failure requests:"};
        QByteArray bytes;
        for (int count = m_random.bounded(1, 4); count > 0; --count)
            bytes += pieces[m_random.bounded(int(pieces.size()))];
        return bytes;
    }

    std::vector<Step> randomSteps(int depth)
    {
        std::vector<Step> steps;
        for (int count = m_random.bounded(3); count > 0; --count) {
            const QByteArray key = 'k' + randomBytes();
            const KeyRange range =
                std::array{KeyRange::single(randomBytes()), KeyRange::prefix(key), KeyRange::from(key),
                           KeyRange::span(key, 'z' + key)}[m_random.bounded(4U)];
            switch (m_random.bounded(depth < 2 ? 4 : 3)) {
            case 0:
                steps.emplace_back(
                    PutStep{randomBytes(), randomBytes(), LeaseChoice::of(m_random.bounded(300))});
                break;
            case 1:
                steps.emplace_back(RemoveStep{range});
                break;
            case 2:
                steps.emplace_back(ReadStep{range});
                break;
            default:
                steps.emplace_back(NestedStep{std::make_shared<Transaction>(randomTransaction(depth + 1))});
            }
        }
        return steps;
    }

    Transaction randomTransaction(int depth)
    {
        Transaction transaction;
        for (int count = m_random.bounded(3); count > 0; --count) {
            Condition condition{.key = randomBytes(), .target = Condition::Target::Value};
            condition.value = randomBytes();
            transaction.conditions.push_back(condition);
        }
        transaction.success = randomSteps(depth);
        transaction.failure = randomSteps(depth);
        return transaction;
    }

    QRandomGenerator m_random{testSeed(32)};

private slots:
    void texts_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char *name, const char *text, const QString &outcome) {
            QTest::newRow(name) << QString::fromUtf8(text) << outcome;
        };
        row("as etcdctl", "ver(\"a\") = \"1\"\n\nput a 1\n\ndel a\n\n", u"version(a) = 1|put a 1|del a"_s);
        row("an empty line is missing",
            "\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\ndel a", u"||del a"_s);
        row("an empty line too many", "compares:\n\n\nsuccess requests (get, put, del):\nput a 1",
            u"|put a 1|"_s);
        row("on the line of its heading",
            "success requests (get, put, del): put a 1\nfailure requests: del a", u"|put a 1|del a"_s);
        row("a comment as a heading", "\nput a 1\n# On failure:\ndel a", u"|put a 1|del a"_s);
        row("a comment", "\n# failure is rare\ndel a", u"|del a|"_s);
        row("heading against empty line", "success requests:\nput a 1\n\ndel a", refusal(NoHeading, 4));
        row("headings out of order", "failure requests:\ndel a\nsuccess requests:\nput a 1",
            refusal(Heading, 3));
        row("a heading after its list", "\n\ndel a\nfailure requests:\ndel b", refusal(Heading, 4));
        row("a block of comments", "ver(a) = 1\n\n# set it\n\nput a 1", u"version(a) = 1|put a 1|"_s);
        row("a title", "# my script\n\nver(a) = 1\n\nput a 1", u"version(a) = 1|put a 1|"_s);
        row("a comment for the comparisons", "# no conditions\n\nput a 1", u"|put a 1|"_s);
        row("a comment for a list", "ver(a) = 1\n\n# nothing to do\n\ndel a", refusal(NoHeading, 5));
        row("a decorated heading", "\n# --- failure requests ---\ndel a", u"||del a"_s);
        row("no-break spaces", "\n#\u00a0failure\u00a0requests (get,\u00a0put):\ndel a", u"||del a"_s);
        row("no-break spaces before an operation", "\nfailure\u00a0requests:\u00a0del a", u"||del a"_s);
        row("del --range", "\ndel --range a c", u"|del a c|"_s);
        row("a long dash", "\ndel a —prefix", refusal(Typography, 2));
        row("curly quotes in straight ones", "\nput a \"“b”\"", u"|put a “b”|"_s);
        row("a quote closed by the next", "\nput \"a \"b\"", refusal(Quotes, 2));
        row("a here document", "etcdctl --user=a txn <<END\n\nput a 1\n\n\nEND", u"|put a 1|"_s);
        row("continued lines",
            "$ etcdctl \\\n --user=a \\\n txn <<'E'\nver(a) = 1\n\nput a $b\n\n\nE\nSUCCESS\n\nOK",
            u"version(a) = 1|put a $b|"_s);
        row("a variable", "cd /\netcdctl txn <<E\n\nput a $b\n\n\nE", refusal(ShellVariable, 2));
        row("from a terminal", "# cat <<E | etcdctl txn\n>\n> put a 1\n>\n> del a\n> E", u"|put a 1|del a"_s);
        row("a here document without its end", "etcdctl txn <<E\n\nput a 1", refusal(ShellCommand, 1));
        row("a here string", "etcdctl txn <<<'\nput a '\\''b c'\\''\n\n' -w json", u"|put a b c|"_s);
        row("a mistake in a here string", "\netcdctl txn <<<'\nput a\n'", refusal(Operation, 3));
        row("printf", "printf 'ver(a) = 1\\n\\nput a 5%%\\n\\n\\n' | etcdctl txn",
            u"version(a) = 1|put a 5%|"_s);
        row("printf with arguments", "printf '\\nput a %s\\n' b | etcdctl txn", u"|put a b|"_s);
        row("printf with a number", "printf '\\nput a %d\\n' 1 | etcdctl txn", refusal(ShellCommand, 1));
        row("a variable of the text", "K=/a\netcdctl --endpoints=$E txn <<E\n\nput $K 1\n\n\nE",
            u"|put /a 1|"_s);
        row("a variable that may have changed", "K=/a\nread K\netcdctl txn <<E\n\nput $K 1\n\n\nE",
            refusal(ShellVariable, 3));
        row("echo", "echo \"\nput a \\\"b c\\\"\n\ndel a\n\" | sudo etcdctl txn", u"|put a b c|del a"_s);
        row("echo -e", "echo -e '\\n\\ndel a\\n' | etcdctl txn", u"||del a"_s);
        row("typed after the command",
            "etcdctl txn -i\ncompares:\n\nsuccess requests:\nput a 1\n\nSUCCESS\nOK", u"|put a 1|"_s);
        row("from a file", "etcdctl txn < job.txt", refusal(ShellCommand, 1));
        row("a command after it", "etcdctl txn <<<'\nput a 1\n'\netcdctl del b", refusal(ShellCommand, 1));
        row("a command before it", "etcdctl del b\netcdctl txn <<<'\nput a 1\n'", refusal(ShellCommand, 2));
        row("a comment about the command", "# for etcdctl txn\nver(a) = 1\n\nput a", refusal(Operation, 4));
        row("a fence", "```text\nver(a) = 1\n\nput a 1\n```\n", u"version(a) = 1|put a 1|"_s);
        row("comments after statements", "mod(a) = \"1,234\" # old\n\nput a #fff # white\n\ndel a # gone",
            u"mod(a) = 1234|put a #fff|del a"_s);
        row("a lease in decimal", "\nput --lease=7587884369398977538 a 1",
            u"|put --lease=694d94a1b2c3d402 a 1|"_s);
        row("from Windows",
            "\xef\xbb\xbf"
            "compares:\r\n\r\nput a 1\r\n",
            u"|put a 1|"_s);
    }

    void texts()
    {
        QFETCH(const QString, text);
        QTEST(outcomeOf(text), "outcome");
    }

    void filesOfPeople()
    {
        const QString folder = dataPath(u"inputs/txn"_s);
        for (const auto &[name, outcome] :
             {std::pair{"prompts-empty-success", u"value(a) = x||del a"_s},
              {"prompts-two-blank", u"value(a) = x|put a 1|"_s},
              {"smart", refusal(Typography, 1)},
              {"whole-command", u"version(/job/state) = 0|put /job/state started|get /job/state"_s},
              {"with-comments", u"version(/job/state) = 0|put /job/state started|get /job/state"_s}}) {
            QFile file(u"%1/%2.txt"_s.arg(folder, QLatin1String(name)));
            QVERIFY(file.open(QIODevice::ReadOnly));
            QCOMPARE(outcomeOf(QString::fromUtf8(file.readAll())), outcome);
        }
    }

    void everyTransactionSurvivesItsText()
    {
        for (int round = 0; round < 1'000; ++round) {
            const Transaction transaction = randomTransaction(0);
            const ParsedTxn parsed = parseTxn(txnText(transaction));
            QVERIFY2(parsed.problem == None, qPrintable(txnText(transaction)));
            QCOMPARE(goSource(parsed.transaction), goSource(transaction));
        }
    }

    /// With all headings, empty lines and comments change nothing. A list that has lost its heading is
    /// refused or read as it was meant.
    void headingsDecideWhateverTheLayout()
    {
        const std::array headings{u"compares:"_s, u"success requests (get, put, del):"_s,
                                  u"failure requests (get, put, del):"_s};
        const QStringList gaps{u"\n"_s, u"\r\n"_s, u"\n\n"_s, u"\n \t\n\n"_s, u"\n# a note\n"_s};
        const auto gap = [&] { return gaps[m_random.bounded(int(gaps.size()))]; };
        for (int round = 0; round < 1'000; ++round) {
            const Transaction meant = randomTransaction(2);
            const std::array lists{txnText({meant.conditions, {}, {}}), txnText({{}, meant.success, {}}),
                                   txnText({{}, meant.failure, {}})};
            const bool losesHeading = round % 2 == 1;
            QString text;
            for (size_t list = 0; list < lists.size(); ++list) {
                text += list == 2 && losesHeading
                            ? u"\n"_s
                            : (m_random.bounded(2) == 0 ? u"# "_s : QString()) + headings[list];
                text += list == 0 ? u"\n"_s : gap();
                for (const QString &line : lists[list].split(u'\n', Qt::SkipEmptyParts))
                    text += line + (list == 0 ? u"\n"_s : gap());
            }
            const ParsedTxn parsed = parseTxn(text);
            if (losesHeading && parsed.problem == NoHeading)
                continue;
            QVERIFY2(parsed.problem == None && goSource(parsed.transaction) == goSource(meant),
                     qPrintable(text));
        }
    }

    void damagedTextIsRefusedOrStable()
    {
        for (int round = 0; round < 3'000; ++round) {
            QString text = txnText(randomTransaction(1));
            text.replace(m_random.bounded(int(text.size())), m_random.bounded(3),
                         QString::fromUtf8(randomBytes()));
            const ParsedTxn parsed = parseTxn(text);
            if (parsed.problem == None)
                QCOMPARE(txnText(parseTxn(txnText(parsed.transaction)).transaction),
                         txnText(parsed.transaction));
            else
                QVERIFY2(parsed.line >= 1 && parsed.line <= text.count(u'\n') + 1, qPrintable(text));
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestTxnParser, QCoreApplication)
#include "tst_txnparser.moc"

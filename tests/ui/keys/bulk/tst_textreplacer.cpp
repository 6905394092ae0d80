// SPDX-License-Identifier: Apache-2.0
#include "core/base/threadclock.h"
#include "core/keys/query/textreplacer.h"
#include "core/values/content/valuetext.h"
#include "tests/support/testclass.h"
#include "tests/support/timing.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>
#include <QTextBlock>
#include <QThread>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The engine, through both of its uses: on bytes for Replace in Keys, and in the editor.
class TestTextReplacer : public QObject
{
    Q_OBJECT

    void check(const QByteArray &before, const TextSearch &search, const QByteArray &after)
    {
        TextReplacer replacer(search);
        QVERIFY(!replacer.mistake());
        TextReplacer::Matches matches = replacer.findInBytes(before);
        QCOMPARE(matches.status, TextReplacer::Status::Complete);
        QCOMPARE(replacedBytes(before, matches.items), after);

        m_editor.setBytes(before);
        const TextSnapshot snapshot = m_editor.snapshot();
        matches = replacer.find(snapshot.text());
        snapshot.mapToDocument(matches.items);
        QCOMPARE(m_editor.replace(matches.items), !matches.items.empty());
        QCOMPARE(m_editor.snapshot().bytes(), after);
        for (QTextBlock block = m_editor.document()->begin(); block.isValid(); block = block.next())
            QVERIFY(block.length() <= 8'192);
        m_editor.undo();
        QCOMPARE(m_editor.snapshot().bytes(), before);
        m_editor.redo();
        QCOMPARE(m_editor.snapshot().bytes(), after);
    }
    static TextSearch regex(const QString &text, const QString &replacement = {})
    {
        return {.text = text, .replacement = replacement, .isRegex = true};
    }

    CodeEditor m_editor;

private slots:
    void randomReplacementsAgreeWithPython()
    {
        for (int seed = 1; seed <= qMax(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed) {
            QProcess python;
            python.start(u"/usr/bin/python3"_s, {QFINDTESTDATA("cases.py"), QString::number(testSeed(seed))});
            QVERIFY(python.waitForFinished(120'000));
            const QByteArrayList lines = python.readAllStandardOutput().trimmed().split('\n');
            QVERIFY2(lines.size() == 1'000, python.readAllStandardError().constData());
            for (const QByteArray &line : lines) {
                const QJsonObject one = QJsonDocument::fromJson(line).object();
                check(QByteArray::fromHex(one[u"before"].toString().toLatin1()),
                      {one[u"find"].toString(), one[u"replacement"].toString(), one[u"case"].toBool(),
                       one[u"word"].toBool(), one[u"regex"].toBool()},
                      QByteArray::fromHex(one[u"after"].toString().toLatin1()));
                QVERIFY2(!QTest::currentTestFailed(), line.left(500).constData());
            }
        }
    }

    void replacementsInEscapedJsonAgreeWithPython()
    {
        for (int seed = 1; seed <= qMax(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed) {
            QProcess python;
            python.start(u"/usr/bin/python3"_s,
                         {QFINDTESTDATA("escapedcases.py"), QString::number(testSeed(seed))});
            QVERIFY(python.waitForFinished(120'000));
            const QByteArrayList lines = python.readAllStandardOutput().trimmed().split('\n');
            QVERIFY2(lines.size() == 500, python.readAllStandardError().constData());
            for (const QByteArray &line : lines) {
                const QJsonObject one = QJsonDocument::fromJson(line).object();
                const QByteArray before = one[u"before"].toString().toUtf8();
                const QByteArray after = one[u"after"].toString().toUtf8();
                const TextSearch search{one[u"find"].toString(), one[u"replacement"].toString(), true, false,
                                        one[u"regex"].toBool()};
                check(before, search, after);
                QVERIFY2(!QTest::currentTestFailed(), line.constData());
                const ValueText shown = formattedText(before, {"json"}); // with DEL, it may look binary
                const QByteArray typed =
                    replacedBytes(shown.text, TextReplacer(search).findInBytes(shown.text).items);
                QVERIFY2(valueOfText(shown, typed).bytes == after, line.constData());
            }
        }
    }

    void anEmptyAlternativeIsTriedAfterALongerOne()
    {
        check("b\n", regex(uR"((b|^)b*\w)"_s, u"x"_s), "x\n");
        check("bB\n", regex(uR"((\s|\b)\n*\s)"_s), "bB");
    }

    void escapesCanBeNamedAndAreNeverSplit()
    {
        check("[\"\\/a\\/\"]", {u"\\/"_s, u"/"_s}, "[\"/a/\"]");
        check("[\"\\u5317\"]", regex(u"\\\\u5317"_s, u"北"_s), "[\"北\"]");
        check("[\"\\u5317\\u200b\"]", {u"北\\u200b"_s, u"é"_s}, "[\"\\u00e9\"]");
        check("[\"\\nn \\u0030\"]", regex(u"[n0]"_s, u"x"_s), "[\"\\nx x\"]");
        check("[\"a\\nfoo\"]", {.text = u"foo"_s, .replacement = u"x"_s, .wholeWord = true}, "[\"a\\nx\"]");
        check("{\"a\\u003ab\":1}", {u"a:b\":1"_s, u"a\":\":\""_s}, "{\"a\":\"\\u003a\"}");
        check("no JSON \\u5317", {u"5"_s, u"/"_s}, "no JSON \\u/317");
    }

    void mixedLineEndingsAndMarksStay()
    {
        check("\xef\xbb\xbfx\r\nx\nx\rx\0"_ba, {u"x"_s, u"yy"_s}, "\xef\xbb\xbfyy\r\nyy\nyy\ryy\0"_ba);
        check("a,b\nc,d\r\ne,f", regex(u","_s, u"\\n"_s), "a\nb\nc\r\nd\r\ne\r\nf");
        check("a\nb\r\nx\nc\rx\r\nd", regex(u"^x\\n"_s), "a\nb\r\nc\rd");
        check("a \r\nb \nc ", regex(u" $"_s), "a\r\nb\nc");
    }

    void softBreaksAreNotPartOfTheText()
    {
        const QByteArray line(9'000, 'x');
        check("a\n" + line + "b\r\n" + line + "c", regex(u"x+"_s), "a\nb\r\nc");
        check(line + "b\n" + line, regex(u"x+"_s, u"y"_s), "yb\ny");
        check(line + "\nb", regex(u"(?<=x{2048})x+\\n"_s), line.first(2'048) + 'b');
        check(line, {u"xxx"_s, u"123456789012345"_s}, "123456789012345"_ba.repeated(3'000));
        check("abcd\n"_ba.repeated(3'000), regex(u"\\n"_s), "abcd"_ba.repeated(3'000));
    }

    void aDigitMayFollowAGroup() { check("port 8", regex(u"(\\d)"_s, u"$10 $x \\d"_s), "port 80 $x \\d"); }

    void aSlowRegexGivesNoMatches()
    {
        for (const QByteArray &text :
             {QByteArray(60, 'a'), QByteArray(1 << 20, 'a'), "aaaaaaaaaa!"_ba.repeated(900'000)}) {
            QElapsedTimer clock;
            clock.start();
            const auto matches = TextReplacer(regex(u"(a+)+$"_s)).findInBytes(QByteArray("a\n" + text + '!'));
            reportTime("a slow regex in a replacement", clock.elapsed(), 1'000);
            QCOMPARE(matches.status, TextReplacer::Status::TooSlow);
            QVERIFY(matches.items.empty());
        }
    }

    void eachOfManyMatchesKeepsItsGroups()
    {
        for (const int count : {255, 256, 257, 600}) {
            QByteArray before;
            QByteArray after;
            for (int i = 0; i < count; ++i) {
                before += QByteArray::number(i) + "-old\n";
                after += "new-" + QByteArray::number(i) + '\n';
            }
            check(before, regex(u"(\\d+)-old"_s, u"new-$1"_s), after);
        }
    }

    void theMatchThatExceedsTheSizeLimitIsTheLast()
    {
        const QString replacement(TextReplacer::maxInserted / 4, u'x');
        for (const int count : {10, 600}) {
            const auto matches = TextReplacer(regex(u"a"_s, replacement)).find(QString(count, u'a'));
            QCOMPARE(matches.status, TextReplacer::Status::TooLarge);
            QCOMPARE(matches.items.size(), size_t(5));
        }
    }

    void onlyProcessorTimeSpendsTheBudget()
    {
        const auto workLongerThanTheBudget = [] {
            const qint64 end = threadTime() + 400'000'000;
            while (threadTime() < end) {
            }
            return true;
        };
        MatchBudget budget{StopToken()};
        QVERIFY(budget.hasTimeLeft());
        QThread::msleep(400);
        QVERIFY(budget.hasTimeLeft());
        QVERIFY(budget.exempt(workLongerThanTheBudget));
        QVERIFY(budget.hasTimeLeft());
        workLongerThanTheBudget();
        QVERIFY(!budget.hasTimeLeft());
        QVERIFY(!budget.hasTimeLeft());
        budget.restart();
        QVERIFY(budget.hasTimeLeft());
    }

    void hugeResultsAreRefused()
    {
        const QString text(300'000, u'a');
        QCOMPARE(TextReplacer({u"a"_s}).find(text).status, TextReplacer::Status::TooLarge);
        // The search is cheap, so that a slow machine does not reach the limit of time first.
        QCOMPARE(TextReplacer(regex(u"(?=(.{1000}))"_s, u"$1"_s.repeated(100))).find(text).status,
                 TextReplacer::Status::TooLarge);
    }
};

ETCDSCOPE_TEST_MAIN(TestTextReplacer, QApplication)
#include "tst_textreplacer.moc"

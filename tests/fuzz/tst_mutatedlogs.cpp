// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logline.h"
#include "core/analysis/logs/logquote.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/logsamples.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <cmath>
#include <vector>

using namespace etcdscope;

class TestMutatedLogs : public QObject
{
    Q_OBJECT

    /// True if the last line is understood.
    static bool readLines(const QByteArray &bytes)
    {
        LogLineReader reader(3600, 2020);
        LogLine line;
        for (const QByteArray &text : bytes.split('\n')) {
            // A QByteArray has a null byte after its end, which would hide a read of one byte too many.
            const std::vector<char> exact(text.begin(), text.end());
            line = reader.read({exact.data(), qsizetype(exact.size())});
            [&line, &reader] {
                QVERIFY(maskedLogLine(reader.textOfLastLine(), line).size() <= 1'003);
                QVERIFY(line.words.size() <= 200);
                QVERIFY(!line.warning ||
                        (line.warning->message.size() <= 200 && line.warning->cause.size() <= 401));
                QVERIFY(std::isfinite(line.seconds) && line.seconds >= 0 && line.bytes >= 0 &&
                        line.term >= 0);
            }();
        }
        return line.kind != LogLine::Kind::NotUnderstood;
    }

private slots:
    void formats()
    {
        const QByteArrayList names{"zap: start",  "zap: stats",  "zap: put",   "zap: fatal",
                                   "text: range", "text: stats", "raft: lost", "Go: file"};
        for (const testing::LogSample &sample : testing::logSamples()) {
            if (names.contains(sample.name))
                parseMutations(sample.line, readLines);
        }
    }

    void maintenance()
    {
        for (const char *seed :
             {"I | etcdserver: alarm disarmed action:DEACTIVATE memberID:12 alarm:NOSPACE",
              "W | etcdserver: alarm NOSPACE raised by peer a1",
              "I | mvcc: finished scheduled compaction at 7 (took 1s)",
              "{\"level\":\"info\",\"ts\":1,\"msg\":\"defragmented\",\"current-db-size-bytes-diff\":-4096}"})
            parseMutations(seed, readLines);
    }

    void pastes()
    {
        for (const char *seed :
             {"2020-01-02T15:04:05.1Z\twarn\traft\ta/b.go:1\tslow fdatasync\t{\"took\": \"2s\"}",
              "[2020/01/02 15:04:05.100 +08:00] [WARN] [b.go:1] [\"slow fdatasync\"] [took=2s] [\"a "
              "b\"=\"c\"]",
              "10.0.0.1: a msg=\"{\\\"level\\\":\\\"warn\\\",\\\"ts\\\":1,\\\"msg\\\":\\\"x\\\"}\" "
              "component=etcd",
              "1,\"{\"\"level\"\":\"\"warn\"\",\"\"ts\"\":1,\"\"msg\"\":\"\"x\"\"}\"",
              "  {\"level\":\"warn\",\"ts\":1,\"msg\":\"bad tok\n  en: 'a' (--b[1]\",\"error\":\"bad "
              "certificate\"}",
              "M\xc3\xa4r 11 09:10:00 h etcd[1]: invalid value \"x\" for flag -a: ETCD_A"})
            parseMutations(seed, readLines);
    }

    void frames()
    {
        for (const char *seed :
             {"{\"level\":\"info\",\"ts\":1577977445.1,\"msg\":\"x\"}\nJan  2 15:04:05.1 h etcd[1]: panic: a "
              "[1 2]",
              "[pod/a/etcd] 2020-01-02T15:04:05.1+01:00 2020-01-02 15:04:05.1 W | wal: sync duration of "
              "1m2.5s,",
              "2020-01-02T15:04:05Z stderr P raft2020/01/02 \n2020-01-02T15:04:05Z stderr F 15:04:05 INFO: x",
              "{\"log\":\"I | "
              "\\u00e4\",\"stream\":\"stderr\",\"_p\":\"P\"}\n{\"log\":\"x\\n\",\"stream\":\"stderr\"}",
              "{\"__REALTIME_TIMESTAMP\":\"1577977445123456\",\"MESSAGE\":[73,32,124,32,255],\"_HOSTNAME\":"
              "\"h\"}",
              "\x1b[36ma_1  |\x1b[0m 2020-01-02T15:04:05+0100 h etcd[1]: I | x"})
            parseMutations(seed, readLines);
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedLogs, QCoreApplication)
#include "tst_mutatedlogs.moc"

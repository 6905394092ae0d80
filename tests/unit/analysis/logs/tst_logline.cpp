// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logline.h"
#include "tests/support/logsamples.h"
#include "tests/support/serverfiles.h"
#include "tests/support/testclass.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace etcdscope;
using namespace etcdscope::testing;

class TestLogLine : public QObject
{
    Q_OBJECT

    /// The last line of `lines`, after the reader has seen the others.
    static LogLine lastOf(const QByteArray &lines, int utcOffset = 0)
    {
        LogLineReader reader(utcOffset);
        LogLine last;
        for (const QByteArray &line : lines.split('\n'))
            last = reader.read(line);
        return last;
    }

    static QByteArray timeAndOrigin(const LogLine &line)
    {
        const QByteArray time =
            line.time
                ? QDateTime::fromMSecsSinceEpoch(*line.time).toUTC().toString(Qt::ISODateWithMs).toLatin1()
                : "no time";
        return time + (line.isZoneAssumed ? " assumed" : "") + (line.origin.isEmpty() ? "" : " @") +
               line.origin;
    }

    static QByteArray jsonOf(std::initializer_list<std::pair<const char *, QByteArray>> members)
    {
        QJsonObject object;
        for (const auto &[name, value] : members)
            object.insert(QLatin1String(name), QString::fromUtf8(value));
        return QJsonDocument(object).toJson(QJsonDocument::Compact);
    }

    static constexpr int frameCount = 15;
    /// The frame's clock shows 15:04:05 UTC, like those of the samples.
    static QByteArray framed(const QByteArray &line, int frame, QRandomGenerator &random)
    {
        const QByteArray time = "2020-01-02T15:04:05.123456789Z";
        // A cut inside a character would not survive QJsonDocument.
        qsizetype cut = random.bounded(int(line.size()));
        while (uchar(line[cut]) >= 0x80)
            --cut;
        const auto docker = [&](const QByteArray &log) {
            return jsonOf({{"log", log}, {"stream", "stderr"}, {"time", time}});
        };
        const QByteArrayList frames{"Jan 02 15:04:05 host etcd[7]: " + line,
                                    "Jan  2 15:04:00 host bash[7]: 2020-01-02 15:04:00.1 I | etcdmain: "
                                    "x\nJan  2 15:04:05.123456 host bash[7]: " +
                                        line,
                                    "2020-01-02T16:04:05+0100 host etcd[7]: " + line,
                                    jsonOf({{"MESSAGE", line}, {"__REALTIME_TIMESTAMP", "1577977445123456"}}),
                                    time + ' ' + line,
                                    "[pod/etcd-a/etcd] " + line,
                                    "[pod/etcd-a/etcd] " + time + ' ' + line,
                                    time + " stderr F " + line,
                                    time + " stderr P " + line.left(cut) + '\n' + time + " stdout F x\n" +
                                        time + " stderr F " + line.mid(cut),
                                    docker(line + '\n'),
                                    docker(QByteArray(16'384, ' ') + line.left(cut)) + '\n' +
                                        docker(line.mid(cut) + '\n'),
                                    "etcd-1" + QByteArray(random.bounded(4), ' ') + "| " + line,
                                    time + '\t' + line,
                                    ">   " + line,
                                    docker(line)};
        return frames[frame] + (random.bounded(2) == 0 ? "\r" : "");
    }

private slots:
    void readsEachFormat_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("expected");
        for (const LogSample &sample : logSamples())
            QTest::newRow(sample.name) << sample.line << sample.meaning;
    }

    void readsEachFormat()
    {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, expected);
        QCOMPARE(meaningOf(lastOf(line)), expected);
    }

    void readsFramesAndTimes_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &lines, const QByteArray &expected) {
            QTest::newRow(name) << lines << expected;
        };
        const auto zap = [](const QByteArray &ts) -> QByteArray {
            return "{\"level\":\"warn\",\"ts\":" + ts + ",\"msg\":\"slow fdatasync\",\"took\":\"2s\"}";
        };
        const QByteArray exact = "2020-01-02T15:04:05.123Z";
        const QByteArray bare = "sync duration of 2s, expected less than 1s";
        const QByteArray text = "2020-01-02 17:04:05.123456 W | wal: " + bare;
        row("UTC", zap("\"2020-01-02T15:04:05.123999Z\""), exact);
        row("offset with colon", zap("\"2020-01-02T20:34:05.123+05:30\""), exact);
        row("offset without colon", zap("\"2020-01-02T07:04:05.123-0800\""), exact);
        row("number", zap("1577977445.123"), exact);
        row("no zone", text, "2020-01-02T16:04:05.123Z assumed");
        row("zone from the frame", "2020-01-02T15:04:06Z " + text, exact);
        row("clock far from the frame's", "2021-01-02T15:04:06Z " + text, "2021-01-02T15:04:06.000Z");
        row("short, no year", "Jan 02 15:04:05 h etcd[1]: " + bare, "no time @h");
        row("short, earlier year", text + "\nJan 03 10:00:00 h etcd[1]: " + bare,
            "2020-01-03T09:00:00.000Z assumed @h");
        row("short, new year", zap("\"2019-12-31T23:00:00Z\"") + "\nJan  1 10:00:00 h etcd: " + bare,
            "2020-01-01T09:00:00.000Z assumed @h");
        row("short, foreign month", text + "\nOkt 03 10:00:00 h etcd[1]: " + bare, "no time @h");
        row("short-precise", text + "\nJan 03 10:00:00.250000 h etcd[1]: " + bare,
            "2020-01-03T09:00:00.250Z assumed @h");
        row("short-iso", "2020-01-02T17:04:05+0200 h.example etcd[1]: " + bare,
            "2020-01-02T15:04:05.000Z @h.example");
        row("journal JSON",
            jsonOf({{"MESSAGE", bare}, {"_HOSTNAME", "h"}, {"__REALTIME_TIMESTAMP", "1577977445123456"}}),
            exact + " @h");
        QByteArrayList numbers;
        for (const char c : bare)
            numbers << QByteArray::number(c);
        row("journal JSON of bytes",
            "{ \"__REALTIME_TIMESTAMP\" : \"1577977445123456\", \"MESSAGE\" : [ " + numbers.join(", ") +
                " ] }",
            exact);
        row("cat", bare, "no time");
        row("kubectl", "[pod/etcd-a/etcd] 2020-01-02T15:04:05.123456789Z " + text, exact + " @etcd-a");
        row("CRI", "2020-01-02T15:04:05.2Z stderr F " + text, exact);
        row("Docker",
            jsonOf({{"log", text + '\n'}, {"stream", "stderr"}, {"time", "2020-01-02T15:04:05.2Z"}}), exact);
        row("compose in colour", "\x1b[36metcd_1  |\x1b[0m " + zap("1577977445.123"), exact + " @etcd_1");
        row("byte order mark", "\xef\xbb\xbf" + zap("1577977445.123"), exact);
    }

    void readsFramesAndTimes()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QByteArray, expected);
        const LogLine line = lastOf(lines, 3600);
        QCOMPARE(meaningOf(line), "SlowSync seconds=2");
        QCOMPARE(timeAndOrigin(line), expected);
    }

    void tellsEtcdsLinesFromOthers_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &line, const QByteArray &expected) {
            QTest::newRow(name) << line << expected;
        };
        row("empty", "", "Blank");
        row("spaces", " \t\r", "Blank");
        row("remark of journalctl", "-- Boot 1f2e --", "Blank");
        row("first part", "2020-01-02T15:04:05Z stderr P {\"level\":", "Blank");
        row("etcd in the journal", "Jan 02 15:04:05 h etcd[1]: ready to serve client requests", "Other");
        row("systemd", "Jan 02 15:04:05 h systemd[1]: Started etcd.", "NotUnderstood");
        row("k3s", "Jan 02 15:04:05 h k3s[1]: time=\"2020-01-02T15:04:05Z\" level=info msg=\"Starting\"",
            "NotUnderstood");
        row("klog", "I0102 15:04:05.123456     812 server.go:77] Version: v1.30", "NotUnderstood");
        row("other JSON", "{\"level\":\"info\",\"msg\":\"Starting\",\"time\":\"2020-01-02T15:04:05Z\"}",
            "NotUnderstood");
        row("other text", "2020-01-02 15:04:05 name = x", "NotUnderstood");
        row("no such day", "2020-02-30 15:04:05.1 I | embed: x", "NotUnderstood");
        row("cut off", "{\"level\":\"warn\",\"ts\":1.5,\"msg\":\"slow fdatasync\",\"took\":\"2s\"",
            "NotUnderstood");
        row("no duration", "W | wal: sync duration of 2 years, expected", "NotUnderstood");
        row("message left out", "{\"__REALTIME_TIMESTAMP\":\"1\",\"MESSAGE\":null}", "NotUnderstood");
        row("critical in the journal",
            jsonOf({{"MESSAGE", "no disk"},
                    {"PRIORITY", "2"},
                    {"SYSLOG_IDENTIFIER", "etcd"},
                    {"__REALTIME_TIMESTAMP", "1"}}),
            "Panic words=no disk");
    }

    void tellsEtcdsLinesFromOthers() { readsEachFormat(); }

    void panicQuotesNoData_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &message, const QByteArray &words) {
            QTest::newRow(name) << QByteArray("panic: " + message) << QByteArray("Panic words=" + words);
        };
        row("string", "can't parse \"hunter2\"", "can't parse");
        row("single quotes", "bad 'hunter2'", "bad");
        row("structure", "failed on {hunter2 1}", "failed on");
        row("bytes", "unexpected [104 117 110]", "unexpected");
        row("key", "missing key /hunter2", "missing key");
        row("token", "bad Token=hunter2", "bad Token");
        row("URL", "cannot reach https://root:hunter2@h", "cannot reach https");
        row("index", "index out of range [5] with length 3", "index out of range [5] with length 3");
        row("long", QByteArray(199, 'x') + "\xc3\xa4", QByteArray(199, 'x'));
    }

    void panicQuotesNoData() { readsEachFormat(); }

    void wholeSecondsDoNotGoBack()
    {
        const LogLine line =
            lastOf("2020-01-02 15:04:05.600000 I | embed: x\nraft2020/01/02 15:04:05 INFO: x");
        QCOMPARE(timeAndOrigin(line), "2020-01-02T15:04:05.600Z assumed");
    }

    void endlessSplitLineIsNotUnderstood()
    {
        LogLineReader reader;
        const QByteArray part = "2020-01-02T15:04:05Z stderr P I | " + QByteArray(1024 * 1024, 'x');
        for (int i = 0; i < 5; ++i)
            QCOMPARE(reader.read(part).kind, LogLine::Kind::Blank);
        QCOMPARE(reader.read("2020-01-02T15:04:05Z stderr F x").kind, LogLine::Kind::NotUnderstood);
        QCOMPARE(reader.read("2020-01-02T15:04:05Z stderr F I | x").kind, LogLine::Kind::Other);
    }

    void anyFrameGivesTheSameLine()
    {
        const int seeds = std::max(5, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            QRandomGenerator random(testSeed(seed));
            for (const LogSample &sample : logSamples()) {
                const LogLine bare = lastOf(sample.line);
                for (int frame = 0; frame < frameCount; ++frame) {
                    const QByteArray lines = framed(sample.line, frame, random);
                    const LogLine line = lastOf(lines);
                    QVERIFY2(meaningOf(line) == meaningOf(bare), lines.constData());
                    QVERIFY2(!bare.time || line.time == bare.time, lines.constData());
                }
            }
        }
    }

    void anyPrefixAndQuotingGiveTheSameLine()
    {
        const QByteArrayList prefixes{"",
                                      "10.5.0.2: ",
                                      "etcd-0 etcd ",
                                      "12:",
                                      "M\xc3\xa4r 11 09:10:00 h etcd[1]: ",
                                      "\x1b[32m[INFO]\x1b[0m\t",
                                      "at=\"a b\" line="};
        const int seeds = std::max(20, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            QRandomGenerator random(testSeed(seed));
            for (const LogSample &sample : logSamples()) {
                const LogLine bare = lastOf(sample.line);
                if (!bare.time && bare.kind != LogLine::Kind::Panic)
                    continue;
                QByteArray text = sample.line;
                for (int depth = random.bounded(4); depth > 0; --depth)
                    text = random.bounded(2) == 0
                               ? jsonOf({{"line", text}, {"z", "1"}})
                               : QByteArray("msg=" + jsonOf({{"a", text}}).mid(5).chopped(1) + " n=1");
                text.prepend(prefixes[random.bounded(int(prefixes.size()))]);
                // The journal says that the whole message is etcd's, so it is not searched.
                if (text.contains("etcd[1]: ") && !text.endsWith("]: " + sample.line))
                    continue;
                const LogLine line = lastOf(text);
                QVERIFY2(meaningOf(line) == meaningOf(bare) && line.time == bare.time, text.constData());
            }
        }
    }

    void wrappedRecordsAreRejoined()
    {
        for (const LogSample &sample : logSamples()) {
            for (qsizetype width = 60; sample.line.startsWith('{') && width < sample.line.size();
                 width += 7) {
                QByteArrayList parts;
                for (qsizetype at = 0; at < sample.line.size(); at += width)
                    parts += sample.line.mid(at, width);
                if (parts.first().trimmed().endsWith('}') || parts.last().trimmed().isEmpty())
                    continue;
                QVERIFY(lastOf(parts.first()).isCut);
                QCOMPARE(meaningOf(lastOf(parts.join('\n'))), sample.meaning);
            }
        }
        QCOMPARE(meaningOf(lastOf("{\n  \"level\": \"warn\",\n  \"ts\": 1,\n  \"msg\": \"slow fdatasync\",\n "
                                  " \"took\": \"2s\"\n}")),
                 "SlowSync seconds=2");
    }

    void panicsBelongToTheirProgram_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &line, bool isEtcd) {
            QTest::newRow(name) << line << QByteArray(isEtcd ? "Panic words=x" : "NotUnderstood");
        };
        const QByteArray journal = "Jan 02 15:04:05 h ";
        const QByteArray start = "{\"level\":\"info\",\"ts\":1,\"msg\":\"starting an etcd server\"}\n";
        row("etcdctl", journal + "etcdctl[1]: panic: x", false);
        row("zap", journal + "shop[1]: {\"level\":\"fatal\",\"ts\":1,\"msg\":\"x\"}", false);
        row("embedded", journal + "k3s[1]: " + start + journal + "k3s[1]: panic: x", true);
        row("German", "M\xc3\xa4r 02 15:04:05 h shop[1]: panic: x", false);
        row("sidecar", "[pod/etcd-0/backup] panic: x", false);
        row("stern", "etcd-0 backup panic: x", false);
        row("Talos", "hall-2: " + start + "hall-2: panic: x", true);
        row("k0s", "level=info msg=\"panic: x\" component=etcd", true);
        row("k0s, another", "level=info msg=\"panic: x\" component=kubelet", false);
        row("a sentence", "E0102 15:04:05.1 1 a.go:7] Observed a panic: x", false);
    }

    void panicsBelongToTheirProgram() { readsEachFormat(); }

    void warningsKeepOnlyFixedWords_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *line, const char *expected) {
            QTest::newRow(line) << QByteArray(line) << QString::fromUtf8(expected);
        };
        row("W | auth: simple token is not signed", "simple token is not signed||");
        row("W | auth: invalid auth token: abc def", "invalid auth token: …|invalid auth token|");
        row("W | a: bad password is abc", "bad password …||");
        row("W | a: put \"a b\" failed: no space left on device", "put …|no space left on device|");
        row("E | a: open /a/b https://u:p@h x=y [1 2] abc", "open …||");
        row("W | a: put \"cluster ID mismatch\"", "put …||");
        row("I | embed: rejected connection from \"a\" (bad certificate)",
            "rejected connection from …|bad certificate|");
        row("W | rafthttp: the clock difference against peer a1 is too high [2s > 1s]",
            "the clock difference against peer … is too high …||clock-drift");
        row("{\"level\":\"warn\",\"ts\":1,\"msg\":\"prober found high clock drift\"}",
            "prober found high clock drift||clock-drift");
        row("{\"level\":\"warn\",\"ts\":1,\"msg\":\"rejected connection on client endpoint\",\"error\":\"bad "
            "certificate\"}",
            "rejected connection on client endpoint|bad certificate|");
        row("invalid value \"abc\" for flag -a2: bad abc", "invalid value …|invalid value … -a2|bad-flags");
    }

    void warningsKeepOnlyFixedWords()
    {
        QFETCH(QByteArray, line);
        const LogLine read = lastOf(line);
        QVERIFY(read.warning);
        QTEST(
            QString::fromUtf8(
                QByteArrayList{read.warning->message, read.warning->cause, read.warning->problem}.join('|')),
            "expected");
    }

    void understandsRealLogs_data() { newerServers(); }

    void understandsRealLogs()
    {
        QFETCH(QString, version);
        const ServerFiles files(version);
        QVERIFY(files.isAvailable());
        const QByteArray log = files.read(QStringLiteral("etcd.log")).trimmed();
        LogLineReader reader;
        QMap<LogLine::Kind, qsizetype> counts;
        for (const QByteArray &text : log.split('\n')) {
            const LogLine line = reader.read(text);
            QVERIFY2(line.kind != LogLine::Kind::NotUnderstood, text.constData());
            ++counts[line.kind];
            const QString ts = QJsonDocument::fromJson(text).object().value(u"ts").toString();
            QCOMPARE(line.time.value_or(0),
                     QDateTime::fromString(ts.left(23) + u'Z', Qt::ISODate).toMSecsSinceEpoch());
            if (line.kind == LogLine::Kind::Started)
                QCOMPARE(line.version, version.toLatin1());
            if (line.kind == LogLine::Kind::SlowRequest || line.kind == LogLine::Kind::SlowApply)
                QVERIFY2(line.seconds >= 0.002 && !line.call.isEmpty(), text.constData());
            if (line.call == "Put")
                QVERIFY2(line.key.startsWith('/'), text.constData());
        }
        QCOMPARE(counts[LogLine::Kind::Started], 1);
        QCOMPARE(counts[LogLine::Kind::Election], 1);
        QCOMPARE(counts[LogLine::Kind::LeaderElected], 1);
        QCOMPARE(counts[LogLine::Kind::SlowRequest], log.count("request stats"));
        QCOMPARE(counts[LogLine::Kind::SlowApply], log.count("took too long"));
    }
};

ETCDSCOPE_TEST_MAIN(TestLogLine, QCoreApplication)
#include "tst_logline.moc"

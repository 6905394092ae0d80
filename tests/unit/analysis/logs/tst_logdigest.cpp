// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"
#include "core/analysis/logs/logfile.h"
#include "core/analysis/logs/logquote.h"
#include "core/base/async/stoptoken.h"
#include "core/text/charset.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/etcdserver.h"
#include "tests/support/serverfiles.h"
#include "tests/support/testclass.h"
#ifdef Q_OS_WIN
#include "tests/unit/client/snapshot/archivefile.h"
#endif

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <future>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 digestEpoch = 1'767'225'600'000;

/// The quotes in `fields` are single ones.
QByteArray lineAt(double second, const QByteArray &message, const QByteArray &fields = {})
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(digestEpoch + qRound64(second * 1000)).toUTC();
    QByteArray line = "{'level':'warn','ts':'" + time.toString(Qt::ISODateWithMs).toLatin1() +
                      "','caller':'etcdserver/server.go:1','msg':'" + message + "'" + fields + "}\n";
    return line.replace('\'', '"');
}

QByteArray startAt(double second, const QByteArray &name, const QByteArray &id)
{
    return lineAt(second, "starting an etcd server", ",'etcd-version':'3.6.6','name':'" + name + "'") +
           lineAt(second, "starting local member", ",'local-member-id':'" + id + "'");
}

QByteArray requestAt(double second, const QByteArray &client, const QByteArray &key,
                     const QByteArray &took = "500ms", const QByteArray &call = "Range")
{
    return lineAt(second, "request stats",
                  ",'time spent':'" + took + "','remote':'" + client +
                      ":4000','response type':'/etcdserverpb.KV/" + call +
                      "','request size':10,'response size':90,'request content':'key:\\'" + key + "\\' '");
}

QByteArray applyAt(double second, const QByteArray &key, const QByteArray &took = "400ms", bool isPut = false)
{
    const QByteArray request = "key:\\'" + key + "\\' ";
    return lineAt(second, "apply request took too long",
                  ",'took':'" + took + "','expected-duration':'100ms'," +
                      (isPut ? "'prefix':'','request':'header:<ID:1 > put:<" + request + "value_size:1 >'"
                             : "'prefix':'read-only range ','request':'" + request + "'") +
                      ",'response':'size:4'");
}

QByteArray syncAt(double second, const QByteArray &took = "2s")
{
    return lineAt(second, "slow fdatasync", ",'took':'" + took + "','expected-duration':'1s'");
}

QByteArray leaderAt(double second, const QByteArray &writer, const QByteArray &leader, int term)
{
    return lineAt(second, "raft.node: " + writer + " elected leader " + leader + " at term " +
                              QByteArray::number(term));
}

QByteArray candidateAt(double second, const QByteArray &writer, int term)
{
    return lineAt(second, writer + " became candidate at term " + QByteArray::number(term));
}

/// As etcd 3.4 writes it, in whole seconds.
QByteArray raftTextAt(int second, const QByteArray &message)
{
    return "raft2026/01/01 00:00:" + QByteArray::number(second).rightJustified(2, '0') + " INFO: " + message +
           '\n';
}

QStringList eventsIn(const LogDigest &digest)
{
    constexpr std::array kinds{"started",   "stopping",     "election", "leader", "lost",
                               "syncs",     "requests",     "panic",    "alarm",  "cleared",
                               "compacted", "defragmented", "problem"};
    QStringList texts;
    for (const LogEvent &event : digest.events)
        texts << u"%1-%2 %3 %4 x%5"_s.arg((event.begin - digestEpoch) / 1000)
                     .arg((event.end - digestEpoch) / 1000)
                     .arg(QLatin1String(kinds[size_t(event.kind)]), event.member)
                     .arg(event.count);
    return texts;
}

QByteArrayList rankingIn(const LogDigest &digest)
{
    QByteArrayList texts;
    for (const SlowRequestGroup &group : digest.slowRequests)
        texts << group.client + '|' + group.call + '|' + group.folder + '|' + QByteArray::number(group.count);
    return texts;
}

qint64 eventsOfKind(const LogDigest &digest, LogEvent::Kind kind)
{
    return std::ranges::count(digest.events, kind, &LogEvent::kind);
}

LogDigest digestOfLogs(const QStringList &paths, const LogOptions &options = {})
{
    std::vector<LogSource> sources;
    sources.reserve(size_t(paths.size()));
    for (const QString &path : paths)
        sources.push_back({.path = path});
    return digestOfSources(sources, options);
}

} // namespace

class TestLogDigest final : public QObject
{
    Q_OBJECT

    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        QDir().mkpath(QFileInfo(file).path());
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

    LogDigest digestOf(const QByteArray &bytes) { return digestOfLogs({write(u"etcd.log"_s, bytes)}); }

    QTemporaryDir m_folder;

    /// Writes NAME.gz or NAME.zst with gzip or zstd. Windows has neither, so there their libraries do it.
    static bool packBeside(const QString &path, const QString &packer)
    {
#ifdef Q_OS_WIN
        const bool isGzip = packer == u"gzip";
        QFile from(path);
        QFile to(path + (isGzip ? u".gz"_s : u".zst"_s));
        return from.open(QIODevice::ReadOnly) && to.open(QIODevice::WriteOnly) &&
               to.write(isGzip ? gzipOf(from.readAll()) : zstdOf(from.readAll())) > 0;
#else
        return QProcess::execute(packer, {u"-qfk"_s, path}) == 0;
#endif
    }

private Q_SLOTS:
    void joinsMembersInAnyOrderOfFiles()
    {
        const auto story = [](const QByteArray &name, const QByteArray &id) {
            return startAt(id.toInt(nullptr, 16) - 160, name, id) + leaderAt(11, id, "a2", 2) +
                   lineAt(20, "raft.node: " + id + " lost leader a2 at term 3") + candidateAt(21, id, 3) +
                   leaderAt(22, id, "a4", 3);
        };
        QStringList paths{write(u"1/etcd.log"_s,
                                story("one", "a1") + startAt(30, "one", "a1") + leaderAt(300, "a1", "a4", 3)),
                          write(u"2/etcd.log"_s, story("two", "a2")),
                          write(u"3/etcd.log"_s, story("three", "a3"))};
        do {
            QStringList events = eventsIn(digestOfLogs(paths));
            for (const QString &name : {u"one"_s, u"two"_s, u"three"_s})
                QVERIFY(events.removeOne(u"21-21 election %1 x1"_s.arg(name)));
            QCOMPARE(events,
                     QStringList({u"1-1 started one x1"_s, u"2-2 started two x1"_s, u"3-3 started three x1"_s,
                                  u"11-11 leader two x1"_s, u"20-20 lost two x1"_s, u"22-22 leader a4 x1"_s,
                                  u"30-30 started one x1"_s}));
        } while (std::next_permutation(paths.begin(), paths.end()));
    }

    void joinsElectionsUntilSomebodyLeads()
    {
        QCOMPARE(eventsIn(digestOf(candidateAt(1, "a1", 2) + candidateAt(3, "a1", 3) +
                                   leaderAt(4, "a1", "a1", 3) + candidateAt(9, "a1", 4))),
                 QStringList({u"1-3 election a1 x2"_s, u"4-4 leader a1 x1"_s, u"9-9 election a1 x1"_s}));
    }

    void tellsLeaderAndEachLossAsOneMoment()
    {
        QCOMPARE(eventsIn(digestOf(leaderAt(1, "a2", "a2", 2) + leaderAt(6, "a1", "a2", 2) +
                                   lineAt(7, "raft.node: a1 lost leader a2 at term 3") +
                                   lineAt(9, "raft.node: a3 lost leader a2 at term 3") +
                                   lineAt(11, "raft.node: a2 lost leader a2 at term 4"))),
                 QStringList({u"1-1 leader a2 x1"_s, u"7-7 lost a2 x1"_s, u"11-11 lost a2 x1"_s}));
    }

    void keepsCandidatesApart()
    {
        const LogDigest digest = digestOf(candidateAt(1, "a1", 4) + candidateAt(2, "a1", 5) +
                                          candidateAt(5, "a2", 5) + candidateAt(6, "a2", 8));
        QCOMPARE(eventsIn(digest),
                 QStringList({u"1-2 election a1 x2"_s, u"5-5 election a2 x1"_s, u"6-6 election a2 x1"_s}));
        QCOMPARE(digest.events[0].term, 4);
    }

    void ordersEventsOfOneSecond()
    {
        const QString own = write(u"own.log"_s, candidateAt(1.572, "a1", 2) + leaderAt(1.584, "a1", "a1", 2) +
                                                    candidateAt(5, "a1", 3));
        const LogDigest digest = digestOfLogs(
            {own, write(u"text.log"_s, raftTextAt(1, "raft.node: a2 elected leader a1 at term 2") +
                                           raftTextAt(1, "raft.node: a2 lost leader a1 at term 2"))});
        QCOMPARE(eventsIn(digest), QStringList({u"1-1 election a1 x1"_s, u"1-1 leader a1 x1"_s,
                                                u"1-1 lost a1 x1"_s, u"5-5 election a1 x1"_s}));
        QCOMPARE(digest.events[1].begin, digestEpoch + 1584);
        QCOMPARE(eventsIn(digestOfLogs({own, write(u"behind.log"_s, leaderAt(0.2, "a2", "a1", 2))})),
                 QStringList({u"1-1 election a1 x1"_s, u"1-1 leader a1 x1"_s, u"5-5 election a1 x1"_s}));
    }

    void separatesMembersOfOneFile()
    {
        const QByteArray one = "[pod/etcd-a/etcd] ";
        const QByteArray two = "[pod/etcd-b/etcd] ";
        const LogDigest framed = digestOf(one + syncAt(1) + two + syncAt(2) + one + syncAt(3) + one +
                                          applyAt(4, "/a/b") + two + requestAt(4, "10.0.0.1", "/a/b"));
        QCOMPARE(framed.files[0].members.size(), 2);
        QCOMPARE(framed.events.size(), 4U);
        QCOMPARE(framed.events[0].count, 2);
        QCOMPARE(framed.slowRequests.size(), 2U);

        const LogDigest joined =
            digestOf(startAt(1, "one", "a1") + syncAt(3) + startAt(2, "two", "a2") + syncAt(4));
        QCOMPARE(eventsIn(joined).mid(2), QStringList({u"3-3 syncs one x1"_s, u"4-4 syncs two x1"_s}));
    }

    void joinsRotatedPartsAndSkipsCopies()
    {
        const QByteArray older =
            startAt(0, "one", "a1") + syncAt(10) + syncAt(69, "3s") + applyAt(70, "/a/b");
        const QByteArray newer = requestAt(70, "10.0.0.1", "/a/b") + syncAt(100) + syncAt(160) +
                                 lineAt(161, "saved snapshot", ",'local-member-id':'a1'");
        const QString path = write(u"etcd.log.1"_s, older);
        const LogOptions options{.bytesRead = std::make_shared<std::atomic<qint64>>()};
        const LogDigest digest =
            digestOfLogs({write(u"etcd.log"_s, newer), path, path, write(u"copy.log"_s, older)}, options);
        QCOMPARE(eventsIn(digest), QStringList({u"0-0 started one x1"_s, u"10-100 syncs one x3"_s,
                                                u"70-70 requests one x1"_s, u"160-160 syncs one x1"_s}));
        QCOMPARE(digest.events[1].slowestSeconds, 3.0);
        QCOMPARE(rankingIn(digest), QByteArrayList{"10.0.0.1|Range|/a/|1"});
        QCOMPARE(digest.files.size(), 2U);
        QCOMPARE(digest.files[0].members, QStringList{u"one"_s});
        QCOMPARE(options.bytesRead->load(), newer.size() + 3 * older.size());
    }

    void leavesOutTheStartOfAnotherLog()
    {
        const QByteArray log = startAt(0, "one", "a1") + applyAt(1, "/a/b").repeated(40);
        const LogSource whole{.path = u"whole"_s, .text = log};
        for (const qsizetype size : {qsizetype(500), log.size() - 9}) {
            const LogSource cut{.path = u"cut"_s, .text = log.left(size)};
            for (const LogDigest &digest :
                 {digestOfSources({whole, cut}), digestOfSources({cut, whole, whole})}) {
                QCOMPARE(digest.files.size(), 1U);
                QCOMPARE(rankingIn(digest), QByteArrayList{"|Range|/a/|40"});
            }
        }
    }

    void tellsOfOverlaps()
    {
        const auto overlapWith = [](const QByteArray &log) {
            return digestOfSources({{.path = u"first"_s, .text = startAt(0, "one", "a1") + syncAt(10.5)},
                                    {.path = u"second"_s, .text = log}})
                .files.at(1)
                .overlaps;
        };
        const auto ownAt = [](double second) {
            return lineAt(second, "saved snapshot", ",'local-member-id':'a1'");
        };
        QCOMPARE(overlapWith(ownAt(5) + syncAt(20)), u"first"_s);
        QCOMPARE(overlapWith(syncAt(5)), u"first"_s);
        QCOMPARE(overlapWith(ownAt(10.5) + syncAt(20)), QString());
        QCOMPARE(overlapWith(raftTextAt(10, "a1 became candidate at term 2") + ownAt(20)), QString());
        QCOMPARE(overlapWith(startAt(0, "two", "a2") + syncAt(10.5)), QString());
        QCOMPARE(overlapWith(startAt(0, "one", "b1") + syncAt(10.5)), QString());
    }

    void keepsNamelessFilesApart()
    {
        QCOMPARE(
            eventsIn(digestOfLogs({write(u"1/etcd.log"_s, syncAt(1)), write(u"2/etcd.log"_s, syncAt(2))})),
            QStringList({u"1-1 syncs etcd.log x1"_s, u"2-2 syncs etcd.log x1"_s}));
    }

    void countsRequestOnce_data()
    {
        QTest::addColumn<QByteArray>("log");
        QTest::addColumn<QByteArrayList>("ranking");
        const QByteArray request = requestAt(9.1, "c", "/a/b");
        const QByteArrayList both{"c|Range|/a/|1", "|Range|/a/|1"};
        QTest::newRow("pair") << applyAt(9.099, "/a/b") + request << QByteArrayList{"c|Range|/a/|1"};
        QTest::newRow("another key") << applyAt(9.099, "/a/c") + request << both;
        QTest::newRow("before the request began") << applyAt(8, "/a/b") + request << both;
        QTest::newRow("client gave up")
            << requestAt(9, "c", "/a/b", "1s", "Put") + applyAt(10, "/a/b", "2s", true)
            << QByteArrayList{"c|Put|/a/|1"};
        QByteArray applies;
        QByteArray requests;
        for (int i = 3000; i > 0; --i) {
            applies += applyAt(9, "/a/b", QByteArray::number(300 + 2 * i) + "ms");
            requests += requestAt(9.1, "c", "/a/b", QByteArray::number(301 + 2 * i) + "ms");
        }
        QTest::newRow("after a stall") << applies + requests << QByteArrayList{"c|Range|/a/|3000"};
        QTest::newRow("a resource of Kubernetes")
            << requestAt(1, "c", "/registry/roles\\' range_end:\\'/registry/rolet", "2s") +
                   requestAt(1, "c", "/registry/health")
            << QByteArrayList{"c|Range|/registry/roles/|1", "c|Range|/registry/|1"};
        QTest::newRow("resources below other prefixes")
            << requestAt(1, "c", "/kubernetes.io/roles\\' range_end:\\'/kubernetes.io/rolet", "4s") +
                   requestAt(1, "c", "/tenant/pods\\' range_end:\\'/tenant/podt", "3s") +
                   requestAt(1, "c", "/app/jobs\\' range_end:\\'/app/jobt", "2s")
            << QByteArrayList{"c|Range|/kubernetes.io/roles/|1", "c|Range|/tenant/pods/|1",
                              "c|Range|/app/|1"};
        QTest::newRow("folders") << requestAt(1, "c", "/a/b/c/d/e", "5s") + requestAt(1, "c", "/a/b/", "4s") +
                                        requestAt(1, "c", "a/b/c/d/", "3s") + requestAt(1, "c", "/a", "2s") +
                                        requestAt(1, "c", "a", "1s")
                                 << QByteArrayList{"c|Range|/a/b/c/|1", "c|Range|/a/b/|1", "c|Range|a/b/c/|1",
                                                   "c|Range|/|1", "c|Range||1"};
    }

    void countsRequestOnce()
    {
        QFETCH(QByteArray, log);
        QTEST(rankingIn(digestOf(log)), "ranking");
    }

    void listsHeavyGroupThatComesLate()
    {
        // Each of its requests is lighter than every other group, and they lie far apart.
        const QByteArray other = requestAt(1, "@", "/a/b", "1s");
        QByteArray log;
        for (int i = 0; i < 160'000; ++i) {
            log += QByteArray(other).replace('@', 'c' + QByteArray::number(i));
            if (i >= 60'000 && i % 10'000 == 0)
                log += requestAt(1, "late", "/a/b", "900ms");
        }
        const LogDigest digest = digestOf(log);
        QCOMPARE(digest.slowRequests.size(), 1000U);
        QCOMPARE(rankingIn(digest).first(), "late|Range|/a/|10");
        QCOMPARE(digest.otherRequests.count, 160'000 - 999);
        QCOMPARE(digest.otherRequests.bytes, 100 * digest.otherRequests.count);
    }

    void ranksAnySpanAsCountingDoes()
    {
        QRandomGenerator random(testSeed(39));
        struct Made
        {
            int second;
            int member;
            int milliseconds;
        };
        std::vector<Made> made;
        std::array logs{startAt(0, "m0", "a0"), startAt(0, "m1", "a1")};
        for (int second = 1; second < 3'000; second += random.bounded(20)) {
            made.push_back({second, random.bounded(2), random.bounded(300, 5'000)});
            logs[made.back().member] += requestAt(second, 'c' + QByteArray::number(random.bounded(5)), "/a/b",
                                                  QByteArray::number(made.back().milliseconds) + "ms");
        }
        const LogDigest digest =
            digestOfSources({{.path = u"0"_s, .text = logs[0]}, {.path = u"1"_s, .text = logs[1]}});
        QCOMPARE(digest.slowest.size(), 2U);
        for (int round = 0; round < 200; ++round) {
            const int begin = random.bounded(3'000);
            const int end = begin + random.bounded(300);
            const int member = random.bounded(2);
            const LogFilter filter{digestEpoch + begin * 1000, digestEpoch + end * 1000,
                                   u"m%1"_s.arg(member)};
            qint64 count = 0;
            int slowest = 0;
            for (const Made &one : made) {
                if (one.member == member && one.second >= begin && one.second <= end) {
                    ++count;
                    slowest = std::max(slowest, one.milliseconds);
                }
            }
            const SlowRequestRanking ranking = rankSlowRequests(digest, filter);
            QVERIFY(!ranking.cutoffSeconds);
            qint64 bytes = 0;
            for (const SlowRequestGroup &group : ranking.groups)
                bytes += group.bytes;
            QCOMPARE(bytes, 100 * count);
            double highest = 0;
            for (const SlowRequestPoint &point : digest.slowest[member].points)
                highest = std::max(highest, filter.covers(point.begin) ? point.slowestSeconds : 0);
            QCOMPARE(qRound(highest * 1000), slowest);
        }
    }

    void saysWhereRankingIsIncomplete()
    {
        QByteArray log;
        for (int i = 1; i <= 45'000; ++i)
            log += requestAt(i, 'c' + QByteArray::number(i), "/a/b", i <= 30'000 ? "400ms" : "2s");
        const std::vector<LogSource> sources{{.path = u"log"_s, .text = log}};
        const LogDigest digest = digestOfSources(sources);
        QVERIFY(digest.slowest[0].points.size() <= 20'000);
        QCOMPARE(digest.slowest[0].points.back().slowestSeconds, 2.0);
        const LogFilter early{digestEpoch, digestEpoch + 10'000};
        QCOMPARE(rankSlowRequests(digest, early).cutoffSeconds, std::optional(0.4));
        const SlowRequestRanking late =
            rankSlowRequests(digest, {digestEpoch + 44'991'000, digestEpoch + 50'000'000});
        QVERIFY(!late.cutoffSeconds);
        QCOMPARE(late.groups.size(), 10U);
        QCOMPARE(late.groups[0].client, "c44991");
        const SlowRequestRanking all = rankSlowRequests(digest, {digestEpoch, digestEpoch + 50'000'000});
        QVERIFY(!all.cutoffSeconds);
        QCOMPARE(all.others.count, 44'000);

        const SlowRequestRanking again =
            rankSlowRequests(digestOfSources(sources, {.requestTimes = early}), early);
        QVERIFY(!again.cutoffSeconds);
        QCOMPARE(again.groups.size(), 10U);
    }

    void takesWhatUserSaysOfLog()
    {
        const QByteArray log = "Dec 31 23:30:00 etcd[1]: wal: sync duration of 2s, expected less than 1s\n";
        LogSource source{.path = u"log"_s, .text = QByteArray(log).replace(" etcd[", " host etcd[")};
        QVERIFY(digestOfSources({source}).files[0].lacksYear);
        source.year = 2025;
        source.utcOffset = -1'800;
        const LogDigest digest = digestOfSources({source});
        QCOMPARE(eventsIn(digest), QStringList{u"0-0 syncs host x1"_s});
        QVERIFY(!digest.files[0].lacksYear && !digest.files[0].isZoneAssumed);

        QCOMPARE(eventsIn(digestOfSources({{.path = u"new"_s, .text = syncAt(2), .member = u"one"_s},
                                           {.path = u"old"_s, .text = startAt(0, "one", "a1") + syncAt(1)}})),
                 QStringList({u"0-0 started one x1"_s, u"1-2 syncs one x2"_s}));
    }

    void readsLinesAsToolsChangeThem()
    {
        const QByteArray sorted =
            QJsonDocument::fromJson(requestAt(1, "c", "/a/b")).toJson(QJsonDocument::Compact);
        QCOMPARE(rankingIn(digestOf(sorted)), QByteArrayList{"c|Range|/a/|1"});
        const QByteArray text = "2026-01-01 00:00:01.0 W | wal: sync duration of 2s, expected less than 1s\n";
        QCOMPARE(eventsIn(digestOf(QByteArray(text).replace(' ', "\xc2\xa0") + "\x1b[33m" + text +
                                   syncAt(1).replace("slow", "\x1b[01;31m\x1b[Kslow\x1b[m\x1b[K"))),
                 QStringList{u"1-1 syncs etcd.log x3"_s});
    }

    void skipsPackedAndPastedCopies()
    {
        const QByteArray log = syncAt(1).repeated(2'000);
        const QString path = write(u"whole.log"_s, log);
        QVERIFY(packBeside(path, u"gzip"_s));
        const LogDigest digest =
            digestOfSources({{.path = path + u".gz"_s},
                             {.path = path},
                             {.path = u"pasted"_s, .text = log},
                             {.path = u"other"_s, .text = log.chopped(syncAt(1).size()) + syncAt(2)}});
        QCOMPARE(digest.files.size(), 2U);
        QCOMPARE(digest.files[1].source, 3U);
    }

    void tellsAlarmsAndCompactionsOnce()
    {
        const auto story = [](double second) {
            const QByteArray alarm = ",'alarm':'NOSPACE','from':'a2'";
            return lineAt(second, "alarm raised", alarm) +
                   lineAt(second + 1, "finished scheduled compaction", ",'compact-revision':7") +
                   lineAt(second + 2, "alarm disarmed", alarm);
        };
        const LogDigest digest = digestOfSources(
            {{.path = u"1"_s, .text = startAt(0, "one", "a1") + story(100) + story(110).split('\n')[0]},
             {.path = u"2"_s, .text = startAt(1, "two", "a2") + story(100.5)},
             {.path = u"3"_s, .text = startAt(900, "late", "a3") + story(901)}});
        QCOMPARE(eventsIn(digest).mid(2),
                 QStringList({u"100-100 alarm two x1"_s, u"101-101 compacted one x1"_s,
                              u"102-102 cleared two x1"_s, u"110-110 alarm two x1"_s,
                              u"900-900 started late x1"_s}));
    }

    void anExceededQuotaRaisesOneAlarm()
    {
        const auto exceeded = [](double second) {
            return lineAt(second, "message exceeded backend quota; raising alarm", ",'quota-size-bytes':9");
        };
        const auto both = [](double second, const QByteArray &message) {
            return lineAt(second, message, ",'alarm':'NOSPACE','from':'a2'") +
                   lineAt(second, message, ",'alarm':'NOSPACE','from':'a1'");
        };
        const auto eventsOf = [](const QByteArray &story) {
            return eventsIn(digestOfSources({{.path = u"1"_s, .text = startAt(0, "one", "a1") + story},
                                             {.path = u"2"_s, .text = startAt(1, "two", "a2") + story}}))
                .mid(2);
        };
        QCOMPARE(eventsOf(exceeded(100) + exceeded(100.1) + exceeded(500)),
                 QStringList({u"100-100 alarm one x1"_s, u"500-500 alarm one x1"_s}));
        QCOMPARE(
            eventsOf(exceeded(100) + both(101, "alarm raised") + both(110, "alarm disarmed") + exceeded(120) +
                     both(121, "alarm raised")),
            QStringList({u"100-100 alarm one x1"_s, u"110-110 cleared two x1"_s, u"120-120 alarm one x1"_s}));
    }

    void readsMaintenanceOfRealServer_data()
    {
        QTest::addColumn<QString>("logger");
        QTest::newRow("zap") << u"zap"_s;
        QTest::newRow("text") << u"capnslog"_s;
    }

    void readsMaintenanceOfRealServer()
    {
        ETCDSCOPE_NEEDS_ETCD();
        QFETCH(QString, logger);
        QProcess version;
        version.start(u"etcd"_s, {u"--version"_s});
        const bool isOld = version.waitForFinished() && version.readAll().contains("etcd Version: 3.4");
        if (logger != u"zap" && !isOld)
            QSKIP("only etcd 3.4 has both loggers");
        EtcdServer server({.arguments = {u"--log-level=info"_s, u"--logger="_s + logger,
                                         u"--quota-backend-bytes=60000"_s}});
        QVERIFY(server.start());
        server.etcdctl({"put", "a", "1"});
        bool isStored = false;
        server.etcdctl({"put", "b"}, QByteArray(99'999, '\0'), &isStored);
        QTRY_VERIFY(server.etcdctl({"alarm", "list"}).contains("NOSPACE"));
        server.etcdctl({"compact", "--physical", "2"});
        server.etcdctl({"defrag"});
        server.etcdctl({"alarm", "disarm"});
        server.stop();
        const LogDigest digest = digestOf(server.log());
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::Defragmented), 1);
        QCOMPARE(std::ranges::count(digest.events, 2, &LogEvent::revision), 1);
        if (!isOld && !server.log().contains("alarm raised"))
            return;
        for (const LogEvent::Kind kind : {LogEvent::Kind::AlarmRaised, LogEvent::Kind::AlarmCleared}) {
            QCOMPARE(eventsOfKind(digest, kind), 1);
            const LogEvent &event = *std::ranges::find(digest.events, kind, &LogEvent::kind);
            QCOMPARE(event.words, u"NOSPACE"_s);
            QCOMPARE(QStringList{event.member}, digest.files[0].members);
        }
    }

    void recognisesLogs_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isLog");
        const QByteArray line = lineAt(1, "anything");
        const QByteArray escaped = line.trimmed().replace('"', "\\\"");
        QTest::newRow("JSON") << line << true;
        QTest::newRow("UTF-16") << "\xff\xfe" + recodeFromUtf8(line, Charset::Utf16Le).bytes << true;
        QTest::newRow("after damage") << "\xff\xc3\n" + QByteArray(99, '\0') + line << true;
        QTest::newRow("text") << "2026-01-01 00:00:00.1 I | mvcc: store.index: compact 5\n"_ba << true;
        QTest::newRow("raft") << raftTextAt(1, "a1 became follower at term 2") << true;
        QTest::newRow("journal") << "Jan  1 00:00:00 h etcd[1]: ready to serve\n"_ba << true;
        QTest::newRow("journal as JSON")
            << "{\"__REALTIME_TIMESTAMP\":\"1\",\"MESSAGE\":\"" + escaped + "\"}" << true;
        QTest::newRow("Docker") << "{\"log\":\"" + QByteArray(escaped).replace("etcdserver", "mvcc") +
                                       "\\n\",\"stream\":\"stderr\"}"
                                << true;
        QTest::newRow("CRI") << "2026-01-01T00:00:00Z stderr F " + line << true;
        QTest::newRow("kubectl") << "[pod/a/b] " + line << true;
        QTest::newRow("quoted") << QByteArray("msg=\"" + escaped + "\"\n").repeated(2) << true;
        QTest::newRow("cut") << line.chopped(9) << true;
        QTest::newRow("flags") << "flag provided but not defined: -a\nUsage:\n  etcd [flags]\n"_ba << true;
        QTest::newRow("another program") << QByteArray(line).replace("etcdserver", "shop") << false;
        QTest::newRow("properties") << "name = etcd\n"_ba << false;
        QTest::newRow("a value") << "{\"/etcd/log\":\"" + escaped + "\"}" << false;
        QTest::newRow("empty") << QByteArray() << false;
    }

    void recognisesLogs()
    {
        QFETCH(QByteArray, text);
        QTEST(isLogOfEtcd({.text = text}), "isLog");
    }

    void coversValuesInLines_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("visible");
        const QByteArray time = "2026-01-01 00:00:01.0 W | ";
        QTest::newRow("request") << requestAt(1, "10.0.0.7", "/a/b\\' value:\\'hunter2") << "10.0.0.7"_ba;
        QTest::newRow("unknown field") << lineAt(1, "failed", ",'new':{'a':'hunter2'}") << "failed"_ba;
        QTest::newRow("message") << lineAt(1, "invalid auth token: hunter2") << "invalid auth"_ba;
        QTest::newRow("URL") << lineAt(1, "dial https://u:hunter2@h") << "dial"_ba;
        QTest::newRow("text")
            << time + "etcdserver: request \"header:<ID:1 > put:<key:\\\"/k\\\" value:\\\"hunter2\\\" > \" "
                      "with result \"size:4\" took too long (2s) to execute"
            << "[Put /k, 2.000 s]"_ba;
        QTest::newRow("panic") << syncAt(1) + "panic: bad \"hunter2\""
                               << "panic: bad"_ba;
        QTest::newRow("another program") << syncAt(1) + "hunter2" << QByteArray();
    }

    void coversValuesInLines()
    {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, visible);
        const std::vector<LogSource> sources{{.path = u"log"_s, .text = line}};
        const LogQuote quote =
            quoteOfLogs(sources, digestOfSources(sources), {digestEpoch, digestEpoch + 1'000}, false);
        QVERIFY(!quote.lines.empty() && quote.lines.back().text.contains("hunter2"));
        const QByteArray covered = quote.lines.back().covered;
        QVERIFY2(!covered.contains("hunter2") && covered.contains(visible), covered.constData());
    }

    void quotesFirstLinesOfOneMember()
    {
        QByteArray log = startAt(0, "one", "a1");
        for (int i = 5'000; i > 0; --i)
            log += requestAt(i, "c", QByteArray(i == 10 ? 9'000 : 1, 'k')) + syncAt(i);
        const std::vector<LogSource> sources{
            {.path = u"1"_s, .text = log},
            {.path = u"2"_s, .text = startAt(0, "two", "a2") + requestAt(10, "c", "k")}};
        const LogQuote quote = quoteOfLogs(sources, digestOfSources(sources),
                                           {digestEpoch + 10'000, digestEpoch + 4'000'000, u"one"_s}, true);
        QVERIFY(quote.hasMore);
        QCOMPARE(quote.lines.size(), 1'000U);
        QCOMPARE(quote.lines.front().text.size(), 1'003);
        QCOMPARE(quote.lines.back().time, digestEpoch + 1'009'000);
    }

    void dropsOldestEvents()
    {
        QByteArray log;
        for (int i = 0; i < 10'005; ++i)
            log += syncAt(60.0 * i);
        const LogDigest digest = digestOf(log);
        QCOMPARE(digest.droppedEvents, 5);
        QCOMPARE(digest.events.front().begin, digestEpoch + 300'000);
    }

    void aPanicCountsOnceAndOutlivesRoutineEvents()
    {
        QByteArray log =
            startAt(0, "one", "a1") + lineAt(1, "gave up", ",'error':'no file'").replace("warn", "panic") +
            "panic: gave up [recovered]\n\tpanic: gave up\n" + lineAt(2, "request cluster ID mismatch");
        for (int i = 1; i <= 10'400; ++i)
            log += lineAt(2 + i, "finished scheduled compaction",
                          ",'compact-revision':" + QByteArray::number(i));
        const LogDigest digest = digestOf(log);
        QCOMPARE(eventsIn(digest).mid(0, 3), QStringList({u"1-1 panic one x1"_s, u"2-2 problem one x1"_s,
                                                          u"405-405 compacted one x1"_s}));
        QCOMPARE(digest.droppedEvents, 403);
    }

    void newestFirstGivesTheSameDigest_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("padding");
        QTest::addColumn<int>("width");
        QTest::newRow("short") << 300 << 0 << 9'999;
        QTest::newRow("wrapped") << 300 << 0 << 80;
        QTest::newRow("in several parts") << 600 << 60'000 << 99'999;
    }

    void newestFirstGivesTheSameDigest()
    {
        QFETCH(int, count);
        QFETCH(int, padding);
        QFETCH(int, width);
        QRandomGenerator random(testSeed(count + width));
        QByteArray log = startAt(0, "one", "a1");
        for (int i = 1; i <= count; ++i) {
            const QByteArray key =
                "/a/" + QByteArray::number(random.bounded(3)) + '/' + QByteArray(padding, 'k');
            log += applyAt(10 * i, key) + requestAt(10 * i + 0.001, "c", key);
            log += random.bounded(9) == 0 ? syncAt(10 * i + 1) : lineAt(10 * i + 1, "odd");
        }
        QByteArrayList lines = log.split('\n');
        for (QByteArray &line : lines) {
            for (qsizetype at = width; at < line.size(); at += width + 1)
                line.insert(at, '\n');
        }
        std::reverse(lines.begin(), lines.end());
        const LogDigest expected = digestOfSources({{.path = u"log"_s, .text = log}});
        const LogDigest digest = digestOfSources({{.path = u"log"_s, .text = lines.join('\n')}});
        QCOMPARE(eventsIn(digest), eventsIn(expected));
        QCOMPARE(rankingIn(digest), rankingIn(expected));
        QCOMPARE(digest.warnings.at(1).count, expected.warnings.at(1).count);
        QCOMPARE(digest.files[0].lines, expected.files[0].lines);
    }

    void boundsTheWarningsOfEachLevel()
    {
        QByteArray log;
        for (int i = 0; i < 1'200; ++i)
            log += lineAt(1, QByteArray("odd ") + char('a' + i % 26) + char('a' + i / 26 % 26) +
                                 char('a' + i / 676));
        const LogDigest digest = digestOf(log + lineAt(2, "rare").replace("warn", "error"));
        QCOMPARE(digest.warnings.size(), 1'001U);
        QCOMPARE(digest.warnings[0].warning.message, "rare");
        QCOMPARE(digest.otherWarnings, 200);
    }

    void readsPastDamage_data()
    {
        QTest::addColumn<QByteArray>("log");
        QTest::addColumn<int>("notUnderstood");
        QTest::addColumn<QString>("packer");
        const QByteArray half = requestAt(1, "c", "/\xc3\xa4/b").repeated(500);
        const QByteArray bad = half + "\xff\xc3\n" + half;
        const QByteArray wide = recodeFromUtf8(half, Charset::Utf16Le).bytes;
        QTest::newRow("CRLF") << QByteArray(half + half).replace('\n', "\r\n") << 0 << QString();
        QTest::newRow("CR") << QByteArray(half + half).replace('\n', '\r') << 0 << QString();
        QTest::newRow("no last line end") << half + half.chopped(1) << 0 << QString();
        QTest::newRow("not UTF-8") << bad << 1 << QString();
        QTest::newRow("not UTF-8, marked") << "\xef\xbb\xbf" + bad << 1 << QString();
        QTest::newRow("not UTF-8, fenced") << "```json\n" + bad << 1 << QString();
        QTest::newRow("not UTF-8, gzip") << bad << 1 << u"gzip"_s;
        QTest::newRow("not UTF-8, zstd") << bad << 1 << u"zstd"_s;
        QTest::newRow("UTF-16") << "\xff\xfe" + wide + wide << 0 << QString();
        QTest::newRow("half a UTF-16 pair")
            << "\xff\xfe" + wide + QByteArray("x\x00\x00\xd8\n\x00", 6) + wide << 1 << QString();
        QTest::newRow("NULs") << half + QByteArray(200'001, '\0') + half << 1 << QString();
        QTest::newRow("NULs first") << QByteArray(200'001, '\0') + half + half << 1 << QString();
        QTest::newRow("few NULs first") << QByteArray(33, '\0') + half + half << 1 << QString();
        QTest::newRow("long line") << half + requestAt(1, "c", QByteArray(9'000'000, 'k')) + half << 1
                                   << QString();
    }

    void readsPastDamage()
    {
        QFETCH(QByteArray, log);
        QFETCH(int, notUnderstood);
        QFETCH(QString, packer);
        QString path = write(u"etcd.log"_s, log);
        if (!packer.isEmpty()) {
#ifndef Q_OS_WIN
            if (QStandardPaths::findExecutable(packer).isEmpty())
                QSKIP("the packer is not on PATH");
#endif
            QVERIFY(packBeside(path, packer));
            path += packer == u"gzip" ? u".gz"_s : u".zst"_s;
        }
        const LogDigest digest = digestOfLogs({path});
        QVERIFY(!digest.files[0].fault);
        QCOMPARE(rankingIn(digest), QByteArrayList{"c|Range|/\xc3\xa4/|1000"});
        QCOMPARE(digest.files[0].notUnderstood, notUnderstood);
        QCOMPARE(digest.files[0].lines, 1000 + notUnderstood);
    }

    void namesFaultsAndGoesOn()
    {
        const QString path = write(u"cut.log"_s, syncAt(1).repeated(100));
        QVERIFY(packBeside(path, u"gzip"_s));
        QFile packed(path + u".gz"_s);
        QVERIFY(packed.resize(packed.size() - 4));
        const LogDigest digest = digestOfLogs({m_folder.filePath(u"none"_s), packed.fileName()});
        QCOMPARE(digest.files[0].fault.value().cause, TextFault::Cause::Missing);
        QCOMPARE(digest.files[1].fault.value().cause, TextFault::Cause::Damaged);
        QCOMPARE(eventsIn(digest), QStringList{u"1-1 syncs cut.log.gz x100"_s});
    }

    void stopsWhenCancelled()
    {
        const QString path = write(u"sparse.log"_s, syncAt(1));
        QVERIFY(QFile::resize(path, qint64(8) << 30));
        StopSource source;
        const LogOptions options{.stop = source.token(),
                                 .bytesRead = std::make_shared<std::atomic<qint64>>()};
        auto reading = std::async(std::launch::async, [&] { return digestOfLogs({path}, options); });
        QTRY_VERIFY(options.bytesRead->load() > 0);
        source.stop();
        const qint64 atCancel = *options.bytesRead;
        const LogDigest digest = reading.get();
        QCOMPARE(digest.files[0].fault.value().cause, TextFault::Cause::Cancelled);
        QVERIFY(*options.bytesRead - atCancel <= 2 << 20);
        QCOMPARE(digest.events.size(), 1U);
    }

    void agreesWithLogsOfNewerServers_data()
    {
        testing::newerServers();
    }

    void agreesWithLogsOfNewerServers()
    {
        QFETCH(QString, version);
        const testing::ServerFiles files(version);
        if (!files.isAvailable())
            QSKIP("the shared data sets are not there");
        // One client at a time wrote these, so an apply belongs to the line that follows it, or to none.
        qint64 withClient = 0;
        qint64 alone = 0;
        qint64 hot = 0;
        bool followsApply = false;
        for (const QByteArray &line : files.read(u"etcd.log"_s).split('\n')) {
            const QJsonObject object = QJsonDocument::fromJson(line).object();
            if (object[u"msg"] == u"apply request took too long"_s) {
                followsApply = line.contains("auth") || line.contains("key:") || line.contains("lease_") ||
                               line.contains("compaction");
                ++alone;
            } else if (object[u"msg"] == u"request stats"_s) {
                ++withClient;
                alone -= std::exchange(followsApply, false) ? 1 : 0;
                hot += line.contains("KV/Put") && line.contains("/app/") ? 1 : 0;
            }
        }
        const LogDigest digest = digestOfLogs({files.path(u"etcd.log"_s)});
        std::array<qint64, 3> counted{};
        for (const SlowRequestGroup &group : digest.slowRequests) {
            counted[group.client.isEmpty() ? 1 : 0] += group.count;
            counted[2] += group.call == "Put" && group.folder.startsWith("/app/") ? group.count : 0;
        }
        QCOMPARE(counted[0], withClient);
        QVERIFY2(counted[1] == alone, rankingIn(digest).join(' ').constData());
        QCOMPARE(counted[2], hot);
        QCOMPARE(digest.files[0].notUnderstood, 0);
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::Started), 1);
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::LeaderElected), 1);
    }

    void countsSlowRequestOfRealServer()
    {
        ETCDSCOPE_NEEDS_ETCD();
        // Hashing the password takes about a second.
        EtcdServer server({.arguments = {u"--bcrypt-cost=14"_s, u"--log-level=info"_s}});
        QVERIFY(server.start());
        server.etcdctl({"--command-timeout=60s", "user", "add", "alice:secret"});
        server.stop();
        QVERIFY(server.restart());
        server.kill();
        const LogDigest digest = digestOf(server.log());
        QByteArrayList ranking = rankingIn(digest);
        ranking.removeIf([](const QByteArray &row) { return !row.contains("|UserAdd|"); });
        // etcd 3.4 logs only the apply, which has no client.
        const bool hasClient = server.log().contains("etcdserverpb.Auth/UserAdd");
        QCOMPARE(ranking, QByteArrayList{hasClient ? "127.0.0.1|UserAdd||1" : "|UserAdd||1"});
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::Started), 2);
        QCOMPARE(digest.files[0].members.size(), 1);
        ETCDSCOPE_SKIP_ON_WINDOWS("the rest needs an orderly end of etcd");
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::Stopping), 1);
    }

    void tellsEachLeaderOfRealClusterOnce()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdCluster cluster({.arguments = {u"--log-level=info"_s}});
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        cluster.killMember(leader);
        QVERIFY(cluster.at((leader + 1) % 3).waitUntilReady());
        QVERIFY(cluster.restartMember(leader));
        QStringList paths;
        qint64 leaders = 0;
        for (int member = 0; member < 3; ++member)
            cluster.at(member).freeze();
        for (int member = 0; member < 3; ++member) {
            cluster.killMember(member);
            paths << write(u"member%1.log"_s.arg(member), cluster.at(member).log());
            leaders += cluster.at(member).log().count(" became leader at term ");
        }
        const LogDigest digest = digestOfLogs(paths);
        QVERIFY(leaders >= 2);
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::LeaderElected), leaders);
        QCOMPARE(eventsOfKind(digest, LogEvent::Kind::Started), 4);
        const auto first = std::ranges::find(digest.events, LogEvent::Kind::LeaderLost, &LogEvent::kind);
        QVERIFY(first != digest.events.end());
        QVERIFY(std::ranges::any_of(digest.files, [&](const LogFileFacts &file) {
            return file.members == QStringList{first->member};
        }));
    }
};

ETCDSCOPE_TEST_MAIN(TestLogDigest, QCoreApplication)

#include "tst_logdigest.moc"

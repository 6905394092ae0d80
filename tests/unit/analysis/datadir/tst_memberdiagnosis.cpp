// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/base/childprocess.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/playground/loopbackports.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/realmember.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTcpSocket>
#include <QTest>
#include <QtEndian>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Each fault is made on the files of a real member. The etcd at hand then judges the verdict.
class TestMemberDiagnosis : public QObject
{
    Q_OBJECT

    using Kind = MemberFault::Kind;
    using Effect = MemberFault::Effect;
    using Files = testing::CopiedMember;

    struct Case
    {
        const char *base;
        std::function<void(const Files &)> damage;
        std::optional<Kind> kind = {};
        Effect effect = Effect::Starts;
        std::optional<RaftLogFault::Kind> ofLog = {};
    };

    /// Through the gateway, which is far quicker than etcdctl and takes larger requests.
    static QByteArray post(const EtcdServer &server, const QByteArray &call, const QByteArray &body)
    {
        QTcpSocket socket;
        socket.connectToHost(u"127.0.0.1"_s, server.port());
        socket.write("POST /v3/" + call + " HTTP/1.0\r\nContent-Length: " + QByteArray::number(body.size()) +
                     "\r\n\r\n" + body);
        QByteArray answer;
        while (socket.waitForReadyRead(30'000))
            answer += socket.readAll();
        return answer.startsWith("HTTP/1.0 200") ? answer.mid(answer.indexOf('{')) : QByteArray();
    }

    static bool put(const EtcdServer &server, int first, int count)
    {
        for (int i = first; i < first + count; ++i) {
            const QByteArray value = "value-" + QByteArray::number(i) + '-' + QByteArray(1'500, 'v');
            if (post(server, "kv/put",
                     "{\"key\":\"" + ("key" + QByteArray::number(i)).toBase64() + "\",\"value\":\"" +
                         value.toBase64() + "\"}")
                    .isEmpty())
                return false;
        }
        return true;
    }

    /// The branch that is not taken fills the log, but not the database.
    static bool fillSegment(const EtcdServer &server)
    {
        const QByteArray body = "{\"failure\":[{\"request_put\":{\"key\":\"eA==\",\"value\":\"" +
                                QByteArray(7'600'000, 'x').toBase64() + "\"}}]}";
        for (int i = 0; i < 9; ++i) {
            if (post(server, "kv/txn", body).isEmpty())
                return false;
        }
        return true;
    }

    static QByteArray idOf(const EtcdServer &server)
    {
        const QJsonObject status = QJsonDocument::fromJson(post(server, "maintenance/status", "{}")).object();
        return status[u"header"].toObject()[u"member_id"].toString().toLatin1();
    }

    static QByteArray head(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.read(4'000'000) : QByteArray();
    }

    static void poke(const QString &path, qint64 offset, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(offset >= 0 && file.open(QIODevice::ReadWrite) && file.seek(offset));
        QCOMPARE(file.write(bytes), bytes.size());
    }

    static void pokeLog(const Files &files, const char *anchor, qint64 distance, const QByteArray &bytes)
    {
        poke(files.segments().first(), head(files.segments().first()).indexOf(anchor) + distance, bytes);
    }

    /// Adds the start of a record whose other sectors did not reach the disk.
    static void tear(const Files &files)
    {
        const QByteArray log = head(files.segments().first());
        qint64 end = 0;
        qint64 large = 0;
        while (const auto frame = qFromLittleEndian<quint64>(log.constData() + end)) {
            const qint64 size = qint64(frame & 0xff'ffff) + qint64(frame >> 56 & 7);
            large = size > 1'500 ? end : large;
            end += 8 + size;
        }
        poke(files.segments().first(), end, log.mid(large, 512 - end % 512 + 512));
    }

    static QStringList snapFiles(const Files &files)
    {
        const QDir folder(files.path() + u"/member/snap"_s);
        QStringList paths = folder.entryList({u"*.snap"_s}, QDir::Files, QDir::Name);
        for (QString &path : paths)
            path = folder.filePath(path);
        return paths;
    }

    static void removeSnapFiles(const Files &files)
    {
        QVERIFY(!snapFiles(files).isEmpty());
        for (const QString &path : snapFiles(files))
            QVERIFY(QFile::remove(path));
    }

    void putDatabase(const char *base, const Files &files) const
    {
        QFile::remove(files.databasePath());
        QVERIFY(QFile::copy(m_bases.at(base)->databasePath(), files.databasePath()));
    }

    static void unrenameDatabase(const Files &files)
    {
        QVERIFY(QFile::rename(files.databasePath(), files.path() + u"/member/snap/"_s +
                                                        snapFiles(files).last().right(21) + u".db"_s));
    }

    static std::shared_ptr<const MemberFiles> read(const QString &path)
    {
        SnapshotProgress progress;
        return readStoredFiles(path, {.salvages = true}, progress).member;
    }

    static void endAfterCommit(QProcess &etcd)
    {
#ifdef Q_OS_WIN
        etcd.waitForFinished(500); // it has no orderly end there, but commits every 100 ms
        etcd.kill();
#else
        etcd.terminate();
#endif
    }

    /// Runs etcd on the files until it ends, or has served and logged `awaited`. Returns its log, with
    /// "SERVES" or "ENDED" last.
    static QByteArray startOn(const Files &files, const char *awaited, const QStringList &arguments = {})
    {
        const std::vector<quint16> ports = freeLoopbackPorts(2);
        const QString client = u"http://127.0.0.1:%1"_s.arg(ports.at(0));
        QProcess etcd;
        etcd.setProcessChannelMode(QProcess::MergedChannels);
        dieWithThisProgram(etcd);
        etcd.start(u"etcd"_s,
                   testing::quickMember({u"--data-dir="_s + files.path(), u"--listen-client-urls="_s + client,
                                         u"--advertise-client-urls="_s + client,
                                         u"--listen-peer-urls=http://127.0.0.1:%1"_s.arg(ports.at(1))})
                           .arguments +
                       arguments);
        const auto serves = [](const QByteArray &log) {
            return log.contains("ready to serve client requests");
        };
        QByteArray log;
        while (!(serves(log) && log.contains(awaited)) && etcd.waitForReadyRead(20'000))
            log += etcd.readAll();
        const bool hasEnded =
            etcd.state() == QProcess::NotRunning || (!serves(log) && etcd.waitForFinished(1'000));
        if (arguments.isEmpty())
            etcd.kill();
        else // the files are used again, and only then have the last commit
            endAfterCommit(etcd);
        etcd.waitForFinished();
        return log + etcd.readAll() + (hasEnded ? "ENDED" : serves(log) ? "SERVES" : "HANGS");
    }

    static void compareWithEtcd(const Files &files, const MemberFiles &member)
    {
        const MemberFault worst =
            member.faults.empty() ? MemberFault{.effect = Effect::Starts} : member.faults.front();
        if (worst.effect == Effect::MayStopStart)
            return;
        const bool stops = worst.effect == Effect::StopsStart;
        const QByteArray log = startOn(files, stops ? "nothing that it logs" : "");
        QVERIFY2(log.endsWith(stops ? "ENDED" : "SERVES"), log.right(600).constData());
        QVERIFY2(log.contains(worst.etcdWords.toUtf8()), log.right(600).constData());
    }

    bool keep(const char *name, const EtcdServer &server)
    {
        return (m_bases[name] = std::make_unique<Files>(server))->isComplete();
    }

    [[nodiscard]] std::map<QByteArray, Case> cases() const
    {
        using enum MemberFault::Kind;
        using enum MemberFault::Effect;
        using OfLog = RaftLogFault::Kind;
        const auto none = [](const Files &) {};
        const auto noDatabase = [](const Files &files) { QVERIFY(QFile::remove(files.databasePath())); };
        const auto noSegment = [](int number) {
            return [number](const Files &files) { QVERIFY(QFile::remove(files.segments().at(number))); };
        };
        const auto zeroPages = [](qint64 first, qint64 count) {
            return [first, count](const Files &files) {
                poke(files.databasePath(), first * 4'096, QByteArray(count * 4'096, '\0'));
            };
        };
        const auto needsFile = m_needsSnapFiles ? std::optional(MissingSnapshotFile) : std::nullopt;
        return {
            {"stopped", {"plain", none}},
            {"killed", {"killed", none}},
            {"with snapshots", {"snapshots", none}},
            {"restored", {"restored", none}},
            {"purged", {"long with snapshots", noSegment(0)}},
            {"database lags", {"plain", [this](const Files &files) { putDatabase("early", files); }}},
            {"torn", {"plain", tear, Log, Starts, OfLog::TornTail}},
            {"wrong checksum",
             {"plain", [](const Files &files) { pokeLog(files, "value-20-", 0, "X"); }, Log, StopsStart,
              OfLog::WrongChecksum}},
            {"wrong checksum before the snapshot",
             {"snapshots", [](const Files &files) { pokeLog(files, "value-1-", 0, "X"); }, Log, StopsStart,
              OfLog::WrongChecksum}},
            {"wiped sector",
             {"plain", [](const Files &files) { pokeLog(files, "value-20-", 50, QByteArray(1'100, '\0')); },
              Log, MayStopStart}},
            {"first segment missing", {"long", noSegment(0), Log, StopsStart, OfLog::MissingSegment}},
            {"middle segment missing", {"long", noSegment(1), Log, StopsStart, OfLog::MissingSegment}},
            {"last segment missing", {"long", noSegment(2), DatabaseAhead, MayStopStart}},
            {"segment cut",
             {"long", [](const Files &files) { QVERIFY(QFile::resize(files.segments().first(), 20'000)); },
              Log, StopsStart, OfLog::CutShort}},
            {"no log", {"plain", noSegment(0), NoLog, MayStopStart}},
            {"empty log",
             {"plain", [](const Files &files) { QVERIFY(QFile::resize(files.segments().first(), 0)); }, NoLog,
              StopsStart}},
            {"snapshot files missing", {"snapshots", removeSnapFiles, needsFile}},
            {"snapshot file damaged",
             {"snapshots", [](const Files &files) { poke(snapFiles(files).last(), 100, "\xff"); },
              needsFile}},
            {"snapshot files missing after a purge",
             {"long with snapshots",
              [noSegment](const Files &files) {
                  noSegment(0)(files);
                  removeSnapFiles(files);
              },
              needsFile, m_needsSnapFiles ? StopsStart : Starts}},
            {"database behind",
             {"snapshots", [this](const Files &files) { putDatabase("early", files); }, DatabaseBehind,
              StopsStart}},
            {"database of the leader not renamed",
             {"snapshots",
              [this](const Files &files) {
                  unrenameDatabase(files);
                  putDatabase("early", files);
              }}},
            {"only the database of the leader", {"snapshots", unrenameDatabase, NoDatabase, StopsStart}},
            {"database ahead",
             {"early", [this](const Files &files) { putDatabase("plain", files); }, DatabaseAhead,
              MayStopStart}},
            {"no database, whole log", {"plain", noDatabase, NoDatabase, Starts}},
            {"no database", {"snapshots", noDatabase, NoDatabase, StopsStart}},
            {"no database after a restore", {"restored", noDatabase, NoDatabase, StopsStart}},
            {"empty database",
             {"snapshots", [](const Files &files) { QVERIFY(QFile::resize(files.databasePath(), 0)); },
              NoDatabase, StopsStart}},
            {"one meta page", {"plain", zeroPages(1, 1), DatabaseDamaged, Starts}},
            {"both meta pages", {"plain", zeroPages(0, 2), DatabaseDamaged, StopsStart}},
            {"pages wiped", {"plain", zeroPages(4, 20), DatabaseDamaged, MayStopStart}},
            {"database cut",
             {"plain", [](const Files &files) { QVERIFY(QFile::resize(files.databasePath(), 40'960)); },
              DatabaseDamaged, StopsStart}},
            {"NOSPACE", {"NOSPACE", none, Alarm, Starts}},
            {"CORRUPT", {"CORRUPT", none, Alarm, Starts}},
            {"alarm only in the log",
             {"NOSPACE", [this](const Files &files) { putDatabase("early", files); }, Alarm, Starts}},
        };
    }

    std::map<QByteArray, std::unique_ptr<Files>> m_bases;
    bool m_needsSnapFiles = true;

private slots:
    void initTestCase()
    {
        EtcdServer server(testing::quickMember({u"--max-request-bytes=9000000"_s}));
        QVERIFY(server.start() && put(server, 0, 5));
        server.stop();
        QVERIFY(keep("early", server) && server.restart() && put(server, 5, 40));
        server.stop();
        QVERIFY(keep("plain", server) && server.restart());
        for (const char *alarm : {"NOSPACE", "CORRUPT"}) {
            const QByteArray rest = "\",\"memberID\":\"" + idOf(server) + "\",\"alarm\":\"" + alarm + "\"}";
            QVERIFY(!post(server, "maintenance/alarm", "{\"action\":\"ACTIVATE" + rest).isEmpty());
            server.freeze();
            QVERIFY(keep(alarm, server));
            server.thaw();
            QVERIFY(!post(server, "maintenance/alarm", "{\"action\":\"DEACTIVATE" + rest).isEmpty());
        }
        QVERIFY(put(server, 45, 5));
        server.kill();
        QVERIFY(keep("killed", server) && server.restart());
        QVERIFY(fillSegment(server) && fillSegment(server) && put(server, 50, 5));
        server.stop();
        QVERIFY(keep("long", server) && keep("long with snapshots", server));
        QCOMPARE(m_bases["long"]->segments().size(), 3);
        // A member takes a snapshot as soon as it has applied that many entries.
        QVERIFY(startOn(*m_bases["long with snapshots"], "saved snapshot", {u"--snapshot-count=1"_s})
                    .endsWith("SERVES"));

        EtcdServer other(testing::quickMember({u"--snapshot-count=20"_s}));
        QVERIFY(other.start());
        // etcd misses its database only if the snapshot has the cluster version, which may be set seconds
        // late.
        QTRY_VERIFY_WITH_TIMEOUT(other.log().contains("set initial cluster version"), 20'000);
        QVERIFY(put(other, 0, 50) && other.saveBackup());
        other.stop();
        QVERIFY(keep("snapshots", other) && other.restoreBackup() && put(other, 50, 2));
        other.stop();
        QVERIFY(keep("restored", other));
        const std::shared_ptr<const MemberFiles> plain = read(m_bases["plain"]->path());
        QVERIFY(plain);
        m_needsSnapFiles = plain->version < "3.7";
    }

    void verdictIsWhatEtcdDoes_data()
    {
        QTest::addColumn<QByteArray>("name");
        for (const auto &[name, one] : cases())
            QTest::newRow(name.constData()) << name;
    }

    void verdictIsWhatEtcdDoes()
    {
        QFETCH(QByteArray, name);
        const Case expected = cases().at(name);
        const Files files(m_bases.at(expected.base)->path());
        expected.damage(files);
        const QByteArray before = testing::checksumOfFolder(files.path());
        const std::shared_ptr<const MemberFiles> member = read(files.path());
        QVERIFY(member && !member->isInUse);
        QCOMPARE(testing::checksumOfFolder(files.path()), before);
        QCOMPARE(member->faults.size(), expected.kind ? 1U : 0U);
        if (expected.kind) {
            const MemberFault &fault = member->faults.front();
            QCOMPARE(fault.kind, *expected.kind);
            QCOMPARE(fault.effect, expected.effect);
            if (expected.ofLog)
                QCOMPARE(fault.log->kind, *expected.ofLog);
        }
        compareWithEtcd(files, *member);
    }

    void logAloneSaysWhoseItIs()
    {
        const Files files(m_bases["plain"]->path());
        const std::shared_ptr<const MemberFiles> whole = read(m_bases["plain"]->path());
        QVERIFY(QFile::remove(files.databasePath()));
        const std::shared_ptr<const MemberFiles> bare = read(files.path());
        QVERIFY(whole && bare && whole->memberId != 0 && whole->version.startsWith("3.") &&
                whole->isOnlyVoter());
        QCOMPARE(whole->name, u"test"_s);
        QCOMPARE(bare->name, whole->name);
        QCOMPARE(bare->version, whole->version);
        QCOMPARE(bare->clusterId, whole->clusterId);
        QVERIFY(!bare->facts().loss && !bare->mayLackWrites()); // the WAL has every request
        QCOMPARE(bare->replay->resultOfApplying(RecoveryChoice::Apply::Agreed).keys, 45);
    }

    void followerWithTheLeadersSnapshotIsWell()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("etcd for Windows cannot take the leader's snapshot");
        EtcdCluster cluster({.arguments = {u"--snapshot-count=100"_s}});
        QVERIFY(cluster.start());
        const int leading = cluster.leader();
        QVERIFY(leading >= 0);
        EtcdServer &leader = cluster.at(leading);
        EtcdServer &follower = cluster.at((leading + 1) % 3);
        const QByteArray id = idOf(follower);
        follower.stop();
        // A leader keeps 5,000 entries for its followers, but only in memory.
        QVERIFY(put(leader, 0, 120));
        EtcdServer &third = cluster.at((leading + 2) % 3);
        third.stop();
        QVERIFY(third.restart());
        leader.stop();
        QVERIFY(follower.restart());
        // restart() has waited for a linearizable read, so the follower has caught up.
        QVERIFY2(follower.etcdctl({"get", "key119"}).contains("value-119"),
                 follower.log().right(3'000).constData());
        follower.stop();
        const std::shared_ptr<const MemberFiles> member = read(testing::dataDirectoryOf(follower));
        QVERIFY(member && !member->log->rowOf(50)); // it came in the snapshot
        QVERIFY(member->faults.empty() && !member->isOnlyVoter());
        QCOMPARE(QByteArray::number(member->memberId), id);
    }

    void removedMemberDoesNotStart()
    {
        EtcdCluster cluster({.arguments = {u"--strict-reconfig-check=false"_s}}, 2);
        QVERIFY(cluster.start());
        const int leading = cluster.leader();
        QVERIFY(leading >= 0);
        // A follower may be refused by the others before it learns why. Then its files do not tell.
        EtcdServer &leader = cluster.at(leading);
        post(leader, "cluster/member/remove", "{\"ID\":\"" + idOf(leader) + "\"}");
        QTRY_VERIFY_WITH_TIMEOUT(!leader.isRunning(), 20'000);
        const Files files(leader);
        const std::shared_ptr<const MemberFiles> member = read(files.path());
        QVERIFY(member && member->has(Kind::Removed) && !member->name.isEmpty());
        compareWithEtcd(files, *member);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMemberDiagnosis, QCoreApplication)

#include "tst_memberdiagnosis.moc"

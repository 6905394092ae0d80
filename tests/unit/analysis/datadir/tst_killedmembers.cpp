// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/processsignals.h"
#include "tests/support/realmember.h"
#include "tests/support/seeds.h"
#include "tests/unit/analysis/datadir/mixedload.h"
#include "tests/unit/analysis/datadir/replayedtext.h"

#include <QJsonArray>
#include <QRandomGenerator>
#include <QTest>
#include <QThread>

#include <algorithm>
#include <memory>
#include <set>
#include <vector>

using namespace etcdscope;
using namespace etcdscope::testing;

/// Real members under load, against what is read from their files.
class TestKilledMembers : public QObject
{
    Q_OBJECT

    using Apply = RecoveryChoice::Apply;

    struct Opened
    {
        StoredFiles agreed;
        StoredFiles all;
    };
    struct Served
    {
        qint64 revision = 0;
        QByteArrayList keys;
        std::set<qint64> leases;
    };
    struct Tally
    {
        qint64 agreed = 0; ///< requests on top of the databases
        qint64 notKnown = 0;
        qint64 puts = 0;
    };

    static StoredFiles open(const QString &folder, Apply apply)
    {
        SnapshotProgress progress;
        return readStoredFiles(folder, {.apply = apply}, progress);
    }

    static std::set<qint64> leasesOf(const SnapshotContents &contents)
    {
        std::set<qint64> ids;
        for (const auto &[id, lease] : contents.leases)
            ids.insert(id);
        return ids;
    }

    static Served servedBy(MixedLoad &load)
    {
        const auto number = [](const QJsonValue &value) { return value.toString().toLongLong(); };
        const auto bytes = [](const QJsonValue &value) {
            return QByteArray::fromBase64(value.toString().toLatin1());
        };
        const QJsonObject range = load.ask("kv/range", R"("key":"AA==","range_end":"AA==")");
        Served served;
        served.revision = number(range[u"header"][u"revision"]);
        const QJsonArray keys = range[u"kvs"].toArray();
        for (const QJsonValue one : keys) {
            const QByteArray key = bytes(one[u"key"]);
            served.keys += keyLine({key, number(one[u"mod_revision"]), number(one[u"create_revision"]),
                                    number(one[u"version"]), number(one[u"lease"])},
                                   bytes(one[u"value"]));
        }
        const QJsonArray leases = load.ask("lease/leases", {}).value(u"leases").toArray();
        for (const QJsonValue one : leases)
            served.leases.insert(number(one[u"ID"]));
        return served;
    }

    /// Whether the server has the agreed requests of this member, and some leading part of the others.
    static bool explains(const Opened &files, const Served &served)
    {
        const SnapshotContents &agreed = *files.agreed.contents;
        const MemberFiles &member = *files.all.member;
        qint64 revision = agreed.facts.position.value;
        std::set<qint64> leases = leasesOf(agreed);
        if (revision == served.revision && leases == served.leases && keyLines(agreed) == served.keys)
            return true;
        for (qint64 index = agreed.facts.appliedIndex + 1;
             const auto outcome = member.replay->outcomeOf(index); ++index) {
            const LoggedRequest request =
                decodeRequest(*member.log->dataOf(*member.log->rowOf(index)), false);
            const bool isRefused = outcome->effect == RequestOutcome::Effect::Refused;
            if (request.kind == LoggedRequest::Kind::GrantLease && !isRefused)
                leases.insert(request.lease);
            if (request.kind == LoggedRequest::Kind::RevokeLease && !isRefused)
                leases.erase(request.lease);
            revision = std::max(revision, outcome->revision);
            if (revision == served.revision && leases == served.leases)
                return keyLines(*files.all.contents, revision) == served.keys;
        }
        return false;
    }

    static void verifyAcknowledged(const SnapshotContents &all, const MixedLoad::Acknowledged &acknowledged,
                                   Tally &tally)
    {
        QVERIFY(all.facts.position.value >= acknowledged.revision);
        QVERIFY(std::ranges::includes(leasesOf(all), acknowledged.leases));
        QVERIFY(std::ranges::none_of(acknowledged.revokedLeases,
                                     [&all](qint64 id) { return all.leases.contains(id); }));
        for (const auto &[key, value, revision] : acknowledged.puts) {
            const VersionNumber count = all.log.countUpTo(revision);
            const bool isThere = count > 0 && all.log.at(count - 1).modRevision == revision;
            if (!isThere && revision < all.facts.compacted.value)
                continue;
            QVERIFY2(isThere, QByteArray::number(revision).constData());
            QVERIFY(keyLine(all, count - 1)
                        .startsWith(key + '=' + (value.isNull() ? QByteArray() : value + " c")));
            ++tally.puts;
        }
    }

    static void killAndCompare(EtcdCluster &cluster, MixedLoad &load, QRandomGenerator &random, Tally &tally)
    {
        QVERIFY(load.run(10 + random.bounded(200), [&] {
            QThread::usleep(random.bounded(2'000));
            const int first = random.bounded(cluster.size());
            for (int i = 0; i < cluster.size(); ++i) {
                if (const EtcdServer &member = cluster.at((first + i) % cluster.size()); member.isRunning())
                    killProcess(member.processId());
            }
        }));
        std::vector<std::unique_ptr<CopiedMember>> copies;
        std::vector<Opened> members;
        for (int i = 0; i < cluster.size(); ++i) {
            cluster.killMember(i);
            // A copy, because the member will write to its files while these are still read.
            const QString folder = copies.emplace_back(std::make_unique<CopiedMember>(cluster.at(i)))->path();
            const QByteArray checksum = checksumOfFolder(folder);
            const Opened &files =
                members.emplace_back(Opened{open(folder, Apply::Agreed), open(folder, Apply::All)});
            QCOMPARE(checksumOfFolder(folder), checksum);
            QVERIFY(!files.agreed.fault && !files.all.fault);
            const LogReplay::Reach agreed = files.all.member->replay->resultOfApplying(Apply::Agreed);
            const LogReplay::Reach all = files.all.member->replay->resultOfApplying(Apply::All);
            QCOMPARE(int(all.stop), int(LogReplay::Stop::None));
            QCOMPARE(agreed.revision, files.agreed.contents->facts.position.value);
            QCOMPARE(agreed.keys, keyLines(*files.agreed.contents).size());
            QVERIFY(cluster.size() > 1 || agreed.lastIndex == all.lastIndex);
            tally.agreed += agreed.requests;
            tally.notKnown += all.requests - agreed.requests;
        }

        // With authentication, etcdctl calls a member healthy only if it can sign in. Without, it ignores
        // this.
        qputenv("ETCDCTL_USER", "root:root-secret");
        const bool isRestarted = cluster.restart();
        qunsetenv("ETCDCTL_USER");
        QVERIFY(isRestarted);
        QVERIFY(load.signIn());
        const Served served = servedBy(load);
        // Of several members, one whose log has won the election.
        const auto winner =
            std::ranges::find_if(members, [&](const Opened &one) { return explains(one, served); });
        if (winner == members.end()) {
            QCOMPARE(members.front().all.contents->facts.position.value, served.revision);
            QCOMPARE(keyLines(*members.front().all.contents), served.keys);
            QFAIL("the leases differ");
        }
        const SnapshotContents &whole = *winner->all.contents;
        verifyAcknowledged(whole, load.acknowledged(), tally);
        for (const Opened &files : members) {
            const Position agreed = files.agreed.contents->facts.position;
            QVERIFY(agreed.value <= served.revision);
            if (agreed >= whole.facts.compacted)
                QCOMPARE(keyLines(*files.agreed.contents), keyLines(whole, agreed.value));
        }
    }

private slots:
    void restartedServerHasWhatTheFilesShow_data()
    {
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("rounds");
        const int rounds = std::max(10, qEnvironmentVariableIntValue("ETCDSCOPE_KILL_ROUNDS"));
        QTest::newRow("one voter") << 1 << rounds - rounds * 3 / 10;
        QTest::newRow("three voters") << 3 << rounds * 3 / 10;
    }
    void restartedServerHasWhatTheFilesShow()
    {
        QFETCH(int, size);
        QFETCH(int, rounds);
        Tally tally;
        qint64 acknowledged = 0;
        qint64 refused = 0;
        for (int round = 0, seed = 0; round < rounds; ++seed) {
            EtcdOptions options = seed % 3 == 1 ? quickMember() : laggingMember();
            if (size > 1)
                options.arguments << QStringLiteral("--heartbeat-interval=30")
                                  << QStringLiteral("--election-timeout=300");
            EtcdCluster cluster(options, size);
            QVERIFY(cluster.start());
            const bool signsIn = seed % 2 == 0;
            QVERIFY(!signsIn || enableAuthentication(cluster.at(0)));
            MixedLoad load({.members = cluster.urls(), .seed = quint32(seed), .signsIn = signsIn});
            QVERIFY(load.signIn());
            QRandomGenerator random(testSeed(1'000 + seed));
            for (const int end = std::min(rounds, round + 5); round < end; ++round) {
                killAndCompare(cluster, load, random, tally);
                QVERIFY2(!QTest::currentTestFailed(), ("in round " + QByteArray::number(round)).constData());
            }
            acknowledged += load.acknowledged().requests;
            refused += load.refusals();
        }
        qInfo(
            "%d kills; %lld requests acknowledged, %lld refused; %lld puts found again; applied on top: %lld "
            "agreed, %lld not known to be",
            rounds, acknowledged, refused, tally.puts, tally.agreed, tally.notKnown);
        QVERIFY(tally.agreed > 0 && tally.puts > 0);
    }

    void logAloneGivesTheDatabase_data()
    {
        QTest::addColumn<bool>("signsIn");
        QTest::newRow("with authentication") << true;
        QTest::newRow("with alarms") << false;
    }
    void logAloneGivesTheDatabase()
    {
        QFETCH(bool, signsIn);
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        server.etcdctl({"member", "add", "second", "--learner", "--peer-urls=http://127.0.0.1:1"});
        QVERIFY(!signsIn || enableAuthentication(server));
        MixedLoad load({.members = {server.url()}, .seed = 7, .signsIn = signsIn, .raisesAlarms = !signsIn});
        QVERIFY(load.signIn());
        QVERIFY(load.run(std::max(1'000, 50 * qEnvironmentVariableIntValue("ETCDSCOPE_KILL_ROUNDS"))));
        const QJsonArray listed = load.ask("cluster/member/list", {}).value(u"members").toArray();
        server.stop();

        const CopiedMember copy(server);
        QVERIFY(QFile::remove(copy.databasePath()));
        const StoredFiles real = open(server.databasePath(), Apply::None);
        const StoredFiles made = open(copy.path(), Apply::Agreed);
        QVERIFY(!real.fault && !made.fault);
        QCOMPARE(int(made.member->replay->resultOfApplying(Apply::Agreed).stop), int(LogReplay::Stop::None));
        const SnapshotContents &stored = *real.contents;
        const SnapshotContents &replayed = *made.contents;
        QVERIFY(stored.facts.position.value > 100 && load.refusals() > 50);
        QCOMPARE(replayed.facts.position, stored.facts.position);
        QCOMPARE(replayed.facts.compacted, stored.facts.compacted);
        QCOMPARE(keyLines(replayed), keyLines(stored));
        QCOMPARE(changeLines(replayed, stored.facts.compacted.value),
                 changeLines(stored, stored.facts.compacted.value));
        QCOMPARE(replayed.facts.clusterVersion, stored.facts.clusterVersion);
        QVERIFY(replayed.accounts == stored.accounts);
        QCOMPARE(replayed.members.size(), 2);
        // etcd 3.5.1 to 3.5.19 do not store a member's name and client URLs in the database when it starts.
        // The log has them, so the server's own list is the judge.
        auto members = stored.members;
        for (const QJsonValue one : listed) {
            const auto member = std::ranges::find(members, one[u"ID"].toString().toULongLong(), &Member::id);
            QVERIFY(member != members.end());
            member->name = one[u"name"].toString();
            member->clientUrls = one[u"clientURLs"].toVariant().toStringList();
        }
        QCOMPARE(listed.size(), 2);
        QVERIFY(replayed.members == members);

        auto records = replayed.records;
        auto wanted = stored.records;
        for (const QByteArray &user : made.member->replay->usersWithoutPassword()) {
            QVERIFY(!records["authUsers"][user].contains("secret"));
            records["authUsers"][user] = wanted["authUsers"][user];
        }
        if (!signsIn)
            wanted.erase("auth"); // etcd counts a first revision when it starts
        for (const char *bucket : {"lease", "alarm", "auth", "authUsers", "authRoles"})
            QVERIFY2(records[bucket] == wanted[bucket], bucket);
    }

    void writeThatPassesTheQuotaIsApplied()
    {
        EtcdServer server(quickMember({QStringLiteral("--quota-backend-bytes=100000")}));
        QVERIFY(server.start());
        bool ok = true;
        server.etcdctl({"put", "small", "1"});
        for (int i = 0; ok && i < 200; ++i)
            server.etcdctl({"put", "big"}, QByteArray(40'000, 'x'), &ok);
        QVERIFY(!ok);
        server.etcdctl({"del", "small"});
        server.stop();

        const CopiedMember copy(server);
        QVERIFY(QFile::remove(copy.databasePath()));
        const StoredFiles made = open(copy.path(), Apply::Agreed);
        const StoredFiles real = open(server.databasePath(), Apply::None);
        QVERIFY(!real.fault && !made.fault);
        QCOMPARE(changeLines(*made.contents, 1), changeLines(*real.contents, 1));
        QCOMPARE(made.contents->facts.alarms.size(), 1);
    }

    void logOfRestoredMemberNeedsItsDatabase()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        server.etcdctl({"put", "before", "1"});
        QVERIFY(server.saveBackup() && server.restoreBackup());
        server.etcdctl({"put", "after", "2"});
        server.kill();

        const CopiedMember copy(server);
        const StoredFiles whole = open(copy.path(), Apply::Agreed);
        QVERIFY(!whole.fault);
        QCOMPARE(keyLines(*whole.contents), (QByteArrayList{"after=2 c3 m3 v1", "before=1 c2 m2 v1"}));
        const CopiedMember bare(server);
        QVERIFY(QFile::remove(bare.databasePath()));
        const StoredFiles logAlone = open(bare.path(), Apply::All);
        QVERIFY(!logAlone.fault);
        QCOMPARE(int(logAlone.member->replay->resultOfApplying(Apply::All).stop),
                 int(LogReplay::Stop::UnknownStart));
        QCOMPARE(keyLines(*logAlone.contents), QByteArrayList());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKilledMembers, QCoreApplication)
#include "tst_killedmembers.moc"

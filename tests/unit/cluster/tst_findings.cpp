// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/causes.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/polling/metricseries.h"
#include "tests/support/seeds.h"
#include "tests/support/serverfiles.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRandomGenerator>
#include <QStringList>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What is made of metrics, and of states that a healthy test cluster does not get into.
class TestFindings : public QObject
{
    Q_OBJECT

    using enum ClusterFinding::Kind;
    using Kinds = std::vector<ClusterFinding::Kind>;

private slots:
    void init()
    {
        m_state = {};
        m_state.isListed = true;
        m_state.leaderId = 1;
        for (quint64 id = 1; id <= 3; ++id) {
            MemberState &one = m_state.members.emplace_back();
            one.member.id = id;
            one.reach = MemberState::Reach::Answers;
            one.status.emplace().version = "3.5.21";
        }
        QCOMPARE(kinds(), Kinds());
    }

    void eachFigureHasItsLimit()
    {
        constexpr double mebibyte = 1024 * 1024;
        for (const auto &[figure, limit, kind] : {std::tuple{Figure::LogSync, 0.5, SlowLog},
                                                  {Figure::Commit, 0.25, SlowCommit},
                                                  {Figure::Behind, 1'000.0, Behind},
                                                  {Figure::DatabaseSize, 950 * mebibyte, NearQuota},
                                                  {Figure::DatabaseInUse, 100 * mebibyte, Unused}}) {
            Reading &now = last().now = {};
            now[Figure::Quota] = 1'000 * mebibyte;
            now[Figure::DatabaseSize] = 300 * mebibyte;
            now[figure] = limit * 0.99;
            QCOMPARE(kinds(), kind == NearQuota ? Kinds{HighQuotaUse} : Kinds());
            now[figure] = limit * 1.01;
            QCOMPARE(kinds(), Kinds{kind});
        }
    }

    void theFullestMemberGetsANoteFromFourFifthsOfItsQuota()
    {
        for (const double size : {790, 800}) {
            for (MemberState &one : m_state.members) {
                one.now[Figure::Quota] = 1'000;
                one.now[Figure::DatabaseSize] = size;
            }
            QCOMPARE(kinds(), size < 800 ? Kinds() : Kinds{HighQuotaUse});
        }
    }

    void anAdvertisedWildcardIsANote()
    {
        for (const QString &url : {u"https://0.0.0.0:2379"_s, u"https://[::]:2379"_s}) {
            last().member.clientUrls = QStringList{url};
            const auto found = findingsOf(m_state, QDateTime::currentDateTime());
            const auto note = std::ranges::find(found, WildcardAddress, &ClusterFinding::kind);
            QVERIFY(note != found.end());
            QCOMPARE(note->words, url);
        }
    }

    void certificatesThatExpireTogetherAreOneCause()
    {
        const QDateTime now = QDateTime::currentDateTime();
        for (MemberState &one : m_state.members)
            one.peerCertificate = CertificateDate{.end = now.addDays(20)};
        const auto problems = [&] {
            return std::ranges::count_if(groupByCause(findingsOf(m_state, now)), [](const Cause &one) {
                return one.finding.kind == PeerCertificateEnds;
            });
        };
        QCOMPARE(problems(), 1);
        last().peerCertificate->end = now.addDays(-1);
        QCOMPARE(problems(), 2);
    }

    void theWorstComesFirst()
    {
        last().status->version = "3.7.1";
        last().member.clientUrls = m_state.members[0].member.clientUrls = QStringList{u"http://a:2379"_s};
        last().certificates = {{.end = QDateTime::currentDateTime().addDays(20)}};
        last().now[Figure::LogSync] = 1.1;
        m_state.leaderChanges.resize(4);
        m_state.alarms = {{2, "CORRUPT"}};
        m_state.hashes.hashes = {{1, {7, 0}}, {2, {8, 0}}};
        QCOMPARE(kinds(), (Kinds{Corrupt, HashesDiffer, SlowLog, CertificateEnds, LeaderChanges,
                                 SharedAddress, VersionsDiffer}));
        m_state.hashes.hashes[2].compacted = 5;
        QVERIFY(!m_state.hashes.differs());
    }

    void outOfReachIsNotDown()
    {
        last().reach = m_state.members[1].reach = MemberState::Reach::Unknown;
        QCOMPARE(kinds(), (Kinds{NotReached, NotReached}));
        m_state.members[1].reach = MemberState::Reach::Answers;
        last().reach = MemberState::Reach::NeverStarted;
        QCOMPARE(kinds(), (Kinds{QuorumAtRisk, NeverStarted}));
        m_state.leaderId = 0;
        QCOMPARE(kinds(), (Kinds{NoLeader, NeverStarted}));
    }

    void twoVotersAreAsBadAsOneDownOfThree()
    {
        m_state.members.pop_back();
        const ClusterFinding worst = findingsOf(m_state, QDateTime::currentDateTime()).at(0);
        QCOMPARE(worst.kind, TwoVoters);
        QCOMPARE(worst.severity, Severity::Critical);
    }

    void aDowngradeIsNoUnfinishedUpgrade()
    {
        m_state.members[0].status->version = "3.6.6";
        QCOMPARE(kinds(), Kinds{VersionsDiffer});
        m_state.members[0].status->downgradeTarget = "3.5.0";
        QCOMPARE(kinds(), Kinds{Downgrade});
        QCOMPARE(findingsOf(m_state, QDateTime::currentDateTime()).at(0).words, u"3.5"_s);

        init(); // etcd 3.5 reports no target
        for (MemberState &one : m_state.members)
            one.takeMetrics(
                parseMetrics("etcd_server_has_leader 1\netcd_cluster_version{cluster_version=\"3.4\"} 1\n"
                             "etcd_cluster_version{cluster_version=\"3.5\"} 0\n")
                    .value(),
                0);
        QCOMPARE(kinds(), Kinds{Downgrade});
        QCOMPARE(findingsOf(m_state, QDateTime::currentDateTime()).at(0).words, QString());
    }

    void metricsOfNewerServersAreRead_data() { testing::newerServers(); }
    void metricsOfNewerServersAreRead()
    {
        QFETCH(const QString, version);
        const testing::ServerFiles files(version);
        QVERIFY(files.isAvailable());
        QByteArray text = files.read(u"metrics.txt"_s);
        const std::optional<Metrics> metrics = parseMetrics(text);
        QVERIFY(metrics);
        QVERIFY(
            files.read(u"keys.json"_s).contains("\"member_id\":" + QByteArray::number(metrics->memberId)));
        QCOMPARE(metrics->clusterVersion.toString(), version.first(3));
        QCOMPARE(metrics->calls, 78.0);
        QCOMPARE(metrics->failedCalls + metrics->streams, 0.0);
        QCOMPARE(metrics->committed, 80.0);
        QCOMPARE(metrics->sentBytes, 318'478.0);
        QCOMPARE(metrics->logSync.buckets.rbegin()->second, 83.0);
        QVERIFY(percentile99({}, metrics->commit) > 0 && metrics->memory > 0 && metrics->startTime > 0);

        // These servers refuse their status to a client that has not signed in.
        m_state.members.resize(1);
        m_state.leaderId = 0;
        last().reach = MemberState::Reach::Refuses;
        last().status.reset();
        last().takeMetrics(*metrics, 0);
        QCOMPARE(last().now[Figure::DatabaseSize], 315'392.0);
        QCOMPARE(last().now[Figure::Quota], 2'147'483'648.0);
        QCOMPARE(kinds(), (Kinds{Refused, SingleVoter}));

        m_state.isListed = false;
        m_state.hasLogin = true;
        m_state.listError = Error{.kind = ErrorKind::Timeout};
        last().takeMetrics(
            parseMetrics(text.replace("\netcd_server_has_leader 1", "\netcd_server_has_leader 0")).value(),
            5'000);
        QCOMPARE(kinds(), (Kinds{NoSignIn, Refused}));
    }

    void learnersAreUpdatedFromTheMendedVersionsOn()
    {
        m_state.members.resize(1);
        for (const auto &[version, isSafe] : {std::pair{"3.4.43", false},
                                              {"3.5.30", false},
                                              {"3.5.31", true},
                                              {"3.6.0", false},
                                              {"3.6.11", false},
                                              {"3.6.12", true},
                                              {"3.7.0", true},
                                              {"", false}}) {
            last().status->version = version;
            QVERIFY2(m_state.updatesLearnersSafely() == isSafe, version);
        }
    }

    void metricsCountWhatHappenedBetweenTwoAnswers()
    {
        const auto page = [](int times) {
            QByteArray text =
                "# HELP x y\netcd_server_has_leader 1\netcd_server_quota_backend_bytes 2e+09 1700000000\n";
            for (const auto &[line, count] :
                 {std::pair{"grpc_server_handled_total{grpc_code='OK',grpc_type='unary'}", 80},
                  {"grpc_server_handled_total{grpc_code='NotFound',grpc_type='unary'}", 5},
                  {"grpc_server_handled_total{grpc_code='FailedPrecondition',grpc_method='Authenticate',"
                   "grpc_type='unary'}",
                   5},
                  {"grpc_server_handled_total{grpc_code='Internal',grpc_type='unary'}", 10},
                  {"grpc_server_handled_total{grpc_code='Unavailable',grpc_type='bidi_stream'}", 4},
                  {"grpc_server_started_total{grpc_type='bidi_stream'}", 5},
                  {"etcd_disk_wal_fsync_duration_seconds_bucket{le='0.1'}", 98},
                  {"etcd_disk_wal_fsync_duration_seconds_bucket{le='0.2'}", 100},
                  {"etcd_disk_wal_fsync_duration_seconds_bucket{le='+Inf'}", 100},
                  {"etcd_disk_backend_commit_duration_seconds_bucket{le='8'}", 0},
                  {"etcd_disk_backend_commit_duration_seconds_bucket{le='+Inf'}", 1}})
                text += QByteArray(line).replace('\'', '"') + ' ' + QByteArray::number(count * times) + '\n';
            return parseMetrics(text).value();
        };
        const Reading &now = last().now;
        last().takeMetrics(page(2), 0);
        QVERIFY(qIsNaN(now[Figure::Calls]));
        last().takeMetrics(page(3), 5'000);
        QCOMPARE(now[Figure::Quota], 2e9);
        QCOMPARE(now[Figure::Calls], 20.0);
        QCOMPARE(now[Figure::FailedShare], 0.1);
        QCOMPARE(now[Figure::Streams], 3.0);
        QCOMPARE(now[Figure::LogSync], 0.15);
        QCOMPARE(now[Figure::Commit], 8.0);
        QCOMPARE(kinds(), Kinds{FailedCalls}); // one slow commit is no slow disk
        last().takeMetrics(page(5), 10'000);
        QCOMPARE(kinds(), (Kinds{FailedCalls, SlowCommit}));
        last().takeMetrics(page(5), 15'000);
        QVERIFY(findingsOf(m_state, {}).front().kind == FailedCalls);
        last().takeMetrics(page(5), 20'000); // none has failed for two readings
        QCOMPARE(kinds(), (Kinds{SlowCommit, FailedCalls}));
        QVERIFY(findingsOf(m_state, {}).at(1).severity == Severity::Note);
        last().takeMetrics(page(1), 25'000); // it has restarted
        QVERIFY(qIsNaN(now[Figure::Calls]));
        QVERIFY(!parseMetrics("<html> {\n} {\n{} \n \n"));
    }

    void theProvenPercentileIsNeverTooHigh()
    {
        QRandomGenerator random(testSeed(93));
        for (int round = 0; round < 400; ++round) {
            std::vector<double> values(random.bounded(1, round % 2 == 0 ? 8 : 400));
            const double scale = std::pow(2, random.bounded(14)) / 1'000;
            std::ranges::generate(values, [&] { return scale * (0.01 + random.generateDouble()); });
            std::ranges::sort(values);
            const Histogram histogram = histogramOf(values);
            const double truth = values[(values.size() * 99 + 99) / 100 - 1];
            const double proven = provenPercentile99({}, histogram);
            QVERIFY2(proven <= truth * (1 + 1e-9), qPrintable(QString::number(round)));
            QVERIFY(truth < 0.001 || truth > 4 || proven >= truth / 2);
            QVERIFY(percentile99({}, histogram) >= proven);
        }
    }

    void aRestartLongAfterARemovalIsNoForcedCluster()
    {
        m_state.members.resize(1);
        m_state.leftAloneAt = 100'000;
        for (const qint64 restart : {0, 20'000, 95'000, 160'000, 200'000}) {
            last().restartedAt = restart;
            QCOMPARE(std::ranges::count(kinds(), MembersDropped) > 0,
                     restart == 95'000 || restart == 160'000);
        }
    }

    void aWideBucketAloneIsNoSlowDisk()
    {
        for (const auto &[seconds, isSlow] : {std::pair{0.07, false}, {0.11, true}}) {
            DiskTrend disk;
            disk.add({}, histogramOf(std::vector(200, seconds)), 5'000, 5'000);
            QCOMPARE(disk.isLatestSlow, isSlow);
        }
        for (const auto &[seconds, expected] : {std::pair{0.3, Kinds()}, {0.6, Kinds{SlowLog}}}) {
            init();
            Metrics metrics;
            last().takeMetrics(metrics, 0);
            metrics.logSync = histogramOf(std::vector(200, seconds));
            last().takeMetrics(metrics, 5'000);
            QCOMPARE(kinds(), expected);
        }
        const ClusterFinding slow = findingsOf(m_state, {}).front();
        QVERIFY(slow.severity == Severity::Warning && slow.figure > 0.59 && slow.figure <= 0.6);
    }

    void aMostlyFreeFileNearItsQuotaIsFragmented()
    {
        Reading &now = last().now;
        now[Figure::Quota] = 2e9;
        now[Figure::DatabaseInUse] = 5e6;
        for (const auto &[size, expected] :
             {std::pair{1.5e9, Kinds()}, {1.7e9, Kinds{Unused}}, {1.95e9, Kinds{NearQuota}}}) {
            now[Figure::DatabaseSize] = size;
            QCOMPARE(kinds(), expected);
        }
    }

    void onlyWritesThatKeepBeingRejectedAreAFinding_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QList<int>>("counts");
        QTest::addColumn<bool>("isFinding");
        QTest::newRow("puts") << "Put"_ba << QList{0, 2, 4, 6} << true;
        QTest::newRow("denied reads") << "Range"_ba << QList{0, 2, 4, 6} << false;
        QTest::newRow("one burst") << "Txn"_ba << QList{0, 4, 9, 9} << false;
    }
    void onlyWritesThatKeepBeingRejectedAreAFinding()
    {
        QFETCH(const QByteArray, method);
        QFETCH(const QList<int>, counts);
        QFETCH(const bool, isFinding);
        qint64 time = 0;
        for (const int count : counts)
            last().takeMetrics(parseMetrics(QByteArray("etcd_server_has_leader 1\ngrpc_server_handled_total{"
                                                       "grpc_code=\"InvalidArgument\",grpc_method=\"" +
                                                       method + "\",grpc_type=\"unary\"} " +
                                                       QByteArray::number(count) + '\n'))
                                   .value(),
                               time += 5'000);
        QCOMPARE(kinds(), isFinding ? Kinds{RejectedWrites} : Kinds());
        QCOMPARE(last().now[Figure::FailedShare], method == "Range" ? 0.0 : 1.0);
    }

    void aMemberWithoutAFreeFileHasNotRestarted()
    {
        const QByteArray head = "etcd_server_has_leader 1\n";
        const QByteArray sound =
            head + "process_max_fds 1024\nprocess_open_fds 700\nprocess_start_time_seconds 1.7e9\n";
        qint64 time = 0;
        for (const QByteArray &exhausted : {head, QByteArray(head + "process_open_fds 1024\n")}) { // 3.4, 3.5
            last().takeMetrics(parseMetrics(exhausted).value(), time += 5'000);
            last().takeMetrics(parseMetrics(sound).value(), time += 5'000);
            QCOMPARE(kinds(), Kinds());
            last().takeMetrics(parseMetrics(exhausted).value(), time += 5'000);
            QCOMPARE(kinds(), Kinds{OpenFiles});
            QVERIFY(last().outages.empty());
        }
    }

    void everySeriesIsListed_data() { testing::newerServers(); }
    void everySeriesIsListed()
    {
        QFETCH(const QString, version);
        QByteArray text = testing::ServerFiles(version).read(u"metrics.txt"_s);
        const MetricSeriesList first = MetricSeriesList::parse(text, 1'000, {});
        QCOMPARE(qsizetype(first.series().size()), text.count('\n') - text.count("\n#") - 1);
        QVERIFY(std::ranges::all_of(first.series(), [](const MetricSeries &series) {
            return !series.help.isEmpty() && qIsNaN(series.rate);
        }));

        const QByteArray syncs = "etcd_disk_wal_fsync_duration_seconds_count";
        const MetricSeriesList second =
            MetricSeriesList::parse(text.replace(syncs + " 83", syncs + " 93"), 6'000, first);
        QCOMPARE(second.find(syncs)->rate, 2.0);
        QCOMPARE(second.find("etcd_mvcc_put_total")->rate, 0.0);
        QVERIFY(qIsNaN(second.find("etcd_server_has_leader")->rate));

        text.replace("\nprocess_start_time_seconds 1", "\nprocess_start_time_seconds 2");
        QVERIFY(qIsNaN(MetricSeriesList::parse(text, 11'000, second).find(syncs)->rate));
    }

private:
    /// With the buckets of etcd's disk metrics.
    static Histogram histogramOf(const std::vector<double> &values)
    {
        Histogram histogram{.buckets = {{qInf(), double(values.size())}},
                            .sum = std::accumulate(values.begin(), values.end(), 0.0)};
        for (int power = 0; power < 13; ++power) {
            const double bound = std::pow(2, power) / 1'000;
            histogram.buckets[bound] =
                double(std::ranges::count_if(values, [bound](double value) { return value <= bound; }));
        }
        return histogram;
    }

    MemberState &last() { return m_state.members.back(); }
    [[nodiscard]] Kinds kinds() const
    {
        Kinds kinds;
        for (const ClusterFinding &one : findingsOf(m_state, QDateTime::currentDateTime())) {
            if (!one.is(FindingTraits::OfCheckUp))
                kinds.push_back(one.kind);
        }
        return kinds;
    }

    ClusterState m_state;
};

ETCDSCOPE_TEST_MAIN(TestFindings, QCoreApplication)
#include "tst_findings.moc"

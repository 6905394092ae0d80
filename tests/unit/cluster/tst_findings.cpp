// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/findings.h"
#include "tests/support/serverfiles.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QStringList>
#include <QTest>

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
            QCOMPARE(kinds(), Kinds());
            now[figure] = limit * 1.01;
            QCOMPARE(kinds(), Kinds{kind});
        }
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
        QCOMPARE(metrics->logSync.rbegin()->second, 83.0);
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

private:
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

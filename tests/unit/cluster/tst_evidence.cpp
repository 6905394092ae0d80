// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/health.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

#include <vector>

using namespace etcdscope;

/// How readings over time confirm a failure, and which ones do not.
class TestEvidence : public QObject
{
    Q_OBJECT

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
            one.status.emplace();
        }
    }

    void aStatusAloneIsNotHealthy()
    {
        for (size_t i = 0; i < 3; ++i)
            read(i, 10, 5);
        compareMembers(m_state);
        QCOMPARE(Health::of(m_state).verdict, Health::Verdict::Incomplete);
    }

    void membersOfOneHistoryNeverDiverge()
    {
        QRandomGenerator random(testSeed(57));
        std::vector<qint64> revisions{1}; // by index; some entries make none
        for (int i = 0; i < 60'000; ++i)
            revisions.push_back(revisions.back() + (random.bounded(20) > 0 ? 1 : 0));
        for (int round = 0; round < 1'000; ++round) {
            for (size_t i = 0; i < 3; ++i) {
                const int index = 10 + 50 * round + random.bounded(50);
                const int skew = random.bounded(30) == 0 ? random.bounded(-2, 3) : 0; // not read atomically
                read(i, index + skew, revisions[size_t(index)]);
            }
            compareMembers(m_state);
            QVERIFY(!Health::of(m_state).isAlarming());
        }
    }

    void oneLostWriteShowsUnderLoad()
    {
        for (int round = 1; round <= 5; ++round) {
            QVERIFY(!Health::of(m_state).hasFailed(Health::Kind::Revisions, 2));
            read(0, 100 * round, 100 * round - 8);
            read(1, 100 * round + 30, 100 * round + 21);
            read(2, 100 * round + 60, 100 * round + 52);
            compareMembers(m_state);
        }
        for (quint64 id = 1; id <= 3; ++id)
            QCOMPARE(Health::of(m_state).hasFailed(Health::Kind::Revisions, id), id == 2);
    }

    void aMemberIsOddOnlyAgainstAMajority_data()
    {
        QTest::addColumn<QList<int>>("revisions"); // 0 = the member is down
        QTest::addColumn<QList<quint32>>("hashes");
        QTest::addColumn<QList<quint64>>("named"); // 0 = the cluster
        using Hashes = QList<quint32>;
        using Ids = QList<quint64>;
        QTest::newRow("all differ") << QList{6, 11, 16} << Hashes() << Ids{0};
        QTest::newRow("one is ahead") << QList{6, 6, 16} << Hashes() << Ids{3};
        QTest::newRow("two differ, one is down") << QList{6, 11, 0} << Hashes() << Ids{0};
        QTest::newRow("one hash") << QList{6, 6, 6} << Hashes{1, 2, 1} << Ids{2};
        QTest::newRow("one hash, another revision") << QList{6, 6, 16} << Hashes{1, 2, 1} << Ids{0, 0};
        QTest::newRow("two of five agree") << QList{6, 6, 6, 0, 0} << Hashes{1, 2, 1} << Ids{0};
        QTest::newRow("three of five agree") << QList{6, 6, 6, 9, 9} << Hashes() << Ids{4, 5};
    }

    void aMemberIsOddOnlyAgainstAMajority()
    {
        QFETCH(const QList<int>, revisions);
        QFETCH(const QList<quint32>, hashes);
        m_state.members.resize(size_t(revisions.size()));
        for (int round = 0; round < 3; ++round) {
            for (qsizetype i = 0; i < revisions.size(); ++i) {
                MemberState &one = m_state.members[size_t(i)];
                one.member.id = quint64(i) + 1;
                one.reach = revisions[i] != 0 ? MemberState::Reach::Answers : MemberState::Reach::Down;
                read(size_t(i), 20, revisions[i]);
                if (i < hashes.size())
                    m_state.hashes.hashes[one.member.id].hash = hashes[i];
            }
            compareMembers(m_state);
        }
        QList<quint64> named;
        for (const ClusterFinding &one : Health::of(m_state).findings) {
            if (one.kind == ClusterFinding::Kind::Diverged || one.kind == ClusterFinding::Kind::HashesDiffer)
                named += one.memberId;
        }
        QTEST(named, "named");
    }

    void aDiskFailsAfterAMinuteAndRecovers()
    {
        DiskTrend disk;
        qint64 time = 1'000'000;
        const auto pass = [&](int seconds, double fast, double slow) {
            for (int i = 0; i < seconds / 5; ++i)
                disk.add(
                    {},
                    {.buckets = {{0.064, fast}, {0.128, fast}, {0.256, fast + slow}, {qInf(), fast + slow}}},
                    5'000, time += 5'000);
        };
        pass(55, 0, 10);
        QVERIFY(disk.isSuspected() && !disk.isConfirmed());
        pass(15, 1'000, 5);
        pass(55, 90, 10);
        QVERIFY(!disk.isConfirmed());
        pass(5, 90, 10);
        QVERIFY(disk.isConfirmed());
        pass(600, 0, 0);
        QVERIFY(disk.isConfirmed());
        pass(5, 10, 0);
        QVERIFY(!disk.isConfirmed() && !disk.isSuspected());
        pass(5, 0, 1);
        QVERIFY(!disk.isSuspected());
    }

private:
    void read(size_t member, int applied, qint64 revision)
    {
        MemberState &one = m_state.members[member];
        MemberStatus &status = one.status.emplace();
        status.leaderId = 1;
        status.raftIndex = status.appliedIndex = applied;
        status.position = {revision};
        one.answeredAt += 1'000;
    }

    ClusterState m_state;
};

ETCDSCOPE_TEST_MAIN(TestEvidence, QCoreApplication)
#include "tst_evidence.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/maintenance/maintenanceplan.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "ui/text/cluster/divergencetext.h"
#include "ui/text/cluster/findingtext.h"

#include <QApplication>
#include <QDir>
#include <QProcess>
#include <QStandardPaths>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Incidents in which a member's own word misleads, on real servers and in the window.
class TestIncidents : public QObject, private ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aHangingDiskIsNamedAndRemovingASoundMemberIsADanger()
    {
        if (QStandardPaths::findExecutable(u"strace"_s).isEmpty())
            QSKIP("strace is not installed");
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        ETCDSCOPE_SOON(state().leaderId != 0);
        const auto indexOf = [&](bool leads, int first) {
            while ((state().find(state().leaderId)->endpoint.port() == cluster.at(first).port()) != leads)
                ++first;
            return first;
        };
        const EtcdServer &leader = cluster.at(indexOf(true, 0));
        const EtcdServer &sound = cluster.at(indexOf(false, 0));
        const EtcdServer &hanging = cluster.at(indexOf(false, indexOf(false, 0) + 1));
        const QFileInfo wal =
            QDir(hanging.dataDirectory() + u"/member/wal"_s).entryInfoList({u"*.wal"_s}).first();
        QProcess tracer;
        tracer.start(u"strace"_s,
                     {u"-fp%1"_s.arg(hanging.processId()), u"-P"_s + wal.filePath(), u"-etrace=fdatasync"_s,
                      u"-esignal=none"_s, u"-einject=fdatasync:delay_enter=120s"_s});
        QVERIFY(tracer.waitForStarted());
        QByteArray trace;
        ETCDSCOPE_SOON((trace += tracer.readAllStandardError()).contains("attach"));
        if (!trace.contains("attached"))
            QSKIP("strace may not attach");
        // The member can learn of the first commit before it hangs. Only the second write leaves it behind.
        QCOMPARE(leader.etcdctl({"put", "/k", "1"}), "OK\n");
        ETCDSCOPE_SOON((trace += tracer.readAllStandardError()).contains("fdatasync("));
        QElapsedTimer sinceWrite;
        sinceWrite.start();
        QCOMPARE(leader.etcdctl({"put", "/k", "2"}), "OK\n");
        ETCDSCOPE_SOON(tabWord() == u"Disk hangs");
        qInfo("named after %lld ms", sinceWrite.elapsed());

        QVERIFY(w->trigger("view.cluster"));
        QVERIFY(w->lists("clusterMembers", hanging.endpoint(), "Disk hangs"));
        QVERIFY(w->lists("clusterMembers", sound.endpoint(), "Would lose quorum"));
        QVERIFY(w->select("clusterMembers", sound.endpoint()));
        QVERIFY(w->trigger("cluster.remove"));
        QVERIFY(w->says("memberDanger", "will lose quorum"));
        QVERIFY(w->says("memberDanger", "seems to hang"));
        tracer.kill();
        QVERIFY(tracer.waitForFinished());
        ETCDSCOPE_SOON(tabWord().isEmpty());
    }

    void anotherProcessWithTheSameIdsDoesNotStandIn_data()
    {
        QTest::addColumn<bool>("runsBefore");
        QTest::newRow("beside ours") << true;
        QTest::newRow("after ours") << false;
    }

    void anotherProcessWithTheSameIdsDoesNotStandIn()
    {
        QFETCH(const bool, runsBefore);
        const QStringList identity{u"--name=same"_s, u"--initial-advertise-peer-urls=http://127.0.0.1:1"_s,
                                   u"--initial-cluster=same=http://127.0.0.1:1"_s,
                                   u"--initial-cluster-token=same"_s};
        EtcdServer twin({.arguments = identity});
        QVERIFY(twin.start());
        EtcdServer own(
            {.arguments = identity + QStringList{u"--advertise-client-urls="_s + twin.url().toString()}});
        QVERIFY(own.start());
        if (!runsBefore)
            twin.kill();
        open(settingsAt(own.port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().members.front().processStart > 0);
        own.kill();
        QVERIFY(runsBefore || twin.restart());
        QVERIFY(w->says("findings", "An etcd with the same IDs answers at " + twin.url().toEncoded()));
        QVERIFY(w->lists("clusterMembers", own.endpoint(), "Unreachable"));
        QVERIFY(MaintenancePlan::defragmentation(state()).steps.empty());
    }

    void aSlowLeaderIsToBeMovedAndNamesakesGetTheirIds()
    {
        ClusterState cluster;
        for (const quint64 id : {0xa1, 0xb2}) {
            MemberState &one = cluster.members.emplace_back();
            one.member = {.id = id, .name = u"default"_s, .peerUrls = {}, .clientUrls = {}};
            one.reach = MemberState::Reach::Answers;
        }
        cluster.leaderId = 0xa1;
        const auto textOf = [&cluster](quint64 id) {
            return FindingText::of({.kind = ClusterFinding::Kind::SlowDisk, .memberId = id}, cluster, false);
        };
        QCOMPARE(textOf(0xa1).button(), u"Move Leader…"_s);
        QCOMPARE(textOf(0xb2).button(), u"Show Member"_s);
        QCOMPARE(textOf(0xb2).headline, u"default (b2) has a slow disk."_s);
    }

    void anExpiredClientCertificateIsTheCauseOfRefusedHandshakes()
    {
        ClusterState cluster;
        cluster.isListed = true;
        cluster.leaderId = 1;
        cluster.clientCertificates = {
            {.subject = u"ada"_s, .end = QDateTime::currentDateTimeUtc().addDays(-1)}};
        MemberState &one = cluster.members.emplace_back();
        one.member.id = 1;
        one.reach = MemberState::Reach::Answers;
        one.status.emplace().leaderId = 1;
        one.tlsError = Error{.kind = ErrorKind::Tls, .tlsCause = TlsCause::ClientCertificateRefused};
        const std::vector<Cause> causes = groupByCause(findingsOf(cluster, QDateTime::currentDateTimeUtc()));
        const FindingText text = FindingText::of(causes.front(), cluster, false);
        QCOMPARE(text.headline, u"Your client certificate has expired."_s);
        QCOMPARE(text.button(), u"Edit Connection…"_s);
        QCOMPARE(causes.at(1).finding.severity, Severity::Note);
    }

    void theAdviceOnNoSpaceSaysHowToPreventIt()
    {
        const ClusterFinding full{.kind = ClusterFinding::Kind::NoSpace, .memberId = 1};
        QVERIFY(FindingText::of(full, threeVotersAndALearner(), false)
                    .advice.contains(u"--auto-compaction-retention"));
    }

    void lateAnswersAreNotBlamedOnTheNetworkAlone()
    {
        ClusterFinding late{.kind = ClusterFinding::Kind::SlowPeers, .memberId = 2};
        late.lateAnswers = 4;
        QVERIFY(FindingText::of(late, threeVotersAndALearner(), false).advice.contains(u"its disk"));
    }

    void aLearnerCanBeRemovedWhileAMajorityAgrees()
    {
        ClusterState cluster = threeVotersAndALearner();
        const auto riskOf = [&cluster](quint64 id) {
            return DivergenceText::whyDataIsAtRisk(cluster, {.kind = MemberChange::Kind::Remove, .id = id});
        };
        cluster.members[2].evidence.diverged.isConfirmed = true;
        QVERIFY(riskOf(2).contains(u"data of the majority"));
        QCOMPARE(riskOf(4), QString());
        cluster.members[1].evidence.diverged.isConfirmed = true;
        QVERIFY(riskOf(4).contains(u"No majority"));
    }

private:
    static ClusterState threeVotersAndALearner()
    {
        ClusterState cluster;
        cluster.isListed = true;
        cluster.leaderId = 1;
        for (const quint64 id : {1, 2, 3, 4}) {
            MemberState &one = cluster.members.emplace_back();
            one.member.id = id;
            one.member.isLearner = id == 4;
            one.reach = MemberState::Reach::Answers;
            one.status.emplace().leaderId = 1;
        }
        return cluster;
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestIncidents, QApplication)
#include "tst_incidents.moc"

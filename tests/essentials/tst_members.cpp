// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QTest>

using namespace etcdscope;

/// The members and the leader of a real cluster on the Cluster page. etcdctl is the judge.
class TestMembers : public QObject, ClusterFixture
{
    Q_OBJECT

    EtcdCluster m_cluster;

    /// Whether the page lists all members, and marks as the leader only the one that leads.
    [[nodiscard]] bool showsTheLeader()
    {
        const int leader = m_cluster.leader();
        for (int member = 0; member < m_cluster.size(); ++member) {
            const QByteArray row = w->row("clusterMembers", m_cluster.at(member).endpoint());
            if (row.isEmpty() || row.contains("Leader") != (member == leader))
                return false;
        }
        return true;
    }

private slots:
    void cleanup() { w.reset(); }

    void thePageFollowsTheLeader()
    {
        QVERIFY(m_cluster.start());
        open(settingsAt(m_cluster.at(0).port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(showsTheLeader());

        const int former = m_cluster.leader();
        const QByteArray follower = m_cluster.at((former + 1) % 3).etcdctl({"endpoint", "status"});
        m_cluster.at(former).etcdctl({"move-leader", follower.split(',').value(1).trimmed()});
        ETCDSCOPE_SOON(m_cluster.leader() != former && showsTheLeader());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMembers, QApplication)
#include "tst_members.moc"

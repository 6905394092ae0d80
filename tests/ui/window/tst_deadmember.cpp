// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/ui/window/clusterfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QFileInfo>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Repairs of a real cluster in which one of three voters is dead. Copied text is executed unchanged.
class TestDeadMember : public QObject, private ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void noSpaceIsCleared_data()
    {
        QTest::addColumn<bool>("usesShell");
        QTest::newRow("window") << false;
        QTest::newRow("copied commands") << true;
    }
    void noSpaceIsCleared()
    {
        QFETCH(const bool, usesShell);
        EtcdCluster cluster({.arguments = {u"--quota-backend-bytes=3000000"_s}});
        // etcd pauses after each batch, so this member compacts much longer than the other.
        cluster.addArguments(1, {EtcdServer::hasV2() ? u"--experimental-compaction-batch-limit=1"_s
                                                     : u"--compaction-batch-limit=1"_s});
        QVERIFY(cluster.start());
        const EtcdServer &server = cluster.at(0);
        QByteArray puts = "\n";
        for (int i = 0; i < 100; ++i)
            puts += "put /small/" + QByteArray::number(i) + " x\n";
        for (int i = 0; i < 3; ++i)
            server.etcdctl({"txn"}, puts + "\n\n");
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(250'000, 'x'), &fits);
        QVERIFY(server.etcdctl({"alarm", "list"}).contains("NOSPACE"));
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        killLastMember(cluster);

        QVERIFY(w->trigger("maintenance.recover"));
        QVERIFY(w->says("planDanger", "is skipped") && w->says("planEffect", "can stall"));
        if (usesShell) {
            QVERIFY(w->click("planCopy"));
            OtherClient shell(u"sh"_s,
                              {u"-c"_s, QGuiApplication::clipboard()->text() + u"\necho status $?"_s});
            QVERIFY(shell.says("status 0"));
        } else {
            QVERIFY(w->confirm("plan"));
            ETCDSCOPE_SOON(w->says("runTitle", "a write succeeded") && w->says("runState", "is skipped"));
        }
        for (const int member : {0, 1}) {
            QVERIFY(QFileInfo(cluster.at(member).databasePath()).size() < 1'500'000);
            QCOMPARE(cluster.at(member).etcdctl({"put", "/after", "1"}), "OK\n");
        }
        QCOMPARE(server.etcdctl({"alarm", "list"}), "");
    }

private:
    void killLastMember(EtcdCluster &cluster) const
    {
        cluster.killMember(2);
        ETCDSCOPE_SOON(state().missingVoters().size() == 1 && state().leaderId != 0 &&
                       state().find(state().leaderId)->answers());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDeadMember, QApplication)
#include "tst_deadmember.moc"

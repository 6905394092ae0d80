// SPDX-License-Identifier: Apache-2.0
#include "core/playground/loopbackports.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QJsonDocument>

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
        // Two versions fill over 90 % of the quota, so that defragmenting alone is not enough.
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(1'380'000, 'x'), &fits);
        server.etcdctl({"del", "/large"});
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
            ETCDSCOPE_SOON(w->says("runTitle", "a test write succeeded") &&
                           w->says("runState", "is skipped"));
        }
        for (const int member : {0, 1}) {
            const auto status =
                QJsonDocument::fromJson(cluster.at(member).etcdctl({"endpoint", "status", "-w", "json"}));
            const qint64 size = status[0][u"Status"][u"dbSize"].toInteger();
            QVERIFY2(size > 0 && size < 1'000'000, status.toJson().constData());
            QCOMPARE(cluster.at(member).etcdctl({"put", "/after", "1"}), "OK\n");
        }
        QCOMPARE(server.etcdctl({"alarm", "list"}), "");
    }

    void aMemberIsReplaced_data()
    {
        QTest::addColumn<bool>("moves");
        QTest::newRow("in place") << false;
        QTest::newRow("other name and address, with passwords") << true;
    }
    void aMemberIsReplaced()
    {
        QFETCH(const bool, moves);
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const EtcdServer &old = cluster.at(2);
        old.etcdctl({"put", "/kept", "1"});
        SessionSettings settings = settingsAt(cluster.at(0).port());
        QByteArrayList login;
        if (moves) {
            enableAuthentication(cluster.at(0));
            settings.login = {u"root"_s, u"pw"_s};
            login += "--user=root:pw";
        }
        const auto listed = [&] { return cluster.at(0).etcdctl(login + QByteArrayList{"member", "list"}); };
        open(settings);
        QVERIFY(w->trigger("view.cluster"));
        killLastMember(cluster);
        for (const auto &[member, reason] : {std::pair{0, "Connect to another"}, {1, "keep the quorum"}}) {
            QVERIFY(w->select("clusterMembers", cluster.at(member).endpoint()) &&
                    w->trigger("cluster.replace"));
            QVERIFY(w->says("replaceMemberState", reason) && !w->part("replaceMemberNext")->isEnabled());
            QVERIFY(w->click("replaceMemberClose"));
        }

        QVERIFY(w->select("clusterMembers", old.endpoint()) && w->trigger("cluster.replace"));
        QVERIFY(takeStep(1) && confirm());
        QCOMPARE(listed().count('\n'), 2);
        ETCDSCOPE_SOON(state().members.size() == 2);
        QVERIFY(w->trigger("cluster.showBoard") && w->trigger("cluster.replace") && takeStep(2));
        const QByteArray peer =
            "http://127.0.0.1:" + QByteArray::number(moves ? freeLoopbackPorts(1).front() : old.peerPort());
        if (moves)
            QVERIFY(w->type("memberPeers", peer) && w->type("memberName", "it's $new"));
        QVERIFY(confirm() && takeStep(3));
        QVERIFY(listed().contains("unstarted, , " + peer + ", , true"));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        const QTemporaryDir folder;
        const OtherClient service(
            u"sh"_s,
            {u"-c"_s,
             u"exec etcd --data-dir=%1 --listen-peer-urls=%2 --listen-client-urls=%3 --advertise-client-urls=%3 %4"_s
                 .arg(folder.path(), QString::fromLatin1(peer), old.url().toString(),
                      QGuiApplication::clipboard()->text())});
        QVERIFY(takeStep(4) && confirm());
        ETCDSCOPE_SOON(listed().count(", false") == 3 && state().runningVoters().size() == 3);
        QCOMPARE(listed().contains("it's $new"), moves);
        QVERIFY(takeStep(5));
        ETCDSCOPE_SOON(w->says("clusterMessage", "3 of 3 voting members") ||
                       (moves && w->part("hashesSignIn")));
        QCOMPARE(old.etcdctl(login + QByteArrayList{"get", "/kept"}), "/kept\n1\n");
        QCOMPARE(old.etcdctl({"get", "/kept"}).isEmpty(), moves);
        const auto hashOf = [&login](const EtcdServer &server) {
            return server.etcdctl(login + QByteArrayList{"endpoint", "hashkv"}).split(',').value(1);
        };
        QVERIFY(!hashOf(old).isEmpty() && hashOf(old) == hashOf(cluster.at(0)));
    }

private:
    [[nodiscard]] bool takeStep(int step) const
    {
        return QTest::qWaitFor(
                   [&] { return w->says("replaceMemberTitle", "step " + QByteArray::number(step)); },
                   30'000) &&
               w->click("replaceMemberNext");
    }
    /// Retries, because etcd refuses changes until its members have been connected for five seconds.
    [[nodiscard]] bool confirm() const
    {
        return QTest::qWaitFor(
            [this] {
                if (auto *const button = w->part<QAbstractButton>("memberConfirm"))
                    button->click();
                return !w->part("memberConfirm");
            },
            30'000);
    }
    void killLastMember(EtcdCluster &cluster) const
    {
        cluster.killMember(2);
        ETCDSCOPE_SOON(state().missingVoters().size() == 1 && state().leaderId != 0 &&
                       state().find(state().leaderId)->isKnownToRun());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDeadMember, QApplication)
#include "tst_deadmember.moc"

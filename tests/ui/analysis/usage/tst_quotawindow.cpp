// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/workspace.h"

#include <QAbstractButton>
#include <QApplication>
#include <QByteArray>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QObject>
#include <QString>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the window says before and after a real server reaches a small quota.
class TestQuotaWindow : public QObject
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aRunawayWriterMarksTheTabAndLeadsToUsage()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=100000000"_s}});
        QVERIFY(server.start());
        open(server);
        QTimer writer;
        connect(&writer, &QTimer::timeout, this, [&server] {
            server.etcdctl({"put", "/app/hot"}, QByteArray(40'000, 'x'));
        });
        writer.start(300);
        QVERIFY(!w->has("window.tabAlert"));
        QVERIFY(QTest::qWaitFor([&] { return w->says("status.alert", "Full in about"); }, 180'000));
        QVERIFY(w->says("window.tabAlert", "Full in "));
        QCOMPARE(markedEntries(), u"Usage"_s);
        QVERIFY(w->click("window.tabAlert") && isInFront("usage"));
        ETCDSCOPE_SOON(shows(u"/app/hot"_s));

        QVERIFY(w->trigger("view.cluster") && w->says("findings", "will be full in about"));
        ETCDSCOPE_SOON(isInFront("usage") || takeStep(u"Show Usage"_s));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->hasNote("/app/hot gets"));
        ETCDSCOPE_SOON(isInFront("watch") || takeStep(u"Watch Key"_s));

        writer.stop();
        QTRY_VERIFY_WITH_TIMEOUT(!w->part("window.tabAlert"), 120'000);
        QCOMPARE(markedEntries(), QString());
    }

    void endingNoSpaceNamesTheCulpritAndFreesEnough()
    {
        EtcdServer server;
        fill(server, [](int) { return QByteArray("/app/hot"); });
        open(server);
        ETCDSCOPE_SOON(w->says("window.tabAlert", "Full"));
        QVERIFY(!w->view->observers().usage()->unfilteredReport());
        QVERIFY(w->click("window.tabAlert") && isInFront("usage"));
        ETCDSCOPE_SOON(w->says("usageSentence", "/app/hot"));
        ETCDSCOPE_SOON(isInFront("cluster") || takeStep(u"Clear NOSPACE Alarm…"_s));
        ETCDSCOPE_SOON(w->says("planCulprit", "/app/hot") &&
                       w->says("planEffect", "This should free enough"));
        QVERIFY(w->click("planCulpritLink") && isInFront("usage"));
        lead(ToCluster{ToCluster::Task::Recover});
        QVERIFY(w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "a test write succeeded"));
    }

    void theHistoryIsCompactedOnlyIfDefragmentingIsNotEnough_data()
    {
        QTest::addColumn<bool>("isEnough");
        QTest::addColumn<bool>("usesShell");
        QTest::newRow("enough") << true << false;
        QTest::newRow("not enough") << false << false;
        QTest::newRow("enough, with copied commands") << true << true;
        QTest::newRow("not enough, with copied commands") << false << true;
    }
    void theHistoryIsCompactedOnlyIfDefragmentingIsNotEnough()
    {
        QFETCH(const bool, isEnough);
        QFETCH(const bool, usesShell);
        EtcdServer server;
        fill(server, [](int) { return QByteArray("/app/hot"); });
        if (isEnough)
            server.etcdctl({"compact", "--physical", "30"});
        open(server);
        ETCDSCOPE_SOON(w->says("window.tabAlert", "Full"));
        lead(ToCluster{ToCluster::Task::Recover});
        QVERIFY(w->says("planDanger", "If defragmenting is not enough"));
        if (usesShell) {
            QVERIFY(w->click("planCopy"));
            OtherClient shell(u"sh"_s,
                              {u"-c"_s, QGuiApplication::clipboard()->text() + u"\necho status $?"_s});
            QVERIFY(shell.says("status 0"));
        } else {
            QVERIFY(w->confirm("plan"));
            ETCDSCOPE_SOON(w->says("runTitle", "a test write succeeded"));
            QVERIFY(w->lists("maintenanceSteps", "Compact to", isEnough ? "Not needed" : "Done"));
        }
        bool hasHistory = false;
        server.etcdctl({"get", "/app/hot", "--keys-only", "--rev=30"}, {}, &hasHistory);
        QCOMPARE(hasHistory, isEnough);
        QCOMPARE(server.etcdctl({"put", "/more", "x"}), "OK\n");
    }

    void aPlanThatFreesTooLittleSaysSoAndCanRun_data()
    {
        QTest::addColumn<bool>("isPlanOpen");
        QTest::newRow("keys are deleted before the next plan") << false;
        QTest::newRow("keys are deleted while it is open") << true;
    }
    void aPlanThatFreesTooLittleSaysSoAndCanRun()
    {
        QFETCH(const bool, isPlanOpen);
        EtcdServer server;
        fill(server, [](int i) { return QByteArray("/blobs/" + QByteArray::number(i)); });
        open(server);
        ETCDSCOPE_SOON(w->says("window.tabAlert", "Full"));
        QVERIFY(w->trigger("view.usage"));
        ETCDSCOPE_SOON(shows(u"/blobs/"_s));
        lead(ToCluster{ToCluster::Task::Recover});
        ETCDSCOPE_SOON(w->says("planCulprit", "/blobs/") && w->says("planDanger", "does not free enough"));
        QVERIFY(!w->says("planDanger", "keep fewer revisions")); // it keeps only one
        QVERIFY(w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runState", "still too full"));

        if (isPlanOpen) {
            lead(ToCluster{ToCluster::Task::Recover});
            ETCDSCOPE_SOON(w->says("planDanger", "does not free enough"));
        }
        const qint64 deleted = member().status.value_or(MemberStatus()).position.value + 1;
        server.etcdctl({"del", "--prefix", "/blobs/"});
        ETCDSCOPE_SOON(member().status.value_or(MemberStatus()).position.value == deleted);
        if (!isPlanOpen)
            lead(ToCluster{ToCluster::Task::Recover});
        ETCDSCOPE_SOON(!w->says("planCulprit", "Analyzing") && w->says("planEffect", "enough") &&
                       !w->says("planDanger", "does not free enough"));
    }

    void theSheetsOpenFromElsewhereAndNotesMarkNothing()
    {
        EtcdServer server;
        QVERIFY(server.start());
        for (int i = 0; i < 4; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(1'450'000, 'x'));
        open(server);
        lead(ToCluster{ToCluster::Task::Defragment});
        QVERIFY(w->says("planTitle", "Defragment"));
        lead(ToCluster{.task = ToCluster::Task::Compact, .keepSince = 4});
        QCOMPARE(w->part<QLineEdit>("planNumber")->text(), u"4"_s);
        QVERIFY(w->says("planDanger", "before revision 4") && !w->says("planEffect", "frees"));

        QVERIFY(w->trigger("maintenance.space") && isInFront("usage"));
        ETCDSCOPE_SOON(w->view->observers().usage()->unfilteredReport());
        lead(ToCluster{.task = ToCluster::Task::Compact, .keepSince = 5});
        QVERIFY(w->says("planEffect", "revision 5 frees about 4."));
        QVERIFY(w->click("planCancel"));
        ETCDSCOPE_SOON(w->hasNote("near the request limit"));
        QVERIFY(!w->has("window.tabAlert") && w->says("clusterVerdict", "Healthy"));
        ETCDSCOPE_SOON(isInFront("keys") || takeStep(u"Open Key"_s));

        lead(ToCluster{ToCluster::Task::Recover});
        QVERIFY(w->says("clusterMessage", "no NOSPACE alarm"));
    }

private:
    void open(const EtcdServer &server)
    {
        w = std::make_unique<DrivenWindow>(
            std::vector{keysWorkspace(), watchWorkspace(), clusterWorkspace(), usageWorkspace()},
            settingsAt(server.port()));
        ETCDSCOPE_SOON(w->view->workspace("usage") && w->view->session().monitor()->state().leaderId != 0 &&
                       member().now[Figure::Quota] > 0);
    }
    /// Starts the server, writes revisions 2 to 43, and raises NOSPACE. The quota comes last, because the
    /// number of free pages would depend on the pace of the writes.
    static void fill(EtcdServer &server, QByteArray (*keyOf)(int))
    {
        QVERIFY(server.start());
        for (int i = 0; i < 42; ++i)
            server.etcdctl({"put", keyOf(i)}, QByteArray(100'000, 'x'));
        server.etcdctl({"defrag"});
        server.stop();
        server.addArguments({u"--quota-backend-bytes=4000000"_s});
        QVERIFY(server.restart());
        bool fits = true;
        server.etcdctl({"put", "/more", "x"}, {}, &fits);
        QVERIFY(!fits);
    }
    [[nodiscard]] const MemberState &member() const
    {
        return w->view->session().monitor()->state().members.at(0);
    }
    void lead(const Destination &destination) const
    {
        Workspace::lead(w->view->workspace("usage"), destination);
    }
    [[nodiscard]] bool isInFront(const QByteArray &id) const { return w->view->workspace(id)->isVisible(); }
    [[nodiscard]] bool shows(const QString &text) const
    {
        return std::ranges::any_of(
            w->view->workspace("usage")->findChildren<QWidget *>(), [&text](const QWidget *part) {
                return part->isVisible() && (part->property("text").toString().contains(text) ||
                                             part->accessibleName().contains(text));
            });
    }
    [[nodiscard]] bool takeStep(const QString &text) const
    {
        for (QAbstractButton *button : w->view->findChildren<QAbstractButton *>(u"findingStep"_s)) {
            if (button->isVisible() && button->text() == text) {
                button->click();
                return true;
            }
        }
        return false;
    }
    /// The titles of those entries of the rail that carry the forecast.
    [[nodiscard]] QString markedEntries() const
    {
        QString titles;
        for (const QAbstractButton *button : w->view->findChildren<QAbstractButton *>()) {
            if (button->accessibleDescription().startsWith(u"Full in about"))
                titles += button->text();
        }
        return titles;
    }

    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQuotaWindow, QApplication)
#include "tst_quotawindow.moc"

// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplecluster.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/revisionclock.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/text/timetext.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/clocktext.h"

#include <QApplication>
#include <QDateTime>
#include <QSignalSpy>
#include <QTest>

#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The clock of revisions on real servers, and the fields that take a time.
class TestClockWindow : public QObject, ChangesFixture
{
    Q_OBJECT

    static qint64 now() { return QDateTime::currentMSecsSinceEpoch(); }
    static qint64 provenUntil(const RevisionClock &clock)
    {
        return clock.marks().empty() ? 0 : clock.marks().back().notBeyondAt;
    }
    static const RevisionClock &clockOf(const Session &session)
    {
        return session.firstLink()->keys().feed().clock();
    }
    [[nodiscard]] bool travelTo(const QByteArray &text) const
    {
        if (!w->type("travelRevision", text))
            return false;
        QTest::keyClick(w->part("travelRevision"), Qt::Key_Return);
        return true;
    }

private slots:
    void cleanup() { end(); }

    /// The tab is on a follower, and watches only some keys. A thawed follower answers from old data at
    /// first.
    void theTimesAreTrueThroughAFrozenFollower()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        EtcdServer &follower = cluster.at((leader + 1) % 3);
        std::vector<RevisionClock::Times> writes; // of the revisions from 2 on
        const auto write = [&](const QByteArray &key) {
            const qint64 before = now();
            cluster.at(leader).etcdctl({"put", key, "v"});
            writes.push_back({before, now()});
        };
        write("/seen/before");
        SessionSettings limited = settingsAt(follower.port());
        limited.prefixes = {"/seen/"};
        Session session(limited);
        session.open();
        ETCDSCOPE_SOON(session.firstLink() && provenUntil(clockOf(session)) > 0);
        const RevisionClock &clock = clockOf(session);

        write("/seen/a");
        ETCDSCOPE_SOON(clock.timeOf(3));
        write("/unseen/a");
        ETCDSCOPE_SOON(clock.timeOf(4));
        follower.freeze();
        write("/seen/b");
        write("/unseen/b");
        session.firstLink()->pulse().beat();
        ETCDSCOPE_SOON(session.firstLink()->pulse().silence() > StorePulse::longestSilence);
        const qint64 thawed = now();
        follower.thaw();
        ETCDSCOPE_SOON(provenUntil(clock) >= thawed);
        write("/seen/c");
        ETCDSCOPE_SOON(clock.timeOf(7));

        QVERIFY(!clock.timeOf(2) && !clock.timeOf(8));
        for (size_t i = 1; i < writes.size(); ++i) {
            const auto times = clock.timeOf(qint64(i) + 2);
            // While etcdctl runs, this thread neither asks nor hears anything.
            QVERIFY(times && times->earliest <= writes[i].earliest && writes[i].latest <= times->latest);
        }
        QVERIFY(clock.timeOf(7)->earliest >= thawed);
    }

    void aRestoreForgetsTheTimes()
    {
        begin();
        ctl("put /a 1");
        QVERIFY(server->saveBackup());
        open();
        const RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(provenUntil(clock) > 0);
        ctl("put /a 2");
        ETCDSCOPE_SOON(clock.timeOf(3));
        const QSignalSpy replaced(&keys().feed(), &LiveFeed::historyReplaced);
        QVERIFY(server->restoreBackup());
        const qint64 restored = now();
        ETCDSCOPE_SOON(!replaced.isEmpty() && provenUntil(clock) > 0);
        QVERIFY(!clock.timeOf(3));
        ctl("put /b 1");
        ETCDSCOPE_SOON(clock.timeOf(3));
        QVERIFY(clock.timeOf(3)->earliest >= restored);
    }

    void anIndexOfV2HasATime()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        open();
        const RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(provenUntil(clock) > 0);
        const qint64 before = now();
        const auto written = awaited(keys().store().commit({{}, {PutStep{"/a", "1"}}, {}}));
        QVERIFY(written);
        ETCDSCOPE_SOON(clock.timeOf(written->position.value));
        const RevisionClock::Times times = *clock.timeOf(written->position.value);
        QVERIFY(times.earliest <= before && before <= times.latest);
    }

    void aTimeIsShownAndCanBeTyped()
    {
        begin();
        ctl("put /old 1");
        open({watchWorkspace(), transferWorkspace(), usageWorkspace(), clusterWorkspace()});
        const RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(provenUntil(clock) > 0);
        ctl("put /a 3");
        ETCDSCOPE_SOON(clock.timeOf(3));
        const qint64 moment = now() / 1'000 * 1'000 + 1'000;
        ETCDSCOPE_SOON(now() > moment);
        ctl("put /a 4"); // the clock cannot tell on which side of the moment this is
        ETCDSCOPE_SOON(clock.timeOf(4) && provenUntil(clock) >= moment);
        const QByteArray time = momentText(moment).toUtf8();
        const auto shown = [&clock](qint64 revision) {
            return shortTimesText(*clock.timeOf(revision)).toUtf8();
        };

        QVERIFY(goTo("/old") && w->says("keyFacts", "revision 2") && !w->says("keyFacts", ":"));
        QVERIFY(goTo("/a") && w->says("keyFacts", "revision 4 · written "));
        QVERIFY(w->says("keyFacts", momentText(clock.timeOf(4)->latest).toUtf8()));
        QVERIFY(w->part("keyFacts")->toolTip().toUtf8().contains(shown(4)));
        QVERIFY(w->trigger("keys.travel"));
        ETCDSCOPE_SOON(w->says("travelTitle", "revision 3 (" + shown(3) + ')'));
        QVERIFY(travelTo("2") && w->says("travelTitle", "revision 2 ·"));
        QVERIFY(travelTo("1 h ago") && w->says("travelMessage", "only since") &&
                w->says("travelTitle", "revision 2"));
        QVERIFY(travelTo(time) && w->says("travelMessage", "revision 3"));
        ETCDSCOPE_SOON(w->says("travelTitle", "revision 3"));
        QVERIFY(w->click("travelRestore") && w->says("restoreKeys", "1 Key"));

        w->view->showWorkspace("watch");
        QVERIFY(w->trigger("watch.new") && w->type("watchFrom", "1 h ago"));
        ETCDSCOPE_SOON(w->says("newWatchProblem", "only since"));
        QVERIFY(w->type("watchFrom", time) && w->says("newWatchEffect", "revision 3") &&
                w->confirm("newWatch"));
        ETCDSCOPE_SOON(w->lists("eventTable", "/a", "|4|"));
        const QModelIndex revision = w->part<QAbstractItemView>("eventTable")->model()->index(0, 1);
        QVERIFY(revision.data(Qt::ToolTipRole).toString().toUtf8().contains(shown(4)));

        QVERIFY(w->trigger("view.transfer") && w->type("exportRevision", "1 h ago"));
        ETCDSCOPE_SOON(w->says("exportStatus", "only since"));
        QVERIFY(w->type("exportRevision", time) && w->says("exportRevisionNote", "revision 3"));

        w->view->showWorkspace("usage");
        QVERIFY(w->trigger("usageDetails"));
        ETCDSCOPE_SOON(w->says("usageCompactGain", "revision 4"));
        QVERIFY(w->type("usageRevision", time) && w->says("usageCompactGain", "to revision 3"));

        w->view->showWorkspace("cluster");
        QVERIFY(w->trigger("maintenance.compact") && w->type("planNumber", "1 h ago"));
        QVERIFY(!w->part("planConfirm")->isEnabled());
        QVERIFY(w->type("planNumber", time));
        ETCDSCOPE_SOON(w->says("planDanger", "before revision 3 (" + shown(3)));
        QVERIFY(w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "finished"));
        QVERIFY(ctl("get /a --rev=3").contains('3') && ctl("get /old --rev=2").isEmpty());

        QVERIFY(w->trigger("maintenance.compact"));
        ETCDSCOPE_SOON(w->says("planProblem", "history already starts at revision 3"));
        QVERIFY(!w->part("planConfirm")->isEnabled());
        QVERIFY(!w->says("planDanger", "permanently lost"));
        QVERIFY(w->choose("planMeaning", "Last N") && w->type("planCount", "1") &&
                w->says("planDanger", "permanently lost"));
    }

    void aNamespaceIsRestoredFromATime()
    {
        begin();
        const SampleCluster cluster = sampleCluster();
        for (const auto &one : cluster.keys) {
            if (one.key.startsWith("/registry/namespaces/"))
                server->etcdctl({"put", one.key}, one.value);
        }
        open({transferWorkspace()});
        const RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(provenUntil(clock) > 0);
        const qint64 moment = clock.marks().back().seenBy + 1;
        ETCDSCOPE_SOON(provenUntil(clock) >= moment);
        const QByteArray revision = QByteArray::number(clock.marks().back().revision);
        ctl("put /later 1");
        QVERIFY(goTo("/registry/namespaces/shop") && w->trigger("keys.restoreNamespace"));
        ETCDSCOPE_SOON(w->says("namespaceCount", " of "));
        const QString time = QDateTime::fromMSecsSinceEpoch(moment).toUTC().toString(Qt::ISODateWithMs);
        QVERIFY(w->type("namespaceRevision", time.toUtf8()));
        QTest::keyClick(w->part("namespaceRevision"), Qt::Key_Return);
        ETCDSCOPE_SOON(w->says("namespaceHint", "was at revision " + revision) &&
                       w->says("namespaceRevision", revision));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestClockWindow, QApplication)
#include "tst_clockwindow.moc"

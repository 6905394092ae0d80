// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/savedtimeline.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/analysis/timeline/timelinestore.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/cluster/maintenance/maintenancerun.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/eventlines.h"
#include "tests/support/window/programrun.h"
#include "ui/window/frame/sessionview.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The recorder on real members, and the file that it keeps.
class TestTimelineRecorder : public QObject
{
    Q_OBJECT

    static constexpr int patience = 20'000;

    struct Tab
    {
        Tab(const QList<QUrl> &urls, const QString &path, Profile::ApiChoice api = Profile::ApiChoice::V3)
            : session(SessionSettings{{.api = api}, *EndpointSet::parse(QUrl::toStringList(urls))})
        {
            if (!path.isEmpty())
                observers.setTimelineStore(std::make_unique<TimelineStore>(path));
            session.open();
            if (!QTest::qWaitFor([this] { return session.firstLink() != nullptr; }, patience))
                qFatal("the session has not opened");
            recorder = observers.recorder();
        }
        /// Waits for the first look, with the metrics of all members.
        [[nodiscard]] bool looks()
        {
            session.monitor()->confirm();
            const auto isKnown = [](const MemberState &one) { return one.answers() && !one.metrics.empty(); };
            const ClusterState &state = session.monitor()->state();
            return QTest::qWaitFor(
                [&] {
                    return state.isListed && std::ranges::all_of(state.members, isKnown) &&
                           !recorder->timeline().contents().series.empty() &&
                           feed().state() == LiveFeed::State::Live;
                },
                patience);
        }
        [[nodiscard]] QString told() const { return clusterEventsOf(recorder->timeline()); }
        [[nodiscard]] LiveFeed &feed() const { return session.firstLink()->keys().feed(); }
        [[nodiscard]] const MemberState &memberAt(const QUrl &url)
        {
            return *std::ranges::find(session.monitor()->state().members, url, &MemberState::endpoint);
        }

        Session session;
        SessionObservers observers{session};
        TimelineRecorder *recorder = nullptr;
    };

    static void close(std::unique_ptr<Tab> &tab)
    {
        tab.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void write(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

private slots:
    void ownChangesAndTroubleOfMembers()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        EtcdServer &heir = cluster.at((leader + 1) % 3);
        EtcdServer &third = cluster.at((leader + 2) % 3);
        Tab tab({cluster.at(leader).url()}, {});
        QVERIFY(tab.looks());
        QVERIFY(!tab.recorder->isSavingToDisk());
        ClusterMonitor &monitor = *tab.session.monitor();
        const Member next = tab.memberAt(heir.url()).member;
        const QString name = tab.memberAt(third.url()).member.name;

        monitor.setWatched(true); // quicker; tst_clusterobserver has the pace of the background
        const Call<void> moving = monitor.apply({.kind = MemberChange::Kind::MoveLeader, .id = next.id});
        QString expected = u"leader %1 (you)"_s.arg(next.name);
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), expected, patience);
        const Call<void> raising = monitor.setAlarm({next.id, "NOSPACE"}, true);
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), expected + u", alarm %1… (you)"_s.arg(next.name), patience);

        Link &link = *tab.session.firstLink();
        MaintenancePlan plan = MaintenancePlan::defragmentation(monitor.state(), next.id);
        plan.steps.push_back({.kind = MaintenanceStep::Kind::Disarm});
        tab.session.jobs().addOwned(
            std::make_unique<MaintenanceRun>(plan, monitor.state(), *link.maintenance(), *link.leases()));
        expected += u", alarm %1 (you), defragmented %1 (you), cleared (you)"_s.arg(next.name);
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), expected, patience);

        third.kill();
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), expected + u", stopped %1…"_s.arg(name), patience);
        QVERIFY(third.restart());
        expected += u", stopped %1, restarted %1"_s.arg(name);
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), expected, patience);
    }

    void aVersion2ClusterRestarts()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        EtcdServer server(v2Options());
        QVERIFY(server.start());
        Tab tab({server.url()}, {}, Profile::ApiChoice::V2);
        QVERIFY(tab.looks());
        const QString name = tab.memberAt(server.url()).member.name;
        server.kill();
        tab.session.monitor()->confirm();
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), u"lost…"_s, patience);
        QVERIFY(server.restart());
        tab.session.monitor()->confirm();
        QTRY_COMPARE_WITH_TIMEOUT(tab.told(), u"lost, restarted %1"_s.arg(name), patience);
    }

    void revisionsComeBackOnlyForTheSameHistory()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/a", "1"});
        QVERIFY(server.saveBackup());
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"timelines/a.timeline"_s);
        auto tab = std::make_unique<Tab>(QList{server.url()}, path);
        QVERIFY(tab->looks() && tab->recorder->isSavingToDisk());
        server.etcdctl({"put", "/a", "2"});
        QTRY_COMPARE(tab->feed().position().value, 3);
        tab->recorder->timeline().add({.kind = TimelineEvent::Kind::Burst, .latest = 1, .firstRevision = 3});
        const qint64 firstMark = tab->feed().clock().marks().at(0).seenBy;
        close(tab);
        QCOMPARE(QFile::permissions(path) & 0x77, 0);

        server.etcdctl({"put", "/a", "3"});
        tab = std::make_unique<Tab>(QList{server.url()}, path);
        QTRY_VERIFY(tab->recorder->isSavingToDisk());
        QTRY_COMPARE(tab->recorder->timeline().events().at(0).firstRevision, 3);
        QCOMPARE(tab->feed().clock().marks().at(0).seenBy, firstMark);
        QCOMPARE(tab->told(), u""_s);
        close(tab);

        // The other history has got further than the saved one.
        QVERIFY(server.restoreBackup());
        for (int i = 0; i < 8; ++i)
            server.etcdctl({"put", "/b", "1"});
        tab = std::make_unique<Tab>(QList{server.url()}, path);
        QTRY_VERIFY_WITH_TIMEOUT(tab->told().contains(u"restarted"), patience);
        QCOMPARE(tab->told().count(u"restored"_s), 1);
        QVERIFY2(!tab->told().contains(u"defragmented"), qPrintable(tab->told()));
        QCOMPARE(tab->recorder->timeline().events().at(0).firstRevision, 0);
        QVERIFY(tab->feed().clock().marks().at(0).seenBy > firstMark);
        close(tab);
    }

    void theOtherApiIsNoRestore()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        EtcdServer server(v2Options());
        QVERIFY(server.start());
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"timelines/a.timeline"_s);
        using enum Profile::ApiChoice;
        for (const Profile::ApiChoice api : {V2, V3, V2}) {
            auto tab = std::make_unique<Tab>(QList{server.url()}, path, api);
            QTRY_VERIFY(tab->recorder->isSavingToDisk());
            QVERIFY(tab->looks());
            QTest::qWait(300); // for the check of the saved history
            QCOMPARE(tab->told(), u""_s);
            if (api == V3) { // v2's index was ahead at first, and shall be behind now
                for (int i = 0; i < 20; ++i)
                    server.etcdctl({"put", "/a", "1"});
                QTRY_COMPARE(tab->feed().position().value, 21);
            }
            close(tab);
        }
    }

    void theSecondTabTakesOver()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.timeline"_s);
        const auto noteOwn = [](Tab &tab, const QByteArray &key) {
            tab.recorder->timeline().add(
                {.kind = TimelineEvent::Kind::OwnWrites, .latest = key.size(), .key = key});
        };
        auto first = std::make_unique<Tab>(QList{server.url()}, path);
        QTRY_VERIFY(first->recorder->isSavingToDisk());
        auto second = std::make_unique<Tab>(QList{server.url()}, path);
        QVERIFY(second->looks() && !second->recorder->isSavingToDisk());
        noteOwn(*first, "first");
        noteOwn(*second, "second");
        close(first);
        QTRY_VERIFY_WITH_TIMEOUT(second->recorder->isSavingToDisk(), patience);
        close(second);
        const Result<SavedTimeline> saved = SavedTimeline::fromBytes(bytesOf(path));
        QVERIFY(saved);
        QVERIFY(std::ranges::equal(saved->contents.events, QByteArrayList{"first", "second"}, {},
                                   &TimelineEvent::key));
    }

    void nothingIsWrittenWithoutConsent()
    {
        const QTemporaryDir folder;
        TimelineStore store(folder.filePath(u"a.timeline"_s));
        store.open();
        QTRY_VERIFY(store.isSavingToDisk());
        store.save({});
        store.withdrawConsent();
        store.save({});
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(QDir(folder.path()).isEmpty() && !store.isSavingToDisk());
    }

    void theProgramKeepsItAndSaysWhatItCannotRead()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const QTemporaryDir folder;
        const QDir shelf(folder.filePath(u"timelines"_s));
        const auto saveProfile = [&](bool opens, bool keepsWork) {
            const QJsonObject profile{{u"id"_s, u"50a1940c-ecce-4eb7-823b-d03615880cc6"_s},
                                      {u"name"_s, u"lab"_s},
                                      {u"endpoints"_s, QJsonArray{server.url().toString()}},
                                      {u"autoOpen"_s, opens},
                                      {u"keepWork"_s, keepsWork}};
            write(folder.filePath(u"profiles.json"_s),
                  QJsonDocument(QJsonObject{{u"format"_s, u"etcdscope-profiles"_s},
                                            {u"version"_s, 1},
                                            {u"profiles"_s, QJsonArray{profile}}})
                      .toJson());
        };
        // Returns what the window says. Keys is in front, and the later runs restore the tab.
        const auto record = [&] {
            QString said;
            {
                const ProgramRun run(folder);
                const auto hasLooked = [&] {
                    auto *const view = run.window->findChild<SessionView *>();
                    return view && view->workspace("cluster") && view->observers().isRecording() &&
                           !view->observers().recorder()->timeline().observedSpans().empty();
                };
                said = QTest::qWaitFor(hasLooked, patience) ? run.said() : u"nothing was recorded"_s;
                run.window->close(); // which saves the tabs
            }
            QThreadPool::globalInstance()->waitForDone();
            return said;
        };
        saveProfile(true, true);
        QCOMPARE(record(), u""_s);
        const QString path = shelf.filePath(u"50a1940c-ecce-4eb7-823b-d03615880cc6.timeline"_s);
        const QByteArray whole = bytesOf(path);
        QVERIFY(SavedTimeline::fromBytes(whole));

        saveProfile(false, true);
        write(path, whole.chopped(1));
        QVERIFY(record().contains(u"could not be read"));
        QCOMPARE(bytesOf(path + u".damaged"_s), whole.chopped(1));
        write(path, "etcdscope timeline 7\n");
        QVERIFY(record().contains(u"newer version"));
        QCOMPARE(bytesOf(path + u".newer"_s), "etcdscope timeline 7\n");
        QVERIFY(SavedTimeline::fromBytes(bytesOf(path)));

        saveProfile(false, false);
        QCOMPARE(record(), u""_s);
        QCOMPARE(shelf.entryList(QDir::Files), QStringList());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTimelineRecorder, QApplication)
#include "tst_timelinerecorder.moc"

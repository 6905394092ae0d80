// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/writeobserver.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/async/foreachcall.h"
#include "core/cluster/maintenance/snapshotsave.h"
#include "core/edit/writes/stage/changeset.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The functions share their sessions and run in order, because the usual rate takes ten seconds to learn.
class TestWriteObserver final : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;
    using Source = TimelineEvent::Source;

    [[nodiscard]] Link &own() { return *m_own->firstLink(); }
    [[nodiscard]] Link &other() { return *m_other->firstLink(); }

    [[nodiscard]] static std::vector<TimelineEvent> eventsOf(const Timeline &timeline, Kind kind)
    {
        std::vector<TimelineEvent> events = timeline.events();
        std::erase_if(events, [kind](const TimelineEvent &event) { return event.kind != kind; });
        return events;
    }
    [[nodiscard]] std::vector<TimelineEvent> all(Kind kind) const { return eventsOf(m_timeline, kind); }

    [[nodiscard]] static bool commit(Link &link, const std::vector<Step> &steps)
    {
        return bool(awaited(link.keys().store().commit({.conditions = {}, .success = steps, .failure = {}})));
    }
    [[nodiscard]] static bool fill(Link &link, const QByteArray &folder, int count, qint64 lease = 0)
    {
        std::vector<Step> steps;
        steps.reserve(size_t(count));
        for (int i = 0; i < count; ++i)
            steps.emplace_back(PutStep{folder + QByteArray::number(i), "value", LeaseChoice::of(lease)});
        return commit(link, steps);
    }
    /// Makes the leases `first` and the seven after it, each with a key.
    [[nodiscard]] bool makeLeases(qint64 first, const QByteArray &folder)
    {
        for (qint64 id = first; id < first + 8; ++id) {
            if (!awaited(other().leases()->grant(600, id)) ||
                !fill(other(), folder + QByteArray::number(id), 1, id))
                return false;
        }
        return true;
    }

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_other.emplace(settingsFor({m_server.url()}));
        m_other->open();
        ETCDSCOPE_SOON(isLive(*m_other));
        QVERIFY(fill(other(), "/old/", 120) && makeLeases(100, "/nodes/") && makeLeases(200, "/kept/"));

        m_own.emplace(settingsFor({m_server.url()}));
        SessionSettings narrow = settingsFor({m_server.url()});
        narrow.prefixes = {"/kept/"};
        m_narrow.emplace(narrow);
        m_own->open();
        m_narrow->open();
        ETCDSCOPE_SOON(isLive(*m_own) && isLive(*m_narrow));
        m_observer = observeWrites(*m_own, m_timeline, &m_usage.emplace(*m_own));
        m_narrowObserver = observeWrites(*m_narrow, m_narrowTimeline, &m_narrowUsage.emplace(*m_narrow));
        m_began = QDateTime::currentMSecsSinceEpoch();
    }

    void aLargeDeletionNamesItsFolder()
    {
        QVERIFY(commit(other(), {RemoveStep{KeyRange::prefix("/old/")}}));
        ETCDSCOPE_SOON(!all(Kind::LargeDeletion).empty());
        const TimelineEvent event = all(Kind::LargeDeletion).front();
        QVERIFY(event.count == 120 && event.key == "/old/" && event.source == Source::Watch);
        QVERIFY(event.earliest <= event.latest && event.latest >= m_began && event.firstRevision > 0);
    }

    void compactionsSayWhoOrderedThem()
    {
        QVERIFY(awaited(own().maintenance()->compact({3}, false)));
        ETCDSCOPE_SOON(all(Kind::Compacted).size() == 1);
        QVERIFY(all(Kind::Compacted)[0].source == Source::You && all(Kind::Compacted)[0].count == 3);

        const qint64 before = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(awaited(other().maintenance()->compact({7}, false)));
        ETCDSCOPE_SOON(all(Kind::Compacted).size() == 2);
        const TimelineEvent event = all(Kind::Compacted)[1];
        QVERIFY(event.source == Source::Cluster && event.count == 7);
        QVERIFY(event.earliest <= before && event.latest >= before && event.latest - event.earliest < 10'000);
    }

    void snapshotsAndAccountsAreOwnActions()
    {
        const QTemporaryDir folder;
        m_own->jobs().addOwned(
            std::make_unique<SnapshotSave>(own().maintenance()->snapshot(), folder.filePath(u"a.db"_s)));
        ETCDSCOPE_SOON(all(Kind::OwnAction).size() == 1);
        QVERIFY(all(Kind::OwnAction)[0].words == u"snapshot" && all(Kind::OwnAction)[0].bytes > 0);
        for (const char *role : {"a", "b"})
            QVERIFY(awaited(own().access()->change({.kind = AccountChange::Kind::AddRole, .role = role})));
        ETCDSCOPE_SOON(all(Kind::OwnAction).size() == 2 && all(Kind::OwnAction)[1].end > 0);
        QCOMPARE(all(Kind::OwnAction)[1].words, u"access"_s);
    }

    void ownWritesAreToldOnceBesideABurst()
    {
        ETCDSCOPE_SOON(QDateTime::currentMSecsSinceEpoch() - m_began > 11'000);
        std::vector<Write> writes;
        writes.reserve(900);
        for (int i = 0; i < 900; ++i)
            writes.push_back(Write::create("/mine/" + QByteArray::number(i), "value"));
        ChangeSet changes(own().keys());
        changes.add(writes);
        changes.apply().start(StageApply::Manner::InParts);
        for (int i = 0; i < 3; ++i)
            QVERIFY(fill(other(), "/app/jobs/" + QByteArray::number(i) + '/', 100));
        ETCDSCOPE_SOON(!all(Kind::Burst).empty() && all(Kind::Burst)[0].count == 300);
        ETCDSCOPE_SOON(!all(Kind::OwnWrites).empty() && all(Kind::OwnWrites)[0].count == 900);
        QVERIFY(all(Kind::Burst)[0].key == "/app/jobs/" && all(Kind::Burst)[0].bytes == 1'500);
        QVERIFY(all(Kind::OwnWrites)[0].key == "/mine/" && all(Kind::OwnWrites)[0].words == u"put");
        QVERIFY(commit(own(), {RemoveStep{KeyRange::prefix("/mine/")}}));
    }

    void onlyLeasesThatAreGoneHaveEnded()
    {
        for (qint64 id = 200; id < 208; ++id)
            QVERIFY(commit(other(), {RemoveStep{KeyRange::prefix("/kept/" + QByteArray::number(id))}}));
        for (qint64 id = 100; id < 108; ++id)
            QVERIFY(awaited(other().leases()->revoke(id)));
        ETCDSCOPE_SOON(!all(Kind::LeasesEnded).empty() && all(Kind::LeasesEnded)[0].count == 8);
    }

    void nothingElseIsTold()
    {
        const qint64 until = QDateTime::currentMSecsSinceEpoch() + 1'500;
        ETCDSCOPE_SOON(QDateTime::currentMSecsSinceEpoch() > until);
        QCOMPARE(m_timeline.events().size(), 8U);
        const std::vector<TimelineChart> charts = m_timeline.charts({m_began, until}, 100);
        QVERIFY(charts.size() == 1 && charts[0].kind == TimelineChart::Kind::WrittenBytes);

        // A watch of some keys has seen the deletions of leased keys, and cannot know all that was written.
        QVERIFY(eventsOf(m_narrowTimeline, Kind::LeasesEnded).empty());
        QVERIFY(m_narrowTimeline.charts({m_began, until}, 100).empty());
        QVERIFY(!eventsOf(m_narrowTimeline, Kind::Compacted).empty());
    }

    void aWatchThatHangsGivesNoFalseZero()
    {
        Session session(settingsFor({m_server.url()}));
        session.open();
        ETCDSCOPE_SOON(isLive(session));
        Timeline timeline;
        SessionObservers shared(session);
        const auto observer = observeWrites(session, timeline, shared.usage());
        ETCDSCOPE_SOON(!timeline.contents().series.empty());

        // The clock learns of a revision that the watch does not bring.
        LiveFeed &feed = session.firstLink()->keys().feed();
        const qint64 hungAt = feed.clock().now();
        const qint64 revision = feed.position().value + 1;
        const auto last = [&timeline] { return timeline.contents().series[0].line.points.back(); };
        while (feed.clock().now() < hungAt + 6'500) {
            const qint64 now = feed.clock().now();
            feed.clock().addMark({.revision = revision, .seenBy = now, .notBeyondAt = now});
            QTest::qWait(100);
        }
        QVERIFY(last().span.end <= hungAt);

        QVERIFY(fill(other(), "/late/", 1));
        ETCDSCOPE_SOON(last().span.end > hungAt);
        double bytes = 0;
        for (const TimelineChart::Point &point : timeline.contents().series[0].line.points)
            bytes += point.value * double(point.span.end - point.span.begin) / 1'000;
        QCOMPARE(qRound(bytes), 5);
    }

    void aFolderOfV2CountsItsKeys()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        SessionSettings settings = settingsFor({m_server.url()});
        settings.api = Profile::ApiChoice::V2;
        Session writer(settings);
        Session session(settings);
        writer.open();
        ETCDSCOPE_SOON(isLive(writer));
        QVERIFY(awaited(forEachCall(100, 6, this, [&writer](size_t i) {
            return withoutValue(writer.firstLink()->keys().store().commit(
                {.conditions = {},
                 .success = {PutStep{.key = "/dir/" + QByteArray::number(i),
                                     .value = "value",
                                     .lease = LeaseChoice::detach(),
                                     .timeToLive = TimeToLive::none()}},
                 .failure = {}}));
        })));
        session.open();
        ETCDSCOPE_SOON(isLive(session));
        Timeline timeline;
        SessionObservers shared(session);
        const auto observer = observeWrites(session, timeline, shared.usage());
        session.firstLink()->keys().writer().start(Write::create("/mine", "value"));
        QVERIFY(commit(*writer.firstLink(), {RemoveStep{KeyRange::prefix("/dir/")}}));
        ETCDSCOPE_SOON(timeline.events().size() == 2);
        QCOMPARE(eventsOf(timeline, Kind::OwnWrites).at(0).key, "/mine");
        QCOMPARE(eventsOf(timeline, Kind::LargeDeletion).at(0).count, 100);
        QCOMPARE(eventsOf(timeline, Kind::LargeDeletion).at(0).key, "/dir/");
    }

    void onlyNamespacesOfKubernetesAreReported()
    {
        Timeline timeline;
        EtcdServer server;
        QVERIFY(server.start());
        Session session(settingsFor({server.url()}));
        session.open();
        ETCDSCOPE_SOON(isLive(session));
        const auto observer = observeWrites(session, timeline, nullptr);
        QVERIFY(commit(*session.firstLink(),
                       {PutStep{"/tenant/namespaces/kube-system", "v", LeaseChoice::detach()}}));
        for (const char *key : {"/app/namespaces/a", "/registry/pods/namespaces/a",
                                "/tenant/example.com/namespaces/a", "/tenant/namespaces/a"}) {
            QVERIFY(commit(*session.firstLink(), {PutStep{key, "v", LeaseChoice::detach()}}));
            server.etcdctl({"del", key});
        }
        ETCDSCOPE_SOON(!eventsOf(timeline, Kind::NamespaceDeleted).empty());
        const TimelineEvent event = eventsOf(timeline, Kind::NamespaceDeleted).front();
        QCOMPARE(event.key, "/tenant/namespaces/a");
        QVERIFY(event.source == Source::Watch && event.firstRevision == 10);
    }

private:
    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    std::optional<Session> m_other;
    std::optional<Session> m_own;
    std::optional<Session> m_narrow;
    std::optional<SessionUsage> m_usage;
    std::optional<SessionUsage> m_narrowUsage;
    Timeline m_timeline;
    Timeline m_narrowTimeline;
    std::unique_ptr<QObject> m_observer;
    std::unique_ptr<QObject> m_narrowObserver;
    qint64 m_began = 0;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestWriteObserver, QCoreApplication)
#include "tst_writeobserver.moc"

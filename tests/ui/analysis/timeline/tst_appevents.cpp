// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/appobserver.h"
#include "core/analysis/timeline/savedtimeline.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/writeobserver.h"
#include "core/apps/definitions/apps.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The functions share a server. Each has its own folders and its own timeline.
class TestAppEvents final : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;

    static constexpr const char *endpoint = "{\"Op\":0,\"Addr\":\"10.0.0.1:80\"}";

    [[nodiscard]] KeySpace &keys() { return m_session->firstLink()->keys(); }

    [[nodiscard]] static Step putting(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        return PutStep{
            .key = key, .value = value, .lease = LeaseChoice::of(lease), .timeToLive = TimeToLive::none()};
    }
    [[nodiscard]] bool commit(const std::vector<Step> &steps)
    {
        return bool(awaited(keys().store().commit({.conditions = {}, .success = steps, .failure = {}})));
    }
    [[nodiscard]] bool put(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        return commit({putting(key, value, lease)});
    }
    [[nodiscard]] bool remove(const QByteArray &key) { return commit({RemoveStep{KeyRange::single(key)}}); }

    [[nodiscard]] bool open(const SessionSettings &settings)
    {
        m_session.emplace(settings);
        m_session->open();
        return QTest::qWaitFor([this] { return isLive(*m_session); }, 30'000);
    }
    [[nodiscard]] bool addPatroni(const QByteArray &root, qint64 lease = 0)
    {
        return put(root + "leader", "pg1", lease) && put(root + "initialize", "7342118906512384021") &&
               put(root + "config", "{}") && put(root + "members/pg1", "{}");
    }
    /// Starts to observe once the app is recognized.
    [[nodiscard]] bool observe(const QByteArray &root)
    {
        Apps &apps = Apps::of(keys());
        if (!QTest::qWaitFor([&] { return apps.at(root).has_value() && !apps.isSearching(); }, 30'000))
            return false;
        m_observer = observeWrites(*m_session, m_timeline.emplace(), nullptr);
        return true;
    }

    [[nodiscard]] std::vector<TimelineEvent> events() const
    {
        std::vector<TimelineEvent> found = m_timeline->events();
        std::erase_if(found, [](const TimelineEvent &event) { return event.kind < Kind::AppLeaderElected; });
        std::ranges::sort(found, {}, &TimelineEvent::id);
        return found;
    }
    [[nodiscard]] static QString line(const TimelineEvent &event)
    {
        const EventText text = EventText::of(event);
        return text.title + u": "_s + text.detail;
    }
    [[nodiscard]] QStringList lines() const
    {
        QStringList all;
        for (const TimelineEvent &event : events())
            all += line(event);
        return all;
    }

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }

    void cleanup()
    {
        m_observer.reset();
        m_session.reset();
    }

    void aLeaderIsLostElectedAndChanged()
    {
        QVERIFY(open(settingsFor({m_server.url()})));
        QVERIFY(awaited(keys().leases()->grant(600, 7)) && addPatroni("/pg/a/", 7) && observe("/pg/a/"));
        const QByteArray key = "/pg/a/leader";
        QVERIFY(put(key, "pg1", 7) && awaited(keys().leases()->revoke(7)) && put(key, "pg1"));
        QStringList expected;
        for (int loss = 0; loss < 4; ++loss) {
            QVERIFY(loss == 0 || (remove(key) && put(key, "pg1")));
            expected << u"Patroni leader lost: it was pg1, /pg/a/leader"_s
                     << u"Patroni leader elected: pg1, /pg/a/leader"_s;
        }
        QVERIFY(put(key, "pg1") && put(key, "pg2") && put(key, "password=made-up"));
        expected << u"Patroni leader changed: from pg1 to pg2, /pg/a/leader"_s
                 << u"Patroni leader changed: /pg/a/leader"_s;
        QTRY_COMPARE_WITH_TIMEOUT(lines(), expected, 30'000);
        const TimelineEvent lost = events().front();
        QVERIFY(lost.source == TimelineEvent::Source::Watch && lost.firstRevision > 0 && lost.latest > 0);
        QVERIFY(EventText::of(lost).severity == Severity::Warning);

        const QByteArray bytes = SavedTimeline{.contents = m_timeline->contents()}.toBytes();
        const Result<SavedTimeline> saved = SavedTimeline::fromBytes(bytes);
        QVERIFY(saved && saved->toBytes() == bytes);
        QVERIFY(std::ranges::any_of(saved->contents.events,
                                    [&](const TimelineEvent &event) { return line(event) == expected[8]; }));
        QVERIFY(events().back().member.isEmpty());
        QCOMPARE(line(ReportFacts().redactedEvent(events()[8])), u"Patroni leader changed: below /pg/a/"_s);
    }

    void theFirstLeaderIsReadAndChurnIsCounted()
    {
        QVERIFY(open(settingsFor({m_server.url()})) && addPatroni("/pg/b/"));
        ETCDSCOPE_SOON(Apps::of(keys()).at("/pg/b/"));
        Timeline &timeline = m_timeline.emplace();
        AppObserver observer(keys(), [&timeline](TimelineEvent &event) { event.id = timeline.add(event); });
        connect(&keys().feed(), &LiveFeed::changesTaken, &observer,
                [&observer](const WatchedChanges &changes) { observer.addChanges(changes, 1, false); });
        ETCDSCOPE_SOON(!observer.isReadingLeaders());
        for (int i = 2; i < AppObserver::maxEventsOfKey + 7; ++i)
            QVERIFY(put("/pg/b/leader", "pg" + QByteArray::number(i)));
        QVERIFY(put("/pg/b/done", "yes"));
        ETCDSCOPE_SOON(keys().index().find("/pg/b/done"));
        observer.publishQueuedEvents();
        QCOMPARE(lines().size(), AppObserver::maxEventsOfKey + 1);
        QCOMPARE(lines().first(), u"Patroni leader changed: from pg1 to pg2, /pg/b/leader"_s);
        const TimelineEvent rest = events().back();
        QVERIFY(rest.kind == Kind::AppEventsOmitted && rest.count == 5 && rest.key == "/pg/b/");
        QVERIFY(SavedTimeline::fromBytes(SavedTimeline{.contents = timeline.contents()}.toBytes()));
    }

    void nothingIsGuessedAcrossAListing()
    {
        QVERIFY(open(settingsFor({m_server.url()})) && addPatroni("/pg/c/") && observe("/pg/c/"));
        QVERIFY(remove("/pg/c/leader") && put("/pg/c/leader", "pg1"));
        ETCDSCOPE_SOON(events().size() == 2);
        keys().feed().stop();
        QVERIFY(put("/pg/c/leader", "pg2"));
        keys().feed().refresh();
        ETCDSCOPE_SOON(isLive(*m_session));
        QVERIFY(put("/pg/c/leader", "pg2") && remove("/pg/c/leader"));
        ETCDSCOPE_SOON(events().size() > 2);
        QCOMPARE(lines().mid(2), QStringList{u"Patroni leader lost: it was pg2, /pg/c/leader"_s});
    }

    void aServiceLosesItsLastInstance()
    {
        QVERIFY(open(settingsFor({m_server.url()})) && awaited(keys().leases()->grant(600, 8)));
        QVERIFY(commit({putting("/svc/a/1", endpoint, 8), putting("/svc/a/2", endpoint, 8)}) &&
                observe("/svc/a/"));
        QVERIFY(remove("/svc/a/1") && put("/svc/a/2", endpoint, 8));
        QVERIFY(commit({RemoveStep{KeyRange::single("/svc/a/2")}, putting("/svc/a/3", endpoint, 8)}));
        QVERIFY(awaited(keys().leases()->revoke(8)));
        ETCDSCOPE_SOON(!Apps::of(keys()).at("/svc/a/") && !events().empty());
        const QString expected = u"etcd naming service lost its last instance: below /svc/a/"_s;
        QCOMPARE(lines(), QStringList{expected});

        // The event loop stands still meanwhile, so these changes arrive together.
        for (int i = 0; i < 2; ++i) {
            m_server.etcdctl({"put", "/svc/a/4", endpoint});
            m_server.etcdctl({"del", "/svc/a/4"});
        }
        // Only a lease makes Apps look at such a folder.
        QVERIFY(awaited(keys().leases()->grant(600, 9)) && put("/svc/a/4", endpoint, 9));
        QTRY_COMPARE_WITH_TIMEOUT(lines(), QStringList(3, expected), 30'000);
        ETCDSCOPE_SOON(Apps::of(keys()).at("/svc/a/"));
    }

    void anIgnoredAppHasNoEvents()
    {
        QVERIFY(open(settingsFor({m_server.url()})) && addPatroni("/pg/d/") && addPatroni("/pg/e/") &&
                observe("/pg/e/"));
        Apps::of(keys()).setIgnored("/pg/d/", true);
        QVERIFY(remove("/pg/d/leader") && remove("/pg/e/leader"));
        ETCDSCOPE_SOON(!events().empty());
        QCOMPARE(events().front().key, "/pg/e/leader");
    }

    void v2HasLeadersToo()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        SessionSettings settings = settingsFor({m_server.url()});
        settings.api = Profile::ApiChoice::V2;
        QVERIFY(open(settings) && addPatroni("/pg/v/") && observe("/pg/v/"));
        const QByteArray key = "/pg/v/leader";
        QVERIFY(put(key, "pg1") && put(key, "pg2") && remove(key) && put(key, "pg1"));
        QVERIFY(commit({RemoveStep{KeyRange::prefix("/pg/v/")}}));
        QTRY_COMPARE_WITH_TIMEOUT(lines(),
                                  QStringList({u"Patroni leader changed: from pg1 to pg2, /pg/v/leader"_s,
                                               u"Patroni leader lost: it was pg2, /pg/v/leader"_s,
                                               u"Patroni leader elected: pg1, /pg/v/leader"_s,
                                               u"Patroni leader lost: it was pg1, /pg/v/leader"_s}),
                                  30'000);
    }

private:
    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    std::optional<Session> m_session;
    std::optional<Timeline> m_timeline;
    std::unique_ptr<QObject> m_observer;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAppEvents, QCoreApplication)
#include "tst_appevents.moc"

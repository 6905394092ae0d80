// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/store/leases.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "tests/ui/analysis/timeline/outsideworld.h"
#include "ui/text/timeline/eventtext.h"

#include <QApplication>
#include <QDateTime>
#include <QFile>
#include <QTabBar>
#include <QTemporaryDir>
#include <QVersionNumber>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A bad hour in a minute or two. An operator and another client mistreat three real members, while the
/// window shows another tab. ETCDSCOPE_PICTURES names a folder for a picture of the timeline and for the
/// logs.
class TestBadHour : public QObject, ClusterFixture
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;

    /// Something that the script has caused between `begin` and `end`.
    struct Truth
    {
        Kind kind = Kind::LeaderChanged;
        QString member = {}; ///< empty = any
        QByteArray key = {};
        qint64 count = 0; ///< 0 = any
        /// The tab can miss it between two looks, or sees the same from another side.
        bool isOptional = false;
        int step = 0;
        qint64 begin = 0;
        qint64 end = 0;
    };

    static constexpr qint64 tolerance = 10'000;
    static constexpr int burstKeys = 5'000;
    static constexpr int leaseCount = 40;
    static constexpr char slowAddress[] = "127.0.0.7";

private slots:
    void initTestCase()
    {
        // With these, a busy machine and a member that comes back cause no elections of their own.
        const EtcdOptions options{.arguments = {u"--election-timeout=2000"_s, u"--pre-vote"_s,
                                                u"--quota-backend-bytes=16000000"_s}};
        bool isReady = false;
        m_operator.run([&] {
            m_cluster = std::make_unique<EtcdCluster>(options);
            if (!m_cluster->start())
                return;
            member(0).etcdctl({"put", "/config/mode", "calm"});
            m_leader = m_cluster->leader();
            isReady = m_leader >= 0 && member(0).saveBackup();
        });
        QVERIFY(isReady);
        SessionSettings settings = settingsAt(member(0).port());
        settings.endpoints = *EndpointSet::parse(QUrl::toStringList(m_cluster->urls()));
        open(settings);
        m_recorder = w->view->observers().recorder();
        QVERIFY(w->window.addSession(sessionOn(deafAddress())) && !w->view->isVisible());
        ETCDSCOPE_SOON(std::ranges::all_of(state().members,
                                           [](const MemberState &one) { return one.metrics.size() >= 2; }));
    }

    void cleanupTestCase()
    {
        m_recorder = nullptr;
        w.reset();
        m_operator.run([this] { m_cluster.reset(); });
    }

    void theTimelineHasEachEventOnceAndNothingElse()
    {
        for (const auto step :
             {&TestBadHour::killAndRestart, &TestBadHour::freezeAndThaw, &TestBadHour::moveLeader,
              &TestBadHour::slowDownAClient, &TestBadHour::writeAndDelete, &TestBadHour::fillAndRecover,
              &TestBadHour::restore}) {
            (this->*step)();
            if (QTest::currentTestFailed())
                break;
        }
        const size_t rounds = state().members[0].history.size(); // a false event may come late
        QVERIFY(QTest::qWaitFor([&] { return state().members[0].history.size() >= rounds + 2; }, 30'000));
        QVERIFY(!w->view->isVisible());

        const QStringList faults = compareWithTruth();
        for (const TimelineEvent &event : events())
            qInfo().noquote() << describe(event);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
        // Only a lost connection, which a slow restore causes, leaves a gap.
        const auto gaps = size_t(std::ranges::count(events(), Kind::ConnectionLost, &TimelineEvent::kind));
        QCOMPARE(m_recorder->timeline().observedSpans().size(), 1 + gaps);
    }

    void theLogsNameTheSlowClient()
    {
        const QTemporaryDir temporary;
        const QString pictures = qEnvironmentVariable("ETCDSCOPE_PICTURES");
        QStringList paths;
        for (int i = 0; i < 3; ++i) {
            QFile file((pictures.isEmpty() ? temporary.path() : pictures) + u'/' + nameOf(i) + u".log"_s);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(member(i).log()) > 0);
            paths += file.fileName();
        }
        LogSet &logs = m_recorder->logs();
        logs.addFiles(paths);
        ETCDSCOPE_SOON(!logs.isReading() && logs.digest());
        if (!pictures.isEmpty())
            savePicture(pictures + u"/timeline.png"_s);

        const std::vector<SlowRequestGroup> &groups = logs.digest()->slowRequests;
        const auto slow = std::ranges::find(groups, "/slow/"_ba, &SlowRequestGroup::folder);
        QVERIFY(slow != groups.end());
        QCOMPARE(slow->count, 1);
        QVERIFY(slow->slowestSeconds >= 0.3);
        if (state().newestVersion() < QVersionNumber(3, 5) && slow->client.isEmpty())
            QSKIP("The slow request is found, but this etcd does not log its client.");
        QCOMPARE(slow->client, slowAddress);
        QCOMPARE(std::ranges::count(groups, QByteArray(slowAddress), &SlowRequestGroup::client), 1);
    }

private:
    void killAndRestart()
    {
        const int victim = m_leader;
        act([&] { m_cluster->killMember(victim); });
        expect({.kind = Kind::MemberStopped, .member = nameOf(victim)});
        m_operator.run([this] { m_leader = m_cluster->leader(20'000); });
        m_end = now();
        expect({.kind = Kind::LeaderLost, .isOptional = true});
        expect({.kind = Kind::LeaderChanged, .member = nameOf(m_leader)});
        awaitEvents();

        bool isBack = false;
        act([&] { isBack = m_cluster->restartMember(victim); });
        QVERIFY(isBack);
        expect({.kind = Kind::MemberRestarted, .member = nameOf(victim)});
        awaitEvents();
    }

    void freezeAndThaw()
    {
        const int victim = (m_leader + 1) % 3;
        act([&] { member(victim).freeze(); });
        expect({.kind = Kind::MemberStopped, .member = nameOf(victim)});
        awaitEvents();
        act([&] { member(victim).thaw(); });
        expect({.kind = Kind::MemberReturned, .member = nameOf(victim)});
        awaitEvents();
    }

    void moveLeader()
    {
        const int next = (m_leader + 2) % 3;
        const QByteArray id = QByteArray::number(state().members[size_t(next)].member.id, 16);
        act([&] { member(m_leader).etcdctl({"move-leader", id}); });
        m_leader = next;
        expect({.kind = Kind::LeaderChanged, .member = nameOf(next)});
        awaitEvents();
    }

    /// A linearizable read waits for a follower. Both rest for too short a time to be missed by anybody.
    void slowDownAClient()
    {
        DisguisingRelay relay(member(m_leader).port(), QHostAddress(QLatin1String(slowAddress)),
                              "/slow/read");
        OtherClient client(u"etcdctl"_s, {u"--endpoints=127.0.0.1:%1"_s.arg(relay.port()), u"get"_s,
                                          u"/slow/read"_s, u"--write-out=fields"_s});
        ETCDSCOPE_SOON(relay.isHolding());
        const auto followers = [this](void (EtcdServer::*signal)()) {
            m_operator.run([&] {
                (member((m_leader + 1) % 3).*signal)();
                (member((m_leader + 2) % 3).*signal)();
            });
        };
        followers(&EtcdServer::freeze);
        relay.release();
        QTest::qWait(600);
        followers(&EtcdServer::thaw);
        QVERIFY(client.says("Revision"));
    }

    void writeAndDelete()
    {
        const std::unique_ptr<Session> other = sessionOn(QString::fromLatin1(member(m_leader).endpoint()));
        other->open();
        ETCDSCOPE_SOON(other->state() == Session::State::Open);
        Link &client = *other->firstLink();
        const auto put = [&client](const QByteArray &folder, int first, int count, const LeaseChoice &lease) {
            Transaction writes;
            for (int i = first; i < first + count; ++i)
                writes.success.emplace_back(
                    PutStep{folder + QByteArray::number(i), QByteArray(100, 'x'), lease});
            return awaited(client.keys().store().commit(writes)).ok();
        };

        beginStep();
        for (int first = 0; first < burstKeys; first += 100)
            QVERIFY(put("/jobs/", first, 100, LeaseChoice::detach()));
        m_end = now();
        expect({.kind = Kind::Burst, .key = "/jobs/", .count = burstKeys});
        awaitEvents();

        act([this] { member(0).etcdctl({"del", "--prefix", "/jobs/"}); });
        expect({.kind = Kind::LargeDeletion, .key = "/jobs/", .count = burstKeys});
        awaitEvents();

        constexpr qint64 seconds = 4;
        beginStep();
        for (int i = 0; i < leaseCount; ++i) {
            QVERIFY(awaited(client.leases()->grant(seconds, 1'000 + i)));
            QVERIFY(put("/nodes/", i, 1, LeaseChoice::attach(1'000 + i)));
        }
        m_begin += 1'000 * seconds;
        m_end = now() + 1'000 * seconds;
        expect({.kind = Kind::LeasesEnded, .key = "/nodes/", .count = leaseCount});
        awaitEvents();
    }

    void fillAndRecover()
    {
        QByteArray alarms;
        QByteArray revision;
        act([&] {
            bool fits = true;
            for (int i = 0; i < 100 && fits; ++i)
                member(m_leader).etcdctl({"put", "/blobs/one"}, QByteArray(1'000'000, 'x'), &fits);
            alarms = member(m_leader).etcdctl({"alarm", "list"});
            revision = QByteArray::number(fieldOfKey(member(m_leader), "/blobs/one", "ModRevision"));
        });
        QVERIFY(alarms.contains("NOSPACE"));
        expect({.kind = Kind::Burst, .key = "/blobs/", .isOptional = true});
        expect({.kind = Kind::AlarmRaised}); // once, however many members raise it
        expect({.kind = Kind::QuotaPassed});
        awaitEvents();
        const auto alarm = std::ranges::find(events(), Kind::AlarmRaised, &TimelineEvent::kind);
        for (const MemberState &one : state().members) {
            if (alarm != events().end() && alarm->member == one.member.name)
                QVERIFY(alarms.contains(QByteArray::number(one.member.id)));
        }

        act([&] { member(m_leader).etcdctl({"compact", "--physical", revision}); });
        expect({.kind = Kind::Compacted, .count = revision.toLongLong()});
        awaitEvents();

        act([this] { member(0).etcdctl({"defrag", "--cluster"}); });
        for (int i = 0; i < 3; ++i)
            expect({.kind = Kind::Defragmented, .member = nameOf(i)});
        awaitEvents();

        act([this] { member(0).etcdctl({"alarm", "disarm"}); });
        expect({.kind = Kind::AlarmCleared});
        awaitEvents();
    }

    void restore()
    {
        bool isRestored = false;
        act([&] {
            isRestored = m_cluster->restoreBackup(0);
            m_leader = m_cluster->leader();
        });
        QVERIFY(isRestored);
        expect({.kind = Kind::Restored});
        for (int i = 0; i < 3; ++i) {
            expect({.kind = Kind::MemberStopped, .member = nameOf(i), .isOptional = true});
            expect({.kind = Kind::MemberRestarted, .member = nameOf(i)});
        }
        expect({.kind = Kind::ConnectionLost, .isOptional = true});
        expect({.kind = Kind::LeaderLost, .isOptional = true});
        expect({.kind = Kind::LeaderChanged, .member = nameOf(m_leader), .isOptional = true});
        awaitEvents();
    }

    // --- the script's notes ---

    [[nodiscard]] static qint64 now() { return QDateTime::currentMSecsSinceEpoch(); }
    [[nodiscard]] static QString nameOf(int index) { return u"m%1"_s.arg(index + 1); }
    [[nodiscard]] EtcdServer &member(int index) const { return m_cluster->at(index); }
    [[nodiscard]] const std::vector<TimelineEvent> &events() const { return m_recorder->timeline().events(); }
    [[nodiscard]] std::vector<TimelineEvent> shownEvents() const
    {
        const TimelineSources sources{&m_recorder->timeline()};
        return excerptOf(sources, wholeSpanOf(sources), 1).events;
    }

    void beginStep()
    {
        ++m_step;
        m_begin = now();
    }
    void act(const std::function<void()> &work)
    {
        beginStep();
        m_operator.run(work);
        m_end = now();
    }
    /// The last step has caused this.
    void expect(Truth truth)
    {
        truth.step = m_step;
        truth.begin = m_begin;
        truth.end = m_end;
        m_truths.push_back(truth);
    }
    /// The next step waits for this one's events. Those that do not come are reported at the end.
    void awaitEvents()
    {
        const auto isSettled = [this](const Truth &truth) {
            return truth.step != m_step || truth.isOptional ||
                   std::ranges::any_of(shownEvents(),
                                       [&](const TimelineEvent &one) { return matches(one, truth); });
        };
        (void)QTest::qWaitFor([&] { return std::ranges::all_of(m_truths, isSettled); }, 20'000);
    }

    /// The tolerance is for the time that is shown. One end of its span can be a whole round further off.
    [[nodiscard]] static bool matches(const TimelineEvent &event, const Truth &truth)
    {
        return event.kind == truth.kind && event.source != TimelineEvent::Source::You &&
               (truth.member.isEmpty() || event.member == truth.member) &&
               (truth.key.isEmpty() || event.key.startsWith(truth.key)) &&
               (truth.count == 0 || event.count == truth.count) && event.latest >= truth.begin - 1'000 &&
               event.earliest != 0 &&
               (event.hasPreciseStartTime() ? event.time() : event.earliest) >= truth.begin - tolerance &&
               event.time() <= truth.end + tolerance;
    }

    /// Each event uses up one truth, so a second event for the same thing is a fault too.
    [[nodiscard]] QStringList compareWithTruth() const
    {
        QStringList faults;
        std::vector<Truth> left = m_truths;
        // A step can begin within the span of the one before. Then only the order of noticing is certain.
        std::vector<TimelineEvent> noticed = shownEvents();
        std::ranges::stable_sort(noticed, {}, &TimelineEvent::latest);
        int step = 0;
        for (const TimelineEvent &event : noticed) {
            const auto truth =
                std::ranges::find_if(left, [&](const Truth &one) { return matches(event, one); });
            if (truth == left.end()) {
                faults += u"Did not happen: "_s + describe(event);
                continue;
            }
            if (truth->step < step)
                faults += u"Out of order: "_s + describe(event);
            step = std::max(step, truth->step);
            left.erase(truth);
        }
        for (const Truth &truth : left) {
            if (!truth.isOptional)
                faults += u"Missing: "_s + describe({.kind = truth.kind,
                                                     .earliest = truth.begin,
                                                     .latest = truth.end,
                                                     .member = truth.member,
                                                     .key = truth.key,
                                                     .count = truth.count});
        }
        return faults;
    }

    [[nodiscard]] static QString describe(const TimelineEvent &event)
    {
        const auto time = [](qint64 moment) {
            return QDateTime::fromMSecsSinceEpoch(moment).toString(u"mm:ss.zzz");
        };
        const EventText text = EventText::of(event);
        return u"%1 to %2 %3: %4"_s.arg(time(event.earliest), time(event.latest), text.title, text.detail);
    }

    void savePicture(const QString &path)
    {
        w->window.findChild<QTabBar *>(QStringLiteral("window.tabBar"))->setCurrentIndex(0);
        QVERIFY(w->trigger("view.cluster") && w->trigger("timeline.show"));
        QTest::qWait(1'000);
        QVERIFY(w->window.grab().save(path));
    }

    OperatorThread m_operator;
    std::unique_ptr<EtcdCluster> m_cluster; // lives on the operator's thread
    TimelineRecorder *m_recorder = nullptr;
    std::vector<Truth> m_truths;
    int m_leader = -1;
    int m_step = 0;
    qint64 m_begin = 0; // of the last step
    qint64 m_end = 0;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestBadHour, QApplication)
#include "tst_badhour.moc"

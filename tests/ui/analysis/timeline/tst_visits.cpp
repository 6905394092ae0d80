// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/visitlog.h"
#include "core/base/files/storedfile.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/history/revisionslider.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/clocktext.h"

#include <QDir>
#include <QFile>
#include <QHelpEvent>
#include <QRandomGenerator>
#include <QTest>
#include <QThreadPool>
#include <QToolTip>

#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

SessionSettings savedSettings(const QUrl &url, const QByteArrayList &prefixes)
{
    SessionSettings settings{{.api = Profile::ApiChoice::V3, .prefixes = prefixes},
                             *EndpointSet::parse({url.toString()})};
    settings.profile = QUuid::createUuid();
    return settings;
}

} // namespace

/// The visits of a saved connection: their file, their judgement on real servers, and their marks.
class TestVisits : public QObject
{
    Q_OBJECT

    using enum Visit::History;

    /// A session with its visits, and the methods that it has called.
    struct Tab
    {
        Tab(const EtcdServer &server, const QString &path, const QByteArrayList &prefixes = {})
            : session(savedSettings(server.url(), prefixes))
        {
            observers.setVisitsPath(path);
            connect(&session, &Session::opened, &session, [this] { log = observers.visits(); });
            connect(&session.network(), &NetworkAccess::operationStarted, &session,
                    [this](const Operation &operation) { calls += operation.method; });
            session.open();
        }
        [[nodiscard]] LiveFeed &feed() const { return session.firstLink()->keys().feed(); }
        /// The keys are live, and the clock has its first sample of this session.
        [[nodiscard]] bool isReady() const
        {
            return log && log->areEarlierVisitsChecked() && feed().state() == LiveFeed::State::Live &&
                   hasSample();
        }
        [[nodiscard]] bool hasSample() const
        {
            return !feed().clock().marks().empty() && feed().clock().marks().back().notBeyondAt > begun;
        }
        [[nodiscard]] QList<Visit::History> verdicts() const
        {
            QList<Visit::History> list;
            for (const Visit &visit : log ? log->earlier() : std::vector<Visit>())
                list += visit.history;
            return list;
        }

        qint64 begun = QDateTime::currentMSecsSinceEpoch();
        QByteArrayList calls;
        Session session;
        SessionObservers observers{session};
        VisitLog *log = nullptr;
    };

    std::optional<QTemporaryDir> m_folder;
    std::optional<EtcdServer> m_server;
    std::optional<Tab> m_tab;

    [[nodiscard]] QString path() const { return m_folder->filePath(u"visits/a.visits"_s); }
    [[nodiscard]] static SavedVisits savedIn(const QString &path)
    {
        QThreadPool::globalInstance()->waitForDone();
        const Result<SavedVisits> saved = StoredFile::read(path, &SavedVisits::fromBytes);
        return saved ? *saved : SavedVisits();
    }
    void leave()
    {
        m_tab.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    void arrive(const QByteArrayList &prefixes = {})
    {
        leave();
        m_tab.emplace(*m_server, path(), prefixes);
        ETCDSCOPE_SOON(m_tab->isReady());
    }
    void put(int keys)
    {
        for (int i = 0; i < keys; ++i)
            m_server->etcdctl({"put", "/private/" + QByteArray::number(i), "hidden"});
    }

private slots:
    void initTestCase()
    {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nowhere"); // no keychain of whoever runs this
    }
    void init()
    {
        m_folder.emplace();
        m_server.emplace();
    }
    void cleanup() { leave(); }

    void aVisitIsRememberedAndDatesRevisions()
    {
        QVERIFY(m_server->start());
        put(2);
        arrive();
        QVERIFY(m_tab->log->isSavingToDisk() && m_tab->log->earlier().empty());
        QCOMPARE(savedIn(path()).visits.size(), 1); // as after a crash
        m_server->etcdctl({"del", "/private/1"});
        ETCDSCOPE_SOON(m_tab->feed().position().value == 4);
        const qint64 begun = m_tab->begun;
        leave();
        const qint64 left = QDateTime::currentMSecsSinceEpoch();
        put(1);
        const qint64 written = QDateTime::currentMSecsSinceEpoch();

        arrive();
        QCOMPARE(m_tab->verdicts(), {Same});
        const Visit visit = m_tab->log->earlier().front();
        QVERIFY(visit.revision == 4 && visit.keyCount == 1 && visit.time >= begun && visit.time <= left);
        const auto during = m_tab->feed().clock().timeOf(4);
        QVERIFY(during && during->earliest >= begun && during->latest <= left);
        const auto between = m_tab->feed().clock().timeOf(5);
        QVERIFY(between && between->earliest >= begun && between->earliest <= left &&
                between->latest >= written);

        arrive({"/private/"});
        QCOMPARE(m_tab->verdicts(), QList({Same, Same}));
        QVERIFY(!m_tab->log->earlier().front().keyCount);
        arrive({"/private/"});
        QVERIFY(m_tab->log->earlier().front().keyCount == 1);
        leave();
        const QByteArray bytes = *StoredFile::readBytes(path(), SavedVisits::maxBytes);
        QVERIFY(!bytes.contains("private") && !bytes.contains("hidden"));
#ifdef Q_OS_UNIX
        QVERIFY(!(QFile::permissions(path()) & (QFile::ReadGroup | QFile::ReadOther)));
#endif
    }

    void visitsAddNoRoundTrip()
    {
        QVERIFY(m_server->start());
        put(1);
        arrive();
        put(1);
        arrive();
        QCOMPARE(m_tab->verdicts(), {Same});
        QByteArrayList with = m_tab->calls;
        leave();

        // A session without any log. Both stop before the second status poll.
        Session plain(SessionSettings{{.api = Profile::ApiChoice::V3},
                                      *EndpointSet::parse({m_server->url().toString()})});
        QByteArrayList without;
        connect(&plain.network(), &NetworkAccess::operationStarted, &plain,
                [&without](const Operation &operation) { without += operation.method; });
        plain.open();
        ETCDSCOPE_SOON(plain.firstLink() && !plain.firstLink()->keys().feed().clock().marks().empty() &&
                       plain.firstLink()->keys().feed().clock().marks().back().notBeyondAt > 0);
        std::ranges::sort(with);
        std::ranges::sort(without);
        QCOMPARE(with, without);
        plain.network().disconnect(&plain);
    }

    void twoTabsKeepBothVisits()
    {
        QVERIFY(m_server->start());
        std::optional<Tab> other(std::in_place, *m_server, path());
        m_tab.emplace(*m_server, path());
        ETCDSCOPE_SOON(m_tab->isReady() && other->isReady());
        put(1);
        ETCDSCOPE_SOON(m_tab->feed().position().value == 2 && other->feed().position().value == 2);
        other.reset();
        arrive();
        QCOMPARE(m_tab->verdicts(), QList({Same, Same}));
        QVERIFY(m_tab->log->earlier()[0].revision == 2 && m_tab->log->earlier()[1].revision == 2);
    }

    void aRestoreIsFoundAndRemembered_data()
    {
        QTest::addColumn<int>("writes");
        QTest::addColumn<bool>("isBumped");
        QTest::newRow("behind the visit") << 0 << false;
        QTest::newRow("written up to the visit") << 2 << false;
        QTest::newRow("written past the visit") << 6 << false;
        QTest::newRow("bumped") << 0 << true;
    }
    void aRestoreIsFoundAndRemembered()
    {
        QFETCH(const int, writes);
        QFETCH(const bool, isBumped);
        QVERIFY(m_server->start());
        put(5);
        QVERIFY(m_server->saveBackup());
        put(2);
        arrive();
        leave();
        const bool hasFlag = !m_server->etcdctl({"version"}).contains("version: 3.4.");
        QVERIFY(m_server->restoreBackup(isBumped && hasFlag
                                            ? QStringList{u"--bump-revision=1000000"_s, u"--mark-compacted"_s}
                                            : QStringList()));
        if (isBumped && !hasFlag)
            QVERIFY(m_server->leapToRevision(1'000'000));
        put(writes);
        m_tab.emplace(*m_server, path());
        ETCDSCOPE_SOON(m_tab->log && m_tab->hasSample());
        m_tab->session.firstLink()->pulse().beat();
        ETCDSCOPE_SOON(m_tab->isReady());
        QCOMPARE(m_tab->verdicts(), {Restored});
        QVERIFY(!m_tab->feed().clock().timeOf(9));
        leave();
        QCOMPARE(savedIn(path()).visits.back().history, Restored);
        arrive();
        QCOMPARE(m_tab->verdicts(), QList({Same, Restored}));
    }

    void aRestoreEndsThePresentVisit()
    {
        QVERIFY(m_server->start());
        put(1);
        QVERIFY(m_server->saveBackup());
        arrive();
        put(1);
        arrive();
        QVERIFY(m_server->restoreBackup());
        ETCDSCOPE_SOON(m_tab->verdicts() == QList({Restored, Restored}) && m_tab->isReady());
        // The first status may come before the election. A visit that has no later one cannot be checked.
        StorePulse &pulse = m_tab->session.firstLink()->pulse();
        pulse.beat();
        ETCDSCOPE_SOON(pulse.status() && LogMark::canBeMadeFrom(*pulse.status()));
        arrive();
        QCOMPARE(m_tab->verdicts(), QList({Same, Restored, Restored}));
    }

    void neitherARestartNorAnotherClusterIsARestore()
    {
        QVERIFY(m_server->start());
        put(1);
        arrive();
        leave();
        put(2);
        m_server->etcdctl({"compact", "4"});
        m_server->kill();
        QVERIFY(m_server->restart());
        EtcdServer other;
        QVERIFY(other.start());
        m_tab.emplace(other, path());
        ETCDSCOPE_SOON(m_tab->isReady());
        QCOMPARE(m_tab->verdicts(), {OtherCluster});
        arrive();
        QCOMPARE(m_tab->verdicts(), QList({OtherCluster, Same}));
    }

    /// A thawed follower answers from old data at first.
    void aMemberThatLagsIsNoRestore()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        EtcdServer &follower = cluster.at((leader + 1) % 3);
        follower.freeze();
        for (int i = 0; i < 3; ++i)
            cluster.at(leader).etcdctl({"put", "/a", "1"});
        m_tab.emplace(cluster.at(leader), path());
        ETCDSCOPE_SOON(m_tab->isReady());
        leave();
        m_tab.emplace(follower, path());
        follower.thaw();
        ETCDSCOPE_SOON(m_tab->isReady() && m_tab->verdicts() == QList({Same}));
        leave();

        const LogMark mark{.revision = 100, .leastIndex = 150, .term = 5};
        const auto contradicts = [&mark](qint64 revision, qint64 index, quint64 term) {
            MemberStatus status;
            status.position = {revision};
            status.raftIndex = index;
            status.term = term;
            return mark.isContradictedBy(status);
        };
        QVERIFY(!contradicts(90, 120, 4) && !contradicts(100, 140, 4) && !contradicts(110, 160, 5));
        QVERIFY(contradicts(110, 159, 5) && contradicts(110, 900, 4));
    }

    void theFileKeepsTheNewestVisitsAndNoticesDamage()
    {
        QRandomGenerator random(testSeed(1));
        const auto number = [&random] { return random.bounded(qint64(1), qint64(1) << 50); };
        SavedVisits saved;
        for (qint64 time = 1; time <= 80; ++time) {
            SavedVisit visit;
            visit.revision = number();
            visit.time = time;
            visit.keyCount = time % 2 == 0 ? std::optional(number()) : std::nullopt;
            visit.clusterId = random.generate64();
            visit.first = {number(), number(), number()};
            visit.last = {number(), number(), number()};
            visit.log = {number(), number(), random.generate64()};
            saved.merge(visit, {});
            QByteArray bytes = saved.toBytes();
            const Result<SavedVisits> read = SavedVisits::fromBytes(bytes);
            QVERIFY(read && read->toBytes() == bytes);
            const SavedVisit &again = read->visits.front();
            QVERIFY(again.id == visit.id && again.revision == visit.revision &&
                    again.keyCount == visit.keyCount && again.clusterId == visit.clusterId &&
                    again.last.seenBy == visit.last.seenBy);
            QVERIFY(!SavedVisits::fromBytes(bytes.left(random.bounded(bytes.size()))));
            char &damaged = bytes[random.bounded(bytes.size())];
            damaged = char(~damaged);
            QVERIFY(!SavedVisits::fromBytes(bytes));
        }
        QVERIFY(saved.visits.size() == SavedVisits::maxVisits && saved.visits.back().time == 31);
    }

    void productionKeepsVisitsAndReportsABadFile()
    {
        QVERIFY(m_server->start());
        Profile profile;
        profile.name = u"live"_s;
        profile.endpoints = QStringList{m_server->url().toString()};
        profile.environment.kind = Environment::Kind::Production;
        profile.keepWork = false;
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        profile.id = store.add(profile);
        QVERIFY(store.saveNow());
        const QString file =
            m_folder->filePath(u"visits/%1.visits"_s.arg(profile.id.toString(QUuid::WithoutBraces)));
        CommandLine line;
        line.profile = profile.name;
        const auto run = [&](const QString &message) {
            const ProgramRun program(*m_folder, line);
            ETCDSCOPE_SOON(program.window->currentSession() &&
                           program.window->currentSession()->summary().level == SessionSummary::Level::Live &&
                           program.said().contains(message));
        };
        QVERIFY(StoredFile::write(file, "etcdscope visits 2\n"));
        run(u"visits are from a newer version"_s);
        QVERIFY(savedIn(file).visits.size() == 1 && QFile::exists(file + u".newer"_s));
        QVERIFY(StoredFile::write(file, "etcdscope visits 1\nbroken"));
        run(u"visits could not be read"_s);
        QVERIFY(savedIn(file).visits.size() == 1 && QFile::exists(file + u".damaged"_s));
        run({});
        QCOMPARE(savedIn(file).visits.size(), 2);

        const ProgramRun program(*m_folder, line);
        ETCDSCOPE_SOON(program.window->currentSession() &&
                       program.window->currentSession()->observers().visits());
        VisitLog &log = *program.window->currentSession()->observers().visits();
        ETCDSCOPE_SOON(log.earlier().size() == 2);
        profile.keepVisits = false;
        QVERIFY(store.replace(profile) && store.saveNow());
        ETCDSCOPE_SOON(!log.isSavingToDisk() && log.earlier().empty() && QFileInfo(file).dir().isEmpty());
    }

    void wideSpansAreSaidInMinutes()
    {
        const QDate today(2026, 12, 30);
        const auto at = [](int day, int hour, int minute) {
            return QDateTime(QDate(2026, 12, day), QTime(hour, minute, 13)).toMSecsSinceEpoch();
        };
        QCOMPARE(timesText({at(29, 18, 4), at(30, 9, 12)}, today), u"between Tue 18:04 and Wed 09:12");
        QCOMPARE(timesText({at(23, 18, 4), at(30, 9, 12)}, today), u"between 2026-12-23 18:04 and Wed 09:12");
        QCOMPARE(shortTimesText({at(30, 7, 4), at(30, 9, 12)}, today), u"07:04–09:12");
    }

    void theSliderMarksVisits()
    {
        const qint64 time = QDateTime(QDate(2020, 2, 3), QTime(18, 4)).toMSecsSinceEpoch();
        RevisionSlider slider(nullptr);
        slider.resize(548, slider.height()); // the line has 500 pixels, from 24 on
        slider.present({.oldest = 1, .newest = 10'001}, 10'001, {});
        slider.setVisits({{.revision = 9'000, .time = time, .history = Restored},
                          {.revision = 5'003, .time = time},
                          {.revision = 700, .time = time}});
        slider.show();
        QTest::keyClick(&slider, Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(slider.revision(), 5'003);
        QVERIFY(slider.accessibleDescription().contains(u"Visit: 2020-02-03 18:04"));
        for (int i = 0; i < 2; ++i)
            QTest::keyClick(&slider, Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(slider.revision(), 700);
        const QPoint mark(24 + 252, slider.height() / 2);
        QTest::mouseClick(&slider, Qt::LeftButton, {}, mark);
        QCOMPARE(slider.revision(), 5'003);
        QHelpEvent help(QEvent::ToolTip, mark, slider.mapToGlobal(mark));
        QCoreApplication::sendEvent(&slider, &help);
        QVERIFY(QToolTip::text().contains(u"2020-02-03 18:04"));
        QToolTip::hideText();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestVisits, QApplication)
#include "tst_visits.moc"

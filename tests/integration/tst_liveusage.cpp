// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/estimatedusage.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"

#include <QCoreApplication>
#include <QSignalSpy>
#include <QTest>

#include <cstdlib>
#include <functional>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestLiveUsage final : public QObject
{
    Q_OBJECT

    using Kind = UsageCulprit::Kind;

    /// Starts a server, and a session that writes the story.
    [[nodiscard]] bool begin(QStringList arguments = {})
    {
        // The sizes in a status follow a write only when etcd commits.
        arguments << u"--backend-batch-interval=5ms"_s;
        m_server.emplace(EtcdOptions{.arguments = arguments});
        if (!m_server->start())
            return false;
        m_writer.emplace(settingsFor({m_server->url()}));
        m_writer->open();
        return QTest::qWaitFor([this] { return isLive(*m_writer); }, 30'000);
    }

    [[nodiscard]] KeyStore &store() { return m_writer->firstLink()->keys().store(); }
    [[nodiscard]] Maintenance &maintenance() { return *m_writer->firstLink()->maintenance(); }
    [[nodiscard]] Position newest() { return awaited(store().get("x"))->position; }

    [[nodiscard]] bool commit(size_t count, size_t atOnce,
                              const std::function<std::vector<Step>(size_t)> &steps)
    {
        return bool(awaited(forEachCall(count, atOnce, this, [this, steps](size_t i) {
            return withoutValue(store().commit({.conditions = {}, .success = steps(i), .failure = {}}));
        })));
    }

    [[nodiscard]] bool rewrite(const QByteArray &key, size_t times, qsizetype size)
    {
        return commit(times, 8, [=](size_t) {
            return std::vector<Step>{PutStep{key, QByteArray(size, 'v'), LeaseChoice::detach()}};
        });
    }

    [[nodiscard]] bool fill(const QByteArray &prefix, size_t hundreds, qsizetype size)
    {
        return commit(hundreds, 4, [=](size_t i) {
            std::vector<Step> steps;
            for (size_t key = i * 100; key < (i + 1) * 100; ++key)
                steps.emplace_back(PutStep{prefix + QByteArray::number(quint64(key) + 100'000),
                                           QByteArray(size, 'v'), LeaseChoice::detach()});
            return steps;
        });
    }

    [[nodiscard]] bool remove(const QByteArray &prefix)
    {
        return commit(1, 1, [=](size_t) { return std::vector<Step>{RemoveStep{KeyRange::prefix(prefix)}}; });
    }

    [[nodiscard]] bool compact(Position to) { return bool(awaited(maintenance().compact(to, true))); }

    /// A hash makes etcd commit, which also releases the pages of former commits.
    [[nodiscard]] MemberStatus settled()
    {
        for (int i = 0; i < 3; ++i)
            (void)awaited(maintenance().hashDatabase({m_server->url()}));
        return *awaited(maintenance().status());
    }

    /// Opens the session that looks. It has seen no write so far.
    [[nodiscard]] bool look(const std::function<void(SessionSettings &)> &adjust = {})
    {
        SessionSettings settings = settingsFor({m_server->url()});
        if (adjust)
            adjust(settings);
        m_session.emplace(settings);
        connect(&*m_session, &Session::opened, this,
                [this] { m_usage = std::make_unique<SessionUsage>(*m_session); });
        connect(&m_session->network(), &NetworkAccess::operationStarted, this, [this](const Operation &call) {
            if (!call.isAutomatic || (call.key != QByteArray(1, '\0') && call.key != "health")) // no data
                m_calls += call.method;
        });
        m_session->open();
        return QTest::qWaitFor([this] { return isLive(*m_session); }, 30'000);
    }

    [[nodiscard]] bool surveyed()
    {
        const auto hasEnded = [this] { return !m_usage->survey() || !m_usage->survey()->isActive(); };
        if (QTest::qWaitFor(hasEnded, 60'000) && m_usage->survey() && m_usage->survey()->error())
            qWarning() << m_usage->survey()->error()->toString();
        return !m_usage->survey() && m_usage->unfilteredReport();
    }

    [[nodiscard]] bool estimated()
    {
        m_usage->refresh();
        return surveyed();
    }

    [[nodiscard]] static bool addsUp(const UsageRow &row)
    {
        UsageFigures sum;
        for (const UsageRow &child : row.children) {
            if (!addsUp(child))
                return false;
            sum += child.figures;
        }
        return row.children.empty() || sum == row.figures;
    }

    [[nodiscard]] static bool fits(const UsageReport &report)
    {
        return addsUp(report.root) && report.root.figures == report.total &&
               report.total.storedBytes() + report.freeBytes.value_or(0) <= report.fileBytes;
    }

    [[nodiscard]] bool tell(const QByteArray &story)
    {
        if (story == "hot key")
            return fill("/blob/", 3, 2'000) && rewrite("/app/hot", 300, 20'000);
        if (story == "hot key after a compaction") {
            return fill("/blob/", 3, 2'000) && rewrite("/app/hot", 2'000, 10) && compact(newest()) &&
                   rewrite("/app/hot", 300, 20'000);
        }
        if (story == "hot key that is small now")
            return fill("/blob/", 3, 2'000) && rewrite("/app/hot", 300, 20'000) && rewrite("/app/hot", 1, 1);
        if (story == "deleted keys") {
            return fill("/app/", 6, 300) && fill("/zoo/", 6, 300) && fill("/jobs/", 60, 1'000) &&
                   remove("/jobs/") && rewrite("/app/x", 20, 10);
        }
        if (story == "queue") {
            return fill("/app/", 6, 300) && commit(800, 1, [](size_t i) {
                       const QByteArray key = "/jobs/" + QByteArray::number(quint64(i / 2)) + "/state";
                       return std::vector<Step>{
                           i % 2 ? Step(RemoveStep{KeyRange::single(key)})
                                 : Step(PutStep{key, QByteArray(15'000, 'v'), LeaseChoice::detach()})};
                   });
        }
        if (story == "small keys")
            return fill("/blob/", 1, 3'000) && fill("/marks/", 300, 1);
        return fill("/app/", 3, 300) && fill("/jobs/", 60, 1'000) && remove("/jobs/") && compact(newest());
    }

private slots:
    void cleanup()
    {
        m_usage.reset();
        m_session.reset();
        m_writer.reset();
        m_server.reset();
        m_calls.clear();
    }

    void theCulpritComesFirstAndTheGainHolds_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QByteArray>("name");
        QTest::newRow("hot key") << int(Kind::OldRevisions) << "/app/hot"_ba;
        QTest::newRow("hot key after a compaction") << int(Kind::OldRevisions) << "/app/hot"_ba;
        QTest::newRow("hot key that is small now") << int(Kind::OldRevisions) << "/app/hot"_ba;
        QTest::newRow("deleted keys") << int(Kind::DeletedKeys) << "/jobs/"_ba;
        QTest::newRow("queue") << int(Kind::DeletedKeys) << "/jobs/"_ba;
        QTest::newRow("small keys") << int(Kind::ManyKeys) << "/marks/"_ba;
        QTest::newRow("free list") << int(Kind::FreePages) << QByteArray();
    }

    void theCulpritComesFirstAndTheGainHolds()
    {
        QFETCH(int, kind);
        QFETCH(QByteArray, name);
        QVERIFY(begin() && tell(QTest::currentDataTag()));
        const MemberStatus before = settled();
        QVERIFY(look());
        m_calls.clear();
        QVERIFY(estimated());
        const UsageReport report = *m_usage->unfilteredReport();
        QCOMPARE(int(m_usage->largestSpaceConsumer().kind), kind);
        QCOMPARE(m_usage->largestSpaceConsumer().name, name);
        QCOMPARE(m_usage->largestSpaceConsumer().isFolder, name.endsWith('/'));
        QVERIFY(!report.isExact && !report.isPartial && fits(report));
        QCOMPARE(report.fileBytes, before.databaseSize);
        QVERIFY(!m_calls.contains("etcdserverpb.Watch/Watch") &&
                !m_calls.contains("etcdserverpb.Maintenance/Snapshot"));
        QVERIFY2(m_calls.count("etcdserverpb.KV/Range") < 120, m_calls.join(' ').constData());

        if (report.oldest < report.at)
            QVERIFY(compact(report.at));
        QVERIFY(awaited(maintenance().defragment({m_server->url()})));
        const qint64 freed = before.databaseSize - settled().databaseSize;
        const qint64 predicted = report.fileBytes - report.sizeAfterDefragmenting(report.at.value).value();
        QVERIFY2(std::abs(predicted - freed) <= std::max(freed / 10, report.fileBytes / 50),
                 qPrintable(u"%1 predicted, %2 freed"_s.arg(predicted).arg(freed)));
    }

    void aDeletedKeyThatLivedLongStandsForNoOthers()
    {
        QVERIFY(begin() && fill("/app/", 3, 300));
        for (int i = 0; i < 40; ++i) {
            QVERIFY(rewrite("/jobs/" + QByteArray::number(i), 1, 200'000) && remove("/jobs/") &&
                    rewrite("/beat", 18, 50));
            QVERIFY(i != 10 || rewrite("/upload/a", 1, 300'000));
            QVERIFY(i != 30 || remove("/upload/"));
        }
        (void)settled();
        QVERIFY(look() && estimated());
        const UsageCulprit culprit = m_usage->largestSpaceConsumer();
        QVERIFY2(culprit.kind == Kind::Unexplained || culprit.name == "/jobs/", culprit.name.constData());
    }

    void aDefragmentationRightAfterACompactionIsPredicted()
    {
        QVERIFY(begin() && fill("/app/", 3, 300) && rewrite("/hot", 60, 100'000) && compact(newest()));
        const qint64 before = settled().databaseSize;
        QVERIFY(look() && estimated() && awaited(maintenance().defragment({m_server->url()})));
        const qint64 freed = before - settled().databaseSize;
        const qint64 predicted =
            before - m_usage->unfilteredReport()->sizeAfterDefragmenting().value_or(before);
        QVERIFY2(std::abs(predicted - freed) <= freed / 10,
                 qPrintable(u"%1 predicted, %2 freed"_s.arg(predicted).arg(freed)));
    }

    void theGainFollowsTheRevision()
    {
        QVERIFY(begin() && rewrite("/early", 100, 30'000));
        const Position between = newest();
        QVERIFY(rewrite("/late", 400, 100));
        const qint64 before = settled().databaseInUse;
        QVERIFY(look() && estimated() && compact(between));
        for (int i = 0; i < 3; ++i) // etcd counts the freed pages as used until it writes again
            QVERIFY(rewrite("/late", 1, 100) && settled().databaseInUse > 0);
        const qint64 freed = before - settled().databaseInUse;
        const qint64 predicted = m_usage->unfilteredReport()->compactionGain(between.value + 8);
        QVERIFY2(std::abs(predicted - freed) <= freed / 10,
                 qPrintable(u"%1 predicted, %2 freed"_s.arg(predicted).arg(freed)));
    }

    void versionsBeforeTheOldestRevisionDoNotCount_data()
    {
        QTest::addColumn<bool>("isGateway");
        QTest::newRow("gRPC") << false;
        QTest::newRow("gateway") << true;
    }

    void versionsBeforeTheOldestRevisionDoNotCount()
    {
        QFETCH(bool, isGateway);
        QVERIFY(begin());
        for (int round = 0; round < 5; ++round) {
            QVERIFY(fill("/app/", 3, 100));
            if (round == 2) // deleted keys between neighbours take several pages
                QVERIFY(fill("/app/100150/", 12, 1) && compact(newest()) && remove("/app/100150/"));
        }
        (void)settled();
        QVERIFY(look([=](SessionSettings &settings) {
            settings.transport = isGateway ? Transport::Gateway : Transport::Grpc;
            settings.loadMode = LoadMode::OnDemand;
        }));
        // Without a size nothing is scaled, and no deleted key is looked for.
        const auto survey = estimateUsage(m_session->firstLink()->keys(), {.ranges = KeyRange::all()});
        ETCDSCOPE_SOON(!survey->isActive());
        QVERIFY(survey->report());
        QCOMPARE(survey->report()->total.keys, 300);
        QCOMPARE(survey->report()->total.oldRevisions, 600);
        QCOMPARE(survey->report()->total.oldBytes, 60'000);
        QCOMPARE(survey->report()->fileBytes, 0);
    }

    void theHistoryShrinksToWhatIsInUse()
    {
        QVERIFY(begin());
        for (int round = 0; round < 20; ++round)
            QVERIFY(fill("/grown/", 1, round < 19 ? 1 : 10'000));
        const MemberStatus status = settled();
        QVERIFY(look() && estimated());
        const UsageReport &report = *m_usage->unfilteredReport();
        QVERIFY(fits(report));
        QCOMPARE(report.fileBytes, status.databaseSize);
        QCOMPARE(report.total.currentBytes, 1'000'000);
        QCOMPARE(report.total.oldRevisions, 1'900);
    }

    void aCompactionMeanwhileMakesItBeginAgain()
    {
        QVERIFY(begin() && rewrite("/hot", 50, 1'000) && look());
        int starts = 0;
        const auto compactAfterTheSpan = [&] {
            ++starts;
            m_server->etcdctl({"put", "/hot", "v"});
            m_server->etcdctl({"compact", QByteArray::number(51 + starts)});
            return maintenance().status();
        };
        const auto survey = estimateUsage(m_session->firstLink()->keys(),
                                          {.ranges = KeyRange::all(), .askMember = compactAfterTheSpan});
        ETCDSCOPE_SOON(!survey->isActive());
        QVERIFY(survey->report());
        QCOMPARE(starts, 4);
        QCOMPARE(survey->report()->total.currentBytes, 1);
        QVERIFY(survey->report()->total.oldRevisions <= 1);
    }

    void aFullClusterNamesItsCulprit()
    {
        QVERIFY(begin({u"--quota-backend-bytes=3000000"_s}) && rewrite("/app/hot", 5, 10) &&
                compact(newest()));
        ETCDSCOPE_SOON(!rewrite("/app/hot", 8, 20'000));
        QVERIFY(m_server->etcdctl({"alarm", "list"}).contains("NOSPACE"));
        QVERIFY(look() && estimated());
        QCOMPARE(m_usage->largestSpaceConsumer().name, "/app/hot");
    }

    void aUserGetsTheFiguresOfTheKeysHeMayRead()
    {
        QVERIFY(begin() && rewrite("/app/hot", 20, 1'000) && rewrite("/secret/hot", 100, 20'000));
        (void)settled();
        EtcdAccounts accounts(*m_server);
        QVERIFY(accounts.addRole("app", "/app/") && accounts.add("alice", "pw", "app") && accounts.enable());
        m_session.emplace([this] {
            SessionSettings settings = settingsFor({m_server->url()});
            settings.login = {u"alice"_s, u"pw"_s};
            return settings;
        }());
        connect(&*m_session, &Session::opened, this, [this] {
            m_usage = std::make_unique<SessionUsage>(*m_session);
            m_usage->refresh(); // before the rights are known
        });
        m_session->open();
        ETCDSCOPE_SOON(m_usage && m_usage->unfilteredReport());
        const UsageReport &report = *m_usage->unfilteredReport();
        QCOMPARE(m_usage->largestSpaceConsumer().kind, Kind::Uncounted);
        QVERIFY(report.isPartial && report.ranges == KeyRanges(KeyRange::prefix("/app/")));
        QCOMPARE(report.total.currentBytes, 1'000);
        QCOMPARE(report.total.oldBytes, 19'000);
        QVERIFY(report.compactionGain(report.at.value) < 40'000); // the other keys may all be current

        const auto survey = estimateUsage(m_session->firstLink()->keys(),
                                          {.ranges = KeyRanges::prefixes({"/a/", "/app/", "/secret/"})});
        ETCDSCOPE_SOON(!survey->isActive());
        QVERIFY(survey->report() && survey->report()->ranges == report.ranges);

        m_usage->measureUsageFromSnapshot();
        QVERIFY(!surveyed());
        QCOMPARE(m_usage->survey()->error().value().kind, ErrorKind::PermissionDenied);
    }

    void aRequestUsesTheMeasuredSnapshotUntilARefresh()
    {
        QVERIFY(begin() && rewrite("/app/hot", 20, 1'000) && fill("/blob/", 1, 100) && look());
        (void)settled();
        const UsageRequest byLevel{.grouping = {.kind = UsageGrouping::Kind::Level}};
        m_usage->refresh();
        m_usage->setRequest(byLevel);
        QVERIFY(surveyed());
        QVERIFY(m_usage->unfilteredReport()->request.hasNoFilterOrGrouping() &&
                m_usage->shownReport()->request == byLevel);
        QCOMPARE(m_usage->shownReport()->root.children.size(), 2U);

        m_usage->measureUsageFromSnapshot();
        QVERIFY(m_session->jobs().isRunning(Job::Type::Usage));
        QVERIFY(surveyed() && m_usage->unfilteredReport()->isExact && m_usage->shownReport()->isExact);
        m_calls.clear();
        m_usage->setRequest({.grouping = {.kind = UsageGrouping::Kind::Level, .level = 2}});
        QVERIFY(surveyed() && m_usage->shownReport()->isExact);
        QCOMPARE(m_usage->shownReport()->request.grouping.level, 2);
        QVERIFY(!m_calls.contains("etcdserverpb.KV/Range") &&
                !m_calls.contains("etcdserverpb.Maintenance/Snapshot"));

        m_usage->setRequest({});
        QVERIFY(!m_usage->survey() && m_usage->shownReport() == m_usage->unfilteredReport());
        m_usage->refresh();
        m_usage->survey()->stop();
        QVERIFY(m_usage->survey()->state() == Job::State::Stopped && m_usage->unfilteredReport()->isExact);
        QVERIFY(estimated() && !m_usage->unfilteredReport()->isExact);
    }

    void itCountsWritesButReadsOnlyWhenAsked()
    {
        QVERIFY(begin() && rewrite("/before", 5, 10) && look());
        m_calls.clear();
        QVERIFY(rewrite("/app/hot", 20, 1'000));
        const QSignalSpy ticks(m_usage.get(), &SessionUsage::liveStatisticsUpdated);
        ETCDSCOPE_SOON(ticks.size() >= 2 && m_usage->memberWithLargestDatabase());
        QVERIFY(m_usage->rates()->of("/app/hot", false, steadyNow()).now.writes > 0);
        QCOMPARE(m_usage->rates()->of("/before", false, steadyNow()).now.writes, 0.0);
        QVERIFY(!m_usage->unfilteredReport() && !m_calls.contains("etcdserverpb.KV/Range"));

        (void)settled();
        m_usage->refreshIfStale();
        QVERIFY(surveyed());
        const auto first = m_usage->unfilteredReport();
        QCOMPARE(m_usage->lastCompaction(), 0);
        QVERIFY(compact(newest()));
        m_usage->refreshIfStale();
        ETCDSCOPE_SOON(m_usage->unfilteredReport() != first);
        QVERIFY(m_usage->lastCompaction() > 0);
        QCOMPARE(m_usage->unfilteredReport()->total.oldRevisions, 0);
    }

private:
    std::optional<EtcdServer> m_server;
    std::optional<Session> m_writer;
    std::optional<Session> m_session;
    std::unique_ptr<SessionUsage> m_usage;
    QByteArrayList m_calls;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLiveUsage, QCoreApplication)
#include "tst_liveusage.moc"

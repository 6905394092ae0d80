// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/bulkjob.h"
#include "tests/integration/clustercontents.h"
#include "tests/integration/storefixture.h"
#include "tests/support/otherclient.h"
#include "tests/support/seeds.h"
#include "tests/support/tcprelay.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QThreadPool>

#include <csignal>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Interrupts each bulk job at a seeded point, and then resumes or undoes it. etcdctl is the judge: no key
/// outside the preview changes, and every count that a page would show is right.
class TestBulkFaults : public QObject
{
    Q_OBJECT

    using Contents = BulkJob::Contents;
    static constexpr int keyCount = 2'500; // several parts of a copy, and more batches than are in flight
    static constexpr int v2KeyCount = 150; // each is a request of its own

private slots:
    void cleanup()
    {
        m_job.reset();
        QThreadPool::globalInstance()->waitForDone();
        m_balancer.reset();
        m_server.reset();
        m_otherCluster.reset();
        m_transport = u"gRPC"_s;
    }

    void oneCaseOfEachFault_data()
    {
        addColumns();
        addCase("delete", "restore", 0, "resume");
        addCase("import", "kill", 1'200, "undo and resume");
        addCase("copy", "kill and restore", 1'200, "resume");
        addCase("rename", "restart", 700, "resume");
        addCase("apply", "compact", 300, "undo");
        addCase("import", "switch and drop", 100, "resume", availableTransports().last());
    }
    void oneCaseOfEachFault() { playCase(); }

    void everyJobWithEveryFault_data()
    {
        addColumns();
        QRandomGenerator random(testSeed(1));
        const std::array sequels{"resume", "undo", "undo and resume"};
        for (const char *kind : {"delete", "rename", "replace", "import", "copy", "apply", "undo"}) {
            for (const char *fault : {"kill", "restart", "compact", "restore"}) {
                const int point = random.bounded(5) == 0 ? 0 : 1 + random.bounded(keyCount);
                addCase(kind, fault, point,
                        sequels.at(random.bounded(QLatin1String(kind) == "undo"_L1 ? 2 : 3)));
            }
        }
        addCase("import", "kill and restore", 1 + random.bounded(keyCount), "resume");
        for (const char *transport : availableTransports()) {
            const bool overV2 = QLatin1String(transport) == "v2"_L1;
            const int keys = overV2 ? v2KeyCount : keyCount;
            for (const char *kind : {"delete", "rename", "replace", "import", "copy", "apply", "undo"}) {
                const int point = random.bounded(5) == 0 ? 0 : 1 + random.bounded(keys);
                // gRPC stays on its one connection until that is dropped.
                const bool drops = QLatin1String(transport) == "gRPC"_L1 || random.bounded(2) == 0;
                if (!overV2 || QLatin1String(kind) != "rename"_L1) // this rename needs transactions
                    addCase(kind, drops ? "switch and drop" : "switch", point, "resume", transport);
            }
        }
    }
    void everyJobWithEveryFault() { playCase(); }

    /// Without a feed, nothing reports that the history was replaced.
    void aRangeDeleteSparesOlderKeysThatCameBack()
    {
        prepare(u"delete"_s);
        QVERIFY(m_job->open() && m_job->preview());
        m_job->keys().feed().stop();
        restore();
        m_job->start();
        QVERIFY(BulkJob::waitFor([this] { return m_job->job()->state() == Job::State::Finished; }));
        Contents expected = m_backup;
        std::erase_if(expected, [](const auto &one) { return one.second.startsWith("old"); });
        QCOMPARE(differences(contents(), expected), 0);
        QCOMPARE(m_job->reportedCount(), keyCount);
        QCOMPARE(m_job->keys().bulk().current()->createdMeanwhile(), 200);
    }

    void aResumedCopyLeavesLaterChangesAlone()
    {
        prepare(u"copy"_s);
        QVERIFY(m_job->open() && m_job->preview());
        startUntil(1'200, [this] { m_job->job()->stop(); });
        QVERIFY(m_job->comesToRest());
        m_server->etcdctl({"put", "/l/10001", "theirs"});
        m_server->etcdctl({"del", "/l/10010"}); // it existed before the copy
        m_server->etcdctl({"del", "/l/10002"});
        QVERIFY(m_job->complete());
        m_after["/l/10001"] = "theirs";
        m_after.erase("/l/10010");
        QCOMPARE(differences(contents(), m_after), 0);
        QCOMPARE(m_job->reportedCount(), keyCount - 2);
    }

    /// The program that the other functions start and kill.
    void writeUntilKilled()
    {
        const QStringList task = qEnvironmentVariable("ETCDSCOPE_TEST_KILL").split(u'\n');
        if (task.size() != 4)
            QSKIP("only the other functions call this");
        m_job.emplace(task[0], settingsOver(m_transport, QUrl(task[1])), task[2]);
        QVERIFY(m_job->open() && m_job->preview() && awaited(m_job->keys().workKeeper()->save()));
        startUntil(task[3].toInt(), [] { (void)std::raise(SIGKILL); });
    }

private:
    static void addColumns()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("fault");
        QTest::addColumn<int>("point");
        QTest::addColumn<QString>("sequel");
        QTest::addColumn<QString>("transport");
    }
    static void addCase(const char *kind, const char *fault, int point, const char *sequel,
                        const char *transport = "gRPC")
    {
        QTest::addRow("%s over %s, %s at %d, %s", kind, transport, fault, point, sequel)
            << QString::fromLatin1(kind) << QString::fromLatin1(fault) << point << QString::fromLatin1(sequel)
            << QString::fromLatin1(transport);
    }

    [[nodiscard]] bool isV2() const { return m_transport == u"v2"; }
    [[nodiscard]] Contents contents() const { return clusterContents(*m_server, isV2()); }

    static std::optional<QByteArray> valueIn(const Contents &keys, const QByteArray &key)
    {
        const auto found = keys.find(key);
        return found == keys.end() ? std::nullopt : std::optional(found->second);
    }

    /// The number of keys that are as in neither `one` nor `other`.
    static qint64 differences(const Contents &now, const Contents &one, const Contents &other)
    {
        Contents all = now;
        all.insert(one.begin(), one.end());
        return std::ranges::count_if(all, [&](const auto &entry) {
            const auto value = valueIn(now, entry.first);
            return value != valueIn(one, entry.first) && value != valueIn(other, entry.first);
        });
    }
    static qint64 differences(const Contents &now, const Contents &wanted)
    {
        return differences(now, wanted, wanted);
    }

    void startWith(std::optional<EtcdServer> &server,
                   const std::vector<std::pair<QByteArray, QByteArray>> &keys) const
    {
        server.emplace(isV2() ? v2Options() : EtcdOptions());
        QVERIFY(server->start());
        if (isV2()) {
            V2Fixture writer;
            writer.open({server->url()});
            for (const auto &[key, value] : keys)
                writer.put(key, value);
            return;
        }
        StoreFixture writer;
        QVERIFY(writer.open(server->url()) && writer.put(keys) && server->saveBackup());
        server->etcdctl({"del", "--prefix", "/k/10500/"});
    }

    /// The backup has 200 more keys among those of the job, which are deleted before the preview. The other
    /// cluster gets the same writes, so that the comparisons of the job would hold there.
    void prepare(const QString &kind, bool hasOtherCluster = false)
    {
        m_folder.emplace();
        std::vector<std::pair<QByteArray, QByteArray>> keys{{isV2() ? "/j" : "/k", "beside"},
                                                            {"/k0", "beside"}};
        QFile file(m_folder->filePath(u"keys.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int i = 0; i < 200 && !isV2(); ++i)
            keys.emplace_back("/k/10500/" + QByteArray::number(i), "deleted earlier");
        for (int i = 10'000; i < 10'000 + (isV2() ? v2KeyCount : keyCount); ++i) {
            const QByteArray name = QByteArray::number(i);
            const QByteArray value = "old" + name + QByteArray(1'000, 'x');
            keys.emplace_back("/k/" + name, value);
            const QJsonObject line{{u"key"_s, QString::fromLatin1("/k/" + name)},
                                   {u"value"_s, QString::fromLatin1(value)}};
            file.write(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n');
            if (i % 10 == 0)
                keys.emplace_back("/l/" + name, "to be overwritten");
        }
        startWith(m_server, keys);
        QUrl address = m_server->url();
        if (hasOtherCluster) {
            startWith(m_otherCluster, keys);
            address.setPort(m_balancer.emplace(m_server->port()).port());
        }
        m_before = contents();
        m_after = BulkJob::resultOf(kind, m_before);
        if (kind == u"undo")
            m_before = BulkJob::resultOf(u"delete"_s, m_before);
        m_backup = Contents(keys.begin(), keys.end());
        m_job.emplace(kind, settingsOver(m_transport, address), m_folder->path());
    }

    /// Another client then writes, so that the cluster is past the revision of the preview.
    void restore()
    {
        QVERIFY(m_server->restoreBackup());
        for (int i = 0; i < 3; ++i)
            m_server->etcdctl({"put", "other", "client"});
    }

    /// Calls `interrupt` when `point` keys are written. With 0, that is between the preview and the start.
    void startUntil(int point, const std::function<void()> &interrupt)
    {
        bool isInterrupted = point == 0;
        if (isInterrupted)
            interrupt();
        const QObject context;
        const Journal &journal = m_job->keys().journal();
        connect(&journal, &Journal::added, &context, [&](quint64 run) {
            if (journal.find(run)->summary().keys() >= point && !std::exchange(isInterrupted, true))
                interrupt();
        });
        m_job->start();
        QVERIFY(BulkJob::waitFor([&] { return isInterrupted; }));
    }

    void killProgram(const QString &kind, int point)
    {
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(
            u"ETCDSCOPE_TEST_KILL"_s,
            QStringList{kind, m_server->url().toString(), m_folder->path(), QString::number(point)}.join(
                u'\n'));
        program.setProcessEnvironment(environment);
        program.start(QCoreApplication::applicationFilePath(), {u"tst_bulkfaults"_s, u"writeUntilKilled"_s});
        QVERIFY(program.waitForFinished(120'000));
        QVERIFY2(program.exitStatus() == QProcess::CrashExit && program.exitCode() == SIGKILL,
                 program.readAllStandardOutput().constData());
        m_server->etcdctl({"put", "other", "client"}); // it is applied after the requests that were under way
    }

    void compact()
    {
        const QByteArray answer = m_server->etcdctl({"put", "other", "client", "-w", "json"});
        const qint64 revision = QJsonDocument::fromJson(answer)[u"header"][u"revision"].toInteger();
        QVERIFY(m_server->etcdctl({"compact", QByteArray::number(revision)}).contains("compacted"));
    }

    /// Points the balancer at the other cluster, and back when the job has noticed that or has ended.
    void switchCluster(int point, bool dropsConnections)
    {
        const Contents theirs = clusterContents(*m_otherCluster, isV2());
        startUntil(point, [this, dropsConnections] {
            m_balancer->setTargets({m_otherCluster->port()});
            if (dropsConnections)
                m_balancer->dropConnections();
        });
        Session &session = m_job->session();
        QVERIFY(BulkJob::waitFor([&] { return !m_job->job()->isActive() || session.isReadOnly(); }));
        if (point % 2 == 1) // the other cluster stays until the job has given up
            QVERIFY(BulkJob::waitFor([this] { return !m_job->job()->isActive(); }));
        QCOMPARE(differences(clusterContents(*m_otherCluster, isV2()), theirs), 0);
        m_balancer->setTargets({m_server->port()});
        m_balancer->dropConnections();
        QVERIFY(m_job->comesToRest());
        session.setReadOnly(false);
    }

    void causeFault(const QString &kind, const QString &fault, int point)
    {
        if (fault.startsWith(u"kill")) {
            killProgram(kind, point);
            if (fault.endsWith(u"restore"))
                restore();
            QVERIFY(m_job->open());
            return m_job->findLeftOver();
        }
        QVERIFY(m_job->open() && m_job->preview());
        if (fault.startsWith(u"switch"))
            return switchCluster(point, fault.endsWith(u"drop"));
        if (fault == u"compact")
            return startUntil(point, [this] { compact(); });
        startUntil(point, [this] { m_server->kill(); });
        if (fault == u"restore")
            return restore();
        if (point % 2 == 1) // the server stays away until the job has given up
            QVERIFY(BulkJob::waitFor([this] { return !m_job->job()->isActive(); }));
        QVERIFY(m_server->restart());
    }

    void judgeCount(const QString &kind, const Contents &from)
    {
        const Contents now = contents();
        QCOMPARE(differences(now, m_before, m_after), 0);
        const qint64 written = differences(now, from) / (kind == u"rename" ? 2 : 1);
        const qint64 reported = m_job->reportedCount().value_or(written);
        if (!isV2() || reported != written + 1) // v2 counts the job's directory too
            QCOMPARE(reported, written);
    }

    /// A job that had ended before the fault has reported the truth of its time.
    void judgeRestored(const QString &kind)
    {
        if (m_job->canResume())
            m_job->job()->resume();
        QVERIFY(m_job->comesToRest());
        QCOMPARE(differences(contents(), m_backup), 0);
        const bool hadEnded = m_job->job()->state() == Job::State::Finished;
        QVERIFY(!m_job->canResume());
        QVERIFY2(hadEnded || m_job->reportedCount().value_or(0) == 0, qPrintable(kind));
    }

    void playCase()
    {
        QFETCH(const QString, kind);
        QFETCH(const QString, fault);
        QFETCH(const int, point);
        QFETCH(const QString, sequel);
        QFETCH(const QString, transport);
        m_transport = transport;
        prepare(kind, fault.startsWith(u"switch"));
        causeFault(kind, fault, point);
        QVERIFY(!QTest::currentTestFailed() && m_job->comesToRest());
        if (fault.endsWith(u"restore"))
            return judgeRestored(kind);
        judgeCount(kind, m_before);
        const bool hadEnded = differences(contents(), m_after) == 0 && !m_job->canResume();
        if (sequel.startsWith(u"undo")) {
            QVERIFY(m_job->undo());
            QCOMPARE(differences(contents(), m_before), 0);
        }
        // Only a copy goes on after its undo. The other jobs start anew, as after no fault.
        if (hadEnded || sequel == u"undo" || (sequel != u"resume" && !m_job->isCopy()))
            return;
        const Contents from = m_job->canResume() ? m_before : contents();
        const bool wasResumed = m_job->canResume();
        if (!m_job->complete()) { // killed before its first write, a copy has no proof of the history
            QVERIFY(m_job->isCopy() && differences(contents(), m_before) == 0 && m_job->complete());
        }
        QCOMPARE(differences(contents(), m_after), 0);
        judgeCount(kind, from);
        if (wasResumed) {
            QVERIFY(m_job->undo());
            QCOMPARE(differences(contents(), m_before), 0);
        }
    }

    std::optional<QTemporaryDir> m_folder;
    QString m_transport = u"gRPC"_s;
    std::optional<EtcdServer> m_server;
    std::optional<EtcdServer> m_otherCluster;
    std::optional<TcpRelay> m_balancer;
    std::optional<BulkJob> m_job;
    Contents m_backup;
    Contents m_before;
    Contents m_after;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestBulkFaults, QCoreApplication)
#include "tst_bulkfaults.moc"

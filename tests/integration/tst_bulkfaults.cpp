// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/bulkjob.h"
#include "tests/integration/storefixture.h"
#include "tests/support/otherclient.h"
#include "tests/support/seeds.h"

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

private slots:
    void cleanup()
    {
        m_job.reset();
        QThreadPool::globalInstance()->waitForDone();
        m_server.reset();
    }

    void oneCaseOfEachFault_data()
    {
        addColumns();
        addCase("delete", "restore", 0, "resume");
        addCase("import", "kill", 1'200, "undo and resume");
        addCase("copy", "kill and restore", 1'200, "resume");
        addCase("rename", "restart", 700, "resume");
        addCase("apply", "compact", 300, "undo");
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
        m_job.emplace(task[0], QUrl(task[1]), task[2]);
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
    }
    static void addCase(const char *kind, const char *fault, int point, const char *sequel)
    {
        QTest::addRow("%s, %s at %d, %s", kind, fault, point, sequel)
            << QString::fromLatin1(kind) << QString::fromLatin1(fault) << point
            << QString::fromLatin1(sequel);
    }

    [[nodiscard]] Contents contents() const
    {
        const QByteArrayList lines = m_server->etcdctl({"get", "--prefix", "/"}).split('\n');
        Contents keys;
        for (qsizetype i = 0; i + 1 < lines.size(); i += 2)
            keys[lines[i]] = lines[i + 1];
        return keys;
    }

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

    /// The backup has 200 more keys among those of the job, which are deleted before the preview.
    void prepare(const QString &kind)
    {
        m_folder.emplace();
        m_server.emplace();
        QVERIFY(m_server->start());
        std::vector<std::pair<QByteArray, QByteArray>> keys{{"/k", "beside"}, {"/k0", "beside"}};
        QFile file(m_folder->filePath(u"keys.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int i = 0; i < 200; ++i)
            keys.emplace_back("/k/10500/" + QByteArray::number(i), "deleted earlier");
        for (int i = 10'000; i < 10'000 + keyCount; ++i) {
            const QByteArray name = QByteArray::number(i);
            const QByteArray value = "old" + name + QByteArray(1'000, 'x');
            keys.emplace_back("/k/" + name, value);
            const QJsonObject line{{u"key"_s, QString::fromLatin1("/k/" + name)},
                                   {u"value"_s, QString::fromLatin1(value)}};
            file.write(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n');
            if (i % 10 == 0)
                keys.emplace_back("/l/" + name, "to be overwritten");
        }
        StoreFixture writer;
        QVERIFY(writer.open(m_server->url()) && writer.put(keys) && m_server->saveBackup());
        m_server->etcdctl({"del", "--prefix", "/k/10500/"});
        m_before = contents();
        m_after = BulkJob::resultOf(kind, m_before);
        if (kind == u"undo")
            m_before = BulkJob::resultOf(u"delete"_s, m_before);
        m_backup = Contents(keys.begin(), keys.end());
        m_job.emplace(kind, m_server->url(), m_folder->path());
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
        if (const std::optional<qint64> reported = m_job->reportedCount())
            QCOMPARE(*reported, differences(now, from) / (kind == u"rename" ? 2 : 1));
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
        prepare(kind);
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
    std::optional<EtcdServer> m_server;
    std::optional<BulkJob> m_job;
    Contents m_backup;
    Contents m_before;
    Contents m_after;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestBulkFaults, QCoreApplication)
#include "tst_bulkfaults.moc"

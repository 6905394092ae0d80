// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/channelprobe.h"
#include "core/client/v3/v3keystore.h"
#include "core/coordination/leasecontents.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/stage/staging.h"
#include "core/edit/writes/storage/writeaheadfile.h"
#include "core/transfer/copyrun.h"
#include "core/transfer/survey.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/fulldisk.h"
#include "tests/support/journalentries.h"
#include "tests/support/otherclient.h"
#include "tests/support/putonstage.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QThreadPool>

#include <algorithm>
#include <csignal>
#include <cstdio>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int killedKeys = 140; // more than one transaction takes

/// Kills its process at a given step. Each request that writes has two: before it leaves, and when its answer
/// has come but was not seen yet.
class DyingStore final : public KeyStore
{
public:
    DyingStore(std::shared_ptr<Channel> channel, int step)
        : m_store(std::move(channel))
        , m_stepsLeft(step)
    {
    }

    [[nodiscard]] Api api() const override { return m_store.api(); }
    [[nodiscard]] StoreFeatures features() const override { return m_store.features(); }
    [[nodiscard]] int pageLimit() const override { return m_store.pageLimit(); }
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
    {
        return m_store.get(key, options);
    }
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override
    {
        return m_store.list(query);
    }
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override
    {
        return m_store.watch(query);
    }
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override
    {
        if (!transaction.mutates())
            return m_store.commit(transaction);
        const Promise<TransactionResult> promise;
        if (survivesStep()) {
            ++m_underWay;
            m_calls.push_back(m_store.commit(transaction)
                                  .then(this, [this, promise](const Result<TransactionResult> &result) {
                                      --m_underWay;
                                      if (survivesStep())
                                          promise.finish(result);
                                  }));
        }
        return promise.call();
    }

private:
    /// Requests that have left are awaited, so that the cluster is at rest when the test looks at it.
    bool survivesStep()
    {
        if (m_stepsLeft-- > 0)
            return true;
        if (m_underWay == 0)
            std::raise(SIGKILL);
        return false;
    }

    V3KeyStore m_store;
    int m_stepsLeft;
    int m_underWay = 0;
    std::vector<Call<TransactionResult>> m_calls;
};

} // namespace

/// No undo is lost, whenever the program is killed. The program that is killed is this test, started again.
class TestKilledWrites : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (const QStringList task = qEnvironmentVariable("ETCDSCOPE_TEST_KILL").split(u'\n');
            task.size() == 5) {
            writeUntilKilled(task[0], task[1].toInt(), QUrl(task[2]), task[3], task[4].toInt());
            QFAIL("it was not killed");
        }
        m_server.emplace(EtcdServer::hasV2() ? v2Options() : EtcdOptions());
        QVERIFY(m_server->start());
        m_url = QUrl(u"http://"_s + QString::fromLatin1(m_server->endpoint()));
    }
    void init() { m_folder.emplace(); }
    void cleanup() { close(); }

    void aKillAtAnyStepLosesNoUndo_data()
    {
        QTest::addColumn<QString>("act");
        QTest::addColumn<int>("pause");
        for (const char *act : {"save", "delete", "rename", "apply", "copy", "transaction"}) {
            QTest::addRow("%s, only the log", act) << QString::fromLatin1(act) << 1'000'000;
            QTest::addRow("%s, saved meanwhile", act) << QString::fromLatin1(act) << 0;
        }
    }
    void aKillAtAnyStepLosesNoUndo()
    {
        QFETCH(const QString, act);
        QFETCH(const int, pause);
        fill();
        const QByteArray before = all();
        bool isFinished = false;
        int step = 0;
        for (; !isFinished; ++step) {
            m_folder.emplace();
            QProcess writer;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(
                u"ETCDSCOPE_TEST_KILL"_s,
                QStringList{act, QString::number(step), m_url.toString(), path(), QString::number(pause)}
                    .join(u'\n'));
            writer.setProcessEnvironment(environment);
            writer.start(QCoreApplication::applicationFilePath(), {u"tst_killedwrites"_s});
            QVERIFY(writer.waitForFinished(60'000));
            const QByteArray said = writer.readAllStandardOutput();
            QVERIFY2(writer.exitStatus() == QProcess::CrashExit && writer.exitCode() == SIGKILL,
                     said.constData());
            isFinished = said.contains("all was written");
            QVERIFY(step == 0 ? all() == before : !isFinished || all() != before);

            KeySpace &keys = restart();
            const auto entries = entriesOf(keys.journal());
            QVERIFY(std::ranges::all_of(entries, [](const JournalEntry &entry) {
                return entry.outcome == JournalEntry::Outcome::Done;
            }));
            QCOMPARE(entries.empty(), all() == before);
            // Only what was not written is still there to be written.
            QCOMPARE(keys.drafts().size(), act == u"save" ? 1 - qsizetype(entries.size()) : 0);
            QCOMPARE(keys.stage().counts().changes,
                     act == u"apply" ? killedKeys - qint64(entries.size()) : 0);
            keys.pending().discardStaged([](const StagedChange &) { return true; });
            QVERIFY(entries.empty() || undo(keys));
            QCOMPARE(all(), before);
            close();
        }
        QVERIFY(step >= 3);
    }

    void whatOthersWroteIsNotTakenForOurs_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v3") << false;
        if (EtcdServer::hasV2())
            QTest::newRow("v2") << true;
    }
    void whatOthersWroteIsNotTakenForOurs()
    {
        QFETCH(const bool, isV2);
        KeySpace *keys = &restart(isV2);
        const auto read = [&](const QByteArray &key) {
            return awaited(keys->store().get(key))->entry.value_or(Entry{.key = key});
        };
        const auto write = [&](const Write &one) {
            QCOMPARE(awaited(keys->writer().outcomeOf(keys->writer().start(one)))->kind,
                     WriteOutcome::Kind::Done);
        };
        for (const QByteArray key :
             {"/o/done", "/o/untouched", "/o/theirs", "/o/twice", "/o/kept", "/o/gone"})
            write(Write::create(key, "old"));
        std::vector<Write> intended{Write::remove(read("/o/kept")), Write::remove(read("/o/gone")),
                                    Write::makeDirectory("/o/made/")};
        if (isV2)
            write(intended.back());
        else
            intended.pop_back();
        for (const QByteArray key : {"/o/done", "/o/untouched", "/o/theirs", "/o/twice"})
            intended.push_back(Write::save(read(key), "ours"));
        write(Write::remove(read("/o/gone")));
        for (const auto &[key, value] : {std::pair{"/o/done", "ours"},
                                         {"/o/theirs", "x"},
                                         {"/o/twice", "x"},
                                         {"/o/twice", "y"},
                                         {"/o/kept", "x"}})
            write(Write::save(read(key), value));
        close();
        m_folder.emplace();
        QVERIFY(WriteAheadFile(path()).append(
            {.number = 1,
             .tag = {.id = 7},
             .writes = std::make_shared<WriteList>(std::vector<std::vector<Write>>{intended}),
             .maxBytes = 100'000}));

        QByteArrayList found;
        for (const JournalEntry &entry : entriesOf(restart(isV2).journal()))
            found += entry.key + (entry.outcome == JournalEntry::Outcome::Done ? "" : "?");
        // v2 does not count the writes of a key, so ours may have come before theirs.
        QCOMPARE(found.join(' '),
                 isV2 ? "/o/gone /o/made/ /o/done /o/theirs? /o/twice?" : "/o/gone /o/done /o/twice?");
    }

    void aRevocationIsOnDiskBeforeItLeaves()
    {
        m_server->etcdctl({"del", "--prefix", "/"});
        const qint64 lease = leaseWithKeys(*m_server, 600, {"/a", "/b"});
        KeySpace &keys = restart();
        keys.workKeeper()->setPause(1'000'000);
        Link &link = *m_session->firstLink();
        const auto contents = awaited(readContents(*link.leases(), keys.store(), lease));
        QVERIFY(contents && awaited(revokeAsSeen(*link.leaseBoard(), keys, *contents)));
        const QTemporaryDir killed;
        QVERIFY(!QFile::exists(path()) && QFile::copy(path() + u".wal"_s, killed.filePath(u"log"_s)));
        close();
        m_folder.emplace();
        QVERIFY(QFile::copy(killed.filePath(u"log"_s), path() + u".wal"_s));
        const auto entries = entriesOf(restart().journal());
        QCOMPARE(entries.size(), size_t(2));
        QVERIFY(entries[1].outcome == JournalEntry::Outcome::Done && entries[1].before->lease == lease);
        QCOMPARE(entries[1].before->value, "of /b");
    }

    void aFullDiskStopsNoWrite()
    {
        fill();
        KeySpace &keys = restart();
        const QSignalSpy complaints(keys.workKeeper(), &WorkKeeper::undoNotKept);
        const Write write = Write::save(*awaited(keys.store().get("/k/1000"))->entry, "new");
        {
            const FullDisk disk(10);
            if (!disk.isFull())
                QSKIP("there is no limit on the size of files here");
            (void)awaited(keys.writer().outcomeOf(keys.writer().start(write)));
        }
        QCOMPARE(complaints.size(), 1);
        QVERIFY(all().contains("new") && undo(keys) && !all().contains("new"));
        QCOMPARE(complaints.size(), 1);
    }

    void theOldValueThatIsStagedDuringApplyStays()
    {
        fill();
        KeySpace &keys = restart();
        const QByteArray before = all();
        const Entry old = *awaited(keys.store().get("/k/1000"))->entry;
        putOnStage(keys, {Write::save(old, "new"), Write::create("/k/new", "new")});
        const auto staging = connect(&keys.apply(), &StageApply::stateChanged, this, [&] {
            if (keys.apply().isSending())
                putOnStage(keys,
                           {Write::save(old, old.value), {.key = "/k/new", .wanted = Write::Wanted::Gone}});
        });
        QVERIFY(apply(keys));
        disconnect(staging);
        QCOMPARE(all().count("new"), 3);
        QCOMPARE(keys.stage().counts().changes, 2);
        QVERIFY(apply(keys));
        QCOMPARE(all(), before);
    }

private:
    static bool waitFor(const std::function<bool()> &condition) { return QTest::qWaitFor(condition, 30'000); }
    static bool apply(KeySpace &keys)
    {
        std::optional<StageApply::Report> report;
        const QObject context;
        connect(&keys.apply(), &StageApply::finished, &context, [&] { report = keys.apply().report(); });
        keys.apply().start(StageApply::Manner::InParts);
        return waitFor([&] { return report.has_value(); }) &&
               report->kind == StageApply::Report::Kind::Applied;
    }
    static bool undo(KeySpace &keys)
    {
        return keys.journal().runs().size() == 1 &&
               keys.pending().add(undoOf(keys.journal().runs().begin()->second)) == 0 && apply(keys);
    }

    static void writeUntilKilled(const QString &act, int step, const QUrl &url, const QString &path,
                                 int pause)
    {
        NetworkAccess network;
        const auto channel = awaited(openChannel(network, url, Transport::Grpc));
        QVERIFY(channel);
        KeySpace keys(std::make_unique<DyingStore>(*channel, step), '/');
        WorkKeeper &keeper = keys.keepWork(path);
        keeper.setPause(pause);
        keeper.start();
        const auto preview =
            keys.bulk().preview(BulkScope({BulkPart::directory("/k/", '/')}), BulkKind::Rename);
        preview->start();
        QVERIFY(
            waitFor([&] { return preview->state() == BulkPreview::State::Ready && keys.drafts().isKept(); }));
        const auto plan = preview->plan();
        if (act == u"save") {
            keys.pending().updateEdit({.key = plan->entry(0).key, .base = plan->entry(0), .value = "new"});
            QVERIFY(awaited(keeper.save()));
            QVERIFY(
                awaited(keys.writer().outcomeOf(keys.writer().start(Write::save(plan->entry(0), "new")))));
        } else if (act == u"apply") {
            for (quint32 i = 0; i < plan->size(); ++i)
                putOnStage(keys,
                           {i % 2 ? Write::save(plan->entry(i), "new") : Write::remove(plan->entry(i))});
            QVERIFY(awaited(keeper.save()) && apply(keys));
        } else if (act == u"copy") {
            keys.feed().start(KeyRanges({KeyRange::all()}));
            QVERIFY(waitFor([&] { return keys.feed().state() == LiveFeed::State::Live; }));
            Survey survey({.ranges = KeyRanges({KeyRange::prefix("/k/")})}, &keys, keys,
                          {.from = "/k/", .to = "/l/"}, Survey::Extent::Source);
            QVERIFY(QSignalSpy(&survey, &Survey::finished).wait(30'000));
            CopyRun run({.source = survey.choice(),
                         .mapping = survey.mapping(),
                         .choices = {.existing = CopyChoices::Existing::Overwrite},
                         .previewedAt = survey.startedAt(),
                         .total = survey.progress()},
                        keys);
            run.readFrom(&keys);
            run.resume();
            QVERIFY(waitFor([&] { return run.state() == CopyRun::State::Finished; }));
        } else if (act == u"transaction") {
            QVERIFY(awaited(runByHand(keys.store(), keys.journal(), keys.guard(),
                                      {.conditions = {Condition::absent("/k/1000")},
                                       .success = {PutStep{.key = "/k/1000", .value = "then"},
                                                   RemoveStep{.range = KeyRange::prefix("/l/")}},
                                       .failure = {PutStep{.key = "/k/1000", .value = "else"},
                                                   RemoveStep{.range = KeyRange::prefix("/k/11")}}},
                                      true)));
        } else {
            const BulkRun *const run =
                act == u"delete"
                    ? keys.bulk().remove(plan)
                    : keys.bulk().copy(plan, BulkMapping::renamed("/k/", "/m/"), BulkKind::Rename, {}, false);
            QVERIFY(waitFor([&] { return run->state() == BulkRun::State::Finished; }));
        }
        std::puts("all was written");
        std::fflush(stdout);
        std::raise(SIGKILL);
    }

    void fill()
    {
        m_server->etcdctl({"del", "--prefix", "/"});
        QByteArray puts = "put /l/1000 overwritten\n";
        for (int i = 1; i <= killedKeys; ++i) {
            puts += "put /k/" + QByteArray::number(999 + i) + " old" + QByteArray::number(i) + '\n';
            if (i % 70 == 0)
                m_server->etcdctl({"txn"}, '\n' + std::exchange(puts, {}) + "\n\n");
        }
    }
    [[nodiscard]] QByteArray all() const { return m_server->etcdctl({"get", "--prefix", "/"}); }
    [[nodiscard]] QString path() const { return m_folder->filePath(u"a.work"_s); }
    void close()
    {
        m_session.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    /// Opens the work, and waits until it is settled.
    KeySpace &restart(bool isV2 = false)
    {
        SessionSettings settings = settingsFor({m_url});
        settings.api = isV2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        m_session = std::make_unique<Session>(settings);
        m_session->open();
        if (!waitFor([this] { return m_session->firstLink() != nullptr; }))
            qFatal("the session did not open");
        KeySpace &keys = m_session->firstLink()->keys();
        keys.keepWork(path()).start();
        const auto isUnfinished = [](const auto &run) { return run.second.summary().hasUnfinished; };
        if (!waitFor([&] {
                return keys.drafts().isKept() && std::ranges::none_of(keys.journal().runs(), isUnfinished);
            }))
            QTest::qFail("the work was not settled", __FILE__, __LINE__);
        return keys;
    }

    std::optional<EtcdServer> m_server;
    QUrl m_url;
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<Session> m_session;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKilledWrites, QCoreApplication)
#include "tst_killedwrites.moc"

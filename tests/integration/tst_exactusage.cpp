// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/analysis/usage/exactusage.h"
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/snapshotfault.h"
#include "core/store/services.h"
#include "core/store/snapshotstream.h"
#include "tests/integration/storefixture.h"
#include "tests/support/etcdserver.h"
#include "tests/support/fulldisk.h"
#include "tests/support/serverfiles.h"
#include "tests/support/shareddata.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFileInfo>
#include <QSignalSpy>
#include <QString>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <cstdlib>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestExactUsage : public QObject
{
    Q_OBJECT

    using Report = std::shared_ptr<const UsageReport>;
    using Entries = std::vector<std::pair<QByteArray, QByteArray>>;

    static constexpr qsizetype mebibyte = qsizetype(1024) * 1024;

    /// For the snapshots that no server sends.
    class ScriptedSnapshot final : public SnapshotStream
    {
    public:
        explicit ScriptedSnapshot(qint64 size) { m_databaseSize = size; }
        void setPaused(bool paused) override { isPaused = paused; }
        void send(const QByteArray &bytes)
        {
            m_pending += bytes;
            emit received();
        }

        bool isPaused = false;
    };

    static bool ends(const ExactUsage &usage)
    {
        return QTest::qWaitFor([&usage] { return !usage.isActive(); }, 60'000);
    }

    static Report reportOf(const ExactUsage &usage) { return ends(usage) ? usage.report() : nullptr; }

    static Report reportOfFile(const QString &path, const UsageRequest &request = {})
    {
        const SnapshotOpening opening(path);
        if (!QSignalSpy(&opening, &SnapshotOpening::finished).wait(60'000) || opening.fault())
            return nullptr;
        const Services services = opening.services();
        return reportOf(ExactUsage(ExactUsage::contentsOf(*services.snapshot), {.request = request}));
    }

    static std::optional<SnapshotFault::Kind> faultOf(const ExactUsage &usage)
    {
        if (!ends(usage) || usage.state() != Job::State::Failed || usage.report())
            return std::nullopt;
        const std::optional<SnapshotFault> &fault = usage.fault();
        return fault ? std::optional(fault->kind) : std::nullopt;
    }

    static Entries numbered(const QByteArray &prefix, int count, qsizetype valueSize)
    {
        Entries entries;
        for (int i = 0; i < count; ++i)
            entries.emplace_back(prefix + QByteArray::number(i), QByteArray(valueSize, 'v'));
        return entries;
    }

    /// Of a member that has written all that it has to its file.
    static MemberStatus statusOf(StoreFixture &client)
    {
        const auto hashed = client.wait(client.maintenance().hashDatabase({})); // which commits
        const auto status = client.wait(client.maintenance().status());
        return hashed && status && status->ok() ? **status : MemberStatus();
    }

    static void compact(const EtcdServer &server, qint64 revision)
    {
        server.etcdctl({"compact", "--physical", QByteArray::number(revision)});
    }

    static bool tell(const QByteArray &story, const EtcdServer &server, StoreFixture &client)
    {
        bool isTold = client.put(numbered("/calm/", 200, 1'000));
        if (story == "hot") {
            for (int i = 0; i < 200; ++i)
                isTold = isTold && client.put({{"/app/hot", QByteArray(20'000, 'h')}, {"/app/beat", "1"}});
        } else if (story == "small") {
            isTold = isTold && client.put(numbered("/tiny/", 30'000, 1)) &&
                     client.put(numbered("/tiny/", 10'000, 2));
        } else if (story == "awkward") { // two of these values are a little more than a page
            for (int pass = 0; pass < 4; ++pass)
                isTold = isTold && client.put(numbered("/odd/", 400, 2'100));
        } else {
            isTold = isTold && client.put(numbered("/jobs/", 10'000, 300));
            server.etcdctl({"del", "--prefix", "/jobs/"});
        }
        if (story == "free") {
            isTold = isTold && client.put(numbered("/calm/", 1, 1'000));
            compact(server, statusOf(client).position.value);
            for (int i = 0; i < 2; ++i) // a commit releases the pages that the one before it has freed
                isTold =
                    isTold && client.put(numbered("/calm/", 1, 1'000)) && statusOf(client).databaseSize > 0;
        }
        return isTold;
    }

    static bool isNear(qint64 predicted, qint64 real)
    {
        qInfo("predicted %lld, real %lld", predicted, real);
        return std::abs(predicted - real) <= real / 10;
    }

private slots:
    void storiesNameTheirCulpritAndTheirGain_data()
    {
        using enum UsageCulprit::Kind;
        QTest::addColumn<int>("kind");
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<int>("current");
        QTest::addColumn<int>("old");
        QTest::addColumn<int>("deleted");
        QTest::newRow("hot") << int(OldRevisions) << "/app/hot"_ba << 220'001 << 199 * 20'001 << 0;
        QTest::newRow("deleted") << int(DeletedKeys) << "/jobs/"_ba << 200'000 << 0 << 3'000'000;
        QTest::newRow("small") << int(ManyKeys) << "/tiny/"_ba << 240'000 << 10'000 << 0;
        QTest::newRow("awkward") << int(OldRevisions) << "/odd/"_ba << 1'040'000 << 2'520'000 << 0;
        QTest::newRow("free") << int(FreePages) << QByteArray() << 200'000 << 2'000 << 0;
    }
    void storiesNameTheirCulpritAndTheirGain()
    {
        EtcdServer server;
        StoreFixture client;
        QVERIFY(server.start() && client.open(server.url()));
        QVERIFY(tell(QTest::currentDataTag(), server, client));
        const MemberStatus status = statusOf(client);

        const ExactUsage usage(client.maintenance().snapshot(), {.memberId = status.memberId});
        QCOMPARE(usage.step(), UsageSurvey::Step::Receiving);
        const Report live = reportOf(usage);
        QVERIFY(live && live->isExact);
        QCOMPARE(usage.progress(), usage.total());
        QCOMPARE(live->memberId, status.memberId);
        QCOMPARE(live->at.value, status.position.value);
        // A snapshot starts with a commit, which can add a page.
        QVERIFY(live->fileBytes >= status.databaseSize && live->fileBytes <= statusOf(client).databaseSize);
        QTEST(int(live->total.currentBytes), "current");
        QTEST(int(live->total.oldBytes), "old");
        QTEST(int(live->total.deletedBytes), "deleted");
        // Only branches and the small buckets are no key's, and the member agrees on what is free.
        const qint64 free = live->freeBytes.value_or(-1);
        const qint64 unowned = live->fileBytes - free - live->total.storedBytes();
        QVERIFY2(unowned > 0 && unowned < 20'000 + live->fileBytes / 40,
                 qPrintable(QString::number(unowned)));
        QVERIFY(free >= status.databaseSize - status.databaseInUse);

        const QTemporaryDir folder;
        const QString path = folder.filePath(u"snapshot.db"_s);
        server.etcdctl({"snapshot", "save", path.toUtf8()});
        const Report offline = reportOfFile(path);
        QVERIFY(offline && offline->total == live->total);
        QCOMPARE(offline->fileBytes, QFileInfo(path).size());
        QCOMPARE(offline->overheadBytes(), live->overheadBytes() + SnapshotStream::checksumSize);
        for (const Report &report : {live, offline}) {
            QTEST(int(culpritOf(*report).kind), "kind");
            QTEST(culpritOf(*report).name, "name");
        }

        // Seven eighths of the way first, and then all of it.
        const qint64 partly = live->at.value - (live->at.value - live->oldest.value + 7) / 8;
        for (const qint64 revision : {partly, live->at.value}) {
            const qint64 predicted = live->fileBytes - live->sizeAfterDefragmenting(revision).value_or(0);
            if (revision < live->at.value && live->compactionGain(revision) < live->fileBytes / 10)
                continue; // a gain of a few pages is not that exact
            compact(server, revision);
            server.etcdctl({"defrag"});
            const qint64 freed = status.databaseSize - statusOf(client).databaseSize;
            QVERIFY(isNear(predicted, freed));
            QVERIFY(isNear(live->compactionGain(revision) + free, freed));
        }
    }

    void aKeyThatCameBackHasOldRevisions()
    {
        EtcdServer server;
        StoreFixture client;
        QVERIFY(server.start() && client.open(server.url()));
        server.etcdctl({"put", "/back", R"({"team":"red"})"});
        server.etcdctl({"put", "/gone", R"({"team":"blue"})"});
        server.etcdctl({"del", "--prefix", "/"});
        server.etcdctl({"put", "/back", "{}"});
        const ExactUsage usage(client.maintenance().snapshot(), {});
        const Report report = reportOf(usage);
        QVERIFY(report);
        UsageFigures figures = report->total;
        figures.overheadBytes = 0;
        QVERIFY(figures == UsageFigures({.currentBytes = 2,
                                         .oldBytes = 14,
                                         .deletedBytes = 15,
                                         .keys = 1,
                                         .deletedKeys = 1,
                                         .oldRevisions = 2,
                                         .deletedRevisions = 1}));
        QCOMPARE(report->compactionGain(3), 0);
        QVERIFY(report->compactionGain(4) > 29);

        // The received file answers another request without the server, also from a deleted key's value.
        server.stop();
        UsageRequest request;
        request.filter.pattern.text = u"team = blue"_s;
        const Report blue = reportOf(ExactUsage(usage.contents(), {.request = request}));
        QVERIFY(blue && blue->total == report->total);
        QCOMPARE(blue->root.figures.valueBytes(), 15);
    }

    void filesOfNewerServersGiveTheirFigures_data() { testing::newerServers(); }
    void filesOfNewerServersGiveTheirFigures()
    {
        QFETCH(const QString, version);
        const testing::ServerFiles files(version);
        QVERIFY(files.isAvailable());
        for (const QString &name : {u"snapshot.db"_s, u"data/member/snap/db"_s}) {
            const Report report = reportOfFile(files.path(name));
            QVERIFY(report);
            QCOMPARE(report->fileBytes, QFileInfo(files.path(name)).size());
            QCOMPARE(report->at.value, 31);
            QCOMPARE(report->oldest.value, 6);
            QCOMPARE(report->total.keys, 8);
            QCOMPARE(report->total.currentBytes, 50'007);
            QCOMPARE(report->total.historyBytes(), 190'000);
            QVERIFY(report->overheadBytes() >= report->total.overheadBytes &&
                    report->overheadBytes() < 100'000);
            QCOMPARE(report->largestKeys.at(0).name, "/app/hot");
            QCOMPARE(report->largestKeys.at(0).figures.oldRevisions, 19);
            QCOMPARE(culpritOf(*report).name, "/app/hot");
        }
    }

    void aStreamThatIsNoWholeSnapshotFails()
    {
        const QByteArray bytes(2 * mebibyte, 'x');
        const auto faultAfter = [&bytes](const QByteArray &checksum, qint64 announced) {
            auto *const stream = new ScriptedSnapshot(announced);
            const ExactUsage usage(std::unique_ptr<SnapshotStream>(stream), {});
            stream->send(bytes + checksum);
            emit stream->finished(std::nullopt);
            return faultOf(usage);
        };
        const QByteArray checksum = QCryptographicHash::hash(bytes, QCryptographicHash::Sha256);
        using enum SnapshotFault::Kind;
        QVERIFY(faultAfter(checksum, bytes.size()) == NoDatabase);
        QVERIFY(faultAfter(QByteArray(32, 'c'), bytes.size()) == Damaged);
        QVERIFY(faultAfter({}, bytes.size()) == Damaged);

        constexpr qint64 petabyte = qint64(1) << 50;
        QVERIFY(faultAfter({}, petabyte) == NoSpace);
        QVERIFY(!ExactUsage::checkDiskSpace(petabyte).isEnough);
        const ExactUsage::Room room = ExactUsage::checkDiskSpace(mebibyte);
        QVERIFY(room.isEnough && room.freeBytes > mebibyte && QFileInfo(room.folder).isDir());

        const FullDisk disk(mebibyte);
        QVERIFY(!disk.isFull() || faultAfter(checksum, bytes.size()) == NotUnpacked);
    }

    void aStreamIsHeldBackAndCanBeStopped()
    {
        auto *const stream = new ScriptedSnapshot(100 * mebibyte);
        ExactUsage usage(std::unique_ptr<SnapshotStream>(stream), {});
        QSignalSpy finished(&usage, &Job::finished);
        const QSignalSpy cancelled(stream, &QObject::destroyed);
        stream->send(QByteArray(mebibyte, 'x'));
        stream->send(QByteArray(4 * mebibyte, 'x'));
        QVERIFY(stream->isPaused);
        QCOMPARE(usage.progress(), 5 * mebibyte);
        QTRY_VERIFY(!stream->isPaused);
        usage.stop();
        QCOMPARE(usage.state(), Job::State::Stopped);
        QTRY_COMPARE(cancelled.size(), 1);
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
        QCOMPARE(finished.size(), 1);
        QVERIFY(!usage.report() && !usage.contents());
    }

    void theRefusalOfTheServerIsTheError()
    {
        EtcdServer server;
        StoreFixture client;
        QVERIFY(server.start() && client.open(server.url()));
        server.etcdctl({"user", "add", "root", "--no-password"});
        server.etcdctl({"user", "grant-role", "root", "root"});
        server.etcdctl({"auth", "enable"});
        const ExactUsage usage(client.maintenance().snapshot(), {});
        QVERIFY(ends(usage));
        QCOMPARE(usage.state(), Job::State::Failed);
        QVERIFY(usage.error() && !usage.fault() && !usage.report());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestExactUsage, QCoreApplication)
#include "tst_exactusage.moc"

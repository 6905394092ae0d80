// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"
#include "core/edit/writes/stage/staging.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "tests/support/fulldisk.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The files of work in all their versions, and the write-ahead log.
class TestSavedWork : public QObject
{
    Q_OBJECT

private slots:
    void theFilesOfTheReleasesOpenWhole_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<bool>("isFirstVersion");
        QTest::newRow("version 1") << u"d69abc0"_s << true;
        QTest::newRow("version 3") << u"1e44c42"_s << false;
    }
    void theFilesOfTheReleasesOpenWhole()
    {
        QFETCH(const QString, release);
        QFETCH(const bool, isFirstVersion);
        const QString folder = dataPath(u"stored/%1/data/work"_s.arg(release));
        const auto stored =
            SavedWork::fromBytes(contentsOf(WorkKeeper::filesIn(folder, u"*.work"_s).value(0)));
        QVERIFY(stored && stored->isOfOlderFormat);
        for (const SavedWork &work : {*stored, *SavedWork::fromBytes(stored->toBytes())}) {
            QCOMPARE(work.drafts.size(), 1);
            QCOMPARE(work.drafts.first().value, "draft-after");
            QCOMPARE(work.staged.size(), isFirstVersion ? 0 : 1);
            QCOMPARE(work.runs.size(), size_t(1));
            const JournalEntry &entry = work.runs.front().at(0);
            QCOMPARE(entry.key + ' ' + entry.before->value + ' ' + *entry.after,
                     "/keep/saved saved-before saved-after");
            QCOMPARE(entry.position.value, 5);
            QCOMPARE(work.runs.front().summary().hasUnknownLease, isFirstVersion);
            QCOMPARE(oppositeOf(entry).lease.kind, LeaseChoice::Kind::Keep);
        }
    }

    void theGroupsOfVersion1BecomeRuns()
    {
        QByteArray body;
        QDataStream out(&body, QIODevice::WriteOnly);
        out << quint32(1) << quint32(0) << quint32(3);
        for (const auto &[group, key] : {std::pair{4, "/a"}, {0, "/b"}, {4, "/c"}}) {
            out << quint64(group) << qint64(1'700'000'000'000) << QByteArray(key) << true;
            writeOldEntry(out, key);
            out << false << qint64(9) << quint8(0);
        }
        out << quint32(1) << quint64(4);
        const auto work = SavedWork::fromBytes(fileOf(body));
        QVERIFY(work);
        QCOMPARE(work->runs.size(), size_t(2));
        const JournalRun &bulk = work->runs.front();
        QVERIFY(bulk.tag.id < work->runs.back().tag.id && bulk.isIncomplete &&
                !work->runs.back().isIncomplete);
        QCOMPARE(bulk.summary().deleted, 2);
        QCOMPARE(oppositeOf(bulk.at(1)).value, "old");
        QCOMPARE(oppositeOf(bulk.at(1)).lease.id, 77); // the key does not come back permanent
    }

    void versions2And3AreRead()
    {
        for (const quint32 version : {2U, 3U}) {
            QByteArray body;
            QDataStream out(&body, QIODevice::WriteOnly);
            const auto entry = [&out](const char *key) {
                writeOldEntry(out, key);
                out << true << qint64(60);
            };
            out << version << quint32(1) << QByteArray("/draft");
            entry("/draft");
            out << false << QByteArray("edited");
            out << quint32(1) << quint64(5) << qint32(1) << quint64(0) << qint64(1'000) << qint64(2)
                << qint64(0) << qint64(0) << quint32(1) << QByteArray("/saved") << true;
            entry("/saved");
            out << true << QByteArray("new") << qint64(78) << qint32(0) << qint64(0) << QByteArray()
                << qint64(9) << qint32(0) << false;
            out << quint32(1) << QByteArray("/staged") << false << qint32(0) << QByteArray("staged")
                << qint32(1) << qint64(0) << qint32(0) << qint64(0) << QByteArray() << quint64(0) << false;
            if (version == 3)
                out << QByteArrayList{"/row"};
            out << TemplateStore::Texts{{u"name"_s, u"text"_s}};
            const auto work = SavedWork::fromBytes(fileOf(body));
            QVERIFY(work);
            QCOMPARE(work->drafts.first().base.timeToLive, 60);
            QCOMPARE(work->runs.front().missing, 2);
            QCOMPARE(work->runs.front().at(0).lease, 78);
            QCOMPARE(work->staged.first()->write.value, "staged");
            QCOMPARE(work->staged.first()->indexedRows.size(), qsizetype(version) - 2);
            QCOMPARE(work->templates.value(u"name"_s), u"text"_s);
        }
    }

    void aLogThatIsCutAnywhereKeepsItsWholeRecords()
    {
        const QTemporaryDir folder;
        WriteAheadFile log(folder.filePath(u"a.work"_s));
        QVERIFY(log.append(intent(1, "/a")));
        const qsizetype first = contentsOf(log.path()).size();
        QVERIFY(log.append(intent(2, "/b")));
        QVERIFY(isOwnerOnly(log.path()));
        const QByteArray whole = contentsOf(log.path());
        for (qsizetype size = 0; size < whole.size(); ++size) {
            for (const QByteArray &rest : {QByteArray(), QByteArray(size < first ? 0 : 40, '\x7f')}) {
                QFile file(log.path());
                QVERIFY(file.open(QIODevice::WriteOnly) && file.write(whole.first(size) + rest) >= 0);
                file.close();
                QCOMPARE(log.read()->size(), size_t(size < first ? 0 : 1));
            }
        }
        QVERIFY(log.append(intent(3, "/c")));
        const auto records = log.read();
        QCOMPARE(records->size(), size_t(2));
        QVERIFY(records->back().run.at(0).before == former("/c"));
    }

    void aMutatedLogGivesOnlyRecordsThatWereWritten()
    {
        const QTemporaryDir folder;
        WriteAheadFile log(folder.filePath(u"a.work"_s));
        QVERIFY(log.append(intent(1, "/1")) && log.append(intent(2, "/2")));
        const QByteArray whole = contentsOf(log.path());
        QRandomGenerator random(testSeed(1));
        for (int round = 0; round < 2'000; ++round) {
            QByteArray bytes = whole;
            for (int left = random.bounded(1, 4); left > 0; --left)
                bytes[random.bounded(bytes.size())] = char(random.bounded(256));
            QFile file(log.path());
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
            file.close();
            const auto records = log.read();
            for (size_t i = 0; records && i < records->size(); ++i) {
                const auto &[number, run, isOfOlderFormat] = (*records)[i];
                QVERIFY(!isOfOlderFormat && run.size() == 1 &&
                        run.at(0).before == former('/' + QByteArray::number(number)));
            }
        }
    }

    void aFullDiskDamagesNoRecord()
    {
        const QTemporaryDir folder;
        WriteAheadFile log(folder.filePath(u"a.work"_s));
        QVERIFY(log.append(intent(1, "/a")));
        bool isRefused = false;
        {
            const FullDisk disk(contentsOf(log.path()).size() + 10);
            if (!disk.isFull())
                QSKIP("there is no limit on the size of files here");
            isRefused = !log.checkDiskSpace(1'000) && !log.append(intent(2, "/b"));
        }
        QVERIFY(isRefused && log.checkDiskSpace(1'000) && log.append(intent(3, "/c")));
        QCOMPARE(log.read()->size(), size_t(2));
        log.removeUpTo(2);
        QVERIFY(QFile::exists(log.path()));
        log.removeUpTo(3);
        QVERIFY(QDir(folder.path()).isEmpty());
    }

    void onlyWhatTheFileLacksIsRecovered()
    {
        const QTemporaryDir folder;
        WriteAheadFile log(folder.filePath(u"a.work"_s));
        QVERIFY(log.append(intent(1, "/refused")) && log.append(intent(2, "/open")) &&
                log.append(intent(3, "/saved")) && log.append(intent(4, "/later")));
        Journal journal;
        journal.add({Write::remove(former("/saved"))}, {.id = 3}, {9});
        SavedWork work = workOf(DraftStore(), journal, Stage(), TemplateStore());
        work.lastIntent = 3;
        work.openIntents = {2, 3};
        work.recover(*log.read());
        QByteArrayList found;
        for (const JournalRun &run : work.runs)
            found += run.summary().prefix + ' ' + QByteArray::number(run.size()) +
                     (run.summary().hasUnfinished ? "?" : "");
        QCOMPARE(found.join(", "), "/open 1?, /saved 1, /later 1?");
        QCOMPARE(work.lastIntent, quint64(4));
    }

    void aLargeRunSaysWhatItDisplaces()
    {
        Journal journal(10'000);
        for (const char *key : {"/a", "/b", "/c"})
            journal.add({Write::create(key, QByteArray(2'000, 'x'))}, journal.newRun(), {1});
        QCOMPARE(journal.runsDisplacedBy(1'000), 0);
        QCOMPARE(journal.runsDisplacedBy(Journal::bytesFor(2, 0, 6'000)), 2);
        journal.add({Write::create("/d", QByteArray(6'000, 'x'))}, journal.newRun(), {2});
        const auto work =
            SavedWork::fromBytes(workOf(DraftStore(), journal, Stage(), TemplateStore()).toBytes());
        QCOMPARE(work->runs.size(), size_t(2));
        QCOMPARE(work->runs.back().displaced, 2);
    }

private:
    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QByteArray fileOf(const QByteArray &body)
    {
        return "etcdscope work\n" + QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body;
    }
    static void writeOldEntry(QDataStream &out, const QByteArray &key)
    {
        out << key << QByteArray("old") << quint8(0) << qint64(3) << qint64(4) << qint64(2) << qint64(77);
    }
    static Entry former(const QByteArray &key)
    {
        return {.key = key,
                .value = QByteArray("\0\xff", 2),
                .createRevision = 3,
                .modRevision = 300,
                .version = 2,
                .lease = -5,
                .timeToLive = 60};
    }
    static WriteIntent intent(quint64 number, const QByteArray &key)
    {
        return {.number = number,
                .tag = {.id = number},
                .writes = std::make_shared<WriteList>(
                    std::vector<std::vector<Write>>{{Write::remove(former(key))}}),
                .maxBytes = 10'000};
    }
};

ETCDSCOPE_TEST_MAIN(TestSavedWork, QCoreApplication)
#include "tst_savedwork.moc"

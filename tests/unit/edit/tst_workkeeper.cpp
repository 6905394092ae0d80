// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/fulldisk.h"
#include "tests/support/journalentries.h"
#include "tests/support/testclass.h"

#include <QCryptographicHash>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QTimeZone>

#include <memory>

using namespace etcdscope;

namespace {

QByteArray allBytes()
{
    QByteArray bytes;
    for (int i = 0; i < 256; ++i)
        bytes += char(i);
    return bytes;
}

Draft draftOf(const QByteArray &key, qint64 revision)
{
    return {.key = key,
            .base = {.key = key,
                     .value = "before",
                     .createRevision = 3,
                     .modRevision = revision,
                     .version = 4,
                     .lease = 77},
            .isNew = false,
            .value = allBytes()};
}

void addEntry(Journal &journal, const QByteArray &key)
{
    journal.add({Write::create(key, allBytes())}, journal.newRun(), {12}, JournalEntry::Outcome::Unknown);
}

/// A key space as far as a keeper knows it.
struct Work
{
    explicit Work(const QString &path)
        : keeper(std::make_unique<WorkKeeper>(pending, journal, templates, path))
        , waiting(keeper.get(), &WorkKeeper::waiting)
        , restored(keeper.get(), &WorkKeeper::restored)
        , failed(keeper.get(), &WorkKeeper::failed)
    {
        keeper->setPause(0);
    }
    [[nodiscard]] bool start()
    {
        keeper->start();
        return QTest::qWaitFor([this] { return restored.size() == 1; }, 30'000);
    }

    Journal journal;
    Preferences preferences;
    PendingChanges pending{journal, preferences};
    const DraftStore &drafts = pending.drafts();
    TemplateStore templates;
    std::unique_ptr<WorkKeeper> keeper;
    QSignalSpy waiting;
    QSignalSpy restored;
    QSignalSpy failed;
};

} // namespace

/// Drafts and journal that outlive the program.
class TestWorkKeeper : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(QStringLiteral("deep/er/one.work"));
    }
    void bytesComeBackExactly();
    void fileIsTheOwnersAlone();
    void whatIsTypedMeanwhileWins();
    void withoutWorkThereIsNoFile();
    void damagedFilesAreSetAside_data();
    void damagedFilesAreSetAside();
    void nothingTakesThePlaceOfWhatWasSetAside();
    void whatCannotBeSetAsideIsNotWrittenOver();
    void theJournalAloneIsRemoved();
    void lastChangeIsOnDiskAfterTheEnd();
    void whatCannotBeWrittenIsSaid();
    void fullDiskLosesNoDraft();
    void aFullDiskIsNotAnotherTab();
    void whatIsTypedBeforeItIsReadIsWritten();
    void oneFileHasOneKeeper();
    void theNextKeeperGoesOnWithTheWork();
    void twoEditsOfOneKeyAreAConflict();
    void whoComesBackAtOnceFindsTheLastChange();
    void workIsRemovedUnlessItHasAKeeper();
    void onlyTheNewestOfTheJournalStays();
    void draftsOfTheFirstFormatAreRead();

private:
    [[nodiscard]] bool waitForFile() const
    {
        return QTest::qWaitFor([this] { return QFile::exists(m_path); }, 30'000);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

void TestWorkKeeper::bytesComeBackExactly()
{
    const Draft draft = draftOf(allBytes(), 9);
    {
        Work work(m_path);
        work.keeper->keepSecrets(); // or the journal's values end with the tab
        QVERIFY(work.start());
        work.pending.updateEdit(draft);
        addEntry(work.journal, "/a");
    }
    QVERIFY(waitForFile());
    Work again(m_path);
    QVERIFY(again.start());
    QCOMPARE(again.restored.first().first().value<QByteArrayList>(), QByteArrayList{allBytes()});
    const Draft *back = again.drafts.find(allBytes());
    QVERIFY(back);
    QCOMPARE(back->value, draft.value);
    QVERIFY(back->base == draft.base);
    QVERIFY(again.drafts.isKept());
    QCOMPARE(entriesOf(again.journal).size(), size_t(1));
    const JournalEntry entry = entriesOf(again.journal).front();
    QCOMPARE(entry.key, QByteArray("/a"));
    QVERIFY(!entry.before);
    QCOMPARE(*entry.after, allBytes());
    QCOMPARE(entry.position.value, 12);
    QCOMPARE(int(entry.outcome), int(JournalEntry::Outcome::Unknown));
}

void TestWorkKeeper::fileIsTheOwnersAlone()
{
    {
        Work work(m_path);
        QVERIFY(work.start());
        work.pending.updateEdit(draftOf("/a", 1));
    }
    QVERIFY(waitForFile());
    QVERIFY(isOwnerOnly(m_path));
    QVERIFY(isOwnerOnly(QFileInfo(m_path).path()));
}

void TestWorkKeeper::whatIsTypedMeanwhileWins()
{
    {
        Work work(m_path);
        QVERIFY(work.start());
        work.pending.updateEdit(draftOf("/a", 1));
        work.pending.updateEdit(draftOf("/b", 1));
    }
    QVERIFY(waitForFile());
    Work again(m_path);
    QSignalSpy restored(&again.drafts, &DraftStore::restored);
    Draft typed = draftOf("/a", 5);
    typed.value = "typed";
    again.pending.updateEdit(typed);
    QVERIFY(again.start());
    QCOMPARE(again.drafts.find("/a")->value, QByteArray("typed"));
    QCOMPARE(again.drafts.find("/b")->value, allBytes());
    QCOMPARE(restored.size(), 1);
}

void TestWorkKeeper::withoutWorkThereIsNoFile()
{
    Work work(m_path);
    QVERIFY(work.start());
    work.pending.updateEdit(draftOf("/a", 1));
    QVERIFY(waitForFile());
    work.pending.endEdit("/a");
    QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(m_path), 30'000);
    QCOMPARE(work.failed.size(), 0);
}

void TestWorkKeeper::damagedFilesAreSetAside_data()
{
    QTest::addColumn<QByteArray>("bytes");
    SavedWork work;
    work.drafts.append(draftOf("/a", 1));
    const QByteArray good = work.toBytes();
    QByteArray flipped = good;
    flipped[good.size() - 3] = char(flipped[good.size() - 3] ^ 1);
    QTest::newRow("empty") << QByteArray();
    QTest::newRow("something else") << QByteArray("hello, world");
    QTest::newRow("cut off") << good.chopped(1);
    QTest::newRow("one bit") << flipped;
}

void TestWorkKeeper::damagedFilesAreSetAside()
{
    QFETCH(const QByteArray, bytes);
    QVERIFY(QDir().mkpath(QFileInfo(m_path).path()));
    QFile file(m_path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(bytes);
    file.close();
    Work work(m_path);
    QVERIFY(work.start());
    QCOMPARE(work.failed.size(), 1);
    QVERIFY(!QFile::exists(m_path));
    QFile aside(m_path + QStringLiteral(".unreadable"));
    QVERIFY(aside.open(QIODevice::ReadOnly));
    QCOMPARE(aside.readAll(), bytes);
    work.pending.updateEdit(draftOf("/a", 1));
    QVERIFY(waitForFile());
}

void TestWorkKeeper::nothingTakesThePlaceOfWhatWasSetAside()
{
    for (const char *content : {"first", "second"}) {
        QVERIFY(QDir().mkpath(QFileInfo(m_path).path()));
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
        file.close();
        Work work(m_path);
        QVERIFY(work.start());
    }
    QFile first(m_path + QStringLiteral(".unreadable"));
    QVERIFY(first.open(QIODevice::ReadOnly));
    QCOMPARE(first.readAll(), QByteArray("first"));
    QFile second(m_path + QStringLiteral(".unreadable-2"));
    QVERIFY(second.open(QIODevice::ReadOnly));
    QCOMPARE(second.readAll(), QByteArray("second"));
}

void TestWorkKeeper::whatCannotBeSetAsideIsNotWrittenOver()
{
    // A file that cannot be understood, and no name is free.
    QVERIFY(QDir().mkpath(QFileInfo(m_path).path()));
    QFile file(m_path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("damaged");
    file.close();
    for (int i = 1; i <= 100; ++i) {
        QFile taken(m_path + QStringLiteral(".unreadable") +
                    (i > 1 ? QStringLiteral("-%1").arg(i) : QString()));
        QVERIFY(taken.open(QIODevice::WriteOnly));
    }
    {
        Work work(m_path);
        QVERIFY(work.start());
        QCOMPARE(work.failed.size(), 1);
        work.pending.updateEdit(draftOf("/a", 1));
        QVERIFY(!work.drafts.isKept()); // who closes the window is asked
    }
    QVERIFY(QThreadPool::globalInstance()->waitForDone(30'000));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), QByteArray("damaged"));
}

void TestWorkKeeper::theJournalAloneIsRemoved()
{
    const auto fill = [this](bool withDraft) {
        Work work(m_path);
        QVERIFY(work.start());
        addEntry(work.journal, "/a");
        if (withDraft)
            work.pending.updateEdit(draftOf("/a", 1));
        QVERIFY(waitForFile());
        QVERIFY(!WorkKeeper::removeJournal(m_path)); // it has a keeper
    };
    fill(false);
    QVERIFY(QThreadPool::globalInstance()->waitForDone(30'000));
    QCOMPARE(WorkKeeper::removeJournal(m_path)->drafts.size(), 0);
    QVERIFY(!QFile::exists(m_path));
    fill(true);
    QVERIFY(QThreadPool::globalInstance()->waitForDone(30'000));
    QCOMPARE(WorkKeeper::removeJournal(m_path)->drafts.size(), 1);
    QVERIFY(QFile::exists(m_path));
}

void TestWorkKeeper::lastChangeIsOnDiskAfterTheEnd()
{
    {
        Work work(m_path);
        work.keeper->setPause(1'000'000);
        QVERIFY(work.start());
        work.pending.updateEdit(draftOf("/a", 1));
        work.pending.updateEdit(draftOf("/b", 1));
    }
    QVERIFY(waitForFile());
    Work again(m_path);
    QVERIFY(again.start());
    QCOMPARE(again.drafts.size(), 2);
}

void TestWorkKeeper::whatCannotBeWrittenIsSaid()
{
    // A file stands where the folder should be.
    QFile inTheWay(m_folder->filePath(QStringLiteral("deep")));
    QVERIFY(inTheWay.open(QIODevice::WriteOnly));
    Work work(m_path);
    QVERIFY(work.start());
    work.pending.updateEdit(draftOf("/a", 1));
    QTRY_COMPARE(work.failed.size(), 1);
    QVERIFY(!work.drafts.isKept()); // who closes the window is asked
}

void TestWorkKeeper::fullDiskLosesNoDraft()
{
    const Draft before = draftOf("/a", 1);
    {
        Work work(m_path);
        QVERIFY(work.start());
        work.pending.updateEdit(before);
        QVERIFY(waitForFile());
        const FullDisk disk;
        if (!disk.isFull())
            QSKIP("there is no limit on the size of files here");
        work.pending.updateEdit(draftOf("/b", 2));
        QTRY_COMPARE_WITH_TIMEOUT(work.failed.size(), 1, 30'000);
        QVERIFY(!work.drafts.isKept()); // who closes the window is asked
    }
    Work again(m_path);
    QVERIFY(again.start());
    QCOMPARE(again.failed.size(), 0);
    QCOMPARE(again.restored[0][0].value<QByteArrayList>().contains("/a"), true);
}

void TestWorkKeeper::aFullDiskIsNotAnotherTab()
{
    QVERIFY(QDir().mkpath(QFileInfo(m_path).path()));
    QFile leftByACrash(m_path + QStringLiteral(".lock"));
    QVERIFY(leftByACrash.open(QIODevice::WriteOnly) &&
            leftByACrash.setFileTime(QDateTime::fromSecsSinceEpoch(1'000), QFile::FileModificationTime));
    leftByACrash.close();
    Work work(m_path);
    work.keeper->setWait(1);
    {
        const FullDisk disk;
        if (!disk.isFull())
            QSKIP("there is no limit on the size of files here");
        work.keeper->start();
        QTRY_COMPARE_WITH_TIMEOUT(work.failed.size() + work.waiting.size(), 1, 30'000);
    }
    QCOMPARE(work.waiting.size(), 0);
    QVERIFY(meansFullDisk(Error::local(work.failed[0][0].toString().section(QLatin1String(": "), -1))));
    QTRY_VERIFY_WITH_TIMEOUT(work.drafts.isKept(), 30'000); // there is room again
}

void TestWorkKeeper::whatIsTypedBeforeItIsReadIsWritten()
{
    Work work(m_path);
    work.pending.updateEdit(draftOf("/a", 1));
    QVERIFY(work.start());
    QVERIFY(waitForFile());
}

void TestWorkKeeper::oneFileHasOneKeeper()
{
    {
        Work first(m_path);
        QVERIFY(first.start());
        Work second(m_path);
        second.keeper->setWait(5);
        second.keeper->start();
        second.pending.updateEdit(draftOf("/b", 1));
        addEntry(second.journal, "/b");
        QTRY_COMPARE(second.waiting.size(), 1);
        QVERIFY(first.drafts.isKept());
        QVERIFY(!second.drafts.isKept()); // who closes it is asked
        QCOMPARE(second.restored.size() + second.failed.size(), 0);
        first.pending.updateEdit(draftOf("/a", 1));
        addEntry(first.journal, "/a");
    } // the second goes first
    QVERIFY(waitForFile());
    Work again(m_path);
    QVERIFY(again.start());
    QCOMPARE(again.drafts.keys(), QList<QByteArray>{"/a"});
    QCOMPARE(entriesOf(again.journal).size(), size_t(1));
}

void TestWorkKeeper::theNextKeeperGoesOnWithTheWork()
{
    auto first = std::make_unique<Work>(m_path);
    QVERIFY(first->start());
    {
        Work second(m_path);
        second.keeper->setWait(5);
        second.keeper->start();
        second.pending.updateEdit(draftOf("/b", 1));
        QTRY_COMPARE(second.waiting.size(), 1);
        first->pending.updateEdit(draftOf("/a", 1));
        first.reset();
        QTRY_COMPARE_WITH_TIMEOUT(second.restored.size(), 1, 30'000);
        QCOMPARE(second.restored.first().first().value<QByteArrayList>(), QByteArrayList{"/a"});
        QVERIFY(second.drafts.isKept());
        QVERIFY(second.drafts.contains("/a") && second.drafts.contains("/b"));
        QCOMPARE(second.waiting.size(), 1);
    }
    Work again(m_path);
    QVERIFY(again.start());
    QCOMPARE(again.drafts.size(), 2);
}

void TestWorkKeeper::twoEditsOfOneKeyAreAConflict()
{
    auto first = std::make_unique<Work>(m_path);
    QVERIFY(first->start());
    first->pending.updateEdit(draftOf("/a", 1));
    Work second(m_path);
    second.keeper->setWait(5);
    second.keeper->start();
    Draft other = draftOf("/a", 1);
    other.value = "another value";
    second.pending.updateEdit(other);
    second.pending.updateEdit(draftOf("/b", 1));
    QTRY_COMPARE(second.waiting.size(), 1);
    first.reset();
    QTRY_COMPARE_WITH_TIMEOUT(second.restored.size(), 1, 30'000);
    WorkConflicts &conflicts = second.keeper->conflicts();
    QCOMPARE(conflicts.all().size(), 1);
    QCOMPARE(second.drafts.find("/a")->value, other.value);
    QVERIFY(!second.drafts.isKept());
    conflicts.resolve({conflicts.all().first().id}, WorkConflicts::Side::Stored);
    QCOMPARE(second.drafts.find("/a")->value, allBytes());
    QVERIFY(second.drafts.isKept());
}

void TestWorkKeeper::whoComesBackAtOnceFindsTheLastChange()
{
    for (int round = 1; round <= 20; ++round) {
        QElapsedTimer clock;
        clock.start();
        Work work(m_path);
        QVERIFY(work.start());
        QCOMPARE(work.drafts.size(), round - 1);
        // A short wait is not reported. On a busy disk, the previous keeper's write can take longer.
        QVERIFY(work.waiting.isEmpty() || clock.elapsed() >= 600);
        work.keeper->setPause(1'000'000);
        work.pending.updateEdit(draftOf(QByteArray::number(round), 1));
    }
}

void TestWorkKeeper::workIsRemovedUnlessItHasAKeeper()
{
    {
        Work work(m_path);
        QVERIFY(work.start());
        work.pending.updateEdit(draftOf("/a", 1));
        QVERIFY(waitForFile());
        QVERIFY(!WorkKeeper::remove(m_path));
        QVERIFY(QFile::exists(m_path));
    }
    QTRY_VERIFY_WITH_TIMEOUT(WorkKeeper::remove(m_path), 30'000);
    QVERIFY(!QFile::exists(m_path));
    QVERIFY(WorkKeeper::remove(m_path));
}

void TestWorkKeeper::onlyTheNewestOfTheJournalStays()
{
    Journal journal;
    for (size_t i = 0; i < Journal::mostRuns + 10; ++i)
        addEntry(journal, QByteArray::number(i));
    const auto work = SavedWork::fromBytes(workOf(DraftStore(), journal, Stage(), TemplateStore()).toBytes());
    QCOMPARE(work->runs.size(), Journal::mostRuns);
    QCOMPARE(work->runs.front().at(0).key, "10");
    QCOMPARE(work->runs.front().time, journal.runs().begin()->second.time);
}

void TestWorkKeeper::draftsOfTheFirstFormatAreRead()
{
    QByteArray body;
    QDataStream(&body, QIODevice::WriteOnly)
        << quint32(1) << quint32(1) << QByteArray("/a") << QByteArray("/a") << QByteArray("old") << quint8(0)
        << qint64(3) << qint64(4) << qint64(2) << qint64(0) << false << QByteArray("new") << quint32(0)
        << quint32(0);
    const auto work = SavedWork::fromBytes("etcdscope work\n" +
                                           QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body);
    QVERIFY(work);
    QCOMPARE(work->drafts.first().value, "new");
    QCOMPARE(work->drafts.first().base.modRevision, 4);
}

ETCDSCOPE_TEST_MAIN(TestWorkKeeper, QCoreApplication)
#include "tst_workkeeper.moc"

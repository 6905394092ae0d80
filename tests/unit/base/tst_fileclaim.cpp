// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/fileclaim.h"
#include "core/base/files/storedfile.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>
#endif

using namespace etcdscope;
using Outcome = FileClaim::Outcome;

/// One writer for one file.
class TestFileClaim : public QObject
{
    Q_OBJECT

private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void onlyOneHasIt();
    void aStoredFileTakesNewerSavesWhileItHasConsent();
    void itGoesOnWithTheNextOne();
    void howeverOldItIsNotTakenAway();
    void whatACrashLeftIsNobodys();
    void whereNothingCanBeWrittenItIsImpossible();

private:
    [[nodiscard]] QString path() const { return m_folder->filePath(QStringLiteral("one.work")); }
    [[nodiscard]] QString lockPath() const { return path() + QStringLiteral(".lock"); }
    [[nodiscard]] bool makeOld() const
    {
#ifdef Q_OS_WIN // nobody else can open a held lock for writing
        const HANDLE lock =
            ::CreateFileW(widePath(lockPath()).c_str(), FILE_WRITE_ATTRIBUTES,
                          FILE_SHARE_READ | FILE_SHARE_WRITE, nullptr, OPEN_EXISTING, 0, nullptr);
        const FILETIME in2012{0, 30'200'000};
        const bool isSet = ::SetFileTime(lock, nullptr, nullptr, &in2012);
        ::CloseHandle(lock);
        return isSet;
#else
        QFile lock(lockPath());
        return lock.open(QIODevice::ReadWrite) &&
               lock.setFileTime(QDateTime::currentDateTime().addDays(-3), QFileDevice::FileModificationTime);
#endif
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestFileClaim::onlyOneHasIt()
{
    FileClaim first(path());
    FileClaim second(path());
    QCOMPARE(first.take(), Outcome::Ours);
    QCOMPARE(second.take(), Outcome::Others);
    QCOMPARE(first.take(), Outcome::Ours);
    FileClaim other(path() + QLatin1Char('2'));
    QCOMPARE(other.take(), Outcome::Ours);
}

void TestFileClaim::aStoredFileTakesNewerSavesWhileItHasConsent()
{
    StoredFile file(m_folder->filePath(QStringLiteral("new/file")));
    StoredFile other(file.path());
    const auto save = [](StoredFile &to, quint64 version, const QByteArray &bytes) {
        return to.save(version, [&] { return StoredFile::write(to.path(), bytes); }).ok();
    };
    const quint64 overtaken = file.nextVersion();
    QVERIFY(save(file, file.nextVersion(), "newer"));
    QVERIFY(save(file, overtaken, "older"));
    QVERIFY(!save(other, other.nextVersion(), "other"));
    const quint64 waiting = file.nextVersion();
    file.disallowSaving();
    QVERIFY(save(file, waiting, "late"));
    QCOMPARE(StoredFile::readBytes(file.path(), 5).value(), "newer");
    QVERIFY(!StoredFile::readBytes(file.path(), 4));

    QVERIFY(file.remove());
    QVERIFY(!QFile::exists(file.path()));
    QCOMPARE(other.acquireWriteLock(), Outcome::Ours);
}

void TestFileClaim::itGoesOnWithTheNextOne()
{
    FileClaim waiting(path());
    {
        FileClaim first(path());
        QCOMPARE(first.take(), Outcome::Ours);
        QCOMPARE(waiting.take(), Outcome::Others);
    }
    QCOMPARE(waiting.take(), Outcome::Ours);
    waiting.giveBack();
    QVERIFY(!QFile::exists(lockPath()));
    FileClaim last(path());
    QCOMPARE(last.take(), Outcome::Ours);
}

void TestFileClaim::howeverOldItIsNotTakenAway()
{
    FileClaim first(path());
    QCOMPARE(first.take(), Outcome::Ours);
    QVERIFY(makeOld());
    FileClaim second(path());
    QCOMPARE(second.take(), Outcome::Others);
    QVERIFY(QFile::exists(lockPath()));
}

/// The number of the program that crashed is the one of this process, as it may be in a sandbox.
void TestFileClaim::whatACrashLeftIsNobodys()
{
    QByteArray left;
    {
        FileClaim crashing(path());
        QCOMPARE(crashing.take(), Outcome::Ours);
        QFile lock(lockPath());
        QVERIFY(lock.open(QIODevice::ReadOnly));
        left = lock.readAll();
    }
    QVERIFY(left.startsWith(QByteArray::number(QCoreApplication::applicationPid())));
    {
        QFile lock(lockPath());
        QVERIFY(lock.open(QIODevice::WriteOnly));
        lock.write(left);
    }
    QVERIFY(makeOld());
    FileClaim next(path());
    QCOMPARE(next.take(), Outcome::Ours);
}

void TestFileClaim::whereNothingCanBeWrittenItIsImpossible()
{
    FileClaim claim(m_folder->filePath(QStringLiteral("no/such/folder")));
    QCOMPARE(claim.take(), Outcome::Impossible);
    QFile file(m_folder->filePath(QStringLiteral("file")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    FileClaim inFile(m_folder->filePath(QStringLiteral("file/one.work")));
    QCOMPARE(inFile.take(), Outcome::Impossible);
}

ETCDSCOPE_TEST_MAIN(TestFileClaim, QCoreApplication)
#include "tst_fileclaim.moc"

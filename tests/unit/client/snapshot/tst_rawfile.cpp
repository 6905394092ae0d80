// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/scratchfile.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>
#include <thread>
#include <vector>

#ifdef Q_OS_WIN
#include <io.h>
#include <qt_windows.h>
#include <winioctl.h>
#endif

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestRawFile : public QObject
{
    Q_OBJECT

    [[nodiscard]] static QByteArray bytesAt(const RawFile &file, qint64 offset, qsizetype size)
    {
        QByteArray bytes(size, '\0');
        return file.read(offset, bytes.data(), size) ? bytes : QByteArray("cannot be read");
    }

#ifdef Q_OS_WIN
    [[nodiscard]] static HANDLE handleOf(const QFile &file)
    {
        return reinterpret_cast<HANDLE>(::_get_osfhandle(file.handle()));
    }
#endif

    QTemporaryDir m_folder;

private slots:
#ifdef Q_OS_WIN
    /// A saved snapshot is opened at once for its check, when a virus scanner may still have it.
    void openingOutlastsAProgramThatSharesNothing()
    {
        const QString path = m_folder.filePath(u"scanned.db"_s);
        const HANDLE other = ::CreateFileW(QDir::toNativeSeparators(path).toStdWString().c_str(),
                                           GENERIC_WRITE, 0, nullptr, CREATE_NEW, 0, nullptr);
        QVERIFY(other != INVALID_HANDLE_VALUE);
        const std::jthread closer([other] {
            ::Sleep(150);
            ::CloseHandle(other);
        });
        RawFile file;
        QVERIFY(!file.open(path));
    }
#endif

    void threadsReadAtTheirOwnOffsets()
    {
        QByteArray bytes(1 << 20, '\0');
        QRandomGenerator(1).fillRange(reinterpret_cast<quint32 *>(bytes.data()), bytes.size() / 4);
        QFile writer(m_folder.filePath(u"快照 1.db"_s));
        QVERIFY(writer.open(QIODevice::WriteOnly) && writer.write(bytes) == bytes.size() && writer.flush());
        RawFile file;
        QVERIFY(!file.open(writer.fileName()));
        std::atomic<int> wrong = 0;
        constexpr quint32 threads = 4;
        std::vector<std::jthread> readers;
        readers.reserve(threads);
        for (quint32 seed = 0; seed < threads; ++seed) {
            readers.emplace_back([&, seed] {
                QRandomGenerator random(testSeed(seed));
                for (int i = 0; i < 2'000; ++i) {
                    const int offset = random.bounded(int(bytes.size()) - 100);
                    wrong += bytesAt(file, offset, 100) == bytes.sliced(offset, 100) ? 0 : 1;
                }
            });
        }
        readers.clear();
        QCOMPARE(wrong.load(), 0);
        QCOMPARE(bytesAt(file, bytes.size() - 1, 2), "cannot be read");
        QCOMPARE(bytesAt(file, -2, 1), "cannot be read");
    }

    void offsetsGoPastFourGigabytes()
    {
        constexpr qint64 offset = (qint64(1) << 32) - 2;
        QFile writer(m_folder.filePath(u"large"_s));
        QVERIFY(writer.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
#ifdef Q_OS_WIN
        DWORD unused = 0;
        ::DeviceIoControl(handleOf(writer), FSCTL_SET_SPARSE, nullptr, 0, nullptr, 0, &unused, nullptr);
#endif
        QVERIFY(writer.seek(offset) && writer.write("abcdef") == 6);
        RawFile file;
        QVERIFY(!file.open(writer.fileName()));
        QCOMPARE(file.size(), offset + 6);
        QCOMPARE(bytesAt(file, offset, 4), "abcd");
        QCOMPARE(bytesAt(file, offset + 3, 3), "def");
        QVERIFY(!file.hasChanged());
        QCOMPARE(writer.write("g"), 1);
        QVERIFY(file.hasChanged());
    }

    void aScratchFileKeepsEveryByte()
    {
        const QByteArray bytes("a\nb\r\n\x1a\0c", 8);
        ScratchFile scratch;
        QVERIFY(!scratch.create(0) && !scratch.append(bytes) && !scratch.append(bytes));
        RawFile file;
        scratch.moveTo(file);
        QCOMPARE(bytesAt(file, 0, file.size()), bytes + bytes);
    }

#ifdef Q_OS_WIN
    void theLocksOfARunningEtcdKeepNoByteBack()
    {
        QFile etcd(m_folder.filePath(u"running"_s));
        const QByteArray start = QByteArray::fromHex("0400000000000084 0804100000000000 20");
        QVERIFY(etcd.open(QIODevice::ReadWrite | QIODevice::Unbuffered) && etcd.write(start) == start.size());
        for (const DWORD half : {DWORD(0), DWORD(MAXDWORD)}) { // as for a segment, and for the database
            OVERLAPPED place = {};
            place.Offset = place.OffsetHigh = half;
            QVERIFY(::LockFileEx(handleOf(etcd), LOCKFILE_EXCLUSIVE_LOCK, 0, 1, 0, &place));
        }
        QCOMPARE(RawFile().open(etcd.fileName()).value_or(SnapshotFault()).kind, SnapshotFault::Kind::Locked);
        RawFile file;
        QVERIFY(!file.open(etcd.fileName(), RawFile::IfLocked::Open));
        QVERIFY(file.wasLocked());
        QCOMPARE(bytesAt(file, 0, start.size()), start);
        QVERIFY(etcd.resize(2));
    }

    void aScratchFileCannotBeOpenedAndLeavesNothing()
    {
        const QTemporaryDir folder;
        const auto names = [&folder] { return QDir(folder.path()).entryList(QDir::Files); };
        qputenv("TMPDIR", folder.path().toLocal8Bit());
        const auto restore = qScopeGuard([] { qunsetenv("TMPDIR"); });
        QFile afterPowerFailure(folder.filePath(u"etcdscope-scratch-"_s + QString(32, u'0')));
        QVERIFY(afterPowerFailure.open(QIODevice::WriteOnly));
        afterPowerFailure.close();
        {
            ScratchFile first;
            ScratchFile second;
            QVERIFY(!first.create(0) && !second.create(0) && !first.append("secret"));
            QVERIFY(!afterPowerFailure.exists());
            QCOMPARE(names().size(), 2);
            QVERIFY(!QFile(folder.filePath(names().constFirst())).open(QIODevice::ReadOnly));
        }
        QTRY_COMPARE(names(), QStringList());
    }
#endif
};

ETCDSCOPE_TEST_MAIN(TestRawFile, QCoreApplication)
#include "tst_rawfile.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/fulldisk.h"
#include "tests/support/shareddata.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"
#include "tests/unit/client/snapshot/archivefile.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestPackedSnapshots : public QObject
{
    Q_OBJECT

    using Kind = SnapshotFault::Kind;

    static QByteArray noise(qsizetype size, quint32 seed = 1)
    {
        QByteArray bytes(size + 4, '\0');
        QRandomGenerator(seed).fillRange(reinterpret_cast<quint32 *>(bytes.data()), bytes.size() / 4);
        return bytes.first(size);
    }

    static QByteArray bytesOf(const RawFile &file)
    {
        QByteArray bytes(file.size(), '\0');
        return file.read(0, bytes.data(), bytes.size()) ? bytes : QByteArray();
    }

    static QByteArray flipped(QByteArray bytes, qsizetype at)
    {
        bytes[at] = char(bytes[at] ^ 1);
        return bytes;
    }

    void write(const QByteArray &bytes) const
    {
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    std::optional<SnapshotFault> read(SnapshotContents &contents) const
    {
        SnapshotProgress progress;
        return contents.read(m_path, progress);
    }

    [[nodiscard]] SnapshotFault faultOf(const QByteArray &bytes) const
    {
        write(bytes);
        SnapshotContents contents;
        return read(contents).value_or(SnapshotFault{Kind::Cancelled, u"it opened"_s});
    }

    QTemporaryDir m_folder;
    const QString m_path = m_folder.filePath(u"backup"_s);
    const QByteArray m_database = databaseWith(noise(300'000));

private slots:
    void everyPackingGivesTheSameBytes_data()
    {
        QTest::addColumn<QByteArray>("packed");
        QTest::addColumn<QString>("packing");
        QTest::addColumn<QString>("name");
        const QByteArray front = m_database.first(100'000);
        const QByteArray back = m_database.sliced(100'000);
        const std::vector<ArchivedFile> folder{{"member/"},
                                               {"member/wal/0.wal", noise(500'000)},
                                               {"member/snap/db", m_database},
                                               {"member/snap/._db", "of macOS"},
                                               {"empty"}};
        const QByteArray tar = archiveOf("gnutar", folder);
        const QString inFolder = u"member/snap/db"_s;
        QTest::newRow("gzip") << gzipOf(m_database) << u"gzip"_s << QString();
        QTest::newRow("gzip, joined") << QByteArray(gzipOf(front) + gzipOf(back)) << u"gzip"_s << QString();
        QTest::newRow("zstd") << zstdOf(m_database) << u"zstd"_s << QString();
        QTest::newRow("zstd, joined") << QByteArray(zstdOf(front) + zstdOf(back)) << u"zstd"_s << QString();
        QTest::newRow("k3s") << archiveOf("zip", {{"on-demand-1", m_database}}) << u"zip"_s
                             << u"on-demand-1"_s;
        QTest::newRow("zip") << archiveOf("zip", folder) << u"zip"_s << inFolder;
        QTest::newRow("tar") << tar << u"tar"_s << inFolder;
        QTest::newRow("tar, a name in UTF-8")
            << archiveOf("gnutar", {{"备份/ü.db", m_database}}) << u"tar"_s << u"备份/ü.db"_s;
        QTest::newRow("pax") << archiveOf("pax", folder) << u"tar"_s << inFolder;
        QTest::newRow("tar.gz") << gzipOf(tar) << u"tar.gz"_s << inFolder;
        QTest::newRow("tar.gz, padded")
            << QByteArray(gzipOf(tar) + QByteArray(5'000, '\0')) << u"tar.gz"_s << inFolder;
        QTest::newRow("tar.zst") << zstdOf(tar) << u"tar.zst"_s << inFolder;
    }

    void everyPackingGivesTheSameBytes()
    {
        QFETCH(QByteArray, packed);
        QFETCH(QString, packing);
        QFETCH(QString, name);
        write(packed);
        QVERIFY(holdsPackedSnapshot(m_path));
        SnapshotContents contents;
        const std::optional<SnapshotFault> fault = read(contents);
        QVERIFY2(!fault, qPrintable(fault.value_or(SnapshotFault()).detail));
        QVERIFY(bytesOf(contents.file) == m_database);
        QCOMPARE(contents.facts.packing, packing);
        QCOMPARE(contents.facts.nameInArchive, name);
        QCOMPARE(contents.facts.packedSize, packed.size());
        QCOMPARE(contents.facts.fileSize, m_database.size());
        QCOMPARE(contents.facts.position.value, 2);

        QCOMPARE(faultOf(packed.first(packed.size() * 3 / 4)).kind, Kind::Truncated);
        QVERIFY(!contents.file.hasChanged()); // what is unpacked no longer depends on the file
    }

    void randomArchivesGiveTheirDatabase()
    {
        QRandomGenerator random(testSeed(7));
        for (int run = 0; run < 40; ++run) {
            const QByteArray database = databaseWith(noise(random.bounded(300'000), random.generate()));
            std::vector<ArchivedFile> files;
            for (int i = random.bounded(4); i > 0; --i)
                files.push_back(
                    {QByteArray(random.bounded(1, 200), char('a' + i)), noise(random.bounded(300'000))});
            files.insert(files.begin() + random.bounded(int(files.size()) + 1), ArchivedFile{"db", database});
            const QByteArray archive = archiveOf(run % 4 == 0             ? "zip"
                                                 : random.bounded(2) == 0 ? "pax"
                                                                          : "gnutar",
                                                 files);
            write(run % 4 == 1 ? gzipOf(archive) : run % 4 == 2 ? zstdOf(archive) : archive);
            SnapshotContents contents;
            QVERIFY2(!read(contents) && bytesOf(contents.file) == database,
                     QByteArray::number(run).constData());
        }
    }

    void aHoleAtTheEndIsKept()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs GNU tar");
        write(m_database);
        QVERIFY(QFile::resize(m_path, 2'000'000));
        const QString tar = m_folder.filePath(u"sparse.tar"_s);
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-cSf"_s, tar, u"-C"_s, m_folder.path(), u"backup"_s}), 0);
        SnapshotContents contents;
        SnapshotProgress progress;
        QVERIFY(!contents.read(tar, progress));
        QVERIFY(bytesOf(contents.file) == m_database.leftJustified(2'000'000, '\0'));
    }

    /// The database of a member has no checksum of its own.
    void oneWrongBitInAValueIsNoticed()
    {
        const QByteArray tar = archiveOf("gnutar", {{"db", m_database}, {"log", QByteArray(400'000, 'x')}});
        for (const QByteArray &packed :
             {gzipOf(m_database, 0), gzipOf(tar, 0), archiveOf("zip", {{"db", m_database}})})
            QCOMPARE(faultOf(flipped(packed, 150'000)).kind, Kind::Damaged);
    }

    void noneAndSeveralAreNamed()
    {
        std::vector<ArchivedFile> files{{"notes/"}};
        for (const char *name : {"a", "b", "c", "d", "e", "f"})
            files.push_back({name, "text"});
        SnapshotFault fault = faultOf(gzipOf(archiveOf("pax", files)));
        QCOMPARE(fault.kind, Kind::NoneInside);
        QCOMPARE(fault.files.join(u' '), u"a b c d e"_s);
        QCOMPARE(fault.fileCount, 6);
        QVERIFY(!holdsPackedSnapshot(m_path));

        files.insert(files.begin(), ArchivedFile{"monday.db", m_database});
        files.push_back({"tuesday.db", m_database});
        fault = faultOf(archiveOf("zip", files));
        QCOMPARE(fault.kind, Kind::SeveralInside);
        QCOMPARE(fault.files.join(u' '), u"monday.db tuesday.db"_s);

        QCOMPARE(faultOf(archiveOf("zip", {{"db", m_database}}, "secret")).kind, Kind::Encrypted);
        QVERIFY(holdsPackedSnapshot(m_path));
        QCOMPARE(faultOf(QByteArray::fromHex("28b52ffd00a0010000")).kind,
                 Kind::UnknownPacking); // a window of 1 GiB
        QCOMPARE(faultOf(gzipOf("keys as text")).kind, Kind::NoneInside);
        QVERIFY(!holdsPackedSnapshot(m_path));
        write(m_database);
        QVERIFY(!holdsPackedSnapshot(m_path) && !holdsPackedSnapshot(m_folder.path()));
    }

    void aQuickLookEndsEarlyAndStopIsObeyed()
    {
        write(zstdOf(archiveOf("gnutar", {{"0.wal", QByteArray(20'000'000, '\0')}})));
        QVERIFY(holdsPackedSnapshot(m_path)); // it cannot tell
        SnapshotProgress progress;
        progress.stop = stoppedToken();
        QCOMPARE(SnapshotContents().read(m_path, progress)->kind, Kind::Cancelled);
    }

    void theDiskIsNeverFilled()
    {
        constexpr qint64 petabyte = qint64(1) << 50;
        // The head of a zstd frame that declares this size, and a first block of 64 KiB.
        SnapshotFault fault = faultOf(QByteArray::fromHex("28b52ffdc050") + BoltFile::little(petabyte) +
                                      QByteArray::fromHex("000008") + m_database.first(65'536));
        QCOMPARE(fault.kind, Kind::NoSpace);
        QCOMPARE(fault.neededBytes, petabyte);
        QVERIFY(fault.freeBytes > 0 && QDir(fault.detail).exists());

        ScratchFile unknownSize(petabyte);
        QVERIFY(!unknownSize.create(0));
        fault = unknownSize.append("x").value_or(SnapshotFault());
        QCOMPARE(fault.kind, Kind::NoSpace);
        QCOMPARE(fault.neededBytes, -1);

        ETCDSCOPE_SKIP_ON_WINDOWS("there is no limit on the size of files here");
        write(gzipOf(m_database));
        SnapshotContents contents;
        {
            const FullDisk quota(200'000);
            fault = read(contents).value_or(SnapshotFault());
        }
        QCOMPARE(fault.kind, Kind::NotUnpacked);
    }

#ifdef Q_OS_LINUX
    void theUnpackedFileHasNoNameAndEndsWithItsOwner()
    {
        const auto nameless = [] {
            int count = 0;
            const QFileInfoList open =
                QDir(u"/proc/self/fd"_s).entryInfoList(QDir::AllEntries | QDir::System);
            for (const QFileInfo &link : open)
                count += link.symLinkTarget().endsWith(u" (deleted)") && link.size() == 777'777 ? 1 : 0;
            return count;
        };
        write(gzipOf(m_database.leftJustified(777'777, '\0')));
        {
            SnapshotContents contents;
            QVERIFY(!read(contents));
            QCOMPARE(nameless(), 1);
        }
        QTRY_COMPARE(nameless(), 0);
    }
#endif

    void filesOfOtherProgramsOpen()
    {
        const QString folder = dataPath(u"inputs/snapshots"_s);
        for (const QString &name : {u"on-demand-node1-1700000000.zip"_s, u"snap.db.gz"_s, u"snap.tgz"_s}) {
            SnapshotContents contents;
            SnapshotProgress progress;
            QVERIFY2(!contents.read(QDir(folder).filePath(name), progress), qPrintable(name));
            QCOMPARE(contents.facts.position.value, 4);
            QCOMPARE(contents.facts.versions, 3);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestPackedSnapshots, QCoreApplication)
#include "tst_packedsnapshots.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/realmember.h"
#include "tests/support/stoppedtoken.h"
#include "tests/unit/client/snapshot/archivefile.h"

#include <QProcess>
#include <QSignalSpy>
#include <QTest>

#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestMemberFolder : public QObject
{
    Q_OBJECT

    using Fault = SnapshotFault::Kind;

    static StoredFiles read(const QString &path, const RecoveryChoice &choice = {})
    {
        SnapshotProgress progress;
        return readStoredFiles(path, choice, progress);
    }

    static std::optional<Fault> faultOf(const StoredFiles &files)
    {
        return files.fault ? std::optional(files.fault->kind) : std::nullopt;
    }

    static QByteArray head(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.read(1'000'000) : QByteArray();
    }

    static bool isWhole(const StoredFiles &files)
    {
        return files.member && files.member->faults.empty() && files.member->name == u"test" &&
               files.contents->facts.isDataDirectory && files.contents->facts.position.value == 4 &&
               files.member->log->size() > 3;
    }

    /// With the files that etcd leaves lying about.
    [[nodiscard]] std::vector<ArchivedFile> filesIn(const QByteArray &member,
                                                    const QByteArray &wal = {}) const
    {
        const QByteArray segment = QFileInfo(m_member->segments().first()).fileName().toLatin1();
        const QByteArray database = head(m_member->databasePath());
        return {{member + "wal/0.tmp", "stray"},
                {member + "wal/" + segment + ".broken", "stray"},
                {member + "wal.tmp/" + segment, "stray"},
                {(wal.isEmpty() ? member + "wal/" : wal) + segment, head(m_member->segments().first())},
                {member + "snap/db.tmp.123", database},
                {member + "snap/db", database}};
    }

    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        return QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly) &&
                       file.write(bytes) >= 0
                   ? file.fileName()
                   : QString();
    }

    void writeAll(const std::vector<ArchivedFile> &files)
    {
        for (const ArchivedFile &file : files)
            QVERIFY(!write(QString::fromLatin1(file.name), file.bytes).isEmpty());
    }

    QTemporaryDir m_folder;
    std::unique_ptr<testing::CopiedMember> m_member;

private slots:
    void initTestCase()
    {
        EtcdServer server(testing::quickMember());
        QVERIFY(server.start());
        for (const char *key : {"a", "b", "c"})
            QVERIFY(server.etcdctl({"put", key, "1"}).startsWith("OK"));
        server.stop();
        m_member = std::make_unique<testing::CopiedMember>(server);
    }

    void findsTheMemberInAFolder()
    {
        writeAll(filesIn("k3s/server/db/etcd/member/"));
        for (const char *below : {"", "/server", "/server/db", "/server/db/etcd", "/server/db/etcd/member/",
                                  "/server/db/etcd/member/wal", "/server/db/etcd/member/snap"}) {
            const QString path = m_folder.filePath(u"k3s"_s + QLatin1String(below));
            QVERIFY2(isDataDirectory(path) && isWhole(read(path)), below);
        }
        const StoredFiles bare = read(m_member->databasePath());
        QVERIFY(bare.contents && !bare.member && !bare.contents->facts.isDataDirectory);
    }

    void otherFoldersAreRefused()
    {
        writeAll({{"keys/member/name", "x"}, {"keys/wal/1.wal", "x"}, {"keys/snap/shot", "x"}});
        QVERIFY(!isDataDirectory(m_folder.filePath(u"keys"_s)) && !isDataDirectory(m_member->databasePath()));
        QCOMPARE(faultOf(read(m_folder.filePath(u"keys"_s))), Fault::NotAFile);
        writeAll(filesIn("two/a/member/"));
        writeAll(filesIn("two/b/member/"));
        const StoredFiles two = read(m_folder.filePath(u"two"_s));
        QCOMPARE(faultOf(two), Fault::SeveralInside);
        QCOMPARE(two.fault->files, (QStringList{u"a/member"_s, u"b/member"_s}));
    }

    void readsArchives()
    {
        std::vector<ArchivedFile> files = filesIn("./var/lib/rancher/rke2/server/db/etcd/member/");
        files.insert(files.begin(), {"snapshots/etcd-snapshot-1", head(m_member->databasePath())});
        const QByteArray tar = archiveOf("gnutar", files);
        for (const QByteArray &bytes :
             {tar, gzipOf(tar), zstdOf(tar), archiveOf("zip", files), archiveOf("pax", filesIn("")),
              archiveOf("zip", filesIn("data/member/", "fast/log/"))}) {
            const QString path = write(u"archive"_s, bytes);
            const StoredFiles found = read(path);
            QVERIFY(holdsPackedSnapshot(path) && isWhole(found));
            QVERIFY(found.contents->facts.nameInArchive.endsWith(u"snap/db") &&
                    !found.contents->facts.packing.isEmpty());
        }
    }

    void readsASparseArchive()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs GNU tar");
        const QString path = m_folder.filePath(u"sparse.tar"_s);
        if (QProcess::execute(u"tar"_s,
                              {u"--sparse"_s, u"-cf"_s, path, u"-C"_s, m_member->path(), u"member"_s}) != 0)
            QSKIP("needs GNU tar");
        QVERIFY(isWhole(read(path)));
    }

    void archiveOfSeveralMembersNamesThem()
    {
        std::vector<ArchivedFile> files = filesIn("m1/member/");
        for (const ArchivedFile &file : filesIn("m2/member/"))
            files.push_back(file);
        const StoredFiles found = read(write(u"several.tar"_s, archiveOf("gnutar", files)));
        QCOMPARE(faultOf(found), Fault::SeveralInside);
        QCOMPARE(found.fault->files, (QStringList{u"m1/member"_s, u"m2/member"_s}));
    }

    void cutArchiveIsNotTakenForADamagedMember()
    {
        const QString path = write(u"cut.tar"_s, archiveOf("gnutar", filesIn("member/")).left(500'000));
        QCOMPARE(faultOf(read(path)), Fault::Truncated);
        const StoredFiles found = read(path, {.salvages = true});
        QVERIFY(found.member && found.contents->facts.loss && found.member->log->size() > 3);
        QCOMPARE(found.member->faults.size(), 1U);
        QVERIFY(found.member->has(MemberFault::Kind::ArchiveDamaged));
    }

    void damageNeedsSalvage()
    {
        const testing::CopiedMember copy(m_member->path());
        QVERIFY(QFile::resize(copy.databasePath(), 8'192 + 100));
        QCOMPARE(faultOf(read(copy.path())), Fault::Truncated);
        QVERIFY(read(copy.path(), {.salvages = true}).member->has(MemberFault::Kind::DatabaseDamaged));
    }

    /// The tests may run as root, who is denied nothing. A link to itself fails in the same places.
    void whatCannotBeReadIsNamed()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs symbolic links");
        const testing::CopiedMember copy(m_member->path());
        QVERIFY(QFile::remove(copy.databasePath()) && QFile::link(copy.databasePath(), copy.databasePath()));
        const StoredFiles found = read(copy.path());
        QVERIFY(found.member && found.member->log->size() > 3);
        QCOMPARE(found.contents->facts.position.value, 4); // the WAL has every request
        QCOMPARE(found.member->faults.front().kind, MemberFault::Kind::DatabaseNotRead);
        QVERIFY(!found.member->faults.front().words.isEmpty());

        const QString member = copy.path() + u"/member"_s;
        QVERIFY(QDir(member).removeRecursively() && QFile::link(member, member));
        const StoredFiles refused = read(copy.path());
        QVERIFY(isDataDirectory(copy.path()));
        QCOMPARE(faultOf(refused), Fault::Unreadable);
        QVERIFY(refused.fault->detail.contains(u"member: "));
    }

    void runningMemberOpensAndGoesOn()
    {
        EtcdServer server(testing::quickMember());
        QVERIFY(server.start() && server.etcdctl({"put", "a", "1"}).startsWith("OK"));
        StoredFiles found;
        QTRY_VERIFY((found = read(testing::dataDirectoryOf(server))).contents &&
                    found.contents->facts.position.value == 2);
        QVERIFY(found.member->isInUse && found.member->faults.empty());
        QVERIFY(server.etcdctl({"put", "a", "2"}).startsWith("OK"));
        server.stop();
        QVERIFY(!found.contents->file.hasChanged() &&
                found.member->log->dataOf(found.member->log->size() - 1));

        const StoredFiles stopped = read(testing::dataDirectoryOf(server));
        QVERIFY(stopped.member && !stopped.member->isInUse);
        QVERIFY(server.restart()); // while both are open
    }

    void progressEndsWholeAndCancelIsHeeded()
    {
        SnapshotProgress progress;
        QVERIFY(isWhole(readStoredFiles(m_member->path(), {}, progress)));
        QVERIFY(progress.total > 64'000'000);
        QCOMPARE(progress.done.load(), progress.total.load());
        progress.stop = stoppedToken();
        QCOMPARE(faultOf(readStoredFiles(m_member->path(), {}, progress)), Fault::Cancelled);
    }

    void servicesCarryTheMember()
    {
        const SnapshotOpening opening(m_member->path());
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && opening.member());
        QCOMPARE(memberFilesOf(opening.services().snapshot.get()), opening.member());
        QVERIFY(!memberFilesOf(nullptr));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMemberFolder, QCoreApplication)

#include "tst_memberfolder.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotsaving.h"
#include "core/base/files/owneronly.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/etcdserver.h"
#include "tests/support/fulldisk.h"
#include "tests/support/realmember.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QSet>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QtMath>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

class SnapshotWriterTest final : public QObject
{
    Q_OBJECT

    static constexpr RecoveryChoice allAgreed{.salvages = true, .apply = RecoveryChoice::Apply::Agreed};

    static std::unique_ptr<SnapshotSaving> save(const QString &source, const RecoveryChoice &choice,
                                                const QString &path)
    {
        auto saving = std::make_unique<SnapshotSaving>(source, choice, path);
        QSignalSpy(saving.get(), &Job::finished).wait(60'000);
        return saving;
    }

    static QJsonObject listing(const EtcdServer &server, const QByteArrayList &more = {})
    {
        return QJsonDocument::fromJson(
                   server.etcdctl(QByteArrayList{"get", "", "--prefix", "-w=json"} + more))
            .object();
    }

    static qint64 revisionOf(const QJsonObject &answer)
    {
        return answer[u"header"].toObject()[u"revision"].toInteger();
    }

    /// Each transaction puts 120 keys with values of seeded sizes.
    static void fill(const EtcdServer &server, int transactions)
    {
        QRandomGenerator random(testSeed(40));
        for (int i = 0; i < transactions; ++i) {
            QByteArray steps = "\n";
            for (int k = 0; k < 120; ++k)
                steps += "put /app/" + QByteArray::number(i) + '/' + QByteArray::number(k) + ' ' +
                         QByteArray(1 + random.bounded(k % 10 == 0 ? 9'000 : 200), char('a' + k % 26)) + '\n';
            server.etcdctl({"txn"}, steps + "\n\n");
        }
    }

    /// etcdctl left the check of a file to etcdutl in 3.6. It walks all pages, as `bbolt check` does.
    static bool passesCheck(QString path)
    {
#ifdef Q_OS_WIN
        // bbolt maps the next power of two, which Windows refuses for a shorter file that is only read.
        const QTemporaryDir folder;
        const QString padded = folder.filePath(u"padded.db"_s);
        if (!QFile::copy(path, padded) ||
            !QFile::resize(padded, qNextPowerOfTwo(QFileInfo(path).size() | 0x7fff)))
            return false;
        path = padded;
#endif
        const QString etcdutl = QStandardPaths::findExecutable(u"etcdutl"_s);
        QProcess status;
        status.start(etcdutl.isEmpty() ? u"etcdctl"_s : etcdutl,
                     {u"snapshot"_s, u"status"_s, std::move(path)});
        return status.waitForFinished() && status.exitCode() == 0;
    }

    /// The check that the server is ready has to sign in.
    static bool restoreAsRoot(EtcdServer &server, const QString &path)
    {
        qputenv("ETCDCTL_USER", asRoot.split('=').last());
        const bool isRestored = server.restoreFrom(path);
        qunsetenv("ETCDCTL_USER");
        return isRestored;
    }

    QTemporaryDir m_out;

private Q_SLOTS:
    void realEtcdStartsWithKeysHistoryLeasesAndUsers()
    {
        EtcdServer server(laggingMember());
        QVERIFY(server.start());
        fill(server, 30); // enough for two levels of branches
        QVERIFY(enableAuthentication(server));
        const QByteArray lease = server.etcdctl({asRoot, "lease", "grant", "3600"}).split(' ').value(1);
        server.etcdctl({asRoot, "put", "/app/held", "x", "--lease=" + lease});
        server.etcdctl({asAlice, "del", "/app/3/", "--prefix"});
        server.etcdctl({asRoot, "put", "\xff\x01 bytes"},
                       QByteArray("\0\xfe\n", 3) + QByteArray(900'000, '\0'));
        server.etcdctl({asRoot, "put", "/app/empty", ""});
        const QJsonObject now = listing(server, {asRoot});
        const QJsonObject past = listing(server, {asRoot, "--rev=20"});
        QCOMPARE(now[u"count"].toInt(), 29 * 120 + 3);
        server.kill();

        const QByteArray before = checksumOfFolder(dataDirectoryOf(server));
        const QString path = m_out.filePath(u"whole.db"_s);
        const auto saving = save(dataDirectoryOf(server), allAgreed, path);
        QCOMPARE(saving->state(), Job::State::Finished);
        QVERIFY(saving->outcome().source.appliedRequests > 0);
        QCOMPARE(saving->outcome().written.keys, now[u"count"].toInt());
        QCOMPARE(checksumOfFolder(dataDirectoryOf(server)), before);
        QVERIFY(isOwnerOnly(path));
        QVERIFY(passesCheck(path));

        QVERIFY(restoreAsRoot(server, path));
        QVERIFY(listing(server, {asRoot})[u"kvs"] == now[u"kvs"]);
        QCOMPARE(revisionOf(listing(server, {asRoot})), revisionOf(now));
        QVERIFY(listing(server, {asRoot, "--rev=20"})[u"kvs"] == past[u"kvs"]);
        QVERIFY(server.etcdctl({asRoot, "lease", "timetolive", lease, "--keys"}).contains("/app/held"));
        bool ok = false;
        server.etcdctl({asAlice, "put", "/app/new", "y"}, {}, &ok);
        QVERIFY(ok);
        server.etcdctl({asAlice, "put", "/other", "y"}, {}, &ok);
        QVERIFY(!ok);

        // Removing nearly all makes bbolt join and free every kind of page that was written.
        server.etcdctl({asRoot, "del", "/app/", "--prefix"});
        server.etcdctl({asRoot, "compact", "--physical", QByteArray::number(revisionOf(now) + 2)});
        server.etcdctl({asRoot, "auth", "disable"});
        server.stop();
        QVERIFY(passesCheck(server.databasePath()) && server.restart());
        QCOMPARE(listing(server)[u"count"].toInt(), 1);
    }

    void revisionSurvivesWhenItsChangeIsCompacted()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        const QString path = m_out.filePath(u"compacted.db"_s);
        server.stop();
        QCOMPARE(save(dataDirectoryOf(server), allAgreed, path)->state(), Job::State::Finished);
        QVERIFY(server.restoreFrom(path));
        QCOMPARE(revisionOf(listing(server)), 1);

        for (const QByteArray &command :
             QByteArrayList{"put a 1", "put b 1", "del b", "compact --physical 4"})
            server.etcdctl(command.split(' '));
        const QJsonObject now = listing(server);
        server.stop();
        QCOMPARE(save(dataDirectoryOf(server), allAgreed, path)->state(), Job::State::Finished);
        QVERIFY(server.restoreFrom(path));
        QCOMPARE(revisionOf(listing(server)), 4);
        QVERIFY(listing(server)[u"kvs"] == now[u"kvs"]);
    }

    void alarmIsLeftOut()
    {
        EtcdServer server(quickMember({u"--quota-backend-bytes=400000"_s}));
        QVERIFY(server.start());
        server.etcdctl({"put", "large"}, QByteArray(500'000, 'x'));
        QVERIFY(server.etcdctl({"alarm", "list"}).contains("NOSPACE"));
        server.stop();
        const QString path = m_out.filePath(u"alarm.db"_s);
        QCOMPARE(save(dataDirectoryOf(server), allAgreed, path)->outcome().written.droppedAlarms, 1);
        EtcdServer restored(quickMember());
        QVERIFY(restored.start() && restored.restoreFrom(path));
        QCOMPARE(restored.etcdctl({"put", "a", "1"}).trimmed(), "OK");
    }

    void logAloneLocksNobodyOut()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start() && enableAuthentication(server));
        server.etcdctl({asAlice, "put", "/app/a", "1"});
        server.kill();
        QVERIFY(QFile::remove(server.databasePath()));
        const QString path = m_out.filePath(u"log.db"_s);
        const auto saving = save(dataDirectoryOf(server), allAgreed, path);
        QCOMPARE(saving->state(), Job::State::Finished);
        const WrittenSnapshot &written = saving->outcome().written;
        QCOMPARE(written.isAuthenticationTurnedOff, written.usersWithoutPassword.contains("root"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains("-secret"));
        QVERIFY(written.hasAuthentication ? restoreAsRoot(server, path) : server.restoreFrom(path));
        QCOMPARE(
            listing(server, written.hasAuthentication ? QByteArrayList{asRoot} : QByteArrayList{})[u"count"]
                .toInt(),
            1);
    }

    void realEtcdStartsFromEachSalvage()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        fill(server, 12);
        const QJsonArray all = listing(server)[u"kvs"].toArray();
        QSet<QByteArray> truth;
        for (const auto &key : all)
            truth += QJsonDocument(key.toObject()).toJson();
        const QString whole = m_out.filePath(u"source.db"_s);
        server.etcdctl({"snapshot", "save", QFile::encodeName(whole)});

        QRandomGenerator random(testSeed(41));
        const int rounds = std::max(qEnvironmentVariableIntValue("ETCDSCOPE_TEST_ROUNDS"), 4);
        qint64 saved = 0;
        for (int round = 0; round < rounds; ++round) {
            QFile damaged(m_out.filePath(u"damaged%1.db"_s.arg(round)));
            QVERIFY(QFile::copy(whole, damaged.fileName()) && damaged.open(QIODevice::ReadWrite));
            const qint64 offset = (8 + random.bounded(damaged.size() / 4096 - 8)) * 4096;
            QVERIFY(round % 2 ? damaged.resize(offset)
                              : damaged.seek(offset) && damaged.write(QByteArray(8192, '\0')) > 0);
            damaged.close();

            const bool isCertain = round % 4 == 0;
            const QString path = m_out.filePath(u"salvaged.db"_s);
            const auto saving =
                save(damaged.fileName(),
                     {.salvages = true,
                      .readsLoosePages = !isCertain,
                      .keys = isCertain ? RecoveryChoice::Keys::Certain : RecoveryChoice::Keys::Both},
                     path);
            QCOMPARE(saving->state(), Job::State::Finished);
            QVERIFY(passesCheck(path) && server.restoreFrom(path));
            const QJsonObject restored = listing(server);
            QCOMPARE(restored[u"count"].toInt(), saving->outcome().written.keys);
            QCOMPARE(revisionOf(restored), saving->outcome().written.revision);
            saved += saving->outcome().written.keys;
            if (!isCertain || !saving->outcome().source.loss)
                continue;
            const QJsonArray keys = restored[u"kvs"].toArray();
            for (const auto &key : keys)
                QVERIFY(truth.contains(QJsonDocument(key.toObject()).toJson()));
        }
        QVERIFY(saved > all.size() / 2);
    }

    void failureAndStopLeaveNoFile()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        fill(server, 2);
        server.stop();
        const QTemporaryDir out;
        if (const FullDisk disk(60'000); disk.isFull()) {
            const auto saving = save(server.databasePath(), allAgreed, out.filePath(u"a.db"_s));
            QCOMPARE(saving->state(), Job::State::Failed);
            QCOMPARE(saving->outcome().step, SnapshotSaving::Step::Writing);
        }
        SnapshotProgress progress;
        const StoredFiles files = readStoredFiles(server.databasePath(), {}, progress);
        progress.stop = stoppedToken();
        QVERIFY(!writeSnapshot(*files.contents, {}, out.filePath(u"b.db"_s), progress));
        QCOMPARE(QDir(out.path()).entryList(QDir::Files | QDir::Hidden), QStringList());
        ETCDSCOPE_SKIP_ON_WINDOWS("there is no limit on the size of files here"); // only the stop was tried
    }

    void checkFindsAChangedByte()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        server.etcdctl({"put", "a", "the value"});
        server.stop();
        QFile file(m_out.filePath(u"changed.db"_s));
        const auto saving = save(dataDirectoryOf(server), allAgreed, file.fileName());
        QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(file.readAll().indexOf("the value")));
        QVERIFY(file.write("T") == 1 && file.flush());
        SnapshotProgress progress;
        QVERIFY(!checkWrittenSnapshot(file.fileName(), saving->outcome().written, progress));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(SnapshotWriterTest, QCoreApplication)

#include "tst_snapshotwriter.moc"

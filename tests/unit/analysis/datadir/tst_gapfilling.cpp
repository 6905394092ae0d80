// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotsaving.h"
#include "tests/support/realmember.h"
#include "tests/unit/analysis/datadir/mixedload.h"
#include "tests/unit/analysis/datadir/replayedtext.h"

#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

class GapFillingTest final : public QObject
{
    Q_OBJECT

    static constexpr qint64 pageSize = 4096;
    static constexpr RecoveryChoice certainKeys{
        .salvages = true, .apply = RecoveryChoice::Apply::Agreed, .keys = RecoveryChoice::Keys::Certain};

    static StoredFiles read(const QString &folder)
    {
        SnapshotProgress progress;
        return readStoredFiles(folder, certainKeys, progress);
    }

    /// The WAL of a restored member lacks the first keys, like a WAL that was purged.
    static bool start(EtcdServer &server, bool isRestored)
    {
        return server.start() && server.etcdctl({"put", "first", "1"}).startsWith("OK") &&
               (!isRestored || (server.saveBackup() && server.restoreBackup()));
    }

    static QByteArray put(const QByteArray &key, const QByteArray &value)
    {
        return "\"key\":\"" + key.toBase64() + "\",\"value\":\"" + value.toBase64() + '"';
    }

    static bool zeroPageWith(const EtcdServer &server, const QByteArray &text)
    {
        QFile file(server.databasePath());
        return file.open(QIODevice::ReadWrite) &&
               file.seek(file.readAll().indexOf(text) / pageSize * pageSize) &&
               file.write(QByteArray(pageSize, '\0')) == pageSize;
    }

private Q_SLOTS:
    void savedSnapshotHasEveryKey_data()
    {
        QTest::addColumn<bool>("isRestored");
        QTest::addColumn<QByteArray>("lost");
        QTest::newRow("complete WAL") << false << "/key/895"_ba;
        QTest::newRow("partial WAL") << true << "/key/895"_ba;
        QTest::newRow("partial WAL, newest page") << true << "/key/931"_ba;
        QTest::newRow("partial WAL, inside a value") << true << "the middle"_ba;
    }

    void savedSnapshotHasEveryKey()
    {
        QFETCH(const bool, isRestored);
        QFETCH(const QByteArray, lost);
        EtcdServer server(laggingMember());
        QVERIFY(start(server, isRestored));
        MixedLoad client({.members = {server.url()}});
        const QByteArray large = QByteArray(9'000, 'a') + "the middle" + QByteArray(9'000, 'b');
        QByteArrayList puts;
        for (int i = 0; i < 932; ++i) {
            puts +=
                "{\"request_put\":{" +
                put("/key/" + QByteArray::number(i), i == 880 ? large : QByteArray(500, char('a' + i % 26))) +
                "}}";
            if (i >= 850 || puts.size() == 100)
                QVERIFY(!client.ask("kv/txn", "\"success\":[" + std::exchange(puts, {}).join(',') + ']')
                             .isEmpty());
        }
        server.etcdctl({"defrag"}); // commits the database, and leaves each key in it once
        server.etcdctl({"put", "only-in-the-wal", "2"});
        const auto served = [&server] {
            return QJsonDocument::fromJson(server.etcdctl({"get", "", "--prefix", "-w=json"}))[u"kvs"];
        };
        const QJsonValue before = served();
        server.kill();
        QVERIFY(zeroPageWith(server, lost));

        const QTemporaryDir out;
        SnapshotSaving saving(dataDirectoryOf(server), certainKeys, out.filePath(u"new.db"_s));
        QVERIFY(QSignalSpy(&saving, &Job::finished).wait(60'000));
        QVERIFY(saving.outcome().source.loss);
        QCOMPARE(saving.outcome().written.keys, 934);
        QVERIFY(server.restoreFrom(out.filePath(u"new.db"_s)));
        QVERIFY(served() == before);
    }

    /// Either request alone explains the lost revision, but only the second one has happened.
    void rejectedRequestDoesNotFillAGap()
    {
        EtcdServer server(quickMember());
        QVERIFY(start(server, true));
        MixedLoad client({.members = {server.url()}});
        const auto create = [&client](const QByteArray &request) {
            return !client
                        .ask("kv/txn", "\"compare\":[{\"target\":\"CREATE\",\"key\":\"" +
                                           "/lock"_ba.toBase64() +
                                           "\",\"create_revision\":0}],\"success\":[{\"request_put\":{" +
                                           request + "}}]")
                        .isEmpty();
        };
        for (int i = 0; i < 60; ++i) {
            QVERIFY(!client.ask("kv/put", put(QByteArray::number(i), QByteArray(500, 'x'))).isEmpty());
            if (i == 40)
                QVERIFY(!create(put("/lock", "rejected") + ",\"lease\":7") &&
                        create(put("/lock", "accepted")));
        }
        server.etcdctl({"defrag"});
        server.stop();
        QVERIFY(zeroPageWith(server, "accepted"));
        const StoredFiles files = read(dataDirectoryOf(server));
        QVERIFY(!files.member->areGapsFilled);
        QVERIFY(files.contents->facts.loss->uncertainKeys > 0);
        QVERIFY(!keyLines(*files.contents).join().contains("/lock"));
    }

    void filledHistoryIsTheTrueOne_data()
    {
        QTest::addColumn<quint32>("seed");
        for (int seed = 0; seed < std::max(2, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
            QTest::addRow("%d", 3 * seed) << quint32(3 * seed); // the first two differ in both options
    }

    void filledHistoryIsTheTrueOne()
    {
        QFETCH(const quint32, seed);
        const bool isRestored = seed % 2 == 1;
        const bool signsIn = seed % 4 >= 2;
        EtcdServer server(quickMember());
        QVERIFY(start(server, isRestored) && (!signsIn || enableAuthentication(server)));
        MixedLoad load({.members = {server.url()}, .seed = seed, .signsIn = signsIn});
        QVERIFY(load.signIn() && load.run(400) && !load.ask("maintenance/defragment", {}).contains(u"error"));
        server.stop();
        const StoredFiles intact = read(dataDirectoryOf(server));
        const QByteArrayList keys = keyLines(*intact.contents);
        const qint64 compacted = intact.contents->facts.compacted.value;
        const QByteArrayList changes = changeLines(*intact.contents, compacted);

        QFile file(server.databasePath());
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
        const QByteArray whole = file.readAll();
        int filled = 0;
        const qint64 pages = intact.contents->pages.allBytes / pageSize;
        for (qint64 page = 2; page < pages; ++page) {
            const QByteArray damaged =
                QByteArray(whole).replace(page * pageSize, pageSize, QByteArray(pageSize, '\0'));
            QVERIFY(file.seek(0) && file.write(damaged) == damaged.size());
            const StoredFiles files = read(dataDirectoryOf(server));
            QVERIFY(files.member);
            if (!files.member->areGapsFilled)
                continue;
            ++filled;
            QCOMPARE(keyLines(*files.contents), keys);
            QCOMPARE(changeLines(*files.contents, compacted), changes);
        }
        qInfo("%d of %lld zeroed pages were filled", filled, pages - 2);
        QVERIFY(isRestored || filled > 0);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(GapFillingTest, QCoreApplication)

#include "tst_gapfilling.moc"

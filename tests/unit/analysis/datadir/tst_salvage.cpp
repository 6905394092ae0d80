// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/boltlayout.h"
#include "core/client/snapshot/footprints.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/snapshotreader.h"
#include "tests/support/etcdserver.h"
#include "tests/support/realmember.h"
#include "tests/support/seeds.h"
#include "tests/support/serverfiles.h"
#include "tests/unit/client/snapshot/archivefile.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <tuple>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The database and a snapshot of a real etcd, damaged at seeded places. $ETCDSCOPE_SEEDS gives more rounds.
class TestSalvage : public QObject
{
    Q_OBJECT

    using Keys = RecoveryChoice::Keys;
    using State = std::map<QByteArray, std::tuple<QByteArray, qint64, qint64, qint64, qint64>>;
    using Contents = std::unique_ptr<SnapshotContents>;
    enum Harm { Cut, Pages, Sectors, ZerosToTheEnd, Bits, BitOfStructure };

    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Null after a fault.
    Contents opened(const QByteArray &bytes, const RecoveryChoice &choice)
    {
        // A new name each time: Wine keeps that of a removed file while it is open.
        QFile file(m_folder.filePath(u"%1.db"_s.arg(++m_openedFiles)));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
            qFatal("the file cannot be written");
        file.close();
        auto contents = std::make_unique<SnapshotContents>();
        contents->facts.choice = choice;
        SnapshotProgress progress;
        const bool isRead = !contents->read(file.fileName(), progress) && contents->keepChosenKeys(progress);
        file.remove(); // it stays readable
        return isRead ? std::move(contents) : nullptr;
    }

    static State stateOf(const SnapshotContents &contents, Position at = {})
    {
        State state;
        FileWindow window(contents.file);
        const Result<SnapshotReader::Selection> all =
            SnapshotReader(contents).select({.range = KeyRange::all(), .at = at});
        for (const VersionNumber number : all ? all->numbers : std::vector<VersionNumber>()) {
            const StoredVersion one = contents.log.at(number);
            const QByteArrayView value = window.bytes(one.valueOffset, one.valueSize).value_or("unreadable");
            state[one.key.toByteArray()] = {value.toByteArray(), one.modRevision, one.createRevision,
                                            one.version, one.lease};
        }
        return state;
    }

    static qint64 rightIn(const State &found, const State &truth)
    {
        return std::ranges::count_if(found, [&truth](const auto &key) {
            const auto real = truth.find(key.first);
            return real != truth.end() && real->second == key.second;
        });
    }

    /// Nothing is wrong at the newest revision, at the oldest, and at one between them.
    static bool isRight(const SnapshotContents &contents, const SnapshotContents &truth)
    {
        const qint64 newest = contents.facts.position.value;
        const qint64 oldest = std::max({contents.facts.compacted, truth.facts.compacted}).value;
        if (newest < oldest)
            return contents.log.size() == 0;
        return std::ranges::all_of(std::array{newest, (oldest + newest) / 2, oldest}, [&](qint64 revision) {
            const State found = stateOf(contents, {revision});
            return rightIn(found, stateOf(truth, {revision})) == qint64(found.size());
        });
    }

    static QByteArray damaged(QByteArray bytes, Harm harm, const PageUse &pages, QRandomGenerator &random)
    {
        const auto zero = [&bytes](qint64 offset, qint64 size) {
            std::fill_n(bytes.begin() + offset, size, 0);
        };
        const auto flip = [&](qint64 offset) {
            bytes[offset] = char(bytes[offset] ^ 1 << random.bounded(8));
        };
        if (harm == Cut)
            return bytes.left(random.bounded(pages.pageSize, pages.allBytes));
        if (harm == ZerosToTheEnd) {
            const qint64 offset = random.bounded(2 * pages.pageSize, pages.allBytes);
            zero(offset, bytes.size() - offset);
        }
        const qint64 unit = harm == Pages ? pages.pageSize : 512;
        for (int left = 1 + random.bounded(3); left > 0; --left) {
            if (harm == Pages || harm == Sectors)
                zero(random.bounded(pages.allBytes / unit) * unit, unit);
            else if (harm == Bits)
                flip(random.bounded(pages.allBytes));
        }
        while (harm == BitOfStructure) { // of a head, an element, or a revision
            const qint64 id = random.bounded(qint64(2), pages.allBytes / pages.pageSize);
            const qint64 page = id * pages.pageSize;
            if (bolt::numberAt<qint64>(bytes, page) != id)
                continue;
            const qint64 elementsEnd = 16 + 16 * bolt::numberAt<quint16>(bytes, page + 10);
            const bool hasRevision = bytes[page + elementsEnd + 8] == '_';
            flip(page + random.bounded(elementsEnd + (hasRevision ? 17 : 0)));
            break;
        }
        return bytes;
    }

    /// Changes of 1 to 60 keys. Some values take several pages, and some keys have the lease.
    static bool write(const EtcdServer &server, int transactions, const QByteArray &lease,
                      QRandomGenerator &random)
    {
        bool ok = true;
        for (int i = 0; i < transactions && ok; ++i) {
            QByteArray steps;
            const int first = random.bounded(900);
            for (int key = first + random.bounded(60); key >= first; --key) {
                const QByteArray name = "/app/key-" + QByteArray::number(key);
                QByteArray value(
                    random.bounded(25) == 0 ? random.bounded(3'000, 20'000) : random.bounded(1, 300), 'a');
                std::ranges::generate(value, [&random] { return char('a' + random.bounded(26)); });
                steps += random.bounded(6) == 0   ? "del " + name + '\n'
                         : random.bounded(9) == 0 ? "put --lease=" + lease + ' ' + name + ' ' + value + '\n'
                                                  : "put " + name + ' ' + value + '\n';
            }
            server.etcdctl({"txn"}, '\n' + steps + "\n\n", &ok);
        }
        return ok;
    }

    QTemporaryDir m_folder;
    int m_openedFiles = 0;
    QByteArray m_database;
    QByteArray m_snapshot;

private slots:
    void initTestCase()
    {
        EtcdServer server(testing::quickMember({u"--backend-batch-interval=10ms"_s}));
        QVERIFY(server.start());
        QRandomGenerator random(testSeed(1));
        const QByteArray lease = server.etcdctl({"lease", "grant", "3600"}).split(' ').value(1);
        QVERIFY(write(server, 45, lease, random));
        server.etcdctl({"compaction", "--physical", "36"});
        QVERIFY(write(server, 10, lease, random));
        // Zeros that a user has stored are no damage.
        server.etcdctl({"put", "/zeros"}, QByteArray(6'001, '\0').prepend("head").append("tail"));
        QVERIFY(testing::enableAuthentication(server));
        server.etcdctl({testing::asRoot, "put", "/last", "value"});
        const QString path = m_folder.filePath(u"snapshot.db"_s);
        server.etcdctl({testing::asRoot, "snapshot", "save", QFile::encodeName(path)});
        server.kill(); // stopping adds an empty commit, after which both meta pages name one tree
        m_snapshot = bytesOf(path);
        m_database = bytesOf(server.databasePath());
        const Contents contents = opened(m_snapshot, {});
        QVERIFY(contents && contents->hasChecksum() && contents->facts.compacted.value == 36);
        QVERIFY(stateOf(*contents).size() > 400);
    }

    void anIntactFileReadsAsWithoutSalvage()
    {
        QByteArrayList files{m_database, m_snapshot};
        for (const QString &version : {u"3.6.6"_s, u"3.7.1"_s}) {
            if (const testing::ServerFiles newer(version); newer.isAvailable())
                files << newer.read(u"snapshot.db"_s) << newer.read(u"data/member/snap/db"_s);
        }
        for (const QByteArray &bytes : std::as_const(files)) {
            const Contents plain = opened(bytes, {});
            QVERIFY(plain && plain->areRecordsComplete);
            QVERIFY(plain->records.at("authUsers").contains("alice") &&
                    plain->records.contains("members_removed"));
            QVERIFY(!plain->records.contains("key"));
            for (const Keys keys : {Keys::Best, Keys::Certain}) {
                const Contents salvaged =
                    opened(bytes, {.salvages = true, .readsLoosePages = true, .keys = keys});
                QVERIFY(salvaged);
                QVERIFY2(!salvaged->facts.loss,
                         qPrintable(salvaged->facts.loss.value_or(DatabaseLoss()).detail));
                const auto summaryOf = [](const SnapshotContents &one) {
                    const SnapshotFacts &facts = one.facts;
                    return std::tuple(stateOf(one), footprintsOf(one), one.records, one.members,
                                      one.accounts.users, one.leases.begin()->second.versions,
                                      one.pages.allBytes, one.pages.usedBytes, one.pages.keyBytes,
                                      facts.position, facts.compacted, facts.versions, facts.appliedIndex,
                                      facts.clusterVersion, facts.fileSize);
                };
                QVERIFY(summaryOf(*salvaged) == summaryOf(*plain));
            }
        }
    }

    void nothingCertainIsWrong_data()
    {
        QTest::addColumn<bool>("isSnapshot");
        QTest::addColumn<int>("harm");
        QTest::newRow("database, cut") << false << int(Cut);
        QTest::newRow("database, pages zeroed") << false << int(Pages);
        QTest::newRow("database, sectors zeroed") << false << int(Sectors);
        QTest::newRow("database, a bit of the structure flipped") << false << int(BitOfStructure);
        QTest::newRow("snapshot, cut") << true << int(Cut);
        QTest::newRow("snapshot, pages zeroed") << true << int(Pages);
        QTest::newRow("snapshot, sectors zeroed") << true << int(Sectors);
        QTest::newRow("snapshot, zeros to the end") << true << int(ZerosToTheEnd);
        QTest::newRow("snapshot, bits flipped") << true << int(Bits);
    }

    void nothingCertainIsWrong()
    {
        QFETCH(const bool, isSnapshot);
        QFETCH(const int, harm);
        const QByteArray &whole = isSnapshot ? m_snapshot : m_database;
        const Contents truth = opened(whole, {});
        const State newest = stateOf(*truth);
        const int rounds = std::max(30, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
        qint64 certain = 0;
        std::array<qint64, 2> saved{};
        for (int round = 0; round < rounds; ++round) {
            QRandomGenerator random{testSeed(round)};
            const QByteArray bytes = damaged(whole, Harm(harm), truth->pages, random);
            const bool isLoose = round % 2 == 1;
            const Contents sure =
                opened(bytes, {.salvages = true, .readsLoosePages = isLoose, .keys = Keys::Certain});
            QVERIFY(sure);
            const DatabaseLoss loss = sure->facts.loss.value_or(DatabaseLoss());
            QVERIFY2(isRight(*sure, *truth), qPrintable(u"round %1: %2"_s.arg(round).arg(loss.detail)));
            QVERIFY2(sure->facts.loss || stateOf(*sure) == newest, qPrintable(u"round %1"_s.arg(round)));
            QVERIFY(harm != Bits || bytes == whole || stateOf(*sure).empty());
            certain += qint64(stateOf(*sure).size());
            for (const bool readsLoosePages : {false, true}) {
                const Contents all =
                    opened(bytes, {.salvages = true, .readsLoosePages = readsLoosePages, .keys = Keys::Both});
                QVERIFY(all && footprintsOf(*all).size() == all->log.size());
                QCOMPARE(all->facts.loss.value_or(DatabaseLoss()).certainKeys, loss.certainKeys);
                saved[readsLoosePages ? 1 : 0] += rightIn(stateOf(*all), newest);
            }
        }
        const double share = 100.0 / double(rounds) / double(newest.size());
        qInfo("of the keys: %.0f %% certain, %.0f %% saved in all, %.0f %% with loose pages",
              double(certain) * share, double(saved[0]) * share, double(saved[1]) * share);
        QVERIFY(saved[1] >= saved[0] && double(saved[1]) * share > 25);
        QVERIFY(harm != Pages || double(certain) * share > 15);
    }

    void theOlderMetaPageTakesOverFromALostRoot()
    {
        const Contents truth = opened(m_database, {});
        FileWindow window(truth->file);
        const bolt::Meta meta = bolt::metasOf(window).front();
        QByteArray bytes = m_database;
        std::fill_n(bytes.begin() + qint64(meta.rootPage) * meta.pageSize, meta.pageSize, 0);
        QVERIFY(!opened(bytes, {}));
        const Contents older = opened(bytes, {.salvages = true});
        QVERIFY(older && older->facts.loss && older->facts.loss->usesOlderMeta);
        QCOMPARE(older->facts.loss->uncertainKeys, 1); // "/zeros"
        QVERIFY(older->facts.loss->certainKeys > 400 && isRight(*older, *truth));
        QVERIFY(older->accounts.users.contains("alice") && older->facts.appliedIndex > 0);
    }

    void aSnapshotNeedsOnlyOneMetaPage()
    {
        const Contents contents =
            opened(QByteArray(m_snapshot).replace(0, 512, QByteArray(512, '\0')), {.salvages = true});
        QVERIFY(contents && contents->facts.loss && !contents->facts.loss->usesOlderMeta);
        State expected = stateOf(*opened(m_snapshot, {}));
        expected.erase("/zeros"); // in a damaged file they may be lost sectors
        QVERIFY(stateOf(*contents) == expected);
        QVERIFY(contents->facts.loss->shown == Keys::Certain);
    }

    void aLostSectorOfAValueIsNoticedInAFileThatLooksWhole()
    {
        const Contents truth = opened(m_database, {});
        VersionNumber large = truth->log.size() - 1;
        while (truth->log.at(large).valueSize < 7'000 || !truth->order.isNewest(large))
            --large;
        const StoredVersion version = truth->log.at(large);
        QByteArray bytes = m_database;
        std::fill_n(bytes.begin() + (version.valueOffset / 512 + 2) * 512, 512, 0);
        QVERIFY(opened(bytes, {}));
        const Contents sure = opened(bytes, {.salvages = true});
        QVERIFY(sure->facts.loss && sure->facts.loss->zeroedValues > 0 && sure->facts.loss->gaps.empty());
        QVERIFY(sure->facts.loss->certainKeys > 400 && isRight(*sure, *truth));
        QVERIFY(!stateOf(*sure).contains(version.key.toByteArray()));
        QVERIFY(stateOf(*opened(bytes, {.salvages = true, .keys = Keys::Uncertain}))
                    .contains(version.key.toByteArray()));
    }

    void aPackedSnapshotThatEndsEarlyIsRead()
    {
        const State newest = stateOf(*opened(m_snapshot, {}));
        const QByteArray tar = archiveOf("gnutar", {{"snapshot.db", m_snapshot}});
        for (const QByteArray &packed : {gzipOf(m_snapshot), zstdOf(m_snapshot), tar, gzipOf(tar)}) {
            const QByteArray bytes = packed.left(packed.size() * 3 / 4);
            QVERIFY(!opened(bytes, {}));
            const Contents all =
                opened(bytes, {.salvages = true, .readsLoosePages = true, .keys = Keys::Both});
            QVERIFY(all && all->facts.loss && all->facts.loss->missingBytes > 0 &&
                    !all->facts.loss->isGarbled);
            QVERIFY(rightIn(stateOf(*all), newest) > qint64(newest.size()) / 4);
        }
    }

    void aWrongChecksumOfThePackingLeavesNothingCertain()
    {
        QByteArray bytes = gzipOf(m_database, 0);
        bytes[bytes.size() - 6] = char(~bytes[bytes.size() - 6]);
        const Contents contents = opened(bytes, {.salvages = true});
        QVERIFY(contents && contents->facts.loss && contents->facts.loss->isGarbled);
        QVERIFY(contents->facts.loss->certainKeys == 0 && contents->facts.loss->shown == Keys::Uncertain);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSalvage, QCoreApplication)
#include "tst_salvage.moc"

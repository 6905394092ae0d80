// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/newestkeys.h"
#include "core/client/snapshot/snapshotreader.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"
#include "tests/unit/client/snapshot/boltfile.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <array>

#ifndef Q_OS_WIN
#include <sys/stat.h>
#endif

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Files that are damaged or made to do harm, and random mutations. $ETCDSCOPE_FUZZ_RUNS says how many
/// mutations are tried. tests/fuzz runs this class with sanitizers.
class TestHostileSnapshots : public QObject
{
    Q_OBJECT

    using B = BoltFile;
    using Kind = SnapshotFault::Kind;

    /// Page 2 is the first leaf of the keys, 3 and 4 are a long leaf, 6 is their branch, and 7 the root.
    static QByteArray sound()
    {
        B file;
        const quint64 first = file.addLeaf(
            {B::put(2, "/a", "1", 9), B::put(3, "/folder/long/b", "2"), B::put(4, "/a", "3", 9)});
        const quint64 second = file.addLeaf({B::put(5, "/large", QByteArray(1'200, '\0'))});
        const quint64 third = file.addLeaf(
            {B::deletion(6, "/folder/long/b"), B::put(7, "/folder/long/c", ""), {B::revision(100), {}}});
        const quint64 keys = file.addBranch({first, second, third});
        return file.finish(
            {B::bucket("alarm", {{B::field(1, 10) + B::field(2, 1), {}}}),
             B::bucket("auth", {{"authEnabled", "\1"}}),
             B::bucket("authRoles",
                       {{"r", B::field(1, "r"_ba) + B::field(2, B::field(1, 2) + B::field(2, "/a"_ba) +
                                                                    B::field(3, "/b"_ba))}}),
             B::bucket("authUsers",
                       {{"u", B::field(1, "u"_ba) + B::field(2, "hash"_ba) + B::field(3, "r"_ba)}}),
             B::bucket("cluster", {{"clusterVersion", "3.5.0"}}), B::bucket("key", keys),
             B::bucket("lease", {{B::big(9), B::field(1, 9) + B::field(2, 60)}}),
             B::bucket("members", {{"a", "{\"name\":\"m\",\"peerURLs\":[\"p\"]}"}}),
             B::bucket("meta", {{"consistent_index", B::big(12)},
                                {"finishedCompactRev", B::revision(2)},
                                {"scheduledCompactRev", B::revision(3)}})});
    }

    /// As etcd leaves it after a compaction at 6. The leaves are 2, 3 with 4, 5 and 6; 7 with 8 is stale.
    static QByteArray compacted()
    {
        const auto put = [](qint64 at, const QByteArray &key, qint64 created, quint64 version,
                            const QByteArray &value = "v") {
            return B::Item{B::revision(at), B::field(1, key) + B::field(2, quint64(created)) +
                                                B::field(3, quint64(at)) + B::field(4, version) +
                                                B::field(5, value)};
        };
        const std::vector<std::vector<B::Item>> leaves{
            {put(2, "/old", 2, 1), put(3, "/changed", 3, 1)},
            {put(4, "/large", 4, 1, QByteArray(1'800, 'x'))},
            {put(7, "/deleted", 7, 1), put(8, "/changed", 3, 2), B::deletion(9, "/deleted")},
            {put(10, "/new", 10, 1), put(11, "/changed", 3, 3)}};
        B file;
        std::vector<std::pair<QByteArray, quint64>> children;
        for (const std::vector<B::Item> &items : leaves)
            children.emplace_back(items.front().key, file.addLeaf(items));
        file.addLeaf({leaves[1].front(), put(5, "/compacted", 5, 1)});
        const quint64 keys =
            file.addKeyedBranch({{children[0].first, file.addKeyedBranch({children[0], children[1]})},
                                 {children[2].first, file.addKeyedBranch({children[2], children[3]})}});
        const quint64 leases = file.addLeaf({{B::big(9), B::field(1, 9) + B::field(2, 60)}});
        return file.finish({B::bucket("key", keys), B::bucket("lease", leases),
                            B::bucket("members_removed", {{"a", "removed"}}),
                            B::bucket("meta", {{"finishedCompactRev", B::revision(6)},
                                               {"scheduledCompactRev", B::revision(6)}})});
    }

    static QByteArray withKeys(B file, quint64 page)
    {
        return file.finish({B::bucket("key", page), B::bucket("meta", std::vector<B::Item>())});
    }

    static QByteArray withItems(const std::vector<B::Item> &items)
    {
        B file;
        const quint64 leaf = file.addLeaf(items);
        return withKeys(file, leaf);
    }

    static QByteArray patched(qsizetype offset, const QByteArray &bytes)
    {
        return sound().replace(offset, bytes.size(), bytes);
    }

    /// Most of a page is zeros, so the places are chosen near bytes that are none.
    static QByteArray mutated(QByteArray bytes, const std::vector<qsizetype> &places,
                              QRandomGenerator &random)
    {
        const auto place = [&] {
            return std::clamp<qsizetype>(
                places[random.bounded(quint32(places.size()))] + random.bounded(-3, 4), 0, bytes.size() - 8);
        };
        for (int left = 1 + random.bounded(3); left > 0; --left) {
            const qsizetype at = place();
            const int size = 1 << random.bounded(4);
            switch (random.bounded(5)) {
            case 0:
                bytes[at] = char(bytes[at] ^ 1 << random.bounded(8));
                break;
            case 1:
                bytes[at] = char(random.bounded(10));
                break;
            case 2:
                bytes.replace(at, size, QByteArray(size, "\0\x7f\x80\xff"[random.bounded(4)]));
                break;
            case 3:
                bytes.replace(at, size, bytes.mid(place(), size));
                break;
            default:
                bytes[at] = char(random.bounded(256));
            }
        }
        if (random.bounded(4) != 0)
            B::signMetaPages(bytes);
        if (random.bounded(50) == 0)
            bytes.truncate(random.bounded(bytes.size()));
        return bytes;
    }

    std::optional<SnapshotFault> read(const QByteArray &bytes, SnapshotContents &contents)
    {
        if (!m_file.seek(0) || m_file.write(bytes) != bytes.size() ||
            (m_file.size() != bytes.size() && !m_file.resize(bytes.size())))
            qFatal("the file cannot be written");
        SnapshotProgress progress;
        return contents.read(m_file.fileName(), progress);
    }

    static Result<TransactionResult> readAll(const SnapshotContents &contents, Position at = {})
    {
        Transaction reading;
        reading.success.emplace_back(ReadStep{.range = KeyRange::all(), .at = at});
        return SnapshotReader(contents).run(reading);
    }

    QTemporaryDir m_folder;
    QFile m_file{m_folder.filePath(u"a.db"_s)};

private slots:
    void initTestCase() { QVERIFY(m_file.open(QIODevice::ReadWrite | QIODevice::Unbuffered)); }

    void theSoundFileIsRead()
    {
        SnapshotContents contents;
        QVERIFY(!read(sound(), contents));
        QCOMPARE(contents.facts.position.value, 100); // the mark of a restore that has raised the revision
        QCOMPARE(contents.facts.compacted.value, 3);  // an unfinished compaction counts
        QCOMPARE(contents.facts.alarms, (std::vector<Alarm>{{10, "NOSPACE"}}));
        QCOMPARE(readAll(contents)->steps[0].count, 3);
        QCOMPARE(readAll(contents, {2}).error().kind, ErrorKind::Compacted);
    }

    void theNewestKeysExistAtTheLastRevision()
    {
        QRandomGenerator random(testSeed(1));
        for (const int names : {5, 150, 2'000}) {
            B file;
            std::vector<quint64> leaves;
            for (qint64 at = 2; leaves.size() < 60;) {
                std::vector<B::Item> items;
                for (; items.size() < 20; ++at) {
                    const QByteArray key = "/k" + QByteArray::number(random.bounded(names));
                    items.push_back(random.bounded(3) == 0 ? B::deletion(at, key) : B::put(at, key, "v"));
                }
                leaves.push_back(file.addLeaf(items));
            }
            const quint64 older = file.addBranch({leaves.begin(), leaves.begin() + 55});
            const quint64 newer = file.addBranch({leaves.begin() + 55, leaves.end()});
            const quint64 top = file.addBranch({older, newer});
            SnapshotContents contents;
            QVERIFY(!read(withKeys(file, top), contents));
            const Result<TransactionResult> whole = readAll(contents);
            QByteArrayList all;
            for (const Entry &entry : whole->steps[0].entries)
                all += entry.key;
            const QByteArrayList newest = newestKeysOfSnapshot(m_file.fileName());
            QVERIFY(std::ranges::includes(all, newest));
            QVERIFY(names < 200 ? newest == all : newest.size() > 50 && newest.size() < all.size());
        }
    }

    void aDamagedEndGivesNoNewestKeys()
    {
        SnapshotContents whole;
        QVERIFY(!read(sound(), whole));
        QCOMPARE(newestKeysOfSnapshot(m_file.fileName()), (QByteArrayList{"/a", "/folder/long/c", "/large"}));
        SnapshotContents damaged; // the lost leaf has the deletion of a key
        QVERIFY(read(patched(5 * B::pageSize, QByteArray(B::pageSize, '\0')), damaged));
        QCOMPARE(newestKeysOfSnapshot(m_file.fileName()), QByteArrayList());
    }

    void oneIntactMetaPageIsEnough()
    {
        for (const qsizetype page : {0, 1}) {
            SnapshotContents contents;
            QVERIFY(!read(patched(page * B::pageSize + 16, QByteArray(64, 'x')), contents));
        }
    }

    void isRefused_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<Kind>("kind");
        QTest::addColumn<QString>("detail");
        const auto row = [](const char *name, const QByteArray &bytes, Kind kind, const char *detail = "") {
            QTest::newRow(name) << bytes << kind << QString::fromLatin1(detail);
        };
        const qsizetype leaf = 2 * B::pageSize;
        const qsizetype branch = 6 * B::pageSize;
        const QByteArray most(4, '\xff');
        row("empty", {}, Kind::NoDatabase);
        row("text", QByteArray(5'000, 'x'), Kind::NoDatabase);
        row("another program's", B().finish({B::bucket("users", std::vector<B::Item>())}), Kind::NotOfEtcd);
        row("cut", sound().chopped(1), Kind::Truncated);
        row("both meta pages", patched(40, "x").replace(B::pageSize + 40, 1, "x"), Kind::Damaged,
            "no meta page");
        row("wrong page", patched(leaf, "\3"), Kind::Damaged, "wrong number");
        row("kind of page", patched(leaf + 8, "\x10"), Kind::Damaged, "neither");
        row("count of a leaf", patched(leaf + 10, "\xff\xff"), Kind::Damaged, "more items");
        row("count of a branch", patched(branch + 10, "\xff\xff"), Kind::Damaged, "more than room");
        row("overflow", patched(leaf + 12, most), Kind::Damaged, "too long");
        row("overflow into the next", patched(leaf + 12, "\1"), Kind::Damaged, "used twice");
        row("place of a key", patched(leaf + 20, most), Kind::Damaged, "outside");
        row("size of a key", patched(leaf + 24, most), Kind::Damaged, "outside");
        row("size of a value", patched(leaf + 28, most), Kind::Damaged, "outside");
        row("items that overlap", patched(leaf + 36, "\x20"), Kind::Damaged, "outside");
        row("child beyond the end", patched(branch + 24, most), Kind::Damaged, "there is no page");
        row("child is a meta page", patched(branch + 24, "\1"), Kind::Damaged, "there is no page");
        row("cycle", patched(branch + 24, "\6"), Kind::Damaged, "used twice");
        row("bucket without a page", B().finish({B::bucket("key", 0), B::bucket("meta", 0)}), Kind::Damaged,
            "no page");
        row("bucket without a head", B().finish({{"key", "x", true}}), Kind::Damaged, "no head");
        row("revisions backwards", withItems({B::put(3, "a", ""), B::put(2, "b", "")}), Kind::Damaged,
            "malformed");
        row("no revision", withItems({{"a", "b"}}), Kind::Damaged, "malformed");
        row("value longer than its item", withItems({{B::revision(2), "\x0a\x7f"}}), Kind::Damaged,
            "malformed");
        row("key without a name", withItems({B::put(2, "", "")}), Kind::Damaged, "malformed");
        B deep;
        quint64 top = deep.addLeaf({});
        while (top < 200)
            top = deep.addBranch({top});
        row("deep", withKeys(deep, top), Kind::Damaged, "too deep");
    }

    void isRefused()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(Kind, kind);
        QFETCH(QString, detail);
        SnapshotContents contents;
        const std::optional<SnapshotFault> fault = read(bytes, contents);
        QVERIFY(fault);
        QCOMPARE(fault->kind, kind);
        QVERIFY2(fault->detail.contains(detail), qPrintable(fault->detail));
    }

    void onlyFilesAreOpened()
    {
#ifdef Q_OS_WIN
        for (const QString &path : {m_folder.path(), u"NUL"_s})
#else
        const QString pipe = m_folder.filePath(u"pipe"_s);
        QCOMPARE(::mkfifo(QFile::encodeName(pipe).constData(), 0600), 0);
        for (const QString &path : {pipe, m_folder.path(), u"/dev/zero"_s})
#endif
            QCOMPARE(RawFile().open(path)->kind, Kind::NotAFile);
        QCOMPARE(RawFile().open(m_folder.filePath(u"none"_s))->kind, Kind::Missing);
    }

    void cancelEndsTheReadingAtTheNextPage()
    {
        SnapshotContents whole;
        QVERIFY(!read(sound(), whole));
        SnapshotProgress progress{.stop = stoppedToken()};
        QCOMPARE(SnapshotContents().read(m_file.fileName(), progress)->kind, Kind::Cancelled);
        QVERIFY(progress.done <= 2 * B::pageSize && progress.total == sound().size());
    }

    void aFileThatShrinksIsAnError()
    {
        SnapshotContents contents;
        QVERIFY(!read(sound(), contents));
        QVERIFY(m_file.resize(100));
        QCOMPARE(readAll(contents).error().kind, ErrorKind::Unreadable);
    }

    void aFileThatIsOverwrittenIsNotBelieved()
    {
        SnapshotContents contents;
        QVERIFY(!read(sound(), contents));
        // The clock of the file system may not have moved since the file was written.
        QTRY_VERIFY(m_file.seek(0) && m_file.write(QByteArray(sound().size(), 'x')) > 0 &&
                    !readAll(contents));
        QCOMPARE(readAll(contents).error().kind, ErrorKind::Unreadable);
    }

    void isSalvaged_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("readsLoosePages");
        QTest::addColumn<QByteArray>("certain");
        QTest::addColumn<QByteArray>("uncertain");
        const auto zeroed = [](qsizetype page, qsizetype pages = 1) {
            return compacted().replace(page * B::pageSize, pages * B::pageSize,
                                       QByteArray(pages * B::pageSize, '\0'));
        };
        const auto changed = [](qsizetype offset, char byte) {
            return compacted().replace(offset, 1, &byte, 1);
        };
        const auto row = [](const char *name, const QByteArray &bytes, bool isLoose, const char *certain,
                            const char *uncertain) {
            QTest::newRow(name) << bytes << isLoose << QByteArray(certain) << QByteArray(uncertain);
        };
        const char *const all = "/changed/large/new/old";
        const qsizetype leases = compacted().size() / B::pageSize - 2;
        row("a meta page", zeroed(0), false, all, "");
        row("another bucket", zeroed(leases), false, all, "");
        row("a leaf of the compacted history", zeroed(3), false, "/changed/new/old", "");
        row("that, and a stale page", zeroed(3), true, "/changed/new/old", "/compacted/large");
        row("the overflow of a value", zeroed(4), false, "/changed/new/old", "/large");
        row("an old page in that place",
            compacted().replace(4 * B::pageSize, 10, B::little<quint64>(4) + B::little<quint16>(2)), false,
            "", "/changed/new/old");
        row("a later leaf", zeroed(5), false, "/changed/new", "/large/old");
        row("the last leaf", zeroed(6), false, "", "/changed/large/old");
        row("the root", compacted().chopped(B::pageSize), false, "", "");
        row("the root, with loose pages", compacted().chopped(B::pageSize), true, "",
            "/changed/compacted/large/new/old");
        row("both meta pages", zeroed(0, 2), false, "", "");
        row("both, with loose pages", zeroed(0, 2), true, "", "/changed/compacted/large/new/old");
        row("a smaller count", changed(6 * B::pageSize + 10, 1), false, "", all);
        row("another name of a deleted key", changed(compacted().lastIndexOf("/deleted") + 1, 'e'), false, "",
            "/changed/deleted/large/new/old");
        row("a meta page's checksum", changed(72, 'x').replace(73, 1, "x"), false, "", all);
    }

    void isSalvaged()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(bool, readsLoosePages);
        QFETCH(QByteArray, certain);
        QFETCH(QByteArray, uncertain);
        for (const auto keys : {RecoveryChoice::Keys::Certain, RecoveryChoice::Keys::Uncertain}) {
            SnapshotContents contents;
            SnapshotProgress progress;
            contents.facts.choice = {.salvages = true, .readsLoosePages = readsLoosePages, .keys = keys};
            QVERIFY(!read(bytes, contents) && contents.keepChosenKeys(progress));
            QVERIFY(contents.facts.loss && !contents.facts.loss->detail.isEmpty());
            const Result<TransactionResult> all = readAll(contents);
            QByteArray names;
            for (const Entry &entry : all->steps[0].entries)
                names += entry.key;
            QCOMPARE(names, keys == RecoveryChoice::Keys::Certain ? certain : uncertain);
            QCOMPARE(contents.facts.loss->certainKeys, certain.count('/'));
            QCOMPARE(contents.facts.loss->uncertainKeys, uncertain.count('/'));
        }
    }

    void salvageKeepsTheFaultsOfOtherFiles()
    {
        const auto faultOf = [this](const QByteArray &bytes) {
            SnapshotContents contents;
            contents.facts.choice.salvages = true;
            const std::optional<SnapshotFault> fault = read(bytes, contents);
            return fault ? std::optional(fault->kind) : std::nullopt;
        };
        QVERIFY(faultOf({}) == Kind::NoDatabase);
        QVERIFY(faultOf(QByteArray(50'000, 'x')) == Kind::NoDatabase);
        QVERIFY(faultOf(B().finish({B::bucket("users", std::vector<B::Item>())})) == Kind::NotOfEtcd);
        QVERIFY(!faultOf(compacted()));
        SnapshotContents contents;
        contents.facts.choice.salvages = true;
        SnapshotProgress progress{.stop = stoppedToken()};
        QCOMPARE(contents.read(m_file.fileName(), progress)->kind, Kind::Cancelled);
    }

    void mutatedFreeListsCostNoKeys()
    {
        const qsizetype free = compacted().size() / B::pageSize;
        const QByteArray list = B::little<quint64>(free + 1) + B::little<quint16>(0x10) +
                                B::little<quint16>(1) + B::little<quint32>(0) + B::little<quint64>(free);
        QByteArray start = compacted() + QByteArray(B::pageSize, '\0');
        for (const qsizetype meta : {qsizetype(0), B::pageSize})
            start.replace(meta + 48, 16, B::little<quint64>(free + 1) + B::little<quint64>(free + 2));
        B::signMetaPages(start);
        QRandomGenerator random(testSeed(1));
        for (int run = 0; run < 300; ++run) {
            QByteArray changed = list;
            if (run > 0)
                changed.replace(random.bounded(list.size() - 1), 2,
                                QByteArray(2, char(run % 2 ? 255 : random.bounded(1, 255))));
            SnapshotContents contents;
            contents.facts.choice.salvages = true;
            QVERIFY(!read(start + changed.leftJustified(B::pageSize, '\0'), contents));
            QCOMPARE(contents.facts.loss.has_value(), run > 0);
            QVERIFY(run == 0 || (contents.facts.loss->uncertainUpTo == 0 && contents.lostRevisions.empty()));
        }
    }

    void salvagedMutationsDoNoHarm()
    {
        const std::array seeds{sound(), compacted()};
        std::array<std::vector<qsizetype>, 2> places;
        for (size_t seed = 0; seed < seeds.size(); ++seed) {
            for (qsizetype i = 0; i < seeds[seed].size(); ++i) {
                if (seeds[seed][i] != '\0' && seeds[seed][i] != 'x')
                    places[seed].push_back(i);
            }
        }
        QRandomGenerator random(testSeed(1));
        const int runs = std::max(3'000, qEnvironmentVariableIntValue("ETCDSCOPE_FUZZ_RUNS"));
        int withLoss = 0;
        for (int run = 0; run < runs; ++run) {
            QByteArray bytes = mutated(seeds[run % 2], places[run % 2], random);
            while (bytes.size() >= 512 && random.bounded(3) == 0)
                bytes.replace(random.bounded(bytes.size() / 512) * 512, 512, QByteArray(512, '\0'));
            if (random.bounded(8) == 0)
                bytes.truncate(random.bounded(bytes.size() + 1));
            SnapshotContents contents;
            SnapshotProgress progress;
            contents.facts.choice = {.salvages = true,
                                     .readsLoosePages = random.bounded(2) == 0,
                                     .keys = RecoveryChoice::Keys(random.bounded(4))};
            const std::optional<SnapshotFault> fault = read(bytes, contents);
            QVERIFY(newestKeysOfSnapshot(m_file.fileName()).size() < 20);
            if (fault) {
                QVERIFY(fault->kind == Kind::NoDatabase || fault->kind == Kind::NotOfEtcd);
                continue;
            }
            QVERIFY(contents.keepChosenKeys(progress));
            const Result<TransactionResult> all = readAll(contents);
            QVERIFY(all);
            const std::optional<DatabaseLoss> &loss = contents.facts.loss;
            withLoss += loss ? 1 : 0;
            qint64 former = 0;
            for (VersionNumber number = 0; number < contents.log.size(); ++number) {
                const qint64 revision = contents.log.at(number).modRevision;
                QVERIFY(std::exchange(former, revision) <= revision &&
                        revision <= contents.facts.position.value);
                QVERIFY(!loss || loss->shown != RecoveryChoice::Keys::Certain || loss->isCertain(revision));
            }
            if (loss)
                QCOMPARE(all->steps[0].count,
                         (loss->shown == RecoveryChoice::Keys::Uncertain ? 0 : loss->certainKeys) +
                             (loss->shown == RecoveryChoice::Keys::Certain ? 0 : loss->uncertainKeys));
            EntryBatch changes;
            QCOMPARE(*SnapshotReader(contents).replay(changes, {.wantPrevious = true}, 0),
                     contents.log.size());
        }
        qInfo("%d of %d mutations were opened with a loss", withLoss, runs);
        QVERIFY(withLoss > runs / 2 && withLoss < runs);
    }

    void mutationsDoNoHarm()
    {
        const QByteArray seed = sound();
        std::vector<qsizetype> places;
        for (qsizetype i = 0; i < seed.size(); ++i) {
            if (seed[i] != '\0')
                places.push_back(i);
        }
        QRandomGenerator random(testSeed(1));
        QByteArrayList accepted(64, seed);
        const int runs = std::max(10'000, qEnvironmentVariableIntValue("ETCDSCOPE_FUZZ_RUNS"));
        int opened = 0;
        for (int run = 0; run < runs; ++run) {
            const QByteArray bytes =
                mutated(random.bounded(2) == 0 ? seed : accepted[random.bounded(64)], places, random);
            SnapshotContents contents;
            if (read(bytes, contents))
                continue;
            ++opened;
            if (bytes.size() == seed.size())
                accepted[random.bounded(64)] = bytes;
            const Result<TransactionResult> all = readAll(contents);
            QVERIFY(all);
            const std::vector<Entry> &entries = all->steps[0].entries;
            QVERIFY(std::ranges::adjacent_find(entries, std::greater_equal(), &Entry::key) == entries.end());
            (void)readAll(contents, {random.bounded(9)});
            EntryBatch changes;
            QCOMPARE(*SnapshotReader(contents).replay(changes, {.wantPrevious = true}, 0),
                     contents.log.size());
        }
        qInfo("%d of %d mutations could be opened", opened, runs);
        QVERIFY(opened > runs / 20 && opened < runs / 2);
    }
};

ETCDSCOPE_TEST_MAIN(TestHostileSnapshots, QCoreApplication)
#include "tst_hostilesnapshots.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "tests/integration/storefixture.h"
#include "tests/support/shareddata.h"

#include <QDirIterator>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Files that a real etcd wrote. etcdctl says what they must hold. Where it cannot tell, the server's answer
/// to the same request does.
class TestSnapshotFile : public QObject
{
    Q_OBJECT

    struct Listed
    {
        std::vector<Entry> entries;
        qint64 total = 0;
        bool more = false;
        qint64 position = 0;
        std::optional<ErrorKind> error;

        bool operator==(const Listed &) const = default;
    };

    static Listed listOf(KeyStore &store, const ListQuery &query)
    {
        const std::unique_ptr<Listing> listing = store.list(query);
        QSignalSpy end(listing.get(), &Listing::finished);
        if (!end.wait(30'000))
            return {{}, 0, false, 0, ErrorKind::Timeout};
        if (const auto error = end[0][0].value<std::optional<Error>>())
            return {{}, 0, false, 0, error->kind};
        Listed listed{{}, listing->total(), listing->more(), listing->position().value, {}};
        for (qsizetype i = 0; i < listing->pending().size(); ++i)
            listed.entries.push_back(listing->pending().entry(i));
        return listed;
    }

    /// One line for each change, until the revision `last`.
    static QByteArrayList changesOf(KeyStore &store, const WatchQuery &query, qint64 last)
    {
        const std::unique_ptr<ChangeStream> stream = store.watch(query);
        if (!QTest::qWaitFor([&] { return stream->resumePosition().value >= last; }, 30'000))
            return {"the watch has not come to its end"};
        const EntryBatch &batch = stream->pending();
        QByteArrayList lines;
        for (qsizetype i = 0; i < batch.size(); ++i) {
            const EntryBatch::Item &item = batch.at(i);
            const QByteArrayView key = item.isPrevious ? QByteArrayView() : batch.key(i); // may be left out
            lines += key.toByteArray().toHex() + ' ' + batch.value(i).toByteArray().toHex();
            for (const qint64 number :
                 {item.modRevision, item.createRevision, item.version, item.lease.stored(),
                  qint64(item.cutBytes), qint64(item.isDelete), qint64(item.isPrevious)})
                lines.last() += ' ' + QByteArray::number(number);
        }
        return lines;
    }

    QJsonObject said(QByteArrayList arguments) const
    {
        return QJsonDocument::fromJson(m_server->etcdctl(arguments << "-w"
                                                                   << "json"))
            .object();
    }

    qint64 revision() const { return said({"get", "x"})[u"header"][u"revision"].toInteger(); }

    std::vector<Entry> judged(qint64 at = 0) const
    {
        std::vector<Entry> entries;
        const QJsonArray all =
            said({"get", "", "--prefix", "--rev=" + QByteArray::number(at)})[u"kvs"].toArray();
        for (const QJsonValue &one : all)
            entries.push_back({.key = QByteArray::fromBase64(one[u"key"].toString().toLatin1()),
                               .value = QByteArray::fromBase64(one[u"value"].toString().toLatin1()),
                               .createRevision = one[u"create_revision"].toInteger(),
                               .modRevision = one[u"mod_revision"].toInteger(),
                               .version = one[u"version"].toInteger(),
                               .lease = one[u"lease"].toInteger()});
        return entries;
    }

    std::optional<SnapshotFault::Kind> open(const QString &path)
    {
        SnapshotOpening opening(path);
        if (!QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000))
            return SnapshotFault::Kind::Cancelled;
        if (opening.fault())
            return opening.fault()->kind;
        m_file = opening.services();
        return std::nullopt;
    }

    bool saveAndOpen(const QByteArrayList &login = {})
    {
        m_server->etcdctl(QByteArrayList{"snapshot", "save", QFile::encodeName(m_path)} + login);
        return !open(m_path);
    }

    void tell(const QByteArrayList &commands)
    {
        for (const QByteArray &command : commands) {
            bool ok = false;
            m_server->etcdctl(command.split(' '), {}, &ok);
            QVERIFY2(ok, command.constData());
        }
    }

    /// Odd keys and values, values over many pages, a tree of several levels, deletions and keys that come
    /// back.
    void writeHistory()
    {
        QByteArray everyByte;
        for (int byte = 0; byte < 256; ++byte)
            everyByte += char(byte);
        QVERIFY(m_live->put({{"\0"_ba, "zero"},
                             {"\0\0"_ba, ""},
                             {"\xff\xff", everyByte},
                             {everyByte, "\n"},
                             {"/a", "1"},
                             {"/a/", "2"},
                             {"/a\0"_ba, "3"},
                             {"/gr\xc3\xbc\xc3\x9f e", "4"},
                             {QByteArray(9'000, 'k'), "long"},
                             {"/large", everyByte.repeated(4'000)}}));
        std::vector<std::pair<QByteArray, QByteArray>> many;
        for (int i = 0; i < 5'000; ++i)
            many.emplace_back("/many/" + QByteArray::number(i * 7'919 % 5'000), QByteArray(i % 400, char(i)));
        QVERIFY(m_live->put(many));
        tell({"put /a again", "del /many/1 --prefix", "del /a", "put /a back", "put /large small",
              "put /many/10 back", "put /a last", "del /a/"});
    }

    KeyStore &keys() const { return *m_file.keys; }

    QTemporaryDir m_folder;
    const QString m_path = m_folder.filePath(u"a.db"_s);
    std::unique_ptr<EtcdServer> m_server;
    std::unique_ptr<StoreFixture> m_live;
    Services m_file;

private slots:
    void init()
    {
        m_server = std::make_unique<EtcdServer>();
        m_live = std::make_unique<StoreFixture>();
        QVERIFY(m_server->start() && m_live->open(m_server->url()));
    }

    void cleanup()
    {
        m_file = {};
        m_live.reset();
        m_server.reset();
    }

    void everyRevisionEqualsEtcdctl()
    {
        QVERIFY(saveAndOpen());
        QVERIFY(listOf(keys(), {}) == listOf(m_live->store(), {})); // nothing was written yet

        writeHistory();
        QVERIFY(saveAndOpen());
        const qint64 newest = revision();
        QCOMPARE(m_file.snapshot->facts().position.value, newest);
        QVERIFY(judged().size() > 3'000 && listOf(keys(), {}).entries == judged());
        for (const qint64 at :
             {qint64(1), qint64(2), qint64(20), newest - 7, newest - 6, newest - 5, newest - 4, newest - 1})
            QVERIFY2(listOf(keys(), {.at = {at}}).entries == judged(at), QByteArray::number(at).constData());
        QCOMPARE(listOf(keys(), {.at = {newest + 1}}).error, ErrorKind::Compacted);

        tell({"compact --physical " + QByteArray::number(newest - 5)});
        QVERIFY(saveAndOpen());
        QCOMPARE(listOf(keys(), {.at = {newest - 6}}).error, ErrorKind::Compacted);
        QCOMPARE(m_live->wait(keys().get("/a", {.at = {newest - 6}}))->error().kind, ErrorKind::Compacted);
        for (const qint64 at : {newest - 5, newest - 4, newest})
            QVERIFY(listOf(keys(), {.at = {at}}).entries == judged(at));

        // The last change is a deletion, so this compaction may leave no trace of the newest revision.
        tell({"compact --physical " + QByteArray::number(newest), "defrag"});
        QVERIFY(saveAndOpen());
        QCOMPARE(listOf(keys(), {}).position, newest);
        QVERIFY(listOf(keys(), {}).entries == judged());
    }

    void requestsAreAnsweredAsByTheServer()
    {
        writeHistory();
        QVERIFY(saveAndOpen());
        const qint64 newest = revision();
        const KeyRange many = KeyRange::prefix("/many/");
        const std::vector<ListQuery> queries{{.range = many, .limit = 10},
                                             {.range = many, .limit = 7, .at = {30}, .keysOnly = true},
                                             {.range = many, .countOnly = true},
                                             {.range = KeyRange::single("/a"), .limit = 1},
                                             {.range = KeyRange::single("/none")},
                                             {.range = KeyRange::span("/a", "/large")},
                                             {.range = KeyRange::from("/n"), .keysOnly = true},
                                             {.limit = 3, .newestFirst = true}};
        for (size_t i = 0; i < queries.size(); ++i) {
            Listed listed = listOf(keys(), queries[i]);
            if (queries[i].keysOnly && !m_live->store().features().leasesWithoutValues)
                std::ranges::for_each(listed.entries,
                                      [](Entry &entry) { entry.lease = KeyLease::unknown(); });
            QVERIFY2(listed == listOf(m_live->store(), queries[i]), QByteArray::number(i).constData());
        }

        const auto inner = std::make_shared<Transaction>(
            Transaction{{{.key = "/a", .target = Condition::Target::Value, .value = "last"}},
                        {ReadStep{KeyRange::single("/large")}},
                        {}});
        for (const Condition &condition :
             {Condition::exists("/a"), Condition::absent("/a"), Condition::unchangedSince("/none", 0),
              Condition{.key = "/none", .target = Condition::Target::Value},
              Condition{"/many/", Condition::Target::Version, Condition::Relation::Less, 2, {}, "/many0"}}) {
            const Transaction reading{
                {condition}, {ReadStep{many, false, 3, {20}}, NestedStep{inner}}, {ReadStep{many, true, 2}}};
            TransactionResult ours = **m_live->wait(keys().commit(reading));
            if (!ours.succeeded && !m_live->store().features().leasesWithoutValues)
                std::ranges::for_each(ours.steps[0].entries,
                                      [](Entry &entry) { entry.lease = KeyLease::unknown(); });
            const TransactionResult theirs = **m_live->wait(m_live->store().commit(reading));
            QVERIFY(ours.succeeded == theirs.succeeded && ours.position == theirs.position);
            QVERIFY(ours.steps[0].entries == theirs.steps[0].entries &&
                    ours.steps[0].count == theirs.steps[0].count);
            QVERIFY(!ours.succeeded ||
                    ours.steps[1].steps.at(0).entries == theirs.steps[1].steps.at(0).entries);
        }

        for (const WatchQuery &query :
             {WatchQuery{.since = {1}, .wantPrevious = true, .valueBytes = 100},
              WatchQuery{.range = KeyRange::prefix("/a"), .since = {2}, .puts = false}}) {
            const QByteArrayList changes = changesOf(keys(), query, newest);
            QVERIFY(changes.size() > 1);
            QCOMPARE(changes, changesOf(m_live->store(), query, newest));
        }
    }

    void aWatchEndsBeforeTheCompactionAndIsSilentAtTheEnd()
    {
        tell({"put a 1", "put a 2", "put a 3", "compact --physical 3"});
        QVERIFY(saveAndOpen());
        QCOMPARE(changesOf(keys(), {.since = {3}}, 4), changesOf(m_live->store(), {.since = {3}}, 4));
        const auto silent = keys().watch({});
        QSignalSpy opened(silent.get(), &ChangeStream::opened);
        QSignalSpy silentEnd(silent.get(), &ChangeStream::finished);
        const auto tooOld = keys().watch({.since = {2}});
        QSignalSpy end(tooOld.get(), &ChangeStream::finished);
        QVERIFY(end.wait());
        QCOMPARE(end[0][0].value<std::optional<Error>>()->kind, ErrorKind::Compacted);
        QVERIFY(opened.size() == 1 && silentEnd.isEmpty() && silent->pending().isEmpty());
    }

    void aListingCanBePausedAndDestroyed()
    {
        writeHistory();
        QVERIFY(saveAndOpen());
        auto listing = keys().list({});
        listing->setPaused(true);
        const size_t all = listOf(keys(), {}).entries.size(); // the other listing has had its turns meanwhile
        QVERIFY(listing->pending().isEmpty());
        qsizetype first = 0;
        connect(listing.get(), &Listing::received, this, [&] {
            first = listing->pending().size();
            listing.reset();
            m_file = {};
        });
        listing->setPaused(false);
        QTRY_VERIFY(!listing);
        QVERIFY(first > 0 && size_t(first) < all);
    }

    void leasesUsersAndMembersAreThereAndCannotBeChanged()
    {
        QVERIFY(m_live->wait(m_live->leases().grant(3'600, 0xab))->ok());
        QVERIFY(m_live->wait(m_live->leases().grant(600, 0xcd))->ok());
        tell({"put /kept 1 --lease=ab", "put /left 1 --lease=ab", "put /left 2", "put /gone 1 --lease=ab",
              "del /gone", "put /kept 2 --lease=ab", "user add root:secret", "user grant-role root root",
              "user add alice:wonder", "role add reader", "role grant-permission reader read /app/ --prefix",
              "role grant-permission reader readwrite /one",
              "role grant-permission reader write /z --from-key", "user grant-role alice reader"});
        const QJsonValue member = said({"member", "list"})[u"members"][0];
        const quint64 memberId = m_server->etcdctl({"member", "list"}).split(',')[0].toULongLong(nullptr, 16);
        tell({"auth enable"});
        QVERIFY(saveAndOpen({"--user=root:secret"}));

        QCOMPARE(**m_live->wait(m_file.leases->list()), (std::vector<qint64>{0xab, 0xcd}));
        const LeaseState lease = **m_live->wait(m_file.leases->state(0xab, true));
        QCOMPARE(lease.granted, 3'600);
        QCOMPARE(lease.keys, std::vector<QByteArray>{"/kept"});
        QVERIFY(!(*m_live->wait(m_file.leases->state(0xef, true)))->exists() && !m_file.leases->countsDown());

        const Accounts wanted{.isEnabled = true,
                              .users = {{"alice", {"reader"}}, {"root", {"root"}}},
                              .roles = {{"root", {}},
                                        {"reader",
                                         {{KeyRange::prefix("/app/"), true, false},
                                          {KeyRange::single("/one"), true, true},
                                          {KeyRange::from("/z"), false, true}}}}};
        QVERIFY(**m_live->wait(m_file.access->read({})) == wanted);
        const Member stored = (*m_live->wait(m_file.members->list()))->at(0);
        QVERIFY(stored.id == memberId && stored.name == member[u"name"].toString() && !stored.isLearner);
        QCOMPARE(stored.peerUrls, QStringList{member[u"peerURLs"][0].toString()});
        // etcd 3.5 does not write the client addresses into its database.
        QVERIFY(stored.clientUrls.isEmpty() || stored.clientUrls == QStringList{m_server->url().toString()});

        for (const Error &error : {m_live->wait(keys().commit({{}, {PutStep{"/new"}}, {}}))->error(),
                                   m_live->wait(m_file.leases->revoke(0xab))->error(),
                                   m_live->wait(m_file.access->change({}))->error(),
                                   m_live->wait(m_file.members->change({}, {}))->error()})
            QCOMPARE(error.kind, ErrorKind::ReadOnly);
    }

    void theDatabaseOfAMemberOpensOnceItIsStopped()
    {
        writeHistory();
        const std::vector<Entry> wanted = judged();
        QCOMPARE(open(m_server->databasePath()), SnapshotFault::Kind::Locked);
        m_server->stop();
        QVERIFY(!open(m_server->databasePath()));
        QVERIFY(listOf(keys(), {}).entries == wanted);
        QCOMPARE(m_file.snapshot->checksum(), SnapshotInfo::Checksum::Absent);

        QVERIFY(m_server->restart()); // the open file is not in its way
        tell({"put /a new"});
        QTRY_COMPARE(listOf(keys(), {}).error, ErrorKind::Unreadable);
    }

    void theChecksumIsChecked()
    {
        QVERIFY(m_live->put({{"a", "precious"}}));
        for (int i = 0; i < 6; ++i) // more than one step of the check
            QVERIFY(m_live->put({{"large", QByteArray(1'000'000, 'x')}}));
        QVERIFY(saveAndOpen());
        QTRY_COMPARE(m_file.snapshot->checksum(), SnapshotInfo::Checksum::Fits);

        QFile file(m_path);
        QVERIFY(file.remove() && file.open(QIODevice::WriteOnly));
        QCOMPARE((*m_live->wait(keys().get("a")))->entry->value, "precious"); // replaced, but still as it was
        file.close();

        QVERIFY(saveAndOpen() && file.open(QIODevice::ReadWrite));
        const QByteArray damaged = file.readAll().replace("precious", "previous");
        QVERIFY(file.seek(0) && file.write(damaged) == damaged.size() && file.flush() && !open(m_path));
        QTRY_COMPARE(m_file.snapshot->checksum(), SnapshotInfo::Checksum::Differs);
        QVERIFY(file.resize(damaged.size() / 2));
        QCOMPARE(open(m_path), SnapshotFault::Kind::Truncated);
    }

    void kubernetesObjectsComeOutAsTheyWentIn()
    {
        const QString folder = sharedPath(u"conformance"_s);
        if (folder.isEmpty())
            QSKIP(noSharedData);
        std::vector<std::pair<QByteArray, QByteArray>> objects;
        for (QDirIterator files(folder + u"/kubernetes"_s, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            objects.emplace_back("/registry" + file.fileName().mid(folder.size()).toUtf8(), file.readAll());
            QVERIFY(m_live->put({objects.back()}));
        }
        QVERIFY(!objects.empty());
        QVERIFY(saveAndOpen());
        for (const auto &[key, value] : objects)
            QCOMPARE((*m_live->wait(keys().get(key)))->entry->value, value);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSnapshotFile, QCoreApplication)
#include "tst_snapshotfile.moc"

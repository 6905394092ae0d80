// SPDX-License-Identifier: Apache-2.0
#include "app/storage/healthstore.h"
#include "app/tabs/rememberedtabs.h"
#include "core/analysis/timeline/savedtimeline.h"
#include "core/analysis/timeline/savedvisits.h"
#include "core/connections/profiles/profiledocument.h"
#include "core/edit/writes/openkey.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/edit/writes/storage/workkey.h"
#include "core/history/watch/replay.h"
#include "core/keys/feed/indexcache.h"
#include "core/keys/index/indexfile.h"
#include "core/models/keytreemodel.h"
#include "core/transfer/copyjob.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/keysaccess.h"
#include "tests/support/otherclient.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/settings/programsettings.h"

#include <QAbstractButton>
#include <QCryptographicHash>
#include <QHeaderView>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTemporaryFile>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Opens what each release has stored. The files in tests/data/formats never change: a new version of a
/// format adds a folder. Those of the first release were put together from its sources; what its build wrote
/// is among the shared data sets.
class TestStoredFiles : public QObject
{
    Q_OBJECT

    static QString storedPath(const QString &name)
    {
        return QFileInfo(QStringLiteral(__FILE__)).path() + u"/../../data/formats/"_s + name;
    }
    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void write(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    static void bothReleases()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("first") << u"d69abc0"_s;
        QTest::newRow("second") << u"1e44c42"_s;
    }

    static void laterReleases()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("second") << u"1e44c42"_s;
        QTest::newRow("third") << u"af243ec"_s;
    }

    /// The first release had no tunnels, and did not note where a connection came from.
    static Profile storedProfile(bool isFirst)
    {
        Profile profile;
        profile.id = QUuid(u"50a1940c-ecce-4eb7-823b-d03615880cc6"_s);
        profile.name = u"Zürich"_s;
        profile.folder = QStringList{u"shop"_s, u"eu"_s};
        profile.api = Profile::ApiChoice::V3;
        profile.transport = Transport::Gateway;
        profile.endpoints = QStringList{u"https://etcd-1.example:2379"_s, u"etcd-2.example"_s};
        profile.basePath = u"/etcd"_s;
        profile.prefixes = {"/shop/", "/\xff"};
        profile.separator = ':';
        profile.loadMode = LoadMode::OnDemand;
        profile.user = u"reader"_s;
        profile.secretKeeping = Profile::SecretKeeping::AskEachTime;
        profile.tls = {
            u"/pki/ca.crt"_s, u"/pki/c.crt"_s, u"/pki/c.key"_s, u"etcd"_s, {QByteArray(32, '\xab')}};
        profile.proxy = {ProxySettings::Kind::Socks5, u"proxy.example"_s, 1080, u"guest"_s};
        profile.environment = {Environment::Kind::Production, u"LIVE"_s, u"#d1332e"_s};
        profile.readOnly = true;
        profile.callTimeout = 3'000;
        profile.keepWork = false;
        if (!isFirst)
            profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = u"bastion.example"_s};
        return profile;
    }

private slots:
    void connections_data() { bothReleases(); }
    void connections()
    {
        QFETCH(const QString, release);
        QList<UnreadField> unread;
        const auto stored =
            ProfileDocument::fromBytes(bytesOf(storedPath(release + u"/profiles.json"_s)), &unread);
        QVERIFY(stored && unread.isEmpty() && stored->entries.size() == 1);
        QVERIFY(stored->entries.first().profile == storedProfile(release == u"d69abc0"));

        const QString path = dataPath(u"stored/%1/config/profiles.json"_s.arg(release));
        const auto built = ProfileDocument::fromBytes(bytesOf(path), &unread);
        QVERIFY(built && unread.isEmpty() && built->entries.size() == 1);
        const Profile &kept = built->entries.first().profile;
        QVERIFY(kept.name == u"kept-cluster" && kept.endpoints.value(0).endsWith(u"127.0.0.1:25220") &&
                kept.keepWork && !kept.readOnly && !kept.tunnel.isSet());
    }

    void theFoldersSinceRelease110Open()
    {
        const QString encrypted = dataPath(u"stored/1.1.0-encrypted"_s);
        const auto key = WorkKey::fromText(
            QJsonDocument::fromJson(bytesOf(encrypted + u"/key.json"_s))[u"secret"].toString());
        QVERIFY(key);
        for (const QString &folder :
             {dataPath(u"stored/1.1.0"_s), encrypted, dataPath(u"stored/1.2.0"_s),
              dataPath(u"stored/8fef83c"_s), dataPath(u"stored/1.3.0"_s), dataPath(u"stored/1.4.0"_s)}) {
            QList<UnreadField> unread;
            const auto saved =
                ProfileDocument::fromBytes(bytesOf(folder + u"/config/profiles.json"_s), &unread);
            QVERIFY(saved && unread.isEmpty() && saved->entries.size() == 1);
            QCOMPARE(saved->entries.first().profile.name, u"kept-cluster"_s);
            QVERIFY(SavedTimeline::fromBytes(
                bytesOf(folder + u"/data/timelines/address-41c27cf48c552461aa2e13fb.timeline"_s)));

            const QString path = WorkKeeper::filesIn(folder + u"/data/work"_s, u"*.work"_s).value(0);
            QCOMPARE(WorkKeeper::peek(path).value_or(SavedWork()).isEmpty(), folder == encrypted);
            WorkKeys keys;
            keys.add(*key);
            const SavedWork work = WorkKeeper::peek(path, &keys).value_or(SavedWork());
            QVERIFY(work.drafts.size() == 1 && work.staged.size() == 1 && work.runs.size() == 1);
            QCOMPARE(work.drafts[0].value, "draft-after");
            QCOMPARE(work.staged[0]->write.value, "staged-after");
            QCOMPARE(work.runs[0].at(0).before.value_or(Entry()).value, "saved-before");
        }
    }

    void workOfVersion9HasItsHistoryBesideIt()
    {
        const QString path = WorkKeeper::filesIn(dataPath(u"stored/1.5.0/data/work"_s), u"*.work"_s).value(0);
        const QByteArray bytes = bytesOf(path);
        QCOMPARE(bytes.mid(bytes.indexOf('\n') + 1 + 32, 4).toHex(), "00000009"); // after the checksum
        const auto work = SavedWork::fromBytes(bytes);
        QVERIFY(work && work->drafts.size() == 1 && work->staged.size() == 1 && work->runs.empty());
        QCOMPARE(work->drafts[0].value, "draft-after");
        QCOMPARE(work->staged[0]->write.value, "staged-after");
        const auto history = SavedWork::fromBytes(bytesOf(path + u".history"_s));
        QVERIFY(history && history->runs.size() == 1);
        QCOMPARE(history->runs[0].at(0).key, "/keep/saved");
    }

    void theFinalBuildsOf130And140Open_data()
    {
        QTest::addColumn<qsizetype>("connections");
        QTest::newRow("38554af") << qsizetype(1);
        QTest::newRow("38554af-encrypted") << qsizetype(1);
        QTest::newRow("effbf56") << qsizetype(2);
        QTest::newRow("effbf56-encrypted") << qsizetype(2);
    }

    void theFinalBuildsOf130And140Open()
    {
        QFETCH(const qsizetype, connections);
        const QString folder = dataPath(u"stored/"_s + QString::fromUtf8(QTest::currentDataTag()));
        const auto filesOf = [&](const QString &kind) {
            return QDir(folder + u"/data/"_s + kind).entryInfoList(QDir::Files);
        };
        QList<UnreadField> unread;
        const auto saved = ProfileDocument::fromBytes(bytesOf(folder + u"/config/profiles.json"_s), &unread);
        QVERIFY(saved && unread.isEmpty() && saved->entries.size() == connections);
        QCOMPARE(filesOf(u"timelines"_s).size(), connections + 1);
        for (const QFileInfo &file : filesOf(u"timelines"_s))
            QVERIFY(SavedTimeline::fromBytes(bytesOf(file.filePath())));
        QCOMPARE(filesOf(u"visits"_s).size(), connections);
        for (const QFileInfo &file : filesOf(u"visits"_s))
            QVERIFY(SavedVisits::fromBytes(bytesOf(file.filePath())));

        WorkKeys keys;
        const QJsonDocument item = QJsonDocument::fromJson(bytesOf(folder + u"/key.json"_s));
        if (const auto key = WorkKey::fromText(item[u"secret"].toString()))
            keys.add(*key);
        QCOMPARE(filesOf(u"work"_s).size(), connections);
        for (const QFileInfo &file : filesOf(u"work"_s)) {
            const SavedWork work = WorkKeeper::peek(file.filePath(), &keys).value_or(SavedWork());
            QCOMPARE(work.drafts.size(), 1);
            if (file.fileName().startsWith(u"address-")) {
                QVERIFY(work.staged.size() == 1 && work.runs.size() == 1);
                QCOMPARE(work.drafts[0].value, "draft-after");
                QCOMPARE(work.staged[0]->write.value, "staged-after");
                QCOMPARE(work.runs[0].at(0).before.value_or(Entry()).value, "saved-before");
            } else {
                QCOMPARE(work.drafts[0].value, "password=\nnote=Inv3ntedM8");
                QCOMPARE(work.masks.keys(), QByteArrayList{"/keep/masked"});
            }
        }
    }

    void tabsAndLayout_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("layout");
        QTest::addColumn<int>("revisionWidth");
        for (const QString &release : {u"d69abc0"_s, u"1e44c42"_s}) {
            QTest::addRow("%s", qPrintable(release))
                << release << storedPath(release + u"/window.ini"_s) << 123;
            QTest::addRow("%s as built", qPrintable(release))
                << release << dataPath(u"stored/%1/config/window.ini"_s.arg(release)) << 77;
        }
        QTest::newRow("af243ec") << u"af243ec"_s << storedPath(u"af243ec/window.ini"_s) << 77;
    }

    void tabsAndLayout()
    {
        ETCDSCOPE_NEEDS_ETCD();
        QFETCH(const QString, release);
        QFETCH(const QString, layout);
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/shop/eu/a", "1"});
        server.etcdctl({"put", "/users/b", "1"});
        const QTemporaryDir folder;
        write(folder.filePath(u"tabs.json"_s),
              bytesOf(storedPath(release + u"/tabs.json"_s)).replace("127.0.0.1:25220", server.endpoint()));
        write(folder.filePath(u"window.ini"_s), bytesOf(layout));
        const ProgramRun run(folder);
        ETCDSCOPE_SOON(!run.window->sessions().isEmpty() && keyTree(*run.window->sessions().first()));
        const SessionView &view = *run.window->sessions().first();
        ETCDSCOPE_SOON(view.findChild<KeysWorkspace *>()->current().key() == "/shop/eu/a");
        QVERIFY(keyTree(view)->openDirectories(10).contains("/users/"));

        run.window->resize(1'280, 768);
        // These users never moved the splitter, so they get the sidebar.
        ETCDSCOPE_SOON(keyTree(view)->width() == sidebarWidth);
        view.findChild<QAction *>(u"keys.widen"_s)->trigger();
        ETCDSCOPE_SOON(!keyTree(view)->isCompact());
        QHeaderView *const header = keyTree(view)->header();
        header->showSection(KeyTreeModel::RevisionColumn);
        QTEST(header->sectionSize(KeyTreeModel::RevisionColumn), "revisionWidth");
        const auto *const results = view.findChild<QHeaderView *>(u"searchResultColumns"_s);
        QVERIFY(results->count() == 2 && results->hiddenSectionCount() == 0 && results->sectionsClickable());
        QCOMPARE(view.findChild<QAbstractButton *>(u"searchMatchCase"_s)->isChecked(),
                 layout.startsWith(storedPath({})) && release != u"af243ec");
    }

    void settings()
    {
        QCOMPARE(
            ProgramSettings::read(QSettings(storedPath(u"1e44c42/window.ini"_s), QSettings::IniFormat)).scale,
            125);
    }

    void preferences()
    {
        const QTemporaryDir folder;
        write(folder.filePath(u"a.ini"_s), bytesOf(storedPath(u"1e44c42/preferences.ini"_s)));
        Preferences stored;
        stored.keepIn(folder.filePath(u"a.ini"_s), true);
        QTRY_COMPARE(stored.recent(), (QByteArrayList{"/a", "/b"}));
        QCOMPARE(stored.favourites(), QByteArrayList{"/shop/\xff"});
        QVERIFY((stored.rules().ruleOf("/orders/1").encoding ==
                 Encoding{"protobuf", {"gzip"}, u"/schemas/order.proto"_s, u"shop.Order"_s}));
        QCOMPARE(stored.tableChoice("/orders/", "fields").toList().value(0).value<QByteArrayList>(),
                 (QByteArrayList{"place", "x"}));
    }

    /// The names are read from the cluster again.
    void keyNamesOfAnotherVersionAreNotCalledDamaged()
    {
        const QTemporaryDir folder;
        write(folder.filePath(u"a.names"_s), bytesOf(storedPath(u"1e44c42/keys.names"_s)));
        IndexCache cache(folder.filePath(u"a.names"_s), [] { return "reader"_ba; });
        const QSignalSpy ignored(&cache, &IndexCache::ignored);
        QVERIFY(QSignalSpy(&cache, &IndexCache::read).wait(30'000));
        QVERIFY(ignored.isEmpty() && !cache.take(KeyRanges(KeyRange::prefix("/shop/")), '/'));
    }

    void keyNames()
    {
        const Result<IndexImage> image = readIndexFile(storedPath(u"af243ec/keys.names"_s));
        QVERIFY(image && image->clusterId == 11 && image->user == "reader" &&
                image->places.at(0).at.value == 7 && !image->sample.empty());
        KeyIndex index;
        index.setContents(image->contents);
        QVERIFY(index.keyCount() == 2 && index.find("/shop/\xff") && index.find("/shop/a"));
        const KeyIndex::Row row = index.row(*index.find("/shop/a"));
        QVERIFY(row.modRevision == 5 && row.version == 2 && row.lease == 0x1f);
    }

    void copyJob()
    {
        const std::optional<CopyJob> job = CopyJob::fromBytes(bytesOf(storedPath(u"1e44c42/copy.job"_s)));
        QVERIFY(job && job->source.ranges == KeyRanges(KeyRange::prefix("/shop/")) &&
                job->source.at.value == 7 && job->source.hidden == QByteArrayList{"/shop/_a"});
        QVERIFY(job->sourceName == u"staging" && job->sourceCluster == 11 && job->previewedAt.value == 9);
        QVERIFY(job->mapping.from == "/shop/" && job->mapping.to == "/copy/" &&
                job->mapping.unchangedSince.value == 6);
        QVERIFY(job->choices.existing == CopyChoices::Existing::Overwrite &&
                job->choices.expiring == CopyChoices::Expiring::Forever && job->choices.keepsDirectories);
        QVERIFY(job->total == 100 && job->run == 4 && job->passed == 50 && job->written == 47 &&
                job->leftAlone == 2 && job->refused == 1);
        QVERIFY(job->source.import == ImportChoice());

        // Version 2 has the ImportChoice before the ranges.
        const auto ofVersion2 = [](const QByteArray &removesGuards) {
            QByteArray body = bytesOf(storedPath(u"1e44c42/copy.job"_s)).mid(17 + 32);
            body.insert(body.size() - 24, QByteArray::fromHex("ffffffff ffffffff 01 2f 00 ffffffffffffffff "
                                                              "ffffffff ffffffff " +
                                                              removesGuards + " 00 00 00"));
            return "etcdscope copy 2\n" + QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body;
        };
        // Without a choice, the file decides about its apostrophes.
        QCOMPARE(CopyJob::fromBytes(ofVersion2("ff")).value_or(CopyJob()).toBytes(), job->toBytes());
        QVERIFY(job->toBytes().startsWith("etcdscope copy 5\n"));
        QVERIFY(CopyJob::fromBytes(ofVersion2("01"))->source.import.removesGuards == true);
        // A job that a release began goes on as it began.
        QVERIFY(CopyJob::fromBytes(ofVersion2("00"))->source.import.removesGuards == false);
    }

    void exportedKeys_data() { laterReleases(); }
    void exportedKeys()
    {
        QFETCH(const QString, release);
        const auto source = KeySource::open({.file = storedPath(release + u"/export.jsonl"_s)}, nullptr);
        QVERIFY(awaited(source->next()));
        QVERIFY(source->facts().prefix == "/shop/" && source->facts().position.value == 7);
        if (release == u"1e44c42") // the other file is the output of find, whose head has no count
            QCOMPARE(source->facts().keys, 2);
        const Result<SharedPart> part = awaited(source->next());
        QVERIFY(part && *part && (*part)->seconds == (std::vector<qint64>{600, 0}));
        const Entry first = (*part)->keys.entry(0);
        const Entry second = (*part)->keys.entry(1);
        QVERIFY(first.key == "/shop/a" && first.value == "Zürich\n" && first.lease == 0x1f);
        QVERIFY(second.key == "/shop/\xff" && second.value == "\0\xfe"_ba);
    }

    void recording_data() { laterReleases(); }
    void recording()
    {
        QFETCH(const QString, release);
        using enum WatchEvent::Kind;
        EventLog log;
        const Replay replay(log, 1, storedPath(release + u"/recording.jsonl"_s), 0);
        QTRY_VERIFY(replay.state() == EventSource::State::Ended);
        QCOMPARE(log.end(), 3);
        const WatchEvent &change = *log.find(0);
        QVERIFY(change.kind == Changed && change.key == "/shop/a" && change.value == "\xff" &&
                change.previous == "old" && change.lease == 0x1f && change.revision == 5);
        QVERIFY(log.find(1)->kind == Missed && log.find(1)->missedFrom == 6);
        QVERIFY(log.find(2)->kind == Expired && log.find(2)->isOfV2 && log.find(2)->isDirectory);
    }

    void aRecordingThatWindowsHasSavedAndThatGrows()
    {
        QFile stored(storedPath(u"1e44c42/recording.jsonl"_s));
        QVERIFY(stored.open(QIODevice::ReadOnly));
        const QByteArray lines = stored.readAll().replace("\n", "\r\n \r\n");
        const QByteArray saved = recodeFromUtf8(lines, Charset::Utf16Le).bytes;
        QTemporaryFile file;
        QVERIFY(file.open() && file.write("\xff\xfe" + saved) > 0 && file.flush());
        EventLog log;
        Replay replay(log, 1, file.fileName(), 0);
        QTRY_VERIFY(replay.state() == EventSource::State::Ended);
        QCOMPARE(log.end(), 3);
        QVERIFY(file.write(saved) > 0 && file.flush());
        replay.resume();
        QTRY_VERIFY(replay.state() == EventSource::State::Ended);
        QCOMPARE(log.end(), 6);
    }

    void workOfVersion5()
    {
        const auto stored = SavedWork::fromBytes(bytesOf(storedPath(u"af243ec/edits.work"_s)));
        QVERIFY(stored && !stored->isOfOlderFormat);
        QVERIFY(stored->drafts.size() == 1 && stored->staged.size() == 1 && stored->runs.size() == 1);
        QCOMPARE(stored->drafts.first().value, "draft-after");
        QCOMPARE(stored->staged.first()->write.value, "staged-after");
        QCOMPARE(stored->runs.front().at(0).before->value, "saved-before");
    }

    void workOfVersion5WithItsLog()
    {
        const QTemporaryDir folder;
        for (const QString &name : {u"crashed.work"_s, u"crashed.work.wal"_s})
            write(folder.filePath(name), bytesOf(storedPath(u"af243ec/"_s + name)));
        const SavedWork stored = WorkKeeper::peek(folder.filePath(u"crashed.work"_s)).value_or(SavedWork());
        for (const SavedWork &work : {stored, *SavedWork::fromBytes(stored.toBytes())}) {
            QVERIFY(work.drafts.size() == 2 && work.staged.size() == 3 && work.runs.size() == 2);
            const Draft &draft = work.drafts[0];
            QVERIFY(draft.key == "/draft" && draft.value == "\0\xff"_ba && !draft.isNew);
            QVERIFY(draft.base.value == "old" && draft.base.modRevision == 3 && draft.base.lease == 31);
            QVERIFY(draft.write().lease.kind == LeaseChoice::Kind::Keep);
            QVERIFY(work.drafts[1].isNew && work.drafts[1].value == "typed");
            QVERIFY(work.staged[0]->write.wanted == Write::Wanted::Gone &&
                    work.staged[0]->write.partner == "/to");
            QVERIFY(work.staged[1]->isNewName() && work.staged[1]->write.lease.id == 31);
            const StagedChange &ttl = *work.staged[2];
            QVERIFY(ttl.write.timeToLive.seconds == 60 && ttl.undoes == 3 && ttl.isUnsure);
            QCOMPARE(ttl.indexedRows, QByteArrayList{"/row"});
            const JournalRun &undo = work.runs[0];
            QVERIFY(undo.tag.kind == RunTag::Kind::Undo && undo.tag.undoes == 4 && undo.missing == 1);
            QVERIFY(undo.withheld == QByteArrayList{"/secret"} && undo.at(0).position.value == 9);
            const JournalRun &logged = work.runs[1];
            QVERIFY(logged.size() == 2 && logged.summary().hasUnfinished);
            QVERIFY(logged.at(0).before->value == "old" && !logged.at(0).after &&
                    logged.at(1).after == "new");
            QCOMPARE(work.templates.value(u"name"_s), u"put /a 1"_s);
            QVERIFY(work.origin.connection == u"staging" && work.origin.users == QByteArrayList{"ann"});
            QCOMPARE(work.origin.otherClusters, QStringList{u"other.work"_s});
        }
    }

    void workOfRelease130NamesItsWithheldKeys()
    {
        const auto work = SavedWork::fromBytes(bytesOf(storedPath(u"1.3.0/withheld.work"_s)));
        QVERIFY(work && work->drafts.size() == 1 && work->staged.size() == 1 && work->runs.size() == 1);
        QCOMPARE(work->withheld.keys, (QByteArrayList{"/secret/draft", "/secret/staged"}));
        QCOMPARE(work->withheld.changes, 1);
        QCOMPARE(work->origin.otherClusters, QStringList());
    }

    void workOfVersion8KeepsAMask()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.4.0/masked.work"_s));
        const qsizetype body = bytes.indexOf('\n') + 1 + 32;
        QCOMPARE(bytes.mid(body, 4).toHex(), "00000008"); // the version follows the checksum
        const auto work = SavedWork::fromBytes(bytes);
        QVERIFY(work);
        QCOMPARE(work->drafts.size(), 1);
        QCOMPARE(work->drafts[0].key, "/shop/db");
        QCOMPARE(work->drafts[0].value, R"({"host":"db.example","word":"not-a-real-one"})");
        QCOMPARE(work->masks.keys(), QByteArrayList{"/shop/db"});
        const QList<KeptMask> masks = work->masks.first();
        QCOMPARE(masks.size(), 1);
        QCOMPARE(masks[0].bytes, "not-a-real-one");
        QCOMPARE(masks[0].count, 1);
        QCOMPARE(masks[0].masked, QList<qint32>{0});
    }

    void copyJobOfVersion3()
    {
        const auto job = CopyJob::fromBytes(bytesOf(storedPath(u"af243ec/copy.job"_s)));
        QVERIFY(job && job->mapping.to == "/copy/" && job->passed == 50 && job->isQueryOfDestination);
        QCOMPARE(job->source.query.pattern.text, u"status = active"_s);
        QVERIFY(job->source.picks && job->source.picks->count(true) == 1 && job->source.picks->testBit(42));
    }

    void copyJobOfVersion4()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.1.0/copy.job"_s));
        const auto job = CopyJob::fromBytes(bytes);
        QVERIFY(bytes.startsWith("etcdscope copy 4\n") && job);
        QVERIFY(job->source.import.takesTtl && job->source.import.lastWins && job->passed == 50);
        QCOMPARE(job->source.query.pattern.text, u"status = active"_s);
    }

    void copyJobOfRelease130ReadsPutCommands()
    {
        const auto job = CopyJob::fromBytes(bytesOf(storedPath(u"1.3.0/copy.job"_s)));
        QVERIFY(job && job->source.import.format == ImportFormat::EtcdctlPuts);
        QVERIFY(job->source.file.endsWith(u"/puts.sh") && job->total == 60'000);
    }

    void copyJobOfVersion5NamesTheKeysCheckedByHand()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.4.0/copy.job"_s));
        QVERIFY(bytes.startsWith("etcdscope copy 5\n"));
        const auto job = CopyJob::fromBytes(bytes);
        QVERIFY(job);
        QCOMPARE(job->source.file, u"/tmp/shop/settings.json"_s);
        QCOMPARE(job->total, 4);
        QCOMPARE(job->choices.existing, CopyChoices::Existing::Skip);
        QCOMPARE(job->choices.byHand.keys(true), QByteArrayList{"/shop/host"});
        QCOMPARE(job->choices.byHand.keys(false), QByteArrayList{"/shop/debug"});
    }

    void timelineOfVersion5()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.1.0/cluster.timeline"_s));
        const auto timeline = SavedTimeline::fromBytes(bytes);
        QVERIFY(bytes.contains("timeline 5\n") && timeline && !timeline->contents.series.empty());
        QCOMPARE(timeline->cluster.members.at(0).version, "3.4.23");
    }

    void timelineOfVersion6()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.2.0/cluster.timeline"_s));
        const auto timeline = SavedTimeline::fromBytes(bytes);
        QVERIFY(bytes.contains("timeline 6\n") && timeline && !timeline->contents.series.empty());
        QVERIFY(timeline->counter == SavedTimeline::Counter::V3Revision && timeline->witness.revision == 2);
    }

    void visitsOfVersion1()
    {
        const QByteArray bytes = bytesOf(storedPath(u"1.2.0/cluster.visits"_s));
        const Result<SavedVisits> saved = SavedVisits::fromBytes(bytes);
        QVERIFY(bytes.startsWith("etcdscope visits 1\n") && saved && saved->visits.size() == 2);
        const SavedVisit &newer = saved->visits[0];
        const SavedVisit &older = saved->visits[1];
        QVERIFY(older.revision == 5 && older.keyCount == 3 && newer.revision == 6 && newer.keyCount == 4);
        QVERIFY(older.time > 0 && newer.time > older.time && newer.isComparable());
        QCOMPARE(newer.clusterId, 0xa258262114317988ULL);
    }

    void theVisitAndTheIgnoreRulesOf8fef83cOpen()
    {
        const QString id = u"601393d6-70d7-4445-9d94-18fabb4f8d95"_s;
        const QString data = dataPath(u"stored/8fef83c/data"_s);
        const Result<SavedVisits> saved =
            SavedVisits::fromBytes(bytesOf(data + u"/visits/%1.visits"_s.arg(id)));
        QVERIFY(saved && !saved->visits.empty());
        QCOMPARE(saved->visits.back().revision, 5);
        QVERIFY(SavedTimeline::fromBytes(bytesOf(data + u"/timelines/%1.timeline"_s.arg(id))));

        Preferences choices;
        choices.readOnly(data + u"/preferences/%1.ini"_s.arg(id));
        const QJsonDocument rules = QJsonDocument::fromJson(
            choices.tableChoice(QUuid(id).toByteArray(), "ignoreRules").toByteArray());
        QCOMPARE(rules[u"keys"].toString(), u"*/leader, cache/*"_s);
        QCOMPARE(rules[u"fields"].toString(), u"replicas, db.host"_s);
        QCOMPARE(rules[u"words"].toString(), u"stg=prod"_s);
        QVERIFY(rules[u"secrets"].toBool() && rules[u"on"].toBool());
    }

    void choicesOfRelease120()
    {
        QList<UnreadField> unread;
        const auto saved = ProfileDocument::fromBytes(bytesOf(storedPath(u"1.2.0/profiles.json"_s)), &unread);
        QVERIFY(saved && unread.isEmpty() && saved->entries.size() == 2);
        const Profile &plain = saved->entries[0].profile;
        const Profile &production = saved->entries[1].profile;
        QVERIFY(plain.keepVisits && plain.keepWork && !plain.keepHistory);
        QVERIFY(!production.keepVisits && !production.keepWork && production.keepHistory);

        Preferences choices;
        choices.readOnly(storedPath(u"1.2.0/preferences.ini"_s));
        const QJsonDocument rules =
            QJsonDocument::fromJson(choices.tableChoice(plain.id.toByteArray(), "ignoreRules").toByteArray());
        QVERIFY(rules[u"keys"] == u"*/leader"_s && rules[u"fields"] == u"replicas, db.host"_s);
        QVERIFY(rules[u"words"] == u"stg=prod"_s && rules[u"secrets"].toBool() && rules[u"on"].toBool());
    }

    /// tst_promoting opens the ignore rules of this file.
    void queriesOfRelease130KeepTheirKinds()
    {
        Preferences choices;
        choices.readOnly(storedPath(u"1.3.0/preferences.ini"_s));
        const KeyPattern pattern = QueryText::fromJson(choices.query(u"pattern"_s)).pattern;
        QVERIFY(pattern.kind == KeyPattern::Kind::Wildcard && pattern.text == u"/keep/s*");
        const KeyPattern words = QueryText::fromJson(choices.query(u"words"_s)).pattern;
        QVERIFY(words.kind == KeyPattern::Kind::Words && words.text == u"draft keep");
    }

    void otherFilesOfTheThirdRelease()
    {
        QList<UnreadField> unread;
        const auto profiles =
            ProfileDocument::fromBytes(bytesOf(storedPath(u"af243ec/profiles.json"_s)), &unread);
        QVERIFY(profiles && unread.isEmpty() && profiles->entries.size() == 1);
        const Profile &profile = profiles->entries.first().profile;
        QVERIFY(profile.name == u"kept-cluster" && profile.keepWork && !profile.keepSecrets);

        Preferences choices;
        choices.readOnly(storedPath(u"af243ec/preferences.ini"_s));
        QCOMPARE(choices.recent(), (QByteArrayList{"/keep/draft", "/keep/staged", "/keep/saved"}));
        QCOMPARE(choices.favourites(), QByteArrayList{"/shop/\xff"});
        QCOMPARE(QueryText::fromJson(choices.query(u"active"_s)).pattern.text, u"status = active"_s);

        const auto timeline = SavedTimeline::fromBytes(bytesOf(storedPath(u"af243ec/cluster.timeline"_s)));
        QVERIFY(timeline && !timeline->contents.series.empty());
        QCOMPARE(timeline->cluster.members.at(0).version, "3.4.23");

        const QTemporaryDir folder;
        write(folder.filePath(u"health.json"_s), bytesOf(storedPath(u"af243ec/health.json"_s)));
        HealthStore store(folder.filePath(u"health.json"_s));
        store.load();
        QTRY_VERIFY(store.isLoaded());
        const HealthStore::Record record = store.record(u"address-41c27cf48c552461aa2e13fb"_s);
        QVERIFY(record.health.verdict == KnownHealth::Verdict::Well && record.health.databaseSize == 20'480);
        QVERIFY(record.connection.contains(u"endpoints"));
    }

    void timelineOfVersion1()
    {
        using enum TimelineEvent::Kind;
        const QByteArray bytes = bytesOf(storedPath(u"timeline-1/cluster.timeline"_s));
        const Result<SavedTimeline> saved = SavedTimeline::fromBytes(bytes);
        QVERIFY(saved);
        const std::vector<TimelineEvent> &events = saved->contents.events;
        QVERIFY(std::ranges::equal(events, std::array{AlarmRaised, MemberRestarted, Burst, OwnAction}, {},
                                   &TimelineEvent::kind));
        QVERIFY(events[0].isOngoing && events[0].earliest == 0 && events[0].words == u"NOSPACE");
        QVERIFY(events[1].member == u"zürich" && events[1].seconds == 12.5);
        QVERIFY(events[2].key == "/shop/\xff/" && events[2].isFolder && events[2].count == 860);
        QVERIFY(events[2].firstRevision == 41 && events[2].lastRevision == 900);
        QVERIFY(events[3].source == TimelineEvent::Source::You && events[3].bytes == 4'096);
        QCOMPARE(saved->contents.series.at(0).line.points.at(1).value, 40'960);
        QVERIFY(saved->contents.series.at(1).kind == TimelineChart::Kind::RoundTrip);
        QCOMPARE(saved->contents.seen.at(0).end, 1'760'000'060'000);
        const KnownMember &member = saved->cluster.members.at(0);
        QVERIFY(member.version == "3.5.21" && member.presence == KnownMember::Presence::Runs);
        QVERIFY(saved->cluster.leaderId == member.id && member.isNearQuota && member.raftIndex == 950);
        QVERIFY(saved->witness.change.key == "/shop/a" && saved->witness.change.modRevision == 899);
        QCOMPARE(saved->marks.at(1).revision, 900);
        const qsizetype body = bytes.indexOf('\n') + 1 + 32;
        QCOMPARE(saved->toBytes().sliced(body), bytes.sliced(body) + '\0'); // the counter is unknown
        for (const char *const head : {"timeline 2\n", "timeline 3\n", "timeline 4\n", "timeline 5\n"}) {
            const auto later = SavedTimeline::fromBytes(QByteArray(bytes).replace("timeline 1\n", head));
            QVERIFY(later && later->toBytes() == saved->toBytes());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestStoredFiles, QApplication)
#include "tst_storedfiles.moc"

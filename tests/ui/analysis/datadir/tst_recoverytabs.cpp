// SPDX-License-Identifier: Apache-2.0
#include "core/commands/scriptformat.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/objectcheck.h"
#include "core/transfer/exportformat.h"
#include "core/transfer/folderexport.h"
#include "tests/support/claim.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/realmember.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "tests/support/window/windowsupport.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/recoveredkeys.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QProcess>

#include <unistd.h>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The whole program with the files of a real member: intact, behind its log, and damaged.
class TestRecoveryTabs : public QObject
{
    Q_OBJECT

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }

    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }
    [[nodiscard]] KeySpace &keys() const { return view()->session().firstLink()->keys(); }
    [[nodiscard]] bool has(const QByteArray &key) const { return keys().index().find(key).has_value(); }
    [[nodiscard]] bool isLoaded(const QString &name) const
    {
        return view() && view()->name() == name && view()->workspace("transfer") &&
               keys().feed().isComplete();
    }

    [[nodiscard]] QString shown() const
    {
        QStringList texts;
        for (const QWidget *widget : m_run->window->findChildren<QWidget *>()) {
            if (widget->isVisible())
                texts << widget->property("text").toString() << widget->property("plainText").toString();
        }
        texts.removeAll(QString());
        return texts.join(u'|');
    }
    Claim shows(const char *text) const
    {
        return Claim::ofText(
            "the window", [this] { return shown().toUtf8(); }, text);
    }

    [[nodiscard]] bool click(const char *name) const
    {
        const bool isThere = QTest::qWaitFor([&] { return part(name) && part(name)->isEnabled(); }, 10'000);
        if (isThere)
            part<QAbstractButton>(name)->click();
        return isThere;
    }

    /// Returns the name that the dialog has suggested.
    QString choose(const QString &path) const
    {
        const QList<QFileDialog *> dialogs = m_run->window->findChildren<QFileDialog *>();
        QFileDialog *const dialog = dialogs.last();
        QString suggested = QFileInfo(dialog->selectedFiles().value(0)).fileName();
        dialog->close();
        emit dialog->fileSelected(path);
        return suggested;
    }

    void pick(const char *menu, int entry) const
    {
        QMenu *const open = part<QMenu>(menu);
        QVERIFY(open);
        open->close();
        open->actions().at(entry)->trigger();
    }

    void start(const QStringList &arguments)
    {
        const ParsedCommandLine parsed = parseCommandLine(QStringList{u"etcdscope"_s} + arguments, {});
        QCOMPARE(parsed.text, QString());
        m_run.reset();
        m_run = std::make_unique<ProgramRun>(*m_state, parsed.commandLine);
        m_run->window->resize(1'280, 800);
    }

    void transfer(const TransferRequest &request) const
    {
        Workspace::lead(view()->workspace("keys"), ToTransfer{std::make_shared<TransferRequest>(request)});
    }

    [[nodiscard]] static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Zeroes the page that has a key of the second of three transactions.
    [[nodiscard]] static bool damage(const QString &database)
    {
        const qint64 page = ::sysconf(_SC_PAGESIZE);
        const qint64 place = contentOf(database).indexOf("/mid/30");
        QFile file(database);
        return place > 0 && file.open(QIODevice::ReadWrite) && file.seek(place / page * page) &&
               file.write(QByteArray(page, '\0')) == page;
    }

    EtcdServer m_server{laggingMember()};
    std::unique_ptr<CopiedMember> m_member;
    QString m_name; // of its tab
    QTemporaryDir m_files;
    const QString m_hurt = m_files.filePath(u"hurt.db"_s);
    std::unique_ptr<QTemporaryDir> m_state;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        const auto putNamespace = [this](const QByteArray &name) {
            m_server.etcdctl(
                {"put", "/registry/namespaces/" + name,
                 R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"NAME"}})"_ba.replace("NAME",
                                                                                                   name)});
        };
        putNamespace("shop");
        for (const QByteArray &group : QByteArrayList{"old", "mid", "new"}) {
            QByteArray steps = "\n";
            for (int i = 10; i < 70; ++i)
                steps += "put /" + group + '/' + QByteArray::number(i) + ' ' + group.repeated(100) + '\n';
            m_server.etcdctl({"txn"}, steps + "\n\n");
        }
        putNamespace("other");
        m_server.etcdctl(
            {"put", "/registry/configmaps/shop/a",
             R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"shop"}})"});
        m_server.etcdctl({"defrag"}); // commits the database
        m_server.etcdctl({"put", "/only-in-the-log", "1"});
        m_name = u"%1 (data directory)"_s.arg(
            QString::fromUtf8(m_server.etcdctl({"member", "list"}).split(',').value(2).trimmed()));
        m_server.kill();
        m_member = std::make_unique<CopiedMember>(m_server);
        QVERIFY(m_member->isComplete() && m_server.restart());
        QVERIFY(QFile::copy(m_member->databasePath(), m_hurt) && damage(m_hurt));
    }

    void init() { m_state = std::make_unique<QTemporaryDir>(); }

    void cleanup()
    {
        if (m_run && QTest::currentTestFailed())
            qInfo().noquote() << shown();
        m_run.reset();
    }

    void everyPartOfADataDirectoryOpensIt()
    {
        const QString archive = m_files.filePath(u"member.tar"_s);
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-cf"_s, archive, u"-C"_s, m_member->path(), u"member"_s}), 0);
        const QByteArray before = checksumOfFolder(m_member->path());
        for (const QString &path :
             QStringList{m_member->path(), m_member->path() + u"/member"_s, archive,
                         m_member->path() + u"/member/snap"_s, m_member->segments()[0]}) {
            start({path});
            ETCDSCOPE_SOON(isLoaded(m_name) && view()->summary().state == u"data directory at revision 8");
        }
        QVERIFY(view()->summary().files.contains(u"written by etcd 3."));
        QVERIFY(!view()->summary().alert && view()->currentWorkspace() == "keys" &&
                !part("session.salvaged"));
        m_run->window->findChild<QAction *>(u"file.openFolder"_s)->trigger();
        choose(m_member->path());
        ETCDSCOPE_SOON(m_run->window->sessions().size() == 2 && isLoaded(m_name));
        QCOMPARE(m_run->window->openTabs().sessions().size(), 2);
        QCOMPARE(checksumOfFolder(m_member->path()), before);
    }

    void aDataDirectoryHasItsCommittedRequests()
    {
        start({u"--snapshot"_s, m_member->path(), u"--key"_s, u"/new/42"_s});
        ETCDSCOPE_SOON(isLoaded(m_name) && shows("newnewnew") && has("/only-in-the-log"));
        QVERIFY(!part("session.applied") && !part("session.missingWrites"));
    }

    void uncommittedRequestsAreIncludedOnRequest()
    {
        EtcdCluster cluster({.arguments = {u"--election-timeout=3000"_s}}, 2);
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        cluster.killMember(1 - leader);
        cluster.at(leader).etcdctl({"--command-timeout=1s", "put", "/unsure", "1"});
        cluster.killMember(leader);
        start({dataDirectoryOf(cluster.at(leader))});
        ETCDSCOPE_SOON(part("session.omitted") && keys().feed().isComplete());
        QVERIFY(!has("/unsure") && click("session.includeOmitted"));
        ETCDSCOPE_SOON(part("session.applied") && !part("session.omitted") && has("/unsure"));
        QVERIFY(click("session.undoChoice"));
        ETCDSCOPE_SOON(part("session.omitted") && keys().feed().isComplete() && !has("/unsure"));
    }

    void aMissingWalMakesTheKeysIncomplete()
    {
        const CopiedMember copy(m_member->path());
        QVERIFY(QFileInfo(copy.segments().first()).dir().removeRecursively());
        start({copy.path()});
        ETCDSCOPE_SOON(part("session.missingWrites") && shows("newer changes may be missing"));
        QCOMPARE(view()->session().firstLink()->keys().store().features().completeness,
                 Completeness::Incomplete);
    }

    void aFailedReopeningLeavesTheTab()
    {
        const QString path = m_files.filePath(u"gone.db"_s);
        QVERIFY(QFile::copy(m_hurt, path));
        start({path});
        ETCDSCOPE_SOON(isLoaded(u"gone.db"_s));
        QVERIFY(QFile::remove(path) && click("session.unusedPages"));
        ETCDSCOPE_SOON(shows("The file gone.db does not exist.") && has("/new/42"));
    }

    void aDatabaseLeadsToItsDataDirectory()
    {
        start({m_member->databasePath()});
        ETCDSCOPE_SOON(part("session.logBeside") && shows("may have newer changes"));
        QVERIFY(click("session.openDataDirectory"));
        ETCDSCOPE_SOON(isLoaded(m_name) && !part("session.logBeside"));
    }

    void aMissingDatabaseIsNotCalledDamaged()
    {
        // The WAL of a restored member lacks the first keys, so it cannot replace the database.
        EtcdServer server(quickMember());
        QVERIFY(server.start() && server.saveBackup() && server.restoreBackup());
        server.kill();
        QVERIFY(QFile::remove(server.databasePath()));
        start({dataDirectoryOf(server)});
        ETCDSCOPE_SOON(shows("The database is missing or empty.") &&
                       view()->summary().alert.word == u"No database" &&
                       view()->summary().state == u"data directory, revision unknown");
        QVERIFY(!part("session.unusedPages"));
    }

    void aCutChecksumIsNamed()
    {
        const QString path = m_files.filePath(u"cut.db"_s);
        m_server.etcdctl({"snapshot", "save", path.toUtf8()});
        QVERIFY(QFile::resize(path, QFileInfo(path).size() - 20));
        start({path, u"--workspace"_s, u"cluster"_s});
        ETCDSCOPE_SOON(isLoaded(u"cut.db"_s) && part("session.cutChecksum") &&
                       shows("etcd will not restore this file."));
        QVERIFY(!shows("The file has none") && !part("session.logBeside"));
    }

    void aCutSnapshotClaimsNoWholeHistory()
    {
        const QString path = m_files.filePath(u"half.db"_s);
        m_server.etcdctl({"snapshot", "save", path.toUtf8()});
        QVERIFY(QFile::resize(path, QFileInfo(path).size() / 2));
        start({path, u"--workspace"_s, u"cluster"_s});
        ETCDSCOPE_SOON((shows("The history may be incomplete.") || shows("None could be read.")) &&
                       shows("If it had a checksum, that is lost."));
        QVERIFY(!shows("Nothing is compacted") && !shows("The file has none"));
    }

    void aLostLeaseHasAnUnknownTtl()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const QByteArray id = server.etcdctl({"lease", "grant", "3600"}).split(' ').value(1);
        server.etcdctl({"put", "--lease=" + id, "/leased", "1"});
        QByteArray steps = "\n";
        for (int i = 0; i < 20; ++i)
            steps += "put /fill/" + QByteArray::number(i) + ' ' + QByteArray(100, 'x') + '\n';
        server.etcdctl({"txn"}, steps + "\n\n");
        const QString path = m_files.filePath(u"leased.db"_s);
        server.etcdctl({"snapshot", "save", path.toUtf8()});
        // The root page has the small buckets inside, so it takes the lease with it.
        QByteArray bytes = contentOf(path);
        const qint64 page = ::sysconf(_SC_PAGESIZE);
        for (qsizetype at = 0; (at = bytes.indexOf("authUsers", at)) > 0;)
            bytes.replace(at / page * page, page, QByteArray(page, '\0'));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush());

        start({path});
        QVERIFY(click("session.unusedPages") && QTest::qWaitFor([this] { return shows("Exclude"); }));
        if (part("session.otherKeys") && !has("/leased"))
            QVERIFY(click("session.otherKeys"));
        ETCDSCOPE_SOON(view()->workspace("transfer") && keys().feed().isComplete() && has("/leased"));
        const auto partOf = [this](KeySource &source) {
            std::optional<SharedPart> read;
            Call<SharedPart> call = source.next();
            call.then(this, [&read](const Result<SharedPart> &one) { read = one ? *one : nullptr; });
            return QTest::qWaitFor([&read] { return read.has_value(); }) ? *read : nullptr;
        };
        const auto source = KeySource::open({.ranges = KeyRange::prefix("/leased")}, &keys());
        const SharedPart leased = partOf(*source);
        QVERIFY(leased && leased->keys.size() == 1);
        const auto textOf = [&](const std::unique_ptr<ExportFormat> &format) {
            QByteArray text = format->head(source->facts(), {.keys = 1, .expiring = 1, .bytes = 1});
            format->append(text, *leased, 0);
            return text;
        };
        const QByteArray lines = textOf(jsonLinesFormat());
        QVERIFY2(lines.contains("\"revision\":null") && lines.contains(id) && !lines.contains("\"ttl\""),
                 lines.constData());
        QVERIFY(textOf(scriptFormat()).contains("# The TTL of its lease is unknown"));
        for (const auto &[name, text] : {std::pair(u"a.jsonl"_s, lines),
                                         {u"a.csv"_s, textOf(csvFormat({}))},
                                         {u"a.yaml"_s, textOf(yamlFormat({}))}}) {
            QFile exported(m_files.filePath(name));
            QVERIFY(exported.open(QIODevice::WriteOnly) && exported.write(text) > 0 && exported.flush());
            const auto imported = KeySource::open({.file = exported.fileName()}, nullptr);
            QVERIFY2(partOf(*imported), text.constData()); // a file's first part has only its facts
            const SharedPart again = partOf(*imported);
            QVERIFY2(again && again->seconds == std::vector<qint64>{SourcePart::ended}, text.constData());
            QVERIFY2(imported->facts().import.unknownTtls == 1 && !imported->facts().position.isValid(),
                     text.constData());
        }
    }

    void aRunningMemberIsNamed()
    {
        start({dataDirectoryOf(m_server)});
        ETCDSCOPE_SOON(isLoaded(m_name) && part("session.inUse") && part("session.readAgain"));
    }

    void aDamagedDataDirectoryLandsOnCluster()
    {
        const CopiedMember copy(m_member->path());
        QVERIFY(damage(copy.databasePath()));
        start({copy.path()});
        ETCDSCOPE_SOON(isLoaded(m_name) && view()->summary().keys.contains(u" certain key"));
        QCOMPARE(view()->currentWorkspace(), "cluster");
        QCOMPARE(view()->summary().alert.word, u"Damaged"_s);
        QVERIFY(view()->showWorkspace("usage") && click("status.alert"));
        QCOMPARE(view()->currentWorkspace(), "cluster");
        start({copy.path(), u"--workspace"_s, u"keys"_s});
        ETCDSCOPE_SOON(isLoaded(m_name));
        QCOMPARE(view()->currentWorkspace(), "keys");
    }

    void aWholeLogRebuildsADamagedDatabase()
    {
        const CopiedMember copy(m_member->path());
        QVERIFY(damage(copy.databasePath()));
        start({copy.path()});
        ETCDSCOPE_SOON(isLoaded(m_name) && part("session.salvaged"));
        QVERIFY(click("session.rebuild"));
        ETCDSCOPE_SOON(shows("The damaged database is ignored.") && isLoaded(m_name) &&
                       has("/only-in-the-log"));
        QVERIFY(!part("session.salvaged") && !part("session.rebuild"));
        QVERIFY(m_run->window->tabs().size() == 1 && view()->showWorkspace("access"));
        QVERIFY(click("session.undoChoice"));
        ETCDSCOPE_SOON(part("session.salvaged") && part("session.rebuild"));
        QCOMPARE(view()->currentWorkspace(), "access");
    }

    void uncertainKeysGetATabOfTheirOwn()
    {
        start({m_hurt, u"--key"_s, u"/old/42"_s});
        ETCDSCOPE_SOON(isLoaded(u"hurt.db"_s) && shows("Key not found") && shows("among the uncertain keys"));
        QVERIFY(has("/new/42") && !has("/old/42"));
        for (const char *id : {"keys", "leases", "cluster", "usage", "access", "transfer"})
            QVERIFY2(view()->showWorkspace(id) && part("session.salvaged"), id);
        QCOMPARE(namelessWidgets(*view()->findChild<QWidget *>(u"session.recovery"_s)), QString());

        QVERIFY(click("session.otherKeys"));
        ETCDSCOPE_SOON(isLoaded(u"hurt.db (uncertain keys)"_s) &&
                       view()->summary().keys.contains(u" uncertain key"));
        QVERIFY(has("/old/42") && !has("/new/42") && click("session.otherKeys"));
        QCOMPARE(view()->name(), u"hurt.db"_s);
        QVERIFY(click("session.otherKeys") && click("session.unusedPages"));
        ETCDSCOPE_SOON(shows("Exclude Unused Pages") && isLoaded(u"hurt.db (uncertain keys)"_s));
        QCOMPARE(m_run->window->tabs().size(), 2);

        QVERIFY(m_run->window->close());
        start({});
        QVERIFY(m_run->window->tabs().size() == 1 && m_run->window->startPage());
    }

    void anExportAndItsImportSayWhatTheKeysAre()
    {
        const QString path = m_files.filePath(u"keys.jsonl"_s);
        start({m_hurt});
        QVERIFY(click("session.otherKeys"));
        ETCDSCOPE_SOON(isLoaded(u"hurt.db (uncertain keys)"_s));
        transfer(ExportRequest{{.keys = &keys()}});
        QVERIFY(part("exportSalvaged") && click("exportStart"));
        QCOMPARE(choose(path), u"keys-uncertain.jsonl"_s);
        ETCDSCOPE_SOON(m_run->said().contains(u"Exported") && m_run->said().contains(u"keys are uncertain"));
        QVERIFY(contentOf(path).contains("\"salvaged\":\"uncertain\"") && !contentOf(path).contains("/new/"));

        start({u"--endpoint"_s, m_server.url().toString()});
        ETCDSCOPE_SOON(view()->workspace("transfer"));
        transfer(ImportRequest{.file = path});
        ETCDSCOPE_SOON(part("copyWarning") && shows("These keys are uncertain"));
    }

    void nothingIsDeletedBecauseASalvagedStoreLacksIt()
    {
        start({u"--endpoint"_s, m_server.url().toString()});
        ETCDSCOPE_SOON(view()->workspace("transfer") && keys().feed().isComplete());
        SessionView *const cluster = view();
        m_run->window->openTabs().openAsTab(m_hurt);
        ETCDSCOPE_SOON(isLoaded(u"hurt.db"_s));

        const QTemporaryDir folder;
        QFile kept(folder.filePath(u"lost-key"_s));
        QVERIFY(kept.open(QIODevice::WriteOnly));
        const auto writer = std::make_shared<FolderWriter>(FolderWriter::Order{folder.path(), "/new/"});
        for (const auto step : {FolderExport::Step::Compare, FolderExport::Step::WriteAndDelete}) {
            const FolderExport run(step, KeySource::open({.ranges = KeyRange::prefix("/new/")}, &keys()),
                                   writer, 0);
            QTRY_COMPARE(run.state(), Job::State::Finished);
        }
        QVERIFY(kept.exists() && QFile::exists(folder.filePath(u"42"_s)));

        transfer(CompareRequest{{.keys = &keys()}});
        QVERIFY(shows("may have existed there") && click("differencesStart"));
        ETCDSCOPE_SOON(part("differencesRows") && part("differencesStage"));
        const QAbstractItemModel &rows = *part<QAbstractItemView>("differencesRows")->model();
        QVERIFY(!rows.match(rows.index(0, 1), Qt::DisplayRole, u"Not deleted"_s).isEmpty());
        QVERIFY(!part("differencesAll")->isEnabled() && !part("differencesStage")->isEnabled());

        const KeySpace *const salvaged = &keys();
        m_run->window->bringToFront(cluster);
        QVERIFY(keys().stage().changes().isEmpty());
        transfer(CopyHereRequest{{.keys = salvaged}});
        QVERIFY(click("copyPreview"));
        ETCDSCOPE_SOON(part("copyWarning") && shows("This is incomplete"));
    }

    void aLostNamespaceIsNotCalledGone()
    {
        start({m_hurt});
        ETCDSCOPE_SOON(isLoaded(u"hurt.db"_s));
        QVERIFY(has("/registry/configmaps/shop/a") && !has("/registry/namespaces/shop"));
        const ObjectCheck check(keys(), {.prefixes = {"/registry/"}});
        QTRY_COMPARE(check.state(), Job::State::Finished);
        QCOMPARE(check.report().checked, 2);
        QCOMPARE(check.report().findingCount(), 0);
        QVERIFY(!check.report().isComplete);
    }

    void nothingIsSavedIntoTheDataDirectory()
    {
        const QByteArray before = checksumOfFolder(m_member->path());
        start({m_member->path(), u"--key"_s, u"/new/42"_s});
        ETCDSCOPE_SOON(isLoaded(m_name) && shows("newnewnew"));
        const QString link = m_files.filePath(u"link"_s);
        const QString dangling = m_files.filePath(u"dangling"_s);
        QVERIFY(QFile::link(m_member->path() + u"/member"_s, link) &&
                QFile::link(m_member->path() + u"/new"_s, dangling));
        for (const QString &path :
             QStringList{m_member->path() + u"/a"_s, m_member->databasePath(), link + u"/wal/new/a"_s,
                         dangling, link + u"/../a"_s, QFileInfo(m_member->path()).path()})
            QVERIFY2(!savePathRefusal(m_run->window->openTabs(), path).isEmpty(), qPrintable(path));
        QCOMPARE(savePathRefusal(m_run->window->openTabs(), m_member->path() + u".jsonl"_s), QString());

        view()->findChild<QAction *>(u"keys.saveFile"_s)->trigger();
        choose(m_member->path() + u"/value"_s);
        QVERIFY(m_run->said().contains(u"Nothing was saved at "_s + m_member->path() + u"/value"_s));
        transfer(ExportRequest{{.keys = &keys()}});
        QVERIFY(click("exportStart"));
        choose(link + u"/keys.jsonl"_s);
        QVERIFY(m_run->said().contains(u"Nothing was saved at "_s + link) && !part("exportStop"));
        QCOMPARE(checksumOfFolder(m_member->path()), before);
    }

    void recoveredValuesAreSavedAndStagedByKind()
    {
        start({u"--endpoint"_s, m_server.url().toString()});
        ETCDSCOPE_SOON(view()->workspace("transfer") && keys().feed().isComplete());
        SessionView *const cluster = view();
        KeySpace &live = keys();
        const Position before = live.feed().position();
        m_run->window->openTabs().openAsTab(m_member->path());
        ETCDSCOPE_SOON(isLoaded(m_name));
        SessionView *const files = view();
        auto *const bar =
            new RecoveredKeysBar(m_run->window->openTabs(), u"found"_s, live.feed().clusterId(), files);
        bar->resize(900, 200);
        bar->show();

        bar->setKeys({{"/gone", "\xff\0a"_ba}});
        QVERIFY(shows("does not have this key.") && click("foundSave"));
        const QString path = m_files.filePath(u"value"_s);
        QCOMPARE(choose(path), u"gone"_s);
        QTRY_COMPARE(contentOf(path), "\xff\0a"_ba);
        QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));

        bar->setKeys({{"/gone", "older"},
                      {"/gone", "1"},
                      {"/new/10", "other"},
                      {"/only-in-the-log", "1"},
                      {"/perhaps", "2", true}});
        QVERIFY(shows("is missing 2 of these keys.") && click("foundSave"));
        pick("foundSaveMenu", 1);
        QCOMPARE(choose(path), u"recovered-uncertain.jsonl"_s);
        QTRY_VERIFY(contentOf(path).endsWith("\n{\"key\":\"/perhaps\",\"value\":\"2\"}\n"));
        QVERIFY(contentOf(path).contains("\"salvaged\":\"uncertain\"") && !contentOf(path).contains("/gone"));

        QVERIFY(click("foundStage"));
        QVERIFY(part<QMenu>("foundStageMenu")->actions().at(1)->text().endsWith(u"same cluster ID"));
        pick("foundStageMenu", 1);
        ETCDSCOPE_SOON(view() == cluster && cluster->currentWorkspace() == "changes");
        QCOMPARE(live.stage().changes().size(), 2);
        QVERIFY(!live.stage().find("/gone")->write.expected &&
                live.stage().find("/gone")->write.value == "1");
        QCOMPARE(live.stage().find("/new/10")->write.expected->value, "new"_ba.repeated(100));
        QVERIFY(!m_run->said().contains(u"uncertain"));

        m_run->window->bringToFront(files);
        QVERIFY(click("foundStage"));
        pick("foundStageMenu", 3);
        ETCDSCOPE_SOON(view() == cluster && m_run->said().contains(u"uncertain"));
        QVERIFY(live.stage().find("/perhaps"));
        QCOMPARE(m_server.etcdctl({"get", "/gone", "/perhaps0", "--keys-only"}).count("/gone"), 0);
        QCOMPARE(live.feed().position(), before);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestRecoveryTabs, QApplication)
#include "tst_recoverytabs.moc"

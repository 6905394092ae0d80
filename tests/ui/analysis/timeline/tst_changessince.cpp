// SPDX-License-Identifier: Apache-2.0
//
// ETCDSCOPE_SEEDS=100 tries more random histories.
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/visitlog.h"
#include "core/models/keytreemodel.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/history/restoremodel.h"
#include "ui/widgets/lists/emptyview.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QTest>
#include <QThreadPool>

#include <algorithm>
#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The Summary of a History, beside two dumps of etcdctl.
class TestChangesSince : public QObject, ChangesFixture
{
    Q_OBJECT

    struct Dumped
    {
        QByteArray value;
        qint64 lease = 0;
        bool operator==(const Dumped &) const = default;
    };
    using Dump = std::map<QByteArray, Dumped>;

private slots:
    void init()
    {
        m_folder.emplace();
        begin();
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void theListIsTheDifferenceOfTwoDumps_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < std::max(8, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void theListIsTheDifferenceOfTwoDumps()
    {
        QFETCH(const int, seed);
        QRandomGenerator random(testSeed(seed));
        const bool compacts = seed % 4 >= 1;
        const bool hasCache = seed % 4 == 2;
        const bool restores = seed % 8 == 7;
        if (seed % 8 >= 4 && seed % 2 == 0)
            settings.prefixes = {"/"}; // no watch can name the keys
        if (hasCache)
            fill(1'000);
        ctl("put /start 1");
        m_lease = ctl("lease grant 600").split(' ').value(1).toLongLong(nullptr, 16);
        visit();
        writeRandomly(random, 20);
        QVERIFY(!restores || server->saveBackup());
        writeRandomly(random, 20);
        const Dump then = dump();
        leave();

        QVERIFY(!restores || server->restoreBackup());
        open();
        writeRandomly(random, 20);
        if (compacts)
            ctl("compact " + QByteArray::number(revision()));
        writeRandomly(random, random.bounded(15));
        const Dump now = dump();
        visit();
        QVERIFY(w->trigger("keys.changesSince"));
        if (restores) {
            ETCDSCOPE_SOON(emptyTitle() == u"Cannot compare with this visit" && !w->part("restoreRows"));
            return;
        }
        ETCDSCOPE_SOON(w->part("restoreRows"));
        QVERIFY(std::ranges::none_of(rows(), &PastChange::isLeased));
        if (w->part("sinceLeased"))
            QVERIFY(w->click("sinceLeased"));
        const QList<PastChange> listed = rows();
        verifyList(then, now, listed, !compacts || hasCache);
        QVERIFY(compacts || std::ranges::all_of(listed, &PastChange::isOldValueKnown));
        if (QTest::currentTestFailed() || std::ranges::none_of(listed, &PastChange::isOldValueKnown))
            return;

        QVERIFY(checkAll() && w->click("restoreKeys") && w->click("restoreStage") && apply());
        Dump expected = now;
        for (const PastChange &change : listed) {
            if (change.then)
                expected[change.key] = then.at(change.key);
            else if (change.isOldValueKnown())
                expected.erase(change.key);
        }
        QVERIFY(dump() == expected);
        QVERIFY(compacts || expected == then);
    }

    void theLastVisitIsListedMarkedCopiedAndRolledBack()
    {
        for (const char *words : {"put /app/a 1", "put /app/b 1", "put /app/same 1", "put /other 1"})
            ctl(words);
        const QByteArray before = all();
        visit();
        leave();
        const QByteArray lease = ctl("lease grant 600").split(' ').value(1);
        for (const char *words :
             {"put /app/a 2", "del /app/b", "put /app/c 3", "put /app/same 1", "put /other 2"})
            ctl(words);
        ctl("put /alive x --lease=" + lease);
        visit();
        QVERIFY(w->trigger("keys.changesSince"));
        ETCDSCOPE_SOON(w->compares("2 1 1", "restore") && w->says("sinceLeased", "Show 1 key") &&
                       textOf("reviewRows").contains("- 1\n+ 2"));
        QVERIFY(w->lists("restoreRows", "/app/a", "|1 → 2|6 (") && !w->has("sinceUnknown"));
        QVERIFY(w->click("sinceCopy"));
        ETCDSCOPE_SOON(QApplication::clipboard()->text().contains(u"+++ /app/c\n"));
        QVERIFY(w->type("sinceFilter", "/app/") && w->counts("restoreDifferent", "1"));

        QVERIFY(w->click("sinceMark") && w->says("changeMarks", "revision 5"));
        QCOMPARE(markOf("/app/"), u"3 change(s)"_s);
        QCOMPARE(markOf("/app/c"), u"+ created"_s);
        QVERIFY(markOf("/other").isEmpty() && w->click("changeMarksLink") && markOf("/app/").isEmpty());

        QVERIFY(w->trigger("keys.changesSince") && w->click("restoreAll") && w->click("restoreKeys") &&
                w->click("restoreStage") && apply());
        QCOMPARE(all(), "/alive x " + before);
        QVERIFY(w->trigger("view.keys"));
        ETCDSCOPE_SOON(w->compares("0 0 0", "restore"));
        ctl("put /later 1");
        QVERIFY(w->click("sinceOutdatedLink") && w->select("restoreRows", "/later"));
    }

    void aDeletionWithoutANameIsCounted()
    {
        ctl("put /a 1");
        ctl("put /b 1");
        visit();
        leave();
        open();
        ctl("del /b");
        ctl("compact " + QByteArray::number(revision()));
        visit();
        QVERIFY(w->trigger("keys.changesSince"));
        ETCDSCOPE_SOON(emptyTitle() == u"1 key(s) deleted");
        ctl("put /a 2");
        ETCDSCOPE_SOON(w->part("sinceOutdatedLink"));
        QVERIFY(w->click("sinceOutdatedLink"));
        ETCDSCOPE_SOON(w->compares("1 1 0", "restore"));
        QVERIFY(w->type("sinceFilter", "/a") && w->counts("restoreOnlySource", "unknown"));
    }

    void withoutDeletionsOnlyChangedValuesAreRead()
    {
        fill(300);
        ctl("put /many/1007 changed");
        ctl("put /outside 1");
        settings.prefixes = {"/"};
        open();
        ETCDSCOPE_SOON(keys().feed().isCurrent());
        QVERIFY(goTo("/many/") && w->trigger("keys.folderChangesSince"));
        QVERIFY(emptyTitle() == u"From when?" && w->says("sinceEmpty", "Only a saved connection"));
        const qint64 before = relay->bytesToClient();
        enterRevision("4");
        ETCDSCOPE_SOON(w->compares("1 0 0", "restore"));
        const qint64 bytes = relay->bytesToClient() - before;
        QVERIFY2(bytes < 3'000, QByteArray::number(bytes).constData()); // the names alone have 3,000
        enterRevision("99");
        ETCDSCOPE_SOON(w->says("sinceEmpty", "has not reached"));
        enterRevision("6");
        ETCDSCOPE_SOON(emptyTitle() == u"No differences");
        ctl("del /many/1001");
        ctl("compact 7");
        enterRevision("6");
        ETCDSCOPE_SOON(emptyTitle() == u"No differences are known" &&
                       w->says("sinceUnknown", "may be missing"));
        QVERIFY(w->click("sinceAllKeys"));
        enterRevision("5");
        ETCDSCOPE_SOON(w->counts("restoreOnlySource", "unknown") &&
                       w->says("sinceUnknown", "Only the keys that this connection shows"));
        QVERIFY(w->click("sinceCopy"));
        ETCDSCOPE_SOON(QApplication::clipboard()->text().contains(u"# /outside ? may have existed before\n"));
    }

    void deletionsAreFoundInEverySlice()
    {
        fill(3'200);
        const QByteArray before = all();
        settings.prefixes = {"/"};
        for (const char *words :
             {"del /many/1000", "del /many/1999", "put /many/1999a 1", "del /many/4199", "put /many/3500 x"})
            ctl(words);
        open();
        QVERIFY(w->trigger("keys.changesSince"));
        enterRevision("33");
        ETCDSCOPE_SOON(w->compares("1 3 1", "restore"));
        QVERIFY(checkAll() && w->click("restoreKeys") && w->click("restoreStage") && apply());
        QVERIFY(all() == before);
    }

    void aSkippedKeyIsShownAndALostClusterIsAwaited()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /a 2", "put /b 2"})
            ctl(words);
        open();
        QVERIFY(edit("/b", "mine") && w->trigger("keys.changesSince"));
        server->kill();
        enterRevision("3");
        ETCDSCOPE_SOON(emptyTitle() == u"Not compared");
        QVERIFY(server->restart() && w->click("restoreKeys") && w->click("restoreStage"));
        QVERIFY(w->says("keptNote", "a staged change: /b."));
        QVERIFY(keys().drafts().contains("/b") && keys().stage().changes().size() == 1);
    }

    void aFileIsTheBaseline_data()
    {
        QTest::addColumn<QByteArray>("kind");
        for (const char *kind : {"snapshot", "etcdctl", "plain"})
            QTest::newRow(kind) << QByteArray(kind);
    }
    void aFileIsTheBaseline()
    {
        QFETCH(const QByteArray, kind);
        for (const char *words : {"put /a 1", "put /b 1", "put /same 1", "put old 1"})
            ctl(words);
        const QByteArray before = all();
        const QString path = m_folder->filePath(u"baseline"_s);
        if (kind == "snapshot")
            ctl("snapshot save " + path.toUtf8());
        else
            writeFile(path,
                      kind == "plain" ? R"({"/same":"1","/b":"1","/a":"1"})" : ctl("get --prefix / -w json"));
        for (const char *words : {"put /a 2", "del /b", "put /c 3", "compact 8"})
            ctl(words);
        open();
        QVERIFY(w->trigger("keys.changesSince"));
        chooseFile(path);
        QVERIFY(w->compares(kind == "plain" ? "1+ 1 2" : "1 1 1", "restore"));
        QCOMPARE(w->says("sinceUnknown", "1 key(s) are not in the file"), kind == "etcdctl");
        QVERIFY(checkAll() && w->click("restoreKeys") && w->click("restoreStage") && apply());
        QCOMPARE(all(), kind == "plain" ? "/a 1 /b 1 /c 3 /same 1" : before);
        QCOMPARE(entry("old").value, "1");
    }

    void aBadFileIsRefused()
    {
        ctl("put /a 1");
        open();
        QVERIFY(w->trigger("keys.changesSince"));
        const QString path = m_folder->filePath(u"baseline"_s);
        ctl("snapshot save " + path.toUtf8());
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QByteArray snapshot = file.readAll();
        snapshot.back() = static_cast<char>(snapshot.back() ^ 1);
        const std::map<QByteArray, QByteArray> files{{"checksum", snapshot},
                                                     {"no values", ctl("get --prefix / --keys-only -w json")},
                                                     {"neither a snapshot", "just some words"}};
        for (const auto &[reason, bytes] : files) {
            writeFile(path, bytes);
            chooseFile(path);
            ETCDSCOPE_SOON(w->says("sinceEmpty", reason));
        }
    }

    void aFolderHistoryOpensAtItsLastChange_data()
    {
        QTest::addColumn<bool>("onDemand");
        QTest::newRow("loaded") << false;
        QTest::newRow("on demand") << true;
    }
    void aFolderHistoryOpensAtItsLastChange()
    {
        QFETCH(const bool, onDemand);
        for (const char *words : {"put /put/a 1", "put /del/a 1", "put /del/b 1", "put /put/a 2", "put /x 1",
                                  "del /del/a", "put /x 2", "put /x 3", "put /x 4"})
            ctl(words);
        settings.loadMode = onDemand ? LoadMode::OnDemand : LoadMode::Everything;
        open();
        for (const auto &[folder, title] :
             {std::pair("/put/", "revision 4 "), std::pair("/del/", "revision 6 ")}) {
            Workspace::lead(w->view->workspace("keys"), ToPast{.item = folder, .isFolder = true});
            QVERIFY(w->says("travelTitle", title));
            QVERIFY(w->click("travelRestore") && w->says("restoreKeys", "1 Key"));
        }
    }

private:
    /// Opens a tab that keeps its visits and its key names, as that of a saved connection does.
    void visit()
    {
        leave();
        open();
        SessionSettings saved = settings;
        saved.profile = QUuid::createUuid();
        auto session = std::make_unique<Session>(saved);
        session->cacheKeysIn(m_folder->filePath(u"a.names"_s));
        w->view = w->window.addSession(std::move(session));
        w->view->observers().setVisitsPath(m_folder->filePath(u"a.visits"_s));
        ETCDSCOPE_SOON(w->view->workspace("changes") &&
                       w->view->observers().visits()->areEarlierVisitsChecked() && keys().feed().isCurrent());
    }
    void leave()
    {
        if (w) {
            const qint64 last = revision();
            ETCDSCOPE_SOON(keys().feed().position().value == last);
        }
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    [[nodiscard]] qint64 revision() const { return awaited(keys().store().get("/"))->position.value; }

    void writeRandomly(QRandomGenerator &random, int count)
    {
        for (int i = 0; i < count; ++i) {
            const QByteArray key = "/k/" + QByteArray::number(random.bounded(16));
            const LeaseChoice lease =
                random.bounded(4) == 0 ? LeaseChoice::of(m_lease) : LeaseChoice::detach();
            const Step step = random.bounded(4) == 0
                                  ? Step(RemoveStep{KeyRange::single(key)})
                                  : Step(PutStep{key, QByteArray::number(random.bounded(3)), lease});
            QVERIFY(awaited(keys().store().commit({{}, {step}, {}})));
        }
    }
    [[nodiscard]] Dump dump() const
    {
        Dump keys;
        const QJsonArray entries = QJsonDocument::fromJson(ctl("get --prefix / -w json"))[u"kvs"].toArray();
        for (const auto &entry : entries) {
            const QJsonObject one = entry.toObject();
            const auto bytes = [&one](QStringView name) {
                return QByteArray::fromBase64(one[name].toString().toLatin1());
            };
            keys[bytes(u"key")] = {bytes(u"value"), one[u"lease"].toInteger()};
        }
        return keys;
    }

    /// Each statement is true, and each difference is either listed or counted.
    void verifyList(const Dump &then, const Dump &now, const QList<PastChange> &listed, bool namesAll) const
    {
        using enum PastChange::Kind;
        int unnamed = 0;
        for (const PastChange &change : listed) {
            const bool existed = then.contains(change.key);
            QCOMPARE(change.kind == Deleted, !now.contains(change.key));
            QVERIFY2(change.kind == MaybeCreated || (change.kind == Created) != existed,
                     change.key.constData());
            unnamed += change.kind == MaybeCreated && existed ? 1 : 0;
            QVERIFY(!change.now ||
                    now.at(change.key) == (Dumped{change.now->value, change.now->lease.stored()}));
            if (change.then) {
                QVERIFY(then.at(change.key) == (Dumped{change.then->value, change.then->lease.stored()}));
                QVERIFY(!change.now || then.at(change.key) != now.at(change.key));
            }
        }
        for (const auto &[key, value] : now)
            QVERIFY2(changeOf(listed, key) || (then.contains(key) && then.at(key) == value), key.constData());
        for (const auto &[key, value] : then)
            unnamed += now.contains(key) || changeOf(listed, key) ? 0 : 1;
        QVERIFY(unnamed == 0 || !namesAll);
        const QByteArray count = QByteArray::number(unnamed) + " key(s) were";
        QCOMPARE(w->says("sinceUnknown", ". " + count + " deleted"), unnamed > 0);
        QVERIFY(unnamed > 0 || !w->says("sinceUnknown", "deleted before"));
        const qint64 deleted = unnamed + std::ranges::count(listed, Deleted, &PastChange::kind);
        QVERIFY(w->counts("restoreOnlySource", QByteArray::number(deleted)));
    }

    [[nodiscard]] QList<PastChange> rows() const
    {
        return static_cast<RestoreModel *>(w->part<QAbstractItemView>("restoreRows")->model())
            ->shownChanges();
    }
    [[nodiscard]] bool checkAll() const
    {
        return w->part<QCheckBox>("restoreAll")->checkState() == Qt::Checked || w->click("restoreAll");
    }
    [[nodiscard]] QString emptyTitle() const
    {
        return w->part("sinceEmpty") ? w->part<EmptyView>("sinceEmpty")->title() : QString();
    }
    [[nodiscard]] QString markOf(const QByteArray &key) const
    {
        auto *const model = w->view->findChild<KeyTreeModel *>();
        const QModelIndex row = key.endsWith('/') ? model->indexOfDirectory(key) : model->indexOf(key);
        return row.data(KeyTreeModel::MarkRole).toString();
    }
    void enterRevision(const QByteArray &text) const
    {
        QVERIFY(w->type("sinceRevision", text));
        QTest::keyClick(w->part("sinceRevision"), Qt::Key_Return);
    }
    void chooseFile(const QString &path) const
    {
        QVERIFY(w->has("since"));
        auto *const from = w->part<QComboBox>("since");
        emit from->activated(from->count() - 1);
        QFileDialog *const dialog = w->window.findChildren<QFileDialog *>().constLast();
        emit dialog->fileSelected(path);
        dialog->close();
    }
    static void writeFile(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    std::optional<QTemporaryDir> m_folder;
    qint64 m_lease = 0;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestChangesSince, QApplication)
#include "tst_changessince.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/memoryworkkeys.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Work files and their logs with a key, with a missing key, and without a keychain.
class TestWorkEncryption : public QObject
{
    Q_OBJECT

    using State = MemoryWorkKeys::State;

    /// One run of the program.
    struct Run
    {
        Run(const QString &path, const WorkKey &key, State state)
            : keeper(pending, journal, templates, path)
        {
            keys.key = key;
            keys.state = state;
            keeper.useKeys(&keys);
            keeper.setPause(600'000);
            keeper.setKeyWait(600'000);
            keeper.setWait(1);
        }

        MemoryWorkKeys keys;
        Journal journal;
        Preferences preferences;
        PendingChanges pending{journal, preferences};
        const DraftStore &drafts = pending.drafts();
        const Stage &stage = pending.stage();
        TemplateStore templates;
        WorkKeeper keeper;
        QSignalSpy missing{&keeper, &WorkKeeper::keyMissing};
        QSignalSpy found{&keeper, &WorkKeeper::storedSecretsFound};
        QSignalSpy failed{&keeper, &WorkKeeper::failed};
    };

private slots:
    void init() { m_folder.emplace(); }
    void cleanup() { close(); }

    void nothingToStoreAsksForNoKey()
    {
        QVERIFY(open() && succeeds(m_run->keeper.save()));
        QCOMPARE(m_run->keys.requests, 0);
    }

    void bothFilesAreEncrypted()
    {
        QVERIFY(open() && beginDelete("/db/password", "hunter2"));
        QVERIFY(QFile::exists(path() + u".wal"_s) && !isOnDisk("hunter2") && !isOnDisk("/db/password"));
        edit("/db/password", "hunter3");
        (void)m_run->pending.put({Write::create("/staged", "ordinary")});
        QVERIFY(succeeds(m_run->keeper.save()) && !isOnDisk("hunter3") && !isOnDisk("ordinary"));
        QVERIFY(isOwnerOnly(path()) && !m_run->keeper.withholdsSecrets());
        const auto summary = WorkSummary::ofFile(bytesOf(path()));
        QVERIFY(summary && summary->edited == 1 && summary->staged == 1);

        QVERIFY(open() && m_run->drafts.contains("/db/password") && m_run->found.isEmpty());
        QCOMPARE(previousValues(), "hunter2");
    }

    void everyChangedByteIsNoticed()
    {
        const QByteArray file = SavedWork().encrypted(SavedWork().toBytes(), m_key);
        for (qsizetype i = 0; i < file.size(); ++i) {
            QByteArray changed = file;
            changed[i] = char(file[i] ^ 1);
            WorkKeys keys = onlyKey();
            QVERIFY(!SavedWork::fromFile(changed, keys) && !SavedWork::fromFile(file.first(i), keys));
            QVERIFY(keys.missing().isNull());
        }
    }

    void everyVersionIsMigratedWhole_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("log");
        for (const quint32 version : {1U, 2U, 3U, 4U, 5U, 6U, 7U})
            QTest::addRow("version %u", version) << fileOfVersion(version) << QByteArray();
        for (const char *release : {"d69abc0", "1e44c42", "af243ec", "1.1.0"}) {
            const QString folder = dataPath(u"stored/%1/data/work"_s.arg(QLatin1String(release)));
            QTest::newRow(release) << bytesOf(WorkKeeper::filesIn(folder, u"*.work"_s).value(0))
                                   << QByteArray();
        }
        const QString stored = dataPath(u"formats/af243ec"_s) + u'/';
        QTest::newRow("edits") << bytesOf(stored + u"edits.work"_s) << QByteArray();
        QTest::newRow("log 1") << bytesOf(stored + u"crashed.work"_s)
                               << bytesOf(stored + u"crashed.work.wal"_s);
    }
    void everyVersionIsMigratedWhole()
    {
        QFETCH(const QByteArray, file);
        QFETCH(const QByteArray, log);
        for (const bool isOpened : {false, true}) {
            put(path(), file);
            if (!log.isEmpty())
                put(path() + u".wal"_s, log);
            const SavedWork before = WorkKeeper::peek(path()).value_or(SavedWork());
            QVERIFY(!before.isEmpty());
            if (isOpened) {
                QVERIFY(open());
                QTRY_VERIFY_WITH_TIMEOUT(m_run->keeper.secrets().key, 30'000);
                close();
            } else {
                QVERIFY(WorkKeeper::encrypt(path(), m_key));
            }
            QVERIFY(!isOnDisk("etcdscope work") && !isOnDisk("log 1"));
            WorkKeys keys = onlyKey();
            const SavedWork after = WorkKeeper::peek(path(), &keys).value_or(SavedWork());
            QVERIFY(after.key && (isOpened || after.isOfOlderFormat == before.isOfOlderFormat));
            QCOMPARE(comparable(after), comparable(before));
        }
    }

    void theEncryptedFilesOfRelease110Open()
    {
        const QString stored = dataPath(u"formats/1.1.0/encrypted.work"_s);
        put(path(), bytesOf(stored));
        put(path() + u".wal"_s, bytesOf(stored + u".wal"_s));
        const auto key = WorkKey::fromText(QString::fromUtf8(bytesOf(stored + u".key"_s)));
        QVERIFY(key && WorkKeeper::peek(path()).value_or(SavedWork()).isEmpty());
        WorkKeys keys;
        keys.add(*key);
        const SavedWork work = WorkKeeper::peek(path(), &keys).value_or(SavedWork());
        QVERIFY(work.drafts.size() == 1 && work.staged.size() == 1 && work.runs.size() == 1);
        QCOMPARE(work.drafts[0].value, "hunter3");
        QCOMPARE(work.staged[0]->write.value, "ordinary");
        QCOMPARE(work.runs[0].at(0).before.value_or(Entry()).value, "hunter2"); // only the log has it
    }

    void whatCannotBeReadBackReplacesNothing()
    {
        put(path(), "old");
        QVERIFY(!replaceAfterReadingBack(path(), "new", [](const QByteArray &) { return false; }));
        QCOMPARE(bytesOf(path()), "old");
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), 1);
    }

    void aFileWithoutItsKeyStaysAsItIs_data()
    {
        QTest::addColumn<bool>("isGone");
        QTest::addColumn<bool>("isLogAlone");
        QTest::newRow("locked") << false << false;
        QTest::newRow("gone") << true << false;
        QTest::newRow("log alone") << false << true;
    }
    void aFileWithoutItsKeyStaysAsItIs()
    {
        QFETCH(const bool, isGone);
        QFETCH(const bool, isLogAlone);
        QVERIFY(open() && beginDelete("/a", "former") && succeeds(m_run->keeper.save()));
        close();
        QVERIFY(!isLogAlone || QFile::remove(path()));
        const QByteArray before = allFiles();
        for (const bool comesBack : {false, true}) {
            create(isGone ? State::Open : State::Locked);
            if (isGone)
                m_run->keys.key = WorkKey::generate();
            m_run->keeper.start();
            QTRY_COMPARE_WITH_TIMEOUT(m_run->missing.size(), 1, 30'000);
            edit("/b", "meanwhile");
            QVERIFY(beginDelete("/c", "1") && !succeeds(m_run->keeper.save()) && !m_run->drafts.isKept());
            (void)WorkKeeper::removeJournal(path());
            QCOMPARE(allFiles(), before);
            if (!comesBack)
                m_run->keeper.stop();
        }
        m_run->keys.key = m_key;
        m_run->keys.state = State::Open;
        m_run->keeper.retry();
        QTRY_VERIFY_WITH_TIMEOUT(m_run->drafts.isKept(), 30'000);
        QCOMPARE(previousValues(), "former");
        QVERIFY(m_run->drafts.contains("/b") && m_run->failed.isEmpty());
    }

    void aLateKeyLosesNeitherSide_data()
    {
        QTest::addColumn<QByteArray>("choice");
        QTest::addColumn<QByteArray>("expected");
        const QByteArray stored = "/a=stored /mine=1 /old=1 form=stored +/kept=1 +/r= +/s=stored +/t=x";
        QTest::newRow("none") << QByteArray() << stored;
        QTest::newRow("stored") << QByteArray("stored") << stored;
        QTest::newRow("new") << QByteArray("new")
                             << QByteArray("/a=typed /mine=1 /old=1 form=typed +/kept=1 +/s=typed +/t=typed");
    }
    void aLateKeyLosesNeitherSide()
    {
        QFETCH(const QByteArray, choice);
        QFETCH(const QByteArray, expected);
        QVERIFY(open());
        edit("/a", "stored");
        edit("/old", "1");
        m_run->pending.updateNewKey({.name = u"/n"_s, .value = "stored"});
        (void)m_run->pending.put({Write::create("/s", "stored"), Write::create("/kept", "1")});
        Write from = Write::remove({.key = "/r", .value = "x", .modRevision = 4});
        Write to = Write::create("/t", "x");
        from.partner = to.key;
        to.partner = from.key;
        (void)m_run->pending.add({sharedChange({from}), sharedChange({to})});
        m_run->templates.setTexts({{u"one"_s, u"stored"_s}});
        QVERIFY(succeeds(m_run->keeper.save()));

        create(State::Slow);
        const QSignalSpy restored(&m_run->keeper, &WorkKeeper::restored);
        m_run->keeper.setKeyWait(0);
        m_run->keeper.start();
        (void)beginDelete("/b", "1");
        QTRY_VERIFY_WITH_TIMEOUT(!m_run->journal.log(), 30'000); // writes do not wait for the user
        edit("/a", "typed");
        edit("/mine", "1");
        m_run->pending.updateNewKey({.name = u"/n"_s, .value = "typed"});
        (void)m_run->pending.put({Write::create("/s", "typed"), Write::create("/t", "typed")});
        m_run->templates.setTexts({{u"one"_s, u"typed"_s}});
        m_run->keys.open();
        QTRY_COMPARE_WITH_TIMEOUT(restored.size(), 1, 30'000);
        QCOMPARE(workText(), "/a=typed /mine=1 /old=1 form=typed +/kept=1 +/s=typed +/t=typed");
        QCOMPARE(m_run->templates.texts().values(), QStringList({u"typed"_s, u"stored"_s}));
        WorkConflicts &conflicts = m_run->keeper.conflicts();
        QSet<qsizetype> ids;
        for (const WorkConflicts::Conflict &conflict : conflicts.all())
            ids += conflict.id;
        QCOMPARE(ids.size(), 4);
        QVERIFY(!succeeds(m_run->keeper.save()) && !m_run->drafts.isKept()); // so closing the tab asks
        if (!choice.isEmpty()) {
            conflicts.resolve(ids, choice == "new" ? WorkConflicts::Side::New : WorkConflicts::Side::Stored);
            QCOMPARE(workText(), expected);
            QVERIFY(m_run->drafts.isKept() &&
                    m_run->drafts.findDiscarded("/a", choice == "new" ? "stored" : "typed"));
        }
        QVERIFY(open());
        QCOMPARE(workText(), expected);
    }

    void anOpenPromptHoldsNoWriteBack()
    {
        QVERIFY(open(State::Slow));
        m_run->keeper.setKeyWait(0);
        QVERIFY(beginDelete("/a", "ordinary"));
        edit("/db/password", "hunter2");
        QVERIFY(succeeds(m_run->keeper.save()) && isOnDisk("ordinary") && !isOnDisk("hunter2"));
        m_run->keys.open();
        close();
        QVERIFY(!isOnDisk("ordinary") && open() && m_run->drafts.contains("/db/password"));
        QCOMPARE(previousValues(), "ordinary");
    }

    void withoutAKeySecretsStayInMemory()
    {
        QVERIFY(open(State::Locked) && beginDelete("/db/password", "hunter2"));
        edit("/app", "{\"password\": \"hunter2");
        edit("/plain", "ordinary");
        (void)m_run->pending.put(
            {Write::create("/url", "postgres://app:hunter2@db/a"), Write::create("/b", "1")});
        m_run->templates.setTexts({{u"key"_s, u"\nput \"/db/password\" \"hunter2\"\n"_s},
                                   {u"field"_s, u"\nput /a \"{\\\"password\\\":\\\"hunter2\\\"}\"\n"_s},
                                   {u"compared"_s, u"value(\"/db/password\") = \"hunter2\"\n"_s},
                                   {u"plain"_s, u"\nput /a 1\n"_s}});
        const RunTag tag = m_run->journal.newRun();
        m_run->journal.add({Write::create("/db/password", "hunter2")}, tag, {5});
        const WorkKeeper &keeper = m_run->keeper;
        QVERIFY(succeeds(m_run->keeper.save()) && !isOnDisk("hunter2") && isOnDisk("ordinary"));
        QVERIFY(keeper.withholdsChange("/url") && !keeper.withholdsChange("/b"));
        QCOMPARE(m_run->keys.requests, 1);
        QVERIFY(open(State::Locked));
        QCOMPARE(m_run->templates.texts().keys(), QStringList{u"plain"_s});
    }

    void withheldChangesAreCountedBeforeDuringAndAfterASave()
    {
        QVERIFY(open(State::Locked) && beginDelete("/other", "1"));
        WorkKeeper &keeper = m_run->keeper;
        (void)m_run->pending.put({Write::create("/b", "1")});
        for (int count = 1; count <= 2; ++count) {
            (void)m_run->pending.put({Write::create(QByteArray::number(count) + "/password", "hunter2")});
            QCOMPARE(keeper.withheldChangeCount(), count);
            Call<void> saving = keeper.save();
            QCOMPARE(keeper.withheldChangeCount(), count);
            QVERIFY(succeeds(std::move(saving)) && !isOnDisk("hunter2"));
            QCOMPARE(keeper.withheldChangeCount(), count);
        }
        m_run->pending.drafts().masks()->add("/b", {KeptMask{.bytes = "1"}});
        QCOMPARE(keeper.withheldChangeCount(), 3);
    }

    void binaryValuesAreDecoded()
    {
        // gzip of {"password":"hunter2"} and of {"port":1}
        QVERIFY(SecretFilter().withholds(
            "/a",
            QByteArray::fromHex(
                "1f8b0800000000000203ab562a482c2e2ecf2f4a51b252ca28cd2b492d3252aa0500b3d96d2516000000")));
        QVERIFY(SecretFilter().withholds("/a", "\x81\xa8password\xa7hunter2"));
        QVERIFY(!SecretFilter().withholds(
            "/a", QByteArray::fromHex("1f8b0800000000000203ab562ac82f2a51b232ac0500a5f61c110a000000")));
    }

    void storedSecretsAreNotRemovedUnasked()
    {
        create(State::Locked);
        m_run->keeper.keepSecrets();
        QVERIFY(start());
        edit("/db/password", "hunter2");
        edit("/door", "4711");
        QVERIFY(open(State::Locked));
        QTRY_COMPARE_WITH_TIMEOUT(m_run->found.size(), 1, 30'000);
        m_run->keeper.setSecretRules(std::make_shared<SecretRules>(SecretPatterns{.keys = {u"/door*"_s}}));
        QTRY_COMPARE_WITH_TIMEOUT(m_run->found.size(), 2, 30'000);
        edit("/door2", "later");
        QVERIFY(succeeds(m_run->keeper.save()) && isOnDisk("hunter2") && isOnDisk("4711") &&
                !isOnDisk("later"));
        m_run->keeper.removeStoredSecrets();
        close();
        QVERIFY(!isOnDisk("hunter2") && !isOnDisk("4711"));
    }

    void aStageThatLacksItsSecretsSaysSo()
    {
        SavedWork work;
        work.staged = {sharedChange({Write::create("/db/host", "a")}),
                       sharedChange({Write::create("/db/password", "hunter2")})};
        QVERIFY(work.withhold({}));
        const Result<SavedWork> read = SavedWork::fromBytes(work.toBytes());
        QVERIFY(read);
        QCOMPARE(read->staged.size(), 1);
        QCOMPARE(read->withheld.changes, 1);
    }

private:
    [[nodiscard]] QString path() const { return m_folder->filePath(u"a.work"_s); }
    [[nodiscard]] WorkKeys onlyKey() const
    {
        WorkKeys keys;
        keys.add(m_key);
        return keys;
    }
    void close()
    {
        m_run.reset();
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
    }
    void create(State state)
    {
        close();
        m_run = std::make_unique<Run>(path(), m_key, state);
    }
    [[nodiscard]] bool start()
    {
        m_run->keeper.start();
        return QTest::qWaitFor([this] { return m_run->drafts.isKept(); }, 30'000);
    }
    [[nodiscard]] bool open(State state = State::Open)
    {
        create(state);
        return start();
    }
    [[nodiscard]] bool succeeds(Call<void> call)
    {
        std::optional<bool> isDone;
        call.then(this, [&isDone](const Result<void> &result) { isDone = bool(result); });
        return QTest::qWaitFor([&isDone] { return isDone.has_value(); }, 30'000) && isDone == true;
    }
    void edit(const QByteArray &key, const QByteArray &value)
    {
        m_run->pending.updateEdit({.key = key, .base = {}, .isNew = true, .value = value});
    }
    /// The write never ends, so it stays in the log.
    [[nodiscard]] bool beginDelete(const QByteArray &key, const QByteArray &value)
    {
        const std::vector<std::vector<Write>> groups{
            {Write::remove({.key = key, .value = value, .modRevision = 4})}};
        return succeeds(
            m_run->journal.beginWrites(m_run->journal.newRun(), std::make_shared<WriteList>(groups)));
    }
    /// The drafts, the New Key form, and the staged changes with a plus.
    [[nodiscard]] QByteArray workText() const
    {
        QByteArrayList parts;
        for (const QByteArray &key : m_run->drafts.keys())
            parts += key + '=' + m_run->drafts.find(key)->value;
        std::ranges::sort(parts);
        parts += "form=" + m_run->drafts.newKey().value;
        for (const SharedChange &change : m_run->stage.changes())
            parts += '+' + change->write.key + '=' + change->write.value;
        return parts.join(' ');
    }
    [[nodiscard]] QByteArray previousValues() const
    {
        QByteArray values;
        for (const auto &[id, run] : m_run->journal.runs()) {
            for (qsizetype i = 0; i < run.size(); ++i)
                values += run.at(i).before.value_or(Entry()).value;
        }
        return values;
    }
    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void put(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    [[nodiscard]] QByteArray allFiles() const
    {
        QByteArray all;
        for (const QFileInfo &file : QDir(m_folder->path()).entryInfoList(QDir::Files))
            all += file.fileName().toUtf8() + bytesOf(file.filePath());
        return all;
    }
    [[nodiscard]] bool isOnDisk(const QByteArray &text) const
    {
        return allFiles().replace('\0', QByteArrayView()).contains(text); // templates are UTF-16
    }
    static QByteArray comparable(SavedWork work)
    {
        std::ranges::sort(work.drafts, {}, &Draft::key);
        return work.toBytes();
    }
    /// A file with one draft.
    static QByteArray fileOfVersion(quint32 version)
    {
        const quint32 none = 0;
        QByteArray body;
        QDataStream out(&body, QIODevice::WriteOnly);
        out.setVersion(QDataStream::Qt_6_4);
        out << version << quint32(1) << QByteArray("/db/password") << QByteArray("/db/password")
            << QByteArray("hunter1") << false << qint64(3) << qint64(4) << qint64(2) << qint64(0);
        if (version > 1)
            out << false;
        out << false << QByteArray("hunter2");
        if (version > 5)
            out << qint32(0) << qint64(0) << qint32(0) << qint64(0) << false;
        out << none << none;
        if (version > 1)
            out << none;
        if (version > 3)
            out << u"lab"_s << none << none << quint64(0) << none;
        if (version > 5)
            out << QString() << QByteArray() << QString() << QString() << qint32(0);
        if (version > 6)
            out << qint64(0);
        return "etcdscope work\n" + QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body;
    }

    const WorkKey m_key = WorkKey::generate();
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<Run> m_run;
};

ETCDSCOPE_TEST_MAIN(TestWorkEncryption, QCoreApplication)
#include "tst_workencryption.moc"

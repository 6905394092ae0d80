// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workfiles.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/values/kubernetes/secretmarks.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCryptographicHash>
#include <QDataStream>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The values of Secrets reach the work file and its log only with a consent.
class TestSecretWork : public QObject
{
    Q_OBJECT

    struct Work
    {
        Journal journal;
        Preferences preferences;
        PendingChanges pending{journal, preferences};
        const DraftStore &drafts = pending.drafts();
        const Stage &stage = pending.stage();
        TemplateStore templates;
        std::optional<WorkKeeper> keeper;
    };

private slots:
    void init() { m_folder.emplace(); }
    void cleanup() { closeWork(); }

    void secretsAreRecognised()
    {
        for (const auto form : {jsonSecret, yamlSecret, protobufSecret, cborSecret}) {
            const QByteArray whole = form("hunter2");
            for (qsizetype size = 0; size <= whole.size(); ++size) { // as it is typed
                const QByteArray part = whole.left(size);
                QVERIFY2(!revealsPassword(part, "hunter2") || isClearSecret("/a", part),
                         part.toHex().constData());
            }
        }
        QVERIFY(isClearSecret(key, "password: hun") && !isClearSecret("/app/secrets/shop/db", "hun"));
        const QByteArray cipherText = encrypted(protobufSecret("hunter2"), key);
        QVERIFY(!isClearSecret(key, cipherText) && isAnySecret(key, cipherText));
        QVERIFY(!isClearSecret(
            "/a", R"({"apiVersion":"a.io/v1","kind":"Gateway","metadata":{"name":"a","uid":"7"},)"
                  R"("spec":{"certificateRefs":[{"kind":"Secret","name":"tls"}]}})"
                  "\n"));
        QVERIFY(quotesSecret(u"put /a \"{\\\"kind\\\":\\\"Secret\\\",\\\"data\\\":{"_s) &&
                quotesSecret(u"put /a \"k8s\\x00\\n\\x0c\\n\\x02v1\\x12\\x06Secret"_s) &&
                quotesSecret(u"put \"/registry/secrets/shop/db\" x"_s) &&
                !quotesSecret(u"del /registry/secrets/shop/db"_s));
    }

    void withoutConsentTheyStayInMemory()
    {
        openWork();
        workOnSecrets();
        QVERIFY(!isOnDisk()); // the write-ahead log
        QVERIFY(save() && !isOnDisk() && m_work->keeper->withholdsSecrets());
        QCOMPARE(m_work->journal.runs().begin()->second.size(), 4);

        openWork();
        QCOMPARE(m_work->drafts.keys(), QByteArrayList{"/plain"});
        QCOMPARE(m_work->stage.changes().size(), 1);
        QCOMPARE(m_work->templates.texts().keys(), QStringList{u"plain"_s});
        const JournalRun &run = m_work->journal.runs().begin()->second;
        QVERIFY(run.size() == 4 && run.missing == 0 && run.at(0).key == key && run.at(0).lacksValues);
    }

    void aCrashKeepsTheValuesWithoutASecret()
    {
        openWork();
        workOnSecrets();
        for (const bool isSaved : {false, true}) { // from the log, and from the history file
            QVERIFY(!isSaved || save());
            const SavedWork left = workAfterACrash();
            QCOMPARE(left.runs.size(), size_t(1));
            const JournalRun &run = left.runs.front();
            QVERIFY(run.size() == 4 && run.missing == 0 && left.lastingRuns.isEmpty());
            for (qsizetype i = 0; i < 3; ++i) // the third is the new name of the second
                QVERIFY(run.at(i).lacksValues && !hasValues(run.at(i)));
            QCOMPARE(run.at(0).before->modRevision, 4);
            QVERIFY(!run.at(3).lacksValues && run.at(3).before->value.startsWith("k8s:enc:"));
        }
    }

    void aCleanCloseKeepsKeysAndRevisions()
    {
        openWork();
        deleteKey("/done", "first-value");
        deleteKey("/open", "second-value", false);
        m_work->pending.updateEdit({.key = "/draft", .base = {}, .isNew = true, .value = "typed"});
        QVERIFY(save() && isOnDisk("first-value") && isOnDisk("second-value"));
        closeWork();
        QVERIFY(!isOnDisk("first-value") && !isOnDisk("second-value"));

        openWork();
        QCOMPARE(m_work->drafts.keys(), QByteArrayList{"/draft"});
        QCOMPARE(m_work->journal.runs().size(), size_t(2));
        const JournalEntry &done = m_work->journal.runs().begin()->second.at(0);
        QVERIFY(done.key == "/done" && done.lacksValues && done.before->modRevision == 4 &&
                done.position.value == 5);
        const JournalEntry &open = m_work->journal.runs().rbegin()->second.at(0);
        QVERIFY(open.key == "/open" && open.lacksValues && open.outcome == JournalEntry::Outcome::Unfinished);
    }

    void whatACrashLeftGoesWithoutItsTab()
    {
        openWork(true);
        deleteKey("/agreed", "lasting-value");
        openWork();
        m_work->pending.updateEdit({.key = "/draft", .base = {}, .isNew = true, .value = "typed"});
        (void)m_work->pending.put({Write::create("/staged", "1")});
        deleteKey("/done", "first-value");
        QVERIFY(save());
        deleteKey("/open", "second-value", false);
        removeValuesLeftByCrash(path());
        QVERIFY(isOnDisk("first-value") && isOnDisk("second-value")); // the tab is still open

        const QTemporaryDir copy;
        const QStringList names{u"a.work"_s, u"a.work.wal"_s, u"a.work.history"_s};
        for (const QString &name : names)
            QVERIFY(QFile::copy(m_folder->filePath(name), copy.filePath(name)));
        closeWork();
        for (const QString &name : names) {
            QFile::remove(m_folder->filePath(name));
            QVERIFY(QFile::copy(copy.filePath(name), m_folder->filePath(name)));
        }
        removeValuesLeftByCrash(path());
        QVERIFY(!isOnDisk("first-value") && !isOnDisk("second-value") && isOnDisk("lasting-value"));
        const SavedWork left = workAfterACrash();
        QVERIFY(left.drafts.size() == 1 && left.staged.size() == 1 && left.runs.size() == 3);
        QVERIFY(left.runs[2].at(0).key == "/open" && left.runs[2].at(0).lacksValues);
    }

    void whatWasStoredWithConsentOutlivesEveryTab()
    {
        openWork(true);
        deleteKey("/a", "first-value");
        for (int start = 0; start < 2; ++start) {
            openWork();
            deleteKey("/b", "second-value");
        }
        closeWork();
        QVERIFY(isOnDisk("first-value") && !isOnDisk("second-value"));
    }

    void whatEachReleaseStoredOutlivesEveryTab_data()
    {
        QTest::addColumn<QString>("stored");
        for (const char *name : {"af243ec/edits.work", "af243ec/crashed.work", "1.4.0/masked.work"})
            QTest::newRow(name) << dataPath(u"formats/"_s + QLatin1String(name));
    }
    void whatEachReleaseStoredOutlivesEveryTab()
    {
        QFETCH(const QString, stored);
        QVERIFY(QFile::copy(stored, path()));
        QFile::copy(stored + u".wal"_s, path() + u".wal"_s);
        const SavedWork before = workAfterACrash();
        QVERIFY(!before.isEmpty());
        removeValuesLeftByCrash(path());
        for (int start = 0; start < 2; ++start) {
            openWork();
            deleteKey("/b", "second-value");
        }
        openWork();
        QVERIFY(!isOnDisk("second-value"));
        QCOMPARE(m_work->drafts.size(), before.drafts.size());
        for (const JournalRun &run : before.runs) {
            const JournalRun *const kept = m_work->journal.find(run.tag.id);
            QVERIFY(kept && kept->size() == run.size() && kept->withheld == run.withheld);
            for (qsizetype i = 0; i < run.size(); ++i)
                QVERIFY(kept->at(i).before == run.at(i).before && kept->at(i).after == run.at(i).after);
        }
    }

    void typingWritesOnlyTheDraft()
    {
        openWork(true);
        deleteKey("/large", QByteArray(100'000, 'x'));
        openWork(true);
        QFile history(path() + u".history"_s);
        const QDateTime longAgo = QDateTime::fromSecsSinceEpoch(1'000'000'000);
        QVERIFY(history.open(QIODevice::ReadWrite) &&
                history.setFileTime(longAgo, QFile::FileModificationTime));
        history.close();
        m_work->pending.updateEdit({.key = "/draft", .base = {}, .isNew = true, .value = "typed"});
        QVERIFY(save() && isOnDisk("typed") && QFileInfo(path()).size() < 1'000);
        closeWork();
        QCOMPARE(QFileInfo(history.fileName()).lastModified(), longAgo);
        QVERIFY(WorkKeeper::remove(path()) && QDir(m_folder->path()).isEmpty());
    }

    void aDamagedHistoryLosesNoDraft()
    {
        openWork();
        deleteKey("/a", "first-value");
        m_work->pending.updateEdit({.key = "/draft", .base = {}, .isNew = true, .value = "typed"});
        closeWork();
        QVERIFY(QFile::resize(path() + u".history"_s, 60));
        openWork();
        QVERIFY(m_work->drafts.contains("/draft") && QFile::exists(path() + u".history.unreadable"_s));
    }

    void aFileWithNoOtherWorkNamesTheLostEditsOnce()
    {
        openWork();
        m_work->pending.updateEdit(
            {.key = "/db/password\xff", .base = {}, .isNew = true, .value = "hunter2"});
        m_work->pending.updateNewKey({.name = u"/form"_s, .value = yamlSecret("hunter2")});
        (void)m_work->pending.put({Write::create("/copy", jsonSecret("hunter2"))});
        QVERIFY(save() && !isOnDisk());
        const QString path = m_work->keeper->path();

        openWork();
        const WithheldWork lost = m_work->keeper->lostWork();
        QCOMPARE(lost.keys, (QByteArrayList{"/copy", "/db/password\xff", "/form"}));
        QCOMPARE(lost.changes, 1);
        QVERIFY(m_work->keeper->origin().otherClusters.isEmpty());

        openWork();
        QVERIFY(m_work->keeper->lostWork().isEmpty() && !QFile::exists(path));
    }

    void whatIsOnDiskStaysUntilItIsRemoved()
    {
        openWork(true);
        workOnSecrets();
        QVERIFY(isOnDisk() && save() && isOnDisk());

        for (int start = 0; start < 2; ++start) {
            QCOMPARE(openWork(), 1);
            QVERIFY(m_work->drafts.size() == 2 && m_work->stage.changes().size() == 2 &&
                    m_work->templates.texts().size() == 2);
            QCOMPARE(m_work->journal.runs().begin()->second.size(), 4);
            m_work->pending.updateEdit(
                {.key = "/later", .base = {}, .isNew = true, .value = yamlSecret("another")});
            QVERIFY(save() && isOnDisk() && !isOnDisk("another"));
        }
        m_work->keeper->removeStoredSecrets();
        QTRY_VERIFY(!isOnDisk());
        QVERIFY(m_work->drafts.contains(key));
        QCOMPARE(openWork(), 0);
    }

    void version4OpensWhole()
    {
        QByteArray body;
        QDataStream out(&body, QIODevice::WriteOnly);
        out.setVersion(QDataStream::Qt_6_4);
        out << quint32(4) << quint32(0) << quint32(1) << quint64(5) << qint32(0) << quint64(0)
            << qint64(1'000) << qint64(0) << qint64(0) << qint64(0) << qint64(2) << false << quint32(1)
            << QByteArray(key) << false << true << protobufSecret("hunter2") << qint64(0) << qint32(0)
            << qint64(0) << QByteArray() << qint64(9) << qint32(0) << false;
        out << quint32(0) << TemplateStore::Texts() << u"name"_s << quint32(0) << quint32(0) << quint64(0)
            << quint32(0);
        QFile file(m_folder->filePath(u"a.work"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("etcdscope work\n" + QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body);
        file.close();
        QCOMPARE(openWork(), 1);
        QVERIFY(save() && isOnDisk());
        const JournalRun &run = m_work->journal.runs().begin()->second;
        QVERIFY(run.displaced == 2 && run.at(0).after == protobufSecret("hunter2"));
    }

private:
    static constexpr char key[] = "/registry/secrets/shop/db";

    void closeWork()
    {
        m_work.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    /// Returns how often the keeper has found Secrets in the file.
    qsizetype openWork(bool keepsSecrets = false)
    {
        closeWork();
        m_work = std::make_unique<Work>();
        WorkKeeper &keeper = m_work->keeper.emplace(m_work->pending, m_work->journal, m_work->templates,
                                                    m_folder->filePath(u"a.work"_s));
        const QSignalSpy found(&keeper, &WorkKeeper::storedSecretsFound);
        if (keepsSecrets)
            keeper.keepSecrets();
        keeper.setPause(600'000);
        keeper.start();
        return QTest::qWaitFor([this] { return m_work->drafts.isKept(); }, 30'000) ? found.size() : -1;
    }
    [[nodiscard]] bool succeeds(Call<void> call)
    {
        std::optional<bool> isDone;
        call.then(this, [&isDone](const Result<void> &result) { isDone = bool(result); });
        return QTest::qWaitFor([&isDone] { return isDone.has_value(); }, 30'000) && *isDone;
    }
    [[nodiscard]] bool save() { return succeeds(m_work->keeper->save()); }

    [[nodiscard]] QString path() const { return m_folder->filePath(u"a.work"_s); }
    [[nodiscard]] SavedWork workAfterACrash() const
    {
        const QTemporaryDir copy;
        for (const QString &name : {u"a.work"_s, u"a.work.wal"_s, u"a.work.history"_s})
            QFile::copy(m_folder->filePath(name), copy.filePath(name));
        return WorkKeeper::peek(copy.filePath(u"a.work"_s)).value_or(SavedWork());
    }

    void deleteKey(const QByteArray &name, const QByteArray &value, bool isAnswered = true)
    {
        const std::vector<Write> writes{Write::remove(Entry{.key = name, .value = value, .modRevision = 4})};
        const RunTag tag = m_work->journal.newRun();
        QVERIFY(succeeds(m_work->journal.beginWrites(
            tag, std::make_shared<WriteList>(std::vector<std::vector<Write>>{writes}))));
        if (!isAnswered)
            return;
        m_work->journal.add(writes, tag, {5});
        m_work->journal.endWrites(tag.id);
    }

    void workOnSecrets()
    {
        const auto stored = [](const QByteArray &name, const QByteArray &value) {
            return Entry{.key = name, .value = value, .modRevision = 4};
        };
        const Entry secret = stored(key, protobufSecret("hunter2"));
        m_work->pending.updateEdit({.key = key, .base = secret, .isNew = false, .value = "half typed"});
        m_work->pending.updateEdit({.key = "/plain", .base = {}, .isNew = true, .value = "1"});
        (void)m_work->pending.put(
            {Write::create("/copy", jsonSecret("hunter2")), Write::create("/staged", "1")});
        m_work->templates.setTexts(
            {{u"secret"_s, u"\nput /a \"kind: Secret\\ndata: hunter2\""_s}, {u"plain"_s, u"\nput /a 1"_s}});
        std::vector<Write> writes{Write::remove(secret), Write::remove(stored("/old", yamlSecret("hunter2"))),
                                  Write::create("/new", "hunter2"),
                                  Write::remove(stored("/sealed", encrypted(secret.value, "/sealed")))};
        writes[1].partner = "/new";
        writes[2].partner = "/old";
        const RunTag tag = m_work->journal.newRun();
        QVERIFY(succeeds(m_work->journal.beginWrites(
            tag, std::make_shared<WriteList>(std::vector<std::vector<Write>>{writes}))));
        m_work->journal.add(writes, tag, {5});
        m_work->journal.endWrites(tag.id);
    }

    [[nodiscard]] bool isOnDisk(const QByteArray &password = "hunter2") const
    {
        QByteArray all;
        for (const QFileInfo &info : QDir(m_folder->path()).entryInfoList(QDir::Files)) {
            if (QFile file(info.filePath()); file.open(QIODevice::ReadOnly))
                all += file.readAll().replace('\0', QByteArrayView()); // templates are UTF-16
        }
        return revealsPassword(all, password);
    }

    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<Work> m_work;
};

ETCDSCOPE_TEST_MAIN(TestSecretWork, QCoreApplication)
#include "tst_secretwork.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/edit/pendingchanges.h"
#include "core/edit/savedwork.h"
#include "core/edit/workkeeper.h"
#include "core/kubernetes/secretmarks.h"
#include "core/preferences/preferences.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCryptographicHash>
#include <QDataStream>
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
        QVERIFY(run.size() == 1 && run.at(0).before->value.startsWith("k8s:enc:"));
        QCOMPARE(run.withheld, (QByteArrayList{key, "/old"}));
        QCOMPARE(run.missing, 2);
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
        const WithheldWork lost = lostWorkOf(*m_work->keeper);
        QCOMPARE(lost.keys, (QByteArrayList{"/copy", "/db/password\xff", "/form"}));
        QCOMPARE(lost.changes, 1);
        QVERIFY(m_work->keeper->origin().otherClusters.isEmpty());

        openWork();
        QVERIFY(lostWorkOf(*m_work->keeper).isEmpty() && !QFile::exists(path));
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

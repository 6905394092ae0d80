// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apprules.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/base/files/storedfile.h"
#include "core/client/rpc/gzip.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/keys/query/query.h"
#include "core/transfer/copyrun.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/support/keysaccess.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/ui/tours/programtour.h"
#include "ui/keys/query/queryfield.h"

#include <QClipboard>
#include <QDirIterator>
#include <QJsonDocument>
#include <QMimeData>
#include <QNetworkAccessManager>
#include <QNetworkProxyFactory>
#include <QNetworkReply>
#include <QTcpServer>
#include <QTcpSocket>

#include <filesystem>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Plants secrets of each kind, works with them in the whole program, and looks for them in all that it wrote
/// or sent to the system's proxy.
class TestPlantedSecrets : public QObject, protected ProgramTour
{
    Q_OBJECT

    QRandomGenerator m_random{testSeed(119)};
    QMap<QByteArray, QByteArray> m_secrets; // by what they are
    QMap<QByteArray, QByteArray> m_values;  // by their keys
    QTcpServer m_proxy;
    QByteArray m_proxied;
    std::optional<QTemporaryDir> m_runtime;
    std::optional<MemorySecretStore> m_keychain;

    void examine(QWidget & /*window*/, const QString & /*view*/) override {}

    QByteArray plant(const QByteArray &what)
    {
        QByteArray secret = "7";
        while (secret.size() < 24)
            secret += char((secret.size() % 3 == 0 ? 'A' : 'a') + m_random.bounded(26));
        return m_secrets[what] = secret;
    }
    QByteArray plantedField(const QByteArray &what, const QByteArray &name = "password")
    {
        return QByteArray("{'host':'db','" + name + "':'" + plant(what) + "'}").replace('\'', '"');
    }

    /// The bytes, followed by what each gzip or zlib stream in them holds.
    static QByteArray withInflated(const QByteArray &bytes)
    {
        QByteArray all = bytes;
        for (qsizetype at = 0; at < bytes.size(); ++at) {
            QByteArrayView rest = QByteArrayView(bytes).sliced(at);
            if (rest.startsWith("\x1f\x8b\x08")) {
                Inflater inflater;
                QByteArray inflated;
                for (; !rest.isEmpty() && !inflater.isComplete(); rest = rest.sliced(1)) {
                    QByteArrayView byte = rest.first(1); // the stream's end is not known
                    for (auto part = inflater.next(byte); part && !part->isEmpty();
                         part = inflater.next(byte))
                        inflated.append(*part);
                }
                all += withInflated(inflated);
            } else if (rest.startsWith("\x78\x01") || rest.startsWith("\x78\x5e") ||
                       rest.startsWith("\x78\x9c") || rest.startsWith("\x78\xda")) {
                all += withInflated(qUncompress("\0\1\0\0"_ba + rest.toByteArray()));
            }
        }
        return all;
    }
    /// Names the secrets that are in the bytes: as they are, in UTF-16, in hex, or anywhere in Base64.
    QString secretsIn(const QByteArray &bytes) const
    {
        const QByteArray all = withInflated(bytes).replace('\0', "");
        QByteArrayList found;
        for (const auto [what, secret] : m_secrets.asKeyValueRange()) {
            const QByteArrayList forms{secret, secret.toHex(), secret.first(21).toBase64(),
                                       secret.sliced(1, 21).toBase64(), secret.sliced(2, 21).toBase64()};
            if (std::ranges::any_of(forms, [&all](const QByteArray &form) { return all.contains(form); }))
                found += what;
        }
        return QString::fromLatin1(found.join(", "));
    }
    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QStringList filesIn(const QTemporaryDir &folder)
    {
        QStringList paths;
        for (QDirIterator files(folder.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();)
            paths += files.next();
        return paths;
    }
    QString leaksIn(const QTemporaryDir &folder) const
    {
        QStringList leaks;
        for (const QString &path : filesIn(folder)) {
            if (const QString found = secretsIn(bytesOf(path)); !found.isEmpty())
                leaks += QFileInfo(path).fileName() + u": "_s + found;
        }
        return leaks.join(u"; "_s);
    }
    static bool isCopyMarked()
    {
        const QMimeData *const data = QGuiApplication::clipboard()->mimeData();
        return data && data->data(u"x-kde-passwordManagerHint"_s) == "secret";
    }

    /// Qt never uses a proxy for a loopback address, and 0.0.0.0 reaches this computer too.
    QUrl proxiedUrl() const { return QUrl(u"http://0.0.0.0:%1"_s.arg(m_server->port())); }
    void prepare()
    {
        QVERIFY(m_server.emplace().start());
        for (const auto [key, value] : m_values.asKeyValueRange())
            m_server->etcdctl({"put", key}, value);
        for (const QByteArray &words :
             QByteArrayList{"user add root:" + plant("login"), "user grant-role root root", "auth enable"})
            ctl(words);
        Profile saved;
        saved.name = u"lab"_s;
        saved.user = u"root"_s;
        saved.autoOpen = true;
        saved.endpoints = {proxiedUrl().toString()};
        ProfileStore connections(m_folder.emplace().filePath(u"profiles.json"_s));
        connections.load();
        connections.add(saved);
        QVERIFY(connections.saveNow());
    }
    void startProgram()
    {
        qputenv("ETCDCTL_USER", QByteArray("root:" + m_secrets["login"]));
        m_run.emplace(*m_folder, CommandLine(), m_keychain ? &*m_keychain : nullptr);
        qunsetenv("ETCDCTL_USER"); // etcdctl looks at it too
        externalEditorSettings().command = u"true"_s;
        m_run->window->activateWindow();
        ETCDSCOPE_SOON((m_view = m_run->window->currentSession()) && m_view->workspace("usage") &&
                       m_view->summary().level == SessionSummary::Level::Live && keys().drafts().isKept());
    }
    void quit()
    {
        QVERIFY(m_run->window->close());
        m_run.reset();
    }
    KeySpace &keys() const { return m_view->session().firstLink()->keys(); }
    QByteArray stored(const QByteArray &key) const
    {
        return ctl("--user=root:" + m_secrets["login"] + " get --prefix --print-value-only " + key).trimmed();
    }
    bool enter(const char *field, const QByteArray &query) const
    {
        if (!waitFor(field))
            return false;
        static_cast<QueryField *>(part(field))->setQuery({.pattern = {QString::fromUtf8(query)}});
        QTest::keyClick(part(field), Qt::Key_Return);
        return true;
    }
    bool search(const QByteArray &query) const { return trigger("view.keys") && enter("keyFilter", query); }
    bool shows(const QString &text) const
    {
        return soon([&] {
            return std::ranges::any_of(m_view->findChildren<QLabel *>(), [&text](const QLabel *label) {
                return label->isVisible() && label->text().contains(text);
            });
        });
    }

    void browseAndCopy()
    {
        for (const QByteArray &key : m_values.keys()) {
            QGuiApplication::clipboard()->clear();
            QVERIFY(open(key) && trigger("keys.copyValue"));
            ETCDSCOPE_SOON(isCopyMarked());
        }
        QVERIFY(trigger("keys.copyKey"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().startsWith(u"/s/") && !isCopyMarked());
    }
    void searchAndWatch()
    {
        const QByteArray query = "password = " + m_secrets["field"];
        QVERIFY(search(query));
        auto *const field = static_cast<QueryField *>(part("keyFilter"));
        field->selectAll();
        field->copy();
        QVERIFY(isCopyMarked() && QGuiApplication::clipboard()->text().toUtf8() == query);
        QVERIFY(click("keyFilterStar") && soon([] { return QApplication::activePopupWidget(); }));
        QVERIFY(!QApplication::activePopupWidget()->findChild<QAction *>(u"keepQuery"_s)->isEnabled());
        leave();
        QVERIFY(click("resultWatch") && shows(u"this watch is not restored"_s));
        QVERIFY(search("host = db") && click("resultWatch"));
        QVERIFY(trigger("view.usage") && trigger("usage.filter") && enter("usageFilter", query));
        QVERIFY(shows(u"The filter has a secret"_s));
        // Another tab can take them over.
        for (const QString &page : {u"watch"_s, u"usage"_s})
            QCOMPARE(secretsIn(QJsonDocument(m_view->workspaceStates()[page].toObject()).toJson()),
                     u"field"_s);
        QVERIFY(search({}));
    }
    void leaveCopiesUnfinished()
    {
        for (const QByteArray &query : QByteArrayList{"host = db", "password = " + m_secrets["field"]}) {
            CopyJob job;
            job.source.file = m_folder->filePath(u"gone.jsonl"_s);
            job.source.query.pattern.text = QString::fromUtf8(query);
            CopyRun copy(job, keys());
            copy.resume();
            ETCDSCOPE_SOON(copy.state() == Job::State::Failed);
            QCOMPARE(copy.isOnDisk(), query == "host = db");
            QCOMPARE(leaksIn(*m_folder), QString());
            copy.discard();
        }
    }
    void edit()
    {
        QVERIFY(open("/s/field") && trigger("keys.openExternally") && click("externalConsent.open"));
        QVERIFY(waitFor("externalStop"));
        QVERIFY2(leaksIn(*m_runtime).contains(u"record: field"), qPrintable(leaksIn(*m_runtime)));
        const QByteArray edited = plantedField("edited");
        QVERIFY(StoredFile::write(filesIn(*m_runtime).filter(u"/edit/"_s).value(0), edited));
        ETCDSCOPE_SOON(keys().drafts().find("/s/field")->value == edited);
        QVERIFY(awaited(keys().workKeeper()->save()));
        QCOMPARE(leaksIn(*m_folder), QString());
        QVERIFY(click("externalStop") && trigger("keys.save") && click("saveConfirm"));
        ETCDSCOPE_SOON(stored("/s/field") == edited);
    }
    void deleteAll()
    {
        QVERIFY(search("@key ~ /s/") && click("resultDelete") && click("bulkDeleteConfirm"));
        ETCDSCOPE_SOON(stored("/s/").isEmpty() && !m_view->session().jobs().isWriting());
        QVERIFY(awaited(keys().workKeeper()->save()));
    }

private slots:
    void initTestCase()
    {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nowhere"); // no keychain of whoever runs this
        QVERIFY(m_proxy.listen(QHostAddress::LocalHost));
        connect(&m_proxy, &QTcpServer::newConnection, this, [this] {
            QTcpSocket *const client = m_proxy.nextPendingConnection();
            connect(client, &QTcpSocket::readyRead, this, [this, client] {
                m_proxied += client->readAll();
                client->write("HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n");
            });
        });
        qputenv("http_proxy", QByteArray("http://127.0.0.1:" + QByteArray::number(m_proxy.serverPort())));
        qunsetenv("no_proxy");
        qunsetenv("NO_PROXY");
    }
    void init() { qputenv("XDG_RUNTIME_DIR", QFile::encodeName(m_runtime.emplace().path())); }
    void cleanup()
    {
        end();
        m_secrets.clear();
        m_keychain.reset();
    }

    void theSearchFinds()
    {
        const QByteArray value = plantedField("it");
        for (const QByteArray &bytes : {value, value.toHex(), value.toBase64(), value.mid(1).toBase64(),
                                        value.mid(2).toBase64(), gzipped(value), qCompress(gzipped(value))})
            QCOMPARE(secretsIn("before" + bytes + "after"), u"it"_s);
        QCOMPARE(secretsIn("nothing"), QString());
    }

    void queriesWithSecretsAreRecognised()
    {
        const auto hasSecret = [](const QString &text, const QByteArray &key = {}) {
            return Query(QueryText{.pattern = {text}})
                .hasSecret(std::make_shared<SecretRules>(SecretPatterns{.fields = {u"db.code"_s}}), key);
        };
        for (const QString &text :
             {u"password = x1"_s, u"a = 1 and not (db.token != x1)"_s, u"password ~ x1"_s,
              u"db.code > 4711"_s, u"password in (x1, x2)"_s, u"password = \"x1"_s,
              u"url = \"redis://me:x1@db\""_s, u"redis://me:x1@db"_s, u"kind = Secret and data.a = eDE"_s})
            QVERIFY2(hasSecret(text), qPrintable(text));
        for (const QString &text : {u""_s, u"password"_s, u"has password"_s, u"password = \"\""_s,
                                    u"@key ~ /db/password"_s, u"user = ann"_s, u"data.a = 1"_s})
            QVERIFY2(!hasSecret(text), qPrintable(text));
        QVERIFY(hasSecret(u"@value = x1"_s, "/db/password") && !hasSecret(u"@value = x1"_s, "/db/user"));
    }

    void queriesOnTheSecretsOfAppsAreRecognised()
    {
        SecretPatterns patterns{.apps = {{"/shop/databases/*", {"*.login.code.*"}}}};
        for (const SharedDefinition &definition : builtInDefinitions())
            patterns.apps.insert(secretsOfApp(*definition, {}));
        const auto hasSecret = [rules = std::make_shared<SecretRules>(patterns)](
                                   const QString &text, const QByteArray &prefix = {}) {
            return Query(QueryText{.pattern = {text}}).hasSecret(rules, prefix);
        };
        for (const QString &text :
             {u"login.code = 4711"_s, u"a = 1 and login.code in (1, 2)"_s, u"login.code = \"47"_s,
              u"key = x1"_s, u"postgresql.parameters.archive_command ~ x1"_s, u"basicAuth.users = x1"_s})
            QVERIFY2(hasSecret(text), qPrintable(text));
        for (const QString &text :
             {u"login.name = ann"_s, u"has login.code"_s, u"spec.tolerations.key = gpu"_s, u"@value = x1"_s,
              u"users = ann"_s, u"4711"_s})
            QVERIFY2(!hasSecret(text), qPrintable(text));
        QVERIFY(hasSecret(u"login.code = 4711"_s, "/sh") && !hasSecret(u"login.code = 4711"_s, "/other/"));
    }

    void noneIsLeft_data()
    {
        QTest::addColumn<bool>("hasKeychain");
        QTest::newRow("with a keychain") << true;
        QTest::newRow("without a keychain") << false;
    }
    void noneIsLeft()
    {
#ifdef Q_OS_WIN
        QSKIP("Windows has no http_proxy and no runtime folder");
#endif
        QFETCH(const bool, hasKeychain);
        if (hasKeychain)
            m_keychain.emplace();
        m_values = {
            {"/s/field", plantedField("field")},
            {"/s/name", plantedField("name", "APIv3Key")},
            {"/s/db/password", plant("key")},
            {"/s/prefix", "sk_live_" + plant("prefix")},
            {"/s/base64", plantedField("Base64").toBase64()},
            {"/s/gzip", gzipped(plantedField("gzip"))},
            {"/s/pem", "-----BEGIN PRIVATE KEY-----\n" + plant("PEM") + "\n-----END PRIVATE KEY-----\n"},
            {"/s/manifest", testing::yamlSecret(plant("Secret")).replace("password", "greeting")},
            {"/s/ordinary", "hello " + plant("ordinary")}};
        const QByteArray ordinary = m_secrets.take("ordinary"); // may be on disk while the tab is open
        prepare();

        QNetworkProxyFactory::setUseSystemConfiguration(true);
        QNetworkAccessManager other; // shows that the proxy is in the way, and records
        const std::unique_ptr<QNetworkReply> reply(
            other.post(QNetworkRequest(proxiedUrl()), m_secrets["login"]));
        ETCDSCOPE_SOON(reply->isFinished() && secretsIn(m_proxied) == u"login");
        m_proxied.clear();

        startProgram();
        for (const auto step : {&TestPlantedSecrets::browseAndCopy, &TestPlantedSecrets::searchAndWatch,
                                &TestPlantedSecrets::leaveCopiesUnfinished, &TestPlantedSecrets::edit,
                                &TestPlantedSecrets::deleteAll}) {
            QVERIFY(!QTest::currentTestFailed());
            (this->*step)();
            QCOMPARE(leaksIn(*m_folder), QString());
        }
        QVERIFY(!QTest::currentTestFailed());
        quit();
        m_secrets["ordinary"] = ordinary;
        QCOMPARE(leaksIn(*m_folder), QString());
        QCOMPARE(leaksIn(*m_runtime), QString());
        QCOMPARE(m_proxied, QByteArray());
        QVERIFY(bytesOf(m_folder->filePath(u"tabs.json"_s)).contains("host = db"));
    }

    void externalEditsAreRecoveredFromBothFolders()
    {
#ifdef Q_OS_WIN
        QSKIP("Windows has no runtime folder");
#endif
        m_values = {{"/old", "1"}, {"/new", "1"}};
        prepare();
        const QTemporaryDir crashed; // a copy without a lock is what a crash leaves
        startProgram();
        const ExternalEditorSettings places = externalEditorSettings();
        for (const QByteArray &key : m_values.keys()) {
            QVERIFY(open(key) && trigger("keys.openExternally") && waitFor("externalStop"));
            const QString file = filesIn(*m_runtime).filter(u"/edit"_s + QLatin1String(key)).value(0);
            const QString copy = crashed.path() + QLatin1String(key);
            std::filesystem::copy(file.section(u'/', 0, -3).toStdString(), copy.toStdString(),
                                  std::filesystem::copy_options::recursive);
            QVERIFY(StoredFile::write(copy + u"/edit/"_s + QFileInfo(file).fileName(), "2") &&
                    click("externalStop"));
        }
        quit();
        QVERIFY(QDir().mkpath(places.folder) &&
                QDir().rename(crashed.filePath(u"old"_s), places.folder + u"/etcdscope-old"_s) &&
                QDir().rename(crashed.filePath(u"new"_s), places.runtimeFolder + u"/etcdscope-new"_s));
        startProgram();
        for (const QByteArray &key : m_values.keys())
            ETCDSCOPE_SOON(keys().drafts().contains(key) && keys().drafts().find(key)->value == "2");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPlantedSecrets, QApplication)
#include "tst_plantedsecrets.moc"

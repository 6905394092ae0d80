// SPDX-License-Identifier: Apache-2.0
#include "app/cli/connectionnames.h"
#include "app/cli/sourceoptions.h"
#include "app/storage/workshelf.h"
#include "core/connections/profiles/profilestore.h"
#include "core/keys/query/language/querytext.h"
#include "core/transfer/keysource.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/etcdserver.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/page/keysworkspace.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QMap>
#include <QProcess>
#include <QProcessEnvironment>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Where `etcdscope find` meets the window and its files. tests/cli has the rest.
class TestFindVerb : public QObject
{
    Q_OBJECT

    /// Standard output, or the exit status if that is not 0.
    QByteArray outputOf(const QString &program, const QStringList &arguments) const
    {
        QProcessEnvironment variables;
        variables.insert(u"XDG_CONFIG_HOME"_s, m_folder.filePath(u"config"_s));
        variables.insert(u"XDG_DATA_HOME"_s, m_folder.filePath(u"data"_s));
        variables.insert(u"LANG"_s, u"C.UTF-8"_s);
        QProcess process;
        process.setProcessEnvironment(variables);
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.start(program, arguments);
        if (!process.waitForFinished(60'000))
            return "no end";
        return process.exitCode() == 0 ? process.readAll() : QByteArray::number(process.exitCode());
    }
    QByteArray find(const QStringList &arguments) const
    {
        return outputOf(QStringLiteral(ETCDSCOPE_PROGRAM), QStringList{u"find"_s} + arguments);
    }
    static SourceRequest requestOf(const QString &words, const QMap<QString, QString> &variables = {})
    {
        QCommandLineParser parser;
        parser.addOptions(sourceOptions());
        QProcessEnvironment environment;
        for (const auto [name, value] : variables.asKeyValueRange())
            environment.insert(name, value);
        if (!parser.parse(withValuesOfSwitches((u"etcdscope "_s + words).split(u' ', Qt::SkipEmptyParts))))
            return {};
        const Result<SourceRequest> request = readSourceOptions(parser, environment);
        return request ? *request : SourceRequest();
    }
    QString endpoint() const { return QString::fromLatin1(m_server.endpoint()); }

    QTemporaryDir m_folder;
    EtcdServer m_server;

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }

    /// Nothing is connected here.
    void flagsOverrideVariablesAndTheDefault()
    {
        QCOMPARE(requestOf({}).profile.endpoints, QStringList{u"127.0.0.1:2379"_s});
        const QMap<QString, QString> variables{{u"ETCDCTL_DISCOVERY_SRV"_s, u"example.invalid"_s},
                                               {u"ETCDCTL_CACERT"_s, u"/v3.pem"_s},
                                               {u"ETCDCTL_CA_FILE"_s, u"/v2.pem"_s},
                                               {u"ETCDCTL_PASSWORD"_s, u"old"_s}};
        QCOMPARE(requestOf({}, variables).profile.srv.domain, u"example.invalid"_s);
        const SourceRequest request =
            requestOf(u"--endpoint a:1 --endpoints b:2 --user ann:new"_s, variables);
        QCOMPARE(request.profile.endpoints, (QStringList{u"https://a:1"_s, u"https://b:2"_s}));
        QCOMPARE(request.profile.srv.domain, QString());
        QCOMPARE(request.profile.tls.authorityFile, u"/v3.pem"_s);
        QVERIFY(request.profile.api == Profile::ApiChoice::Auto);
        QCOMPARE(request.profile.user, u"ann"_s);
        QCOMPARE(request.password.value_or(QString()), u"new"_s);
        QCOMPARE(requestOf(u"--endpoint a:1 --insecure-transport=false"_s).profile.endpoints,
                 QStringList{u"https://a:1"_s});
        QCOMPARE(requestOf(u"--insecure-transport=false"_s).profile.endpoints,
                 QStringList{u"https://127.0.0.1:2379"_s});
        QCOMPARE(requestOf(u"--insecure-skip-tls-verify"_s).warnings.size(), 1);
    }

    void theImportTakesItsJson()
    {
        m_server.etcdctl({"put", "/json/a", R"({"n": 1})"});
        m_server.etcdctl({"put", "/json/b"}, "\xff\x01");
        m_server.etcdctl({"put", "/json/c", R"({"n": 2})"});
        QFile file(m_folder.filePath(u"found.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(find({u"--endpoint"_s, endpoint(), u"--prefix=/json/"_s, u"--json"_s, u"not n = 2"_s}));
        file.close();

        const auto source = KeySource::open({.file = file.fileName()}, nullptr);
        QByteArrayList read;
        for (bool hasMore = true; hasMore;) {
            std::optional<Result<SharedPart>> part;
            const auto call =
                source->next().then(this, [&part](const Result<SharedPart> &got) { part = got; });
            QTRY_VERIFY(part);
            QVERIFY(*part);
            const SharedPart keys = **part;
            hasMore = keys != nullptr;
            for (qsizetype i = 0; keys && i < keys->keys.size(); ++i)
                read << keys->keys.key(i).toByteArray() << keys->keys.value(i).toByteArray();
        }
        QCOMPARE(read, (QByteArrayList{"/json/a", R"({"n": 1})", "/json/b", "\xff\x01"}));
        QCOMPARE(source->facts().prefix, "/json/");
    }

    void usesTheFormatsAndKeptQueriesOfAConnection()
    {
        m_server.etcdctl({"put", "/kept/json", R"({"team": "red"})"});
        m_server.etcdctl({"put", "/kept/text", R"({"team": "red"})"});
        ProfileStore store(m_folder.filePath(u"config/etcdscope/profiles.json"_s));
        store.load();
        Profile profile;
        profile.name = u"staging"_s;
        profile.endpoints = QStringList{endpoint()};
        SessionSettings settings;
        settings.profile = store.add(profile);
        QVERIFY(store.saveNow());
        const QString path = preferencesPath(m_folder.filePath(u"data/etcdscope"_s), settings, Api::V3);
        {
            Preferences preferences;
            preferences.keepIn(path, true);
            preferences.setRule({u"/kept/text"_s, {.format = "text"}});
            preferences.setQuery(u"reds"_s, QueryText{.pattern = {u"team = red"_s}}.toJson());
        }
        QCOMPARE(find({u"--endpoint"_s, endpoint(), u"team = red"_s}), "/kept/json\n/kept/text\n");
        QCOMPARE(find({u"--profile=staging"_s, u"team = red"_s}), "/kept/json\n");
        QCOMPARE(find({u"--profile=staging"_s, u"--kept=reds"_s}), "/kept/json\n");
        QCOMPARE(find({u"--profile=staging"_s, u"--kept=blues"_s}), "2");
    }

    void theWindowAgreesWithTheEvaluator()
    {
        const QJsonArray cases = QJsonDocument::fromJson(outputOf(QFINDTESTDATA("../../../cli/chance.py"),
                                                                  {endpoint(), u"1"_s, u"80"_s}))
                                     .array();
        DrivenWindow driven({keysWorkspace()}, settingsAt(m_server.port()));
        auto *const field = driven.part<QLineEdit>("keyFilter");
        QVERIFY(field);
        const auto shown = [&driven] {
            auto *const table = driven.part<ResultTable>("queryResults");
            if (!table || !table->isEnabled() || driven.part("queryStop"))
                return QByteArrayList();
            table->selectAll();
            QByteArrayList listed = table->selectedKeys(ResultTable::maxSelected);
            std::sort(listed.begin(), listed.end()); // the window lists web-2 before web-10
            return listed;
        };
        int compared = 0;
        for (const auto &item : cases) {
            const QJsonValue one = item;
            QByteArrayList keys;
            for (const auto &key : one[u"keys"].toArray())
                keys += key.toString().toUtf8();
            if (keys.isEmpty() || one[u"matchCase"].toBool())
                continue;
            const QString query = one[u"query"].toString();
            field->setFocus();
            field->selectAll();
            field->insert(query);
            QTest::keyClick(field, Qt::Key_Return);
            QTRY_VERIFY2_WITH_TIMEOUT(shown() == keys, qPrintable(query), 20'000);
            ++compared;
        }
        QVERIFY(compared > 40);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFindVerb, QApplication)
#include "tst_findverb.moc"

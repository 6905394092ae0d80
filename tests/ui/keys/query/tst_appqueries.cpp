// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "core/apps/definitions/apprules.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/transfer/keysource.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valueline.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/text/problemtext.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTranslator>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Apps in queries and in masking, and the user's own definitions.
class TestAppQueries : public QObject, TransferFixture
{
    Q_OBJECT

    /// A code block of the page about definitions.
    static QByteArray example(const QByteArray &language)
    {
        QFile page(QStringLiteral(ETCDSCOPE_DEFINITIONS_PAGE));
        const QByteArray text = page.open(QIODevice::ReadOnly) ? page.readAll() : QByteArray();
        const qsizetype begin = text.indexOf(QByteArray("```" + language + '\n')) + language.size() + 4;
        return text.mid(begin, text.indexOf("\n```", begin) - begin);
    }

    static bool save(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        return QFileInfo(path).dir().mkpath(u"."_s) && file.open(QIODevice::WriteOnly) &&
               file.write(bytes) == bytes.size();
    }

    static void putExample(const EtcdServer &into)
    {
        for (const QByteArray &line : example("text").split('\n'))
            into.etcdctl({"put", line.split(' ').first(), line.split(' ').last()});
    }

    void putTraefik()
    {
        put({{"t/http/routers/a/rule", "Host(`a.test`)"},
             {"t/http/routers/a/service", "web"},
             {"t/http/services/web/loadBalancer/servers/0/url", "http://a.test"}});
    }

    /// The keys that match, and how many were not checked.
    static QByteArray found(SourceChoice choice, KeySpace *from, const QString &query = u"has @problem"_s)
    {
        choice.query = {{query}};
        const std::unique_ptr<KeySource> source = KeySource::open(choice, from);
        QByteArray text;
        for (auto part = awaited(source->next()); part && *part; part = awaited(source->next())) {
            for (qsizetype i = 0; i < (*part)->keys.size(); ++i)
                text.append((*part)->keys.key(i)).append(' ');
        }
        return text + QByteArray::number(source->facts().tally.appsUnread);
    }

    static void addTexts(const AppField &field, QStringList &texts)
    {
        texts << field.message << field.effect;
        for (const AppField &member : field.fields)
            addTexts(member, texts);
    }

private slots:
    void cleanup() { end(); }

    void resultsAndTablesFollowOtherKeys()
    {
        begin();
        open({transferWorkspace()});
        putTraefik();
        ETCDSCOPE_SOON(keys().index().keyCount() == 3);
        QVERIFY(w->trigger("view.keys") && w->type("keyFilter", "@problem = app-reference"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        const QuerySearch &search = w->view->findChild<ConditionSearch *>()->search();
        ETCDSCOPE_SOON(search.state() == QuerySearch::State::Complete && search.tally().skipped() == 0);
        QCOMPARE(search.rowCount(), 0);
        ctl("del --prefix t/http/services/");
        ETCDSCOPE_SOON(w->lists("queryResults", "Service web does not exist"));
        putTraefik();
        ETCDSCOPE_SOON(search.state() == QuerySearch::State::Complete && search.rowCount() == 0);
        ctl("del --prefix t/http/services/");
        ETCDSCOPE_SOON(search.rowCount() == 1);
        QVERIFY(w->type("keyFilter", "x"));
        ETCDSCOPE_SOON(!keys().preferences().rules().appProblems());

        put({{"t/http/routers/a/priority", "high"}});
        QTest::keyClick(w->part("keyFilter"), Qt::Key_Escape);
        QVERIFY(goTo("t/http/routers/a/"));
        QVERIFY(w->type("tableFilter", "@problem = app-rule"));
        ETCDSCOPE_SOON(!w->lists("tableRows", "web") && w->lists("tableRows", "high"));

        put({{"t/http/routers/b/rule", "Host(`b.test`)"}, {"t/http/routers/b/service", "api@internal"}});
        QVERIFY(goTo("t/http/routers/"));
        ETCDSCOPE_SOON(w->lists("appTable", "b.test"));
        QVERIFY(w->type("appFilter", "@problem = app-rule"));
        ETCDSCOPE_SOON(!w->lists("appTable", "b.test") && w->lists("appTable", "a.test"));
    }

    void aSourceIsJudgedAtItsRevisionAndWithinItsRanges()
    {
        begin();
        open({transferWorkspace()});
        putTraefik();
        ETCDSCOPE_SOON(keys().index().keyCount() == 3);
        const Position healthy = keys().feed().position();
        ctl("del --prefix t/http/services/");
        QCOMPARE(found({.ranges = KeyRange::all()}, &keys()), "t/http/routers/a/service 0");
        QCOMPARE(found({.ranges = KeyRange::all(), .at = healthy}, &keys()), "0");
        QCOMPARE(found({.ranges = KeyRange::prefix("t/http/routers/")}, &keys()), "1");
    }

    void aFileMayHaveItsKeysInAnyOrder()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"a.csv"_s);
        QVERIFY(save(file, "key,value\nt/http/routers/b/service,gone\nt/http/routers/a/service,web\n"
                           "t/http/services/web/loadBalancer/servers/0/url,http://a.test\n"
                           "t/http/routers/b/rule,Host(`b`)\nt/http/routers/a/rule,Host(`a`)\n"));
        QCOMPARE(found({.file = file}, nullptr), "t/http/routers/b/service 0");
    }

    void findUsesTheExampleOfTheDocsAndSkipsABadFile()
    {
        EtcdServer etcd;
        QVERIFY(etcd.start());
        putExample(etcd);
        const QTemporaryDir folder;
        QVERIFY(save(folder.filePath(u"etcdscope/apps/shop.yaml"_s), example("yaml")) &&
                save(folder.filePath(u"etcdscope/apps/bad.yaml"_s), "version: 1\nnmae: x\n"));
        QProcess program;
        QProcessEnvironment environment;
        environment.insert(u"XDG_CONFIG_HOME"_s, folder.path());
        environment.insert(u"HOME"_s, folder.path());
        environment.insert(u"LANG"_s, u"C.UTF-8"_s);
        program.setProcessEnvironment(environment);
        program.start(QStringLiteral(ETCDSCOPE_PROGRAM),
                      {u"find"_s, u"--endpoint"_s, QString::fromLatin1(etcd.endpoint()), u"--prefix"_s,
                       u"/shop/"_s, u"has @problem"_s});
        QVERIFY(program.waitForFinished(60'000));
        QCOMPARE(program.readAllStandardOutput(),
                 "/shop/databases/main\n/shop/workers/mail/database\n/shop/workers/mail/maxThreads\n");
        QVERIFY(program.readAllStandardError().contains("bad.yaml was skipped. Line 2: unknown setting"));
    }

    void theWindowReadsChangedFilesAndReportsABadOne()
    {
        EtcdServer etcd;
        QVERIFY(etcd.start());
        putExample(etcd);
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"apps/shop.yaml"_s);
        QVERIFY(save(file, "version: 1\nnmae: x\n"));
        const ProgramRun run(folder);
        emit run.window->openRequested(*EndpointSet::parse({QString::fromLatin1(etcd.endpoint())}), {});
        const Session &session = run.window->currentSession()->session();
        ETCDSCOPE_SOON(session.firstLink() && run.said().contains(u"shop.yaml was skipped. Line 2"));
        KeySpace &shown = session.firstLink()->keys();
        const auto isMasked = [&shown](const char *key, const char *value) {
            return hasSecretParts(value, shown.preferences().rules().ruleOf(key).encoding);
        };
        QVERIFY(isMasked("t/tls/certificates/0/keyFile", "Zq1"));
        QVERIFY(!isMasked("/shop/databases/main", "{\"login\":{\"pin\":1}}"));

        QVERIFY(save(file, example("yaml")));
        emit qGuiApp->applicationStateChanged(Qt::ApplicationActive);
        ETCDSCOPE_SOON(isMasked("/shop/databases/main", "{\"login\":{\"pin\":1}}"));
        QVERIFY(!run.said().contains(u"skipped"));
        QCOMPARE(found({.ranges = KeyRange::all()}, &shown, u"@problem ~ Database mian"_s),
                 "/shop/workers/mail/database 0");

        // Without a fixed name, only recognition tells which keys are meant.
        QVERIFY(save(file, "version: 1\nname: Flat\nrecognize: {keys: minThreads}\n"
                           "objects: {all: {path: '*', secrets: '@value'}}\n"));
        emit qGuiApp->applicationStateChanged(Qt::ApplicationActive);
        ETCDSCOPE_SOON(isMasked("/shop/workers/mail/database", "Zq1"));
        QVERIFY(!isMasked("/other/database", "Zq1"));
    }

    void secretsAreMaskedInTheAppsKeysOnly_data()
    {
        QTest::addColumn<QByteArray>("object");
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        const auto add = [](const char *object, const char *key, const char *value) {
            QTest::newRow(object) << QByteArray(object) << QByteArray(key) << QByteArray(value);
        };
        add("path: db/*, secrets: a.pin", "/x/db/1", "{\"a\":{\"pin\":\"Zq1\"},\"b\":2}");
        add("path: db/*, secrets: a.*.pin", "/x/db/1", "{\"a\":[{\"pin\":\"Zq1\"}]}");
        add("path: db/*, secrets: a", "/x/db/1", "a:\n  b: Zq1\n");
        add("path: db/*, secrets: value", "/x/db/1", "{\"name\":\"n\",\"value\":\"Zq1\"}");
        add("path: db/*, secrets: '@value'", "/x/db/1", "Zq1");
        add("path: db/*/, secrets: a.pin", "/x/db/1/a/0/pin", "Zq1");
        add("path: db/*/, secrets: Pins.*", "/x/db/1/Pins/0", "Zq1");
    }

    void secretsAreMaskedInTheAppsKeysOnly()
    {
        QFETCH(QByteArray, object);
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, value);
        const auto parsed =
            parseDefinition("version: 1\nname: A\nrecognize: {keys: b}\nobjects: {o: {" + object + "}}\n");
        QVERIFY(std::holds_alternative<SharedDefinition>(parsed));
        Encoding encoding;
        encoding.key = key;
        encoding.secrets = std::make_shared<const SecretRules>(
            SecretPatterns{.apps = secretsOfApp(*std::get<SharedDefinition>(parsed), {})});
        QVERIFY(!maskedText(value, encoding).contains("Zq1"));
        QVERIFY(!valueLine(value, encoding).text.contains(u"Zq1"));
        encoding.key.replace("/db/", "/other/");
        QCOMPARE(maskedText(value, encoding), value);
    }

    void builtInTextsAreTranslated()
    {
        QStringList texts;
        for (const SharedDefinition &definition : builtInDefinitions()) {
            for (const AppObjectType &type : definition->types) {
                texts << type.effect << type.unknownEffect << type.changeWarning << type.deleteWarning;
                texts << type.title << type.noun;
                texts.removeAll(QString::fromUtf8(type.id));
                addTexts(type.value, texts);
                for (const AppColumn &column : type.columns)
                    texts << column.title;
                for (const AppRule &rule : type.rules)
                    texts << rule.message << rule.effect;
            }
            for (const AppRule &rule : definition->folder.rules)
                texts << rule.message << rule.effect;
        }
        texts.removeAll(QString());
        QVERIFY(texts.size() > 50);
        for (const QString &language : {u"de"_s, u"zh_CN"_s}) {
            QTranslator translator;
            QVERIFY(translator.load(u":/i18n/etcdscope_"_s + language));
            for (const QString &text : std::as_const(texts))
                QVERIFY2(!translator.translate("AppText", text.toUtf8().constData()).isEmpty(),
                         qPrintable(text));
        }
        const Language german(u"de"_s);
        QCOMPARE(ProblemText::appText(u"Rule"_s), u"Regel"_s);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAppQueries, QApplication)
#include "tst_appqueries.moc"

// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/clusterlink.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/window/frame/sessionview.h"

#include <QClipboard>
#include <QFileOpenEvent>
#include <QProcess>
#include <QPushButton>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestCopyLink : public QObject
{
    Q_OBJECT

    [[nodiscard]] QString address() const { return QString::fromLatin1(m_server.endpoint()); }
    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }
    [[nodiscard]] QByteArray selected() const
    {
        const KeyTreeView *const tree = view() && view()->workspace("keys") ? keyTree(*view()) : nullptr;
        return tree ? tree->currentTarget().bytes : QByteArray();
    }
    [[nodiscard]] QAction *command() const
    {
        const auto actions = view()->findChildren<QAction *>(u"keys.copyLink"_s);
        const auto found = std::ranges::find_if(actions, [this](const QAction *action) {
            const QObject *owner = action;
            while (!owner->isWidgetType())
                owner = owner->parent();
            return view()->isInFront(*static_cast<const QWidget *>(owner));
        });
        return found == actions.end() ? nullptr : *found;
    }
    [[nodiscard]] QString copied() const
    {
        QGuiApplication::clipboard()->clear();
        if (QTest::qWaitFor([this] { return command() && command()->isEnabled(); }))
            command()->trigger();
        return QGuiApplication::clipboard()->text();
    }
    /// Returns the buttons of the prompt, and presses the one with this name.
    QStringList follow(const QString &link, const QString &answer) const
    {
        QFileOpenEvent event{QUrl(link)};
        QApplication::sendEvent(qApp, &event);
        QStringList texts;
        const QPointer<QuestionSheet> prompt = askedQuestion(*m_run->window, "linkPrompt");
        for (const QPushButton *const button :
             prompt ? prompt->findChildren<QPushButton *>() : QList<QPushButton *>())
            texts += button->text();
        if (QPushButton *const button = prompt ? prompt->findChild<QPushButton *>(answer) : nullptr)
            button->click();
        return QTest::qWaitFor([&] { return !prompt; }) ? texts : QStringList();
    }
    void start(const QList<Profile> &profiles = {}, const CommandLine &line = {})
    {
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        for (const Profile &profile : profiles)
            store.add(profile);
        QVERIFY(store.saveNow());
        m_run = std::make_unique<ProgramRun>(*m_folder, line);
    }
    [[nodiscard]] Profile production() const
    {
        Profile profile;
        profile.name = u"payments"_s;
        profile.endpoints = {address()};
        profile.environment.kind = Environment::Kind::Production;
        profile.readOnly = true;
        return profile;
    }

    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        for (const char *key : {"/a", "/app/db/a b?", "/app/db/c", "/app/web/d", "/app/web/e"})
            m_server.etcdctl({"put", key, "1"});
    }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup() { m_run.reset(); }

    void aLinkHasNoCredentials()
    {
        SessionSettings settings;
        settings.endpoints = *EndpointSet::parse({u"https://10.0.0.4"_s});
        settings.login = {u"ada"_s, u"hunter2"_s};
        settings.proxyPassword = settings.keyPassphrase = u"hunter2"_s;
        settings.tunnel = {
            .kind = TunnelSettings::Kind::Ssh, .host = u"ada@bastion"_s, .identityFile = u"/id"_s};
        QCOMPARE(linkToCluster(settings, false).toString(), u"etcds://10.0.0.4:2379");
        settings.endpoints = *EndpointSet::parse({u"127.0.0.1"_s});
        const EtcdLink link = linkToCluster(settings, false);
        QCOMPARE(link.toString(), u"etcd://127.0.0.1:2379?via=bastion");
        settings.tunnel.host = u"bob@bastion"_s;
        QVERIFY(leadsTo(link, settings));
        settings.tunnel = {};
        QVERIFY(!leadsTo(link, settings));
        for (const QString &context : {u"ada@prod"_s, u"prod"_s}) {
            settings.tunnel = {.kind = TunnelSettings::Kind::Kubectl,
                               .context = context,
                               .nameSpace = u"ns"_s,
                               .target = u"pod/etcd-0"_s};
            QCOMPARE(linkToCluster(settings, false).via, u"prod/ns/pod/etcd-0");
        }
    }

    void aSavedConnectionIsOfferedAndKeepsItsGuard()
    {
        Profile proxied = production();
        proxied.name = u"other"_s;
        proxied.basePath = u"/other"_s;
        start({production(), proxied});
        const QString key = u"etcd://%1//app/db/a%20b%3F"_s.replace(u"%1"_s, address());
        QCOMPARE(follow(key, u"linkCancel"_s),
                 QStringList({u"Open “payments”"_s, u"Open Read-Only"_s, u"Cancel"_s}));
        QVERIFY(!view());
        follow(key, u"linkOpenSaved"_s);
        QTRY_COMPARE_WITH_TIMEOUT(selected(), "/app/db/a b?", 10'000);
        const Session &session = view()->session();
        QVERIFY(!session.settings().profile.isNull() && session.isReadOnly() &&
                session.settings().environment.isProduction());
        QCOMPARE(copied(), key);

        // Its tab is used again.
        follow(u"etcd://%1?prefix=/app/web/"_s.arg(address()), u"linkOpenSaved"_s);
        QTRY_COMPARE(selected(), "/app/web/");
        QCOMPARE(m_run->window->sessions().size(), 1);
        QCOMPARE(copied(), u"etcd://%1?prefix=/app/web/"_s.arg(address()));

        m_run.reset(); // the tab is restored
        start();
        follow(u"etcd://%1//app/db/c"_s.arg(address()), u"linkOpenSaved"_s);
        QTRY_COMPARE_WITH_TIMEOUT(selected(), "/app/db/c", 10'000);
        QCOMPARE(m_run->window->sessions().size(), 1);
    }

    void aFolderIsSelectedOnceItIsLoaded()
    {
        start({production()});
        follow(u"etcd://%1?prefix=/app/web/"_s.arg(address()), u"linkOpenSaved"_s);
        QTRY_COMPARE_WITH_TIMEOUT(selected(), "/app/web/", 10'000);
    }

    void aSavedConnectionGetsNoAddressFromTheLink()
    {
        CommandLine line;
        line.link = u"etcd://localhost:%1,%2//app/db/c"_s.arg(QString::number(m_server.port()), address());
        start({production()}, line);
        askedQuestion(*m_run->window, "linkPrompt")->firstButton().click();
        QTRY_COMPARE_WITH_TIMEOUT(selected(), "/app/db/c", 10'000);
        QCOMPARE(view()->session().settings().endpoints.urls(), QList{m_server.url()});
    }

    void aLinkThroughATunnelNeverOpensThisComputer()
    {
        start({production()});
        QCOMPARE(follow(u"etcd://%1//a?via=bastion"_s.arg(address()), u"linkCancel"_s),
                 QStringList{u"Cancel"_s});
    }

    void aKeyOfV2StaysOne_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::newRow("saved") << u"linkOpenSaved"_s;
        QTest::newRow("read-only") << u"linkOpen"_s;
    }
    void aKeyOfV2StaysOne()
    {
        QFETCH(const QString, answer);
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        QCOMPARE(QProcess::execute(u"env"_s, {u"ETCDCTL_API=2"_s, u"etcdctl"_s, u"--endpoints"_s,
                                              m_server.url().toString(), u"set"_s, u"/old/k"_s, u"1"_s}),
                 0);
        start({production()});
        const QString link = u"etcd://%1//old/k?api=v2"_s.arg(address());
        follow(link, answer);
        QTRY_COMPARE_WITH_TIMEOUT(selected(), "/old/k", 10'000);
        QCOMPARE(copied(), link);
    }

    void thePlaygroundSaysWhyItHasNoLink()
    {
        start();
        SessionSettings settings{{}, *EndpointSet::parse({address()})};
        settings.isTemporary = true;
        m_run->window->addSession(std::make_unique<Session>(settings));
        QTRY_VERIFY_WITH_TIMEOUT(!selected().isEmpty(), 10'000);
        QVERIFY(!command()->isEnabled() && command()->statusTip().contains(u"playground"));
    }
};

ETCDSCOPE_TEST_MAIN(TestCopyLink, QApplication)
#include "tst_copylink.moc"

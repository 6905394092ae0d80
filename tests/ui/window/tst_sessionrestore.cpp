// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "app/storage/workshelf.h"
#include "app/tabs/arrival.h"
#include "app/tabs/rememberedtabs.h"
#include "app/tabs/sessionrestore.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/treeplace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/messagebar.h"
#include "ui/window/frame/linkprompt.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include "core/client/net/endpoints/etcdlink.h"
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"

#include <QApplication>
#include <QFile>
#include <QJsonArray>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTabBar>
#include <QTabWidget>

using namespace etcdscope;

namespace {

RememberedTab tabOn(const QString &address)
{
    RememberedTab tab;
    tab.name = address;
    tab.endpoints = {QStringLiteral("http://") + address};
    return tab;
}

/// One run of the program, as far as sessions are concerned.
struct Run
{
    Run(const QTemporaryDir &folder)
        : settings(folder.filePath(QStringLiteral("window.ini")), QSettings::IniFormat)
        , work(folder.filePath(QStringLiteral("work")))
        , window(std::make_unique<MainWindow>(settings, std::vector{keysWorkspace()}))
        , restore(std::make_unique<SessionRestore>(*window, folder.filePath(QStringLiteral("tabs.json"))))
    {
        QObject::connect(restore.get(), &SessionRestore::openRequested, window.get(),
                         [this](const RememberedTab &tab) {
                             requested += tab.name;
                             SessionSettings opened = *tab.settings();
                             opened.readOnly = opened.readOnly && !opensWritable;
                             show(std::make_unique<Session>(opened));
                         });
        window->resize(1280, 800); // wide enough for a list and its page
        window->show();
    }
    ~Run()
    {
        window->close();
        restore.reset();
        window.reset();
    }
    SessionView *show(std::unique_ptr<Session> session)
    {
        RestoredPage *const page = restore->pageFor(session->settings());
        SessionView *view = window->addSession(std::move(session), page);
        restore->sessionShown(*view);
        new WorkShelf(*view, work);
        return view;
    }

    QSettings settings;
    QString work;
    std::unique_ptr<MainWindow> window;
    std::unique_ptr<SessionRestore> restore;
    QStringList requested;
    bool opensWritable = false;
};

} // namespace

/// What comes back when the program is started again.
class TestSessionRestore : public QObject
{
    Q_OBJECT

private slots:
    void tabsSurviveTheFile();
    void filesOfOthersAreNotRead();
    void nothingConnectsBeforeItIsShown();
    void tabsAreThereAgain();
    void aTabWithoutANameShowsItsAddress();
    void whoDoesNotWantItGetsTheStartPage();
    void aDamagedFileIsSetAside();
    void treeKeyAndDraftComeBack();
    void aFolderTabComesBack();
    void theKeyOptionDoesNotTakeTheUserAway();
    void theKeyOptionEndsBeforeThePagesOfItsTab();
    void bothTreesComeBack();
    void whatWasLockedByHandStaysLocked();
    void linksAskFirst();
    void aCrashLosesNoPlace();
    void addressesThatWorkedAreOfferedAgain();
    void thePlaygroundOpensOnAValueAndOffersItsTour();
};

void TestSessionRestore::tabsSurviveTheFile()
{
    RememberedTab tab = tabOn(QStringLiteral("10.0.0.1:2379"));
    tab.id = QUuid::createUuid();
    tab.environment = {Environment::Kind::Production, QStringLiteral("LIVE"), QStringLiteral("#ff0000")};
    tab.prefixes = {QByteArray("/a\0\xff", 4), "/b"};
    tab.separator = '\xff';
    tab.olderEndpoints = {QStringLiteral("http://10.0.0.1:4001")};
    tab.api = Profile::ApiChoice::V2;
    tab.basePath = QStringLiteral("/etcd");
    tab.versionPrefix = QStringLiteral("/api");
    tab.transport = Transport::Gateway;
    tab.loadMode = LoadMode::OnDemand;
    tab.readOnly = true;
    tab.keepWork = false;
    tab.isFromOthers = true;
    const QList<TreePlace> places{{.api = Api::V3, .expanded = {"/a\0/", "/b/"}, .key = QByteArray()},
                                  {.api = Api::V2, .expanded = {"/c/"}, .isOpen = true}};
    for (const TreePlace &place : places)
        QVERIFY(TreePlace::fromJson(place.toJson()) == place);
    tab.workspaces = {{QStringLiteral("keys"), places.last().toJson()}};
    const RememberedTabs tabs{{tab, tabOn(QStringLiteral("b:1"))}, 1};
    const auto read = RememberedTabs::fromJson(tabs.toJson());
    QVERIFY(read);
    QVERIFY(*read == tabs);
    const auto settings = tab.settings();
    QVERIFY(settings && tab.isOf(*settings));
    QCOMPARE(settings->olderEndpoints, QList<QUrl>{QUrl(QStringLiteral("http://10.0.0.1:4001"))});
    QCOMPARE(settings->basePath + settings->versionPrefix, QStringLiteral("/etcd/api"));
    QVERIFY(settings->readOnly && !settings->keepWork && settings->environment.isProduction());
    QVERIFY(settings->isFromOthers);
    for (QString RememberedTab::*path : {&RememberedTab::basePath, &RememberedTab::versionPrefix}) {
        RememberedTab spoilt = tab;
        spoilt.*path = QStringLiteral("@evil.example");
        QVERIFY(!spoilt.settings());
    }
}

void TestSessionRestore::filesOfOthersAreNotRead()
{
    for (const char *text : {"", "[]", "{}", "{\"version\": 2, \"tabs\": []}", "{\"version\": 1"})
        QVERIFY2(!RememberedTabs::fromJson(text), text);
    // What is missing is read with care.
    const auto bare = RememberedTabs::fromJson(R"({"version": 1, "tabs": [{"endpoints": ["h"]}]})");
    QVERIFY(bare && bare->tabs.first().readOnly && !bare->tabs.first().keepWork);
}

void TestSessionRestore::nothingConnectsBeforeItIsShown()
{
    QTcpServer first;
    QTcpServer second;
    QVERIFY(first.listen(QHostAddress::LocalHost) && second.listen(QHostAddress::LocalHost));
    QSignalSpy toFirst(&first, &QTcpServer::newConnection);
    QSignalSpy toSecond(&second, &QTcpServer::newConnection);
    const QTemporaryDir folder;
    const auto address = [](const QTcpServer &server) {
        return QStringLiteral("127.0.0.1:%1").arg(server.serverPort());
    };
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(RememberedTabs{{tabOn(address(first)), tabOn(address(second))}, 1}.toJson());
    file.close();

    Run run(folder);
    QVERIFY(run.restore->start());
    QTRY_VERIFY(!toSecond.isEmpty());
    QCOMPARE(toFirst.size(), 0);
    QCOMPARE(run.requested, QStringList{address(second)});
    QCOMPARE(run.window->tabs().size(), 2);
    QVERIFY(qobject_cast<RestoredPage *>(run.window->tabs().first()));
    run.window->showTab(0);
    QTRY_VERIFY(!toFirst.isEmpty());
    QCOMPARE(run.window->sessions().size(), 2);
    QCOMPARE(run.window->tabs().size(), 2);
    QCOMPARE(run.window->currentSession(), run.window->sessions().first());
}

void TestSessionRestore::tabsAreThereAgain()
{
    const QTemporaryDir folder;
    const QString one = deafAddress();
    const QString other = deafAddress();
    {
        Run run(folder);
        QVERIFY(!run.restore->start());
        run.window->showStartPage();
        run.show(sessionOn(one));
        run.show(sessionOn(other, QStringLiteral("named")));
        run.window->showTab(0);
    }
    const QFile file(folder.filePath(QStringLiteral("tabs.json")));
    QTRY_VERIFY(file.exists());
    QVERIFY(!(file.permissions() & (QFileDevice::ReadGroup | QFileDevice::ReadOther)));
    Run run(folder);
    QVERIFY(run.restore->start());
    QCOMPARE(run.window->tabs().size(), 2);
    const auto *tabs = run.window->findChild<QTabWidget *>(QStringLiteral("window.tabs"));
    QCOMPARE(tabs->currentIndex(), 0);
    QCOMPARE(tabs->tabText(1), QStringLiteral("named"));
    QTRY_COMPARE(run.window->sessions().size(), 1);
    QCOMPARE(run.window->sessions().first()->session().name(), one);
    // A tab that was never shown is remembered as it was.
    run.window->close();
}

void TestSessionRestore::whoDoesNotWantItGetsTheStartPage()
{
    const QTemporaryDir folder;
    {
        Run run(folder);
        (void)run.restore->start();
        run.show(sessionOn(deafAddress()));
        auto *wants = run.window->findChild<QAction *>(QStringLiteral("file.restoreSessions"));
        QVERIFY(wants->isChecked());
        wants->trigger();
    }
    Run run(folder);
    QVERIFY(!run.restore->start());
    QCOMPARE(run.window->tabs().size(), 0);
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const auto remembered = RememberedTabs::fromJson(file.readAll());
    QVERIFY(remembered && remembered->tabs.isEmpty());
}

void TestSessionRestore::aDamagedFileIsSetAside()
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("{\"tabs\"");
    file.close();
    Run run(folder);
    QSignalSpy failed(run.restore.get(), &SessionRestore::failed);
    QVERIFY(!run.restore->start());
    QCOMPARE(failed.size(), 1);
    QVERIFY(QFile::exists(folder.filePath(QStringLiteral("tabs.json.unreadable"))));
}

void TestSessionRestore::treeKeyAndDraftComeBack()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (const char *key : {"/app/a/x", "/app/b/y", "/other/z"})
        server.etcdctl({"put", key, "before"});
    const QTemporaryDir folder;
    const auto live = [](const SessionView *view) {
        return QTest::qWaitFor([view] { return view->summary().level == SessionSummary::Level::Live; },
                               30'000);
    };
    const auto openKey = [](const SessionView *view) -> OpenKey & {
        return const_cast<OpenKey &>(view->findChild<KeysWorkspace *>()->current());
    };
    {
        Run run(folder);
        (void)run.restore->start();
        SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
        QVERIFY(live(view));
        QTRY_VERIFY(view->session().firstLink()->keys().drafts().isKept());
        expandDirectory(*view, "/app/a/", false);
        selectKey(*view, "/app/b/y");
        QTRY_COMPARE(int(openKey(view).state()), int(OpenKey::State::Present));
        openKey(view).edit("edited");
        QCOMPARE(view->unsavedCount(), 0); // kept, so nobody is asked
    }
    server.etcdctl({"put", "/app/b/y", "meanwhile"});

    Run run(folder);
    QVERIFY(run.restore->start());
    QTRY_COMPARE(run.window->sessions().size(), 1);
    SessionView *view = run.window->sessions().first();
    QVERIFY(live(view));
    QTRY_COMPARE(openKey(view).key(), QByteArray("/app/b/y"));
    const KeyTreeView *tree = keyTree(*view);
    QTRY_VERIFY(tree->isExpanded(tree->keys().indexOfDirectory("/app/a/")));
    QVERIFY(tree->isExpanded(tree->keys().indexOfDirectory("/app/b/")));
    QVERIFY(!tree->isExpanded(tree->keys().indexOfDirectory("/other/")));
    // Somebody else has written since: it is a conflict, not an edit of what is there now.
    QTRY_VERIFY(openKey(view).isOvertaken());
    QCOMPARE(openKey(view).value(), QByteArray("edited"));
    QTRY_VERIFY(view->findChild<MessageBar *>(QStringLiteral("keyMessage"))->isVisible());
    const auto *messages = view->findChild<MessageBar *>(QStringLiteral("session.messages"));
    QVERIFY2(messages->text().contains(QStringLiteral("/app/b/y")), qPrintable(messages->text()));
    QCOMPARE(server.etcdctl({"get", "/app/b/y", "--print-value-only"}), QByteArray("meanwhile\n"));
    QCOMPARE(view->session().firstLink()->keys().writer().writesUnderWay(), 0);
}

void TestSessionRestore::aFolderTabComesBack()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (const char *key : {"/app/x", "/other/deep/z"})
        server.etcdctl({"put", key, "x"});
    const QTemporaryDir folder;
    const QList<KeyTab> pinned{KeyTab::ofFolder("/other/"), KeyTab("/app/x")};
    {
        Run run(folder);
        (void)run.restore->start();
        SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
        QTRY_COMPARE_WITH_TIMEOUT(view->summary().level, SessionSummary::Level::Live, 30'000);
        for (const KeyTab &tab : pinned)
            view->findChild<KeyTabBar *>()->pin(tab);
        view->findChild<KeysWorkspace *>()->showItem(ToFolder{"/other/deep/"});
    }
    Run run(folder);
    QVERIFY(run.restore->start());
    QTRY_VERIFY_WITH_TIMEOUT(run.window->findChild<KeyTabBar *>(), 30'000);
    const auto *const bar = run.window->findChild<KeyTabBar *>();
    QTRY_VERIFY_WITH_TIMEOUT(bar->isActive() && bar->current() == KeyTab::ofFolder("/other/deep/"), 30'000);
    QVERIFY(bar->pinnedTabs() == pinned);
}

void TestSessionRestore::theKeyOptionDoesNotTakeTheUserAway()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (const char *key : {"/app/x", "/mine/y", "/option/z"})
        server.etcdctl({"put", key, "x"});
    for (const bool movesOn : {false, true}) {
        const QTemporaryDir folder;
        Run run(folder);
        SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
        CommandLine options;
        options.key = "/option/z";
        QSignalSpy arrived(new Arrival(*view, options), &Arrival::arrived);
        connect(&view->session(), &Session::opened, view, [view, movesOn] {
            if (movesOn)
                connect(&view->session().firstLink()->keys().feed(), &LiveFeed::firstRows, view,
                        [view] { view->findChild<KeysWorkspace *>()->goToKey("/mine/y"); });
        });
        QVERIFY(arrived.wait(30'000));
        QCOMPARE(view->findChild<KeysWorkspace *>()->current().key(), movesOn ? "/mine/y" : "/option/z");
    }
}

void TestSessionRestore::theKeyOptionEndsBeforeThePagesOfItsTab()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    QStringList destroyed;
    {
        const QTemporaryDir folder;
        Run run(folder);
        SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
        QTRY_VERIFY_WITH_TIMEOUT(view->workspace("keys"), 30'000);
        connect(new Arrival(*view, {}), &QObject::destroyed, this,
                [&] { destroyed += QStringLiteral("arrival"); });
        connect(view->workspace("keys"), &QObject::destroyed, this,
                [&] { destroyed += QStringLiteral("page"); });
    }
    QCOMPARE(destroyed.join(u' '), u"arrival page");
}

void TestSessionRestore::aCrashLosesNoPlace()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (const char *key : {"/app/a/x", "/other/z"})
        server.etcdctl({"put", key, "x"});
    const QTemporaryDir folder;
    Run run(folder);
    (void)run.restore->start();
    SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
    QTRY_COMPARE_WITH_TIMEOUT(view->summary().level, SessionSummary::Level::Live, 30'000);
    const auto expanded = [&folder] {
        QFile file(folder.filePath(QStringLiteral("tabs.json")));
        const auto tabs =
            file.open(QIODevice::ReadOnly) ? RememberedTabs::fromJson(file.readAll()) : Error::local({});
        const QJsonArray trees = tabs && !tabs->tabs.isEmpty() ? tabs->tabs.first()
                                                                     .workspaces.value(QLatin1String("keys"))
                                                                     .toObject()
                                                                     .value(QLatin1String("trees"))
                                                                     .toArray()
                                                               : QJsonArray();
        return trees.isEmpty() ? QByteArrayList() : TreePlace::fromJson(trees.first().toObject()).expanded;
    };
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(folder.filePath(QStringLiteral("tabs.json"))), 30'000);
    QVERIFY(!expanded().contains("/app/a/"));
    expandDirectory(*view, "/app/a/", false); // no tab opens or closes after this
    QTRY_VERIFY_WITH_TIMEOUT(expanded().contains("/app/a/"), 30'000);
}

void TestSessionRestore::addressesThatWorkedAreOfferedAgain()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    const QTemporaryDir folder;
    const auto offered = [](const ProgramRun &run) {
        QStringList found;
        const QAbstractItemModel *const list = run.connections()->model();
        const QModelIndex group = list->index(0, 0);
        for (int row = 0; group.isValid() && row < list->rowCount(group); ++row)
            found += list->index(row, 0, group).data().toString();
        return found;
    };
    {
        ProgramRun run(folder);
        QCOMPARE(offered(run), QStringList());
        for (const QString &address : {deafAddress(), server.url().toString()})
            emit run.window->openRequested(*EndpointSet::parse({address}), {});
        QTRY_COMPARE_WITH_TIMEOUT(run.settings.value(QStringLiteral("start/recentAddresses")).toStringList(),
                                  QStringList{server.url().toString()}, 30'000);
        const auto views = run.window->sessions();
        for (int i = 0; i < views.size(); ++i)
            run.window->findChild<QAction *>(QStringLiteral("file.closeTab"))->trigger();
    }
    ProgramRun run(folder);
    run.window->showStartPage();
    QCOMPARE(offered(run), QStringList{QString::fromLatin1(server.endpoint())});
}

void TestSessionRestore::thePlaygroundOpensOnAValueAndOffersItsTour()
{
    ETCDSCOPE_NEEDS_ETCD();
    const QTemporaryDir folder;
    ProgramRun run(folder);
    emit run.window->playgroundRequested();
    QTRY_COMPARE_WITH_TIMEOUT(run.window->sessions().size(), 1, 30'000);
    const auto opened = [&run] {
        const auto *keys = run.window->sessions().first()->findChild<KeysWorkspace *>();
        return keys ? keys->current().key() : QByteArray();
    };
    QTRY_COMPARE_WITH_TIMEOUT(opened(), QByteArray("/config/payments/limits.json"), 30'000);
    QTRY_VERIFY(run.window->findChild<QWidget *>(QStringLiteral("tour")));
}

void TestSessionRestore::bothTreesComeBack()
{
    if (!EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    EtcdServer server(v2Options());
    QVERIFY(server.start());
    for (const char *key : {"/app/a/x", "/app/b/y"})
        server.etcdctl({"put", key, "v3"});
    const QTemporaryDir folder;
    const auto space = [](SessionView *view, size_t number) -> KeySpace * {
        const auto links = view->session().links();
        return number < links.size() ? &links[number]->keys() : nullptr;
    };
    const auto live = [&space](SessionView *view) {
        return QTest::qWaitFor(
            [&] {
                return space(view, 1) && space(view, 0)->feed().state() == LiveFeed::State::Live &&
                       space(view, 1)->feed().state() == LiveFeed::State::Live;
            },
            30'000);
    };
    const auto current = [](const KeyTreeView *tree) { return tree->currentTarget().bytes; };
    {
        Run run(folder);
        (void)run.restore->start();
        SessionView *view = run.show(sessionOn(QString::fromLatin1(server.endpoint())));
        QVERIFY(live(view));
        for (const char *key : {"/old/a/x", "/old/b/y"}) {
            space(view, 1)->writer().start(Write::create(key, "v2"));
            QTRY_VERIFY(space(view, 1)->index().find(key));
        }
        selectKey(*view, "/app/b/y", space(view, 0));
        expandDirectory(*view, "/old/a/", false, space(view, 1));
        selectKey(*view, "/old/b/y", space(view, 1));
        QTRY_COMPARE(current(keyTree(*view, space(view, 0))), QByteArray("/app/b/y"));
        QTRY_COMPARE(current(keyTree(*view, space(view, 1))), QByteArray("/old/b/y"));
        showKeySpace(*view, *space(view, 1));
    }
    Run run(folder);
    QVERIFY(run.restore->start());
    QTRY_COMPARE(run.window->sessions().size(), 1);
    SessionView *view = run.window->sessions().first();
    QVERIFY(live(view));
    QTRY_COMPARE(openKeySpace(*view), space(view, 1));
    const KeyTreeView *newer = keyTree(*view, space(view, 0));
    const KeyTreeView *older = keyTree(*view);
    QTRY_COMPARE(current(newer), QByteArray("/app/b/y"));
    QTRY_COMPARE(current(older), QByteArray("/old/b/y"));
    QTRY_VERIFY(older->isExpanded(older->keys().indexOfDirectory("/old/a/")));
    QVERIFY(!newer->isExpanded(newer->keys().indexOfDirectory("/app/a/")));
}

void TestSessionRestore::whatWasLockedByHandStaysLocked()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    const QTemporaryDir folder;
    const QString address = QStringLiteral("127.0.0.1:%1").arg(server.serverPort());
    {
        Run run(folder);
        (void)run.restore->start();
        SessionView *view = run.show(sessionOn(address));
        QVERIFY(!view->session().isReadOnly());
        view->session().setReadOnly(true);
    }
    Run run(folder);
    // As a profile is opened, whose own choice it is not to be read-only.
    run.opensWritable = true;
    QVERIFY(run.restore->start());
    QTRY_COMPARE(run.window->sessions().size(), 1);
    QVERIFY(run.window->sessions().first()->session().isReadOnly());
    QVERIFY(!run.window->sessions().first()->session().settings().readOnly);
}

void TestSessionRestore::aTabWithoutANameShowsItsAddress()
{
    const QTemporaryDir folder;
    const QString address = deafAddress();
    RememberedTab tab = tabOn(address);
    tab.name.clear();
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(RememberedTabs{{tab, tab}, 0}.toJson());
    file.close();
    Run run(folder);
    QVERIFY(run.restore->start());
    const auto *const bar = run.window->findChild<QTabBar *>(QStringLiteral("window.tabBar"));
    QCOMPARE(bar->tabText(1), address);
    QCOMPARE(bar->accessibleTabName(1), address);
}

void TestSessionRestore::linksAskFirst()
{
    const auto link = EtcdLink::parse(QStringLiteral("etcd://10.0.0.4:2379,b:1//app/x"));
    QVERIFY(link);
    QWidget window;
    window.show();
    bool isOpened = false;
    LinkPrompt::show(window, *link, QString(), [&isOpened] { isOpened = true; });
    const QPointer<QuestionSheet> prompt = askedQuestion(window, "linkPrompt");
    QVERIFY(prompt);
    const QString text = prompt->text();
    for (const char *part : {"10.0.0.4:2379", "b:1", "/app/x", "Encrypted: no"})
        QVERIFY2(text.contains(QLatin1String(part)), qPrintable(text));
    QCOMPARE(prompt->focusWidget()->objectName(), QStringLiteral("linkCancel"));
    QTest::keyClick(prompt, Qt::Key_Return);
    QTRY_VERIFY(!prompt);
    QVERIFY(!isOpened);
}

ETCDSCOPE_TEST_MAIN(TestSessionRestore, QApplication)
#include "tst_sessionrestore.moc"

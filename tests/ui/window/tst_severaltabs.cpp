// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"
#include "app/tabs/rememberedtabs.h"
#include "app/tabs/sessionrestore.h"
#include "core/edit/writes/openkey.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/testclass.h"
#include "tests/support/window/windowsupport.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/widgets/messagebar.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionview.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QTabWidget>
#include <QTemporaryDir>

#include <utility>

using namespace etcdscope;

namespace {

RememberedTab tabAt(const QString &address)
{
    RememberedTab tab;
    tab.name = address;
    tab.endpoints = {QStringLiteral("http://") + address};
    tab.readOnly = false;
    return tab;
}

/// One program, as far as tabs are concerned. Sessions of an earlier run come when the test says so, as after
/// a question for a password.
struct TabsRun
{
    explicit TabsRun(const QTemporaryDir &folder)
        : settings(folder.filePath(QStringLiteral("window.ini")), QSettings::IniFormat)
        , work(folder.filePath(QStringLiteral("work")))
        , window(std::make_unique<MainWindow>(settings, std::vector{keysWorkspace()}))
        , restore(std::make_unique<SessionRestore>(*window, folder.filePath(QStringLiteral("tabs.json"))))
    {
        QObject::connect(restore.get(), &SessionRestore::openRequested, window.get(),
                         [this](const RememberedTab &tab) { requested += tab; });
        window->show();
    }
    ~TabsRun()
    {
        window->close();
        restore.reset();
        window.reset();
    }
    SessionView *show(const SessionSettings &opened)
    {
        RestoredPage *const page = restore->pageFor(opened);
        SessionView *view = window->addSession(std::make_unique<Session>(opened), page);
        restore->sessionShown(*view);
        new WorkShelf(*view, work);
        return view;
    }
    [[nodiscard]] QTabWidget *tabs() const
    {
        return window->findChild<QTabWidget *>(QStringLiteral("window.tabs"));
    }

    QSettings settings;
    QString work;
    std::unique_ptr<MainWindow> window;
    std::unique_ptr<SessionRestore> restore;
    QList<RememberedTab> requested;
};

QString saidIn(const SessionView *view)
{
    const auto *bar = view->findChild<MessageBar *>(QStringLiteral("session.messages"));
    return bar->isVisibleTo(view) ? bar->text() : QString();
}

[[nodiscard]] bool edit(SessionView *view, const QByteArray &key, const QByteArray &value)
{
    auto &open = const_cast<OpenKey &>(view->findChild<KeysWorkspace *>()->current());
    selectKey(*view, key);
    if (!QTest::qWaitFor([&] { return open.key() == key && open.state() == OpenKey::State::Present; },
                         30'000))
        return false;
    open.edit(value);
    return true;
}

[[nodiscard]] bool becomesLive(const SessionView *view)
{
    return QTest::qWaitFor([view] { return view->summary().level == SessionSummary::Level::Live; }, 30'000);
}

bool writeTabs(const QTemporaryDir &folder, const RememberedTabs &tabs)
{
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    const QByteArray json = tabs.toJson();
    return file.open(QIODevice::WriteOnly) && file.write(json) == json.size();
}

QByteArray readTabs(const QTemporaryDir &folder)
{
    QFile file(folder.filePath(QStringLiteral("tabs.json")));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

/// Tabs, and programs, that would stand in each other's way.
class TestSeveralTabs : public QObject
{
    Q_OBJECT

private slots:
    void twoTabsOfOneConnectionLoseNothing();
    void editsThatAreNotToBeKeptAreAskedAbout_data();
    void editsThatAreNotToBeKeptAreAskedAbout();
    void theStatusLineSaysWhichEditsAreKept();
    void anotherProgramLeavesTheTabsAlone();
    void aSessionTakesThePageItWasAskedFor();
    void whoIsOnThePageOfConnectionsSeesItsSession();
    void twinsKeepTheirTabs();
};

void TestSeveralTabs::twoTabsOfOneConnectionLoseNothing()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (const char *key : {"/a", "/b"})
        server.etcdctl({"put", key, "before"});
    const QTemporaryDir folder;
    const SessionSettings settings = sessionOn(QString::fromLatin1(server.endpoint()))->settings();
    {
        TabsRun run(folder);
        SessionView *first = run.show(settings);
        QVERIFY(becomesLive(first));
        QTRY_VERIFY(first->session().firstLink()->keys().drafts().isKept());
        SessionView *second = run.show(settings);
        QVERIFY(becomesLive(second));
        QTRY_VERIFY2(saidIn(second).contains(QStringLiteral("another tab")), qPrintable(saidIn(second)));
        QCOMPARE(saidIn(first), QString());
        QVERIFY(edit(first, "/a", "edited in the first"));
        QVERIFY(edit(second, "/b", "edited in the second"));
        QCOMPARE(first->unsavedCount(), 0);
        QCOMPARE(second->unsavedCount(), 1); // whoever closes it is asked

        // The tab that stays goes on with the work of both.
        run.tabs()->setCurrentWidget(first);
        run.window->findChild<QAction *>(QStringLiteral("file.closeTab"))->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(second->unsavedCount(), 0, 30'000);
        QVERIFY2(saidIn(second).contains(QStringLiteral("/a")), qPrintable(saidIn(second)));
    }
    TabsRun run(folder);
    SessionView *view = run.show(settings);
    QVERIFY(becomesLive(view));
    const DraftStore &drafts = view->session().firstLink()->keys().drafts();
    QTRY_VERIFY(drafts.contains("/a") && drafts.contains("/b"));
    QCOMPARE(drafts.find("/a")->value, QByteArray("edited in the first"));
    QCOMPARE(drafts.find("/b")->value, QByteArray("edited in the second"));
    QVERIFY(saidIn(view).contains(u"from last time"));
    view->session().firstLink()->keys().pending().endEdit("/b");
    QCOMPARE(saidIn(view), QString());
}

void TestSeveralTabs::theStatusLineSaysWhichEditsAreKept()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    server.etcdctl({"put", "/a", "before"});
    const QTemporaryDir folder;
    TabsRun run(folder);
    SessionSettings settings = sessionOn(QString::fromLatin1(server.endpoint()))->settings();
    const auto unsaved = [](const SessionView *view) {
        return view->findChild<QAbstractButton *>(QStringLiteral("status.unsaved"))->text();
    };
    SessionView *kept = run.show(settings);
    QVERIFY(becomesLive(kept));
    QTRY_VERIFY(kept->session().firstLink()->keys().drafts().isKept());
    QCOMPARE(unsaved(kept), QString());
    QVERIFY(edit(kept, "/a", "edited"));
    QTRY_COMPARE(unsaved(kept), QStringLiteral("1 unsaved edit(s)"));

    settings.profile = QUuid::createUuid();
    settings.environment.kind = Environment::Kind::Production;
    settings.keepWork = false;
    SessionView *production = run.show(settings);
    QVERIFY(becomesLive(production));
    QVERIFY(edit(production, "/a", "edited"));
    QTRY_COMPARE(unsaved(production), QStringLiteral("1 unsaved edit(s), only in this window"));
    for (const SessionView *view : {kept, production})
        const_cast<SessionView *>(view)->session().firstLink()->keys().pending().endEdit("/a");
}

void TestSeveralTabs::editsThatAreNotToBeKeptAreAskedAbout_data()
{
    QTest::addColumn<QString>("answer");
    QTest::addColumn<bool>("areBack");
    QTest::addColumn<int>("files");
    QTest::newRow("brought back") << QStringLiteral("keptEdits.restore") << true << 0;
    QTest::newRow("deleted") << QStringLiteral("keptEdits.delete") << false << 0;
    QTest::newRow("later") << QString() << false << 1;
}

void TestSeveralTabs::editsThatAreNotToBeKeptAreAskedAbout()
{
    QFETCH(const QString, answer);
    QFETCH(const bool, areBack);
    QFETCH(const int, files);
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    server.etcdctl({"put", "/a", "before"});
    const QTemporaryDir folder;
    SessionSettings settings = sessionOn(QString::fromLatin1(server.endpoint()))->settings();
    const auto kept = [&folder] {
        return QDir(folder.filePath(QStringLiteral("work"))).entryList({QStringLiteral("*.work")});
    };
    TabsRun run(folder);
    SessionView *first = run.show(settings);
    QVERIFY(becomesLive(first));
    QTRY_VERIFY(first->session().firstLink()->keys().drafts().isKept());
    QVERIFY(edit(first, "/a", "edited"));
    QTRY_COMPARE_WITH_TIMEOUT(kept().size(), 1, 30'000);
    settings.keepWork = false;
    SessionView *second = run.show(settings);
    // Nobody was asked about the edit, because it lies there.
    QCOMPARE(first->unsavedCount(), 0);
    QCOMPARE(kept().size(), 1);
    run.tabs()->setCurrentWidget(first);
    run.window->findChild<QAction *>(QStringLiteral("file.closeTab"))->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(saidIn(second).contains(u"earlier session: /a"), 30'000);
    QVERIFY(!QApplication::activeModalWidget()); // it comes at any time, so it must not take the keyboard
    QCOMPARE(kept().size(), 1);
    if (!answer.isEmpty())
        second->findChild<QPushButton *>(answer)->click();
    QCOMPARE(kept().size(), files);
    const DraftStore &drafts = second->session().firstLink()->keys().drafts();
    QCOMPARE(drafts.contains("/a"), areBack);
    if (areBack)
        QCOMPARE(drafts.find("/a")->value, QByteArray("edited"));
    QCOMPARE(second->unsavedCount(), areBack ? 1 : 0);
    second->session().firstLink()->keys().pending().endEdit("/a");
}

void TestSeveralTabs::anotherProgramLeavesTheTabsAlone()
{
    const QTemporaryDir folder;
    const QString mine = deafAddress();
    QVERIFY(writeTabs(folder, {{tabAt(mine)}, 0}));
    const auto addresses = [&folder] {
        QStringList found;
        if (const auto read = RememberedTabs::fromJson(readTabs(folder))) {
            for (const RememberedTab &tab : read->tabs)
                found += tab.endpoints;
        }
        return found;
    };
    {
        TabsRun first(folder);
        QVERIFY(first.restore->start());
        const QByteArray before = readTabs(folder);
        {
            TabsRun second(folder);
            QVERIFY(!second.restore->start());
            QCOMPARE(second.window->tabs().size(), 0);
            second.show(sessionOn(deafAddress())->settings());
        } // its window closes, and that is when one writes
        QCOMPARE(readTabs(folder), before);
    }
    QTRY_COMPARE(addresses(), QStringList{QStringLiteral("http://") + mine});
    TabsRun next(folder);
    QVERIFY(next.restore->start());
}

void TestSeveralTabs::aSessionTakesThePageItWasAskedFor()
{
    const QTemporaryDir folder;
    const RememberedTabs tabs{{tabAt(deafAddress()), tabAt(deafAddress())}, 0};
    QVERIFY(writeTabs(folder, tabs));
    TabsRun run(folder);
    QVERIFY(run.restore->start());
    QTRY_COMPARE(run.requested.size(), 1);
    run.window->showTab(1);
    QTRY_COMPARE(run.requested.size(), 2);
    QWidget *const waiting = run.window->tabs().at(1);

    SessionView *first = run.show(*tabs.tabs[0].settings());
    QCOMPARE(run.window->tabs(), (QList<QWidget *>{first, waiting}));
    QCOMPARE(run.tabs()->currentWidget(), waiting); // where the person is
    // Nobody answers the question for the password of the second: it is remembered all the same.
    run.window->close();
    QTRY_COMPARE(RememberedTabs::fromJson(readTabs(folder))->tabs.size(), 2);

    SessionView *second = run.show(*tabs.tabs[1].settings());
    QCOMPARE(run.window->tabs(), (QList<QWidget *>{first, second}));
    QCOMPARE(run.tabs()->currentWidget(), second);
    // One that no page asked for gets a tab of its own.
    SessionView *third = run.show(sessionOn(deafAddress())->settings());
    QCOMPARE(run.window->tabs(), (QList<QWidget *>{first, second, third}));
    QCOMPARE(run.tabs()->currentWidget(), third);
}

void TestSeveralTabs::whoIsOnThePageOfConnectionsSeesItsSession()
{
    const QTemporaryDir folder;
    const RememberedTabs tabs{{tabAt(deafAddress())}, 0};
    QVERIFY(writeTabs(folder, tabs));
    TabsRun run(folder);
    QVERIFY(run.restore->start());
    QTRY_COMPARE(run.requested.size(), 1);
    run.window->showStartPage();
    SessionView *view = run.show(*tabs.tabs[0].settings());
    QCOMPARE(run.window->tabs(), QList<QWidget *>{view});
    QCOMPARE(run.window->currentSession(), view);
}

void TestSeveralTabs::twinsKeepTheirTabs()
{
    const QTemporaryDir folder;
    const RememberedTab tab = tabAt(deafAddress());
    QVERIFY(writeTabs(folder, {{tab, tab}, 0}));
    TabsRun run(folder);
    QVERIFY(run.restore->start());
    run.window->showTab(1);
    QTRY_COMPARE(run.requested.size(), 2);
    SessionView *one = run.show(*tab.settings());
    SessionView *other = run.show(*tab.settings());
    QCOMPARE(run.window->tabs(), (QList<QWidget *>{one, other}));
}

ETCDSCOPE_TEST_MAIN(TestSeveralTabs, QApplication)
#include "tst_severaltabs.moc"

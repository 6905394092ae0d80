// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "app/tabs/rememberedtabs.h"
#include "core/keys/feed/indexcache.h"
#include "tests/support/etcdserver.h"
#include "tests/support/fulldisk.h"
#include "tests/support/idle.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include <QAction>
#include <QApplication>
#include <QDialog>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLineEdit>
#include <QListWidget>
#include <QMenuBar>
#include <QTabWidget>

using namespace etcdscope;

namespace {

bool write(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
}

/// One connection in a folder, to be opened when the program starts if asked.
QByteArray oneConnection(const QString &endpoint, bool opens = false)
{
    return QStringLiteral(R"({"format":"etcdscope-profiles","version":1,"profiles":[
        {"id":"11111111-2222-3333-4444-555555555555","name":"payments","endpoints":["%1"],
         "folder":["eu"],"autoOpen":%2}]})")
        .arg(endpoint, opens ? QStringLiteral("true") : QStringLiteral("false"))
        .toUtf8();
}

} // namespace

/// The whole program in this process, as far as what it says and remembers is concerned.
class TestApplication : public QObject
{
    Q_OBJECT

private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void problemsAreSaidWhereOneIs_data();
    void problemsAreSaidWhereOneIs();
    void aRememberedAddressThatCannotBeReadIsSaid();
    void aLinkThatCannotBeReadIsASentence();
    void theSystemCanPassFilesAndLinksAsEvents();
    void closedFoldersAreRemembered();
    void whatAnotherProgramWritesIsShown();
    void tabsThatCannotBeKeptAreSaid();
    void keyNamesAreOnDiskOnlyWithConsent();
    void whatOpensByItselfTakesTheTabItHad();
    void thePaletteOpensConnectionsOrShowsTheirTab();
    void numbersFollowTheLanguageOfTheTexts();
    void buttonsAreNamedAsTheyAreShown();

private:
    [[nodiscard]] QString path(const char *name) const { return m_folder->filePath(QLatin1String(name)); }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestApplication::problemsAreSaidWhereOneIs_data()
{
    QTest::addColumn<QString>("front");
    QTest::newRow("no tab of connections") << QStringLiteral("none");
    QTest::newRow("connections in front") << QStringLiteral("connections");
    QTest::newRow("connections behind a session") << QStringLiteral("session");
    QTest::newRow("connections behind a tab of the last run") << QStringLiteral("restored");
}

void TestApplication::problemsAreSaidWhereOneIs()
{
    QFETCH(const QString, front);
    // No address in it: it cannot be opened, and nothing has to be asked to know that.
    QVERIFY(write(path("profiles.json"), oneConnection(QStringLiteral("http://h/path"))));
    if (front == QLatin1String("restored") || front == QLatin1String("none")) {
        RememberedTabs tabs;
        RememberedTab tab;
        tab.id = QUuid(QStringLiteral("11111111-2222-3333-4444-555555555555"));
        tab.name = QStringLiteral("payments");
        tabs.tabs = {tab};
        QVERIFY(write(path("tabs.json"), tabs.toJson()));
    }
    ProgramRun run(*m_folder);
    QVERIFY(run.window);
    if (front == QLatin1String("restored")) {
        run.window->showStartPage();
        run.window->showTab(0);
    } else if (front == QLatin1String("session")) {
        run.window->addSession(sessionOn(deafAddress()));
        run.window->showStartPage();
        run.window->showTab(0);
    }
    if (front == QLatin1String("connections") || front == QLatin1String("session")) {
        run.connections()->setCurrentIndex(
            run.connections()->model()->index(0, 0, run.connections()->model()->index(0, 0)));
        run.window->findChild<QAction *>(QStringLiteral("open"))->trigger();
    }
    QTRY_VERIFY2(run.said().contains(QStringLiteral("payments")), qPrintable(run.said()));
}

void TestApplication::aRememberedAddressThatCannotBeReadIsSaid()
{
    RememberedTabs tabs;
    RememberedTab tab;
    tab.name = QStringLiteral("laptop");
    tab.endpoints = {QStringLiteral("ftp://nowhere")};
    tabs.tabs = {tab};
    QVERIFY(write(path("tabs.json"), tabs.toJson()));
    ProgramRun run(*m_folder);
    QTRY_VERIFY2(run.said().contains(QStringLiteral("laptop")), qPrintable(run.said()));
    QVERIFY2(!run.said().contains(QStringLiteral("endpoint \"")), qPrintable(run.said()));
    QCOMPARE(run.window->tabs().size(), 2); // what is remembered is not thrown away for that
}

void TestApplication::theSystemCanPassFilesAndLinksAsEvents()
{
    ProgramRun run(*m_folder, {});
    QFileOpenEvent link(QUrl(QStringLiteral("etcd://root:hunter2@h/key")));
    QCoreApplication::sendEvent(qApp, &link);
    QTRY_VERIFY2(run.said().contains(QStringLiteral("password")), qPrintable(run.said()));
    QFileOpenEvent several(QUrl::fromLocalFile(QStringLiteral("etcd://a:1,b:2/key%zz")));
    QCoreApplication::sendEvent(qApp, &several);
    QTRY_VERIFY2(run.said().contains(QStringLiteral("hexadecimal")), qPrintable(run.said()));
    QFileOpenEvent file(m_folder->filePath(QStringLiteral("absent.db")));
    QCoreApplication::sendEvent(qApp, &file);
    QTRY_VERIFY2(run.said().contains(QStringLiteral("absent.db")), qPrintable(run.said()));
}

void TestApplication::aLinkThatCannotBeReadIsASentence()
{
    CommandLine line;
    line.link = QStringLiteral("etcd://root:hunter2@h/key");
    ProgramRun run(*m_folder, line);
    QTRY_VERIFY2(run.said().contains(QStringLiteral("password")), qPrintable(run.said()));
    QVERIFY(!run.said().contains(QStringLiteral("hunter2")));
    QVERIFY(run.said().endsWith(u'.'));
}

void TestApplication::closedFoldersAreRemembered()
{
    QVERIFY(write(path("profiles.json"), oneConnection(QStringLiteral("h"))));
    for (const bool open : {true, false, true}) {
        ProgramRun run(*m_folder);
        QTreeView *const list = run.connections();
        QVERIFY(list);
        const QModelIndex folder = list->model()->index(0, 0);
        QCOMPARE(list->isExpanded(folder), open);
        list->setExpanded(folder, !open);
        run.window->close();
    }
}

void TestApplication::whatAnotherProgramWritesIsShown()
{
    ProgramRun run(*m_folder);
    QVERIFY(!run.connections()->isVisible());
    QVERIFY(write(path("profiles.json"), oneConnection(QStringLiteral("h"))));
    QTRY_VERIFY_WITH_TIMEOUT(run.connections()->isVisible(), 30'000);
    QVERIFY2(run.said().contains(QStringLiteral("Another program")), qPrintable(run.said()));
}

void TestApplication::keyNamesAreOnDiskOnlyWithConsent()
{
    ETCDSCOPE_NEEDS_ETCD();
    EtcdServer server;
    QVERIFY(server.start());
    for (int batch = 0; batch < 11; ++batch) {
        QByteArray puts;
        for (int i = 0; i < 100; ++i)
            puts += "put /quokkas/" + QByteArray::number(100 * batch + i) + " v\n";
        server.etcdctl({"txn"}, '\n' + puts + "\n\n");
    }
    const QByteArray consenting = oneConnection(QString::fromLatin1(server.endpoint()), true);
    const QByteArray refusing =
        QByteArray(consenting).replace("\"autoOpen\"", "\"keepWork\":false,\"autoOpen\"");
    const auto filesWithNames = [this] {
        QStringList found;
        for (QDirIterator files(m_folder->path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            if (bytes.contains("quokka") || bytes.contains(QByteArray("/quokkas/").toBase64()) ||
                files.filePath().contains(u"/names/"))
                found += files.fileInfo().suffix();
        }
        found.sort();
        return found.join(u' ').toUtf8();
    };
    // Returns what the status line said while the tree was not live yet, and what the window said then.
    const auto visit = [this, &server](const QByteArray &profilesMeanwhile = {}) {
        server.freeze(); // a cache that is read after the server has answered is dropped unseen
        ProgramRun run(*m_folder);
        (void)QTest::qWaitFor(
            [&run] {
                SessionView *const view = run.window->currentSession();
                return view && (!view->session().indexCache() || !view->session().indexCache()->isReading());
            },
            30'000);
        server.thaw();
        QString said;
        const bool isLive = QTest::qWaitFor(
            [&] {
                SessionView *const view = run.window->currentSession();
                Link *const link = view ? view->session().firstLink() : nullptr;
                if (link && link->keys().feed().isFromCache() && link->keys().index().keyCount() == 1'100)
                    said = SessionSummary::of(view->session()).state;
                return link && link->keys().feed().state() == LiveFeed::State::Live;
            },
            30'000);
        waitUntilIdle();
        if (!profilesMeanwhile.isEmpty() && write(path("profiles.json"), profilesMeanwhile)) {
            (void)QTest::qWaitFor([this] { return QDir(path("names")).isEmpty(); }, 30'000);
            emit run.window->closing(); // saves the tab
        }
        return isLive ? said + run.said() : QStringLiteral("not live");
    };
    QVERIFY(write(path("profiles.json"), consenting));
    QCOMPARE(visit(), QString());
    QVERIFY(filesWithNames().contains("names"));
    server.etcdctl({"put", "/quokkas/1", "changed"});
    QCOMPARE(visit(), QStringLiteral("as of revision 12, catching up"));
    QVERIFY(QFile::resize(path("names/11111111-2222-3333-4444-555555555555.names"), 99));
    QVERIFY(visit().contains(u"was corrupt"));
    server.etcdctl({"put", "/quokkas/1", "again"});
    const QString preferences = path("preferences/11111111-2222-3333-4444-555555555555.ini");
    QSettings(preferences, QSettings::IniFormat)
        .setValue(QStringLiteral("recent/k"), QByteArray("/quokkas/1"));
    visit(refusing);
    QVERIFY(QFile::exists(path("tabs.json")));
    QCOMPARE(filesWithNames(), QByteArray());
    QCOMPARE(visit(), QString());
    QCOMPARE(filesWithNames(), QByteArray());
}

void TestApplication::tabsThatCannotBeKeptAreSaid()
{
    ProgramRun run(*m_folder);
    {
        const FullDisk disk;
        if (!disk.isFull())
            QSKIP("there is no limit on the size of files here");
        run.window->addSession(sessionOn(deafAddress()));
        QTRY_VERIFY2_WITH_TIMEOUT(run.said().contains(QStringLiteral("open tabs could not be saved")),
                                  qPrintable(run.said()), 30'000);
    }
    QVERIFY(!QFile::exists(path("tabs.json")));
    run.window->addSession(sessionOn(deafAddress()));
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path("tabs.json")), 30'000);
}

void TestApplication::whatOpensByItselfTakesTheTabItHad()
{
    QVERIFY(
        write(path("profiles.json"), QStringLiteral(R"({"format":"etcdscope-profiles","version":1,"profiles":[
        {"id":"11111111-2222-3333-4444-555555555555","name":"payments","endpoints":["%1"],"autoOpen":true},
        {"id":"22222222-2222-3333-4444-555555555555","name":"orders","endpoints":["%1"],"autoOpen":true},
        {"id":"33333333-2222-3333-4444-555555555555","name":"later","endpoints":["%1"]}]})")
                                         .arg(deafAddress())
                                         .toUtf8()));
    RememberedTabs tabs;
    for (const char *name : {"laptop", "later", "payments"}) {
        RememberedTab tab;
        tab.name = QLatin1String(name);
        tab.endpoints = {QStringLiteral("http://") + deafAddress()};
        tabs.tabs += tab;
    }
    tabs.tabs[1].id = QUuid(QStringLiteral("33333333-2222-3333-4444-555555555555"));
    tabs.tabs[2].id = QUuid(QStringLiteral("11111111-2222-3333-4444-555555555555"));
    QVERIFY(write(path("tabs.json"), tabs.toJson()));
    ProgramRun run(*m_folder);
    const auto names = [&run] {
        const auto *bar = run.window->findChild<QTabWidget *>(QStringLiteral("window.tabs"));
        QStringList found;
        for (int i = 0; i < bar->count(); ++i)
            found += bar->tabText(i) +
                     (qobject_cast<SessionView *>(bar->widget(i)) ? QStringLiteral("*") : QString());
        return found;
    };
    // What was in front and what opens by itself is open, once each; the rest waits until it is shown.
    const QStringList expected{QStringLiteral("laptop*"), QStringLiteral("later"),
                               QStringLiteral("payments*"), QStringLiteral("orders*")};
    QTRY_COMPARE_WITH_TIMEOUT(names(), expected, 30'000);
    run.window->showTab(1);
    QTRY_COMPARE_WITH_TIMEOUT(names().join(u' '), QStringLiteral("laptop* later* payments* orders*"), 30'000);
}

void TestApplication::thePaletteOpensConnectionsOrShowsTheirTab()
{
    QVERIFY(write(path("profiles.json"), oneConnection(deafAddress())));
    ProgramRun run(*m_folder);
    const auto menus = run.window->menuBar()->actions();
    QVERIFY(menus[5]->isEnabled()); // "Cluster" has what can be done with connections
    run.window->activateWindow();
    const auto choose = [&run] {
        run.window->findChild<QAction *>(QStringLiteral("help.palette"))->trigger();
        auto *field = run.window->findChild<QLineEdit *>(QStringLiteral("palette.field"));
        QTest::keyClicks(field, QStringLiteral("payments"));
        QTest::keyClick(field, Qt::Key_Return);
    };
    choose();
    QTRY_COMPARE(run.window->sessions().size(), 1);
    SessionView *view = run.window->sessions().first();
    run.window->showStartPage();
    QVERIFY(!run.window->currentSession());
    choose();
    QCOMPARE(run.window->currentSession(), view);
    QCOMPARE(run.window->sessions().size(), 1);
}

void TestApplication::numbersFollowTheLanguageOfTheTexts()
{
    const QLocale swiss(QLocale::German, QLocale::Switzerland);
    const QLocale british(QLocale::English, QLocale::UnitedKingdom);
    QCOMPARE(localeOfTexts(swiss, QStringLiteral("de")), swiss);
    QCOMPARE(localeOfTexts(swiss, QStringLiteral("en")).toString(48'213), QStringLiteral("48,213"));
    QCOMPARE(localeOfTexts(british, QStringLiteral("en")), british);
}

void TestApplication::buttonsAreNamedAsTheyAreShown()
{
    QVERIFY(write(path("profiles.json"), oneConnection(QStringLiteral("h"))));
    ProgramRun run(*m_folder);
    QCOMPARE(misnamedButtons(*run.window), QString());
    run.window->findChild<QAction *>(QStringLiteral("create"))->trigger();
    auto *form = run.window->findChild<QDialog *>(QStringLiteral("form"));
    QVERIFY(form);
    auto *groups = form->findChild<QTabWidget *>(QStringLiteral("form.pages"));
    for (int group = 0; group < groups->count(); ++group) {
        groups->setCurrentIndex(group);
        QCOMPARE(misnamedButtons(*form), QString());
    }
    form->findChild<QAbstractButton *>(QStringLiteral("form.import"))->click();
    const auto *import = form->findChild<QDialog *>(QStringLiteral("import"));
    QVERIFY(import);
    QCOMPARE(misnamedButtons(*import), QString());
}

ETCDSCOPE_TEST_MAIN(TestApplication, QApplication)
#include "tst_application.moc"

// SPDX-License-Identifier: Apache-2.0
#include "tests/support/shortcutconflicts.h"
#include "tests/support/testclass.h"
#include "tests/support/window/windowsupport.h"
#include "ui/widgets/messagebar.h"
#include "ui/window/frame/commandpalette.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include <QApplication>
#include <QDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QToolButton>
#include <QTreeWidget>

using namespace etcdscope;

class TestMainWindow : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void sessionTakesThePlaceOfTheStartPage();
    void lastTabGivesWayToTheStartPage();
    void onlyStartPageCannotBeClosed();
    void tabsChangeWithTheKeyboard();
    void tabsCloseWithTheKeyboard();
    void theKeyboardIsNeverLost();
    void titleAndTabNameTheSession();
    void menusFollowTheTab();
    void editMenuActsAtTheKeyboard();
    void editMenuOffersWhatDoesSomething();
    void paletteRunsActionsOfTheWindow();
    void paletteRevealsTheWorkspaceOfItsAction();
    void paletteHasEachActionOnce();
    void shortcutSheetListsThem();
    void themeIsAskedForOnce();
    void geometryAndSplittersAreRemembered();
    void noShortcutsConflict();
    void everyWidgetThatTakesFocusHasAName();

private:
    void open();
    SessionView *addSession(const QString &name = {})
    {
        return m_window->addSession(sessionOn(m_deaf, name));
    }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return m_window->findChild<QAction *>(QString::fromLatin1(id));
    }
    [[nodiscard]] QTabWidget *tabs() const
    {
        return m_window->findChild<QTabWidget *>(QStringLiteral("window.tabs"));
    }
    void press(const char *keys)
    {
        QTest::keySequence(m_window->focusWidget() ? m_window->focusWidget() : m_window.get(),
                           QKeySequence(QString::fromLatin1(keys)));
    }

    const QString m_deaf = deafAddress();
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestMainWindow::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_settings =
        std::make_unique<QSettings>(m_folder->filePath(QStringLiteral("a.ini")), QSettings::IniFormat);
    open();
}

void TestMainWindow::cleanup()
{
    m_window.reset();
}

void TestMainWindow::open()
{
    const WorkspaceSpec page{.id = "first", .title = QStringLiteral("First"), .icon = {}, .make = {}};
    m_window = std::make_unique<MainWindow>(*m_settings, std::vector{page});
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    m_window->showStartPage();
}

void TestMainWindow::sessionTakesThePlaceOfTheStartPage()
{
    QCOMPARE(tabs()->count(), 1);
    QVERIFY(!m_window->currentSession());
    SessionView *view = addSession();
    QCOMPARE(tabs()->count(), 1);
    QCOMPARE(m_window->currentSession(), view);
    QVERIFY(!m_window->startPage());
    QVERIFY(view->session().state() != Session::State::Closed);
    m_window->showStartPage();
    QCOMPARE(tabs()->count(), 2);
    SessionView *other = addSession();
    QCOMPARE(tabs()->count(), 2);
    QCOMPARE(m_window->sessions(), (QList<SessionView *>{view, other}));
}

void TestMainWindow::lastTabGivesWayToTheStartPage()
{
    QPointer<SessionView> view = addSession();
    action("file.closeTab")->trigger();
    QTRY_VERIFY(!view);
    QCOMPARE(tabs()->count(), 1);
    QVERIFY(m_window->startPage());
    QVERIFY(m_window->startPage()->isVisible());
}

void TestMainWindow::onlyStartPageCannotBeClosed()
{
    const StartPage *page = m_window->startPage();
    action("file.closeTab")->trigger();
    QCOMPARE(m_window->startPage(), page);
    QCOMPARE(tabs()->count(), 1);
}

void TestMainWindow::tabsChangeWithTheKeyboard()
{
    SessionView *first = addSession();
    SessionView *second = addSession();
    QCOMPARE(m_window->currentSession(), second);
    press("Ctrl+Tab");
    QCOMPARE(m_window->currentSession(), first);
    QVERIFY(first->isAncestorOf(m_window->focusWidget()));
    QTest::keyClick(m_window->focusWidget(), Qt::Key_Backtab, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(m_window->currentSession(), second);
}

void TestMainWindow::tabsCloseWithTheKeyboard()
{
    addSession();
    addSession();
    press("Ctrl+W");
    QTRY_COMPARE(tabs()->count(), 1);
}

/// As after signing in, which a button of a message has asked for.
void TestMainWindow::theKeyboardIsNeverLost()
{
    SessionView *view = addSession();
    view->showProblem(QStringLiteral("problem"), {});
    auto *messages = view->findChild<MessageBar *>(QStringLiteral("session.messages"));
    QPushButton *button = messages->addButton(QStringLiteral("Sign In"), QStringLiteral("test.signIn"));
    button->setFocus();
    QVERIFY(button->hasFocus());
    messages->dismiss();
    const auto *stack = view->findChild<QWidget *>(QStringLiteral("session.stack"));
    QTRY_VERIFY(stack->isAncestorOf(QApplication::focusWidget()));
}

void TestMainWindow::titleAndTabNameTheSession()
{
    addSession(QStringLiteral("staging-eu"));
    QCOMPARE(tabs()->tabText(0), QStringLiteral("staging-eu"));
    QVERIFY(m_window->windowTitle().contains(QStringLiteral("staging-eu")));
    QTRY_VERIFY(tabs()->tabToolTip(0).contains(QStringLiteral("not connected")));
    QVERIFY(tabs()->tabBar()->tabButton(0, QTabBar::LeftSide)); // its state
    m_window->showStartPage();
    QCOMPARE(m_window->windowTitle(), QStringLiteral("Etcdscope"));
}

void TestMainWindow::menusFollowTheTab()
{
    const auto menus = m_window->menuBar()->actions();
    QStringList titles;
    for (const QAction *one : menus)
        titles += ActionRegistry::plainTextOf(one);
    QCOMPARE(titles.join(u' '), QStringLiteral("File Edit View Go Key Cluster Help"));
    const auto entries = [&menus](int menu) {
        QStringList found;
        const auto actions = menus[menu]->menu()->actions();
        for (const QAction *one : actions)
            found += one->isSeparator() ? QStringLiteral("-") : ActionRegistry::plainTextOf(one);
        return found.join(u'|');
    };
    QCOMPARE(entries(0), QStringLiteral("New Connection…|Open Connection…|-|Open File…|Open Playground|-|"
                                        "Close Connection|-|Quit"));
    QVERIFY(!menus[5]->isEnabled()); // there is no cluster
    addSession();
    QCOMPARE(entries(5), QStringLiteral("Read-Only|Sign In As…|-|Update Endpoints"));
    QVERIFY(menus[5]->isEnabled());
    m_window->showStartPage();
    QCOMPARE(entries(5), QString());
    QVERIFY(!menus[5]->isEnabled());
    QCOMPARE(m_window->menuBar()->actions(), menus);
}

void TestMainWindow::editMenuActsAtTheKeyboard()
{
    auto *field = m_window->findChild<QLineEdit *>(QStringLiteral("start.endpoint"));
    field->setFocus();
    QTest::keyClicks(field, QStringLiteral("etcd"));
    action("edit.selectAll")->trigger();
    QCOMPARE(field->selectedText(), QStringLiteral("etcd"));
    action("edit.cut")->trigger();
    QCOMPARE(field->text(), QString());
    action("edit.paste")->trigger();
    QCOMPARE(field->text(), QStringLiteral("etcd"));
    action("edit.undo")->trigger();
    QCOMPARE(field->text(), QString());
}

void TestMainWindow::editMenuOffersWhatDoesSomething()
{
    QMenu *const menu = m_window->menuBar()->actions()[1]->menu();
    const auto offered = [&] {
        menu->popup(m_window->mapToGlobal(QPoint()));
        menu->hide();
        QStringList ids;
        for (const char *const id : {"edit.undo", "edit.redo", "edit.cut", "edit.paste"}) {
            if (action(id)->isEnabled())
                ids += QString::fromLatin1(id).sliced(5);
        }
        return ids.join(u' ');
    };
    auto *const field = m_window->findChild<QLineEdit *>(QStringLiteral("start.endpoint"));
    field->setFocus();
    QCOMPARE(offered(), QStringLiteral("cut paste"));
    QTest::keyClicks(field, QStringLiteral("etcd"));
    QCOMPARE(offered(), QStringLiteral("undo cut paste"));
    m_window->menuBar()->setFocus(Qt::MenuBarFocusReason); // as F10 does
    QCOMPARE(offered(), QStringLiteral("undo cut paste"));
    field->setFocus();
    action("edit.undo")->trigger();
    QCOMPARE(offered(), QStringLiteral("redo cut paste"));
    tabs()->tabBar()->setFocus();
    QCOMPARE(offered(), QString());
}

void TestMainWindow::paletteRunsActionsOfTheWindow()
{
    addSession();
    press("Ctrl+K");
    auto *palette = m_window->findChild<CommandPalette *>();
    QVERIFY(palette->isVisible());
    auto *field = palette->findChild<QLineEdit *>(QStringLiteral("palette.field"));
    QTest::keyClicks(field, QStringLiteral("open conn"));
    QTest::keyClick(field, Qt::Key_Return);
    QVERIFY(!palette->isVisible());
    QVERIFY(m_window->startPage());
}

void TestMainWindow::paletteRevealsTheWorkspaceOfItsAction()
{
    const WorkspaceSpec first{.id = "first", .title = QStringLiteral("First"), .icon = {}, .make = {}};
    m_window = std::make_unique<MainWindow>(*m_settings, std::vector{first});
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    const SessionView *view = addSession();
    const auto *table = view->findChild<QWidget *>(QStringLiteral("log.filterField"));
    QVERIFY(!table->isVisible());
    press("Ctrl+K");
    auto *field = m_window->findChild<QLineEdit *>(QStringLiteral("palette.field"));
    QTest::keyClicks(field, QStringLiteral("filter requests"));
    QTest::keyClick(field, Qt::Key_Return);
    QVERIFY(table->isVisible());
    QVERIFY(table->hasFocus());
}

void TestMainWindow::paletteHasEachActionOnce()
{
    SessionView *view = addSession();
    view->findChild<QAction *>(QStringLiteral("session.pinLog"))->setChecked(true);
    addSession();
    press("Ctrl+K");
    const auto *model = m_window->findChild<QTreeView *>(QStringLiteral("palette.list"))->model();
    QStringList texts;
    for (int row = 0; row < model->rowCount(); ++row)
        texts += model->index(row, 1).data().toString() + u'/' + model->index(row, 0).data().toString();
    QVERIFY(texts.size() > 10);
    QVERIFY(texts.contains(QStringLiteral("File/Restore Tabs at Startup (on)")));
    QVERIFY(!texts.filter(QStringLiteral("Read-Only (off)")).isEmpty());
    QCOMPARE(texts.removeDuplicates(), 0);
}

void TestMainWindow::shortcutSheetListsThem()
{
    addSession();
    press("Ctrl+/");
    auto *list = m_window->findChild<QTreeWidget *>(QStringLiteral("shortcuts.list"));
    QVERIFY(list);
    QVERIFY(list->isVisible());
    const auto shows = [list](const char *text) {
        return !list->findItems(QString::fromLatin1(text), Qt::MatchExactly | Qt::MatchRecursive, 1)
                    .isEmpty();
    };
    for (const auto *keys : {"Ctrl+Q", "Ctrl+K; Ctrl+P; Ctrl+Shift+P", "F5", "Ctrl+1", "Ctrl+/"})
        QVERIFY2(shows(keys), keys);
    QCOMPARE(namelessWidgets(*list->window()), QString());
    QTest::keyClick(list, Qt::Key_Escape);
    QTRY_VERIFY(!m_window->findChild<QTreeWidget *>(QStringLiteral("shortcuts.list")));
}

void TestMainWindow::themeIsAskedForOnce()
{
    qRegisterMetaType<ThemeChoice>();
    QSignalSpy chosen(m_window.get(), &MainWindow::themeChosen);
    m_window->setTheme(ThemeChoice::Light);
    QCOMPARE(chosen.size(), 0);
    QVERIFY(action("view.theme.light")->isChecked());
    action("view.theme.dark")->trigger();
    QCOMPARE(chosen.size(), 1);
    QCOMPARE(chosen[0][0].value<ThemeChoice>(), ThemeChoice::Dark);
    QVERIFY(!action("view.theme.light")->isChecked());
}

void TestMainWindow::geometryAndSplittersAreRemembered()
{
    m_window->resize(777, 555);
    SessionView *view = addSession();
    view->findChild<QAction *>(QStringLiteral("session.pinLog"))->setChecked(true);
    auto *splitter = view->findChild<QSplitter *>(QStringLiteral("log.sideSplitter"));
    splitter->setSizes({200, 100});
    const QList<int> sizes = splitter->sizes();
    m_window->close();
    open();
    QCOMPARE(m_window->size(), QSize(777, 555));
    view = addSession();
    view->findChild<QAction *>(QStringLiteral("session.pinLog"))->setChecked(true);
    QCOMPARE(view->findChild<QSplitter *>(QStringLiteral("log.sideSplitter"))->sizes(), sizes);
}

void TestMainWindow::noShortcutsConflict()
{
    addSession();
    addSession()->findChild<QAction *>(QStringLiteral("session.pinLog"))->setChecked(true);
    QStringList found;
    for (const auto &[one, other] : shortcutcheck::conflictsIn(m_window->actions()))
        found += one->objectName() + u' ' + other->objectName();
    QCOMPARE(found, QStringList());
}

void TestMainWindow::everyWidgetThatTakesFocusHasAName()
{
    QCOMPARE(namelessWidgets(*m_window), QString());
    QCOMPARE(misnamedButtons(*m_window), QString());
    addSession();
    QCOMPARE(namelessWidgets(*m_window), QString());
    QCOMPARE(misnamedButtons(*m_window), QString());
    press("Ctrl+K");
    QCOMPARE(namelessWidgets(*m_window), QString());
}

ETCDSCOPE_TEST_MAIN(TestMainWindow, QApplication)
#include "tst_mainwindow.moc"

// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/mainwindow.h"

#include "core/connections/session/session.h"
#include "core/connections/session/signedout.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/systemkeys.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/aboutdialog.h"
#include "ui/window/frame/alertbutton.h"
#include "ui/window/frame/commandpalette.h"
#include "ui/window/frame/editoractions.h"
#include "ui/window/frame/focusactions.h"
#include "ui/window/frame/keyboardkeeper.h"
#include "ui/window/frame/lockbutton.h"
#include "ui/window/frame/mainmenus.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionstatus.h"
#include "ui/window/frame/sessiontab.h"
#include "ui/window/frame/sessiontabs.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/shortcutdialog.h"
#include "ui/window/frame/startpage.h"
#include "ui/window/frame/tabpagekeys.h"
#include "ui/workspace/menusection.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/workspace.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QCloseEvent>
#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QMenu>
#include <QMenuBar>
#include <QScreen>
#include <QSettings>
#include <QShortcut>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

constexpr int layoutVersion = 1;
constexpr QLatin1String restoreSetting("window/restoreSessions");

} // namespace

MainWindow::MainWindow(QSettings &settings, std::vector<WorkspaceSpec> workspaces, QWidget *parent)
    : QMainWindow(parent)
    , m_settings(settings)
    , m_workspaces(std::move(workspaces))
    , m_openTabs(new OpenTabs(this))
    , m_tabs(new SessionTabs(this))
    , m_corner(new QWidget(m_tabs))
    , m_lock(new LockButton(m_corner))
    , m_palette(nullptr)
{
    installAccessibility();
    setObjectName(QStringLiteral("window"));
    buildTabs();
    followOpenTabs();
    buildMenus();
    m_palette = new CommandPalette(this);
    connect(m_palette, &CommandPalette::chosen, this, [](QAction *action) { action->trigger(); });
    connect(m_palette, &CommandPalette::foundChosen, this, &MainWindow::revealFinder);
    new KeyboardKeeper(*this);
    restoreWindow();
    tabChanged();
}

MainWindow::~MainWindow()
{
    m_tabs->disconnect(this);
    m_openTabs->setSessions({});
    // Their actions are unregistered while the registry is still there.
    delete m_tabs;
}

SessionView *MainWindow::addSession(std::unique_ptr<Session> session, RestoredPage *restored)
{
    return addView(makeView(std::move(session)), restored);
}

SessionView *MainWindow::makeView(std::unique_ptr<Session> session)
{
    return new SessionView(*m_openTabs, std::move(session), m_workspaces, m_actions, m_settings, m_tabs);
}

SessionView *MainWindow::addView(SessionView *view, RestoredPage *restored)
{
    QWidget *inFront = m_tabs->currentWidget();
    const bool comesForward = !restored || !inFront || inFront == restored || inFront == m_startPage;
    const QWidget *replaced = restored ? restored : inFront == m_startPage ? inFront : nullptr;
    const int place = replaced ? m_tabs->indexOf(replaced) : m_tabs->count();
    insertView(place, view);
    if (comesForward)
        m_tabs->setCurrentWidget(view);
    if (comesForward && m_startPage)
        removeTab(m_startPage);
    if (restored)
        removeTab(restored);
    updateTab(view);
    view->session().open();
    if (comesForward)
        view->focusFirst();
    emit tabsChanged();
    return view;
}

SessionView *MainWindow::replaceSession(SessionView *former, std::unique_ptr<Session> session)
{
    const bool isInFront = m_tabs->currentWidget() == former;
    SessionView *view = insertView(m_tabs->indexOf(former), makeView(std::move(session)));
    if (isInFront)
        m_tabs->setCurrentWidget(view);
    removeTab(former);
    updateTab(view);
    view->session().open();
    if (isInFront)
        view->focusFirst();
    return view;
}

void MainWindow::replaceTab(SessionView &former, SessionView &next)
{
    m_tabs->bar().moveTab(m_tabs->indexOf(&next), m_tabs->indexOf(&former));
    if (m_tabs->currentWidget() == &former)
        m_tabs->setCurrentWidget(&next);
    confirmLoss({&former}, [this, tab = QPointer<QWidget>(&former)] {
        if (tab)
            removeTab(tab);
    });
}

SessionView *MainWindow::insertView(int place, SessionView *view)
{
    view->showWorkspace(view->currentWorkspace()); // a snapshot may have no page yet
    m_tabs->insertTab(place, view, withPlainAmpersands(view->name()));
    m_tabs->addMark(view, view->session().settings().environment);
    m_tabs->addCloseButton(view);
    connect(&m_tabs->alertButton(view), &AlertButton::clicked, view, [this, view] {
        m_tabs->setCurrentWidget(view);
        if (isSignedOut(view->session()))
            emit view->loginRequested();
        else
            view->status().showFindings();
    });
    connect(view, &SessionView::summaryChanged, this, [this, view] { updateTab(view); });
    connect(view, &SessionView::actionsChanged, this, &MainWindow::fillMenus);
    return view;
}

RestoredPage *MainWindow::addRestored(const QString &name, const Environment &environment)
{
    auto *page = new RestoredPage(name, m_tabs);
    const QSignalBlocker quiet(m_tabs); // one that is the first is no more shown than the others
    m_tabs->addTab(page, withPlainAmpersands(name));
    m_tabs->addMark(page, environment);
    m_tabs->bar().setAccessibleTabName(m_tabs->indexOf(page), tabText(name, environment));
    m_tabs->addCloseButton(page);
    return page;
}

void MainWindow::addPage(QWidget *page, const QString &title)
{
    m_tabs->addTab(page, withPlainAmpersands(title));
    m_tabs->addCloseButton(page);
    m_tabs->setCurrentWidget(page);
    if (m_startPage)
        removeTab(m_startPage);
    page->setFocus();
}

QWidget *MainWindow::currentTab() const
{
    return m_tabs->currentWidget();
}

QList<QWidget *> MainWindow::tabs() const
{
    QList<QWidget *> found;
    for (int i = 0; i < m_tabs->count(); ++i)
        found.append(m_tabs->widget(i));
    return found;
}

void MainWindow::showTab(int index)
{
    m_tabs->setCurrentIndex(index);
    tabChanged(); // also when it was the current one already
}

StartPage *MainWindow::showStartPage()
{
    if (!m_startPage) {
        m_startPage = new StartPage(m_tabs);
        m_tabs->addTab(m_startPage, tr("Start", "the tab of the start page"));
        m_tabs->addCloseButton(m_startPage);
        connect(m_startPage, &StartPage::openRequested, this, &MainWindow::openRequested);
        connect(m_startPage, &StartPage::playgroundRequested, this, &MainWindow::playgroundRequested);
        connect(m_startPage, &StartPage::playgroundCancelled, this, &MainWindow::playgroundCancelled);
        connect(m_startPage, &StartPage::fileRequested, this, &MainWindow::fileRequested);
        emit startPageMade(m_startPage);
        fillMenus(); // with the actions of its parts
    }
    m_tabs->setCurrentWidget(m_startPage);
    m_startPage->focusFirst();
    return m_startPage;
}

StartPage *MainWindow::startPage() const
{
    return m_startPage;
}

SessionView *MainWindow::currentSession() const
{
    return qobject_cast<SessionView *>(m_tabs->currentWidget());
}

QList<SessionView *> MainWindow::sessions() const
{
    QList<SessionView *> found;
    for (int i = 0; i < m_tabs->count(); ++i) {
        if (auto *view = qobject_cast<SessionView *>(m_tabs->widget(i)))
            found.append(view);
    }
    return found;
}

void MainWindow::bringToFront(SessionView *view)
{
    m_tabs->setCurrentWidget(view);
    view->focusFirst();
}

void MainWindow::setTheme(ThemeChoice theme)
{
    const auto themes = m_themes->actions();
    for (QAction *action : themes)
        action->setChecked(action->data().toInt() == int(theme));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_mayClose || ClosingLoss::of(sessions()).isNothing()) {
        emit closing();
        saveLayout();
        event->accept();
        return;
    }
    event->ignore();
    confirmLoss(sessions(), [this] {
        m_mayClose = true;
        close();
    });
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange) {
        const auto views = sessions();
        for (SessionView *view : views)
            updateTab(view);
    }
    QMainWindow::changeEvent(event);
}

void MainWindow::buildTabs()
{
    m_tabs->setObjectName(QStringLiteral("window.tabs"));
    m_tabs->setAccessibleName(tr("Sessions"));
    m_tabs->tabBar()->setObjectName(QStringLiteral("window.tabBar"));
    m_tabs->tabBar()->setAccessibleName(tr("Sessions"));
    m_tabs->setDocumentMode(true);
    m_tabs->setMovable(true);
    m_tabs->setElideMode(Qt::ElideMiddle);
    QHBoxLayout *const corner = newRow(m_corner, styleSpacing);
    corner->addWidget(m_lock);
    m_tabs->setCornerWidget(m_corner, Qt::TopRightCorner);
    setCentralWidget(m_tabs);
    connect(m_tabs, &QTabWidget::currentChanged, this, &MainWindow::tabChanged);
    connect(m_tabs, &SessionTabs::closeRequested, this, &MainWindow::closeTab);
    connect(&m_tabs->bar(), &QTabBar::tabCloseRequested, this, &MainWindow::closeTab);
    connect(&m_tabs->bar(), &SessionTabBar::menuRequested, this, &MainWindow::showTabMenu);
    connect(&m_tabs->bar(), &SessionTabBar::keysDraggedOver, this, [this] {
        if (SessionView *const view = currentSession())
            view->showWorkspace("keys");
    });
}

void MainWindow::followOpenTabs()
{
    connect(this, &MainWindow::tabsChanged, m_openTabs, [this] {
        QList<Session *> open;
        for (SessionView *const view : sessions())
            open += &view->session();
        m_openTabs->setSessions(open);
    });
    connect(m_openTabs, &OpenTabs::tabRequested, this, [this](const Session &session) {
        for (SessionView *const view : sessions()) {
            if (&view->session() == &session)
                m_tabs->setCurrentWidget(view);
        }
    });
    connect(m_openTabs, &OpenTabs::navigationRequested, this,
            [this](const Session &session, const Destination &to) {
                for (SessionView *const view : sessions()) {
                    if (&view->session() != &session)
                        continue;
                    m_tabs->setCurrentWidget(view);
                    view->showWorkspace(pageOf(to));
                    view->focusFirst();
                    if (Workspace *const workspace = view->workspace(pageOf(to)))
                        workspace->showItem(to);
                }
            });
    connect(m_openTabs, &OpenTabs::warningFound, this, [this](const QString &text) {
        if (SessionView *const view = currentSession())
            view->messages().show("otherTab", {.severity = Severity::Warning, .text = text});
    });
    connect(m_openTabs, &OpenTabs::problemFound, this, [this](const QString &text) {
        if (SessionView *const view = currentSession())
            view->showProblem(text, {});
        else
            showStartPage()->showProblem(text);
    });
}

void MainWindow::addCornerButton(QWidget &button, const SessionView &view)
{
    static_cast<QBoxLayout *>(m_corner->layout())->insertWidget(0, &button);
    setTabOrder(m_lock, &button);
    setTabOrder(&button, m_lock);
    const auto follow = [this, &button, shown = &view] { button.setVisible(currentSession() == shown); };
    connect(this, &MainWindow::tabsChanged, &button, follow);
    follow();
}

void MainWindow::closeTab(int index)
{
    QPointer<QWidget> tab = m_tabs->widget(index);
    auto *view = qobject_cast<SessionView *>(tab);
    confirmLoss(view ? QList<SessionView *>{view} : QList<SessionView *>{}, [this, tab] {
        if (!tab)
            return;
        emit tabClosing(tab);
        removeTab(tab);
    });
}

/// An open key keeps its connection open even if another page or key space is in front. The key's page then
/// comes to the front, as for any chosen action.
void MainWindow::closeKeyOrTab()
{
    const SessionView *const view = currentSession();
    QList<QAction *> actions = reachableActions();
    if (view)
        actions += m_actions.actionsIn(*view);
    const auto closeKey = std::ranges::find_if(actions, [](const QAction *action) {
        return ActionRegistry::sectionOf(action) == MenuSection::CloseKey && action->isEnabled();
    });
    closeKey == actions.end() ? closeTab(m_tabs->currentIndex()) : (*closeKey)->trigger();
}

void MainWindow::removeTab(QWidget *tab)
{
    if (auto *view = qobject_cast<SessionView *>(tab))
        view->saveLayout();
    const bool isStart = tab == m_startPage;
    if (isStart && m_tabs->count() == 1)
        return; // the window always has somewhere to go from
    if (isStart) {
        m_startPage = nullptr;
        emit playgroundCancelled();
    }
    m_tabs->removeTab(m_tabs->indexOf(tab));
    tab->deleteLater();
    if (m_tabs->count() == 0)
        showStartPage();
    emit tabsChanged();
}

void MainWindow::tabChanged()
{
    fillMenus();
    updateTitle();
    m_lock->follow(currentSession());
    emit tabsChanged();
    if (SessionView *view = currentSession())
        view->focusFirst();
    else if (auto *page = qobject_cast<RestoredPage *>(m_tabs->currentWidget()))
        QMetaObject::invokeMethod(page, &RestoredPage::request, Qt::QueuedConnection); // puts itself aside
}

void MainWindow::updateTab(SessionView *view)
{
    if (m_tabs->indexOf(view) < 0)
        return;
    m_tabs->updateSession(*view);
    updateTitle();
}

void MainWindow::updateTitle()
{
    SessionView *const view = currentSession();
    const QString name = view ? tabText(view->name(), view->session().settings().environment)
                         : currentTab() != m_startPage
                             ? withoutMnemonic(m_tabs->tabText(m_tabs->currentIndex()))
                             : QString();
    setWindowTitle(name.isEmpty() ? QStringLiteral("Etcdscope")
                                  : tr("%1 - Etcdscope", "a session").arg(name));
}

/// With a single connection, the user means the tabs of its keys.
void MainWindow::stepTab(int step)
{
    const int count = m_tabs->count();
    if (count == 1) {
        const QByteArray id = step > 0 ? "keys.nextTab" : "keys.previousTab";
        for (QAction *const action : reachableActions()) {
            if (ActionRegistry::idOf(action) == id && action->isEnabled())
                return action->trigger();
        }
    }
    m_tabs->setCurrentIndex((m_tabs->currentIndex() + step + count) % count);
}

void MainWindow::openPalette()
{
    prepareActions();
    QList<QAction *> actions = reachableActions();
    actions.removeIf([](const QAction *action) { return ActionRegistry::idOf(action) == "help.palette"; });
    QList<Finder *> finders = m_finders;
    const SessionView *view = currentSession();
    const auto workspaces = view ? view->workspaces() : QList<Workspace *>();
    for (const Workspace *workspace : workspaces) {
        if (Finder *finder = workspace->finder())
            finders.append(finder);
    }
    m_palette->open(actions, finders);
}

void MainWindow::revealFinder(const Finder *finder)
{
    if (SessionView *view = currentSession())
        view->reveal(qobject_cast<QWidget *>(finder->parent()));
}

void MainWindow::openShortcuts()
{
    m_focusActions->resetUndoAndRedo();
    auto *sheet = new ShortcutDialog(reachableActions(), this);
    sheet->open();
}

void MainWindow::saveLayout()
{
    m_settings.setValue(QStringLiteral("window/geometry"), saveGeometry());
    m_settings.setValue(QStringLiteral("window/state"), saveState(layoutVersion));
    const auto views = sessions();
    for (SessionView *view : views)
        view->saveLayout();
}

void MainWindow::restoreWindow()
{
    // What the window manager puts around a window is not known before it is shown.
    const QSize space = screen()->availableSize() - QSize(16, 64);
    resize(QSize(1280, 800).boundedTo(space));
    restoreGeometry(m_settings.value(QStringLiteral("window/geometry")).toByteArray());
    restoreState(m_settings.value(QStringLiteral("window/state")).toByteArray(), layoutVersion);
}

void MainWindow::confirmLoss(const QList<SessionView *> &views, const std::function<void()> &proceed)
{
    QList<SessionView *> staying = sessions();
    staying.removeIf([&views](SessionView *view) { return views.contains(view); });
    etcdscope::confirmLoss(this, views, staying, proceed);
}

void MainWindow::buildMenus()
{
    m_menus = new MainMenus(*menuBar(), this);
    connect(m_menus, &MainMenus::aboutToShow, this, [this] {
        prepareActions();
        fillMenus();
    });
    addFileActions();
    m_focusActions = new FocusActions(*this, *m_tabs, m_actions);
    m_editorActions = new EditorActions(*this, m_actions, m_settings);
    addViewActions();
    addHelpActions();
    addContextMenuKey();
}

void MainWindow::showTabMenu(int index, const QPoint &globalPosition)
{
    QWidget *const tab = m_tabs->widget(index);
    auto *const menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("connectionTabMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    if (auto *const view = qobject_cast<SessionView *>(tab)) {
        m_tabs->setCurrentWidget(view); // its commands ask and answer there
        menu->addActions(view->tabActions());
        menu->addSeparator();
    }
    QAction *const closeAction =
        menu->addAction(tr("&Close"), tab, [this, tab] { closeTab(m_tabs->indexOf(tab)); });
    closeAction->setEnabled(tab != m_startPage || m_tabs->count() > 1);
    menu->popup(globalPosition);
}

void MainWindow::addFileActions()
{
    const auto add = [this](const char *id, const QString &text, MenuSection section,
                            const QKeySequence &keys = {}) {
        return addWindowAction(id, text, tr("File"), section, keys);
    };
    // The start page has its own action with this id, and with Ctrl+N, which makes a key in other tabs.
    QAction *create = add("connections.create", tr("&New Connection…"), MenuSection::Open);
    QAction *open = add("file.open", tr("&Open Connection…"), MenuSection::Open, Qt::CTRL | Qt::Key_O);
    QAction *file =
        add("file.openFile", tr("Open &File…"), MenuSection::OpenFile, Qt::CTRL | Qt::SHIFT | Qt::Key_O);
    QAction *playground = add("file.playground", tr("Open &Playground"), MenuSection::Playground);
    QAction *closeTab = m_actions.add(this, {.id = "file.closeTab",
                                             .text = tr("Close Connec&tion"),
                                             .group = tr("File"),
                                             .shortcuts = {Qt::CTRL | Qt::SHIFT | Qt::Key_W},
                                             .context = Qt::WindowShortcut,
                                             .section = MenuSection::CloseConnection,
                                             .terms = {tr("Close Tab")}});
    closeTab->setAutoRepeat(false);
    auto *const closeKey = new QShortcut(this);
    closeKey->setKeys({Qt::CTRL | Qt::Key_W, Qt::CTRL | Qt::Key_F4});
    closeKey->setAutoRepeat(false); // a key that is held down must not run through to the connection
    connect(closeKey, &QShortcut::activated, this, &MainWindow::closeKeyOrTab);
    // As in a browser. On the start page, Ctrl+T tests a connection.
    auto *const newTab = new QShortcut(Qt::CTRL | Qt::Key_T, this);
    newTab->setEnabled(false);
    connect(this, &MainWindow::tabsChanged, newTab,
            [this, newTab] { newTab->setEnabled(currentSession() != nullptr); });
    connect(newTab, &QShortcut::activated, open, &QAction::trigger);
    // Settings has a check box for this one, so it is in no menu.
    m_restores = add("file.restoreSessions", tr("&Restore Tabs at Startup"), MenuSection::Other);
    m_restores->setCheckable(true);
    m_restores->setChecked(m_settings.value(restoreSetting, true).toBool());
    connect(m_restores, &QAction::toggled, this,
            [this](bool restores) { m_settings.setValue(restoreSetting, restores); });
    QAction *quit = add("file.quit", tr("&Quit"), MenuSection::Quit, Qt::CTRL | Qt::Key_Q);
    quit->setMenuRole(QAction::QuitRole);
    connect(create, &QAction::triggered, this, &MainWindow::newConnectionRequested);
    connect(open, &QAction::triggered, this, &MainWindow::showStartPage);
    connect(file, &QAction::triggered, this, &MainWindow::fileRequested);
    connect(playground, &QAction::triggered, this, [this] {
        showStartPage();
        emit playgroundRequested();
    });
    connect(closeTab, &QAction::triggered, this, [this] { this->closeTab(m_tabs->currentIndex()); });
    connect(quit, &QAction::triggered, this, &QWidget::close);

    QToolButton &addTab = m_tabs->addButton();
    addTab.setObjectName(QStringLiteral("window.addTab"));
    addTab.setAccessibleName(tr("Open Connection…"));
    addTab.setToolTip(open->toolTip());
    connect(&addTab, &QToolButton::clicked, open, &QAction::trigger);
}

void MainWindow::addViewActions()
{
    const auto add = [this](const char *id, const QString &text, const QKeySequence &keys) {
        return addWindowAction(id, text, tr("View"), MenuSection::OtherTab, keys);
    };
    QAction *next = add("view.nextTab", tr("&Next Tab"), systemkeys::nextTab);
    QAction *previous = add("view.previousTab", tr("&Previous Tab"), systemkeys::previousTab);
    connect(next, &QAction::triggered, this, [this] { stepTab(1); });
    connect(previous, &QAction::triggered, this, [this] { stepTab(-1); });
    new TabPageKeys(*this, *m_tabs, *next, *previous);

    m_themes = new QActionGroup(this);
    const std::array<std::tuple<const char *, QString, ThemeChoice>, 4> choices{{
        {"view.theme.automatic", tr("&Automatic"), ThemeChoice::Automatic},
        {"view.theme.light", tr("&Light"), ThemeChoice::Light},
        {"view.theme.dark", tr("&Dark"), ThemeChoice::Dark},
        {"view.theme.system", tr("&System Colors"), ThemeChoice::System},
    }};
    for (const auto &[id, text, theme] : choices) {
        QAction *action = addWindowAction(id, text, tr("View"), MenuSection::Theme, {});
        action->setCheckable(true);
        action->setData(int(theme));
        m_themes->addAction(action);
    }
    connect(m_themes, &QActionGroup::triggered, this,
            [this](const QAction *action) { emit themeChosen(ThemeChoice(action->data().toInt())); });
}

void MainWindow::addHelpActions()
{
    const auto add = [this](const char *id, const QString &text, MenuSection section,
                            const QKeySequence &keys = {}) {
        return addWindowAction(id, text, tr("Help"), section, keys);
    };
    QAction *palette = add("help.palette", tr("Command &Palette"), MenuSection::Help, Qt::CTRL | Qt::Key_K);
    palette->setShortcuts({palette->shortcut(), Qt::CTRL | Qt::Key_P, Qt::CTRL | Qt::SHIFT | Qt::Key_P});
    QAction *shortcuts = add("help.shortcuts", tr("&Shortcuts"), MenuSection::Help, Qt::CTRL | Qt::Key_Slash);
    QAction *about = add("help.about", tr("&About Etcdscope"), MenuSection::About);
    about->setMenuRole(QAction::AboutRole);
    connect(palette, &QAction::triggered, this, &MainWindow::openPalette);
    connect(shortcuts, &QAction::triggered, this, &MainWindow::openShortcuts);
    connect(about, &QAction::triggered, this, [this] { (new AboutDialog(this))->open(); });
}

QAction *MainWindow::addWindowAction(const char *id, const QString &text, const QString &group,
                                     MenuSection section, const QKeySequence &keys)
{
    return m_actions.add(this, {.id = id,
                                .text = text,
                                .group = group,
                                .shortcuts = keys.isEmpty() ? QList<QKeySequence>() : QList{keys},
                                .context = Qt::WindowShortcut,
                                .section = section});
}

/// Shift+F10 does what the Menu key does. Only Windows provides that by itself.
void MainWindow::addContextMenuKey()
{
#ifndef Q_OS_WIN
    connect(new QShortcut(Qt::SHIFT | Qt::Key_F10, this), &QShortcut::activated, this, [this] {
        QWidget *const focus = focusWidget();
        if (!focus)
            return;
        const QPoint place = focus->inputMethodQuery(Qt::ImCursorRectangle).toRect().center();
        QContextMenuEvent event(QContextMenuEvent::Keyboard, place, focus->mapToGlobal(place));
        QCoreApplication::sendEvent(focus, &event);
    });
#endif
}

/// Call this before the actions are shown.
void MainWindow::prepareActions()
{
    m_actions.prepareListing();
    m_editorActions->updateAvailability();
    m_focusActions->updateAvailability();
}

QList<QAction *> MainWindow::reachableActions() const
{
    return actionsReachableFrom(currentTab(), *this, m_actions);
}

void MainWindow::fillMenus()
{
    m_menus->fill(reachableActions());
}

} // namespace etcdscope

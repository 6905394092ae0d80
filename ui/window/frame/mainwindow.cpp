// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/mainwindow.h"

#include "core/connections/session/session.h"
#include "core/connections/session/signedout.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/alertbutton.h"
#include "ui/window/frame/commandpalette.h"
#include "ui/window/frame/keyboardkeeper.h"
#include "ui/window/frame/lockbutton.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionstatus.h"
#include "ui/window/frame/sessiontab.h"
#include "ui/window/frame/sessiontabs.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/shortcutdialog.h"
#include "ui/window/frame/startpage.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/workspace.h"

#include <QActionGroup>
#include <QApplication>
#include <QBoxLayout>
#include <QCloseEvent>
#include <QMenuBar>
#include <QScreen>
#include <QSettings>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

constexpr int layoutVersion = 1;

TabEnd &tabEnd(const SessionTabs &tabs, int index)
{
    return *static_cast<TabEnd *>(tabs.bar().tabButton(index, QTabBar::RightSide));
}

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
    addMark(view, view->session().settings().environment);
    addCloseButton(view);
    connect(&tabEnd(*m_tabs, m_tabs->indexOf(view)).alertButton(), &AlertButton::clicked, view, [this, view] {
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
    addMark(page, environment);
    m_tabs->bar().setAccessibleTabName(m_tabs->indexOf(page), tabText(name, environment));
    addCloseButton(page);
    return page;
}

void MainWindow::addPage(QWidget *page, const QString &title)
{
    m_tabs->addTab(page, withPlainAmpersands(title));
    addCloseButton(page);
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
        addCloseButton(m_startPage);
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
    const int index = m_tabs->indexOf(view);
    if (index < 0)
        return;
    const Alert alert = isSignedOut(view->session()) ? Alert{.severity = Severity::Critical,
                                                             .word = tr("Signed out"),
                                                             .summary = view->summary().detail,
                                                             .detail = view->summary().detail}
                                                     : view->summary().alert;
    static_cast<TabMark *>(m_tabs->bar().tabButton(index, QTabBar::LeftSide))
        ->setState(view->summary().level, alert.severity);
    const bool isResized = tabEnd(*m_tabs, index).setAlert(alert);
    const QString name = view->name();
    const QString label = withPlainAmpersands(name);
    if (m_tabs->tabText(index) != label || isResized) { // compared, because a new text lays out all tabs
        m_tabs->setTabText(index, label);
        nameCloseButton(index);
    }
    m_tabs->bar().setAccessibleTabName(index, tabText(name, view->session().settings().environment));
    const QString state = tr("%1: %2", "a session and its state").arg(name, view->summary().state);
    m_tabs->setTabToolTip(index, plainToolTip(alert ? state + u'\n' + alert.summary : state));
    updateTitle();
}

void MainWindow::addMark(QWidget *tab, const Environment &environment)
{
    m_tabs->bar().setTabButton(m_tabs->indexOf(tab), QTabBar::LeftSide,
                               new TabMark(environment, &m_tabs->bar()));
}

void MainWindow::addCloseButton(QWidget *tab)
{
    auto *const end = new TabEnd(m_tabs->tabBar());
    connect(&end->closeButton(), &QToolButton::clicked, tab, [this, tab] { closeTab(m_tabs->indexOf(tab)); });
    m_tabs->tabBar()->setTabButton(m_tabs->indexOf(tab), QTabBar::RightSide, end);
    nameCloseButton(m_tabs->indexOf(tab));
}

void MainWindow::nameCloseButton(int index)
{
    QToolButton *const button = &tabEnd(*m_tabs, index).closeButton();
    button->setAccessibleName(tr("Close %1", "a tab").arg(withoutMnemonic(m_tabs->tabText(index))));
    button->setToolTip(plainToolTip(button->accessibleName()));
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
    resetUndoAction(SharedCommand::Undo);
    resetUndoAction(SharedCommand::Redo);
    auto *sheet = new ShortcutDialog(reachableActions(), this);
    sheet->open();
}

QList<QAction *> MainWindow::reachableActions() const
{
    QList<QAction *> found;
    QHash<QByteArray, qsizetype> places; // in `found`, by id
    const QWidget *current = m_tabs->currentWidget();
    const auto *view = currentSession();
    const auto actions = m_actions.actions();
    for (QAction *action : actions) {
        const auto *owner = qobject_cast<QWidget *>(action->parent());
        const bool here = owner == this || (current && (owner == current || current->isAncestorOf(owner)));
        // Two key spaces have the same actions: those of the open one are meant. The log can be shown twice
        // with the same actions: those on the screen are meant.
        if (!here || (view && !view->isInFront(*owner)))
            continue;
        if (const qsizetype place = places.value(ActionRegistry::idOf(action), -1); place < 0) {
            places.insert(ActionRegistry::idOf(action), found.size());
            found.append(action);
        } else if (found[place]->parent() == this || owner->isVisible()) {
            found[place] = action; // a tab's action also takes the place of the window's
        }
    }
    std::multimap<MenuSection, QAction *> inMenuOrder; // sorting would look each section up many times
    for (QAction *action : std::as_const(found))
        inMenuOrder.emplace(ActionRegistry::sectionOf(action), action);
    std::ranges::transform(inMenuOrder, found.begin(), [](const auto &entry) { return entry.second; });
    return found;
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
    etcdscope::confirmLoss(this, views, proceed);
}

} // namespace etcdscope

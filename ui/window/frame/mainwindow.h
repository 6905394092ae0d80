// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/endpointset.h"
#include "ui/text/themechoice.h"
#include "ui/window/frame/closing.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspacespec.h"

#include <QAction>
#include <QMainWindow>
#include <QPointer>

#include <memory>
#include <vector>

class QActionGroup;
class QSettings;

namespace etcdscope {

class CommandPalette;
class EditorActions;
class Finder;
class FocusActions;
class LockButton;
class MainMenus;
class OpenTabs;
class RestoredPage;
class SessionTabs;
class SessionView;
class StartPage;
struct Environment;

/// The main window: sessions in tabs, menus and the command palette. It knows nothing about keys or clusters;
/// everything about a session is in its SessionView.
class MainWindow final : public QMainWindow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MainWindow)

public:
    /// `settings` is borrowed and must outlive the window. Every session gets all `workspaces`.
    MainWindow(QSettings &settings, std::vector<WorkspaceSpec> workspaces, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Shows a session in a new tab, in front. The tab replaces the start page, if there is one. With
    /// `restored`, the session replaces that page instead, and stays in the background if the user has gone
    /// to another tab.
    SessionView *addSession(std::unique_ptr<Session> session, RestoredPage *restored = nullptr);
    /// addSession() in two steps, between which the view's pages can be made in other turns of the event
    /// loop. Until addView(), the view is hidden and in no tab. The window owns it.
    [[nodiscard]] SessionView *makeView(std::unique_ptr<Session> session);
    SessionView *addView(SessionView *view, RestoredPage *restored = nullptr);

    /// Shows a session in place of `former`, which is closed without a question.
    SessionView *replaceSession(SessionView *former, std::unique_ptr<Session> session);

    /// Moves `next` to the place of `former`, and closes that after confirmLoss().
    void replaceTab(SessionView &former, SessionView &next);

    /// Adds a tab in the background for a session of an earlier run. The session is requested when the user
    /// first shows the tab.
    RestoredPage *addRestored(const QString &name, const Environment &environment);
    /// Takes a page that is no session, and shows it in a new tab, in front. It replaces the start page.
    void addPage(QWidget *page, const QString &title);
    [[nodiscard]] QWidget *currentTab() const;
    /// Returns sessions and all pages, in the order of their tabs.
    [[nodiscard]] QList<QWidget *> tabs() const;
    void showTab(int index);
    /// Whether the user wants the tabs to be restored at the next start.
    [[nodiscard]] bool restoresSessions() const { return m_restores->isChecked(); }

    /// Shows the start page in front, and creates it if there is none.
    StartPage *showStartPage();
    [[nodiscard]] StartPage *startPage() const;

    /// Null while a page that is no session is in front.
    [[nodiscard]] SessionView *currentSession() const;
    [[nodiscard]] QList<SessionView *> sessions() const;
    void bringToFront(SessionView *view);
    /// Shows `button` beside the tabs while `view` is in front. The window becomes its parent.
    void addCornerButton(QWidget &button, const SessionView &view);
    /// Lets the command palette find these things too. `finder` is borrowed and must outlive the window.
    void addFinder(Finder *finder) { m_finders.append(finder); }
    /// Asks the user whether unsaved edits may be lost, operations ended and locks released. Calls `proceed`
    /// if the user agrees, perhaps at once.
    void confirmLoss(const QList<SessionView *> &views, const std::function<void()> &proceed);

    [[nodiscard]] ActionRegistry &actions() { return m_actions; }
    [[nodiscard]] OpenTabs &openTabs() const { return *m_openTabs; }

    /// Sets the selected theme in the menu. Does not emit themeChosen().
    void setTheme(ThemeChoice theme);

signals:
    void openRequested(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    void newConnectionRequested();
    void playgroundRequested();
    void playgroundCancelled();
    /// The user wants to choose a file to open.
    void fileRequested();
    /// Emitted for every new start page, so that others can add their parts to it.
    void startPageMade(etcdscope::StartPage *page);
    void themeChosen(etcdscope::ThemeChoice theme);
    /// Tabs were added or removed, or another tab is in front.
    void tabsChanged();
    /// The user is closing this tab, which still exists. Not emitted for a tab that another one replaces.
    void tabClosing(QWidget *tab);
    /// The window is about to close; all tabs still exist.
    void closing();

protected:
    void closeEvent(QCloseEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void buildTabs();
    void followOpenTabs();
    void buildMenus();
    void addFileActions();
    void addViewActions();
    void addHelpActions();
    QAction *addWindowAction(const char *id, const QString &text, const QString &group, MenuSection section,
                             const QKeySequence &keys);
    void fillMenus();
    void addContextMenuKey();
    void showTabMenu(int index, const QPoint &globalPosition);
    void prepareActions();
    void closeTab(int index);
    void closeKeyOrTab();
    SessionView *insertView(int place, SessionView *view);
    void removeTab(QWidget *tab);
    void tabChanged();
    void updateTab(SessionView *view);
    void updateTitle();
    void stepTab(int step);
    void openPalette();
    void revealFinder(const Finder *finder);
    void openShortcuts();
    [[nodiscard]] QList<QAction *> reachableActions() const;
    void saveLayout();
    void restoreWindow();

    QSettings &m_settings;
    const std::vector<WorkspaceSpec> m_workspaces;
    ActionRegistry m_actions;
    OpenTabs *m_openTabs;
    SessionTabs *m_tabs;
    QWidget *m_corner;  // beside the tabs
    LockButton *m_lock; // for the session in front
    CommandPalette *m_palette;
    QList<Finder *> m_finders;
    QPointer<StartPage> m_startPage;
    MainMenus *m_menus = nullptr;
    FocusActions *m_focusActions = nullptr;
    EditorActions *m_editorActions = nullptr;
    QActionGroup *m_themes = nullptr;
    QAction *m_restores = nullptr;
    bool m_mayClose = false;
};

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
//
// The menus of the main window.
#include "ui/widgets/accessibility/systemkeys.h"
#include "ui/window/frame/aboutdialog.h"
#include "ui/window/frame/editoractions.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessiontabs.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"
#include "ui/workspace/menusection.h"

#include <QAbstractSpinBox>
#include <QActionGroup>
#include <QApplication>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMap>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QSettings>
#include <QShortcut>
#include <QTabBar>
#include <QToolButton>

#include <array>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

constexpr QLatin1String restoreSetting("window/restoreSessions");

/// A combo box and a spin box have the keyboard focus for the field in them.
const QWidget *typedInto(const QWidget *focus)
{
    if (!qobject_cast<const QComboBox *>(focus) && !qobject_cast<const QAbstractSpinBox *>(focus))
        return focus;
    const auto *const field = focus->findChild<QLineEdit *>(QString(), Qt::FindDirectChildrenOnly);
    return field ? field : focus;
}

/// Whether the text at `focus` has a step of its own to undo or redo. Asks the widget or the nearest one
/// around it that has the property: QLineEdit and ValueEditor have undoAvailable and redoAvailable.
bool hasTypingStep(const QWidget *focus, SharedCommand command)
{
    const bool isUndo = command == SharedCommand::Undo;
    const QWidget *widget = typedInto(focus);
    const auto *const text = qobject_cast<const QPlainTextEdit *>(widget);
    for (; widget; widget = widget->parentWidget()) {
        const QVariant available = widget->property(isUndo ? "undoAvailable" : "redoAvailable");
        if (available.isValid())
            return available.toBool();
    }
    const QTextDocument *const document = text && !text->isReadOnly() ? text->document() : nullptr;
    return document && (isUndo ? document->isUndoAvailable() : document->isRedoAvailable());
}

QKeySequence shortcutOfUndo(SharedCommand command)
{
    return command == SharedCommand::Undo ? QKeySequence::Undo : QKeySequence::Redo;
}

/// "Undo Rename…", or only "Undo" without a step.
QString textOfUndo(SharedCommand command, const UndoStep &step)
{
    const bool isUndo = command == SharedCommand::Undo;
    if (step.name.isEmpty())
        return isUndo ? MainWindow::tr("&Undo") : MainWindow::tr("&Redo");
    const QString text = (isUndo ? MainWindow::tr("&Undo %1") : MainWindow::tr("&Redo %1")).arg(step.name);
    return step.opensReview ? text + u'…' : text;
}

/// Whether the widget handles these keys itself, so that they trigger no shortcut.
bool overridesShortcut(QWidget &focus, QKeyCombination key)
{
    QKeyEvent wanted(QEvent::ShortcutOverride, key.key(), key.keyboardModifiers());
    wanted.ignore();
    QCoreApplication::sendEvent(&focus, &wanted);
    return wanted.isAccepted();
}

/// The keys that trigger the offered action at `focus`; empty if none do. A widget that offers an action for
/// itself handles the usual keys.
QKeySequence shortcutAtFocus(const CommandOffer &offer, QWidget *focus)
{
    if (offer.place == focus)
        return shortcutOfUndo(offer.command);
    const QKeySequence keys = offer.action->shortcut();
    const bool isReached =
        !keys.isEmpty() && offer.place->isAncestorOf(focus) && !overridesShortcut(*focus, keys[0]);
    return isReached ? keys : QKeySequence();
}

/// The enabled action of `focus`, or of a widget around it, that has this shortcut; null if there is none.
QAction *actionAtFocus(const QWidget *focus, const QKeySequence &keys)
{
    for (const QWidget *around = focus; around && !around->isWindow(); around = around->parentWidget()) {
        for (QAction *const action : around->actions()) {
            if (action->isEnabled() && action->shortcuts().contains(keys) &&
                (around == focus || action->shortcutContext() != Qt::WidgetShortcut))
                return action;
        }
    }
    return nullptr;
}

/// Makes Ctrl+PageDown and Ctrl+PageUp turn to another connection, unless the focus is on a page that has
/// several tabs of its own. A second shortcut for these keys would be ambiguous there.
class TabPageKeys final : public QObject
{
public:
    TabPageKeys(MainWindow &window, QAction &next, QAction &previous)
        : QObject(&window)
        , m_window(window)
        , m_next(next)
        , m_previous(previous)
    {
        qApp->installEventFilter(this);
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
            return false;
        const auto &key = *static_cast<QKeyEvent *>(event);
        if ((key.key() != Qt::Key_PageDown && key.key() != Qt::Key_PageUp) ||
            (key.modifiers() & ~Qt::KeypadModifier) != Qt::ControlModifier ||
            watched != m_window.focusWidget() || m_window.tabs().size() < 2)
            return false;
        const QAction *const ofPage = actionAtFocus(m_window.focusWidget(), Qt::CTRL | Qt::Key_PageDown);
        if (const auto *const bar = ofPage ? ofPage->parent()->findChild<QTabBar *>() : nullptr;
            bar && bar->count() > 1)
            return false;
        event->accept();
        if (event->type() == QEvent::KeyPress)
            (key.key() == Qt::Key_PageDown ? m_next : m_previous).trigger();
        return true;
    }

private:
    MainWindow &m_window;
    QAction &m_next;
    QAction &m_previous;
};

} // namespace

void MainWindow::buildMenus()
{
    const std::array<std::pair<MainMenu, QString>, 7> titles{{{MainMenu::File, tr("&File")},
                                                              {MainMenu::Edit, tr("&Edit")},
                                                              {MainMenu::View, tr("&View")},
                                                              {MainMenu::Go, tr("&Go", "the menu")},
                                                              {MainMenu::Key, tr("&Key")},
                                                              {MainMenu::Cluster, tr("&Cluster")},
                                                              {MainMenu::Help, tr("&Help")}}};
    for (const auto &[id, title] : titles) {
        m_menus.push_back({id, menuBar()->addMenu(title), {}});
        m_menus.back().menu->menuAction()->setEnabled(false); // until it has entries
        connect(m_menus.back().menu, &QMenu::aboutToShow, this, [this] {
            prepareActions();
            fillMenus();
        });
    }
    addFileActions();
    addEditActions();
    m_editorActions = new EditorActions(*this, m_actions, m_settings);
    addViewActions();
    addHelpActions();
    addContextMenuKey();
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

/// These do what their shortcut does at the keyboard focus. Text fields, editors and lists have the shortcuts
/// themselves, so here they are only shown: the window itself never has the focus.
void MainWindow::addEditActions()
{
    const auto add = [this](const char *id, const QString &text, MenuSection section,
                            QKeySequence::StandardKey keys) {
        QAction *action = m_actions.add(this, {.id = id,
                                               .text = text,
                                               .group = tr("Edit"),
                                               .shortcuts = {QKeySequence(keys)},
                                               .context = Qt::WidgetShortcut,
                                               .section = section});
        connect(action, &QAction::triggered, this, [this, keys] {
            std::optional<CommandOffer> offer;
            if (keys == QKeySequence::Undo || keys == QKeySequence::Redo)
                offer =
                    undoOfferAtFocus(keys == QKeySequence::Undo ? SharedCommand::Undo : SharedCommand::Redo);
            offer ? offer->action->trigger() : pressAtFocus(keys);
        });
        return action;
    };
    m_undo = add("edit.undo", tr("&Undo"), MenuSection::Undo, QKeySequence::Undo);
    m_redo = add("edit.redo", tr("&Redo"), MenuSection::Undo, QKeySequence::Redo);
    m_cut = add("edit.cut", tr("Cu&t"), MenuSection::Clipboard, QKeySequence::Cut);
    add("edit.copy", tr("&Copy"), MenuSection::Clipboard, QKeySequence::Copy);
    m_paste = add("edit.paste", tr("&Paste"), MenuSection::Clipboard, QKeySequence::Paste);
    add("edit.selectAll", tr("Select &All"), MenuSection::Clipboard, QKeySequence::SelectAll);
    // Who opens a menu with the keyboard has moved it to the menu bar.
    connect(qApp, &QApplication::focusChanged, this, [this, bar = menuBar()](QWidget *before, QWidget *now) {
        if (now == bar)
            m_beforeMenu = before;
    });
}

QWidget *MainWindow::focusBehindMenu() const
{
    return menuBar()->hasFocus() ? m_beforeMenu.data() : focusWidget();
}

/// Call this before the actions are shown: no widget tells when it can undo.
void MainWindow::prepareActions()
{
    m_actions.prepareListing();
    m_editorActions->updateAvailability();
    updateUndoAction(SharedCommand::Undo);
    updateUndoAction(SharedCommand::Redo);
    const QWidget *const focus = focusBehindMenu();
    const QWidget *const field = typedInto(focus);
    const QVariant readOnly = field ? field->property("readOnly") : QVariant();
    const bool isEditable = readOnly.isValid() && !readOnly.toBool();
    for (QAction *const action : {m_cut, m_paste})
        ActionRegistry::setUnavailableIf(action, {{!isEditable && !actionAtFocus(focus, action->shortcut()),
                                                   tr("No text is being edited.")}});
}

/// The innermost offer that has a step. There is none while the text at the focus has a step of its own.
std::optional<CommandOffer> MainWindow::undoOfferAtFocus(SharedCommand command) const
{
    const QWidget *const focus = focusBehindMenu();
    const QWidget *const tab = currentTab();
    if (!tab || hasTypingStep(focus, command))
        return std::nullopt;
    for (const CommandOffer &offer : offersAround(command, tab->isAncestorOf(focus) ? focus : tab)) {
        if (!offer.nextStep().name.isEmpty())
            return offer;
    }
    return std::nullopt;
}

void MainWindow::updateUndoAction(SharedCommand command)
{
    const bool isUndo = command == SharedCommand::Undo;
    QAction *const action = isUndo ? m_undo : m_redo;
    QWidget *const focus = focusBehindMenu();
    resetUndoAction(command);
    QString reason;
    if (const std::optional<CommandOffer> offer = undoOfferAtFocus(command)) {
        action->setText(textOfUndo(command, offer->nextStep()));
        reason = ActionRegistry::reasonOf(offer->action);
        // In an editor, one Ctrl+Z too many must not reach a write. Only the menu, which names it, does.
        action->setShortcut(shortcutAtFocus(*offer, focus));
    } else if (hasTypingStep(focus, command)) {
        action->setText(textOfUndo(command, {tr("Typing")}));
    } else {
        reason = isUndo ? tr("There is nothing to undo.") : tr("There is nothing to redo.");
    }
    ActionRegistry::setUnavailable(action, reason);
}

void MainWindow::resetUndoAction(SharedCommand command)
{
    QAction *const action = command == SharedCommand::Undo ? m_undo : m_redo;
    action->setText(textOfUndo(command, {}));
    action->setShortcut(shortcutOfUndo(command));
}

void MainWindow::pressAtFocus(const QKeySequence &keys)
{
    // While the menu bar has the focus, these keys are the shortcut of the very action that sends them.
    if (menuBar()->hasFocus() && m_beforeMenu)
        m_beforeMenu->setFocus(Qt::OtherFocusReason);
    QWidget *focus = focusWidget();
    if (!focus || focus == menuBar() || keys.isEmpty())
        return;
    const QKeyCombination key = keys[0];
    if (QAction *const action = overridesShortcut(*focus, key) ? nullptr : actionAtFocus(focus, keys))
        return action->trigger();
    QKeyEvent press(QEvent::KeyPress, key.key(), key.keyboardModifiers());
    QCoreApplication::sendEvent(focus, &press);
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
    new TabPageKeys(*this, *next, *previous);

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

/// The menus stay and are filled anew: one of them may be open, or known to assistive technology.
void MainWindow::fillMenus()
{
    const QList<QAction *> actions = reachableActions();
    QMap<MainMenu, QList<QPointer<QAction>>> byMenu;
    for (QAction *action : actions) {
        if (isInMenuBar(action))
            byMenu[menuOf(ActionRegistry::sectionOf(action))].append(action);
    }
    for (FilledMenu &menu : m_menus) {
        const QList<QPointer<QAction>> own = byMenu.value(menu.id);
        if (menu.actions == own)
            continue;
        menu.actions = own;
        fillMenu(*menu.menu, QList<QAction *>(own.begin(), own.end()));
        menu.menu->menuAction()->setEnabled(!own.isEmpty());
    }
}

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

class QAction;
class QMenu;

namespace etcdscope {

/// The menus of the menu bar, from left to right.
enum class MainMenu { File, Edit, View, Go, Key, Cluster, Help };

/// The sections of all menus, from top to bottom. Every action is in one of them, see ActionRegistry::Spec.
/// Context menus use the same sections, so actions have the same order everywhere. menusection.cpp says which
/// sections are submenus, and which have no line above them.
enum class MenuSection {
    // File
    Open,
    OpenFile,
    Playground,
    Transfer,
    CloseKey,
    CloseConnection,
    Settings,
    Quit,
    // Edit
    Undo,
    Clipboard,
    FindKeys,
    FindInValue,
    FormatValue,
    Lines,
    // View
    Reload,
    Viewers,
    KeyList,
    Columns,
    CollapseList,
    Reading,
    EditorView,
    Folding,
    Zoom,
    Secrets,
    Panels,
    Theme,
    OtherTab,
    KeyTabs,
    // Go
    Locations,
    GoToKey,
    GoInValue,
    Workspaces,
    // Key
    OpenKey,
    NewKey,
    SaveKey,
    StageAll,
    DiscardEdit,
    CopyKey,
    CopyKeyAs,
    MoveKey,
    ChangeKey,
    InspectKey,
    MoreViews,
    MoreFiles,
    MoreKeys,
    MoreFolders,
    DeleteKey,
    // Cluster
    Connection,
    ChangeConnection,
    NewConnection,
    MoveConnections,
    Session,
    SaveSnapshot,
    SaveReport,
    Maintenance,
    Members,
    Endpoints,
    Transaction,
    Kubernetes,
    V2,
    LockAgain,
    Other, ///< the commands of a page
    // Help
    Help,
    About,
};

/// An action, and its section in one menu.
struct MenuEntry
{
    QAction *action = nullptr;
    MenuSection section = MenuSection::Other;
};

[[nodiscard]] MainMenu menuOf(MenuSection section);

/// The section of a page's command that names none itself. It is Other, except for the few in the Cluster
/// menu.
[[nodiscard]] MenuSection sectionOfPageCommand(const QByteArray &id);

/// The menu bar has only the common commands. The others are on their page, in a context menu and in the
/// palette.
[[nodiscard]] bool isInMenuBar(const QAction *action);

/// Returns the title of the section's submenu, with mnemonic; empty if it is in none.
[[nodiscard]] QString submenuTitleOf(MenuSection section);

/// Whether the entries of the section make sense only with the title of their submenu: "Copy As: JSON".
[[nodiscard]] bool needsSubmenuTitle(MenuSection section);

/// Puts these actions into the menu, in the order of their sections and with lines between. Removes what was
/// in the menu before.
void fillMenu(QMenu &menu, const QList<QAction *> &actions);
/// The same for actions that are not registered, or are registered in another section.
void fillMenuWithEntries(QMenu &menu, QList<MenuEntry> entries);

} // namespace etcdscope

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

class QAction;
class QMenu;

namespace etcdscope {

/// The menus of the menu bar, from left to right.
enum class MainMenu { File, Edit, View, Go, Key, Cluster, Help };

/// The sections of all menus, from top to bottom. Every action is in one of them, see ActionRegistry::Spec.
/// Context menus use the same sections, so actions have the same order everywhere.
enum class MenuSection {
    // File
    Open,
    CloseKey, ///< without a line between it and the next
    CloseConnection,
    Tabs,
    Quit,
    // Edit
    Undo,
    Clipboard,
    Find,
    EditorNavigation, ///< a submenu, with the next
    EditorChanges,
    // View
    Viewers,
    EditorView, ///< a submenu
    Panels,
    Theme, ///< a submenu
    OtherTab,
    KeyTabs,
    // Go
    Locations,
    GoToKey,
    GoInValue,
    Workspaces,
    // Key
    NewKey,
    SaveKey,
    ChangeKey,
    CopyKey,
    CopyKeyAs, ///< a submenu
    Time,      ///< a submenu
    ValueFile, ///< a submenu, with the next
    Transfer,
    Folders, ///< a submenu, with the next
    Reading,
    // Cluster
    Connection,
    ChangeConnection,
    NewConnection,
    MoveConnections,
    Session,
    Endpoints,
    Writing,
    LockAgain,
    Other, ///< the commands of a page
    // Help
    Help,
    About,
};

[[nodiscard]] MainMenu menuOf(MenuSection section);

/// The menu bar has only the common commands. The others are on their page, in a context menu and in the
/// palette.
[[nodiscard]] bool isInMenuBar(const QAction *action);

/// Returns the title of the submenu in which the action is, with mnemonic; empty if it is in none.
[[nodiscard]] QString submenuTitleOf(const QAction *action);

/// Whether the entries of the section make sense only with the title of their submenu: "Copy As: JSON".
[[nodiscard]] bool needsSubmenuTitle(MenuSection section);

/// Puts these actions into the menu, in the order of their sections and with lines between. A submenu belongs
/// to the section above it. Removes what was in the menu before.
void fillMenu(QMenu &menu, QList<QAction *> actions);

} // namespace etcdscope

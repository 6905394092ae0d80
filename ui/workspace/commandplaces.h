// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QAction;
class QMenu;
class QWidget;

namespace etcdscope {

/// Where the Keys page shows a command. The command palette always lists every command.
enum class CommandPlace {
    // Menus, with any number of commands.
    MenuBar,
    KeyMenu,          ///< the menu of a key or folder: in the tree, the results, a table, and above a value
    KeyMenuUnderMore, ///< KeyMenu, but in its section MoreKeys instead of the command's section
    ListMenu,         ///< beside the search field
    ResultsMenu,      ///< below the results of a search
    RowsMenu,         ///< the submenu of KeyMenu that copies the rows of a table
    SelectedRows,     ///< has its shortcut in a table while rows are selected
    TabMenu,
    EmptySpaceMenu,     ///< the context menu below the last row of the tree
    OnlyWithKubernetes, ///< hidden in its menus unless the cluster has Kubernetes objects
    // Buttons, links and switches, with exactly one command each.
    Back,
    Forward,
    ParentFolder,
    NewKey,
    Paste,
    Subfolders,
    Save,
    Stage,
    WriteAgain,
    Discard,
    Delete,
    Export,
    Watch,
    CopyTo,
    CompareFolder,
    Favorite,
    CopyValue,
    GoToKey,
    UndoDiscard,
    History,
    ShowTable,
    SaveFile,
    LoadOnDemand,
    ShowValues,
    FitNames,
};

/// Gives the widgets of the Keys page the actions for each CommandPlace, so that no widget has to know the
/// commands. The actions live as long as the view.
class CommandPlaces
{
public:
    virtual ~CommandPlaces() = default;

    /// Returns the actions in the order of KeyCommands::all().
    [[nodiscard]] virtual QList<QAction *> actionsAt(CommandPlace place) const = 0;
    [[nodiscard]] QAction *actionAt(CommandPlace place) const { return actionsAt(place).constFirst(); }
    /// Fills `menu` with the KeyMenu commands.
    virtual void fillKeyMenu(QMenu &menu) const = 0;
};

} // namespace etcdscope

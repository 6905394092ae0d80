// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QAction;
class QMenu;
class QToolButton;
class QWidget;

namespace etcdscope {

/// Where the Keys page shows a command. The palette has all of them.
enum class CommandPlace {
    // Menus, with any number of commands.
    MenuBar,
    KeyMenus,          ///< the context menu of the list, and the menus above a value and a v2 directory
    KeyMenusLast,      ///< the same, after those of KeyMenus in its section
    ValueMenu,         ///< only the menu above a value
    RowMenu,           ///< only the context menu of the list
    RowMenuOverDelete, ///< the same, right above Delete and not in its section
    ListMenu,          ///< beside the search field
    ResultsMenu,       ///< below the results of a search
    FolderMenu,        ///< above the table of a folder
    TabMenu,
    EmptySpaceMenu, ///< the context menu below the last row of the tree
    // Buttons, links and switches, with exactly one command each.
    Back,
    Forward,
    ParentFolder,
    NewKey,
    NewKeyHere,
    NewDirectory,
    Save,
    Stage,
    Discard,
    Delete,
    Favorite,
    History,
    ShowTable,
    SaveFile,
    LoadOnDemand,
    ShowValues,
    FitNames,
};

/// Gives the parts of the Keys page the actions that they show, so that no part knows the commands. The
/// actions live as long as the view.
class CommandPlaces
{
public:
    virtual ~CommandPlaces() = default;

    /// In the order of the table of commands.
    [[nodiscard]] virtual QList<QAction *> actionsAt(CommandPlace place) const = 0;
    /// For a place that has exactly one command.
    [[nodiscard]] QAction *actionAt(CommandPlace place) const { return actionsAt(place).constFirst(); }
    /// Makes one of the KeyMenus for the current target, with the commands of `more` added. The menu deletes
    /// itself when it closes.
    [[nodiscard]] virtual QMenu *makeMenu(QWidget *parent, const QList<CommandPlace> &more) const = 0;
    /// Makes the "…" button that opens such a menu.
    [[nodiscard]] virtual QToolButton *makeMenuButton(QWidget *parent,
                                                      const QList<CommandPlace> &more) const = 0;
};

} // namespace etcdscope

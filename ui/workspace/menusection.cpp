// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/menusection.h"

#include "ui/workspace/actionregistry.h"

#include <QCoreApplication>
#include <QHash>
#include <QMenu>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

struct Menus
{
    Q_DECLARE_TR_FUNCTIONS(Menus)
};

} // namespace

MainMenu menuOf(MenuSection section)
{
    if (section < MenuSection::Undo)
        return MainMenu::File;
    if (section < MenuSection::Viewers)
        return MainMenu::Edit;
    if (section < MenuSection::Locations)
        return MainMenu::View;
    if (section < MenuSection::NewKey)
        return MainMenu::Go;
    if (section < MenuSection::Connection)
        return MainMenu::Key;
    return section < MenuSection::Help ? MainMenu::Cluster : MainMenu::Help;
}

bool isInMenuBar(const QAction *action)
{
    static const QByteArrayList pageCommands{"changes.transaction", "maintenance.snapshot",
                                             "timeline.saveReport"};
    switch (ActionRegistry::sectionOf(action)) {
    case MenuSection::OtherTab:
    case MenuSection::LockAgain:
        return false;
    case MenuSection::Other:
        return pageCommands.contains(ActionRegistry::idOf(action));
    default:
        return !ActionRegistry::isRare(action);
    }
}

QString submenuTitleOf(const QAction *action)
{
    switch (ActionRegistry::sectionOf(action)) {
    case MenuSection::Viewers:
        return Menus::tr("Show &Value As");
    case MenuSection::EditorNavigation:
    case MenuSection::EditorChanges:
    case MenuSection::EditorView:
        return Menus::tr("E&ditor");
    case MenuSection::Theme:
        return Menus::tr("&Theme");
    case MenuSection::CopyKeyAs:
        return Menus::tr("Copy &As");
    case MenuSection::Time:
        return Menus::tr("&Inspect");
    case MenuSection::ValueFile:
    case MenuSection::Transfer:
        return Menus::tr("Import and E&xport");
    case MenuSection::Folders:
    case MenuSection::Reading:
        return Menus::tr("Fo&lders");
    case MenuSection::LockAgain:
        return Menus::tr("Read-Only When &Idle");
    default:
        return {};
    }
}

bool needsSubmenuTitle(MenuSection section)
{
    return section == MenuSection::Viewers || section == MenuSection::Theme ||
           section == MenuSection::CopyKeyAs || section == MenuSection::LockAgain;
}

void fillMenu(QMenu &menu, QList<QAction *> actions)
{
    menu.clear();
    menu.setToolTipsVisible(true); // they say why something is not available
    // Something chosen in one of the submenus can be the reason for this call.
    const auto former = menu.findChildren<QMenu *>(QString(), Qt::FindDirectChildrenOnly);
    for (QMenu *submenu : former)
        submenu->deleteLater();
    std::ranges::stable_sort(actions, {}, &ActionRegistry::sectionOf);
    QHash<QString, QMenu *> submenus;
    std::optional<MenuSection> section;
    for (QAction *action : std::as_const(actions)) {
        const QString title = submenuTitleOf(action);
        if (title.isEmpty()) {
            if (section && *section != ActionRegistry::sectionOf(action) && *section != MenuSection::CloseKey)
                menu.addSeparator();
            section = ActionRegistry::sectionOf(action);
            menu.addAction(action);
            continue;
        }
        QMenu *&submenu = submenus[title];
        if (!submenu) {
            const MenuSection own = ActionRegistry::sectionOf(action);
            if (section && *section < own && own == MenuSection::Time)
                menu.addSeparator();
            submenu = menu.addMenu(title);
            submenu->setToolTipsVisible(true);
        } else if (section != ActionRegistry::sectionOf(action)) {
            submenu->addSeparator();
        }
        section = ActionRegistry::sectionOf(action);
        submenu->addAction(action);
    }
}

} // namespace etcdscope

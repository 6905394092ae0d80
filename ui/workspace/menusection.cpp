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

/// Whether no line separates the section from the one above it.
bool continuesGroup(MenuSection section)
{
    using enum MenuSection;
    static const QList<MenuSection> sections{
        Playground, CloseConnection, Lines,       Columns,     CollapseList, Folding,   Theme,
        NewKey,     StageAll,        DiscardEdit, CopyKeyAs,   MoveKey,      MoreViews, MoreFiles,
        MoreKeys,   MoreFolders,     SaveReport,  Maintenance, Endpoints,    V2};
    return sections.contains(section);
}

MenuSection firstSectionOfGroup(MenuSection section)
{
    while (continuesGroup(section))
        section = MenuSection(int(section) - 1);
    return section;
}

} // namespace

MainMenu menuOf(MenuSection section)
{
    if (section < MenuSection::Undo)
        return MainMenu::File;
    if (section < MenuSection::Reload)
        return MainMenu::Edit;
    if (section < MenuSection::Locations)
        return MainMenu::View;
    if (section < MenuSection::OpenKey)
        return MainMenu::Go;
    if (section < MenuSection::Connection)
        return MainMenu::Key;
    return section < MenuSection::Help ? MainMenu::Cluster : MainMenu::Help;
}

MenuSection sectionOfPageCommand(const QByteArray &id)
{
    static const QHash<QByteArray, MenuSection> sections{{"maintenance.snapshot", MenuSection::SaveSnapshot},
                                                         {"timeline.saveReport", MenuSection::SaveReport},
                                                         {"maintenance.compact", MenuSection::Maintenance},
                                                         {"maintenance.defragment", MenuSection::Maintenance},
                                                         {"maintenance.alarms", MenuSection::Maintenance},
                                                         {"cluster.add", MenuSection::Members},
                                                         {"changes.transaction", MenuSection::Transaction}};
    return sections.value(id, MenuSection::Other);
}

bool isInMenuBar(const QAction *action)
{
    switch (ActionRegistry::sectionOf(action)) {
    case MenuSection::OtherTab:
    case MenuSection::LockAgain:
    case MenuSection::Other:
        return false;
    default:
        return !ActionRegistry::isRare(action) && ActionRegistry::isApplicable(action);
    }
}

QString submenuTitleOf(MenuSection section)
{
    switch (section) {
    case MenuSection::Lines:
        return Menus::tr("&Lines");
    case MenuSection::Viewers:
        return Menus::tr("Show &Value As");
    case MenuSection::Columns:
        return Menus::tr("&Columns");
    case MenuSection::Folding:
        return Menus::tr("&Folding");
    case MenuSection::Zoom:
        return Menus::tr("&Zoom");
    case MenuSection::Theme:
        return Menus::tr("&Theme");
    case MenuSection::Workspaces:
        return Menus::tr("Page");
    case MenuSection::CopyKeyAs:
        return Menus::tr("Copy &As");
    case MenuSection::MoreViews:
    case MenuSection::MoreFiles:
    case MenuSection::MoreKeys:
    case MenuSection::MoreFolders:
        return Menus::tr("&More");
    case MenuSection::Kubernetes:
        return Menus::tr("&Kubernetes");
    case MenuSection::V2:
        return QStringLiteral("&v2");
    case MenuSection::LockAgain:
        return Menus::tr("Read-Only When &Idle");
    default:
        return {};
    }
}

bool needsSubmenuTitle(MenuSection section)
{
    using enum MenuSection;
    return QList{Viewers, Columns, Theme, CopyKeyAs, LockAgain}.contains(section);
}

void fillMenu(QMenu &menu, const QList<QAction *> &actions)
{
    QList<MenuEntry> entries;
    for (QAction *const action : actions)
        entries += MenuEntry{action, ActionRegistry::sectionOf(action)};
    fillMenuWithEntries(menu, entries);
}

void fillMenuWithEntries(QMenu &menu, QList<MenuEntry> entries)
{
    menu.clear();
    menu.setToolTipsVisible(true); // they say why something is not available
    // Something chosen in one of the submenus can be the reason for this call.
    const auto former = menu.findChildren<QMenu *>(QString(), Qt::FindDirectChildrenOnly);
    for (QMenu *submenu : former)
        submenu->deleteLater();
    std::ranges::stable_sort(entries, {}, &MenuEntry::section);
    QMenu *target = &menu;
    std::optional<MenuSection> above;
    for (const auto &[action, section] : std::as_const(entries)) {
        if (above && firstSectionOfGroup(*above) != firstSectionOfGroup(section))
            menu.addSeparator();
        if (const QString title = submenuTitleOf(section); title.isEmpty()) {
            target = &menu;
        } else if (target == &menu || target->title() != title) {
            target = menu.addMenu(title);
            target->setToolTipsVisible(true);
        } else if (above != section) {
            target->addSeparator();
        }
        target->addAction(action);
        above = section;
    }
}

} // namespace etcdscope

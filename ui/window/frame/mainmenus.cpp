// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/mainmenus.h"

#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QHash>
#include <QMap>
#include <QMenu>
#include <QMenuBar>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace etcdscope {

QList<QAction *> actionsReachableFrom(const QWidget *tab, const QWidget &window,
                                      const ActionRegistry &registry)
{
    QList<QAction *> found;
    QHash<QByteArray, qsizetype> places; // in `found`, by id
    const auto *view = qobject_cast<const SessionView *>(tab);
    const auto actions = registry.actions();
    for (QAction *action : actions) {
        const auto *owner = qobject_cast<QWidget *>(action->parent());
        const bool here = owner == &window || (tab && (owner == tab || tab->isAncestorOf(owner)));
        // Two key spaces have the same actions: those of the open one are meant. The log can be shown twice
        // with the same actions: those on the screen are meant.
        if (!here || (view && !view->isInFront(*owner)))
            continue;
        if (const qsizetype place = places.value(ActionRegistry::idOf(action), -1); place < 0) {
            places.insert(ActionRegistry::idOf(action), found.size());
            found.append(action);
        } else if (found[place]->parent() == &window || owner->isVisible()) {
            found[place] = action; // a tab's action also takes the place of the window's
        }
    }
    std::multimap<MenuSection, QAction *> inMenuOrder; // sorting would look each section up many times
    for (QAction *action : std::as_const(found))
        inMenuOrder.emplace(ActionRegistry::sectionOf(action), action);
    std::ranges::transform(inMenuOrder, found.begin(), [](const auto &entry) { return entry.second; });
    return found;
}

MainMenus::MainMenus(QMenuBar &bar, QObject *parent)
    : QObject(parent)
{
    const std::array<std::pair<MainMenu, QString>, 7> titles{{{MainMenu::File, tr("&File")},
                                                              {MainMenu::Edit, tr("&Edit")},
                                                              {MainMenu::View, tr("&View")},
                                                              {MainMenu::Go, tr("&Go", "the menu")},
                                                              {MainMenu::Key, tr("&Key")},
                                                              {MainMenu::Cluster, tr("&Cluster")},
                                                              {MainMenu::Help, tr("&Help")}}};
    for (const auto &[id, title] : titles) {
        m_menus.push_back({id, bar.addMenu(title), {}});
        m_menus.back().menu->menuAction()->setEnabled(false); // until it has entries
        connect(m_menus.back().menu, &QMenu::aboutToShow, this, &MainMenus::aboutToShow);
    }
}

/// The menus stay and are filled anew: one of them may be open, or known to assistive technology.
void MainMenus::fill(const QList<QAction *> &actions)
{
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

// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/menusection.h"

#include <QAction>
#include <QList>
#include <QObject>
#include <QPointer>

#include <vector>

class QMenu;
class QMenuBar;

namespace etcdscope {

class ActionRegistry;

/// The actions of `window` itself and those in `tab`, which may be null, in the order of the menus. Each id
/// appears once.
[[nodiscard]] QList<QAction *> actionsReachableFrom(const QWidget *tab, const QWidget &window,
                                                    const ActionRegistry &registry);

/// The menus of the menu bar, from File to Help. They own no actions, and show those of the last fill(). A
/// menu without entries is disabled. The window owns this object.
class MainMenus final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MainMenus)

public:
    /// Adds the empty menus to `bar`, which owns them.
    MainMenus(QMenuBar &bar, QObject *parent);

    /// Puts each action into the menu of its MenuSection. A menu whose actions are the same is not touched.
    void fill(const QList<QAction *> &actions);

signals:
    /// One of the menus is about to open. A fill() from this signal is still in time.
    void aboutToShow();

private:
    struct FilledMenu
    {
        MainMenu id;
        QMenu *menu;
        QList<QPointer<QAction>> actions;
    };

    std::vector<FilledMenu> m_menus;
};

} // namespace etcdscope

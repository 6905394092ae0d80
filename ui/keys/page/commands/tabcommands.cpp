// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/workspace/tablocation.h"

#include <QByteArrayList>

namespace etcdscope {

namespace {

QString needsTab(const KeyContext &context)
{
    return context.panel.tabBar().count() > 0 ? QString() : KeyCommands::tr("No key is open.");
}

QString needsShownTab(const KeyContext &context)
{
    return context.panel.tabBar().isActive() || context.key.state() != OpenKey::State::Nothing
               ? QString()
               : KeyCommands::tr("No key is open.");
}

/// The command stays enabled while the tabs are hidden, because Ctrl+W would otherwise close the connection.
void closeShownTab(const KeyContext &context)
{
    if (context.navigator.tab().shows(context.panel.tabBar()))
        context.tabs.close({context.panel.tabBar().current()});
    else
        context.showStatus(
            KeyCommands::tr("No key is shown here. To close the connection, use the File menu."));
}

void closeOtherTabs(const KeyContext &context)
{
    QList<KeyTab> others = context.panel.tabBar().tabs();
    others.removeOne(context.panel.tabBar().current());
    context.tabs.close(others);
}

} // namespace

QList<KeyCommand> KeyCommands::tabCommands()
{
    const QList<KeyCommand> commands{
        {.id = "keys.nextTab",
         .text = tr("&Next Key"),
         .shortcut = Qt::CTRL | Qt::Key_PageDown,
         .section = MenuSection::GoToKey,
         .places = {MenuBar},
         .whyNot = needsTab,
         .run = [](const KeyContext &c) { c.tabs.showAdjacentTab(1); }},
        {.id = "keys.previousTab",
         .text = tr("&Previous Key"),
         .shortcut = Qt::CTRL | Qt::Key_PageUp,
         .section = MenuSection::GoToKey,
         .places = {MenuBar},
         .whyNot = needsTab,
         .run = [](const KeyContext &c) { c.tabs.showAdjacentTab(-1); }},
        {.id = "keys.pinTab",
         .text = tr("&Keep Key Open"),
         .places = {TabMenu},
         .takes = Takes::OpenKey,
         .whyNot = needsShownTab,
         .run = [](const KeyContext &c) { c.panel.tabBar().pin(c.panel.tabBar().current()); }},
        {.id = "keys.closeTab",
         .text = tr("&Close Key"),
         .shortcut = Qt::CTRL | Qt::Key_W,
         .scope = Scope::Window,
         .section = MenuSection::CloseKey,
         .places = {MenuBar, TabMenu},
         .staysOnPage = true,
         .whyNot = needsTab,
         .run = closeShownTab},
        {.id = "keys.closeOtherTabs",
         .text = tr("Close &Other Keys"),
         .places = {TabMenu},
         .takes = Takes::OpenKey,
         .whyNot = needsShownTab,
         .run = closeOtherTabs},
        {.id = "keys.closeAllTabs",
         .text = tr("Close &All Keys"),
         .places = {TabMenu},
         .whyNot = needsTab,
         .run = [](const KeyContext &c) { c.tabs.close(c.panel.tabBar().tabs()); }},
        {.id = "keys.reopenTab",
         .text = tr("&Reopen Closed Key"),
         .places = {TabMenu},
         .whyNot =
             [](const KeyContext &c) { return c.tabs.canReopen() ? QString() : tr("No key was closed."); },
         .run = [](const KeyContext &c) { c.tabs.reopen(); }},
        {.id = "keys.undoDiscard",
         .text = tr("Undo Discard"),
         .section = MenuSection::Undo,
         .places = {UndoDiscard},
         .whyNot =
             [](const KeyContext &c) {
                 return c.tabs.canUndoDiscard() ? QString() : tr("No edit was discarded.");
             },
         .run = [](const KeyContext &c) { c.tabs.undoDiscard(); }},
    };
    return withDefaults(commands, MenuSection::KeyTabs, Effect::Reads);
}

} // namespace etcdscope

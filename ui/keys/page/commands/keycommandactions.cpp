// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/commands/keycommandactions.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/workspacespec.h"

#include <QAbstractItemView>
#include <QAction>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// The New Key form, if it is on the screen and the command has a meaning for it; otherwise null.
NewKeyPage *formFor(const KeyCommand &command, const KeyContext &context)
{
    NewKeyPage *const form = command.runInForm ? context.panel.forms().shownForm() : nullptr;
    return form && context.navigator.tab().shows(*form) ? form : nullptr;
}

KeyContext withoutTarget(KeyContext context)
{
    context.target = {};
    context.hasSeveral = false;
    return context;
}

QMenu *newContextMenu(const char *name, QWidget *parent)
{
    auto *const menu = new QMenu(parent);
    menu->setObjectName(QLatin1String(name));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

} // namespace

KeyCommandActions::KeyCommandActions(QWidget &view, QWidget &lists, const StoreFeatures &features,
                                     const TabContext &tab)
    : QObject(&view)
    , m_tab(tab.location)
{
    const QList<KeyCommand> commands = KeyCommands::all(features);
    for (const KeyCommand &command : commands) {
        QAction *const action = tab.actions.add(
            command.scope == KeyCommand::Scope::Lists ? &lists : &view,
            {.id = command.id,
             .text = command.text,
             .group = command.id.startsWith("table.") ? KeyCommands::tr("Table") : KeyCommands::tr("Keys"),
             .effect = command.effect,
             .shortcuts = command.shortcut.isEmpty() ? QList<QKeySequence>() : QList{command.shortcut},
             .context = command.scope == KeyCommand::Scope::Window ? Qt::WidgetShortcut
                                                                   : Qt::WidgetWithChildrenShortcut,
             .section = command.section,
             .isRare = !command.places.contains(CommandPlace::MenuBar),
             .terms = command.terms.split(QLatin1String(", "), Qt::SkipEmptyParts),
             .onOtherPages = ActionRegistry::OnOtherPages::Decides});
        if (command.icon)
            action->setIcon(glyphIcon(*command.icon));
        action->setCheckable(command.toggle != KeyCommand::Toggle::None);
        if (command.toggle == KeyCommand::Toggle::OnAndRemembered) {
            action->setChecked(true);
            action->setProperty("remembered", true);
        }
        connect(action, &QAction::triggered, this,
                [this, index = m_items.size()](bool isChecked) { run(m_items[index].command, isChecked); });
        m_items.push_back({command, action});
    }
    connect(&tab.actions, &ActionRegistry::aboutToBeListed, this, &KeyCommandActions::updateActions);
}

void KeyCommandActions::bind(const KeyContext &context)
{
    m_context.emplace(context);
    connect(&context.navigator, &KeyNavigator::targetChanged, this, &KeyCommandActions::updateActions);
    connect(&context.keys().preferences(), &Preferences::changed, this, &KeyCommandActions::updateActions);
    connect(&context.key, &OpenKey::opened, this, &KeyCommandActions::updateActions);
    connect(&context.key, &OpenKey::factsChanged, this, &KeyCommandActions::updateActions);
    connect(&context.page, &KeyPage::refusalsChanged, this, &KeyCommandActions::updateActions);
    connect(&context.tabs, &KeyTabs::changed, this, &KeyCommandActions::updateActions);
    connect(&context.browser.resultBar(), &ResultBar::actionAvailabilityChanged, this,
            &KeyCommandActions::updateActions);
    connect(&context.keys().feed(), &LiveFeed::stateChanged, this, &KeyCommandActions::updateActions);
    updateActions();
}

QString KeyCommandActions::whyNot(const KeyCommand &command, const KeyContext &context)
{
    using enum KeyCommand::Takes;
    if (command.takes == Nothing)
        return command.whyNot ? command.whyNot(withoutTarget(context)) : QString();
    if (formFor(command, context))
        return {};
    if (command.takes == OpenKey && context.isOnOtherPage())
        return KeyCommands::tr("Open the key on the Keys page first.");
    if (!context.refusal.isEmpty())
        return context.refusal;
    if (command.takes != Rows && context.hasSeveral)
        return KeyCommands::tr("Select one row.");
    if (command.takes == OpenKey && !context.isOpenKey() && !context.key.key().isEmpty())
        return KeyCommands::tr("Open a key first.");
    return command.whyNot ? command.whyNot(context) : QString();
}

void KeyCommandActions::run(const KeyCommand &command, bool isChecked)
{
    if (!m_context)
        return;
    const bool hasTarget = command.takes != KeyCommand::Takes::Nothing;
    const KeyContext context = m_context->forRunning(isChecked, hasTarget);
    if (const QString reason = whyNot(command, context); !reason.isEmpty())
        return context.showStatus(reason);
    if (NewKeyPage *const form = formFor(command, context))
        return (form->*command.runInForm)();
    const KeyContext meant = hasTarget ? context : withoutTarget(context);
    if (!command.staysOnPage)
        meant.showTargetOnKeysPage();
    if (command.run)
        command.run(meant);
}

bool KeyCommandActions::runShortcut(const QKeySequence &keys, const QWidget *focus)
{
    const auto item = std::ranges::find(m_items, keys, [](const Item &one) { return one.command.shortcut; });
    if (item == m_items.end() || !m_context || item->command.scope == KeyCommand::Scope::Window)
        return false;
    const KeyContext context = m_context->forChecking();
    QString reason = ActionRegistry::reasonOf(item->action);
    if (item->command.scope == KeyCommand::Scope::Lists) {
        // Delete in an editor must not reach the rows, nor Delete in a table without a selection its folder.
        if (!qobject_cast<const QAbstractItemView *>(focus) ||
            item->command.takes == KeyCommand::Takes::Nothing)
            return false;
        if (context.source != CommandTarget::Source::Table &&
            (!context.isOnOtherPage() || context.target.bytes.isEmpty()))
            reason = context.refusal.isEmpty() ? KeyCommands::tr("No key is selected in this list.")
                                               : context.refusal;
    }
    reason.isEmpty() ? item->action->trigger() : context.showStatus(reason);
    return true;
}

void KeyCommandActions::updateActions()
{
    if (!m_context)
        return;
    const KeyContext context = m_context->forChecking();
    for (Item &item : m_items) {
        const QString reason = whyNot(item.command, context);
        if (std::exchange(item.whyNot, reason) != reason)
            ActionRegistry::setUnavailable(item.action, reason);
        if (item.command.isChecked)
            item.action->setChecked(item.command.isChecked(context));
    }
}

QList<QAction *> KeyCommandActions::actionsAt(CommandPlace place) const
{
    if (place == CommandPlace::Back || place == CommandPlace::Forward)
        return {place == CommandPlace::Back ? m_tab.backAction() : m_tab.forwardAction()};
    QList<QAction *> actions;
    for (const Item &item : m_items) {
        if (item.command.places.contains(place))
            actions += item.action;
    }
    return actions;
}

void KeyCommandActions::addToKeyMenu(QAction &action, const std::function<bool(const KeyContext &)> &isListed)
{
    m_pageItems.push_back({{.places = {CommandPlace::KeyMenuUnderMore}, .isListed = isListed}, &action});
}

void KeyCommandActions::fillKeyMenu(QMenu &menu) const
{
    if (!m_context)
        return;
    const KeyContext context = m_context->forChecking();
    QList<MenuEntry> entries;
    QList<QAction *> ofRows;
    const auto addIfListed = [&](const Item &item) {
        const KeyCommand &command = item.command;
        const bool isUnderMore = command.places.contains(CommandPlace::KeyMenuUnderMore);
        if (!ActionRegistry::isApplicable(item.action) || (command.isListed && !command.isListed(context)))
            return;
        if (command.places.contains(CommandPlace::RowsMenu))
            ofRows += item.action;
        else if (isUnderMore || command.places.contains(CommandPlace::KeyMenu))
            entries += MenuEntry{item.action, isUnderMore ? MenuSection::MoreKeys : command.section};
    };
    std::ranges::for_each(m_items, addIfListed);
    std::ranges::for_each(m_pageItems, addIfListed);
    auto *const rows = new QMenu(KeyCommands::tr("Rows"));
    rows->addActions(ofRows);
    if (!ofRows.isEmpty())
        entries += MenuEntry{rows->menuAction(), MenuSection::CopyKeyAs};
    fillMenuWithEntries(menu, entries);
    rows->setParent(&menu, rows->windowFlags()); // only now, because filling deletes the menu's submenus
}

QMenu *KeyCommandActions::makeKeyMenu(QWidget *parent) const
{
    QMenu *const menu = newContextMenu("keyMenu", parent);
    fillKeyMenu(*menu);
    return menu;
}

QMenu *KeyCommandActions::makeEmptySpaceMenu(QWidget *parent) const
{
    QMenu *const menu = newContextMenu("emptySpaceMenu", parent);
    fillMenu(*menu, actionsAt(CommandPlace::EmptySpaceMenu));
    return menu;
}

} // namespace etcdscope

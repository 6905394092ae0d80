// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/commands/keycommandactions.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keys/parts/keytabs.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QAction>
#include <QMenu>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

void openKeyAndTrigger(const KeyContext &context, QAction &action)
{
    context.navigator.goToKey(context.target.bytes);
    auto *const waiting = new QObject(&context.page);
    const auto triggerIfRead = [context, &action, waiting] {
        const bool isStillOpen = context.key.key() == context.target.bytes;
        if (isStillOpen && context.key.state() == OpenKey::State::Reading)
            return;
        context.key.disconnect(waiting);
        waiting->deleteLater();
        if (isStillOpen)
            action.isEnabled() ? action.trigger() : context.showStatus(ActionRegistry::reasonOf(&action));
    };
    QObject::connect(&context.key, &OpenKey::opened, waiting, triggerIfRead);
    triggerIfRead();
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
                                     ActionRegistry &registry)
    : QObject(&view)
{
    const QList<KeyCommand> commands = KeyCommands::all(features);
    for (const KeyCommand &command : commands) {
        QAction *const action = registry.add(
            command.scope == KeyCommand::Scope::Lists ? &lists : &view,
            {.id = command.id,
             .text = command.text,
             .group = KeyCommands::tr("Keys"),
             .effect = command.effect,
             .shortcuts = command.shortcut.isEmpty() ? QList<QKeySequence>() : QList{command.shortcut},
             .context = command.scope == KeyCommand::Scope::Window ? Qt::WidgetShortcut
                                                                   : Qt::WidgetWithChildrenShortcut,
             .section = command.section,
             .isRare = !command.places.contains(CommandPlace::MenuBar),
             .terms = command.terms.split(QLatin1String(", "), Qt::SkipEmptyParts)});
        if (command.icon)
            action->setIcon(glyphIcon(*command.icon));
        action->setCheckable(command.toggle != KeyCommand::Toggle::None);
        if (command.toggle == KeyCommand::Toggle::OnAndRemembered) {
            action->setChecked(true);
            action->setProperty("remembered", true);
        }
        connect(action, &QAction::triggered, this, [this, run = command.run](bool isChecked) {
            if (run && m_context)
                run(m_context->forRunning(isChecked));
        });
        m_items.push_back({command, action});
    }
    connect(&registry, &ActionRegistry::aboutToBeListed, this, &KeyCommandActions::updateActions);
}

void KeyCommandActions::bind(const KeyContext &context)
{
    m_context.emplace(context);
    connect(&context.navigator, &KeyNavigator::targetChanged, this, &KeyCommandActions::updateActions);
    connect(&context.navigator, &KeyNavigator::historyChanged, this, &KeyCommandActions::updateActions);
    connect(&context.key, &OpenKey::opened, this, &KeyCommandActions::updateActions);
    connect(&context.key, &OpenKey::factsChanged, this, &KeyCommandActions::updateActions);
    connect(&context.page, &KeyPage::refusalsChanged, this, &KeyCommandActions::updateActions);
    connect(&context.tabs, &KeyTabs::changed, this, &KeyCommandActions::updateActions);
    connect(&context.browser.resultBar(), &ResultBar::actionAvailabilityChanged, this,
            &KeyCommandActions::updateActions);
    connect(&context.keys().feed(), &LiveFeed::stateChanged, this, &KeyCommandActions::updateActions);
    updateActions();
}

void KeyCommandActions::updateActions()
{
    if (!m_context)
        return;
    const KeyContext context = m_context->forChecking();
    for (Item &item : m_items) {
        const QString whyNot = item.command.whyNot ? item.command.whyNot(context) : QString();
        if (std::exchange(item.whyNot, whyNot) != whyNot)
            ActionRegistry::setUnavailable(item.action, whyNot);
        if (item.command.isChecked)
            item.action->setChecked(item.command.isChecked(context));
    }
}

QList<QAction *> KeyCommandActions::actionsAt(CommandPlace place) const
{
    QList<QAction *> actions;
    for (const Item &item : m_items) {
        if (item.command.places.contains(place))
            actions += item.action;
    }
    return actions;
}

void KeyCommandActions::addToKeyMenu(QAction &action, const std::function<bool(const KeyContext &)> &isListed)
{
    m_pageItems.push_back({{.places = {CommandPlace::KeyMenuUnderMore},
                            .inTable = KeyCommand::InTable::Unlisted,
                            .isListed = isListed},
                           &action});
}

void KeyCommandActions::fillKeyMenu(QMenu &menu, const QList<KeyTarget> &tableRows) const
{
    if (!m_context)
        return;
    const bool isForTable = !tableRows.isEmpty();
    const KeyContext context = isForTable ? m_context->withTableRows(tableRows) : m_context->forChecking();
    QList<MenuEntry> entries;
    const auto addIfListed = [&](const Item &item) {
        const KeyCommand &command = item.command;
        const bool isUnderMore = command.places.contains(CommandPlace::KeyMenuUnderMore);
        if (!isUnderMore && !command.places.contains(CommandPlace::KeyMenu))
            return;
        if (isForTable && command.inTable == KeyCommand::InTable::Unlisted)
            return;
        if (ActionRegistry::isApplicable(item.action) && (!command.isListed || command.isListed(context)))
            entries += MenuEntry{isForTable ? makeTableAction(item, context, menu) : item.action,
                                 isUnderMore ? MenuSection::MoreKeys : command.section};
    };
    std::ranges::for_each(m_items, addIfListed);
    std::ranges::for_each(m_pageItems, addIfListed);
    fillMenuWithEntries(menu, entries);
}

/// Creates an action that targets rows of a folder's table. The view's own action targets the folder.
QAction *KeyCommandActions::makeTableAction(const Item &item, const KeyContext &context, QMenu &menu) const
{
    const KeyCommand &command = item.command;
    const bool opensKey = command.inTable == KeyCommand::InTable::OpensKey && context.target.isKey();
    QString reason = ActionRegistry::writeRefusalOf(item.action);
    if (reason.isEmpty() && context.hasSeveral && command.inTable != KeyCommand::InTable::AllRows)
        reason = KeyCommands::tr("Select one row.");
    if (reason.isEmpty() && !opensKey && command.whyNot)
        reason = command.whyNot(context);
    auto *const action = new QAction(item.action->icon(), command.text, &menu);
    action->setEnabled(reason.isEmpty());
    action->setToolTip(plainToolTip(reason));
    action->setCheckable(item.action->isCheckable());
    action->setChecked(command.isChecked && command.isChecked(context));
    connect(action, &QAction::triggered, this,
            [this, item, opensKey, rows = context.tableRows](bool isChecked) {
                if (!m_context)
                    return;
                const KeyContext running = m_context->forRunning(isChecked).withTableRows(rows);
                opensKey ? openKeyAndTrigger(running, *item.action) : item.command.run(running);
            });
    return action;
}

QMenu *KeyCommandActions::makeKeyMenu(QWidget *parent) const
{
    QMenu *const menu = newContextMenu("keyMenu", parent);
    fillKeyMenu(*menu, {});
    return menu;
}

QToolButton *KeyCommandActions::makeMenuButton(QWidget *parent) const
{
    auto *const button = new QToolButton(parent);
    button->setObjectName(QStringLiteral("keyMore"));
    button->setAccessibleName(KeyCommands::tr("Key actions"));
    button->setToolTip(plainToolTip(button->accessibleName()));
    button->setIcon(glyphIcon(Glyph::More));
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    connect(button, &QToolButton::clicked, this,
            [this, button] { makeKeyMenu(button)->popup(button->mapToGlobal(QPoint(0, button->height()))); });
    return button;
}

QMenu *KeyCommandActions::makeEmptySpaceMenu(QWidget *parent) const
{
    QMenu *const menu = newContextMenu("emptySpaceMenu", parent);
    fillMenu(*menu, actionsAt(CommandPlace::EmptySpaceMenu));
    return menu;
}

} // namespace etcdscope
